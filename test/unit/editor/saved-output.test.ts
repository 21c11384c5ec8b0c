/** Tests the editor features in saved output of nodetool. */
import { expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { computeRename } from '../../../server/src/core/editor/rename/rename.ts'
import { getSemanticTokens } from '../../../server/src/core/editor/semantic-tokens.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { load, springFile } from '../../scenarios/clients/client-fixtures.ts'
import { getCodeLenses } from '../../support/code-lenses.ts'
import { createRunningNodes, formatDescribeCluster, formatRing, formatStatus } from '../../support/saved-outputs.ts'

const nodes = createRunningNodes(['UN', 'DN', 'UN']).map((node, i) => ({ ...node, address: `10.20.1.1${i + 1}` }))
const withoutFiles = `#- incident\n${formatStatus(nodes)}${formatRing(nodes)}`
const withFiles = `#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
${springFile('dc1')}${withoutFiles}`

const findOffset = ({ parsed }: Snapshot, path: string, word: string) => parsed.get(path)!.file.text.lastIndexOf(word)

function rename(text: string, path: string, word: string, name: string) {
  const snapshot = load(text)
  const result = runToCompletion(computeRename(snapshot, path, findOffset(snapshot, path, word), name))!
  return result.ok ? [...new Set(result.value.edits.map(({ span }) => span.file.path.split('/').at(-1)))] : result.error
}

test('a down node is highlighted in the status and in the ring', () => {
  const tokens = getSemanticTokens(load(withoutFiles), 'incident')
  const listWords = (wanted: string) =>
    tokens.filter(({ kind }) => kind === wanted).map(({ span }) => getSpanText(span))
  expect(listWords('downState')).toEqual(['DN', '10.20.1.12', '10.20.1.12', 'Down'])
  expect(new Set(listWords('enumMember'))).toEqual(new Set(['dc1', 'r1', 'r2', 'r3']))
})

test('a row has the hover of its node', () => {
  const snapshot = load(withFiles)
  const hover = (word: string) => getHover(snapshot, 'incident', findOffset(snapshot, 'incident', word))?.markdown
  expect(hover('DN')).toMatch(/^Node \*\*db2\*\*.*\n\n\*\*Down\*\*.*dc1\/db2\/cassandra\.yaml.*may be out of date/s)
  expect(hover('10.20.1.13')).toMatch(/^Node \*\*db3\*\*.*\*\*Up\*\*.*Other nodes that are down: db2/s)
  expect(hover('Status=')).toBeUndefined()
})

test('every row of a ring has the hover of its node', () => {
  const ring = formatRing(nodes.map((node, i) => ({ ...node, tokens: [BigInt(i), BigInt(7000 + i)] })))
  const snapshot = load(`#- ring.txt\n${ring}`)
  expect(getHover(snapshot, 'ring.txt', findOffset(snapshot, 'ring.txt', '7001'))?.markdown).toContain('**Down**')
})

test('the lenses start from the down nodes, and none states the tolerance of a healthy cluster', () => {
  const text = `${withoutFiles}${formatDescribeCluster(nodes, { shop: 'dc1=3' })}`
  expect(
    getCodeLenses(load(text), 'incident').map(({ title, command }) => [title, command!.arguments[0]]),
  ).toMatchObject([
    ['Show what fails with 10.20.1.12 down', { lose: ['node:10.20.1.12'] }],
    ['Simulate failure…', { lose: [] }],
  ])
})

test('a rename edits the files and not the output', () => {
  const path = 'dc1/db1/cassandra-rackdc.properties'
  expect(rename(withFiles, path, 'dc1', 'ams')).toEqual([
    'cassandra-rackdc.properties',
    'application.yml',
    'schema.cql',
  ])
  expect(rename(withFiles, 'dc1/db3/cassandra.yaml', '10.20.1.13', '10.20.1.23')).toEqual(['cassandra.yaml'])
})

test('a name cannot be renamed in the output, or if only the output defines it', () => {
  expect(rename(withFiles, 'incident', 'dc1', 'ams')).toContain('never edits')
  const path = 'shop/src/main/resources/application.yml'
  expect(rename(springFile('dc1') + withoutFiles, path, 'dc1', 'ams')).toContain('only saved output defines it')
})
