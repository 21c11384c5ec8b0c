/** Parts of fixtures for the tests of doubts and of the gate, and the steps from a fixture to a verdict. */

import { type Failure, noFailure } from '../../../server/src/core/analysis/network/reachability.ts'
import type { RequestSelection } from '../../../server/src/core/simulation/requests/select-requests.ts'
import { buildScenario, type ScenarioOptions } from '../../../server/src/core/simulation/scenario/scenario.ts'
import { prepareAssessment } from '../../../server/src/core/simulation/verdict/assess-failure.ts'
import type { Doubt } from '../../../server/src/core/simulation/verdict/doubts.ts'
import { type Aspect, createCoverage, type NotAnalyzed } from '../../../server/src/core/source/not-analyzed.ts'
import { toFixture } from '../../support/cluster-layouts.ts'
import {
  createRunningNodes,
  formatDescribeCluster,
  formatRing,
  formatStatus,
  type RunningNode,
} from '../../support/saved-outputs.ts'
import { load } from '../workspace/fix-harms/assess-edit.ts'
import { formatHosts, runningNodes, saveStatus } from '../workspace/fix-harms/harm-fixtures.ts'
import { createCluster, createKeyspace } from './simulation-fixtures.ts'

/** `gaps` replace the coverage of the fixture. */
export type Options = ScenarioOptions & RequestSelection & { readonly gaps?: readonly NotAnalyzed[] }

/** Prepares the cluster named prod, or else the first. */
export function prepare(fixture: string, { gaps, ...options }: Options = {}) {
  const snapshot = load(fixture)
  const { clusters, unassignedKeyspaces } = snapshot
  const original = clusters.find(({ name }) => name === 'prod') ?? clusters[0]!
  const workspace = gaps ? { clusters, unassignedKeyspaces, coverage: createCoverage(gaps) } : snapshot
  return { snapshot, original, ...prepareAssessment(buildScenario(original, options), options, workspace) }
}

export const lose = (...indexes: readonly number[]): Failure => ({ ...noFailure, hosts: new Set(indexes) })

export const shop = (map: Record<string, number> | number): string => `#- schema.cql\n${createKeyspace('shop', map)}`

export const oneSite = `#- cluster: 1x4\n${shop({ dc1: 3 })}`
export const twoSites = `#- cluster: 2x2\n${shop({ dc1: 2, dc2: 2 })}`

/** One host, two of whose seeds have no files. */
export const oneHost = (datacenter = 'dc1'): string => formatHosts([{ seeds: [1, 8, 9], datacenter }])

export const container = '#- compose.yaml\nservices:\n  db: { image: "cassandra:5.0" }\n'

export const otherCluster = formatHosts(
  [{ seeds: [1], settings: { cluster_name: 'search' }, datacenter: 'rome' }],
  ['s1'],
)
  .replaceAll('hosts/', 'search/')
  .replaceAll('10.20.', '10.30.')

export const workload = (fields: string): string => `#- foretell.yaml\nworkloads: [{ ${fields} }]\n`

/** `lines` are further options below `basic`, which replace those before them. */
export const client = (...lines: readonly string[]): string => `#- app/application.conf
datastax-java-driver.basic {
  contact-points = ["10.20.1.11:9042"]
  session-keyspace = shop
  load-balancing-policy.local-datacenter = dc1
  request.consistency = LOCAL_ONE
  ${lines.join('\n  ')}
}
`

const withLast = (state: string): readonly RunningNode[] => runningNodes.with(3, { ...runningNodes[3]!, state })

/** Saves `nodetool status` of `oneSite`, with the state of db4. */
export const status = (state = 'UN'): string => saveStatus('saved.txt', withLast(state))

/** Continues the file of `status`. */
export const description = (state = 'UN', factors = 'dc1=3'): string =>
  formatDescribeCluster(withLast(state), { shop: factors }, 'prod')

/** `{ east: 'aab' }` makes the nodes east1 to east3, of which the first two are in rack a. */
export const sites = (racks: Record<string, string>, settings = ''): string => toFixture(createCluster(racks, settings))

export const passwords = 'authenticator: PasswordAuthenticator'

/** Continues the file of `shop`. */
export const roles = (map: Record<string, number> | number): string => createKeyspace('system_auth', map)

