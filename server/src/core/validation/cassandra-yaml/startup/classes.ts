/**
 * Startup validation of the classes that Cassandra instantiates by name. Checks the simple or qualified names of
 * bundled classes, and what those classes require of other settings.
 */

import {
  acceptsSimpleClassName,
  findClassSettingSpec,
  listBundledClasses,
  toSimpleClassName,
} from '../../../catalog/bundled-classes.ts'
import { isSeriesBefore, isSince, listSeriesBefore } from '../../../catalog/cassandra-version.ts'
import { getSettingsCatalog } from '../../../catalog/settings-catalog.ts'
import { absent, type Fact, known, knownValue, unknown } from '../../../source/fact.ts'
import { isLoadedYamlBean, isLoadedYamlMap, type LoadedSettingValue, unknownLoadedValue } from '../load/loaded-value.ts'
import { isThirdPartyClass } from './addresses.ts'
import {
  getStartupSettingAmount,
  getStartupSettingFlag,
  getStartupSettingName,
  getStartupSettingSpan,
  getStartupSettingText,
  getStartupSettingValue,
  type StartupConfig,
} from './startup-config.ts'
import { createSettingConflictError, createStartupError, type StartupError } from './startup-error.ts'

/** Settings that name a class to instantiate at startup, in the order of instantiation. */
const classSettings = [
  'partitioner',
  'endpoint_snitch',
  'initial_location_provider',
  'node_proximity',
  'addresses_config',
  'authenticator',
  'authorizer',
  'role_manager',
  'network_authorizer',
  'cidr_authorizer',
  'internode_authenticator',
  'crypto_provider',
] as const

/** From 6.0 these settings replace the snitch. Cassandra ignores them if a snitch is set. */
const snitchReplacements: ReadonlySet<string> = new Set([
  'initial_location_provider',
  'node_proximity',
  'addresses_config',
])

/** Returns the class that a setting names, either as a string or as `class_name` in its block. */
export function getSettingClassName(config: StartupConfig, setting: string): Fact<string> {
  const fact = getStartupSettingValue(config, setting)
  if (fact.kind !== 'known' || typeof fact.value === 'string') return fact as Fact<string>
  const name = isLoadedYamlBean(fact.value) ? fact.value.fields.get('class_name')?.value : unknownLoadedValue
  if (name === undefined || name === null) return absent
  return typeof name === 'string' ? known(name, fact.span) : unknown(`${setting} does not name a class`, fact.span)
}

export function* validateClassSettings(config: StartupConfig): Iterable<StartupError> {
  for (const setting of classSettings) {
    if (snitchReplacements.has(setting) && getStartupSettingValue(config, 'endpoint_snitch').kind !== 'absent') continue
    const name = knownValue(getSettingClassName(config, setting))
    if (name === undefined || isThirdPartyClass(name)) continue
    const kind = findClassSettingSpec(setting)!
    const bundled = listBundledClasses(config.series, kind)
    const allowsSimpleName = acceptsSimpleClassName(config.series, kind)
    if (isBundled(bundled, name, kind.package, allowsSimpleName)) continue
    yield createStartupError(config, setting, {
      kind: 'unknown-class',
      check: setting,
      settings: [getStartupSettingName(config, setting)],
      span: getStartupSettingSpan(config, `${setting}.class_name`, setting),
      actual: name,
      expected: {
        kind: 'names',
        names: bundled.map(simpleName => (allowsSimpleName ? simpleName : kind.package + simpleName)),
      },
    })
  }
  if (isSeriesBefore(config.series, '4.0')) {
    yield* validateBackPressure(config)
    yield* validateRequestScheduler(config)
  }
}

function isBundled(bundled: readonly string[], name: string, packageName: string, allowsSimpleName: boolean): boolean {
  if (name.startsWith(packageName)) return bundled.includes(name.slice(packageName.length))
  return allowsSimpleName && bundled.includes(name)
}

const bundledBackPressure = 'org.apache.cassandra.net.RateBasedBackPressure'

function* validateBackPressure(config: StartupConfig): Iterable<StartupError> {
  const setting = 'back_pressure_strategy'
  const value = knownValue(getStartupSettingValue(config, setting))
  const name = getSettingClassName(config, setting)
  if (name.kind === 'absent' && isLoadedYamlBean(value))
    yield createStartupError(config, setting, {
      kind: 'missing',
      check: `${setting}.class_name`,
      settings: [`${setting}.class_name`],
    })

  if (name.kind === 'known' && name.value !== bundledBackPressure) {
    if (!isThirdPartyClass(name.value))
      yield createStartupError(config, setting, {
        kind: 'unknown-class',
        check: setting,
        actual: name.value,
        expected: { kind: 'names', names: [bundledBackPressure] },
      })
    return
  }

  const timeout = knownValue(getStartupSettingAmount(config, 'write_request_timeout'))
  if (timeout !== undefined && timeout < 10)
    yield createStartupError(config, 'write_request_timeout', {
      kind: 'out-of-range',
      check: 'write_request_timeout',
      settings: [getStartupSettingName(config, 'write_request_timeout')],
      actual: String(timeout),
      expected: {
        kind: 'range',
        range: { setting: 'write_request_timeout', series: listSeriesBefore('4.0'), min: 10, unit: 'ms' },
      },
      nearest: '10',
    })

  if (!isLoadedYamlBean(value)) return
  const parameters = value.fields.get('parameters')?.value ?? null
  if (hasPlaceholder(parameters) || isValidBackPressure(parameters)) return
  const expected = { kind: 'form', format: 'back-pressure' } as const
  yield createStartupError(config, setting, { kind: 'bad-value', check: setting, expected })
}

