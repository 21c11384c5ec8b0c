/** Tests that hovers, lenses, light bulbs and the scorecard say little, and lead from a failure to its remedy. */
import { expect, test } from 'vitest'
import { groupBy } from '../../../server/src/core/collections/group-by.ts'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { getSuppressionAction } from '../../../server/src/core/editor/quick-fix.ts'
import { buildClusterScorecard } from '../../../server/src/core/reports/resilience/scorecard-report.ts'
import { askWhatIf } from '../../../server/src/core/reports/what-if/ask-what-if.ts'
import { offsetToPosition } from '../../../server/src/core/source/line-index.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { buildClusterTree } from '../../../server/src/lsp/commands/cluster-tree-handler.ts'
import { handleSimulate } from '../../../server/src/lsp/commands/simulate-handler.ts'
import { buildSnapshot } from '../../support/check.ts'
import { getCodeLenses } from '../../support/code-lenses.ts'
import { parseFixture } from '../../support/fixture.ts'
import { analyzeFiles, createNetwork, writeNetwork } from '../../support/gateway-networks.ts'
import { readFolder } from '../../support/read-corpus.ts'

const define = (name: string, rf: number): string =>
  `${name.startsWith('system') ? 'ALTER' : 'CREATE'} KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${rf}};\n`
const open = (schema: string, more = '') =>
  buildSnapshot(parseFixture(`#- cluster: 1x3\n#- schema.cql\n${schema}${more}`))
const withLogins = '#- dc1/*/cassandra.yaml (patch)\nauthenticator: PasswordAuthenticator\n'
const listTitles = (...args: Parameters<typeof getCodeLenses>) => getCodeLenses(...args).map(({ title }) => title)

test.each(['two-datacenters', 'site-gateways', 'failover', 'two-clusters'])(
  'no line of %s has three lenses',
  sample => {
    const workspace = createWorkspace({ today: '2026-01-31' })
    workspace.apply({ set: readFolder(`samples/${sample}`) })
    const snapshot = workspace.snapshot()
    const lenses = [...snapshot.parsed.keys()].flatMap(path => getCodeLenses(snapshot, path))
    const lines = groupBy(lenses, ({ span: { file, start } }) => `${file.path}:${offsetToPosition(file, start).line}`)
    expect(Math.max(...[...lines.values()].map(({ length }) => length))).toBe(2)
  },
)

test('a rack file has one lens for each of its lines', () => {
  const snapshot = buildSnapshot(parseFixture('#- cluster: 2x3\n'))
  const path = 'dc1/db1/cassandra-rackdc.properties'
  expect(listTitles(snapshot, path)).toEqual(['Simulate outage of datacenter dc1…', 'Simulate outage of rack r1…'])
})

test.each([
  ['system_auth', 3, withLogins, 0],
  ['system_auth', 1, withLogins, 2],
  ['system_auth', 1, '', 0],
  ['system_traces', 2, withLogins, 0],
])('%s with RF %i has a lens only if requests can fail: %#', (name, rf, more, count) => {
  expect(listTitles(open(define(name, rf), more), 'schema.cql')).toHaveLength(count)
})

test.each([
  ['the keyspace has RF 2', define('shop', 2), '', 'Raise shop to RF 3'],
  ['three others fail too', ['shop', 'a', 'b', 'c'].map(name => define(name, 2)).join(''), '', 'Raise shop to RF 3'],
  [
    'the verdict does not count the keyspace',
    define('shop', 2) + define('carts', 3),
    '#- foretell.yaml\nworkloads: [{ keyspace: carts, read: QUORUM, write: QUORUM }]\n',
    'Raise shop to RF 3',
  ],
  ['requests fail with all nodes up', define('shop', 7), '', 'shop'],
  ['roles are on one node', define('system_auth', 1) + define('shop', 3), withLogins, 'system_auth'],
])('the lens of a failure leads to a remedy if %s', (_, schema, more, remedy) => {
  const snapshot = open(schema, more)
  const { title, command } = getCodeLenses(snapshot, 'schema.cql')[0]!
  expect(title).toMatch(/fail/)
  expect(command!.name).toBe('foretell.simulate')
  const { cluster, keyspace } = command!.arguments[0] as { cluster: string; keyspace: string }
  const { answer } = runToCompletion(askWhatIf(snapshot, { cluster, lose: [], weakest: { keyspace } }))
  const [first] = answer!.remedies!
  expect(first?.title ?? answer!.faults?.[0]?.headline).toContain(remedy)
  const trial = first && { ...first, lose: answer!.lose }
  expect(runToCompletion(askWhatIf(snapshot, { cluster, lose: answer!.lose, trial })).question?.trial).toBe(trial)
})

test('without the panel, the page of a keyspace has the remedy', () => {
  const { markdown } = runToCompletion(
    handleSimulate(open(define('shop', 2)), { lose: [], keyspace: 'shop' }, 'terminal'),
  )
  expect(markdown).toContain('foretell plan change-factor')
})

test('the hover promises no spare node if roles have none', () => {
  const snapshot = open(define('shop', 3) + define('system_auth', 1), withLogins)
  expect(getHover(snapshot, 'schema.cql', 18)!.markdown).toContain(
    '| 2 of 3 | 0, because of logins (replicas allow 1) | ●●○ **fails** (because of logins) |',
  )
})

test('one action suppresses all findings of a line', () => {
  const snapshot = open(define('shop', 4))
  const findings = snapshot.getFileFindings('schema.cql')
  expect(new Set(findings.map(({ rule }) => rule)).size).toBeGreaterThan(1)
  const { edits } = getSuppressionAction(snapshot, 'schema.cql', findings)!
  const after = snapshot.withTexts(new Map([['schema.cql', applyEdits(edits[0]!.span.file, edits)]]))
  expect(after.getFileFindings('schema.cql').filter(({ rule }) => findings.some(old => old.rule === rule))).toEqual([])
})

test('the scorecard joins the parts of the network, and the tree has the gateways', () => {
  const snapshot = analyzeFiles(writeNetwork(createNetwork({ shape: 'mesh', siteCount: 2 })))
  const { lines } = runToCompletion(buildClusterScorecard(snapshot.clusters[0]!, snapshot))
  expect(lines.filter(({ condition }) => /link|gateway|tunnel/.test(condition))).toHaveLength(1)
  const [cluster] = runToCompletion(buildClusterTree(snapshot, path => `file:///${path}`)).clusters
  const gateways = cluster!.children.flatMap(({ children }) => children.filter(({ detail }) => detail === 'gateway'))
  expect(gateways.map(({ loseId, children }) => [loseId, children.length])).toEqual([
    ['gateway:gw-east', 1],
    ['gateway:gw-west', 1],
  ])
})

test('the scorecard says once that requests still fail', () => {
  const snapshot = open(define('shop', 7))
  expect(
    runToCompletion(buildClusterScorecard(snapshot.clusters[0]!, snapshot)).lines.map(({ condition }) => condition),
  ).toEqual(['If a node or a rack is lost'])
})
