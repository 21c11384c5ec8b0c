/** Reads the settings of a client from a resolved `datastax-java-driver` section, as the driver converts them. */

import { type ConsistencyLevel, isConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { absent, known, knownValue, unknown } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import { parseJavaInteger } from '../../strings/java-number.ts'
import { driverConfigRoot } from '../../syntax/client-config.ts'
import { toStoredName } from '../../syntax/cql/name-parser.ts'
import type {
  Client,
  ClientSetting,
  ContactPoint,
  ExecutionProfile,
  InvalidClientValue,
  KnownSetting,
  LoadBalancing,
  SkippedSetting,
} from '../client/client.ts'
import { type ConfigString, type ConfigValue, getConfigValue, withFallback } from './config-value.ts'
import type { HoconAssignment } from './hocon-assignments.ts'

export const driverOptions = {
  contactPoints: 'basic.contact-points',
  keyspace: 'basic.session-keyspace',
  consistency: 'basic.request.consistency',
  serialConsistency: 'basic.request.serial-consistency',
  timeout: 'basic.request.timeout',
  policy: 'basic.load-balancing-policy.class',
  localDatacenter: 'basic.load-balancing-policy.local-datacenter',
  maxRemoteNodes: 'advanced.load-balancing-policy.dc-failover.max-nodes-per-remote-dc',
  allowsLocalLevels: 'advanced.load-balancing-policy.dc-failover.allow-for-local-consistency-levels',
  preferredRemoteDcs: 'advanced.load-balancing-policy.dc-failover.preferred-remote-dcs',
  tls: 'advanced.ssl-engine-factory.class',
  authProvider: 'advanced.auth-provider.class',
  username: 'advanced.auth-provider.username',
} as const

export const heartbeatOptions = {
  interval: 'advanced.heartbeat.interval',
  timeout: 'advanced.heartbeat.timeout',
  defaultTimeout: 'advanced.connection.init-query-timeout',
} as const

export const assignDriverOption = (option: string, value: ConfigValue): HoconAssignment => ({
  path: [driverConfigRoot, ...option.split('.')],
  value,
})

/** The modeled part of the driver's reference.conf. */
export const driverDefaults: readonly HoconAssignment[] = Object.entries({
  [driverOptions.consistency]: 'LOCAL_ONE',
  [driverOptions.serialConsistency]: 'SERIAL',
  [driverOptions.timeout]: '2 seconds',
  [driverOptions.policy]: 'DefaultLoadBalancingPolicy',
  [driverOptions.maxRemoteNodes]: '0',
  [driverOptions.allowsLocalLevels]: 'false',
}).map(([option, text]) => assignDriverOption(option, { kind: 'string', text, span: undefined }))

export const driverLevels = 'ANY ONE TWO THREE QUORUM ALL LOCAL_ONE LOCAL_QUORUM EACH_QUORUM SERIAL LOCAL_SERIAL'.split(
  ' ',
)

/** Collects what the conversions cannot turn into a known setting. */
export interface SettingProblems {
  readonly invalidValues: InvalidClientValue[]
  readonly skipped: SkippedSetting[]
}

interface ValueType<T> {
  readonly expected: string
  readonly parse: (text: string) => T | undefined
  readonly suggest?: (text: string) => string | undefined
}

const stringType: ValueType<string> = { expected: 'a string', parse: text => text }
const levelType: ValueType<ConsistencyLevel> = {
  expected: 'a consistency level',
  parse: text => (driverLevels.includes(text) && isConsistencyLevel(text) ? text : undefined),
  suggest: text => findClosestName(text.toUpperCase(), driverLevels),
}
const integerType: ValueType<number> = {
  expected: 'a number',
  parse: text => (/^[-+]?\d{1,9}(?:\.\d{0,9})?$/.test(text.trim()) ? Math.trunc(Number(text)) : undefined),
}
const booleanType: ValueType<boolean> = {
  expected: '`true` or `false`',
  parse: text => (/^(?:true|yes|on|false|no|off)$/.test(text) ? /^(?:true|yes|on)$/.test(text) : undefined),
}

const millisByUnit: ReadonlyMap<string, number> = new Map(
  Object.entries({
    'ns nano nanos nanosecond nanoseconds': 1e-6,
    'us micro micros microsecond microseconds': 1e-3,
    ' ms milli millis millisecond milliseconds': 1,
    's second seconds': 1000,
    'm minute minutes': 60_000,
    'h hour hours': 3_600_000,
    'd day days': 86_400_000,
  }).flatMap(([units, millis]) => units.split(' ').map(unit => [unit, millis] as const)),
)
const durationType: ValueType<number> = {
  expected: 'a duration',
  parse(text) {
    const [, amount = '', unit = ''] = /^([-+\d.]{1,30}(?:[eE]\d{1,2})?) {0,20}([a-z]{0,12})$/.exec(text.trim()) ?? []
    const millis = Number(amount) * (millisByUnit.get(unit) ?? Number.NaN)
    return amount === '' || Number.isNaN(millis) ? undefined : millis
  },
}

export function toKnownSetting<T>(value: T, { span, unlessVariable }: ConfigString): KnownSetting<T> {
  return { ...known(value, span), ...omitUndefined({ unlessVariable }) }
}

const getOption = (config: ConfigValue | undefined, option: string) => getConfigValue(config, option.split('.'))

function convert<T>(
  value: ConfigValue | undefined,
  option: string,
  type: ValueType<T>,
  problems: SettingProblems,
): ClientSetting<T> {
  if (!value || value.kind === 'null') return absent
  const name = option.slice(option.lastIndexOf('.') + 1)
  if (value.kind === 'unknown') {
    const { span, reason } = value
    if (span && !problems.invalidValues.some(invalid => invalid.span === span))
      problems.skipped.push({
        span,
        ...(!value.isBroken && { option: name }),
        reason: `The client's \`${name}\` is unknown, because ${reason}.`,
      })
    return value
  }
  const parsed = value.kind === 'string' ? type.parse(value.text) : undefined
  if (value.kind === 'string' && parsed !== undefined) return toKnownSetting(parsed, value)
  const span = value.kind === 'object' ? undefined : value.span
  const replacement = value.kind === 'string' ? type.suggest?.(value.text) : undefined
  if (span) problems.invalidValues.push({ span, option: name, expected: type.expected, replacement })
  return unknown(`it is not ${type.expected}`, span)
}

/** Lightbend Config also accepts an object with numeric keys as a list. */
function listItems(value: ConfigValue | undefined, option: string, problems: SettingProblems): readonly ConfigValue[] {
  if (!value || value.kind === 'null') return []
  if (value.kind === 'list') return value.items
  if (value.kind === 'object')
    return [...value.fields]
      .filter(([key]) => /^\d{1,9}$/.test(key))
      .sort(([a], [b]) => Number(a) - Number(b))
      .map(([, item]) => item)
  if (value.kind === 'unknown' || !value.span) return [value]
  problems.invalidValues.push({ span: value.span, option, expected: 'a list in square brackets' })
  return [unknown('it is not a list', value.span)]
}

export type DriverSettings = Pick<
  Client,
  | 'contactPoints'
  | 'hasUnknownContactPoints'
  | 'keyspace'
  | 'usesTls'
  | 'hasCredentials'
  | 'user'
  | 'profiles'
  | 'heartbeat'
>

export function readDriverSettings(config: ConfigValue | undefined, problems: SettingProblems): DriverSettings {
  const readString = (option: string) => convert(getOption(config, option), option, stringType, problems)
  const isSet = (option: string): ClientSetting<boolean> => {
    const setting = readString(option)
    return setting.kind === 'known' ? { ...setting, value: true } : setting
  }
  const items = listItems(getOption(config, driverOptions.contactPoints), 'contact-points', problems).map(item =>
    convert(item, driverOptions.contactPoints, stringType, problems),
  )
  const keyspace = readString(driverOptions.keyspace)
  const user = getOption(config, driverOptions.username)
  return {
    contactPoints: items.flatMap(item =>
      item.kind === 'known' && item.span ? parseContactPoint(item, item.span) : [],
    ),
    hasUnknownContactPoints: items.some(({ kind }) => kind === 'unknown'),
    keyspace: keyspace.kind === 'known' ? { ...keyspace, value: toStoredName(keyspace.value) } : keyspace,
    usesTls: isSet(driverOptions.tls),
    hasCredentials: isSet(driverOptions.authProvider),
    ...(user?.kind === 'string' && { user: toKnownSetting(user.text, user) }),
    profiles: readProfiles(config, problems),
    heartbeat: readHeartbeat(config),
  }
}

/** No verdict depends on the heartbeat, so an unknown value is no gap in the analysis. */
function readHeartbeat(config: ConfigValue | undefined): Client['heartbeat'] {
  const read = (option: string, defaultMillis: number | undefined): number | undefined => {
    const value = getOption(config, option)
    if (!value) return defaultMillis
    return value.kind === 'string' ? durationType.parse(value.text) : undefined
  }
  const intervalMillis = read(heartbeatOptions.interval, 30_000)
  const timeoutMillis = read(heartbeatOptions.timeout, read(heartbeatOptions.defaultTimeout, 5000))
  return intervalMillis === undefined || timeoutMillis === undefined ? undefined : { intervalMillis, timeoutMillis }
}

function parseContactPoint(item: KnownSetting<string>, span: Span): ContactPoint {
  const { value, kind: _kind, ...origin } = item
  const colon = value.lastIndexOf(':')
  const port = colon < 0 ? undefined : parseJavaInteger(value.slice(colon + 1), 32)
  return {
    ...origin,
    span,
    host: (port === undefined ? value : value.slice(0, colon)).replace(/^\[|\]$/g, '').toLowerCase(),
    port: port === undefined ? absent : { ...item, value: port },
  }
}

/**
 * Profiles with the same `basic.load-balancing-policy` share one policy, which reads all its settings from the first of
 * them (Reflection.buildFromConfigProfiles). So a profile cannot change its failover by itself.
 */
function readProfiles(config: ConfigValue | undefined, problems: SettingProblems): Client['profiles'] {
  const policies = new Map<string, LoadBalancing>()
  const readProfile = (name: string | undefined, profile: ConfigValue | undefined): ExecutionProfile => {
    const read = <T>(option: string, type: ValueType<T>) => convert(getOption(profile, option), option, type, problems)
    const consistency = read(driverOptions.consistency, levelType)
    const policyKey = serialize(getOption(profile, 'basic.load-balancing-policy'))
    if (!policies.has(policyKey)) policies.set(policyKey, { ...readLoadBalancing(profile, problems), consistency })
    const retryPolicy = read('advanced.retry-policy.class', stringType)
    const retries = retryPolicy.kind !== 'absent' && classifyRetryPolicy(knownValue(retryPolicy)?.split('.').at(-1))
    if (retries && retryPolicy.kind === 'known' && retryPolicy.span)
      problems.skipped.push(skipRetryPolicy(retryPolicy.span))
    return {
      name,
      consistency,
      serialConsistency: read(driverOptions.serialConsistency, levelType),
      timeoutMillis: read(driverOptions.timeout, durationType),
      loadBalancing: retries ? { ...policies.get(policyKey)!, retries } : policies.get(policyKey)!,
    }
  }
  const profiles = getOption(config, 'profiles')
  return [
    readProfile(undefined, config),
    ...[...(profiles?.kind === 'object' ? profiles.fields : [])].flatMap(([name, profile]) =>
      profile.kind === 'object' ? readProfile(name, withFallback(profile, config)) : [],
    ),
  ]
}

function serialize(value: ConfigValue | undefined): string {
  if (value?.kind !== 'object') return value?.kind === 'string' ? value.text : `${value?.kind}`
  return JSON.stringify([...value.fields].map(([key, field]) => `${key}=${serialize(field)}`).sort())
}

/** The drivers' own policies that never change the level of a request. */
const sameLevelRetryPolicies = ['Fallthrough', 'Never', 'Simple', 'ExponentialBackoff', 'IdempotenceAware']

/** Takes the name of a class without its package. Returns undefined for a driver's default policy. */
export function classifyRetryPolicy(name: string | undefined): LoadBalancing['retries'] {
  if (name === 'DefaultRetryPolicy' || name === 'RetryPolicy') return undefined
  return sameLevelRetryPolicies.some(prefix => name === `${prefix}RetryPolicy`) ? 'same-level' : 'any-level'
}

/** The entry casts no doubt on every outage. `assessRequest` does so for the requests that are retried. */
export const skipRetryPolicy = (span: Span): SkippedSetting => ({
  span,
  reason: 'Foretell simulates only the default retry policy.',
  affects: ['settings'],
})

export const policiesByClass: ReadonlyMap<string | undefined, LoadBalancing['policy']> = new Map([
  ['DefaultLoadBalancingPolicy', 'default'],
  ['DseLoadBalancingPolicy', 'default'],
  ['BasicLoadBalancingPolicy', 'basic'],
  ['DcInferringLoadBalancingPolicy', 'inferring'],
  ['DseDcInferringLoadBalancingPolicy', 'inferring'],
])

function readLoadBalancing(
  profile: ConfigValue | undefined,
  problems: SettingProblems,
): Omit<LoadBalancing, 'consistency'> {
  const read = <T>(option: string, type: ValueType<T>) => convert(getOption(profile, option), option, type, problems)
  const className = knownValue(read(driverOptions.policy, stringType))?.split('.').at(-1)
  const filtersNodes = ['evaluator', 'filter'].some(
    key => read(`basic.load-balancing-policy.${key}.class`, stringType).kind !== 'absent',
  )
  const preferred = listItems(getOption(profile, driverOptions.preferredRemoteDcs), 'preferred-remote-dcs', problems)
  return {
    policy: (!filtersNodes && policiesByClass.get(className)) || 'custom',
    localDatacenter: read(driverOptions.localDatacenter, stringType),
    maxNodesPerRemoteDc: read(driverOptions.maxRemoteNodes, integerType),
    allowsLocalLevels: read(driverOptions.allowsLocalLevels, booleanType),
    preferredRemoteDcs: preferred
      .map(item => convert(item, driverOptions.preferredRemoteDcs, stringType, problems))
      .filter(item => item.kind === 'known'),
  }
}

/** Lists the spans of all values that are set, by their paths. */
export function listOptionSpans(value: ConfigValue | undefined, path = ''): readonly (readonly [string, Span])[] {
  if (!value || value.kind === 'null') return []
  if (value.kind === 'list') return value.items.flatMap((item, index) => listOptionSpans(item, `${path}.${index}`))
  if (value.kind !== 'object') return value.span ? [[path, value.span]] : []
  return [...value.fields].flatMap(([key, field]) => listOptionSpans(field, path === '' ? key : `${path}.${key}`))
}