/** Checks for a placeholder, which could expand to any valid value. */
function hasPlaceholder(parameters: LoadedSettingValue): boolean {
  return (
    parameters === unknownLoadedValue ||
    (isLoadedYamlMap(parameters) && [...parameters.entries.values()].includes(unknownLoadedValue))
  )
}

function isValidBackPressure(parameters: LoadedSettingValue): boolean {
  if (!isLoadedYamlMap(parameters) || parameters.entries.size !== 3) return false
  const getParameterText = (key: string, fallback: string) =>
    parameters.entries.has(key) ? String(parameters.entries.get(key)) : fallback
  const ratio = Number(getParameterText('high_ratio', 'NaN'))
  const flow = getParameterText('flow', '').trim().toUpperCase()
  const hasFactor = /^\s*\+?[1-9]\d*\s*$/.test(getParameterText('factor', ''))
  return ratio > 0 && ratio <= 1 && hasFactor && (flow === 'FAST' || flow === 'SLOW')
}

const bundledSchedulers = [
  'org.apache.cassandra.scheduler.NoScheduler',
  'org.apache.cassandra.scheduler.RoundRobinScheduler',
]

function* validateRequestScheduler(config: StartupConfig): Iterable<StartupError> {
  const name = knownValue(getStartupSettingText(config, 'request_scheduler'))
  if (name === undefined || isThirdPartyClass(name) || bundledSchedulers.includes(name)) return
  yield createStartupError(config, 'request_scheduler', {
    kind: 'unknown-class',
    check: 'request_scheduler',
    actual: name,
    expected: { kind: 'names', names: bundledSchedulers },
  })
}

/** Authenticators that accept every connection, and authorizers that enforce nothing. */
const allowAllClasses = new Set([
  'AllowAllAuthenticator',
  'AllowAllAuthorizer',
  'AllowAllNetworkAuthorizer',
  'AllowAllCIDRAuthorizer',
  'AllowAllInternodeAuthenticator',
])

export function* validateAuthentication(config: StartupConfig): Iterable<StartupError> {
  const authenticator = getSettingClassName(config, 'authenticator')
  if (authenticator.kind === 'unknown') return
  const name = toSimpleClassName(knownValue(authenticator) ?? 'AllowAllAuthenticator')
  if (name === 'AllowAllAuthenticator')
    for (const setting of ['authorizer', 'network_authorizer', 'cidr_authorizer']) {
      const authorizer = knownValue(getSettingClassName(config, setting))
      if (authorizer === undefined || isThirdPartyClass(authorizer)) continue
      const actual = toSimpleClassName(authorizer)
      if (allowAllClasses.has(actual) || !listBundledAuthorizers(config).has(actual)) continue
      yield createSettingConflictError(config, 'authorizer-without-login', [setting, 'authenticator'], { actual })
    }
  const roleManager = knownValue(getSettingClassName(config, 'role_manager'))
  const needsRoleManager = /^(?:Password|MutualTlsWithPasswordFallback)Authenticator$/.test(name)
  if (needsRoleManager && roleManager !== undefined && isThirdPartyClass(roleManager))
    yield createSettingConflictError(config, 'password-without-role-manager', ['role_manager', 'authenticator'], {
      actual: roleManager,
    })
  if (isSeriesBefore(config.series, '5.0')) return
  yield* validateMutualTls(config, name)
  const internodeAuthenticator = toSimpleClassName(
    knownValue(getSettingClassName(config, 'internode_authenticator')) ?? '',
  )
  if (internodeAuthenticator === 'MutualTlsInternodeAuthenticator')
    yield* validateCertificateValidator(config, 'internode_authenticator')
}

/** Checks that a certificate-based authenticator has a validator class, which reads identities from certificates. */
function* validateCertificateValidator(config: StartupConfig, setting: string): Iterable<StartupError> {
  const value = knownValue(getStartupSettingValue(config, setting))
  const parameters = isLoadedYamlBean(value) ? value.fields.get('parameters')?.value : null
  if (parameters === unknownLoadedValue) return
  const validator = isLoadedYamlMap(parameters) ? parameters.entries.get('validator_class_name') : undefined
  if (validator === undefined || validator === '')
    yield createStartupError(config, setting, {
      kind: 'missing',
      check: 'validator_class_name',
      settings: [`${setting}.parameters.validator_class_name`],
    })
}

function listBundledAuthorizers(config: StartupConfig): ReadonlySet<string> {
  return new Set(
    ['IAuthorizer', 'INetworkAuthorizer', 'ICIDRAuthorizer'].flatMap(
      interfaceName => getSettingsCatalog(config.series).bundled[interfaceName] ?? [],
    ),
  )
}

function* validateMutualTls(config: StartupConfig, name: string): Iterable<StartupError> {
  if (!/^MutualTls(?:WithPasswordFallback)?Authenticator$/.test(name)) return
  const [validatorError] = validateCertificateValidator(config, 'authenticator')
  if (validatorError) {
    yield validatorError
    return
  }
  const enabled = getStartupSettingFlag(config, 'client_encryption_options.enabled')
  const required = getStartupSettingValue(config, 'client_encryption_options.require_client_auth')
  if (enabled.kind === 'unknown' || required.kind === 'unknown') return
  const clientAuth = String(knownValue(required)).toLowerCase()
  const requestsCertificate = clientAuth === 'true' || (isSince(config.series, '6.0') && clientAuth === 'optional')
  if (knownValue(enabled) !== true || !requestsCertificate)
    yield createSettingConflictError(config, 'mutual-tls-without-tls', ['authenticator', 'client_encryption_options'])
}
