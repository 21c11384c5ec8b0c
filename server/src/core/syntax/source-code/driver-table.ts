/**
 * The Cassandra drivers that are read in source code, with the places where each takes its settings.
 * `npm run conformance -- clients` compares the defaults with the real Python, Node.js and Go drivers.
 *
 * Places are separated by whitespace, and written as `listCodeArguments` names them.
 */
import type { ProgrammingLanguage } from './languages.ts'

export type DriverSetting =
  /** Creates a session, or the object that one is created from. */
  | 'session'
  | 'hosts'
  | 'port'
  | 'keyspace'
  | 'datacenter'
  | 'user'
  | 'level'
  | 'statementLevel'
  | 'serialLevel'
  | 'statementSerialLevel'
  /** Takes a load balancing policy. It is a custom one unless the file names one of `policies`. */
  | 'policy'
  /** The number of nodes to use in each other datacenter, and whether to use them at a local level. */
  | 'remoteNodes'
  | 'localLevels'
  | 'retryPolicy'
  /** Takes several settings at once. Unless they are written there, those that the file leaves out are unknown. */
  | 'options'
  /** Leads to a managed service. */
  | 'cloud'

/** See `LoadBalancing`. */
export type DriverPolicy = 'default' | 'basic' | 'inferring' | 'preferring' | 'custom'

/** What findings and simulations need to know about a driver. */
export interface DriverTraits {
  readonly name: string
  readonly family: 'java' | 'python' | 'go' | 'node'
  readonly datacenterOption: string
  /** The code that keeps coordinators in the datacenter `DC`. */
  readonly localPolicy: string
  readonly serialOption: string
  /** What happens if no node is in the local datacenter and the driver does not fail over. A full sentence. */
  readonly wrongDatacenter: string
  /** After an Unavailable error, the driver does not try another node. */
  readonly neverRetries?: true
  /** It fails over to nodes that are up at that time, and not to those that it chose when it connected. */
  readonly choosesLiveNodes?: true
  /** If it has remote nodes, it uses them at any level. */
  readonly failsOverAtLocalLevels?: true
}

/** A function that takes a query. The name includes its receiver, so that a function of the application differs. */
export interface QueryCall {
  readonly name: RegExp
  /** For any receiver: what shows the driver in the call's last argument, or in the method that is chained to it. */
  readonly sign?: RegExp
  /** `wraps` makes a statement object. `queries` is gocql's, whose result can be bound again and scanned. */
  readonly role: 'sends' | 'prepares' | 'wraps' | 'queries' | 'annotates'
  /** The position of the query among the arguments, if it is not the first. */
  readonly position?: number
  /** The values are the remaining arguments, or are all in the next one. */
  readonly values?: 'arguments' | 'collection' | undefined
}

export interface Driver extends DriverTraits {
  readonly calls: readonly QueryCall[]
  /** How the `bind` of a prepared statement takes its values. */
  readonly bindValues?: QueryCall['values']
  /** It fills in the `%s` of a statement that is not prepared, and binds nothing. */
  readonly formatsSimpleStatements?: true
  readonly languages: readonly ProgrammingLanguage[]
  /** A match counts if it starts at a token. */
  readonly imports: RegExp
  readonly defaultLevel: 'LOCAL_ONE' | 'QUORUM'
  readonly defaultPolicy: DriverPolicy
  /** The setters of a statement return a changed copy. */
  readonly hasImmutableStatements?: boolean
  /** The base classes that set the local datacenter to `datacenter1`. */
  readonly baseClasses?: readonly string[]
  readonly places: Readonly<Partial<Record<DriverSetting, string>>>
  /** The first row with a place in the file applies. */
  readonly policies?: readonly (readonly [DriverPolicy, string])[]
}