export const withUnknownRf = (name: string): string => createKeyspace(name, { east: 7 }).replace('7', '${RF}')

export const declare = (...lines: readonly string[]): string => `#- foretell.yaml\n${lines.join('\n')}\n`

/** Each entry has the fields of a workload of keyspace shop. */
export const useShop = (...entries: readonly string[]): string =>
  declare('workloads:', ...entries.map(fields => `  - { keyspace: shop, ${fields} }`))

/** Saves the status and the evenly spaced tokens of nodes 10.1.0.1 and up, whose racks alternate. */
export function saveTokens(states: string, rackCount: number, keyspaces?: Record<string, string>): string {
  const nodes = createRunningNodes(states.split(' '), rackCount)
  return `#- saved.txt\n${formatStatus(nodes)}${formatRing(nodes)}${keyspaces ? formatDescribeCluster(nodes, keyspaces) : ''}`
}

/** Saves a status in which each node owns `share` percent, and from which the replication is derived. */
export const saveShares = (states: string, rackCount: number, share: number, load = '1.5 GiB'): string =>
  saveStatus('saved.txt', createRunningNodes(states.split(' '), rackCount))
    .replace(/^Note: .*/m, '')
    .replace('Owns', 'Owns (effective)')
    .replaceAll('1.5 GiB', load)
    .replaceAll('?', `${share.toFixed(1)}%`)

/** The settings of a Spring application, which connects to the first node of `sites`. */
export const application = (name: string, site: string, level: string, fields: Record<string, string> = {}): string =>
  `#- ${name}/src/main/resources/application-${site}.properties\n${Object.entries({
    'contact-points': '10.0.0.1',
    'local-datacenter': site,
    'keyspace-name': 'shop',
    'request.consistency': level,
    ...fields,
  })
    .flatMap(([key, value]) => (value ? `spring.cassandra.${key}=${value}\n` : []))
    .join('')}`

/** A Python program that runs each statement at the level before its colon, or else at that of its session. */
export function program(path: string, sessionLevel: string, ...statements: readonly string[]): string {
  const calls = statements.map(text => {
    const [query, level] = text.split(': ').reverse()
    return `session.execute(${level ? `SimpleStatement("${query}", consistency_level=ConsistencyLevel.${level})` : `"${query}"`}, [id])`
  })
  return `#- ${path}
from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster
from cassandra.policies import DCAwareRoundRobinPolicy
from cassandra.query import SimpleStatement

session = Cluster(["10.0.0.1"], load_balancing_policy=DCAwareRoundRobinPolicy("east")).connect("shop")
${sessionLevel && `session.default_consistency_level = ConsistencyLevel.${sessionLevel}`}
${calls.join('\n')}
`
}

export const cartsTable = 'CREATE TABLE shop.carts (id int PRIMARY KEY, total int);\n'
export const cartsView = `${cartsTable}CREATE MATERIALIZED VIEW shop.by_total AS SELECT * FROM shop.carts
  WHERE total IS NOT NULL AND id IS NOT NULL PRIMARY KEY (total, id);\n`
export const readCart = 'SELECT total FROM carts WHERE id = %s'
export const writeCart = 'UPDATE carts SET total = 1 WHERE id = %s'

/** An entry of coverage. Spaces separate its aspects. */
export const unread = (aspects: string, fields: Partial<NotAnalyzed> = {}): NotAnalyzed => ({
  file: 'unread.txt',
  reason: 'It was not read.',
  affects: aspects.split(' ') as Aspect[],
  ...fields,
})

/** Returns a line such as `unknown-racks db3, no-request`. */
export const formatDoubts = (doubts: readonly Doubt[]): string =>
  doubts.map(doubt => [doubt.reason, ...('nodes' in doubt ? doubt.nodes : [])].join(' ')).join(', ')

/** An application in east whose driver also uses remote nodes. */
export const remoteDriver = (level: string): string => `#- cart/src/main/resources/application.conf
datastax-java-driver {
  basic { contact-points = ["10.0.0.1:9042"], session-keyspace = shop, request.consistency = ${level} }
  basic.load-balancing-policy.local-datacenter = east
  advanced.load-balancing-policy.dc-failover.max-nodes-per-remote-dc = 3
}
`
