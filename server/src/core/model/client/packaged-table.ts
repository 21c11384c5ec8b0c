/**
 * Applications that are run from a published image: the client that each is, and the keyspaces that it creates.
 *
 * `<NAME>` stands for a variable, a property or a `--NAME=` argument, or else for its entry in `defaults`. A comment
 * names the release and the files that a row is taken from.
 */
import { type DriverPolicy, type DriverTraits, gocql, java4 } from '../../syntax/source-code/driver-table.ts'

/** Each name must have one of the values, which are separated by `|`. */
export type Condition = Readonly<Record<string, string>>

export interface PackagedApplication {
  readonly name: string
  /** Patterns for `/NAME:TAG`. */
  readonly images: readonly string[]
  /** Patterns for images whose settings are not read. */
  readonly unreadImages?: readonly string[]
  /** Patterns for the mounts, variables and arguments that may replace any setting. */
  readonly overrides?: readonly string[]
  /** Variables have this prefix before the name of a property. */
  readonly prefix?: string
  readonly usesCassandra?: Condition
  readonly defaults: Readonly<Record<string, string>>
  readonly hosts: string
  readonly port?: string
  readonly user?: string
  readonly keyspace: string
  /** The name of the variable or property. */
  readonly datacenter?: string
  readonly read: string
  readonly write?: string
  /** The level of its own bookkeeping, which no setting changes. */
  readonly systemLevel?: string
  /** With a local datacenter. Without one, all nodes are used. */
  readonly policy: DriverPolicy
  readonly driver: DriverTraits
  /** It only creates the keyspace. */
  readonly isSetupJob?: true
  /** The first row that applies. In `<NAME pairs>`, a list `a,1,b,2` becomes the entries of a map. */
  readonly replication?: readonly (readonly [Condition, string])[]
  readonly otherKeyspace?: string
}

const simple = (rf: string): string => `{'class': 'SimpleStrategy', 'replication_factor': ${rf}}`

/** 1.29.1: docker/config_template.yaml, common/config/persistence.go, and auto-setup.sh of temporalio/docker-builds. */
const temporal: PackagedApplication = {
  name: 'Temporal',
  images: ['*/temporalio/server:*'],
  overrides: ['/etc/temporal/config', '*/config_template.yaml', '*/docker.yaml', 'TEMPORAL_SERVER_CONFIG_FILE_PATH'],
  usesCassandra: { DB: 'cassandra' },
  defaults: { DB: 'cassandra', KEYSPACE: 'temporal', CASSANDRA_REPLICATION_FACTOR: '1' },
  hosts: '<CASSANDRA_SEEDS>',
  port: '<CASSANDRA_PORT>',
  user: '<CASSANDRA_USER>',
  keyspace: '<KEYSPACE>',
  read: 'LOCAL_QUORUM',
  policy: 'basic',
  driver: gocql,
}

/** 1.3.6: docker/start.sh, docker/config_template.yaml and nosqlplugin/cassandra/constants.go. */
const cadence: PackagedApplication = {
  ...temporal,
  name: 'Cadence',
  images: ['*/ubercadence/server:*'],
  overrides: ['/etc/cadence/config', '*/config_template.yaml', '*/docker.yaml', 'CADENCE_CONFIG_FILE'],
  defaults: { DB: 'cassandra', KEYSPACE: 'cadence', VISIBILITY_KEYSPACE: 'cadence_visibility', RF: '1' },
  port: '',
}

/** 1.76.0: internal/storage/cassandra/config/config.go. Its default keyspace has changed between releases. */
const jaeger: PackagedApplication = {
  name: 'Jaeger',
  images: ['*/jaeger-collector:*', '*/jaeger-query:*', '*/jaeger-ingester:*'],
  overrides: ['--config-file'],
  usesCassandra: { SPAN_STORAGE_TYPE: 'cassandra' },
  defaults: {
    SPAN_STORAGE_TYPE: 'cassandra',
    '--cassandra.servers': '<CASSANDRA_SERVERS>',
    '--cassandra.port': '<CASSANDRA_PORT>',
    '--cassandra.username': '<CASSANDRA_USERNAME>',
    '--cassandra.keyspace': '<CASSANDRA_KEYSPACE>',
    '--cassandra.local-dc': '<CASSANDRA_LOCAL_DC>',
    '--cassandra.consistency': '<CASSANDRA_CONSISTENCY>',
    CASSANDRA_CONSISTENCY: 'LOCAL_ONE',
  },
  hosts: '<--cassandra.servers>',
  port: '<--cassandra.port>',
  user: '<--cassandra.username>',
  keyspace: '<--cassandra.keyspace>',
  datacenter: '--cassandra.local-dc',
  read: '<--cassandra.consistency>',
  policy: 'preferring',
  driver: gocql,
}

