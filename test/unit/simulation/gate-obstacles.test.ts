/** Tests each assumption that keeps the gate from passing, and how the results of several clusters combine. */

import { expect, test } from 'vitest'
import { buildOutageGate, type GatedFailure } from '../../../server/src/core/reports/failure/gate-report.ts'
import { assessFailure } from '../../../server/src/core/simulation/verdict/assess-failure.ts'
import { listGateObstacles } from '../../../server/src/core/simulation/verdict/outage-gate.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import {
  client,
  declare,
  description,
  lose,
  type Options,
  oneSite,
  prepare,
  shop,
  status,
  twoSites,
  workload,
} from './verdict-fixtures.ts'

const defaults: Options = { allUp: true, strict: 'gate' }

function simulate(fixture: string, down: readonly number[], options = defaults): GatedFailure {
  const [subject, failure] = [prepare(fixture, options), lose(...down)]
  return { subject, failure, assessment: assessFailure(subject, failure, true), restarted: [], refusals: [] }
}

const authenticator = (name: string): string => `#- */*/cassandra.yaml (patch)\nauthenticator: ${name}\n`
const logins = authenticator('PasswordAuthenticator')
const locate = (lines: string): string => `${oneSite}#- dc1/db4/cassandra-rackdc.properties\n${lines}\n`
const stateRf = (name: string): string => declare(`keyspaces: { ${name}: { replication: { dc1: 3 } } }`)
const movable = client('load-balancing-policy.local-datacenter = ${?DC}')
const unplaced =
  twoSites +
  shop({ dc2: 2 }) +
  client('contact-points = ["db.example.com:9042"]').replace('request.consistency = LOCAL_ONE', '')
const atLevel = (level: string): string => twoSites + workload(`keyspace: shop, read: ${level}, write: ${level}`)

test.each<[string, string, number[], string, Options?]>([
  ['a cluster that is fully known', oneSite, [0], ''],
  ['a schema alone', shop({ dc1: 3 }), [0], 'assumed-nodes'],
  ['nodes alone', '#- cluster: 1x3\n', [0], 'assumed-replication'],
  ['a replication to try', oneSite, [0], 'replication-option', { replication: '3' }],
  ['a replication that only foretell.yaml has', oneSite + stateRf('logs'), [0], 'assumed-replication'],
  ['the same outside the selection', oneSite + stateRf('logs'), [0], '', { keyspaces: ['shop'] }],
  ['the same for the roles', oneSite + stateRf('system_auth'), [0], 'assumed-replication', { keyspaces: ['shop'] }],
  ['roles with an unknown RF', oneSite + logins, [0], 'assumed-logins'],
  ['the same with nothing down', oneSite + logins, [], ''],
  ['roles with a known RF', oneSite + createKeyspace('system_auth', { dc1: 3 }) + logins, [0], ''],
  ['an unknown authenticator', oneSite + authenticator('"{{ name }}"'), [0], 'possible-logins'],
  ['no saved state', oneSite, [0], 'unknown-state', { allUp: false }],
  ['a saved state of unknown age', oneSite + status(), [0], 'past-output', { allUp: false }],
  ['an unknown rack', locate('dc=dc1\nrack={{ rack }}'), [0], 'unlocated'],
  ['an unknown datacenter', locate('dc={{ site }}\nrack=r4'), [0], 'unlocated'],
  ['a leaving node', oneSite + status('UL') + description(), [0], 'changing'],
  ['the same with nothing down', oneSite + status('UL') + description(), [], ''],
  ['a client whose datacenter a variable can change', twoSites + movable, [], 'assumed-datacenter'],
  ['the same with a named datacenter', twoSites + movable, [], '', { clientDatacenters: ['dc1'] }],
  [
    'the same for another keyspace',
    twoSites + createKeyspace('logs', { dc1: 2 }) + movable,
    [],
    '',
    { keyspaces: ['logs'] },
  ],
  ['a client whose level a variable can change', twoSites + client('request.consistency = ${?LEVEL}'), [], ''],
  ['a client with unknown hosts in a lost datacenter', unplaced, [0, 1], 'unplaced-client', { levels: ['ONE'] }],
  ['the same in a datacenter that is up', unplaced, [0], '', { levels: ['ONE'] }],
  ['the same if only one of its levels fails', unplaced, [], 'unplaced-client', { levels: ['ONE', 'LOCAL_ONE'] }],
  ['the same if the verdict fails anyway', unplaced, [2], '', { levels: ['ALL'] }],
  ['undeclared clients in a lost datacenter', twoSites, [0, 1], 'assumed-switch'],
  ['a local level in a lost datacenter', atLevel('LOCAL_ONE'), [0, 1], 'assumed-switch'],
  ['a level that any node can serve', atLevel('ONE'), [0, 1], ''],
])('the obstacles for %s', (_, fixture, down, expected, own = {}) => {
  const options = { ...defaults, ...own }
  expect(
    listGateObstacles(simulate(fixture, down, options), options)
      .map(({ kind }) => kind)
      .join(),
  ).toBe(expected)
})