const python: Driver = {
  name: 'Python driver',
  family: 'python',
  languages: ['python'],
  calls: [
    { name: /session\.execute(?:_async)?$|batch\w{0,20}\.add$/i, role: 'sends', values: 'collection' },
    { name: /execute_concurrent_with_args$/, role: 'sends', position: 1 },
    { name: /session\.prepare$/i, role: 'prepares' },
    { name: /SimpleStatement$/, role: 'wraps' },
  ],
  bindValues: 'collection',
  formatsSimpleStatements: true,
  failsOverAtLocalLevels: true,
  imports: /from cassandra(?:\.\w{1,30}){0,3} import|import (?:[\w.]{1,30}, ){0,9}cassandra\b/g,
  defaultLevel: 'LOCAL_ONE',
  defaultPolicy: 'inferring',
  datacenterOption: 'local_dc',
  localPolicy: "DCAwareRoundRobinPolicy(local_dc='DC')",
  serialOption: 'serial_consistency_level',
  wrongDatacenter: 'The driver will ignore every node, and fail with NoHostAvailable.',
  places: {
    session: 'Cluster() connection.setup() register_connection()',
    hosts: `Cluster(0) Cluster(contact_points) connection.setup(0) connection.setup(hosts) register_connection(1)
      register_connection(hosts)`,
    port: 'Cluster(1) Cluster(port) connection.setup(port)',
    keyspace: `cluster.connect(0) cluster.connect(keyspace) set_keyspace(0) connection.setup(1)
      connection.setup(default_keyspace)`,
    datacenter: 'DCAwareRoundRobinPolicy(0) DCAwareRoundRobinPolicy(local_dc)',
    level: `ExecutionProfile(consistency_level) default_consistency_level= connection.setup(2)
      connection.setup(consistency) register_connection(consistency)`,
    statementLevel: 'consistency_level= consistency(0)',
    serialLevel: 'ExecutionProfile(serial_consistency_level) default_serial_consistency_level=',
    statementSerialLevel: 'serial_consistency_level=',
    policy: 'load_balancing_policy= ExecutionProfile(0)',
    remoteNodes: 'DCAwareRoundRobinPolicy(1) used_hosts_per_remote_dc=',
    retryPolicy: 'retry_policy= default_retry_policy=',
    options: 'Cluster(execution_profiles) register_connection(cluster_options)',
    user: 'PlainTextAuthProvider(0) PlainTextAuthProvider(username)',
    cloud: 'Cluster(cloud)',
  },
  policies: [
    ['custom', 'WhiteListRoundRobinPolicy() HostFilterPolicy()'],
    ['inferring', 'DCAwareRoundRobinPolicy()'],
    ['basic', 'RoundRobinPolicy()'],
  ],
}

