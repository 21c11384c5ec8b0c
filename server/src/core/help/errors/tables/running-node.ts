/** What a running node logs about its load, its peers and its host. */
import { cause, type KnownError, tagged } from '../known-error.ts'
import { brokenTunnelRules, nodesDown, overloaded, storagePortBlocked, tombstones } from './shared-causes.ts'

const clocksDiffer = cause(
  'The clocks of the nodes differ.',
  'Check `chronyc tracking` on each.',
  'timeouts/clock-skew-beyond-timeout',
  'timeouts/clock-dependent',
)

export const runningNodeErrors: readonly KnownError[] = [
  {
    kind: 'node',
    messages: ['Read * live rows and * tombstone cells', 'Read * live and * tombstone cells'],
    meaning: 'A read passed `tombstone_warn_threshold`. It was not aborted.',
    causes: [tombstones],
  },
  {
    kind: 'node',
    messages: ['Writing large partition', 'Compacting large partition'],
    meaning: 'A partition is larger than the warning threshold.',
    causes: [
      cause(
        'Its key lets it grow without bound.',
        'Add a bucket, such as the day, to the partition key of a new table.',
        'cql/risky-data-model',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['messages were dropped in last', 'whose timeout expired before reaching the network'],
    meaning: 'The node dropped messages that were older than their timeout. Dropped writes need hints or a repair.',
    causes: [overloaded, clocksDiffer],
  },
  {
    kind: 'node',
    messages: ['Not marking nodes down due to local pause'],
    meaning: 'The process stood still for seconds.',
    causes: [
      cause(
        'Garbage collection, swapping or a suspended machine paused it.',
        'Look for GCInspector in the log at that time, and check `vmstat`.',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['GCInspector … GC in'],
    meaning: 'The node reports how long a garbage collection took.',
    causes: [
      cause(
        'Long or frequent pauses mean that the heap is too small for the load, or that reads are large.',
        'Check `nodetool gcstats`, and the largest partitions in `nodetool tablestats`.',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['Gossip stage has * pending tasks'],
    meaning: 'The node is behind with gossip, so its view of the others is stale.',
    causes: [overloaded],
  },
  {
    kind: 'node',
    messages: ['InetAddress … is now DOWN'],
    meaning: 'The node no longer hears from another node.',
    causes: [
      tagged('nodes-down', cause('That node stopped or paused.', 'Read its log at that time.', 'live/nodes-down')),
      cause(
        'The network between them failed.',
        'Compare `nodetool status` on both.',
        ...brokenTunnelRules,
        'detection/convicts-during-rekey',
        'detection/hasty-phi',
      ),
      clocksDiffer,
    ],
  },
  {
    kind: 'node',
    precedence: 'broad',
    messages: [
      'OutboundConnection … failed to connect',
      'URGENT_MESSAGES … failed to connect',
      'Cannot handshake version with',
      'Failed to handshake with peer',
      'Timeout handshaking with',
    ],
    connection: 'no-answer',
    meaning: 'The node cannot open a connection to another node.',
    causes: [nodesDown, storagePortBlocked],
  },
  {
    kind: 'node',
    messages: ['InvalidLegacyProtocolMagic', 'Read * Expected -900387334', 'invalid protocol header'],
    meaning: 'Something connected to the storage port and did not speak the protocol between nodes.',
    causes: [
      cause(
        'It is a client, a health check or a port scanner.',
        'Point it to the client port, by default 9042.',
        'client/wrong-port',
      ),
      cause(
        'Only one of two nodes uses TLS.',
        'Compare their `server_encryption_options`.',
        'security/internode-encryption-differs',
      ),
    ],
  },
  {
    kind: 'node',
    precedence: 'broad',
    messages: [
      'Unexpected exception during request … Connection reset by peer',
      'Unknown exception in client networking … Connection reset by peer',
    ],
    meaning: 'A client dropped its connection without closing it.',
    causes: [
      cause(
        'It is a health check, a client that ended, or a firewall that closes idle connections.',
        'Ignore it, unless clients report errors at the same time.',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['received an invalid gossip generation for peer'],
    meaning: 'The node ignores a peer whose start time is far ahead of what it expects.',
    causes: [
      cause('The clock of this node is behind.', 'Compare `date` on both, and correct it.'),
      cause(
        "The peer's clock is or was ahead. It keeps the generation from that time, so a restart does not help.",
        'Correct its clock. Then set `gossip_generation` in its `system.local` to the current Unix time, and restart it.',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['prepared statements discarded in the last minute'],
    meaning: 'The cache of prepared statements is full.',
    causes: [
      cause(
        'A client prepares statements with values in their text.',
        'Use bind markers. `system.prepared_statements` shows the texts.',
      ),
    ],
  },
  {
    kind: 'node',
    precedence: 'notice',
    messages: ['Maximum memory usage reached … for networking buffer pool, cannot allocate chunk'],
    meaning: 'The buffer pool for connections is full, so the node allocates outside it. Nothing has failed.',
    causes: [
      cause(
        'The node has many connections or large messages.',
        'Ignore it, or raise `networking_cache_size` if the host has free memory.',
      ),
    ],
  },
  {
    kind: 'node',
    precedence: 'notice',
    messages: ['Maximum memory usage reached … cannot allocate chunk'],
    meaning: 'A buffer pool is full, so the node allocates outside it. Nothing has failed.',
    causes: [
      cause(
        'The node reads more than its chunk cache holds.',
        'Ignore it, or raise `file_cache_size` if the host has free memory.',
      ),
    ],
  },
  {
    kind: 'node',
    precedence: 'notice',
    messages: [
      'Unable to lock JVM memory',
      'Cassandra server running in degraded mode',
      'Maximum number of memory map areas per process',
      'jemalloc shared library could not be preloaded',
      'JMX is not enabled to receive remote connections',
      'Non-Oracle JVM detected',
      'Cannot initialize un-mmaper',
      'OpenJDK is not recommended',
      'free across all data volumes',
      'Small * volume detected at',
      'parameters have been deprecated. They have new names',
    ],
    meaning: 'This is advice that a node logs at startup. It does not stop the node.',
    causes: [
      cause(
        'The host or the configuration differs from what is recommended for production.',
        'If the node stops, explain its whole log, and check whether it was killed for lack of memory.',
      ),
    ],
  },
]
