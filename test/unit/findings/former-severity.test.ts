/** Tests that the severity which foretell.yaml sets for the former rule of a finding still applies. */
import { expect, test } from 'vitest'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { writeCluster } from '../../scenarios/workspace/small-estate.ts'

const options = [1, 2, 3].map(n => [
  `prod/hosts/shop${n}/jvm-server.options`,
  `-XX:MaxGCPauseMillis=${n === 3 ? 900 : 300}\n`,
])
const files = { ...writeCluster('prod', 'shop', '10.1.0', 3), ...Object.fromEntries(options) }

test.each([
  ['drift/differs-in-datacenter: error', ['error']],
  ['drift/differs-in-datacenter: off', []],
  ['drift/differs-in-datacenter: error, drift/*: hint', ['error']],
  ['drift/differs-in-datacenter: error, drift/odd-one-out: warning', ['warning']],
])('with `%s`, a flag that differs on one node is %j', (rules, expected) => {
  const workspace = createWorkspace()
  const all: Record<string, string> = { ...files, 'foretell.yaml': `rules: { ${rules} }\n` }
  workspace.apply({ set: Object.entries(all).map(([path, text]) => ({ path, text })) })

  const found = workspace.snapshot().findings.filter(({ rule }) => rule === 'drift/odd-one-out')
  expect(found.map(({ severity }) => severity)).toEqual(expected)
})
