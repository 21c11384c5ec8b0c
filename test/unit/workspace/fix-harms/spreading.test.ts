/** Tests that no fix carries a mistake to a line that is right. */

import { expect, test } from 'vitest'
import { isErrorOrWarning, listFixes } from '../../../../server/src/core/findings/finding.ts'
import { exampleKeys } from '../../../support/example-mesh.ts'
import { runCommand } from '../../cli/run-command.ts'
import { findAdvice, formatSchema, listFindings, toFiles } from './harm-fixtures.ts'

const patch = (nodes: string, line: string) => `#- dc1/${nodes}/cassandra.yaml (patch)\n${line}\n`
const cluster = `#- cluster: 1x6\n${formatSchema(3)}#- foretell.yaml\nassertions: [shop survives any 1 node]\n`

test.each([
  ['endpoint_snitch', 'SimpleSnitch', 'GossipingPropertyFileSnitch'],
  ['partitioner', 'Murmur3Partitoner', 'Murmur3Partitioner'],
  ['commitlog_sync_period', '10', '10s'],
  ['auto_snapshot', 'false', 'true'],
])('if five nodes have %s %s, the sixth is not blamed', (key, wrong, right) => {
  const findings = listFindings(cluster + patch('*', `${key}: ${wrong}`) + patch('db6', `${key}: ${right}`))
  const edits = findings.flatMap(finding => listFixes(finding, 'all')).flatMap(fix => fix.edits)
  expect(edits.filter(({ span, newText }) => span.file.path.includes('db6') && newText.endsWith(wrong))).toEqual([])
  const blaming = findings.filter(finding => isErrorOrWarning(finding) && finding.span.file.path.includes('db6'))
  expect(blaming.map(({ rule }) => rule)).toEqual([])
})

test('the first node to leave PropertyFileSnitch is not sent back', () => {
  const snitches =
    patch('*', 'endpoint_snitch: PropertyFileSnitch') + patch('db6', 'endpoint_snitch: GossipingPropertyFileSnitch')
  expect(findAdvice('snitch/differs', cluster + snitches).titles).toEqual([])
})

test('a typo is still corrected to a value that has only a warning', () => {
  const typo = cluster + patch('*', 'auto_snapshot: false') + patch('db6', 'auto_snapshot: flase')
  expect(findAdvice('settings/wrong-type', typo).titles[0]).toMatch(/false$/)
})

async function listFixedPaths(files: readonly (readonly [string, string])[]): Promise<readonly string[]> {
  const result = await runCommand(['check', '--fix'], files)
  return files.flatMap(([path, text]) => (result.files.get(path) === text ? [] : path))
}

const replaceInPeers = (key: string) =>
  toFiles('#- mesh: 3').map(([path, text]) => [path, text.replace(exampleKeys[2].public, key)] as const)

test('--fix does not undo a key rotation, but corrects a mistyped key', async () => {
  expect(await listFixedPaths(replaceInPeers(exampleKeys[3].public))).toEqual([])
  expect(await listFixedPaths(replaceInPeers(`x${exampleKeys[2].public.slice(1)}`))).toHaveLength(2)
})

test.each(['db1', 'db6'])('--fix does not rewrite the seeds to match a storage_port of %s', async node => {
  expect(await listFixedPaths(toFiles(`#- cassandra: 5.0\n${cluster}${patch(node, 'storage_port: 7001')}`))).toEqual([])
  expect(
    findAdvice('seeds/port-mismatch', `#- cassandra: 5.0\n${cluster}${patch(node, 'storage_port: 7001')}`).titles[0],
  ).toBe(`Set storage_port of node ${node} to 7000`)
})
