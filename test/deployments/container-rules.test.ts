/** The rules for containers, on variants of each mistake and on similar files that are correct. */
import { describe, expect, it } from 'vitest'
import { buildSnapshot, checkFix, getFindings } from '../check.ts'
import { parseFixture } from '../fixture.ts'

type Fields = Readonly<Record<string, unknown>>

const toJson = (value: unknown) => JSON.stringify(value, undefined, 2)

function compose(services: Readonly<Record<string, Fields>>, topLevel: Fields = {}): string {
  const withImage = Object.entries(services).map(([name, service]) => [name, { image: 'cassandra:4.1', ...service }])
  return `#- compose.yaml\n${toYaml({ services: Object.fromEntries(withImage), ...topLevel })}`
}

const toYaml = (fields: Fields) =>
  Object.entries(fields)
    .map(([key, value]) => `${key}: ${typeof value === 'string' ? value : toJson(value).replaceAll('\n', '\n  ')}\n`)
    .join('')

interface Workload {
  readonly seeds?: string
  readonly kind?: string
  readonly spec?: Fields
  readonly pod?: Fields
  readonly container?: Fields
  readonly service?: Fields
}

function manifest({ seeds = 'db-0.db', kind = 'StatefulSet', spec, pod, container, service }: Workload): string {
  const metadata = { name: 'db', namespace: 'shop' }
  const env = [{ name: 'CASSANDRA_SEEDS', value: seeds }]
  const template = {
    metadata: { labels: { app: 'db' } },
    spec: { containers: [{ name: 'cassandra', image: 'cassandra:4.1', env, ...container }], ...pod },
  }
  const serviceName = kind === 'StatefulSet' ? { serviceName: 'db' } : {}
  const serviceSpec = { clusterIP: 'None', selector: { app: 'db' }, ...service }
  return [
    '#- db.yaml\n',
    toYaml({ apiVersion: 'v1', kind: 'Service', metadata, spec: serviceSpec }),
    '---\n',
    toYaml({ apiVersion: 'apps/v1', kind, metadata, spec: { ...serviceName, replicas: 3, template, ...spec } }),
  ].join('')
}

const operator = (kind: string, spec: Fields) => {
  const apiVersion = kind === 'K8ssandraCluster' ? 'k8ssandra.io/v1alpha1' : 'cassandra.datastax.com/v1beta1'
  return `#- cluster.yaml\n${toYaml({ apiVersion, kind, metadata: { name: 'shop' }, spec })}`
}
const k8ssandra = (fields: Fields, datacenter: Fields = {}) =>
  operator('K8ssandraCluster', {
    cassandra: {
      serverVersion: '5.0.4',
      datacenters: [{ metadata: { name: 'dc1' }, size: 3, ...datacenter }],
      ...fields,
    },
  })
const cassOperator = (fields: Fields) =>
  operator('CassandraDatacenter', {
    clusterName: 'shop',
    serverType: 'cassandra',
    serverVersion: '5.0.4',
    size: 3,
    ...fields,
  })

/** Each case is a name, a fixture, and text of the only finding. Without the text, the rule must report nothing. */
function describeRule(rule: string, cases: readonly (readonly [string, string, string?])[]): void {
  describe(rule, () => {
    for (const [name, fixture, expected] of cases)
      it(name, () => {
        const messages = getFindings(rule, fixture).map(({ severity, message }) => `${severity}: ${message}`)
        expect(messages).toEqual(expected === undefined ? [] : [expect.stringContaining(expected)])
      })
  })
}

const seeded = { environment: { CASSANDRA_SEEDS: 'db1' } }
const bitnami = { image: 'bitnami/cassandra:4.1' }
const mountData = (mountPath: string) => ({ volumeMounts: [{ name: 'data', mountPath }] })
const claim = { volumeClaimTemplates: [{ metadata: { name: 'data' } }] }
const emptyDir = { volumes: [{ name: 'data', emptyDir: {} }] }

