/** A repository with three clusters, of which the largest has a service that needs both of its sites. */
import { createCluster, createKeyspace, type Files } from '../unit/simulation/simulation-fixtures.ts'

function writeCluster(name: string, octet: number, topology: Record<string, string>, schema: string): Files {
  const { 'foretell.yaml': _, ...nodes } = createCluster(topology)
  const entries = Object.entries(nodes).map(([path, text]) => [
    `${name}/${name}-${path}`,
    text.replaceAll('10.0.', `10.${octet}.`).replace('cluster_name: prod', `cluster_name: ${name}`),
  ])
  return { ...Object.fromEntries(entries), [`${name}/schema.cql`]: schema }
}

export const writeClient = (host: string, site: string, keyspace: string, level: string): string => `\
from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster
from cassandra.policies import DCAwareRoundRobinPolicy

cluster = Cluster(["${host}"], load_balancing_policy=DCAwareRoundRobinPolicy("${site}"))
session = cluster.connect("${keyspace}")
session.default_consistency_level = ConsistencyLevel.${level}
session.execute("SELECT id FROM items WHERE id = 1")
`

const writeSchema = (name: string, replication: Record<string, number>): string =>
  `${createKeyspace(name, replication)}CREATE TABLE ${name}.items (id int PRIMARY KEY);\n`

const both = { fra: 3, ams: 3 }

export const estate: Files = {
  'foretell.yaml': 'cassandra: "5.0"\n',
  ...writeCluster('archive', 1, { oslo: 'abc' }, writeSchema('history', { oslo: 3 })),
  ...writeCluster('cache', 2, { fra: 'abc', ams: 'abc' }, writeSchema('sessions', both)),
  ...writeCluster(
    'core',
    3,
    { fra: 'abcabc', ams: 'abc' },
    writeSchema('carts', both) + writeSchema('shipments', both),
  ),
  'services/cart/store.py': writeClient('10.3.0.1', 'fra', 'carts', 'LOCAL_QUORUM'),
  'services/login/store.py': writeClient('10.2.0.1', 'fra', 'sessions', 'LOCAL_QUORUM'),
  'services/shipping/store.py': writeClient('10.3.1.1', 'ams', 'shipments', 'QUORUM'),
}

export const estateFiles = Object.entries(estate).map(([path, text]) => ({ path, text }))
