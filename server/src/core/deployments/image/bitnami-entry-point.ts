/**
 * Bitnami's entry point: it has variables and defaults of its own, quotes what it writes, and leaves a cassandra.yaml
 * alone that is mounted where it looks for one.
 */
import { joined, type PlacedText, shipped } from '../../source/placed-text.ts'
import { type ChangedLine, changeLines, type FileInWork } from './changed-lines.ts'
import type { Container } from './container.ts'
import { addressOf, filledVariable, itselfAsSeed } from './variables.ts'

/** Settings that its cassandra.yaml has as comments, and that the entry point writes. */
const commented = ['data_file_directories', 'commitlog_directory', 'hints_directory', 'cdc_raw_directory']
const data = '/bitnami/cassandra/data'

/** Its own cassandra.yaml, of which only the settings are known that are no comments. */
export function bitnamiYaml(usual: PlacedText, { image }: Container): PlacedText {
  const lines = [...commented, 'saved_caches_directory'].map(name => `# ${name}:\n`)
  return joined([usual, shipped(lines.join(''), image.span)])
}

interface Setting {
  readonly name: string
  readonly value: PlacedText
  readonly variable?: string
  readonly isPlain?: boolean
}

export function runBitnamiYaml(container: Container, yaml: FileInWork): void {
  for (const setting of settingsOf(container)) write(yaml, setting)
  // Those of the user come last.
  for (const [variable, { value }] of container.variables) {
    const name = /^CASSANDRA_CFG_YAML_(\w+)$/.exec(variable)?.[1]
    if (name && value.text !== '') write(yaml, { name: name.toLowerCase(), value, variable })
  }
}

function settingsOf(container: Container): readonly Setting[] {
  const byImage = (text: string) => shipped(text, container.image.span)
  const setting = (name: string, variable: string, usual: PlacedText | string): Setting => {
    const fromFile = container.variables.has(`${variable}_FILE`)
    const value = fromFile ? byImage(`\${${variable}_FILE}`) : filledVariable(container, variable)
    return { name, variable, value: value ?? (typeof usual === 'string' ? byImage(usual) : usual) }
  }
  const number = (name: string, variable: string, usual: string) => ({
    ...setting(name, variable, usual),
    isPlain: true,
  })
  const isOpen = filledVariable(container, 'CASSANDRA_ENABLE_REMOTE_CONNECTIONS')?.text !== 'false'
  const host = isOpen ? (filledVariable(container, 'CASSANDRA_HOST') ?? addressOf(container)) : byImage('127.0.0.1')
  const seed = filledVariable(container, 'CASSANDRA_HOST') ?? itselfAsSeed(container)
  const isWithoutLogin =
    container.variables.get('ALLOW_EMPTY_PASSWORD')?.value.text === 'yes' &&
    filledVariable(container, 'CASSANDRA_PASSWORD') === undefined
  const broadcast = filledVariable(container, 'CASSANDRA_BROADCAST_ADDRESS')
  return [
    isWithoutLogin
      ? { name: 'authenticator', value: byImage('AllowAllAuthenticator') }
      : setting('authenticator', 'CASSANDRA_AUTHENTICATOR', 'PasswordAuthenticator'),
    isWithoutLogin
      ? { name: 'authorizer', value: byImage('AllowAllAuthorizer') }
      : setting('authorizer', 'CASSANDRA_AUTHORIZER', 'CassandraAuthorizer'),
    number('native_transport_port', 'CASSANDRA_CQL_PORT_NUMBER', '9042'),
    number('storage_port', 'CASSANDRA_TRANSPORT_PORT_NUMBER', '7000'),
    { name: 'data_file_directories', value: byImage(`[${data}/data]`), isPlain: true },
    { name: 'commitlog_directory', value: byImage(`${data}/commitlog`) },
    { name: 'hints_directory', value: byImage(`${data}/hints`) },
    { name: 'cdc_raw_directory', value: byImage(`${data}/cdc_raw`) },
    { name: 'saved_caches_directory', value: byImage(`${data}/saved_caches`) },
    number('num_tokens', 'CASSANDRA_NUM_TOKENS', '256'),
    setting('cluster_name', 'CASSANDRA_CLUSTER_NAME', 'My Cluster'),
    { name: 'listen_address', value: host },
    setting('seeds', 'CASSANDRA_SEEDS', seed),
    number('start_rpc', 'CASSANDRA_ENABLE_RPC', 'false'),
    { name: 'rpc_address', value: byImage(isOpen ? '0.0.0.0' : '127.0.0.1') },
    { name: 'broadcast_rpc_address', value: host },
    setting('endpoint_snitch', 'CASSANDRA_ENDPOINT_SNITCH', 'SimpleSnitch'),
    setting('internode_encryption', 'CASSANDRA_INTERNODE_ENCRYPTION', 'none'),
    ...(broadcast ? [{ name: 'broadcast_address', value: broadcast }] : []),
  ]
}

const settingLine = /(?<![^\n])(?<mark>#?)(?<kept>[ \t]*(?:-[ \t]*)?(?<key>\w+):)[^\n]*/g
/** The setting of a class may have it on a line of its own. */
const classLine = /(?<![^\n])(?<kept>(?<key>auth\w+):)[^\n]*(?:\n[ \t]+class_name[ \t]*:[^\n]*)?/g
const propertyLine = /(?<![^\n])(?:#[ \t]*)?(?<kept>(?<key>\w+)=)[^\n]*/g
const script: ChangedLine['script'] = { slashEnds: false, isQuoted: true }

function write(yaml: FileInWork, { name, value, variable = name, isPlain = false }: Setting): void {
  changeLines(yaml, {
    variable,
    value,
    pattern: name.startsWith('auth') ? classLine : settingLine,
    key: name,
    groups: 4,
    quote: isPlain ? '' : "'",
    format: value.text.startsWith('[') ? 'list' : 'yaml',
    script,
  })
}

export function runBitnamiRackdc(container: Container, rackdc: FileInWork): void {
  const write = (key: string, variable: string, value: PlacedText) =>
    changeLines(rackdc, {
      variable,
      value,
      pattern: propertyLine,
      key,
      groups: 0,
      quote: '',
      format: 'properties',
      script,
    })
  const usual = (text: string) => shipped(text, container.image.span)
  write('dc', 'CASSANDRA_DATACENTER', filledVariable(container, 'CASSANDRA_DATACENTER') ?? usual('dc1'))
  write('rack', 'CASSANDRA_RACK', filledVariable(container, 'CASSANDRA_RACK') ?? usual('rack1'))
  for (const [variable, { value }] of container.variables) {
    const key = /^CASSANDRA_CFG_RACKDC_(\w+)$/.exec(variable)?.[1]
    if (key) write(key.toLowerCase(), variable, value)
  }
}