describeRule('deploy/data-not-persistent', [
  ['emptyDir', manifest({ container: mountData('/var/lib/cassandra'), pod: emptyDir }), 'emptyDir'],
  [
    'emptyDir of a single pod',
    manifest({ container: mountData('/var/lib/cassandra'), pod: emptyDir, spec: { replicas: 1 } }),
  ],
  [
    'claim at the path of another image',
    manifest({ container: mountData('/cassandra_data'), spec: claim }),
    'Mount the volume at `/var/lib/cassandra`',
  ],
  ['claim at the right path', manifest({ container: mountData('/var/lib/cassandra'), spec: claim })],
  ['unknown image', manifest({ container: { ...mountData('/data'), image: 'acme/cassandra:4.1' }, spec: claim })],
  [
    'only the data directory',
    compose({ db1: { volumes: ['data:/var/lib/cassandra/data'] } }),
    'second persistent volume',
  ],
  ['separate volumes', compose({ db1: { volumes: ['a:/var/lib/cassandra/data', 'b:/var/lib/cassandra/commitlog'] } })],
  ['image without a tag', compose({ db1: { image: 'cassandra', volumes: ['data:/bitnami'] } }), '/var/lib/cassandra'],
  [
    'sample image',
    manifest({
      container: { ...mountData('/cassandra_data'), image: 'gcr.io/google-samples/cassandra:v13' },
      pod: emptyDir,
    }),
    'emptyDir',
  ],
  ['test cluster without volumes', compose({ db1: seeded, db2: { ...seeded, tmpfs: '/var/lib/cassandra' } })],
  ['files to import', compose({ db1: { volumes: ['./csv:/data', 'logs:/var/log/cassandra'] } })],
  ['target from a variable', compose({ db1: { volumes: ['a:/data', 'b:/${TARGET}'] } })],
  ['linked folder of the official image', compose({ db1: { volumes: ['data:/opt/cassandra/data'] } })],
  [
    'storagedir',
    compose({ db1: { volumes: ['data:/data'], environment: { JVM_EXTRA_OPTS: '-Dcassandra.storagedir=/data' } } }),
  ],
  [
    'Bitnami commit log variable',
    compose({ db1: { ...bitnami, volumes: ['data:/bitnami'], environment: { CASSANDRA_COMMITLOG_DIR: '/log' } } }),
    '`/log`',
  ],
])

const limit = (memory: string) => ({ resources: { limits: { memory } } })
const heap = (size: string) => ({ environment: { MAX_HEAP_SIZE: size, HEAP_NEWSIZE: '100M' } })

describeRule('jvm/heap-beyond-memory', [
  ['mem_limit', compose({ db1: { ...heap('8G'), mem_limit: '4g' } }), 'will be killed'],
  ['deploy limit', compose({ db1: { ...heap('1G'), deploy: limit('1.5GB') } }), 'may be killed'],
  ['half of the limit', compose({ db1: { ...heap('512M'), mem_limit: '1024mb' } })],
  ['unknown limit', compose({ db1: { ...heap('8G'), mem_limit: '${MEMORY}' } })],
  ['JVM_OPTS', compose({ db1: { environment: { JVM_OPTS: '-Xms4G -Xmx4G' }, mem_limit: '2g' } }), 'heap is 4 GiB'],
  ['JVM_EXTRA_OPTS', compose({ db1: { environment: { JVM_EXTRA_OPTS: '-Xms1G -Xmx1G' }, mem_limit: '2g' } })],
  ['calculated heap', compose({ db1: { mem_limit: '2g' } }), 'on a host with 8 GiB'],
  ['calculated heap of a development node', compose({ db1: { mem_limit: '6g' } })],
  ['calculated heap of a cluster', manifest({ container: limit('6Gi') }), 'on a host with 24 GiB'],
  ['limit above the largest calculated heap', manifest({ container: limit('16Gi') })],
  ['heap in an unread file', compose({ db1: { mem_limit: '2g', env_file: 'missing.env' } })],
  ['heapSize', k8ssandra({ config: { jvmOptions: { heapSize: '16Gi' } } }, limit('8Gi')), 'limit is 8 GiB'],
  [
    'max_heap_size',
    cassOperator({
      config: { 'jvm-server-options': { initial_heap_size: '4G', max_heap_size: '4G' } },
      ...limit('2Gi'),
    }),
    'heap is 4 GiB',
  ],
  ['operator without a heap size', k8ssandra(limit('2Gi'))],
])

