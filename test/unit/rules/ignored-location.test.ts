/** Tests that an ignored datacenter name is a warning only if something relies on it. */
import { expect, test } from 'vitest'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const rule = 'snitch/file-ignored'
const service = (number: number) => `  db${number}:
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: db1, CASSANDRA_DC: porto, CASSANDRA_RACK: r${number} }
`
const compose = `#- compose.yaml\nservices:\n${service(1)}${service(2)}`

test.each([
  ['nothing else', '', 'info'],
  ['a longer word', '#- schema.cql\n-- Not for oporto or porto-2\n', 'info'],
  ['another service', '  app:\n    image: shop\n    command: --site ${SITE:-porto}\n', 'warning'],
  ['a script', '#- repair.sh\nnodetool repair -dc porto\n', 'warning'],
  ['a comment of a schema', '#- schema.cql\n-- Replicated in porto\n', 'warning'],
])('with the name in %s', (_, addition, expected) => {
  expect(getFindings(rule, compose + addition).map(({ severity }) => severity)).toEqual([expected])
})

test.each([
  [['a', 'a', 'a'], 'info'],
  [['a', 'b', 'c'], 'warning'],
])('hosts in the racks %j', (racks, expected) => {
  const files = racks.map(
    (rack, index) => `#- dc1/db${index + 1}/cassandra-rackdc.properties\ndc=porto\nrack=${rack}\n`,
  )
  const text = `#- cluster: 1x3\n#- dc1/*/cassandra.yaml (patch)\nendpoint_snitch: SimpleSnitch\n${files.join('')}`
  expect(getFindings(rule, text).map(({ severity }) => severity)).toEqual([expected])
})

test('a file that starts to use the name raises the finding', () => {
  const workspace = createWorkspace()
  const getSeverity = () => workspace.snapshot().findings.find(finding => finding.rule === rule)?.severity
  workspace.apply({ set: parseFixture(compose).files })
  expect(getSeverity()).toBe('info')
  workspace.apply({ set: [{ path: 'repair.sh', text: 'nodetool repair -dc porto\n' }] })
  expect(getSeverity()).toBe('warning')
})
