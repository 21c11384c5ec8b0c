/** Tests which conditions and which advice a help gets for its harms, and which fixes are withdrawn. */

import { expect, test } from 'vitest'
import { finishedTask } from '../../../../server/src/core/control-flow/task.ts'
import { getHelp } from '../../../../server/src/core/findings/advice.ts'
import type { Finding } from '../../../../server/src/core/findings/finding.ts'
import { formatHelp, listFixes } from '../../../../server/src/core/findings/finding.ts'
import type { Cluster } from '../../../../server/src/core/model/cluster/cluster.ts'
import type { FixHarm } from '../../../../server/src/core/rules/fix-harm.ts'
import type { MissedGoal } from '../../../../server/src/core/rules/rule.ts'
import { stateHarms } from '../../../../server/src/core/workspace/fix-harms/state-harms.ts'
import { createFinding, type Edit, listHarms, load, toTextEdits } from './assess-edit.ts'
import { formatHosts, formatSchema, type Host, saveRing } from './harm-fixtures.ts'

function state(harms: readonly FixHarm[], fields: Partial<Finding> = {}): Finding {
  const snapshot = load(formatSchema(3))
  const edits = toTextEdits(snapshot, ['schema', '3', '5'])
  const fixes = () => finishedTask([{ title: 'Edit', safe: false, edits, harms }])
  const occurrence = {
    ...createFinding(snapshot, edits),
    fixes,
    findAdviceHarms: () => finishedTask(harms),
    ...fields,
  }
  return stateHarms({
    ...occurrence,
    occurrences: [occurrence],
    id: '',
    aliases: { occurrenceIds: () => [], formerIds: () => [], matchFormerEntry: () => [] },
    names: () => [],
  })
}

const migration: FixHarm = { kind: 'edits-migration', path: 'db/V1__a.cql' }
const deletion: FixHarm = { kind: 'deletes-data', objects: ['table a'] }
const copy: FixHarm = { kind: 'copies-error', isCertain: true }
const move = {
  kind: 'moves-replicas',
  change: { keyspace: 'shop', cluster: undefined, from: new Map([['dc1', 1]]), to: new Map([['dc1', 3]]) },
  changesStrategy: false,
  hasPlan: true,
  datacenter: 'dc1',
  rf: 3,
} as const
const goal = {} as MissedGoal

