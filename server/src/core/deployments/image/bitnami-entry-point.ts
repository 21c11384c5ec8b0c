/**
 * Simulates the entrypoint of the Bitnami image. It has its own variables and defaults, quotes the values that it
 * writes, and does not modify a cassandra.yaml that is mounted in its configuration folder.
 */
import { concatMappedText, createBuiltInDefaultText, type MappedText } from '../../source/mapped-text.ts'
import type { Container } from './container.ts'
import { findNonEmptyVariable, getContainerAddress, getSelfSeed } from './container-variables.ts'
import { type EntrypointEditedFile, type LineSubstitution, substituteLines } from './line-substitution.ts'

/** Settings that are commented out in the image's cassandra.yaml and that the entrypoint writes. */
const commentedSettings = ['data_file_directories', 'commitlog_directory', 'hints_directory', 'cdc_raw_directory']
const dataFolder = '/bitnami/cassandra/data'

/** Builds the Bitnami image's cassandra.yaml, of which only the uncommented settings are known. */
export function buildBitnamiYaml(defaultYaml: MappedText, { image }: Container): MappedText {
  const lines = [...commentedSettings, 'saved_caches_directory'].map(name => `# ${name}:\n`)
  return concatMappedText([defaultYaml, createBuiltInDefaultText(lines.join(''), image.span)])
}

interface Setting {
  readonly name: string
  readonly value: MappedText
  readonly variable?: string
  readonly isUnquoted?: boolean
}

export function writeBitnamiYaml(container: Container, yaml: EntrypointEditedFile): void {
  for (const setting of listSettings(container)) writeSetting(yaml, setting)
  // User-defined settings are written last.
  for (const [variable, { value }] of container.variables) {
    const name = /^CASSANDRA_CFG_YAML_(\w+)$/.exec(variable)?.[1]
    if (name && value.text !== '') writeSetting(yaml, { name: name.toLowerCase(), value, variable })
  }
}

function listSettings(container: Container): readonly Setting[] {
  const imageDefault = (text: string) => createBuiltInDefaultText(text, container.image.span)
  const setting = (name: string, variable: string, defaultValue: MappedText | string): Setting => {
    const fromFile = container.variables.has(`${variable}_FILE`)
    const value = fromFile ? imageDefault(`\${${variable}_FILE}`) : findNonEmptyVariable(container, variable)
    return {
      name,
      variable,
      value: value ?? (typeof defaultValue === 'string' ? imageDefault(defaultValue) : defaultValue),
    }
  }
  const unquotedSetting = (name: string, variable: string, defaultValue: string) => ({
    ...setting(name, variable, defaultValue),
    isUnquoted: true,
  })
  const allowsRemote = findNonEmptyVariable(container, 'CASSANDRA_ENABLE_REMOTE_CONNECTIONS')?.text !== 'false'
  const host = allowsRemote
    ? (findNonEmptyVariable(container, 'CASSANDRA_HOST') ?? getContainerAddress(container))
    : imageDefault('127.0.0.1')
  const seed = findNonEmptyVariable(container, 'CASSANDRA_HOST') ?? getSelfSeed(container)
  const isAuthDisabled =
    container.variables.get('ALLOW_EMPTY_PASSWORD')?.value.text === 'yes' &&
    findNonEmptyVariable(container, 'CASSANDRA_PASSWORD') === undefined
  const broadcast = findNonEmptyVariable(container, 'CASSANDRA_BROADCAST_ADDRESS')
  return [
    isAuthDisabled
      ? { name: 'authenticator', value: imageDefault('AllowAllAuthenticator') }
      : setting('authenticator', 'CASSANDRA_AUTHENTICATOR', 'PasswordAuthenticator'),
    isAuthDisabled
      ? { name: 'authorizer', value: imageDefault('AllowAllAuthorizer') }
      : setting('authorizer', 'CASSANDRA_AUTHORIZER', 'CassandraAuthorizer'),
    unquotedSetting('native_transport_port', 'CASSANDRA_CQL_PORT_NUMBER', '9042'),
    unquotedSetting('storage_port', 'CASSANDRA_TRANSPORT_PORT_NUMBER', '7000'),
    { name: 'data_file_directories', value: imageDefault(`[${dataFolder}/data]`), isUnquoted: true },
    { name: 'commitlog_directory', value: imageDefault(`${dataFolder}/commitlog`) },
    { name: 'hints_directory', value: imageDefault(`${dataFolder}/hints`) },
    { name: 'cdc_raw_directory', value: imageDefault(`${dataFolder}/cdc_raw`) },
    { name: 'saved_caches_directory', value: imageDefault(`${dataFolder}/saved_caches`) },
    unquotedSetting('num_tokens', 'CASSANDRA_NUM_TOKENS', '256'),
    setting('cluster_name', 'CASSANDRA_CLUSTER_NAME', 'My Cluster'),
    { name: 'listen_address', value: host },
    setting('seeds', 'CASSANDRA_SEEDS', seed),
    unquotedSetting('start_rpc', 'CASSANDRA_ENABLE_RPC', 'false'),
    { name: 'rpc_address', value: imageDefault(allowsRemote ? '0.0.0.0' : '127.0.0.1') },
    { name: 'broadcast_rpc_address', value: host },
    setting('endpoint_snitch', 'CASSANDRA_ENDPOINT_SNITCH', 'SimpleSnitch'),
    setting('internode_encryption', 'CASSANDRA_INTERNODE_ENCRYPTION', 'none'),
    ...(broadcast ? [{ name: 'broadcast_address', value: broadcast }] : []),
  ]
}

