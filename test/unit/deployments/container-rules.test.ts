/** The rules for containers, on variants of each mistake and on similar files that are correct. */

import { expect, it } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { buildSnapshot, checkFix, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { cassOperator, compose, describeRule, type Fields, k8ssandra, manifest } from './container-fixtures.ts'

const seeded = { environment: { CASSANDRA_SEEDS: 'db1' } }
const bitnami = { image: 'bitnami/cassandra:4.1' }
const mountData = (mountPath: string) => ({ volumeMounts: [{ name: 'data', mountPath }] })
const claim = { volumeClaimTemplates: [{ metadata: { name: 'data' } }] }
const emptyDir = { volumes: [{ name: 'data', emptyDir: {} }] }

describeRule('deploy/data-not-persistent', [
  ['claim at any other path', manifest({ container: mountData('/mnt/storage'), spec: claim }), 'warning: '],
  ['misspelled path', compose({ db1: { volumes: ['./db1:/var/lib/casandra'] } }), 'mounted at `/var/lib/casandra`'],
  [
    'only the commit log',
    compose({ db1: { volumes: ['log:/var/lib/cassandra/commitlog'] } }),
    'is in an anonymous volume',
  ],
  ['volume for backups', compose({ db1: { volumes: ['copies:/backup/cassandra'] } })],
  ['emptyDir', manifest({ container: mountData('/var/lib/cassandra'), pod: emptyDir }), 'emptyDir'],
  [
    'emptyDir of a single pod',
    manifest({ container: mountData('/var/lib/cassandra'), pod: emptyDir, spec: { replicas: 1 } }),
  ],
  [
    'claim at the path of another image',
    manifest({ container: mountData('/cassandra_data'), spec: claim }),
    'mount the volume at `/var/lib/cassandra`',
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
  [
    'half of a decimal limit',
    manifest({ container: { ...limit('4G'), env: [{ name: 'JVM_OPTS', value: '-Xms2G -Xmx2G' }] } }),
  ],
  ['mem_limit', compose({ db1: { ...heap('8G'), mem_limit: '4g' } }), 'will be killed'],
  ['deploy limit', compose({ db1: { ...heap('1G'), deploy: limit('1.5GB') } }), 'may be killed'],
  ['half of the limit', compose({ db1: { ...heap('512M'), mem_limit: '1024mb' } })],
  ['unknown limit', compose({ db1: { ...heap('8G'), mem_limit: '${MEMORY}' } })],
  ['JVM_OPTS', compose({ db1: { environment: { JVM_OPTS: '-Xms4G -Xmx4G' }, mem_limit: '2g' } }), 'heap of 4 GiB'],
  ['JVM_EXTRA_OPTS', compose({ db1: { environment: { JVM_EXTRA_OPTS: '-Xms1G -Xmx1G' }, mem_limit: '2g' } })],
  ['calculated heap', compose({ db1: { mem_limit: '2g' } }), 'on a host with 8 GiB'],
  ['calculated heap of a development node', compose({ db1: { mem_limit: '6g' } }), 'on a host with 24 GiB'],
  ['calculated heap of a cluster', manifest({ container: limit('6Gi') }), 'on a host with 24 GiB'],
  ['limit above the largest calculated heap', manifest({ container: limit('16Gi') })],
  ['heap in an unread file', compose({ db1: { mem_limit: '2g', env_file: 'missing.env' } })],
  ['heapSize', k8ssandra({ config: { jvmOptions: { heapSize: '16Gi' } } }, limit('8Gi')), 'its 8 GiB memory limit'],
  [
    'max_heap_size',
    cassOperator({
      config: { 'jvm-server-options': { initial_heap_size: '4G', max_heap_size: '4G' } },
      ...limit('2Gi'),
    }),
    'heap of 4 GiB',
  ],
  ['operator without a heap size', k8ssandra(limit('2Gi'))],
])

it('names no pod in the headline about a heap size that all pods share', () => {
  const fixture = k8ssandra({ config: { jvmOptions: { heapSize: '6Gi' } } }, limit('8Gi'))
  expect(getFindings('jvm/heap-beyond-memory', fixture).map(({ headline }) => headline)).toEqual([
    'With a heap of 6 GiB, the container may be killed at its 8 GiB memory limit',
  ])
})

describeRule('deploy/seed-unresolvable', [
  ['no namespace', manifest({ seeds: 'db-0.db.svc.cluster.local' }), 'Use `db-0.db.shop.svc.cluster.local`'],
  ['no Service', manifest({ seeds: 'db-0.shop.svc.cluster.local' }), 'Use `db-0.db.shop.svc.cluster.local`'],
  ['no svc', manifest({ seeds: 'db-0.db.shop.cluster.local' }), 'Use `db-0.db.shop.svc.cluster.local`'],
  ['other StatefulSet name', manifest({ seeds: 'cassandra-0.db' }), 'use `db-0.db`'],
  ['other StatefulSet next to a working seed', manifest({ seeds: 'db-0.db,west-0.db' })],
  ['other StatefulSet with its own Service', manifest({ seeds: 'west-0.west.shop.svc.cluster.local' })],
  ['unknown Service', manifest({ seeds: 'seeds.shop.svc.cluster.local' }), 'no Service `seeds`'],
  [
    'name prefix',
    `${manifest({})}#- kustomization.yaml\nnamePrefix: prod-\nresources: [db.yaml]\n`,
    'use `prod-db-0.prod-db`',
  ],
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

/** Two hosts with one container each. The second one is also configured by `variable` and `ports`. */
const twoHosts = (variable: string, ports: readonly string[]) =>
  [['CASSANDRA_BROADCAST_ADDRESS', ['7000:7000']] as const, [variable, ports] as const]
    .map(([name, published], index) => {
      const environment = { CASSANDRA_CLUSTER_NAME: 'shop', CASSANDRA_SEEDS: '10.0.0.1', [name]: `10.0.0.${index + 1}` }
      return compose({ db: { ports: published, environment } }).replace('#- ', `#- host${index + 1}/`)
    })
    .join('')

describeRule('deploy/broadcast-address-missing', [
  ['hosts in 172.31.0.0/16', compose({ db: remote('172.31.5.1') }), 'CASSANDRA_BROADCAST_ADDRESS'],
  ['short host names', compose({ db: remote('srv1,srv2.lan') }), 'CASSANDRA_BROADCAST_ADDRESS'],
  ['two correct hosts', twoHosts('CASSANDRA_BROADCAST_ADDRESS', ['7000-7001:7000-7001'])],
  ['storage port not published', twoHosts('CASSANDRA_BROADCAST_ADDRESS', ['9042:9042']), 'Add `7000:7000`'],
  ['listen address of the host', twoHosts('CASSANDRA_LISTEN_ADDRESS', ['7000:7000']), 'cannot listen on 10.0.0.2'],
  ['host names', compose({ db: remote('db1.example.com', bitnami) }), 'CASSANDRA_BROADCAST_ADDRESS'],
  ['host network', compose({ db: remote('10.0.0.1', { network_mode: 'host' }) })],
  ['address of a container', compose({ db: remote('172.18.0.2') })],
  ['macvlan', compose({ db: remote('10.0.0.1', { networks: ['lan'] }) }, { networks: { lan: { driver: 'macvlan' } } })],
])

const after = (name: string, condition = 'service_healthy') => ({ ...seeded, depends_on: { [name]: { condition } } })
const probe = { readinessProbe: { tcpSocket: { port: 9042 } } }

describeRule('deploy/concurrent-bootstrap', [
  [
    'a command that does not wait',
    compose({
      db1: seeded,
      db2: seeded,
      db3: { ...seeded, command: 'bash -c "exec docker-entrypoint.sh cassandra -f"' },
    }),
    'Nodes db2 and db3',
  ],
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
  [
    'a colon in a list item',
    compose({ db1: { environment: ['CASSANDRA_NUM_TOKENS: 8'] } }),
    'Use `CASSANDRA_NUM_TOKENS=VALUE`',
  ],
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

const heapOnly = { MAX_HEAP_SIZE: '1G' }

describeRule('jvm/startup-refused', [
  ['only MAX_HEAP_SIZE', variables(heapOnly), 'MAX_HEAP_SIZE is set without HEAP_NEWSIZE'],
  ['only HEAP_NEWSIZE', variables({ HEAP_NEWSIZE: '100M' }, bitnami), 'HEAP_NEWSIZE is set without MAX_HEAP_SIZE'],
  ['both heap sizes', compose({ db1: heap('1G') })],
  ['image with G1', variables(heapOnly, { image: 'cassandra:5.0' })],
  ['image of unknown version', variables(heapOnly, { image: 'cassandra' })],
  [
    'G1 before the option files',
    variables({ ...heapOnly, JVM_OPTS: '-XX:-UseConcMarkSweepGC -XX:+UseG1GC' }),
    'CMS and G1',
  ],
  ['unread variables', variables(heapOnly, { env_file: 'missing.env' })],
  ['options from the host', variables(heapOnly, { volumes: ['/srv/jvm:/etc/cassandra/jvm11-server.options'] })],
])

const withVolume = (source: string, more: Fields = {}) => ({
  ...seeded,
  volumes: [`${source}:/var/lib/cassandra`],
  ...more,
})

describeRule('deploy/data-directory-shared', [
  ['replicas', compose({ db1: withVolume('a'), db2: withVolume('b', { scale: 2 }) }), 'share volume `b`'],
  ['profiles', compose({ db1: withVolume('a', { profiles: ['x'] }), db2: withVolume('a', { profiles: ['y'] }) })],
  ['unknown path', compose({ db1: withVolume('${DIR}'), db2: withVolume('${DIR}') })],
  ['anonymous volumes', compose({ db1: { ...seeded, scale: 2, volumes: ['/var/lib/cassandra'] } })],
])

it.each(['3.11', '4.0', '4.1', '5.0'])('the cassandra.yaml of the Bitnami image %s is analyzed', version => {
  const { coverage } = buildSnapshot(parseFixture(compose({ db1: { image: `bitnami/cassandra:${version}` } })))
  expect(coverage.notAnalyzed).toEqual([])
})

it('a Service as the seed is replaced with the names of its first pods', () => {
  const [finding] = getFindings('seeds/every-node-a-seed', manifest({ seeds: 'db.shop', spec: { replicas: 4 } }))
  expect(listFixes(finding!)[0]!.title).toBe(
    'Keep only db-0.db.shop and db-1.db.shop as seeds (streams no data to a node that has joined)',
  )
})