test.each<[string, FixHarm[], RegExp, Partial<Finding>?]>([
  ['no harm', [], /^Edit it$/],
  ['a deletion', [deletion], /^Edit it\. Take care, because that lets the script delete table a$/],
  [
    'a skipped bootstrap',
    [{ kind: 'skips-bootstrap' }],
    /\. Make that change only if all .* use NetworkTopologyStrategy$/,
  ],
  [
    'an edit that was not examined',
    [{ kind: 'may-change-identity' }],
    /\. Make that change only if the node last ran with/,
  ],
  [
    'a migration',
    [migration],
    /^Edit it\. Make that change only if the script has not been applied\. .* in a new migration$/,
  ],
  ['a rejected migration', [migration], /`flyway repair`/, { effect: 'refuses' }],
  ['a suppression in a migration', [migration], /leave it as it is$/, { rule: 'suppressions/needless' }],
  [
    'a move after another harm',
    [migration, move],
    /^Edit it\. Take care, because that moves replicas\. Make that change only if the script .*, and only if not deployed yet/,
  ],
  ['a certain harm among others', [migration, copy], /^Correct the error on the other nodes first/],
  [
    'a residency',
    [{ kind: 'breaks-residency', keyspace: 'shop', outside: ['dc2'], allowed: ['dc1'], isCertain: true }],
    /^Leave dc2 out/,
  ],
  ['a remedy', [move], /^Edit it$/, { goal }],
  ['a remedy with a certain harm', [copy], /^Correct the error/, { goal }],
  ['a new RF', [move], /^Edit it\. A new replication moves .* change-factor --keyspace shop --dc dc1 --to 3`$/],
  [
    'an unknown RF',
    [{ ...move, datacenter: undefined, rf: undefined }],
    /change-factor --keyspace shop --dc DATACENTER --to RF`$/,
  ],
  ['an RF of SimpleStrategy', [{ ...move, datacenter: undefined }], /change-strategy --keyspace shop --to 3`$/],
  ['a new strategy', [{ ...move, changesStrategy: true }], /change-strategy --keyspace shop`$/],
  [
    'a move without a plan',
    [{ ...move, hasPlan: false }],
    /by 1 at a time\. After each step, run `nodetool repair -full shop` on every node, one at a time\. Read at LOCAL_QUORUM[^`]*$/,
  ],
])('the help for %s', (_, harms, expected, fields = {}) => expect(formatHelp(state(harms, fields))).toMatch(expected))

test('a help that names a plan needs no condition', () => {
  const rule = { text: 'Edit it', plan: getHelp(state([move])).plan }
  expect(formatHelp(state([migration], { advice: { actions: { rule } } }))).toBe('Edit it')
})

test('a title states each harm that is still possible, and a certain harm withdraws the fix', () => {
  const restated = stateHarms(state([deletion, migration]), harm => harm === deletion)
  expect(formatHelp(restated)).toBe('Edit it. Take care, because that lets the script delete table a')
  expect(listFixes(restated).map(({ title }) => title)).toEqual(['Edit (lets the script delete table a)'])
  expect(listFixes(state([deletion, copy]))).toEqual([])
})

/** Three healthy hosts come first. */
const withHosts = (...hosts: readonly Partial<Host>[]): string =>
  formatHosts([{}, {}, {}, ...hosts].map(host => ({ seeds: [1], ...host }))) + formatSchema(3)
const misnamed = { settings: { cluster_name: 'prdo' } }
const rename: Edit = ['db', 'prdo', 'prod']
const addSeed: Edit = ['db1', '.11"', '.11,10.20.1.14"']
const join: Edit = ['db', '.14"', '.11"']
const off = { settings: { auto_bootstrap: 'false' } }
const saved = saveRing([1, 2, 3, 4])

test.each<[string, string, Edit, RegExp, Partial<Finding>?]>([
  [
    'a wrong name',
    withHosts(misnamed),
    rename,
    /db4 last ran with prod, or its data directory is empty\. If db4 has stored prdo, (?!.*seed list).*empty its data/,
  ],
  [
    'a wrong name on a seed',
    withHosts(misnamed, { ...misnamed, seeds: [1, 5] }),
    rename,
    /their data directories are empty.* seed list/,
  ],
  [
    'two wrong names',
    withHosts(misnamed, { settings: { cluster_name: 'prdo2' } }),
    rename,
    /stored prdo and prdo2, keep that$/,
  ],
  ['a name that no node has', withHosts({}), ['db4', 'prod', 'shop'], /stored prod, keep that$/],
  [
    'a tie between names',
    formatHosts([{ seeds: [1, 2] }, { seeds: [1, 2], ...misnamed }]),
    rename,
    /keep the data of all nodes/,
  ],
  ['a value that is refused', withHosts(misnamed), rename, /is empty$/, { effect: 'refuses' }],
  [
    'a refused value that is running',
    withHosts({}) + saved,
    ['db4', 'r1', 'r2'],
    /^Saved output shows that db4 has stored r1/,
    { effect: 'refuses' },
  ],
  ['a value that was unknown', withHosts({ rack: '{{ x }}' }), ['db4', '{{ x }}', 'r1'], /is empty$/],
  [
    'a directory',
    withHosts({ settings: { hints_directory: '/a' } }),
    ['db4', '/a', '/b'],
    /stored hints_directory \/a, keep that$/,
  ],
  [
    'a directory that the others have',
    formatHosts(['/b', '/b', '/b', '/a'].map(path => ({ seeds: [1], settings: { hints_directory: path } }))),
    ['db4', '/a', '/b'],
    /keep that$/,
  ],
  [
    'a wrong datacenter',
    withHosts({ datacenter: 'DC1' }),
    ['db4', 'DC1', 'dc1'],
    /remove it from the ring .* empty its data/,
  ],
  [
    'a datacenter whose nodes may have all replicas',
    `${withHosts({ datacenter: 'DC1' }, { datacenter: 'DC1' })}CREATE KEYSPACE logs WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2};\n`,
    ['db4', 'DC1', 'dc1'],
    /keyspace logs may have no other copy/,
  ],
  [
    'a wrong rack that has the name of its datacenter',
    withHosts({ rack: 'R1' }).replaceAll('dc1', 'R1'),
    ['db4', 'rack=R1', 'rack=r1'],
    /empty its data/,
  ],
  ['a new seed', withHosts({}), addSeed, /db4 has joined the ring, or the cluster is new$/],
  ['a seed outside the ring', withHosts({}) + saveRing([1, 2, 3]), addSeed, /^Let db4 join the ring first/],
  ['an island', withHosts({ seeds: [4] }), join, /its data directory is empty\. If db4 has formed .* empty its data/],
  ['an island of two', withHosts({ seeds: [4] }, { seeds: [4] }), join, /their data directories are empty/],
  [
    'three late bootstraps',
    withHosts(off, off, off),
    ['db', 'false', 'true'],
    /^Edit it\. If db4 or db5 or db6 has already joined/,
  ],
  [
    'four late bootstraps',
    withHosts(off, off, off, off),
    ['db', 'false', 'true'],
    /^Edit it\. If a node has already joined/,
  ],
])('the help for %s', (_, fixture, edit, expected, fields = {}) => {
  expect(formatHelp(state(listHarms(fixture, edit), fields))).toMatch(expected)
})

const loadCluster = (): Cluster => load(withHosts({}, {})).clusters[0]!

test.each([
  [{ isDecided: false }, /keep the data of all nodes/],
  [{ staysSeed: true }, /seed list/],
])('one of two rings with %j decides the advice for both', (fields, expected) => {
  const cluster = loadCluster()
  const harm = { kind: 'joins-rings', cluster, member: cluster.nodes[0]!, staysSeed: false, isDecided: true } as const
  expect(
    formatHelp(
      state([
        { ...harm, nodes: [cluster.nodes[3]!] },
        { ...harm, nodes: [cluster.nodes[4]!], ...fields },
      ]),
    ),
  ).toMatch(expected)
})

test.each([
  [false, /^Edit it\. Make that change only if the data directory of db5 is empty$/],
  [true, /^Saved output shows that db5 has stored r1/],
])('the help for a value that the user chooses, if saved output shows the old one: %s', (isCertain, expected) => {
  const cluster = loadCluster()
  expect(
    formatHelp(
      state([
        {
          kind: 'changes-stored-value',
          property: 'rack',
          stored: 'r1',
          cluster,
          nodes: cluster.nodes.slice(4),
          isCertain,
        },
      ]),
    ),
  ).toMatch(expected)
})

test('a wrong rack on one node is no evidence against the same word in another setting', () => {
  const cluster = load(withHosts({ rack: 'R1' }, {})).clusters[0]!
  const harm = { kind: 'changes-stored-value', stored: 'R1', value: 'r1', cluster } as const
  const harms = (['rack', 'datacenter'] as const).map((property, i) => ({
    ...harm,
    property,
    nodes: [cluster.nodes[3 + i]!],
  }))
  expect(formatHelp(state(harms))).toMatch(/keep that$/)
})