describeRule('deploy/seed-unresolvable', [
  ['full names', manifest({ seeds: 'db-0.db.shop.svc.cluster.local,db-1.db.shop' })],
  ['headless Service', manifest({ seeds: 'db.shop.svc.cluster.local' })],
  ['wrong namespace', manifest({ seeds: 'db-0.db.default.svc.cluster.local' }), 'use `db-0.db.shop.svc.cluster.local`'],
  ['Service in the wrong namespace', manifest({ seeds: 'db.default.svc' }), 'use `db.shop.svc`'],
  ['datacenter in another namespace', manifest({ seeds: 'db-0.db,db-0.db.west.svc.cluster.local' })],
  ['external name', manifest({ seeds: 'db-0.west.example.com,db-1.example.com' })],
  ['wrong Service', manifest({ seeds: 'db-0.cassandra.shop.svc.cluster.local' }), '`serviceName`'],
  ['pod name alone', manifest({ seeds: 'db-0' }), 'Use `db-0.db`'],
  ['missing pod', manifest({ seeds: 'db-0.db,db-5.db' }), 'has no pod `db-5`'],
  ['missing pod of a single replica', manifest({ seeds: 'db-0.db,db-1.db', spec: { replicas: 1 } })],
  ['Deployment', manifest({ kind: 'Deployment' }), 'random names'],
  ['Service that is not headless', manifest({ service: { clusterIP: '' } }), 'may not resolve'],
  ['virtual address', manifest({ seeds: 'db', service: { clusterIP: '' } }), 'virtual address'],
  ['wrong selector', manifest({ service: { selector: { app: 'other' } } }), 'selector'],
  ['host network', manifest({ pod: { hostNetwork: true } }), 'ClusterFirstWithHostNet'],
  ['host network with cluster DNS', manifest({ pod: { hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' } })],
  ['search domains', manifest({ seeds: 'db-0', pod: { dnsConfig: { searches: ['db.shop.svc.cluster.local'] } } })],
  ['Compose host network', compose({ db1: seeded, db2: { ...seeded, network_mode: 'host' } }), 'host network'],
  ['other Compose network', compose({ db1: { ...seeded, networks: ['a'] }, db2: seeded }), 'Add network `a`'],
  [
    'external network',
    compose({ db1: { ...seeded, networks: ['a'] }, db2: seeded }, { networks: { a: { external: true } } }),
  ],
  [
    'no such service',
    compose({ db1: seeded, db2: { environment: { CASSANDRA_SEEDS: 'db-1' } } }),
    'No Cassandra service',
  ],
  ['container name', compose({ db1: { container_name: 'one' }, db2: { environment: { CASSANDRA_SEEDS: 'one' } } })],
])

const onHost = (environment: Fields, more: Fields = {}) => ({
  network_mode: 'host',
  environment: { CASSANDRA_SEEDS: '10.0.0.1', ...environment },
  ...more,
})

describeRule('deploy/host-network-shared', [
  [
    'own addresses',
    compose({
      db1: onHost({ CASSANDRA_LISTEN_ADDRESS: '10.0.0.1' }),
      db2: onHost({ CASSANDRA_LISTEN_ADDRESS: '10.0.0.2' }),
    }),
  ],
  ['a profile for each host', compose({ db1: onHost({}, { profiles: ['a'] }), db2: onHost({}, { profiles: ['b'] }) })],
  ['Bitnami', compose({ db1: onHost({}, bitnami), db2: onHost({}, bitnami) }), 'port 7000'],
])

const remote = (seeds: string, more: Fields = {}) => ({
  ports: ['7000:7000'],
  environment: { CASSANDRA_SEEDS: seeds },
  ...more,
})

describeRule('deploy/broadcast-address-missing', [
  ['host names', compose({ db: remote('db1.example.com', bitnami) }), 'CASSANDRA_BROADCAST_ADDRESS'],
  ['host network', compose({ db: remote('10.0.0.1', { network_mode: 'host' }) })],
  ['address of a container', compose({ db: remote('172.18.0.2') })],
  ['macvlan', compose({ db: remote('10.0.0.1', { networks: ['lan'] }) }, { networks: { lan: { driver: 'macvlan' } } })],
])

const after = (name: string, condition = 'service_healthy') => ({ ...seeded, depends_on: { [name]: { condition } } })
const probe = { readinessProbe: { tcpSocket: { port: 9042 } } }

describeRule('deploy/concurrent-bootstrap', [
  [
    'both wait for the seed',
    compose({ db1: seeded, db2: after('db1'), db3: after('db1') }),
    'warning: Nodes db2 and db3',
  ],
  ['no order is declared', compose({ db1: seeded, db2: seeded, db3: seeded }), 'info: Nodes db2 and db3'],
  ['one node that is not a seed', compose({ db1: seeded, db2: seeded })],
  [
    'delayed by a command',
    compose({
      db1: seeded,
      db2: seeded,
      db3: { ...seeded, command: 'bash -c "sleep 90; docker-entrypoint.sh cassandra -f"' },
    }),
  ],
  [
    'delayed by another service',
    compose({
      db1: seeded,
      db2: seeded,
      wait: { image: 'busybox' },
      db3: after('wait', 'service_completed_successfully'),
    }),
  ],
  ['dependency cycle', compose({ db1: seeded, db2: after('db3'), db3: after('db2') })],
  [
    'check disabled',
    compose({
      db1: seeded,
      db2: seeded,
      db3: { environment: { CASSANDRA_SEEDS: 'db1', JVM_EXTRA_OPTS: '-Dcassandra.consistent.rangemovement=false' } },
    }),
  ],
  [
    'Parallel',
    manifest({ container: probe, spec: { podManagementPolicy: 'Parallel' } }),
    'warning: Nodes db-1 and db-2',
  ],
  ['no readiness probe', manifest({}), 'info: Nodes db-1 and db-2'],
  ['image without a tag', manifest({ container: { image: 'cassandra' } }), 'Nodes db-1 and db-2'],
  ['ordered', manifest({ container: probe })],
])

const variables = (environment: Fields, more: Fields = {}) => compose({ db1: { environment, ...more } })
const mountedYaml = "#- conf/cassandra.yaml\ncluster_name: 'shop'\nnum_tokens: 16\n"
const withBitnamiYaml = (environment: Fields) =>
  mountedYaml +
  variables(environment, { ...bitnami, volumes: ['./conf/cassandra.yaml:/bitnami/cassandra/conf/cassandra.yaml'] })

describeRule('deploy/variable-without-effect', [
  ['missing letter', variables({ CASSANDRA_NUM_TOKEN: 16 }), 'Use CASSANDRA_NUM_TOKENS'],
  ['misspelled prefix', variables({ CASANDRA_DC: 'east' }), 'Use CASSANDRA_DC'],
  ['extra underscore', variables({ HEAP_NEW_SIZE: '100M' }), 'Use HEAP_NEWSIZE'],
  ['extra prefix', variables({ CASSANDRA_MAX_HEAP_SIZE: '1G' }), 'Use MAX_HEAP_SIZE'],
  ['variables of clients', variables({ CASSANDRA_DB: 'a', CASSANDRA_PORT: 9042, CASSANDRA_HOSTS: 'a' }, bitnami)],
  ['mounted Bitnami file', withBitnamiYaml({ CASSANDRA_NUM_TOKENS: 8 }), 'does not edit'],
  [
    'custom setting with a mounted Bitnami file',
    withBitnamiYaml({ CASSANDRA_CFG_YAML_CONCURRENT_READS: 8 }),
    'does not edit',
  ],
  ['same value as the mounted file', withBitnamiYaml({ CASSANDRA_CLUSTER_NAME: 'shop' })],
  ['rackdc that is not mounted', withBitnamiYaml({ CASSANDRA_DATACENTER: 'east' })],
])

describeRule('deploy/password-not-seeded', [
  ['password', variables({ CASSANDRA_PASSWORD: '${PASSWORD}' }, bitnami), 'CASSANDRA_PASSWORD has no effect'],
  ['default password', variables({ CASSANDRA_PASSWORD: 'cassandra' }, bitnami)],
  ['unknown seeder', variables({ CASSANDRA_USER: 'shop', CASSANDRA_PASSWORD_SEEDER: '${SEEDER}' }, bitnami)],
  ['seeder on another host', variables({ CASSANDRA_USER: 'shop', CASSANDRA_SEEDS: '10.0.0.1' }, bitnami)],
  [
    'authentication disabled',
    variables({ CASSANDRA_USER: 'shop', CASSANDRA_AUTHENTICATOR: 'AllowAllAuthenticator' }, bitnami),
  ],
])

describeRule('deploy/java-option-ignored', [
  [
    'G1 option',
    k8ssandra({ config: { jvmOptions: { gc: 'G1GC', gc_g1_max_gc_pause_ms: 200 } } }),
    'gc_g1_max_gc_pause_ms',
  ],
  ['Java 11 image', k8ssandra({ serverVersion: '4.1.8', config: { jvmOptions: { gc: 'ZGC' } } })],
  ['custom image', k8ssandra({ serverImage: 'acme/db:1', config: { jvmOptions: { gc: 'ZGC' } } })],
  [
    'section',
    cassOperator({ config: { 'jvm11-server-options': { garbage_collector: 'ZGC' } } }),
    'jvm17-server-options',
  ],
])

const inDc1 = { environment: { CASSANDRA_SEEDS: 'db1', CASSANDRA_DC: 'dc1' } }

describeRule('snitch/file-ignored', [
  ['datacenter variable with the default name', compose({ db1: inDc1, db2: inDc1 }), 'datacenter1'],
  ['development node', compose({ db1: inDc1 })],
  ['only a rack variable', variables({ CASSANDRA_RACK: 'r2' }), 'rack1'],
])

it('reports a space before `=` instead of the seed lists that it splits', () => {
  const fixture = (entry: string) => compose({ db1: seeded, db2: { environment: [entry] } })
  expect(getFindings('seeds/islands', fixture('CASSANDRA_SEEDS = db1'))).toEqual([])
  checkFix('deploy/variable-without-effect', fixture('CASSANDRA_SEEDS = db1'), fixture('CASSANDRA_SEEDS=db1'))
})

it('makes each pod that bypasses the entrypoint a cluster of its own, and reports the command once', () => {
  const fixture = manifest({ container: { command: ['cassandra', '-f', '-R'] } })
  expect(buildSnapshot(parseFixture(fixture)).clusters.map(({ nodes }) => nodes.length)).toEqual([1, 1, 1])
  expect(getFindings('deploy', fixture).map(({ rule }) => rule)).toEqual(['deploy/entry-point-bypassed'])
})

it('checks the sample image as Cassandra 3.11', () => {
  const fixture = compose({ db1: { image: 'gcr.io/google-samples/cassandra:v13' } })
  expect(buildSnapshot(parseFixture(fixture)).clusters[0]?.version.candidates).toEqual(['3.11'])
})
