/**
 * Simulates the entrypoint of the Bitnami image. It has its own variables and defaults, quotes the values that it
 * writes, and does not modify a cassandra.yaml that is mounted in its configuration folder.
 */

import { parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { acceptsSetting } from '../../catalog/settings-catalog.ts'
import { latestStableSeries } from '../../catalog/versions/version-series.ts'
import {
  concatMappedText,
  createBuiltInDefaultText,
  type MappedText,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import type { Container } from './container.ts'
import { findNonEmptyVariable, getContainerAddress, getSelfSeed } from './container-variables.ts'
import { identifyContainerImage } from './image-name.ts'
import { type EntrypointEditedFile, type LineSubstitution, substituteLines } from './line-substitution.ts'

/** Settings that are commented out in the image's cassandra.yaml and that the entrypoint writes. */
const commentedSettings = [
  'data_file_directories',
  'commitlog_directory',
  'hints_directory',
  'cdc_raw_directory',
  'saved_caches_directory',
]
const dataFolder = '/bitnami/cassandra/data'
const customSettingPattern = /^CASSANDRA_CFG_YAML_(\w+)$/

/**
 * Builds the Bitnami image's cassandra.yaml. The catalog has the default file without its comments, but the entrypoint
 * also writes over settings that are commented out, so those lines are added for the settings that it will write.
 */
export function buildBitnamiYaml(defaultYaml: MappedText, container: Container): MappedText {
  const version = identifyContainerImage(container)?.version
  // The entrypoint writes only to lines that its version has, and a tag without a version is the newest one.
  const series = (version && parseCassandraVersion(version.value)?.series) ?? latestStableSeries
  const presentKeys = new Set([...defaultYaml.text.matchAll(settingLinePattern)].map(({ groups }) => groups?.key))
  const isCustomized = ({ name, variable }: Setting) =>
    variable !== undefined &&
    container.variables.has(variable) &&
    !presentKeys.has(name) &&
    acceptsSetting(series, name)
  const customized = [...listSettings(container), ...listCustomSettings(container)].filter(isCustomized)
  const names = new Set([...commentedSettings, ...customized.map(({ name }) => name)])
  const lines = [...names].map(name => `# ${name}:\n`)
  return concatMappedText([
    addStoreLines(defaultYaml, container),
    createBuiltInDefaultText(lines.join(''), container.image.span),
  ])
}

const storeDefaults = {
  keystore_password: 'cassandra',
  truststore: 'conf/.truststore',
  truststore_password: 'cassandra',
}

/** Restores the keys that the default file has as comments in its encryption options. */
function addStoreLines(yaml: MappedText, { image }: Container): MappedText {
  const parts: MappedText[] = []
  let offset = 0
  for (const { 0: block, index } of yaml.text.matchAll(
    /(?<![^\n])(?:server|client)_encryption_options:\n(?: [^\n]*\n)*/g,
  )) {
    const indentation = /\n( +)/.exec(block)?.[1] ?? '  '
    const lines = Object.entries(storeDefaults).map(([key, value]) =>
      block.includes(` ${key}:`) ? '' : `${indentation}${key}: ${value}\n`,
    )
    const end = index + block.length
    parts.push(sliceMappedText(yaml, offset, end), createBuiltInDefaultText(lines.join(''), image.span))
    offset = end
  }
  return concatMappedText([...parts, sliceMappedText(yaml, offset)])
}

interface Setting {
  readonly name: string
  readonly value: MappedText
  readonly variable?: string
  readonly isUnquoted?: boolean
}

export function writeBitnamiYaml(container: Container, yaml: EntrypointEditedFile): void {
  for (const setting of listSettings(container)) writeSetting(yaml, setting)
  const clientEncryption = findNonEmptyVariable(container, 'CASSANDRA_CLIENT_ENCRYPTION')
  if (clientEncryption)
    substituteLines(yaml, {
      variable: 'CASSANDRA_CLIENT_ENCRYPTION',
      value: clientEncryption,
      pattern: /(?<![^\n])(?<kept>client_encryption_options:\n +enabled:)[^\n]*/g,
      groupCount: 2,
      quote: '',
      format: 'yaml',
      script,
    })
  // User-defined settings are written last.
  for (const setting of listCustomSettings(container)) writeSetting(yaml, setting)
}

function listCustomSettings({ variables }: Container): readonly Setting[] {
  return [...variables].flatMap(([variable, { value }]) => {
    const name = customSettingPattern.exec(variable)?.[1]
    return name && value.text !== '' ? [{ name: name.toLowerCase(), value, variable }] : []
  })
}

/** Settings that are written only if their variable is set, because the defaults differ between builds of the image. */
const optionalSettings = {
  automatic_sstable_upgrade: 'CASSANDRA_AUTOMATIC_SSTABLE_UPGRADE',
  auto_snapshot_ttl: 'CASSANDRA_AUTO_SNAPSHOT_TTL',
  broadcast_address: 'CASSANDRA_BROADCAST_ADDRESS',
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
  // A password never enters the rendered file, so that no finding can quote it.
  const passwordSetting = (name: string, variable: string): Setting => {
    const isDefault = setting(name, variable, 'cassandra').value.text === 'cassandra'
    return { name, value: imageDefault(isDefault ? 'cassandra' : `\${${variable}}`) }
  }

  const allowsRemote = findNonEmptyVariable(container, 'CASSANDRA_ENABLE_REMOTE_CONNECTIONS')?.text !== 'false'
  const host = allowsRemote
    ? (findNonEmptyVariable(container, 'CASSANDRA_HOST') ?? getContainerAddress(container))
    : imageDefault('127.0.0.1')
  const seed = findNonEmptyVariable(container, 'CASSANDRA_HOST') ?? getSelfSeed(container)
  const isAuthDisabled =
    container.variables.get('ALLOW_EMPTY_PASSWORD')?.value.text === 'yes' &&
    findNonEmptyVariable(container, 'CASSANDRA_PASSWORD') === undefined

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
    setting('commitlog_directory', 'CASSANDRA_COMMITLOG_DIR', `${dataFolder}/commitlog`),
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
    unquotedSetting('user_defined_functions_enabled', 'CASSANDRA_ENABLE_USER_DEFINED_FUNCTIONS', 'false'),
    unquotedSetting(
      'scripted_user_defined_functions_enabled',
      'CASSANDRA_ENABLE_SCRIPTED_USER_DEFINED_FUNCTIONS',
      'false',
    ),
    setting('keystore', 'CASSANDRA_KEYSTORE_LOCATION', '/bitnami/cassandra/secrets/keystore'),
    setting('truststore', 'CASSANDRA_TRUSTSTORE_LOCATION', '/bitnami/cassandra/secrets/truststore'),
    passwordSetting('keystore_password', 'CASSANDRA_KEYSTORE_PASSWORD'),
    passwordSetting('truststore_password', 'CASSANDRA_TRUSTSTORE_PASSWORD'),
    ...Object.entries(optionalSettings).flatMap(([name, variable]) =>
      findNonEmptyVariable(container, variable) ? [setting(name, variable, '')] : [],
    ),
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

/** The entrypoint applies `CASSANDRA_CFG_RACKDC_` variables even to a mounted file. */
export function writeBitnamiRackdc(container: Container, rackdc: EntrypointEditedFile, isMounted: boolean): void {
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
  if (!isMounted) {
    rackdc.text = concatMappedText([rackdc.text, imageDefault('# dc_suffix=\n# prefer_local=true\n')])
    for (const [key, variable, fallback] of [
      ['dc', 'CASSANDRA_DATACENTER', 'dc1'],
      ['rack', 'CASSANDRA_RACK', 'rack1'],
    ] as const)
      writeProperty(key, variable, findNonEmptyVariable(container, variable) ?? imageDefault(fallback))
  }
  for (const [variable, { value }] of container.variables) {
    const key = /^CASSANDRA_CFG_RACKDC_(\w+)$/.exec(variable)?.[1]
    if (key) writeProperty(key.toLowerCase(), variable, value)
  }
}
