/**
 * Generator of random k8ssandra-operator and cass-operator resources, with settings at every level that is merged. The
 * same seed gives the same resource.
 */

export type JsonValue = string | number | boolean | null | readonly JsonValue[] | { readonly [key: string]: JsonValue }
type Random = () => number

export interface RandomResource {
  readonly resource: { readonly [key: string]: JsonValue }
  /** The resource as YAML, in the style that a user would write. */
  readonly text: string
}

function createRandom(seed: number): Random {
  let state = seed * 2654435761
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let t = Math.imul(state ^ (state >>> 15), 1 | state)
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t
    return ((t ^ (t >>> 14)) >>> 0) / 4294967296
  }
}

const valuesBySetting: { readonly [name: string]: readonly JsonValue[] } = {
  num_tokens: [4, 8, 16],
  hinted_handoff_enabled: [true, false],
  auto_snapshot: [true, false],
  concurrent_reads: [0, 8, 32],
  read_request_timeout: ['5s', '8000ms', ''],
  endpoint_snitch: ['Ec2Snitch', 'SimpleSnitch'],
  cluster_name: ['other'],
  listen_address: ['10.0.0.1'],
  broadcast_address: ['10.0.0.1'],
  rpc_address: ['127.0.0.1', 'localhost', ''],
  authenticator: ['AllowAllAuthenticator', 'PasswordAuthenticator'],
  data_file_directories: [['/data/a', '/data/b'], ['/data/c'], []],
  key_cache_size: [null, '100MiB'],
  client_encryption_options: [
    { enabled: true, optional: false },
    { enabled: false },
    { keystore: '/k', enabled: true },
  ],
  server_encryption_options: [{ internode_encryption: 'all', require_client_auth: true }, { internode_encryption: '' }],
  audit_logging_options: [{ enabled: true, logger: [{ class_name: 'FileAuditLogger' }] }, {}],
  full_query_logging_options: [{ log_dir: '/logs', block: false, max_queue_weight: 0 }],
}
const rackNames = ['r1', 'rack_2', 'Rack3', 'a']
const clusterNames = ['orders', 'Ledger Prod', 'Ring 9', 'x_y', 'metrics2']

export function generateResource(seed: number): RandomResource {
  const random = createRandom(seed)
  const resource = random() < 0.6 ? generateK8ssandraCluster(random) : generateCassandraDatacenter(random)
  return { resource, text: formatYaml(resource, random) }
}

function pick<T>(random: Random, choices: readonly T[]): T {
  return choices[Math.floor(random() * choices.length)]!
}

/** Generates an object that includes each field independently with the given probability. */
function pickFields(random: Random, chance: number, fields: { readonly [name: string]: () => JsonValue }) {
  return Object.fromEntries(
    Object.entries(fields).flatMap(([name, generate]) => (random() < chance ? [[name, generate()]] : [])),
  )
}

function generateSettings(random: Random): JsonValue {
  const generators = Object.entries(valuesBySetting).map(
    ([name, values]) => [name, () => pick(random, values)] as const,
  )
  return pickFields(random, 0.35, Object.fromEntries(generators))
}

function generateRacks(random: Random): JsonValue {
  return rackNames.filter(() => random() < 0.5).map(name => ({ name }))
}

const pickVersion = (random: Random) => pick(random, ['4.1.8', '5.0.2'])

function generateK8ssandraCluster(random: Random): RandomResource['resource'] {
  const sharedFields = (chance: number) =>
    pickFields(random, chance, {
      racks: () => generateRacks(random),
      config: () => ({
        ...pickFields(random, 0.9, { cassandraYaml: () => generateSettings(random) }),
        ...pickFields(random, 0.5, {
          jvmOptions: () =>
            pickFields(random, 0.5, {
              heapSize: () => pick(random, ['8Gi', '512M']),
              heap_max_size: () => pick(random, ['4Gi', '1500M']),
              cassandra_ring_delay_ms: () => 30000,
              gc_g1_max_gc_pause_ms: () => 300,
              additionalJvmServerOptions: () => ['-Dcassandra.a=1', '-XX:+UseNUMA'],
              additionalOptions: () => ['-Dcassandra.b=2'],
            }),
        }),
      }),
      networking: () => ({ nodePort: { native: 30001, ...pickFields(random, 0.5, { internode: () => 30002 }) } }),
    })
  const datacenters = ['east', 'west', 'dc-3'].filter(() => random() < 0.6)
  return {
    apiVersion: 'k8ssandra.io/v1alpha1',
    kind: 'K8ssandraCluster',
    metadata: { name: 'main' },
    spec: {
      ...pickFields(random, 0.3, { auth: () => random() < 0.5 }),
      cassandra: {
        serverVersion: pickVersion(random),
        storageConfig: {},
        ...pickFields(random, 0.5, { clusterName: () => pick(random, clusterNames) }),
        ...sharedFields(0.6),
        datacenters: (datacenters.length > 0 ? datacenters : ['east']).map(name => ({
          metadata: { name },
          size: 1 + Math.floor(random() * 7),
          ...pickFields(random, 0.3, { datacenterName: () => `${name}_Site`, stopped: () => random() < 0.5 }),
          ...sharedFields(0.5),
        })),
      },
    },
  }
}

function generateCassandraDatacenter(random: Random): RandomResource['resource'] {
  return {
    apiVersion: 'cassandra.datastax.com/v1beta1',
    kind: 'CassandraDatacenter',
    metadata: { name: pick(random, ['east', 'dc-3', 'dc_4']) },
    spec: {
      clusterName: pick(random, clusterNames),
      serverType: 'cassandra',
      serverVersion: pickVersion(random),
      size: 1 + Math.floor(random() * 7),
      storageConfig: {},
      ...pickFields(random, 0.6, { racks: () => generateRacks(random), datacenterName: () => 'North' }),
      ...pickFields(random, 0.3, { networking: () => ({ nodePort: { native: 30001 } }) }),
      config: {
        'cassandra-yaml': generateSettings(random),
        ...pickFields(random, 0.5, {
          'jvm-server-options': () => ({
            max_heap_size: pick<JsonValue>(random, ['2G', 2147483648]),
            ...pickFields(random, 0.5, { 'additional-jvm-opts': () => ['-Dcassandra.a=1'] }),
          }),
        }),
      },
    },
  }
}

/**
 * Formats a value as YAML in a mix of block and flow style. Strings are quoted where needed, and sometimes where not.
 */
function formatYaml(value: JsonValue, random: Random, indent = ''): string {
  if (typeof value !== 'object' || value === null) return formatScalar(value, random)
  const entries = Object.entries(value)
  if (entries.length === 0) return Array.isArray(value) ? '[]' : '{}'
  if (indent.length > 8 && random() < 0.3) return JSON.stringify(value)
  if (Array.isArray(value))
    return value.map(item => `\n${indent}- ${formatYaml(item, random, `${indent}  `).trimStart()}`).join('')
  return entries
    .map(([key, child]) => {
      const text = formatYaml(child, random, `${indent}  `)
      return `\n${indent}${key}:${text.startsWith('\n') ? '' : ' '}${text}`
    })
    .join('')
}

function formatScalar(value: string | number | boolean | null, random: Random): string {
  if (typeof value !== 'string') return String(value)
  const isPlain = /^[A-Za-z/][\w ./-]*$/.test(value)
  return isPlain && random() < 0.7 ? value : JSON.stringify(value)
}
