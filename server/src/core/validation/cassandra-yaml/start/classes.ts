/**
 * Classes that the start constructs by name: bundled ones by their simple name or package, and what they demand of
 * other settings.
 */

import { classesOf, classSetting, takesBareName } from '../../../catalog/bundled-classes.ts'
import { isBefore, isSince, linesBefore } from '../../../catalog/release.ts'
import { catalogueOf } from '../../../catalog/settings-catalogue.ts'
import { absent, type Fact, known, knownValue, unknown } from '../../../source/fact.ts'
import { isBean, isMap, type LoadedValue, unknownValue } from '../load/loaded-value.ts'
import { simpleClassName } from '../setting/as-written.ts'
import { isForeignClass } from './addresses.ts'
import { amountOf, flagOf, loadedValueOf, nameOf, placeOf, type StartConfig, textOf } from './start-config.ts'
import { conflict, refusalOf, type StartRefusal } from './start-refusal.ts'

/** Settings whose class the start makes by its name, in the order in which it does. */
const settingsWithClass = [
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

/** From 6.0 on these stand in for the snitch; beside a snitch they are not looked at. */
const insteadOfSnitch: ReadonlySet<string> = new Set([
  'initial_location_provider',
  'node_proximity',
  'addresses_config',
])

/** The class that a setting names: the text itself, or `class_name` of its block. */
export function classNameOf(config: StartConfig, setting: string): Fact<string> {
  const found = loadedValueOf(config, setting)
  if (found.kind !== 'known' || typeof found.value === 'string') return found as Fact<string>
  const name = isBean(found.value) ? found.value.fields.get('class_name')?.value : unknownValue
  if (name === undefined || name === null) return absent
  return typeof name === 'string' ? known(name, found.span) : unknown(`${setting} names no class`, found.span)
}

export function* classRefusals(config: StartConfig): Iterable<StartRefusal> {
  for (const setting of settingsWithClass) {
    if (insteadOfSnitch.has(setting) && loadedValueOf(config, 'endpoint_snitch').kind !== 'absent') continue
    const name = knownValue(classNameOf(config, setting))
    if (name === undefined || isForeignClass(name)) continue
    const kind = classSetting(setting)!
    const bundled = classesOf(config.line, kind)
    const isBare = takesBareName(config.line, kind)
    if (isBundled(bundled, name, kind.package, isBare)) continue
    yield refusalOf(config, setting, {
      kind: 'unknown-class',
      check: setting,
      settings: [nameOf(config, setting)],
      at: placeOf(config, `${setting}.class_name`, setting),
      found: name,
      wanted: { kind: 'names', names: bundled.map(simple => (isBare ? simple : kind.package + simple)) },
    })
  }
  if (isBefore(config.line, '4.0')) {
    yield* backPressure(config)
    yield* requestScheduler(config)
  }
}

function isBundled(bundled: readonly string[], name: string, packageName: string, isBare: boolean): boolean {
  if (name.startsWith(packageName)) return bundled.includes(name.slice(packageName.length))
  return isBare && bundled.includes(name)
}

const ownBackPressure = 'org.apache.cassandra.net.RateBasedBackPressure'

function* backPressure(config: StartConfig): Iterable<StartRefusal> {
  const setting = 'back_pressure_strategy'
  const value = knownValue(loadedValueOf(config, setting))
  const name = classNameOf(config, setting)
  if (name.kind === 'absent' && isBean(value))
    yield refusalOf(config, setting, {
      kind: 'missing',
      check: `${setting}.class_name`,
      settings: [`${setting}.class_name`],
    })
  if (name.kind === 'known' && name.value !== ownBackPressure) {
    if (!isForeignClass(name.value))
      yield refusalOf(config, setting, {
        kind: 'unknown-class',
        check: setting,
        found: name.value,
        wanted: { kind: 'names', names: [ownBackPressure] },
      })
    return
  }
  const timeout = knownValue(amountOf(config, 'write_request_timeout'))
  if (timeout !== undefined && timeout < 10)
    yield refusalOf(config, 'write_request_timeout', {
      kind: 'out-of-range',
      check: 'write_request_timeout',
      settings: [nameOf(config, 'write_request_timeout')],
      found: String(timeout),
      wanted: {
        kind: 'range',
        range: { setting: 'write_request_timeout', lines: linesBefore('4.0'), least: 10, unit: 'ms' },
      },
      nearest: '10',
    })
  if (!isBean(value)) return
  const parameters = value.fields.get('parameters')?.value ?? null
  if (holdsUnknown(parameters) || takesBackPressure(parameters)) return
  const wanted = { kind: 'form', form: 'back-pressure' } as const
  yield refusalOf(config, setting, { kind: 'bad-value', check: setting, wanted })
}

/** A placeholder may fill in whatever is wanted. */
function holdsUnknown(parameters: LoadedValue): boolean {
  return parameters === unknownValue || (isMap(parameters) && [...parameters.entries.values()].includes(unknownValue))
}

function takesBackPressure(parameters: LoadedValue): boolean {
  if (!isMap(parameters) || parameters.entries.size !== 3) return false
  const textOfParameter = (key: string, otherwise: string) =>
    parameters.entries.has(key) ? String(parameters.entries.get(key)) : otherwise
  const ratio = Number(textOfParameter('high_ratio', 'NaN'))
  const flow = textOfParameter('flow', '').trim().toUpperCase()
  const hasFactor = /^\s*\+?[1-9]\d*\s*$/.test(textOfParameter('factor', ''))
  return ratio > 0 && ratio <= 1 && hasFactor && (flow === 'FAST' || flow === 'SLOW')
}

const ownSchedulers = [
  'org.apache.cassandra.scheduler.NoScheduler',
  'org.apache.cassandra.scheduler.RoundRobinScheduler',
]

function* requestScheduler(config: StartConfig): Iterable<StartRefusal> {
  const name = knownValue(textOf(config, 'request_scheduler'))
  if (name === undefined || isForeignClass(name) || ownSchedulers.includes(name)) return
  yield refusalOf(config, 'request_scheduler', {
    kind: 'unknown-class',
    check: 'request_scheduler',
    found: name,
    wanted: { kind: 'names', names: ownSchedulers },
  })
}

/** Authenticators that let everybody in, and authorizers that enforce nothing. */
const permissive = new Set([
  'AllowAllAuthenticator',
  'AllowAllAuthorizer',
  'AllowAllNetworkAuthorizer',
  'AllowAllCIDRAuthorizer',
  'AllowAllInternodeAuthenticator',
])

export function* authenticationRefusals(config: StartConfig): Iterable<StartRefusal> {
  const authenticator = classNameOf(config, 'authenticator')
  if (authenticator.kind === 'unknown') return
  const name = simpleClassName(knownValue(authenticator) ?? 'AllowAllAuthenticator')
  if (name === 'AllowAllAuthenticator')
    for (const setting of ['authorizer', 'network_authorizer', 'cidr_authorizer']) {
      const authorizer = knownValue(classNameOf(config, setting))
      if (authorizer === undefined || isForeignClass(authorizer)) continue
      const found = simpleClassName(authorizer)
      if (permissive.has(found) || !bundledNames(config).has(found)) continue
      yield conflict(config, 'authorizer-without-login', [setting, 'authenticator'], { found })
    }
  const roles = knownValue(classNameOf(config, 'role_manager'))
  const wantsRoles = /^(?:Password|MutualTlsWithPasswordFallback)Authenticator$/.test(name)
  if (wantsRoles && roles !== undefined && isForeignClass(roles))
    yield conflict(config, 'password-without-role-manager', ['role_manager', 'authenticator'], { found: roles })
  if (isBefore(config.line, '5.0')) return
  yield* mutualTls(config, name)
  const between = simpleClassName(knownValue(classNameOf(config, 'internode_authenticator')) ?? '')
  if (between === 'MutualTlsInternodeAuthenticator') yield* missingValidator(config, 'internode_authenticator')
}

/** Who checks certificates needs a class that reads identities from them. */
function* missingValidator(config: StartConfig, setting: string): Iterable<StartRefusal> {
  const value = knownValue(loadedValueOf(config, setting))
  const parameters = isBean(value) ? value.fields.get('parameters')?.value : null
  if (parameters === unknownValue) return
  const validator = isMap(parameters) ? parameters.entries.get('validator_class_name') : undefined
  if (validator === undefined || validator === '')
    yield refusalOf(config, setting, {
      kind: 'missing',
      check: 'validator_class_name',
      settings: [`${setting}.parameters.validator_class_name`],
    })
}

function bundledNames(config: StartConfig): ReadonlySet<string> {
  return new Set(
    ['IAuthorizer', 'INetworkAuthorizer', 'ICIDRAuthorizer'].flatMap(
      role => catalogueOf(config.line).bundled[role] ?? [],
    ),
  )
}

function* mutualTls(config: StartConfig, name: string): Iterable<StartRefusal> {
  if (!/^MutualTls(?:WithPasswordFallback)?Authenticator$/.test(name)) return
  const [missing] = missingValidator(config, 'authenticator')
  if (missing) {
    yield missing
    return
  }
  const enabled = flagOf(config, 'client_encryption_options.enabled')
  const required = loadedValueOf(config, 'client_encryption_options.require_client_auth')
  if (enabled.kind === 'unknown' || required.kind === 'unknown') return
  const word = String(knownValue(required)).toLowerCase()
  const demands = word === 'true' || (isSince(config.line, '6.0') && word === 'optional')
  if (knownValue(enabled) !== true || !demands)
    yield conflict(config, 'mutual-tls-without-tls', ['authenticator', 'client_encryption_options'])
}
