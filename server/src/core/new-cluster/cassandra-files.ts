/** The Cassandra files of a new cluster: the settings of each node, the schema, and foretell.yaml. */

import { isSeriesBetween, isSince } from '../catalog/cassandra-version.ts'
import { formatCqlIdentifier } from '../catalog/cql-keywords.ts'
import { replicatedSystemKeyspaces } from '../catalog/cql-replication.ts'
import { findSettingNameInSeries } from '../catalog/settings-catalog.ts'
import { formatYamlScalar } from '../format/escape.ts'
import { authKeyspaceName } from '../model/keyspace/logins.ts'
import type { RfByDatacenter } from '../model/keyspace/plain-factors.ts'
import type { NewNode } from '../plans/edits/new-node-files.ts'
import { formatAlterKeyspace, formatReplicationMap } from '../plans/replication/replication-edits.ts'
import { recommendedRf } from '../rules/shared/factor-plan.ts'
import type { ClusterDesign, DatacenterDesign } from './design.ts'

export const dataFolder = '/var/lib/cassandra'

/** The reason for some settings, and their lines. */
type SettingGroup = readonly [reason: string, ...lines: string[]]

export function formatCassandraYaml(
  { cluster, series, datacenters }: ClusterDesign,
  datacenter: DatacenterDesign,
  node: NewNode,
): string {
  const seeds = datacenters.flatMap(({ seeds }) => seeds.map(({ address }) => address))
  const syncPeriod = findSettingNameInSeries(series, 'commitlog_sync_period')!

  const groups: readonly (SettingGroup | false)[] = [
    [
      'Only nodes with this name can join. It cannot change after the first start.',
      `cluster_name: ${formatYamlScalar(cluster)}`,
    ],
    ['The standard partitioner. Cassandra has no default.', 'partitioner: org.apache.cassandra.dht.Murmur3Partitioner'],
    isSince(series, '4.0')
      ? [
          'Few tokens keep repairs fast, and allocating them spreads the data evenly.',
          'num_tokens: 16',
          `allocate_tokens_for_local_replication_factor: ${datacenter.rackCount}`,
        ]
      : ['Tokens are random in this version, so an even spread of the data takes many.', 'num_tokens: 256'],
    ['The address for other nodes.', `listen_address: ${node.address}`],
    ['The address for clients.', `rpc_address: ${node.address}`],
    !isSince(series, '4.0') && ['This version accepts no clients by default.', 'start_native_transport: true'],
    !isSince(series, '4.0') && ['By default, this version also opens the obsolete Thrift port.', 'start_rpc: false'],
    ['Reads the datacenter and rack from cassandra-rackdc.properties.', 'endpoint_snitch: GossipingPropertyFileSnitch'],
    [
      'The same list on every node, with seeds from different racks of each datacenter.',
      'seed_provider:',
      '  - class_name: org.apache.cassandra.locator.SimpleSeedProvider',
      '    parameters:',
      `      - seeds: "${seeds.join(',')}"`,
    ],
    datacenters.length > 1 && [
      'Waits about 28 s instead of 18 s before it marks a node down, because WAN links pause.',
      'phi_convict_threshold: 12',
    ],
    [
      'Compresses the traffic between datacenters and sends it in fewer packets, as the shipped file does.',
      'internode_compression: dc',
      'inter_dc_tcp_nodelay: false',
    ],
    ['Clients must log in.', 'authenticator: PasswordAuthenticator'],
    ['A role can do only what it was granted.', 'authorizer: CassandraAuthorizer'],
    [
      'Syncs the commit log every 10 s. Until then, the other replicas protect a write.',
      'commitlog_sync: periodic',
      `${syncPeriod}: ${syncPeriod.endsWith('_in_ms') ? 10_000 : '10s'}`,
    ],
    [
      'The usual folders. If you can, put the commit log on a disk of its own.',
      'data_file_directories:',
      `  - ${dataFolder}/data`,
      ...['commitlog', 'hints', 'saved_caches'].map(name => `${name}_directory: ${dataFolder}/${name}`),
    ],
    ['A node with a failed disk stops serving, so that the other replicas take over.', 'disk_failure_policy: stop'],
    !isSince(series, '4.0') && ['Logs a warning for a long pause of the JVM.', 'gc_warn_threshold_in_ms: 1000'],
    isSeriesBetween(series, '5.0', '6.0') && [
      'A new cluster never rolls back to 4.x, so it can use the current storage format.',
      'storage_compatibility_mode: NONE',
    ],
  ]

  return groups
    .filter(group => group !== false)
    .map(([reason, ...lines]) => `# ${reason}\n${lines.join('\n')}\n`)
    .join('\n')
}