const node: Driver = {
  name: 'Node.js driver 4',
  family: 'node',
  calls: [
    { name: /(?:client|session)\.(?:execute|eachRow|stream)$/i, role: 'sends', values: 'collection' },
    { name: /\.(?:execute|eachRow|stream)$/, sign: /prepare:true/, role: 'sends', values: 'collection' },
  ],
  languages: ['javascript'],
  imports: /["']cassandra-driver["'/]/g,
  defaultLevel: 'LOCAL_ONE',
  defaultPolicy: 'default',
  datacenterOption: 'localDataCenter',
  localPolicy: "DCAwareRoundRobinPolicy('DC')",
  serialOption: 'serialConsistency',
  wrongDatacenter: 'The driver will not connect, and fail with an ArgumentError.',
  places: {
    session: 'Client()',
    hosts: 'contactPoints=',
    port: 'protocolOptions(port)',
    keyspace: 'keyspace=',
    datacenter: 'localDataCenter= localDc= DCAwareRoundRobinPolicy(0) defaultLoadBalancingPolicy(0)',
    level: 'queryOptions(consistency)',
    statementLevel: 'consistency=',
    serialLevel: 'queryOptions(serialConsistency)',
    statementSerialLevel: 'serialConsistency=',
    policy: 'loadBalancing=',
    retryPolicy: 'policies(retry) ExecutionProfile(retry)',
    options: 'Client(0) Client(queryOptions) Client(policies) Client(profiles) Client(protocolOptions)',
    user: 'PlainTextAuthProvider(0) DsePlainTextAuthProvider(0) credentials(username)',
    cloud: 'secureConnectBundle=',
  },
  policies: [
    ['custom', 'AllowListPolicy() WhiteListPolicy() DefaultLoadBalancingPolicy(0)'],
    ['default', 'DCAwareRoundRobinPolicy() DefaultLoadBalancingPolicy() defaultLoadBalancingPolicy()'],
    ['basic', 'RoundRobinPolicy()'],
  ],
}

export const gocql: Driver = {
  name: 'gocql',
  family: 'go',
  calls: [
    { name: /(?:sess(?:ion)?|batch|^[sb])\.Query$/i, role: 'queries', values: 'arguments' },
    {
      name: /\.Query$/,
      sign: /\)\.(?:Exec|Iter|Scan|MapScan|WithContext|Consistency|PageSize)$/,
      role: 'queries',
      values: 'arguments',
    },
  ],
  languages: ['go'],
  imports: /"github\.com\/(?:gocql\/gocql|apache\/cassandra-gocql-driver\/v2)"/g,
  defaultLevel: 'QUORUM',
  defaultPolicy: 'basic',
  datacenterOption: 'DCAwareRoundRobinPolicy',
  localPolicy: 'gocql.DCAwareRoundRobinPolicy("DC")',
  serialOption: 'SerialConsistency',
  wrongDatacenter: 'The host filter will reject every node, so the session will not open.',
  neverRetries: true,
  places: {
    session: 'NewCluster()',
    hosts: 'NewCluster(*) cluster.Hosts= ClusterConfig(Hosts)',
    port: 'cluster.Port= ClusterConfig(Port)',
    keyspace: 'cluster.Keyspace= ClusterConfig(Keyspace)',
    datacenter: `DCAwareRoundRobinPolicy(0) RackAwareRoundRobinPolicy(0) DataCentreHostFilter(0)
      DataCenterHostFilter(0)`,
    level: 'cluster.Consistency= ClusterConfig(Consistency)',
    statementLevel: 'Consistency(0) SetConsistency(0) Cons= Consistency=',
    serialLevel: 'cluster.SerialConsistency= ClusterConfig(SerialConsistency)',
    statementSerialLevel: 'SerialConsistency= SerialConsistency(0)',
    user: 'PasswordAuthenticator(Username)',
    policy: 'HostSelectionPolicy= HostFilter=',
    retryPolicy: 'cluster.RetryPolicy= ClusterConfig(RetryPolicy) cluster.RetryPolicy(0)',
  },
  policies: [
    ['custom', 'WhiteListHostFilter() HostFilterFunc() HostPoolHostPolicy()'],
    ['default', 'DataCentreHostFilter() DataCenterHostFilter()'],
    ['preferring', 'DCAwareRoundRobinPolicy() RackAwareRoundRobinPolicy()'],
    ['basic', 'RoundRobinHostPolicy()'],
  ],
}

