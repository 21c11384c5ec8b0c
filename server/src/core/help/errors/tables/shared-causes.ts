/** The causes that errors of several families share. */
import { cause, type KnownCause, tagged } from '../known-error.ts'

/** The rules that report a tunnel or a route that carries no traffic. */
export const brokenTunnelRules: readonly string[] = [
  'live/tunnel-down',
  'live/tunnel-never-up',
  'live/peer-without-allowed-ips',
  'reach/broken-route',
  'reach/missing-path',
  'mesh/address-not-allowed',
  'mesh/missing-route',
  'mesh/one-sided-peer',
  'mesh/preshared-key-mismatch',
  'mesh/wrong-endpoint-port',
  'mesh/wrong-public-key',
]

export const largePacketsLost = cause(
  'The network drops large packets, because the MTU of a tunnel is too large. Gossip still works, so all nodes are UN.',
  'Try `ping -M do -s SIZE ADDRESS` between the nodes, with the MTU of the interface minus 28 as SIZE.',
  'live/up-but-unreachable',
  'mtu/above-underlay',
  'mtu/clamp-too-large',
)

export const nodesDown: KnownCause = {
  ...cause(
    'Nodes are down or cut off.',
    'Look for a node that `nodetool status` shows as DN.',
    'live/nodes-down',
    'live/views-differ',
    ...brokenTunnelRules,
  ),
  tag: 'nodes-down',
  startsNode: true,
}

export const overloaded = cause(
  'Nodes are overloaded, or pause for garbage collection.',
  'Look for pending and dropped tasks in `nodetool tpstats`, and for GCInspector in the log.',
  'jvm/heap-beyond-memory',
)

export const tombstones = cause(
  'The query reads many tombstones, left by deletes, TTLs or null values.',
  'Narrow the query. `nodetool tablestats` shows the tombstones per slice.',
  'cql/risky-data-model',
)

export const schemasDiffer = tagged(
  'schemas-differ',
  cause(
    'The nodes have different schemas.',
    '`nodetool describecluster` shows which differ. Restart those, one at a time.',
    'live/schema-disagreement',
  ),
)

export const mixedVersions: KnownCause = {
  ...cause(
    'The nodes run different major versions.',
    'Compare `nodetool version` on all nodes, and finish the upgrade first.',
    'live/mixed-versions',
    'migration/mixed-versions',
  ),
  tag: 'mixed-versions',
}

export const wrongLocalDatacenter: KnownCause = {
  ...cause(
    "The client's local datacenter is not the datacenter of the nodes.",
    'Set it to the name that `nodetool status` shows, including case.',
    'client/unknown-datacenter',
    'client/setting-ignored',
    'snitch/file-ignored',
  ),
  tag: 'wrong-local-datacenter',
}

export const missingKeyspace: KnownCause = {
  ...cause(
    'The keyspace was not created before its first use, or has another name.',
    'Look for it in `DESCRIBE KEYSPACES`, and compare the case: names without double quotes become lower case. If it is missing, create it before the client starts.',
  ),
  tag: 'missing-keyspace',
}

export const clientTlsMismatch: KnownCause = {
  ...cause(
    'Only one side uses TLS.',
    "Compare `client_encryption_options` with the client's settings. cqlsh needs `--ssl`.",
    'client/tls-mismatch',
  ),
  tag: 'tls-mismatch',
}

export const notListening = cause(
  'Cassandra is still starting, or has stopped.',
  'Wait for "Starting listening for CQL clients" in its log. If that never comes, explain the end of the log.',
  'live/node-not-serving',
  'live/nodes-down',
  'jvm/heap-beyond-memory',
)

export const storagePortBlocked = cause(
  'The nodes cannot reach each other on the storage port, by default 7000.',
  'Try `nc -z ADDRESS 7000` in both directions, and check `broadcast_address` and the firewall.',
  'reach/storage-port-blocked',
  'deploy/broadcast-address-missing',
  'reach/seed-not-covered',
  'reach/nobody-listens',
  'identity/storage-port-differs',
  ...brokenTunnelRules,
)
