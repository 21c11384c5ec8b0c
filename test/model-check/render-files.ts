/** Renders a cluster spec as the configuration files that an operator would have. These files are Foretell's input. */
import { createHash, createPrivateKey, createPublicKey } from 'node:crypto'
import type { AssertionSpec, ClusterSpec, InterfaceSpec, NodeSpec, Partitioner } from './cluster-spec.ts'

export interface SpecFile {
  readonly path: string
  readonly text: string
}

export function renderClusterFiles(cluster: ClusterSpec): readonly SpecFile[] {
  return [
    { path: 'foretell.yaml', text: renderForetellYaml(cluster) },
    { path: 'schema.cql', text: cluster.keyspaces.map(renderCreateKeyspace).join('') },
    ...cluster.nodes.flatMap(node => [
      { path: `hosts/${node.name}/cassandra.yaml`, text: renderCassandraYaml(cluster, node) },
      {
        path: `hosts/${node.name}/cassandra-rackdc.properties`,
        text: `dc=${node.datacenter}\nrack=${node.rack}\n`,
      },
    ]),
    ...cluster.interfaces.map(iface => ({
      path: `hosts/${iface.host}/wg0.conf`,
      text: renderWireGuardFile(iface, cluster.interfaces),
    })),
  ]
}

export function formatAssertion({ keyspace, operation, client, unitCounts }: AssertionSpec): string {
  const failureText = unitCounts.map(({ count, unit }) => `any ${count} ${unit}${count === 1 ? '' : 's'}`).join(' and ')
  const from = client ? [client.level, 'from', client.clientDatacenter] : []
  return [keyspace, ...(operation ? [operation] : []), ...from, 'survives', failureText].join(' ')
}

function renderForetellYaml({ version, joiningDatacenter, nodes, workloads, assertions }: ClusterSpec): string {
  const joining = joiningDatacenter ? [`datacenters: { ${joiningDatacenter}: { state: joining } }`] : []
  const newNodes = nodes.filter(node => node.state === 'new').map(node => `nodes: { ${node.name}: { state: new } }`)
  const workloadLines = workloads.map(
    ({ keyspace, level, clients, failover }) =>
      `  - { keyspace: ${keyspace}, read: ${level}, write: ${level}, clients: [${clients}], failover: [${failover}] }`,
  )
  return [
    `cassandra: "${version}"`,
    ...joining,
    ...newNodes,
    ...(workloadLines.length > 0 ? ['workloads:', ...workloadLines] : []),
    ...(assertions.length > 0
      ? ['assertions:', ...assertions.map(assertion => `  - ${formatAssertion(assertion)}`)]
      : []),
    '',
  ].join('\n')
}

function renderCreateKeyspace({ name, strategy, options }: ClusterSpec['keyspaces'][number]): string {
  const factors = Object.entries(options).map(([key, factor]) => `, '${key}': '${factor}'`)
  return `CREATE KEYSPACE ${name} WITH replication = {'class': '${strategy}'${factors.join('')}};\n`
}

const formatToken = (partitioner: Partitioner, token: bigint) =>
  partitioner === 'ByteOrderedPartitioner' ? token.toString(16).padStart(16, '0') : String(token)

function renderCassandraYaml(
  { version, partitioner, paxos, tokensKnown, nodes, keyspaces }: ClusterSpec,
  node: NodeSpec,
) {
  const isTransient = keyspaces.some(({ options }) => Object.values(options).some(text => text.includes('/')))
  const isBefore41 = version === '3.11' || version === '4.0'
  const transientSetting = isBefore41 ? 'enable_transient_replication' : 'transient_replication_enabled'
  return [
    'cluster_name: drawn',
    `partitioner: org.apache.cassandra.dht.${partitioner}`,
    `num_tokens: ${node.tokens.length}`,
    ...(tokensKnown ? [`initial_token: '${node.tokens.map(token => formatToken(partitioner, token)).join(',')}'`] : []),
    `listen_address: '${node.address}'`,
    'endpoint_snitch: GossipingPropertyFileSnitch',
    'commitlog_sync: periodic',
    isBefore41 ? 'commitlog_sync_period_in_ms: 10000' : 'commitlog_sync_period: 10s',
    ...(paxos === 'v2' ? ['paxos_variant: v2'] : []),
    ...(isTransient ? [`${transientSetting}: true`] : []),
    'seed_provider:',
    '  - class_name: org.apache.cassandra.locator.SimpleSeedProvider',
    '    parameters:',
    `      - seeds: '${nodes[0]!.address}'`,
    '',
  ].join('\n')
}

interface KeyPair {
  readonly privateKey: string
  readonly publicKey: string
}

const keyPairCache = new Map<string, KeyPair>()

/** Returns a key pair derived from the host's name, so that no key needs to be stored. */
function getKeyPair(host: string): KeyPair {
  const keys = keyPairCache.get(host) ?? deriveKeyPair(host)
  keyPairCache.set(host, keys)
  return keys
}

function deriveKeyPair(host: string): KeyPair {
  const secret = createHash('sha256').update(`model-check ${host}`).digest()
  const der = Buffer.concat([Buffer.from('302e020100300506032b656e04220420', 'hex'), secret])
  const key = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' })
  const publicKey = createPublicKey(key).export({ format: 'der', type: 'spki' }).subarray(-32)
  return { privateKey: secret.toString('base64'), publicKey: publicKey.toString('base64') }
}

/** Assigns each host an address on the underlay. */
export function assignUnderlayAddresses(interfaces: readonly InterfaceSpec[]): ReadonlyMap<string, string> {
  const hosts = [...new Set(interfaces.flatMap(({ host, peers }) => [host, ...peers.map(peer => peer.host)]))].sort()
  return new Map(hosts.map((host, i) => [host, `203.0.113.${1 + i}`]))
}

function renderWireGuardFile(iface: InterfaceSpec, interfaces: readonly InterfaceSpec[]): string {
  const underlayAddresses = assignUnderlayAddresses(interfaces)
  return [
    '[Interface]',
    `Address = ${iface.address}/${iface.prefixLength}`,
    `PrivateKey = ${getKeyPair(iface.host).privateKey}`,
    'ListenPort = 51820',
    ...(iface.tableOff ? ['Table = off'] : []),
    ...iface.peers.flatMap(({ host, allowedIps, hasEndpoint }) => [
      '',
      '[Peer]',
      `# ${host}`,
      `PublicKey = ${getKeyPair(host).publicKey}`,
      `AllowedIPs = ${allowedIps.join(', ')}`,
      ...(hasEndpoint ? [`Endpoint = ${underlayAddresses.get(host)}:51820`] : []),
    ]),
    '',
  ].join('\n')
}