export const java4: Driver = {
  name: 'Java driver 4',
  family: 'java',
  calls: [
    { name: /session\.execute(?:Async|Reactive)?$/i, role: 'sends', values: 'arguments' },
    { name: /session\.prepare(?:Async)?$/i, role: 'prepares' },
    { name: /SimpleStatement(?:\.newInstance)?$/, role: 'wraps', values: 'arguments' },
    { name: /^@Query$/, role: 'annotates' },
  ],
  bindValues: 'arguments',
  languages: ['java', 'kotlin', 'scala'],
  // Spring Boot hands the builder to a lambda, whose file needs no import of the driver.
  imports: /import (?:static )?com\.datastax\.oss\.driver\.|import [\w.]{1,60}\.CqlSessionBuilderCustomizer\b/g,
  defaultLevel: 'LOCAL_ONE',
  defaultPolicy: 'default',
  hasImmutableStatements: true,
  datacenterOption: 'withLocalDatacenter',
  localPolicy: 'withLocalDatacenter("DC")',
  serialOption: 'setSerialConsistencyLevel',
  wrongDatacenter: 'Every request will fail with "No node was available to execute the query".',
  places: {
    session: 'CqlSession.builder() CqlSessionBuilder()',
    hosts: 'addContactPoint(0) addContactPoints(*) withStringList(CONTACT_POINTS)',
    keyspace: 'withKeyspace(0) withString(SESSION_KEYSPACE)',
    datacenter: 'withLocalDatacenter(0) withLocalDatacenter(1) withString(LOAD_BALANCING_LOCAL_DATACENTER)',
    level: 'withString(REQUEST_CONSISTENCY)',
    statementLevel: 'setConsistencyLevel(0) consistencyLevel(0) @Consistency(0) @Consistency(value) consistencyLevel=',
    serialLevel: 'withString(REQUEST_SERIAL_CONSISTENCY)',
    statementSerialLevel: 'setSerialConsistencyLevel(0) serialConsistencyLevel(0)',
    policy: `withNodeFilter(0) withNodeDistanceEvaluator(0) withClass(LOAD_BALANCING_POLICY_CLASS)
      withString(LOAD_BALANCING_POLICY_CLASS) withNodeFilter(1) withNodeDistanceEvaluator(1)
      withClass(LOAD_BALANCING_FILTER_CLASS) withClass(LOAD_BALANCING_DISTANCE_EVALUATOR_CLASS)
      withString(LOAD_BALANCING_FILTER_CLASS) withString(LOAD_BALANCING_DISTANCE_EVALUATOR_CLASS)
      withStringList(LOAD_BALANCING_DC_FAILOVER_PREFERRED_REMOTE_DCS)`,
    remoteNodes: 'withInt(LOAD_BALANCING_DC_FAILOVER_MAX_NODES_PER_REMOTE_DC)',
    localLevels: 'withBoolean(LOAD_BALANCING_DC_FAILOVER_ALLOW_FOR_LOCAL_CONSISTENCY_LEVELS)',
    retryPolicy: 'withClass(RETRY_POLICY_CLASS) withString(RETRY_POLICY_CLASS)',
    options: 'withConfigLoader(0)',
    user: `withAuthCredentials(0) withCredentials(0) ProgrammaticPlainTextAuthProvider(0)
      withString(AUTH_PROVIDER_USER_NAME)`,
    cloud: 'withCloudSecureConnectBundle(0)',
  },
}

const springData: Driver = {
  ...java4,
  imports: /import (?:static )?org\.springframework\.data\.cassandra\./g,
  defaultPolicy: 'inferring',
  baseClasses: [
    'AbstractCassandraConfiguration',
    'AbstractReactiveCassandraConfiguration',
    'AbstractSessionConfiguration',
  ],
  places: {
    ...java4.places,
    session: `${java4.places.session} CqlSessionFactoryBean() .getKeyspaceName()`,
    hosts: `${java4.places.hosts} setContactPoints(0) getContactPoints()=`,
    user: `${java4.places.user} setUsername(0)`,
    port: 'setPort(0) getPort()=',
    keyspace: `${java4.places.keyspace} setKeyspaceName(0) getKeyspaceName()=`,
    datacenter: `${java4.places.datacenter} setLocalDatacenter(0) getLocalDataCenter()=`,
    options: `${java4.places.options} getDriverConfigurationResource()=`,
  },
}

