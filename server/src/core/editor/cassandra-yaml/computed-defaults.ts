/**
 * Defaults that Cassandra computes from the machine at startup when cassandra.yaml omits a setting. Each has a
 * description of the formula, and a value if the machine facts are known.
 */
import { formatBytes } from '../../format/text-format.ts'

interface ComputedDefault {
  readonly description: string
  /** Computes the value from the heap size in bytes, or from the number of data directories and cores. */
  readonly compute?: (facts: MachineFacts) => string | undefined
}

export interface MachineFacts {
  readonly heapBytes?: number
  readonly dataDirectories?: number
  readonly cores?: number
  /** The size of one commit log segment. */
  readonly segmentBytes?: number
}

const MiB = 1048576
const fractionOfHeap =
  (divisor: number, maxMiB = Number.POSITIVE_INFINITY, minMiB = 0) =>
  (facts: MachineFacts): string | undefined =>
    facts.heapBytes === undefined
      ? undefined
      : formatBytes(Math.max(minMiB, Math.min(maxMiB, Math.floor(facts.heapBytes / MiB / divisor))) * MiB)

const computedDefaults: { readonly [newestName: string]: ComputedDefault } = {
  memtable_heap_space: { description: 'a quarter of the heap', compute: fractionOfHeap(4) },
  memtable_offheap_space: { description: 'a quarter of the heap size', compute: fractionOfHeap(4) },
  file_cache_size: { description: 'the smaller of a quarter of the heap and 512 MiB', compute: fractionOfHeap(4, 512) },
  networking_cache_size: {
    description: 'the smaller of 1/16 of the heap and 128 MiB',
    compute: fractionOfHeap(16, 128),
  },
  repair_session_space: { description: '1/16 of the heap', compute: fractionOfHeap(16, undefined, 1) },
  prepared_statements_cache_size: {
    description: '1/256 of the heap, at least 10 MiB',
    compute: fractionOfHeap(256, undefined, 10),
  },
  key_cache_size: { description: 'the smaller of 5 % of the heap and 100 MiB', compute: fractionOfHeap(20, 100, 1) },
  counter_cache_size: {
    description: 'the smaller of 2.5 % of the heap and 50 MiB',
    compute: fractionOfHeap(40, 50, 1),
  },
  index_summary_capacity: { description: '5 % of the heap', compute: fractionOfHeap(20, undefined, 1) },
  native_transport_max_request_data_in_flight: { description: 'a tenth of the heap', compute: fractionOfHeap(10) },
  native_transport_max_request_data_in_flight_per_ip: {
    description: '1/40 of the heap',
    compute: fractionOfHeap(40),
  },
  concurrent_compactors: {
    description: 'the number of data directories or CPU cores, whichever is smaller, but between 2 and 8',
    compute: ({ dataDirectories, cores }) =>
      dataDirectories === undefined || (cores === undefined && dataDirectories > 2)
        ? undefined
        : String(Math.min(8, Math.max(2, Math.min(cores ?? dataDirectories, dataDirectories)))),
  },
  paxos_state_purging: { description: '`legacy`' },
  concurrent_validations: { description: 'the value of concurrent_compactors' },
  memtable_flush_writers: {
    description: '2 with a single data directory, otherwise 1 per directory',
    compute: ({ dataDirectories }) => {
      if (dataDirectories === undefined) return undefined
      return dataDirectories === 1 ? '2' : '1 per data directory'
    },
  },
  max_mutation_size: {
    description: 'half of commitlog_segment_size',
    compute: ({ segmentBytes }) => (segmentBytes === undefined ? undefined : formatBytes(segmentBytes / 2)),
  },
  internode_max_message_size: { description: 'the smaller of the send and receive queue reserves for one node' },
  authenticator: { description: 'AllowAllAuthenticator', compute: () => 'AllowAllAuthenticator' },
  authorizer: { description: 'AllowAllAuthorizer', compute: () => 'AllowAllAuthorizer' },
  role_manager: { description: 'CassandraRoleManager', compute: () => 'CassandraRoleManager' },
  network_authorizer: { description: 'AllowAllNetworkAuthorizer', compute: () => 'AllowAllNetworkAuthorizer' },
  internode_authenticator: {
    description: 'AllowAllInternodeAuthenticator',
    compute: () => 'AllowAllInternodeAuthenticator',
  },
  num_tokens: { description: '1', compute: () => '1' },
  commitlog_total_space: { description: 'the smaller of 8192 MiB and a quarter of the commit log volume' },
  cdc_total_space: { description: 'the smaller of 4096 MiB and an eighth of the CDC volume' },
  listen_address: { description: 'the address that the local host name resolves to' },
  rpc_address: { description: 'the address that the local host name resolves to' },
  broadcast_address: { description: 'the value of listen_address' },
  broadcast_rpc_address: { description: 'the value of rpc_address' },
  memtable_cleanup_threshold: { description: '1 / (memtable_flush_writers + 1)' },
}

export function describeComputedDefault(settingName: string): string | undefined {
  return Object.hasOwn(computedDefaults, settingName) ? computedDefaults[settingName]!.description : undefined
}

/**
 * Returns the value that Cassandra will compute at startup, or undefined if the setting has no computed default or the
 * facts are missing.
 */
export function evaluateComputedDefault(settingName: string, facts: MachineFacts): string | undefined {
  return Object.hasOwn(computedDefaults, settingName) ? computedDefaults[settingName]!.compute?.(facts) : undefined
}
