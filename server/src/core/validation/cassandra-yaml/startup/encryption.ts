/** Startup validation of client and internode TLS, SSL context factories, and encryption at rest. */
import { isSeriesBefore, isSeriesBetween, isSince } from '../../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import { absent, type Fact, knownValue } from '../../../source/fact.ts'
import type { Span } from '../../../source/span.ts'
import { isLoadedYamlBean, isLoadedYamlMap } from '../load/loaded-value.ts'
import { isThirdPartyClass } from './addresses.ts'
import {
  findStartupField,
  getStartupSettingAmount,
  getStartupSettingFlag,
  getStartupSettingSpan,
  getStartupSettingText,
  getStartupSettingValue,
  isSettingSetInFile,
  type StartupConfig,
} from './startup-config.ts'
import { createSettingConflictError, createStartupError, type StartupError } from './startup-error.ts'

const tlsBlocks = ['client_encryption_options', 'server_encryption_options']

export function* validateEncryptionSettings(config: StartupConfig): Iterable<StartupError> {
  const tlsPort = knownValue(getStartupSettingAmount(config, 'native_transport_port_ssl'))
  const plainPort = knownValue(getStartupSettingAmount(config, 'native_transport_port'))
  if (
    tlsPort !== undefined &&
    plainPort !== undefined &&
    tlsPort !== plainPort &&
    isUnencrypted(config, 'client_encryption_options')
  )
    yield createSettingConflictError(config, 'tls-port-without-tls', [
      'native_transport_port_ssl',
      'client_encryption_options',
    ])
  const legacyPortEnabled = knownValue(
    getStartupSettingFlag(config, 'server_encryption_options.legacy_ssl_storage_port_enabled'),
  )
  if (isSince(config.series, '4.0') && legacyPortEnabled === true && isUnencrypted(config, 'server_encryption_options'))
    yield createSettingConflictError(config, 'legacy-tls-port-without-tls', ['server_encryption_options'])
  if (isSince(config.series, '4.1')) for (const name of tlsBlocks) yield* validateContextFactory(config, name)
  if (isSince(config.series, '4.0')) for (const name of tlsBlocks) yield* validateSslContext(config, name)
  if (isSince(config.series, '6.0')) yield* validateSslContext(config, 'jmx_server_options.jmx_encryption_options')
  if (isSince(config.series, '6.0')) for (const name of tlsBlocks) yield* validateClientAuth(config, name)
  yield* validateEncryptionAtRest(config, 'transparent_data_encryption_options')
}

/**
 * Validates the settings that the SSL context is built from at startup, regardless of the keystore's contents. Cipher
 * suites, algorithms and store types are not checked, because they depend on the Java runtime.
 */
function* validateSslContext(config: StartupConfig, block: string): Iterable<StartupError> {
  const enabledBy = findTlsSwitch(config, block)
  if (enabledBy === undefined) return
  if (lacksPassword(config, block))
    yield createSettingConflictError(config, 'tls-without-keystore-password', [`${block}.keystore_password`, enabledBy])
  else if (tlsBlocks.includes(block)) yield* validateSharedKeystore(config, block, enabledBy)
  yield* validateProtocols(config, block)
}

function lacksPassword(config: StartupConfig, block: string, store: 'keystore' | 'truststore' = 'keystore'): boolean {
  const isMissing = (key: string) => ['absent', 'null'].includes(getPresence(config, `${block}.${key}`))
  const passwords = [`${store}_password`, ...(isSince(config.series, '6.0') ? [`${store}_password_file`] : [])]
  return isSince(config.series, '4.1') && isFileBased(config, block) && passwords.every(isMissing)
}

interface TlsStore {
  /** Undefined if it is unknown. */
  readonly path: string | undefined
  /** The keystore has the default path, or the truststore is not set. */
  readonly isDefault: boolean
}

/** The files that a node opens for one kind of connection. */
export interface TlsStores {
  readonly block: string
  readonly keystore: TlsStore
  /** Undefined unless the node verifies certificates. `span` is its path, or else the setting that needs it. */
  readonly truststore: (TlsStore & { readonly span: Span; readonly mayNeedPassword: boolean }) | undefined
}

