/** TLS of clients and nodes, its factories, and encryption at rest, as far as the start-up validation looks at them. */
import { isBefore, isBetween, isSince } from '../../../catalog/release.ts'
import type { ReleaseLine } from '../../../catalog/releases/release-lines.ts'
import { absent, type Fact, knownValue } from '../../../source/fact.ts'
import { isBean, isMap } from '../load/loaded-value.ts'
import { isForeignClass } from './addresses.ts'
import { amountOf, fieldOf, flagOf, isSet, loadedValueOf, placeOf, type StartConfig, textOf } from './start-config.ts'
import { conflict, refusalOf, type StartRefusal } from './start-refusal.ts'

const blocks = ['client_encryption_options', 'server_encryption_options']

export function* encryptionRefusals(config: StartConfig): Iterable<StartRefusal> {
  const tls = knownValue(amountOf(config, 'native_transport_port_ssl'))
  const plain = knownValue(amountOf(config, 'native_transport_port'))
  if (tls !== undefined && plain !== undefined && tls !== plain && isUnencrypted(config, 'client_encryption_options'))
    yield conflict(config, 'tls-port-without-tls', ['native_transport_port_ssl', 'client_encryption_options'])
  const legacy = knownValue(flagOf(config, 'server_encryption_options.legacy_ssl_storage_port_enabled'))
  if (isSince(config.line, '4.0') && legacy === true && isUnencrypted(config, 'server_encryption_options'))
    yield conflict(config, 'legacy-tls-port-without-tls', ['server_encryption_options'])
  if (isSince(config.line, '4.1')) for (const name of blocks) yield* contextFactory(config, name)
  if (isSince(config.line, '4.0')) for (const name of blocks) yield* contextOfTls(config, name)
  if (isSince(config.line, '6.0')) yield* contextOfTls(config, 'jmx_server_options.jmx_encryption_options')
  if (isSince(config.line, '6.0')) for (const name of blocks) yield* clientAuthentication(config, name)
  yield* encryptionAtRest(config, 'transparent_data_encryption_options')
}

/**
 * What the context for TLS is made of at the start, whatever lies in the keystore. Cipher suites, algorithms and types
 * of stores depend on what its Java has.
 */
function* contextOfTls(config: StartConfig, block: string): Iterable<StartRefusal> {
  const at = switchOfTls(config, block)
  if (at === undefined) return
  if (lacksPassword(config, block))
    yield conflict(config, 'tls-without-keystore-password', [`${block}.keystore_password`, at])
  else if (blocks.includes(block)) yield* sharedKeystore(config, block, at)
  yield* unknownProtocols(config, block)
}

function lacksPassword(config: StartConfig, block: string): boolean {
  const isMissing = (key: string) => ['absent', 'null'].includes(stateOf(config, `${block}.${key}`))
  const passwords = ['keystore_password', ...(isSince(config.line, '6.0') ? ['keystore_password_file'] : [])]
  return isSince(config.line, '4.1') && isFileBased(config, block) && passwords.every(isMissing)
}

/**
 * The side that is switched off takes TLS all the same where its keystore exists, and one that the side in use names
 * has to exist. Source: EncryptionOptions.applyConfig.
 */
function* sharedKeystore(config: StartConfig, inUse: string, at: string): Iterable<StartRefusal> {
  const other = blocks.find(block => block !== inUse)!
  const [path, otherPath] = [inUse, other].map(block => knownValue(textOf(config, `${block}.keystore`)))
  if (path === undefined || path !== otherPath || !isFileBased(config, inUse)) return
  if (isSwitchedOff(config, other) && stateOf(config, `${other}.optional`) === 'absent' && lacksPassword(config, other))
    yield conflict(config, 'shared-keystore-without-password', [`${other}.keystore_password`, at])
}

/** Not set and without a default; set to nothing; anything else. */
function stateOf(config: StartConfig, name: string): 'absent' | 'null' | 'other' {
  const fact = loadedValueOf(config, name)
  if (fact.kind === 'absent') return 'absent'
  return fact.kind === 'known' && fact.value === null ? 'null' : 'other'
}

/** The setting that surely switches TLS on, for all connections or for those that ask for it. */
function switchOfTls(config: StartConfig, block: string): string | undefined {
  const optional = `${block}.optional`
  if (isSet(config, optional) && knownValue(flagOf(config, optional)) === true) return optional
  if (block !== 'server_encryption_options')
    return knownValue(flagOf(config, `${block}.enabled`)) === true ? `${block}.enabled` : undefined
  const between = `${block}.internode_encryption`
  return /^(?:all|dc|rack)$/.test(knownValue(textOf(config, between)) ?? '') ? between : undefined
}

/** Its keys are in a keystore with a password, not in PEM texts or wherever a class of the operator's has them. */
function isFileBased(config: StartConfig, block: string): boolean {
  const name = `${block}.ssl_context_factory`
  if (!isSet(config, name)) return loadedValueOf(config, name).kind !== 'unknown'
  const factory = fieldOf(config, name)?.value
  const className = isBean(factory) ? factory.fields.get('class_name')?.value : undefined
  return typeof className === 'string' && /(?:^|\.)DefaultSslContextFactory$/.test(className)
}

/** As Java and OpenSSL call them, in just this spelling. Whether one still speaks SSL depends on how it was built. */
const protocols = ['TLSv1.3', 'TLSv1.2', 'TLSv1.1', 'TLSv1']
const olderProtocols = ['SSLv2Hello', 'SSLv2', 'SSLv3']

