/** The rules for containers and operator resources that cannot start, and similar ones that can. */
import { cassOperator, compose, describeRule, type Fields, k8ssandra, manifest } from './container-fixtures.ts'

const seeded = { environment: { CASSANDRA_SEEDS: 'db1' } }

const sizes = (heapSize: string, newSize: string, image = 'cassandra:4.1') =>
  compose({ db1: { image, environment: { MAX_HEAP_SIZE: heapSize, HEAP_NEWSIZE: newSize } } })

describeRule('jvm/startup-refused', [
  ['Kubernetes unit', sizes('3Gi', '800M'), 'Use 3G'],
  ['two wrong sizes', sizes('1.5G', '200MB'), 'Use 1536M and 200M'],
  ['young generation that G1 does not use', sizes('2G', '200Mi', 'cassandra:5.0')],
  ['size from a variable', sizes('${HEAP}', '200M')],
  ['image with an unknown entrypoint', sizes('3Gi', '800M', 'acme/cassandra:4.1')],
  ['cassandra-env.sh', '#- cluster: 1x1\n#- dc1/db1/cassandra-env.sh\nMAX_HEAP_SIZE="8GB"\n', 'Use 8G'],
])

const lab = (count: number, fields: Fields) =>
  compose(Object.fromEntries(Array.from({ length: count }, (_, i) => [`db${i + 1}`, { ...seeded, ...fields }])))

describeRule('jvm/heap-beyond-memory', [
  ['three halves of one host', lab(3, { image: 'cassandra:5.0' }), '150 %'],
  ['two quarters of one host', lab(2, {})],
  ['three quarters of one host', lab(3, {}), '75 %'],
  ['five quarters of one host', lab(5, {}), 'HEAP_NEWSIZE'],
  ['heap sizes', lab(5, { environment: { ...seeded.environment, MAX_HEAP_SIZE: '1G', HEAP_NEWSIZE: '100M' } })],
  ['services of a swarm', lab(5, { deploy: { placement: { max_replicas_per_node: 1 } } })],
  ['large host', `${lab(5, {})}#- foretell.yaml\nnodes:\n  db1: { memory: 128GiB }\n`],
])

const listening = (value: string) => ({
  container: {
    env: [
      { name: 'CASSANDRA_LISTEN_ADDRESS', value },
      { name: 'CASSANDRA_SEEDS', value: 'db-0.db' },
    ],
  },
})
const listeningOn = (name: string) => ({ environment: { ...seeded.environment, CASSANDRA_LISTEN_ADDRESS: name } })

describeRule('identity/duplicate-address', [
  ['name of the first pod', manifest(listening('db-0.db')), 'same listen_address'],
  ['marker that a script may replace', manifest(listening('POD_IP'))],
  ['name of the first service', lab(3, listeningOn('db1')), 'same listen_address'],
  ['name that each container has', lab(3, { ...listeningOn('node'), hostname: 'node' })],
])

describeRule('deploy/image-moved', [
  ['three pods', manifest({ container: { image: 'bitnami/cassandra:4.1' } }), 'bitnamilegacy'],
  ['Helm values', '#- values.yaml\ncluster:\n  seedCount: 1\nimage: { tag: 4.1.7 }\n', 'image.repository'],
  ['chart of unknown version', '#- values.yaml\ncluster:\n  seedCount: 1\n'],
  ['mirror', '#- values.yaml\ncluster:\n  seedCount: 1\nimage: { registry: example.org, tag: 4.1.7 }\n'],
])

const share = { cpu: 1, memory: '4Gi' }
const resources = { resources: { requests: share, limits: share } }

describeRule('deploy/field-refused', [
  [
    'version of two datacenters',
    k8ssandra({ serverVersion: '5.0', datacenters: ['dc1', 'dc2'].map(name => ({ metadata: { name }, size: 3 })) }),
    'three numbers',
  ],
  ['version from a variable', k8ssandra({ serverVersion: '${VERSION}' })],
  [
    'shared workers without a CPU limit',
    cassOperator({ allowMultipleNodesPerWorker: true, resources: { limits: { memory: '4Gi' } } }),
    'cpu',
  ],
  ['shared workers', cassOperator({ allowMultipleNodesPerWorker: true, ...resources })],
  ['resources of the datacenter', k8ssandra({ softPodAntiAffinity: true }, resources)],
  ['inherited resources', k8ssandra(resources, { softPodAntiAffinity: true }), 'next to this field'],
])

describeRule('deploy/name-refused', [
  ['rack with one letter', k8ssandra({ racks: [{ name: 'a' }] }), 'two characters'],
  ['racks with two letters', cassOperator({ racks: [{ name: 'r1' }] })],
])
