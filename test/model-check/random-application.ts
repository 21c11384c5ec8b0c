/** Draws one application with everything that its requests can depend on, and judges it by brute force. */
import type { ClusterSpec, KeyspaceSpec, Level } from './cluster-spec.ts'
import { computeOutcome, type FailedUnit, type ReferenceModel, resolveFailure } from './model-failure.ts'
import { computeRanges } from './model-replicas.ts'
import { generateTokens } from './random-cluster.ts'
import { generateMesh } from './random-mesh.ts'
import { renderClusterFiles } from './render-files.ts'
import { createSeededRandom } from './seeded-random.ts'

export type Application = ReturnType<typeof generateApplication>

export function generateApplication(seed: number) {
  const random = createSeededRandom(seed)
  const sizes = { east: random.between(1, 5), west: random.oneOf([0, 1, 2, 3, 3]) }
  const sites = Object.entries(sizes).filter(([, size]) => size > 0)
  const nodes = sites.flatMap(([datacenter, size], index) => {
    const racks = random.oneOf([1, 2, 3, 3])
    return Array.from({ length: size }, (_, i) => ({
      name: `${datacenter}${i + 1}`,
      datacenter,
      rack: `r${(i % racks) + 1}`,
      address: `10.${index}.0.${i + 1}`,
      tokens: generateTokens(random, 3, 'Murmur3Partitioner'),
    }))
  })
  const drawKeyspace = (name: string): KeyspaceSpec => ({
    name,
    strategy: 'NetworkTopologyStrategy',
    options: Object.fromEntries(
      sites.map(([site, size]) => [site, `${Math.min(size, random.oneOf([1, 2, 3, 3, 3]))}`]),
    ),
  })
  const client = random.oneOf(
    sizes.west > 0 ? ['workload', 'driver', 'down', 'unavailable', 'driver failover'] : ['workload', 'driver'],
  )
  const roles = random.oneOf(['none', 'none', 'stated', 'unknown', client.startsWith('driver') ? 'superuser' : 'none'])
  const cluster: ClusterSpec = {
    version: '5.0',
    partitioner: 'Murmur3Partitioner',
    paxos: 'v1',
    tokensKnown: random.isTrue(0.7),
    nodes,
    keyspaces: [
      drawKeyspace('shop'),
      ...(roles === 'stated' || roles === 'superuser' ? [drawKeyspace('system_auth')] : []),
    ],
    interfaces: nodes.length > 2 && random.isTrue(0.3) ? generateMesh(random, nodes) : [],
    workloads: [],
    assertions: [],
  }
  const level = random.oneOf<Level>(['LOCAL_ONE', 'LOCAL_QUORUM', 'LOCAL_QUORUM', 'ONE', 'QUORUM'])
  return { cluster, client, roles, level, hasView: random.isTrue(0.3), hasZones: random.isTrue(0.3) }
}

const view = `CREATE TABLE shop.orders (id int PRIMARY KEY, buyer int);
CREATE MATERIALIZED VIEW shop.by_buyer AS SELECT * FROM shop.orders
WHERE buyer IS NOT NULL AND id IS NOT NULL PRIMARY KEY (buyer, id);\n`

export function renderApplication({ cluster, client, roles, level, hasView, hasZones }: Application) {
  const failover = client === 'down' || client === 'unavailable' ? `, failover: [west], failoverWhen: ${client}` : ''
  // Beside a driver, the workload only keeps the default requests from the other datacenter away.
  const workload = `workloads:\n  - { keyspace: shop, read: ${level}, write: ${level}, clients: [east]${failover} }\n`
  const zones = cluster.nodes.map(({ name, rack }) => `  ${name}: { zone: zone-${rack} }\n`)
  const additions: Record<string, string> = {
    'foretell.yaml': workload + (hasZones ? `nodes:\n${zones.join('')}` : ''),
    'schema.cql': hasView ? view : '',
    'cassandra.yaml': `materialized_views_enabled: true\n${roles === 'none' ? '' : 'authenticator: PasswordAuthenticator\n'}`,
  }
  const files = renderClusterFiles(cluster).map(({ path, text }) => ({
    path,
    text:
      text.replace('CREATE KEYSPACE system_auth', 'ALTER KEYSPACE system_auth') +
      (additions[path.split('/').at(-1)!] ?? ''),
  }))
  const driver = `datastax-java-driver {
  basic.contact-points = ["${cluster.nodes[0]!.address}:9042"]
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = east
  basic.request.consistency = ${level}
  advanced.auth-provider { class = PlainTextAuthProvider, username = ${roles === 'superuser' ? 'cassandra' : 'shop'} }
  advanced.load-balancing-policy.dc-failover {
    max-nodes-per-remote-dc = ${client === 'driver' ? 0 : 3}
    allow-for-local-consistency-levels = true
  }
}`
  return client.startsWith('driver')
    ? [...files, { path: 'app/src/main/resources/application.conf', text: driver }]
    : files
}

/** For a cluster without a mesh. `partitions` is the number of view partitions that a write changes. */
export function succeedsInModel(
  application: Application,
  model: ReferenceModel,
  units: readonly FailedUnit[],
  partitions: number,
) {
  const { cluster, client, roles, level, hasView } = application
  const [shop, auth] = cluster.keyspaces
  const failure = resolveFailure(model, units)
  const countUp = (site: string) =>
    cluster.nodes.filter(node => node.datacenter === site && !failure.hosts.has(node.name)).length
  const reads = (keyspace: KeyspaceSpec, level: Level, clientDatacenter: string) =>
    computeOutcome(model, keyspace, { operation: 'read', level, clientDatacenter }, failure).verdict === 'survives'
  const hasRole = (site: string) => !auth || reads(auth, roles === 'superuser' ? 'QUORUM' : 'LOCAL_QUORUM', site)
  const works = (site: string) =>
    countUp(site) > 0 &&
    hasRole(site) &&
    reads(shop!, level, site) &&
    (!hasView || updatesViews(application, failure.hosts, site, partitions))
  if (countUp('east') === 0) return client !== 'workload' && client !== 'driver' && works('west')
  const retriesElsewhere = client === 'unavailable' || (client === 'driver failover' && countUp('east') === 1)
  return works(retriesElsewhere && hasRole('east') && !reads(shop!, level, 'east') ? 'west' : 'east')
}

function updatesViews({ cluster, level }: Application, down: ReadonlySet<string>, site: string, partitions: number) {
  const ranges = computeRanges(cluster, cluster.keyspaces[0]!).map(({ replicas }) => replicas.map(({ node }) => node))
  const touched = ranges.flatMap(first => (partitions === 1 ? [[first]] : ranges.map(second => [first, second])))
  return ranges.every(base => {
    const counted = base.filter(node => !level.startsWith('LOCAL') || node.datacenter === site)
    const needed = level.endsWith('ONE') ? 1 : Math.floor(counted.length / 2) + 1
    const findPartner = (node: (typeof base)[number], replicas: typeof base) => {
      const only = (a: typeof base, b: typeof base) =>
        a.filter(other => other.datacenter === node.datacenter && !b.includes(other))
      return replicas.includes(node) ? node : only(replicas, base)[only(base, replicas).indexOf(node)]!
    }
    return touched.every(
      views =>
        counted.filter(node =>
          [node, ...views.map(other => findPartner(node, other))].every(({ name }) => !down.has(name)),
        ).length >= needed,
    )
  })
}