function* unknownProtocols(config: StartConfig, block: string): Iterable<StartRefusal> {
  const accepted = knownValue(loadedValueOf(config, `${block}.accepted_protocols`))
  const one = knownValue(textOf(config, `${block}.protocol`))
  const written = [
    ...(Array.isArray(accepted) ? accepted.map(name => ['accepted_protocols', name] as const) : []),
    // `TLS` stands for whatever is usual.
    ...(one === undefined || /^tls$/i.test(one) ? [] : [['protocol', one] as const]),
  ]
  for (const [key, name] of written) {
    if (typeof name !== 'string' || [...protocols, ...olderProtocols].includes(name)) continue
    const wanted = { kind: 'words', words: protocols } as const
    yield refusalOf(config, `${block}.${key}`, { kind: 'bad-value', check: 'protocol', found: name, wanted })
  }
}

function* encryptionAtRest(config: StartConfig, name: string): Iterable<StartRefusal> {
  const isOn = isBean(fieldOf(config, name)?.value) && knownValue(flagOf(config, `${name}.enabled`)) === true
  if (isOn && loadedValueOf(config, `${name}.key_provider`).kind === 'absent')
    yield refusalOf(config, name, { kind: 'missing', check: 'key_provider', settings: [`${name}.key_provider`] })
}

/**
 * TLS is surely off. Where `optional` is not said it depends on whether the keystore file exists: the release's own
 * path is taken to be absent.
 */
function isUnencrypted(config: StartConfig, name: string): boolean {
  if (loadedValueOf(config, name).kind !== 'known') return false
  if (isBefore(config.line, '4.0')) return knownValue(flagOf(config, `${name}.enabled`)) === false
  if (!isSwitchedOff(config, name)) return false
  const optional = isBetween(config.line, '4.0', '4.1')
    ? optionalAsWritten(config, name)
    : flagOf(config, `${name}.optional`)
  if (optional.kind !== 'absent') return knownValue(optional) === false
  const keystore = `${name}.keystore`
  return !isSet(config, keystore) || knownValue(textOf(config, keystore)) === 'conf/.keystore'
}

function isSwitchedOff(config: StartConfig, name: string): boolean {
  if (name === 'server_encryption_options') return knownValue(textOf(config, `${name}.internode_encryption`)) === 'none'
  const enabled = flagOf(config, `${name}.enabled`)
  return enabled.kind === 'absent' || knownValue(enabled) === false
}

/** 4.0 keeps it as a plain boolean: only what the file says counts. */
function optionalAsWritten(config: StartConfig, name: string): Fact<boolean> {
  return isSet(config, `${name}.optional`) ? flagOf(config, `${name}.optional`) : absent
}

const clientAuthWords = ['true', 'false', 'optional', 'required', 'not_required']

/** From 6.0 on `require_client_auth` is a word. */
function* clientAuthentication(config: StartConfig, block: string): Iterable<StartRefusal> {
  const name = `${block}.require_client_auth`
  const word = knownValue(textOf(config, name))
  if (word === undefined || clientAuthWords.includes(word.toLowerCase())) return
  yield refusalOf(config, name, {
    kind: 'bad-value',
    check: 'require_client_auth',
    found: word,
    wanted: { kind: 'words', words: ['true', 'false', 'optional'] },
  })
}

/** Options that must stand in the block itself, not among the parameters of its factory. */
const encryptionKeys = [
  'keystore',
  'keystore_password',
  'outbound_keystore',
  'outbound_keystore_password',
  'truststore',
  'truststore_password',
  'cipher_suites',
  'protocol',
  'accepted_protocols',
  'algorithm',
  'store_type',
  'require_client_auth',
  'require_endpoint_verification',
  'enabled',
  'optional',
]
const encryptionKeys60 = [
  'keystore_password_file',
  'outbound_keystore_password_file',
  'truststore_password_file',
  'max_certificate_validity_period',
  'certificate_validity_warn_threshold',
]

function repeatedKeysOf(line: ReleaseLine): readonly string[] {
  if (isSince(line, '6.0')) return [...encryptionKeys, ...encryptionKeys60]
  return isBetween(line, '4.1', '5.0') ? encryptionKeys.filter(key => !key.startsWith('outbound')) : encryptionKeys
}

const ownFactory =
  /^(?:org\.apache\.cassandra\.security\.)?(?:DefaultSslContextFactory|DisableSslContextFactory|PEMBasedSslContextFactory)$/

function* contextFactory(config: StartConfig, block: string): Iterable<StartRefusal> {
  const name = `${block}.ssl_context_factory`
  const factory = fieldOf(config, name)?.value
  if (!isBean(factory)) return
  const at = placeOf(config, name)
  const parameters = factory.fields.get('parameters')?.value
  const keys = isMap(parameters) ? [...parameters.entries.keys()] : []
  const repeated = keys.find(key => repeatedKeysOf(config.line).includes(key.toLowerCase()))
  if (repeated !== undefined) {
    const settings = [`${name}.parameters.${repeated}`]
    yield { kind: 'conflict', check: 'factory-repeats-option', settings, at, found: repeated }
  }
  const className = factory.fields.get('class_name')?.value ?? null
  const settings = [`${name}.class_name`]
  if (className === null) yield { kind: 'missing', check: 'ssl_context_factory', settings, at }
  else if (typeof className === 'string' && !isForeignClass(className) && !ownFactory.test(className))
    yield {
      kind: 'unknown-class',
      check: 'ssl_context_factory',
      settings,
      at,
      found: className,
      wanted: { kind: 'names', names: ['DefaultSslContextFactory', 'PEMBasedSslContextFactory'] },
    }
}