/** Lists the stores of each block that is known to use TLS with files. Source: DatabaseDescriptor.applySslContext. */
export function listTlsStores(config: StartupConfig): readonly TlsStores[] {
  return tlsBlocks.flatMap(block => {
    const enabledBy = findTlsSwitch(config, block)
    if (enabledBy === undefined || (isSince(config.series, '4.1') && !isFileBased(config, block))) return []
    const getText = (key: string) => knownValue(getStartupSettingText(config, `${block}.${key}`))
    const isUnset = (key: string) => getText(key) !== undefined && !isSettingSetInFile(config, `${block}.${key}`)

    // A node always verifies the nodes that it connects to.
    const clientAuth = String(knownValue(getStartupSettingValue(config, `${block}.require_client_auth`)))
    const verifiesClients = ['true', 'required', 'optional'].includes(clientAuth.toLowerCase())
    const neededBy =
      block === 'server_encryption_options' ? enabledBy : verifiesClients && `${block}.require_client_auth`

    // The default type JKS also opens a PKCS12 file, so it shows nothing.
    const mayBePkcs12 = isUnset('store_type') || getText('store_type')?.toUpperCase() === 'PKCS12'
    return {
      block,
      keystore: { path: getText('keystore'), isDefault: getText('keystore') === 'conf/.keystore' },
      truststore: neededBy
        ? {
            path: getText('truststore'),
            isDefault: isUnset('truststore'),
            span: getStartupSettingSpan(config, `${block}.truststore`, neededBy),
            mayNeedPassword: mayBePkcs12 && lacksPassword(config, block, 'truststore'),
          }
        : undefined,
    }
  })
}

/**
 * Checks for a keystore that the enabled and the disabled block share. A disabled block still accepts TLS if its
 * keystore exists, and the keystore of the enabled block must exist. Source: EncryptionOptions.applyConfig.
 */
function* validateSharedKeystore(
  config: StartupConfig,
  activeBlock: string,
  enabledBy: string,
): Iterable<StartupError> {
  const otherBlock = tlsBlocks.find(block => block !== activeBlock)!
  const [path, otherPath] = [activeBlock, otherBlock].map(block =>
    knownValue(getStartupSettingText(config, `${block}.keystore`)),
  )
  if (path === undefined || path !== otherPath || !isFileBased(config, activeBlock)) return
  if (
    isTlsDisabled(config, otherBlock) &&
    getPresence(config, `${otherBlock}.optional`) === 'absent' &&
    lacksPassword(config, otherBlock)
  )
    yield createSettingConflictError(config, 'shared-keystore-without-password', [
      `${otherBlock}.keystore_password`,
      enabledBy,
    ])
}

/**
 * Returns `absent` for a setting that is unset and has no default, `null` for an empty value, and `other` otherwise.
 */
function getPresence(config: StartupConfig, name: string): 'absent' | 'null' | 'other' {
  const fact = getStartupSettingValue(config, name)
  if (fact.kind === 'absent') return 'absent'
  return fact.kind === 'known' && fact.value === null ? 'null' : 'other'
}

/** Finds the setting that is known to enable TLS, either for all connections or for those that request it. */
function findTlsSwitch(config: StartupConfig, block: string): string | undefined {
  const optional = `${block}.optional`
  if (isSettingSetInFile(config, optional) && knownValue(getStartupSettingFlag(config, optional)) === true)
    return optional
  if (block !== 'server_encryption_options')
    return knownValue(getStartupSettingFlag(config, `${block}.enabled`)) === true ? `${block}.enabled` : undefined
  const internode = `${block}.internode_encryption`
  return /^(?:all|dc|rack)$/.test(knownValue(getStartupSettingText(config, internode)) ?? '') ? internode : undefined
}

/**
 * Checks whether the keys are in a password-protected keystore, rather than in PEM text or supplied by a custom
 * factory.
 */
function isFileBased(config: StartupConfig, block: string): boolean {
  const name = `${block}.ssl_context_factory`
  if (!isSettingSetInFile(config, name)) return getStartupSettingValue(config, name).kind !== 'unknown'
  const factory = findStartupField(config, name)?.value
  const className = isLoadedYamlBean(factory) ? factory.fields.get('class_name')?.value : undefined
  return typeof className === 'string' && /(?:^|\.)DefaultSslContextFactory$/.test(className)
}

/** The exact protocol names that Java and OpenSSL accept. Support for the SSL protocols depends on the build. */
const tlsProtocols = ['TLSv1.3', 'TLSv1.2', 'TLSv1.1', 'TLSv1']
const sslProtocols = ['SSLv2Hello', 'SSLv2', 'SSLv3']

function* validateProtocols(config: StartupConfig, block: string): Iterable<StartupError> {
  const accepted = knownValue(getStartupSettingValue(config, `${block}.accepted_protocols`))
  const protocol = knownValue(getStartupSettingText(config, `${block}.protocol`))
  const configured = [
    ...(Array.isArray(accepted) ? accepted.map(name => ['accepted_protocols', name] as const) : []),
    // `TLS` selects the default protocols.
    ...(protocol === undefined || /^tls$/i.test(protocol) ? [] : [['protocol', protocol] as const]),
  ]
  for (const [key, name] of configured) {
    if (typeof name !== 'string' || [...tlsProtocols, ...sslProtocols].includes(name)) continue
    const expected = { kind: 'words', words: tlsProtocols } as const
    yield createStartupError(config, `${block}.${key}`, {
      kind: 'bad-value',
      check: 'protocol',
      actual: name,
      expected,
    })
  }
}