/** 1.76.0: docker.sh and create.sh in internal/storage/v1/cassandra/schema. */
const jaegerSchema: PackagedApplication = {
  name: 'Jaeger',
  images: ['*/jaeger-cassandra-schema:*'],
  overrides: ['TEMPLATE'],
  defaults: { CQLSH_HOST: 'cassandra', DATACENTER: 'dc1', KEYSPACE: 'jaeger_v1_<DATACENTER>', MODE: 'test' },
  hosts: '<CQLSH_HOST>',
  port: '<CQLSH_PORT>',
  keyspace: '<KEYSPACE>',
  read: 'ONE',
  policy: 'basic',
  driver: gocql,
  isSetupJob: true,
  replication: [
    [
      { REPLICATION: '', MODE: 'prod', REPLICATION_FACTOR: '' },
      "{'class': 'NetworkTopologyStrategy', '<DATACENTER>': 2}",
    ],
    [{ REPLICATION: '', MODE: 'prod' }, "{'class': 'NetworkTopologyStrategy', '<DATACENTER>': <REPLICATION_FACTOR>}"],
    [{ REPLICATION: '', MODE: 'test', REPLICATION_FACTOR: '' }, simple('1')],
    [{ REPLICATION: '', MODE: 'test' }, simple('<REPLICATION_FACTOR>')],
    [{ MODE: 'prod|test' }, '<REPLICATION>'],
  ],
}

/** 4.2: thingsboard.yml, and schema-keyspace.cql, which its installer runs. */
const thingsBoard: PackagedApplication = {
  name: 'ThingsBoard',
  images: ['*/tb-node:*', '*/tb-pe-node:*'],
  unreadImages: ['*:1.*', '*:2.*'],
  overrides: ['*/thingsboard.yml', '-Dcassandra.*', 'CASSANDRA_CLOUD_SECURE_BUNDLE_PATH'],
  usesCassandra: { DATABASE_TS_TYPE: 'cassandra' },
  defaults: {
    CASSANDRA_KEYSPACE_NAME: 'thingsboard',
    CASSANDRA_LOCAL_DATACENTER: 'datacenter1',
    CASSANDRA_READ_CONSISTENCY_LEVEL: 'ONE',
    CASSANDRA_WRITE_CONSISTENCY_LEVEL: 'ONE',
  },
  hosts: '<CASSANDRA_URL>',
  user: '<CASSANDRA_USERNAME>',
  keyspace: '<CASSANDRA_KEYSPACE_NAME>',
  datacenter: 'CASSANDRA_LOCAL_DATACENTER',
  read: '<CASSANDRA_READ_CONSISTENCY_LEVEL>',
  write: '<CASSANDRA_WRITE_CONSISTENCY_LEVEL>',
  policy: 'default',
  driver: java4,
  replication: [[{}, simple('1')]],
}

/** 1.1.0: CQLConfigOptions, CQLStoreManager and CQLStoreFeaturesBuilder. */
export const janusGraphFile: PackagedApplication = {
  name: 'JanusGraph',
  images: [],
  overrides: ['*storage.cql.internal.*-configuration'],
  usesCassandra: { 'storage.backend': 'cql|cql-es' },
  defaults: {
    'storage.cql.keyspace': '<graph.graphname>',
    'graph.graphname': 'janusgraph',
    'storage.cql.local-datacenter': 'datacenter1',
    'storage.cql.read-consistency-level': 'QUORUM',
    'storage.cql.write-consistency-level': 'QUORUM',
    'storage.cql.replication-strategy-class': 'SimpleStrategy',
    'storage.cql.replication-factor': '1',
  },
  hosts: '<storage.hostname>',
  port: '<storage.port>',
  user: '<storage.username>',
  keyspace: '<storage.cql.keyspace>',
  datacenter: 'storage.cql.local-datacenter',
  read: '<storage.cql.read-consistency-level>',
  write: '<storage.cql.write-consistency-level>',
  systemLevel: 'QUORUM',
  policy: 'inferring',
  driver: java4,
  replication: [
    [{ 'storage.cql.replication-strategy-class': 'SimpleStrategy' }, simple('<storage.cql.replication-factor>')],
    [{}, "{'class': 'NetworkTopologyStrategy', <storage.cql.replication-strategy-options pairs>}"],
  ],
}

/** The first row whose image matches applies. */
export const packagedApplications: readonly PackagedApplication[] = [
  temporal,
  {
    ...temporal,
    images: ['*/temporalio/auto-setup:*'],
    replication: [
      [{ SKIP_SCHEMA_SETUP: '|false', SKIP_DB_CREATE: '|false' }, simple('<CASSANDRA_REPLICATION_FACTOR>')],
    ],
  },
  {
    ...cadence,
    images: ['*/ubercadence/server:*auto-setup'],
    defaults: { ...cadence.defaults, CASSANDRA_USER: 'cassandra' },
    replication: [[{ SKIP_SCHEMA_SETUP: '|false' }, simple('<RF>')]],
    otherKeyspace: '<VISIBILITY_KEYSPACE>',
  },
  cadence,
  jaeger,
  {
    ...jaeger,
    images: ['*/jaegertracing/all-in-one:*'],
    defaults: { ...jaeger.defaults, SPAN_STORAGE_TYPE: 'memory' },
  },
  { ...jaeger, images: ['*/jaegertracing/jaeger:*'], unreadImages: ['*'] },
  jaegerSchema,
  thingsBoard,
  // 1.1.0: janusgraph-dist/docker.
  {
    ...janusGraphFile,
    images: ['*/janusgraph/janusgraph:*'],
    unreadImages: ['*:0.2*', '*:0.3*', '*:0.4*', '*:0.5*'],
    overrides: [...janusGraphFile.overrides!, '*.properties', '/etc/opt/janusgraph', '/opt/janusgraph/conf'],
    prefix: 'janusgraph.',
    defaults: {
      ...janusGraphFile.defaults,
      'storage.backend': '<JANUS_PROPS_TEMPLATE>',
      'storage.hostname': 'cassandra',
    },
  },
]