const clusters = {
  safe: () => simulate(oneSite, [0]),
  failing: () => simulate(oneSite, [0, 1, 2]),
  assumed: () => simulate(shop({ dc1: 3 }), [0]),
  schemaless: () => simulate('#- cluster: 1x3\n', [0]),
}

test.each<[(keyof typeof clusters)[], boolean, RegExp[]]>([
  [['safe'], false, []],
  [['safe'], true, [/^Some input was not analyzed/]],
  [[], false, [/^No cluster was found/]],
  [['failing'], true, [/^On keyspace shop/]],
  [['safe', 'failing'], false, [/^Cluster prod: On keyspace shop/]],
  [['safe', 'assumed'], false, [/^Cluster .*The nodes are assumed/]],
  [['assumed', 'assumed', 'schemaless'], false, [/The replication is assumed/, /^Clusters .*The nodes are assumed/]],
])('the gate for the clusters %j, with unread input: %s', (names, isIncomplete, reasons) => {
  expect(
    buildOutageGate(
      names.map(name => clusters[name]()),
      defaults,
      isIncomplete,
    ),
  ).toMatchObject({
    passed: reasons.length === 0,
    reasons: reasons.map(pattern => expect.stringMatching(pattern)),
  })
})

test('a pass says what it does not cover', () => {
  expect(buildOutageGate([clusters.safe()], defaults, false).notes).toEqual([
    expect.stringContaining('--all-up'),
    expect.stringContaining('may have keyspaces'),
  ])
})

test.each([
  ['keyspace: shop, clients: [dc1], failover: [dc2] }, { keyspace: logs', []],
  ['keyspace: logs, clients: [dc1], failover: [dc2]', ['assumed-switch']],
  ['keyspace: shop, clients: [dc3], failover: [dc2]', ['assumed-switch']],
  ['keyspace: shop, clients: [dc1], failover: [dc3]', ['assumed-switch']],
])('whether { %s } declares that assumed clients switch from dc1 to dc2', (fields, kinds) => {
  const input = { ...simulate(twoSites, [0, 1]), subject: prepare(twoSites + workload(fields), defaults) }
  expect(listGateObstacles(input, defaults).map(({ kind }) => kind)).toEqual(kinds)
})

test('the gate offers a declaration only if the traffic can move', () => {
  const inputs = [simulate(twoSites + workload('keyspace: shop, clients: [dc1, dc2]'), [0, 1]), clusters.failing()]
  expect(inputs.map(input => buildOutageGate([input], defaults, false).declarations?.length)).toEqual([1, undefined])
})

test.each([
  ['no client', twoSites, true],
  [
    'a client whose traffic can move',
    twoSites +
      createKeyspace('logs', { dc1: 2, dc2: 2 }) +
      client() +
      client('load-balancing-policy.local-datacenter = dc2').replace('application.conf', 'application-dc2.conf'),
    false,
  ],
])('whether assumed clients in a lost datacenter are a reason of their own, with %s', (_, fixture, isNamed) => {
  const options = { ...defaults, allUp: false }
  const input = simulate(fixture, [0, 1], options)
  const reasons = buildOutageGate([input], options, false).reasons.join(' ')
  expect(listGateObstacles(input, options).map(({ kind }) => kind)).toContain('assumed-switch')
  expect(reasons).toContain('The state of nodes')
  expect(reasons.includes('any clients there')).toBe(isNamed)
})
