/** Test cases for every procedure: a request, run on the two-datacenter sample or on a cluster derived from it. */
import type { VersionSeries } from '../../../../server/src/core/catalog/versions/version-series.ts'
import type { PlanClusterState, PlanRequest } from '../../../../server/src/core/plans/procedure.ts'
import { createClusterState, loadTwoDatacenters, requirePlan } from '../plan-fixtures.ts'
import { buildCluster } from '../safety/cluster-sketch.ts'

export interface ProcedureCase {
  readonly name: string
  readonly request: Partial<PlanRequest>
  readonly version?: VersionSeries
  /** Creates the initial state. The default is the unmodified sample. */
  readonly createStart?: () => PlanClusterState
  /** Whether the procedure ends in the state that it started from. */
  readonly isRoundTrip?: boolean
  /** Ids of the rules that `foretell check` correctly still reports after the last step. */
  readonly remainingRules?: readonly string[]
}

const madridHosts = [1, 2, 3].map(n => ({
  name: `db${n + 6}`,
  address: `10.20.3.1${n}`,
  rack: `r${n}`,
  endpoint: `198.51.100.7${n}`,
}))

const db7 = { name: 'db7', address: '10.20.1.14', rack: 'r1', endpoint: '198.51.100.14' }
const keyOfDb7 = `${'db7'.padEnd(42, 'x')}A=`

function withFourthAmsterdamNode(): PlanClusterState {
  const { after } = requirePlan('add-node', { datacenter: 'amsterdam', hosts: [db7] }, loadTwoDatacenters()).steps.at(
    -1,
  )!
  const files = [...after.snapshot.parsed.values()].map(({ file }) => file)
  return createClusterState(
    files.map(({ path, text }) => ({ path, text: text.replace('${DB7_PUBLIC_KEY}', keyOfDb7) })),
  )
}

const withoutAuthentication = () =>
  loadTwoDatacenters('5.0', [
    ['PasswordAuthenticator', 'AllowAllAuthenticator'],
    ['CassandraAuthorizer', 'AllowAllAuthorizer'],
  ])
const withTopologyFile = () => {
  const { snapshot } = loadTwoDatacenters('5.0', [['GossipingPropertyFileSnitch', 'PropertyFileSnitch']])
  const topologyLines = snapshot.nodes.map(({ name, addresses }, index) => {
    const address = addresses.listen.kind === 'known' ? addresses.listen.value : name
    return `${address}=${index < 3 ? 'amsterdam' : 'frankfurt'}:r${(index % 3) + 1}\n`
  })
  const files = [...snapshot.parsed.values()]
    .map(({ file }) => file)
    .filter(({ path }) => !path.endsWith('rackdc.properties'))
  return createClusterState([
    ...files,
    ...snapshot.nodes.map(({ yaml }) => ({
      path: yaml!.file.path.replace('cassandra.yaml', 'cassandra-topology.properties'),
      text: topologyLines.join(''),
    })),
  ])
}

// No step promises anything about nodes that will not start, so the files must fit their version.
const settingsOf41: readonly [string, string][] = [['storage_compatibility_mode: NONE\n', '']]
const settingsOf40: readonly [string, string][] = [
  ...settingsOf41,
  ['commitlog_sync_period: 10s', 'commitlog_sync_period_in_ms: 10000'],
  ['max_hint_window: 3h', 'max_hint_window_in_ms: 10800000'],
]

export const procedureCases: readonly ProcedureCase[] = [
  { name: 'add-datacenter', request: { datacenter: 'madrid', hosts: madridHosts } },
  { name: 'remove-datacenter', request: { datacenter: 'frankfurt' } },
  {
    name: 'remove-datacenter',
    request: { datacenter: 'frankfurt' },
    version: '3.11',
    remainingRules: ['migration/version-contradicted'],
  },
  {
    name: 'add-node',
    request: { datacenter: 'amsterdam', hosts: [db7] },
    remainingRules: ['topology/uneven-racks'],
  },
  { name: 'decommission', request: { node: 'db1' }, createStart: withFourthAmsterdamNode },
  { name: 'remove-node', request: { node: 'db1' }, createStart: withFourthAmsterdamNode },
  { name: 'replace-node', request: { node: 'db1' }, isRoundTrip: true },
  { name: 'change-strategy', request: {}, createStart: () => buildCluster({ nodes: [3], keyspaces: { shop: 3 } }) },
  {
    name: 'change-factor',
    request: { keyspace: 'shop', datacenter: 'amsterdam', to: '4' },
    createStart: withFourthAmsterdamNode,
    remainingRules: ['failure/lost-with-one-rack'],
  },
  { name: 'change-seeds', request: { to: '10.20.1.13,10.20.2.13' } },
  { name: 'internode-encryption', request: { to: 'all' } },
  { name: 'internode-encryption', request: { to: 'dc' } },
  {
    name: 'internode-encryption',
    request: { to: 'all' },
    version: '4.0',
    createStart: () => loadTwoDatacenters('4.0', settingsOf40),
  },
  { name: 'rolling-restart', request: {}, isRoundTrip: true },
  {
    name: 'upgrade',
    request: { to: '4.1.10' },
    version: '4.1',
    createStart: () => loadTwoDatacenters('4.1', settingsOf41),
  },
  { name: 'upgrade', request: { to: '6.0' } },
  { name: 'upgrade', request: { to: '5.0' }, version: '4.1' },
  { name: 'switch-clients', request: { datacenter: 'amsterdam', to: 'frankfurt' }, isRoundTrip: true },
  { name: 'client-encryption', request: { to: 'on' } },
  { name: 'login', request: {}, createStart: withoutAuthentication },
  { name: 'change-address', request: { node: 'db1', to: '10.20.1.31' } },
  { name: 'change-client-port', request: { to: '9142' } },
  { name: 'change-snitch', request: {}, createStart: withTopologyFile },
  { name: 'rotate-key', request: { node: 'db3' }, isRoundTrip: true },
  { name: 'change-mtu', request: { to: '1380' } },
  { name: 'add-site', request: { datacenter: 'milan', hosts: [{ name: 'gw1', address: '10.20.9.1' }] } },
]
