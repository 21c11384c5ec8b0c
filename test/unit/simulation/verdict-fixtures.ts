/** Parts of fixtures for the tests of doubts and of the gate, and the steps from a fixture to a verdict. */

import { type Failure, noFailure } from '../../../server/src/core/analysis/network/reachability.ts'
import type { RequestSelection } from '../../../server/src/core/simulation/requests/select-requests.ts'
import { buildScenario, type ScenarioOptions } from '../../../server/src/core/simulation/scenario/scenario.ts'
import { type AssessedCluster, prepareAssessment } from '../../../server/src/core/simulation/verdict/assess-failure.ts'
import { formatDescribeCluster, type RunningNode } from '../../support/saved-outputs.ts'
import { load } from '../workspace/fix-harms/assess-edit.ts'
import { formatHosts, runningNodes, saveStatus } from '../workspace/fix-harms/harm-fixtures.ts'
import { createKeyspace } from './simulation-fixtures.ts'

export type Options = ScenarioOptions & RequestSelection

/** Prepares the cluster named prod, or else the first. */
export function prepare(fixture: string, options: Options = {}): AssessedCluster {
  const snapshot = load(fixture)
  const cluster = snapshot.clusters.find(({ name }) => name === 'prod') ?? snapshot.clusters[0]!
  return prepareAssessment(buildScenario(cluster, options), options, snapshot)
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