export function formatRackdc({ datacenter, rack }: NewNode): string {
  return `# Replicas go to different racks. Neither name can change after the first start.\ndc=${datacenter}\nrack=${rack}\n`
}

function getKeyspaceRf({ replication }: ClusterDesign, datacenter: DatacenterDesign): number {
  return (replication.kind === 'simple' ? replication.rf : replication.rfByDatacenter.get(datacenter.name))?.total ?? 0
}

/** Roles get at least as many replicas as the data, so that logins are never the first thing to fail. */
function computeSystemFactors(design: ClusterDesign): RfByDatacenter {
  const getRf = (datacenter: DatacenterDesign) =>
    Math.min(datacenter.nodes.length, Math.max(recommendedRf, getKeyspaceRf(design, datacenter)))
  return new Map(design.datacenters.map(datacenter => [datacenter.name, getRf(datacenter)]))
}

export function formatSchema(design: ClusterDesign): string {
  const { replication } = design
  const factors =
    replication.kind === 'simple'
      ? replication.rf.total
      : new Map(design.datacenters.map(datacenter => [datacenter.name, getKeyspaceRf(design, datacenter)]))
  return [
    '-- Each datacenter has its own replicas, so that LOCAL_QUORUM needs no other datacenter.',
    `CREATE KEYSPACE IF NOT EXISTS ${formatCqlIdentifier(design.keyspace)} WITH replication = ${formatReplicationMap(factors)};`,
    '',
  ].join('\n')
}

export const systemSchemaPath = 'system-keyspaces.cql'

/**
 * These statements have their own file, because a repair must follow them before any keyspace is created. The creator
 * of a keyspace gets permissions on it, which fails in a datacenter without a replica of that role (measured on 5.0.9).
 */
export function formatSystemSchema(design: ClusterDesign): string {
  const systemMap = formatReplicationMap(computeSystemFactors(design))
  return [
    '-- By default, the system keyspaces ignore datacenters and racks.',
    ...replicatedSystemKeyspaces
      .filter(name => name !== authKeyspaceName)
      .map(name => formatAlterKeyspace(name, systemMap)),
    '',
    '-- By default, each role is on one node. This comes last, because logins can fail until the keyspace is repaired.',
    formatAlterKeyspace(authKeyspaceName, systemMap),
    '',
  ].join('\n')
}

/** What the design costs in more than one datacenter. No edit avoids it, so it is stated once instead of reported. */
const acceptedStaleReads: readonly string[] = [
  '    # A read sees the latest write from its own datacenter, but may miss one from another.',
  '    strong: local',
  '',
  'rules:',
  '  # For the same reason, reads may miss the latest writes after a failover. README.md says when to switch back.',
  '  consistency/stale-after-failover: "off"',
]

/** The assertions in `unmet` are written as comments, so that the files pass their own check. */
export function formatForetellYaml(design: ClusterDesign, unmet: readonly string[]): string {
  const { datacenters, network } = design
  const clients = datacenters
    .filter(datacenter => getKeyspaceRf(design, datacenter) > 0)
    .map(({ name }) => formatYamlScalar(name))
  const units = [
    'node',
    'rack',
    ...(datacenters.length > 1 ? ['datacenter', 'link'] : []),
    ...(network === 'gateways' ? ['gateway'] : []),
  ]
  const assertions = [...units.map(unit => `every keyspace survives any 1 ${unit}`), 'every keyspace stays local']

  return [
    `cassandra: "${design.version}"`,
    ...(network === 'none'
      ? []
      : ['', '# The MTU of the network that carries the tunnels.', 'network:', '  underlayMtu: 1500']),
    '',
    '# How the clients must be configured. Foretell simulates these requests.',
    'workloads:',
    `  - keyspace: ${formatYamlScalar(design.keyspace)}`,
    '    read: LOCAL_QUORUM',
    '    write: LOCAL_QUORUM',
    `    clients: [${clients.join(', ')}]`,
    ...(clients.length > 1 ? [`    failover: [${clients.join(', ')}]`] : []),
    ...(clients.length > 1 && design.replication.kind !== 'simple' ? acceptedStaleReads : []),
    '',
    '# `foretell check` fails if an edit breaks one of these.',
    'assertions:',
    ...assertions.map(text => (unmet.includes(text) ? `  # Not met by this design: ${text}` : `  - ${text}`)),
    '',
  ].join('\n')
}
