/** A healthy cluster on a full WireGuard mesh, and single mistakes to plant in its files. */

import { editFiles, type Files, type Host, writeNetwork } from './gateway-networks.ts'

interface HealthyOptions {
  readonly sites?: readonly string[]
  readonly size?: number
  /** Without private keys, peers are only matched by their addresses. */
  readonly hasKeys?: boolean
}

/** The nodes of `porto` are por1, por2 and so on, in the racks r1 to r3. Both keyspaces have RF 3 everywhere. */
export function createHealthyFiles({
  sites = ['faro', 'porto'],
  size = 3,
  hasKeys = true,
}: HealthyOptions = {}): Files {
  const nodes = sites.flatMap((site, index) =>
    Array.from({ length: size }, (_, n) => ({
      name: `${site.slice(0, 3)}${n + 1}`,
      site,
      rack: (n % 3) + 1,
      id: 30 * index + n + 11,
    })),
  )
  const hosts = nodes.map((node): Host => {
    const peers = new Map(nodes.filter(other => other !== node).map(({ name, id }) => [name, [`10.99.0.${id}/32`]]))
    return { ...node, address: `10.99.0.${node.id}`, peers }
  })

  const replication = `{'class': 'NetworkTopologyStrategy', ${sites.map(site => `'${site}': 3`).join(', ')}}`
  const schema = ['cargo', 'tides'].map(name => `CREATE KEYSPACE ${name} WITH replication = ${replication};\n`)
  const files = writeNetwork(hosts, 'site', hasKeys).set('schema.cql', schema.join(''))
  for (const { name, site, rack } of nodes)
    files.set(`${site}/${name}/cassandra-rackdc.properties`, `dc=${site}\nrack=r${rack}\n`)

  const seeds = nodes.filter(({ rack, id }) => rack < 3 && id % 30 < 13).map(({ id }) => `10.99.0.${id}`)
  return editFiles(files, text => text.replace(/seeds: ".*"/, `seeds: "${seeds}"`))
}

const [yaml, rackdc, wireguard] = ['cassandra.yaml', 'cassandra-rackdc.properties', 'wg0.conf']

/** The file, the text to replace, and its replacement. A mistake in a peer hits the first one. */
export const mistakes = {
  'misspelled key': [yaml, /$/, 'concurent_writes: 64\n'],
  'wrong type': [yaml, 'num_tokens: 16', 'num_tokens: many'],
  'wrong unit': [yaml, '10s', '10 sec'],
  'broken indentation': [yaml, 'num_tokens', '  num_tokens'],
  'mistyped address': [yaml, 'listen_address: 10.99.0.', '$&1'],
  'address outside the tunnel': [yaml, 'listen_address: 10.99', 'listen_address: 10.98'],
  'public address': [yaml, 'listen_address: 10.99.0', 'listen_address: 203.0.113'],
  'loopback address': [yaml, /listen_address: .*/, 'listen_address: 127.0.0.1'],
  'address of another node': [yaml, /listen_address: .*/, 'listen_address: 10.99.0.11'],
  'other cluster name': [yaml, 'cluster_name: shop', 'cluster_name: shops'],
  'other partitioner': [yaml, 'Murmur3', 'Random'],
  'other storage port': [yaml, /$/, 'storage_port: 7100\n'],
  'capitalized datacenter': [rackdc, /dc=(.)/, (_: string, first: string) => `dc=${first.toUpperCase()}`],
  'missing rack': [rackdc, /rack=.*\n/, ''],
  'missing peer': [wireguard, /\n\[Peer\][^[]*25\n/, ''],
  'wrong public key': [wireguard, /PublicKey = ..../, 'PublicKey = AAAA'],
  'wrong allowed address': [wireguard, 'AllowedIPs = 10.99.0', 'AllowedIPs = 10.98.0'],
  'wrong endpoint port': [wireguard, /(Endpoint = .*):51820/, '$1:51821'],
  'misspelled WireGuard key': [wireguard, 'ListenPort', 'ListenPrt'],
  'mistyped tunnel address': [wireguard, 'Address = 10.99.0', 'Address = 10.99.5'],
  'blocked port': [wireguard, 'MTU = 1420', '$&\nPostUp = iptables -A INPUT -i %i -p tcp --dport 7000 -j DROP'],
  SimpleStrategy: ['schema.cql', /(tides .*)\{.*\}/, "$1{'class': 'SimpleStrategy', 'replication_factor': 3}"],
  'misspelled datacenter': ['schema.cql', /(tides .*)'porto'/, "$1'proto'"],
  'too many replicas': ['schema.cql', /(tides .*'porto': )3/, '$019'],
} as const

export type Mistake = keyof typeof mistakes

export function findEditedPath(files: Files, mistake: Mistake, host: string): string {
  const [file] = mistakes[mistake]
  return [...files.keys()].find(path => path === file || path.endsWith(`/${host}/${file}`))!
}

/** A mistake in the schema is one of keyspace tides, whatever the host. */
export function plant(files: Files, mistake: Mistake, host = ''): Files {
  const [, pattern, replacement] = mistakes[mistake]
  const edited = findEditedPath(files, mistake, host)
  return editFiles(files, (text, path) => (path === edited ? text.replace(pattern, replacement as string) : text))
}

/** Five faults, and a wrong port that breaks nothing because the other end connects. */
export function createBrokenFiles(): Files {
  const planted = [
    ['address of another node', 'far2'],
    ['capitalized datacenter', 'far3'],
    ['other cluster name', 'por3'],
    ['missing peer', 'por2'],
    ['wrong endpoint port', 'por1'],
    ['SimpleStrategy', ''],
  ] as const
  return planted.reduce((files, [mistake, host]) => plant(files, mistake, host), createHealthyFiles({ hasKeys: false }))
}
