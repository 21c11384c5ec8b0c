/** A working cluster of two datacenters, as the edits that someone makes to the files which come with Cassandra. */

import { execFileSync } from 'node:child_process'
import { defaultRackdcText, getDefaultYamlFiles } from '../../server/src/core/catalog/default-config-files.ts'
import type { VersionSeries } from '../../server/src/core/catalog/versions/version-series.ts'

export type Files = Readonly<Record<string, string>>

const createKeys = () => {
  const privateKey = execFileSync('wg', ['genkey'], { encoding: 'utf8' }).trim()
  return { privateKey, publicKey: execFileSync('wg', ['pubkey'], { encoding: 'utf8', input: privateKey }).trim() }
}

export const nodes = ['north', 'north', 'south', 'south'].map((datacenter, index) => ({
  name: `db${index + 1}`,
  datacenter,
  address: `10.9.0.${index + 1}`,
  endpoint: `203.0.113.${index + 1}`,
  ...createKeys(),
}))
/** The lab's own process is the client. */
export const client = { name: 'app', address: '10.9.0.250', endpoint: '203.0.113.250', ...createKeys() }
export const storePassword = 'only-in-the-lab'

type Host = typeof client

export interface Edit {
  readonly name: string
  /** How the paths of the edited files end. */
  readonly file: string
  readonly from: string | RegExp
  readonly to: (host: Host & { readonly datacenter?: string }) => string
  /** Matches a line of the list before the first start that names this setting. */
  readonly listedAs?: RegExp
}

const replication = "{'class': 'NetworkTopologyStrategy', 'north': 2, 'south': 2}"

/** `stores` is the folder of the keystore and the truststore. */
export function listEdits(stores: string): readonly Edit[] {
  const set = (name: string, to: Edit['to']): Edit => ({
    name,
    file: 'cassandra.yaml',
    from: new RegExp(`^${name}:.*(?:\\n {2}class_name.*)?`, 'm'),
    to: host => `${name}: ${to(host)}`,
  })
  const replace = (name: string, file: string, [from, to]: readonly [string | RegExp, string], listedAs?: RegExp) => ({
    name,
    file,
    from,
    to: () => to,
    ...(listedAs && { listedAs }),
  })
  const addTls = (name: string) =>
    replace(name, 'cassandra.yaml', ['server_encryption_options:', `$&\n  ${name}: ${storePassword}`])
  const setStore = (name: string, pattern: RegExp) =>
    replace(name, 'cassandra.yaml', [`${name}: conf/.${name}`, `${name}: ${stores}/${name}.p12`], pattern)
  const addStatement = (name: string, statement: string, listedAs?: RegExp) =>
    replace(name, 'schema.cql', [/$/, `${statement};\n`], listedAs)
  const addOption = (name: string, line: string, listedAs?: RegExp) =>
    replace(name, 'application.conf', [/\}\n$/, `  ${line}\n}\n`], listedAs)
  const addToInterface = (name: string, getValue: Edit['to']): Edit => ({
    name,
    file: 'wg0.conf',
    from: '[Interface]',
    to: host => `$&\n${name} = ${getValue(host)}`,
  })
  const addToPeers = (name: string, getValue: (peer: Host) => string): Edit => ({
    name,
    file: 'wg0.conf',
    from: /[\s\S]*/,
    to: host => listPeers(host).reduce((text, peer) => `${text}\n#${peer.name}:${name} = ${getValue(peer)}`, '$&'),
  })

  return [
    set('cluster_name', () => 'Harbor'),
    replace('seeds', 'cassandra.yaml', ['127.0.0.1:7000', '10.9.0.1,10.9.0.3']),
    set('listen_address', ({ address }) => address),
    set('rpc_address', ({ address }) => address),
    set('endpoint_snitch', () => 'GossipingPropertyFileSnitch'),
    { name: 'dc', file: 'rackdc.properties', from: 'dc1', to: ({ datacenter }) => datacenter! },
    set('authenticator', () => 'PasswordAuthenticator'),
    set('authorizer', () => 'CassandraAuthorizer'),
    replace('internode_encryption', 'cassandra.yaml', ['internode_encryption: none', 'internode_encryption: all']),
    setStore('keystore', /conf\/\.keystore/),
    addTls('keystore_password'),
    setStore('truststore', /conf\/\.truststore/),
    addTls('truststore_password'),
    addStatement('ALTER KEYSPACE system_auth', `ALTER KEYSPACE system_auth WITH replication = ${replication}`),
    addStatement(
      'CREATE KEYSPACE',
      `CREATE KEYSPACE docks WITH replication = ${replication}`,
      /CREATE KEYSPACE for docks/,
    ),
    addStatement('CREATE ROLE', `CREATE ROLE crane WITH PASSWORD = '${storePassword}'`, /CREATE ROLE/),
    replace('LOGIN', 'schema.cql', ['crane WITH', 'crane WITH LOGIN = true AND']),
    addStatement('GRANT', 'GRANT ALL PERMISSIONS ON KEYSPACE docks TO crane', /GRANT/),
    addOption('contact-points', 'basic.contact-points = ["10.9.0.3:9042", "10.9.0.4:9042"]', /contact points/),
    addOption('local-datacenter', 'basic.load-balancing-policy.local-datacenter = south', /local datacenter/),
    addOption(
      'auth-provider',
      `advanced.auth-provider { class = PlainTextAuthProvider, username = crane, password = ${storePassword} }`,
      /logs in with the name and password/,
    ),
    addToInterface('PrivateKey', ({ privateKey }) => privateKey),
    { ...addToInterface('Address', ({ address }) => `${address}/24`), listedAs: /no Address/ },
    addToInterface('ListenPort', () => '51820'),
    addToPeers('PublicKey', ({ publicKey }) => publicKey),
    addToPeers('AllowedIPs', ({ address }) => `${address}/32`),
    addToPeers('Endpoint', ({ endpoint }) => `${endpoint}:51820`),
  ]
}

const listPeers = (host: Host): readonly Host[] => [...nodes, client].filter(({ name }) => name !== host.name)

/** The edits leave the lines of a peer as `#NAME:LINE`, which this collects into its section. */
function gatherPeers(text: string, host: Host): string {
  const lines = text.split('\n')
  const sections = listPeers(host).map(({ name }) => [
    '\n[Peer]',
    ...lines.flatMap(line => (line.startsWith(`#${name}:`) ? line.slice(name.length + 2) : [])),
  ])
  return `${[...lines.filter(line => !line.startsWith('#')), ...sections.flat()].join('\n')}\n`
}

export function applyEdits(series: VersionSeries, edits: readonly Edit[]): Files {
  const write = (path: string, text: string, host: Host): readonly [string, string] => {
    const edited = edits
      .filter(({ file }) => path.endsWith(file))
      .reduce((result, { from, to }) => result.replace(from, to(host)), text)
    return [path, path.endsWith('wg0.conf') ? gatherPeers(edited, host) : edited]
  }

  return Object.fromEntries([
    ...nodes.flatMap(node => [
      write(`${node.name}/cassandra.yaml`, getDefaultYamlFiles(series).usual, node),
      write(`${node.name}/cassandra-rackdc.properties`, defaultRackdcText, node),
    ]),
    ...[...nodes, client].map(host => write(`${host.name}/wg0.conf`, '[Interface]', host)),
    write('schema.cql', '', client),
    write('app/application.conf', 'datastax-java-driver {\n  basic.session-keyspace = docks\n}\n', client),
  ])
}