function* validateEncryptionAtRest(config: StartupConfig, name: string): Iterable<StartupError> {
  const isEnabled =
    isLoadedYamlBean(findStartupField(config, name)?.value) &&
    knownValue(getStartupSettingFlag(config, `${name}.enabled`)) === true
  if (isEnabled && getStartupSettingValue(config, `${name}.key_provider`).kind === 'absent')
    yield createStartupError(config, name, {
      kind: 'missing',
      check: 'key_provider',
      settings: [`${name}.key_provider`],
    })
}

/**
 * Checks whether TLS is known to be disabled. If `optional` is unset, the result depends on whether the keystore file
 * exists. The default keystore path is assumed not to exist.
 */
function isUnencrypted(config: StartupConfig, name: string): boolean {
  if (getStartupSettingValue(config, name).kind !== 'known') return false
  if (isSeriesBefore(config.series, '4.0'))
    return knownValue(getStartupSettingFlag(config, `${name}.enabled`)) === false
  if (!isTlsDisabled(config, name)) return false
  const optional = isSeriesBetween(config.series, '4.0', '4.1')
    ? getExplicitOptional(config, name)
    : getStartupSettingFlag(config, `${name}.optional`)
  if (optional.kind !== 'absent') return knownValue(optional) === false
  const keystore = `${name}.keystore`
  return (
    !isSettingSetInFile(config, keystore) || knownValue(getStartupSettingText(config, keystore)) === 'conf/.keystore'
  )
}

function isTlsDisabled(config: StartupConfig, name: string): boolean {
  if (name === 'server_encryption_options')
    return knownValue(getStartupSettingText(config, `${name}.internode_encryption`)) === 'none'
  const enabled = getStartupSettingFlag(config, `${name}.enabled`)
  return enabled.kind === 'absent' || knownValue(enabled) === false
}

/** Returns `optional` only if the file sets it, because 4.0 stores it as a plain boolean. */
function getExplicitOptional(config: StartupConfig, name: string): Fact<boolean> {
  return isSettingSetInFile(config, `${name}.optional`) ? getStartupSettingFlag(config, `${name}.optional`) : absent
}

const clientAuthValues = ['true', 'false', 'optional', 'required', 'not_required']

/** Validates `require_client_auth`, which is a string from 6.0. */
function* validateClientAuth(config: StartupConfig, block: string): Iterable<StartupError> {
  const name = `${block}.require_client_auth`
  const value = knownValue(getStartupSettingText(config, name))
  if (value === undefined || clientAuthValues.includes(value.toLowerCase())) return
  yield createStartupError(config, name, {
    kind: 'bad-value',
    check: 'require_client_auth',
    actual: value,
    expected: { kind: 'words', words: ['true', 'false', 'optional'] },
  })
}

/** Options that must be set in the encryption block itself, not in the parameters of its factory. */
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
const encryptionKeysSince60 = [
  'keystore_password_file',
  'outbound_keystore_password_file',
  'truststore_password_file',
  'max_certificate_validity_period',
  'certificate_validity_warn_threshold',
]

function listReservedKeys(series: VersionSeries): readonly string[] {
  if (isSince(series, '6.0')) return [...encryptionKeys, ...encryptionKeysSince60]
  return isSeriesBetween(series, '4.1', '5.0')
    ? encryptionKeys.filter(key => !key.startsWith('outbound'))
    : encryptionKeys
}

const bundledFactoryPattern =
  /^(?:org\.apache\.cassandra\.security\.)?(?:DefaultSslContextFactory|DisableSslContextFactory|PEMBasedSslContextFactory)$/

function* validateContextFactory(config: StartupConfig, block: string): Iterable<StartupError> {
  const name = `${block}.ssl_context_factory`
  const factory = findStartupField(config, name)?.value
  if (!isLoadedYamlBean(factory)) return
  const span = getStartupSettingSpan(config, name)
  const parameters = factory.fields.get('parameters')?.value
  const keys = isLoadedYamlMap(parameters) ? [...parameters.entries.keys()] : []
  const reservedKey = keys.find(key => listReservedKeys(config.series).includes(key.toLowerCase()))
  if (reservedKey !== undefined) {
    const settings = [`${name}.parameters.${reservedKey}`]
    yield { kind: 'conflict', check: 'factory-repeats-option', settings, span, actual: reservedKey }
  }
  const className = factory.fields.get('class_name')?.value ?? null
  const settings = [`${name}.class_name`]
  if (className === null) yield { kind: 'missing', check: 'ssl_context_factory', settings, span }
  else if (typeof className === 'string' && !isThirdPartyClass(className) && !bundledFactoryPattern.test(className))
    yield {
      kind: 'unknown-class',
      check: 'ssl_context_factory',
      settings,
      span,
      actual: className,
      expected: { kind: 'names', names: ['DefaultSslContextFactory', 'PEMBasedSslContextFactory'] },
    }
}
