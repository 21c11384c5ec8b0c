/** The helps of `diff` and of a quick fix have the conditions of the change of replication that they are about. */
import { expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'

const nodes = '#- cluster: 3x3\n'
const create = (factors: string): string =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const getHelp = (rule: string, before: string, after: string, others = nodes): string =>
  getFindings(`change/${rule}`, `${others}${create(before)}#- edit\n${create(after)}`)[0]!.help

test.each([nodes, ''])('a new datacenter needs a repair and a rebuild, and local reads stay (%j)', others => {
  const help = getHelp('datacenter-added', "'dc1': 3", "'dc1': 3, 'dc2': 3", others)
  expect(help).toMatch(
    /Before the change, run `nodetool repair -full shop`.*`nodetool rebuild -ks shop -- dc1`.*keep clients off dc2.*Read at LOCAL_QUORUM/,
  )
  expect(help).not.toContain('Switch reads')
})

test('reads that can reach the empty datacenter switch first', () => {
  const clients = '#- foretell.yaml\nworkloads: [{ keyspace: shop, read: TWO, write: TWO, clients: [dc1] }]\n'
  expect(getHelp('datacenter-added', "'dc1': 3", "'dc1': 3, 'dc2': 3", nodes + clients)).toMatch(
    /^Switch reads from TWO to LOCAL_QUORUM first/,
  )
})

test('the clients leave a datacenter before the repair', () => {
  expect(getHelp('datacenter-dropped', "'dc1': 3, 'dc2': 3", "'dc1': 3")).toMatch(
    /^Move any clients in dc2 to another datacenter first\. Before the change, run `nodetool repair -full shop`/,
  )
})

test.each([
  ['datacenter-added', "'dc1': 3, 'dc2': 3", "'dc2': 3, 'dc3': 3"],
  ['datacenter-dropped', "'dc1': 3, 'dc2': 3", "'dc2': 3, 'dc3': 3"],
  ['keyspace-moved', "'dc1': 3", "'dc3': 3"],
])('%s keeps the source of the rebuild in the replication', (rule, before, after) => {
  expect(getHelp(rule, before, after)).toMatch(/If dc1 holds data, keep it in the replication.*rebuild -ks shop -- dc1/)
})

test.each([
  ['datacenter-added', "'dc1': 3", "'dc1': 3, 'dc2': 2000000000", 'rebuild'],
  ['replicas-moved', "'dc1': 2", "'dc1': 2000000000", 'by 1 at a time'],
  ['replicas-dropped', "'dc1': 2000000000", "'dc1': 1000000000", 'Before the change, run `nodetool repair -full shop`'],
])('%s has advice for an absurd RF', (rule, before, after, words) => {
  expect(getHelp(rule, before, after, '')).toContain(words)
})

test('the fix of a misspelled datacenter names the rebuild that a running cluster needs', () => {
  const other =
    "CREATE KEYSPACE logs WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': 3, 'bergen': 3};\n"
  const [finding] = getFindings(
    'replication/unknown-datacenter',
    create("'oslo': 3, 'bregen': 3") + other + other.replace('logs', 'users'),
  )
  expect(finding!.help).toMatch(
    /only if it is not deployed yet.*If bregen holds data, keep it.*nodetool rebuild -ks shop/,
  )
})

test.each([nodes, ''])('no help rebuilds a datacenter that an assertion forbids (%j)', others => {
  const assertion = '#- foretell.yaml\nassertions: ["shop is stored only in dc1 and dc2"]\n'
  const help = getHelp('datacenter-dropped', "'dc1': 3, 'dc2': 3", "'dc1': 3, 'dc3': 3", others + assertion)
  expect(help).toMatch(/^Move any clients in dc2/)
  expect(help).not.toContain('rebuild')
})