const settingLinePattern = /(?<![^\n])(?<mark>#?)(?<kept>[ \t]*(?:-[ \t]*)?(?<key>\w+):)[^\n]*/g
/** A setting that names a class may have `class_name` on a separate line. */
const classLinePattern = /(?<![^\n])(?<kept>(?<key>auth\w+):)[^\n]*(?:\n[ \t]+class_name[ \t]*:[^\n]*)?/g
const propertyLinePattern = /(?<![^\n])(?:#[ \t]*)?(?<kept>(?<key>\w+)=)[^\n]*/g
const script: LineSubstitution['script'] = { isSlashDelimited: false, isQuoted: true }

function writeSetting(yaml: EntrypointEditedFile, { name, value, variable = name, isUnquoted = false }: Setting): void {
  substituteLines(yaml, {
    variable,
    value,
    pattern: name.startsWith('auth') ? classLinePattern : settingLinePattern,
    key: name,
    groupCount: 4,
    quote: isUnquoted ? '' : "'",
    format: value.text.startsWith('[') ? 'list' : 'yaml',
    script,
  })
}

export function writeBitnamiRackdc(container: Container, rackdc: EntrypointEditedFile): void {
  const writeProperty = (key: string, variable: string, value: MappedText) =>
    substituteLines(rackdc, {
      variable,
      value,
      pattern: propertyLinePattern,
      key,
      groupCount: 0,
      quote: '',
      format: 'properties',
      script,
    })
  const imageDefault = (text: string) => createBuiltInDefaultText(text, container.image.span)
  writeProperty(
    'dc',
    'CASSANDRA_DATACENTER',
    findNonEmptyVariable(container, 'CASSANDRA_DATACENTER') ?? imageDefault('dc1'),
  )
  writeProperty('rack', 'CASSANDRA_RACK', findNonEmptyVariable(container, 'CASSANDRA_RACK') ?? imageDefault('rack1'))
  for (const [variable, { value }] of container.variables) {
    const key = /^CASSANDRA_CFG_RACKDC_(\w+)$/.exec(variable)?.[1]
    if (key) writeProperty(key.toLowerCase(), variable, value)
  }
}