const java3: Driver = {
  ...java4,
  name: 'Java driver 3',
  imports: /import (?:static )?com\.datastax\.driver\./g,
  defaultPolicy: 'inferring',
  choosesLiveNodes: true,
  hasImmutableStatements: false,
  datacenterOption: 'withLocalDc',
  localPolicy: 'DCAwareRoundRobinPolicy.builder().withLocalDc("DC").build()',
  wrongDatacenter: 'The driver will ignore every node, and fail with NoHostAvailableException.',
  places: {
    session: 'cluster.builder()',
    hosts: 'addContactPoint(0) addContactPoints(*) addContactPointsWithPorts(*)',
    port: 'withPort(0)',
    keyspace: 'cluster.connect(0)',
    datacenter: 'withLocalDc(0) DCAwareRoundRobinPolicy(0)',
    level: 'QueryOptions.setConsistencyLevel(0)',
    statementLevel: java4.places.statementLevel!,
    serialLevel: 'QueryOptions.setSerialConsistencyLevel(0)',
    statementSerialLevel: java4.places.statementSerialLevel!,
    user: 'withCredentials(0) PlainTextAuthProvider(0) DsePlainTextAuthProvider(0)',
    policy: 'withLoadBalancingPolicy(0)',
    remoteNodes: 'withUsedHostsPerRemoteDc(0) DCAwareRoundRobinPolicy(1)',
    localLevels: 'allowRemoteDCsForLocalConsistencyLevel() DCAwareRoundRobinPolicy(2)',
    retryPolicy: 'withRetryPolicy(0) setRetryPolicy(0)',
  },
  policies: [
    ['custom', 'WhiteListPolicy() HostFilterPolicy()'],
    ['inferring', 'DCAwareRoundRobinPolicy.builder() DCAwareRoundRobinPolicy()'],
    ['basic', 'RoundRobinPolicy()'],
  ],
}

/** The first whose import a file has applies. */
export const drivers: readonly Driver[] = [python, node, gocql, java3, springData, java4]

/** Libraries whose settings are not read. */
export const unreadDrivers: readonly Pick<Driver, 'name' | 'languages' | 'imports'>[] = [
  { name: 'the C# driver', languages: ['csharp'], imports: /using Cassandra[;.]/g },
  { name: 'express-cassandra', languages: ['javascript'], imports: /["']express-cassandra["']/g },
  {
    name: "Spark's Cassandra connector",
    languages: ['python', ...java4.languages],
    imports:
      /["']org\.apache\.spark\.sql\.cassandra["']|import (?:static )?(?:com\.datastax\.spark|org\.apache\.spark\.sql\.cassandra)\.|["']com\.datastax\.spark\.connector\.|format\(["']cassandra["']|(?:import|from) pyspark_cassandra/g,
  },
  {
    name: 'a connector for Cassandra',
    languages: ['python', ...java4.languages],
    imports:
      /import org\.apache\.(?:flink\.[\w.]{1,30}|beam\.sdk\.io)\.cassandra\.|from pyflink\.[\w.]{1,30}\.cassandra /g,
  },
  { name: 'phantom', languages: ['scala'], imports: /import com\.outworkers\.phantom\./g },
]

/** Source files of other languages are not opened. Their drivers are found in these lists of dependencies. */
export const driverDependencies: ReadonlyMap<string, { readonly name: string; readonly pattern: RegExp }> = new Map([
  ['Cargo.toml', { name: 'a Rust driver', pattern: /^(?:scylla|cassandra[-_]cpp|cdrs(?:[-_]tokio)?)[ .=]/m }],
  ['Gemfile', { name: 'the Ruby driver', pattern: /^gem ["'](?:cassandra-driver|cequel)["']/m }],
  [
    'composer.json',
    { name: 'a PHP driver', pattern: /"(?:ext-cassandra|datastax\/php-driver|\w{1,30}\/php-cassandra)"/ },
  ],
  ['mix.exs', { name: 'an Elixir driver', pattern: /^ {0,20}\{:(?:xandra|cqerl|cqex),/m }],
  [
    'CMakeLists.txt',
    { name: 'the C/C++ driver', pattern: /^ {0,20}target_link_libraries\([^)]{1,300}\scassandra(?:_static)?[\s)]/m },
  ],
])
