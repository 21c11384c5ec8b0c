/** Maps Spring Boot's Cassandra properties to the driver's options, as CassandraAutoConfiguration does. */
import { absent, known, unknown } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import { parseJavaInteger } from '../../strings/java-number.ts'
import { isSpringCassandraName } from '../../syntax/client-config.ts'
import type { Application } from '../client/applications.ts'
import type { Client, ClientSetting, ContactPoint } from '../client/client.ts'
import { type BootVersion, isBootSince } from './boot-version.ts'
import type { ConfigValue } from './config-value.ts'
import {
  assignDriverOption,
  type DriverSettings,
  driverLevels,
  driverOptions,
  heartbeatOptions,
  type SettingProblems,
  toKnownSetting,
} from './driver-settings.ts'
import type { HoconAssignment } from './hocon-assignments.ts'
import {
  getSpringList,
  getSpringValue,
  listProperties,
  type SpringEnvironment,
  type SpringValue,
} from './spring-environment.ts'
import { currentPrefix, listIgnoredProperties, listRejectedKeys, selectPrefix } from './spring-prefix.ts'

/** What a framework makes of its properties. */
export interface FrameworkProperties extends Pick<Client, 'format' | 'schemaAction' | 'ignoredSettings'> {
  /** They take precedence over the driver's file. */
  readonly assignments: readonly HoconAssignment[]
  /** The file that Spring Boot's `config` names. */
  readonly driverFile?: SpringValue | undefined
  /** Adds what the framework sets on the session builder, and the spans of the ports. */
  readonly revise?: (settings: DriverSettings) => DriverSettings
  /** The spans of all properties that are set. */
  readonly options: ReadonlyMap<string, Span>
}

/**
 * Returns undefined if no property is for Cassandra. Most properties become an option of the driver, as
 * `spring.cassandra.request.consistency` becomes `basic.request.consistency`. A value that Spring cannot convert is
 * added to `problems`, and its setting is unknown. `revise` adds what no option holds: the port of the contact points
 * without one, TLS and the credentials.
 */
export function readSpringCassandra(
  environment: SpringEnvironment,
  application: Application | undefined,
  problems: SettingProblems,
): FrameworkProperties | undefined {
  const properties = listProperties(environment, isSpringCassandraName)
  if (properties.length === 0) return undefined

  const binding = selectPrefix(properties, application, problems)
  const { prefix, version } = binding
  problems.invalidValues.push(...listRejectedKeys(environment, application))

  const getValue = (name: string) => {
    const value = getSpringValue(environment, `${prefix}.${name}`)
    return value?.kind === 'string' && value.text.trim() === '' ? undefined : value
  }

  const bind = (name: string, type: PropertyType): SpringValue | undefined => {
    const value = getValue(name)
    if (value?.kind !== 'string') return value
    const text = type.convert(value.text.trim())
    if (text !== undefined) return { ...value, text }
    const { expected, suggest } = type
    const option = name.split('.').at(-1)!
    problems.invalidValues.push({ span: value.span!, option, expected, replacement: suggest?.(value.text) })
    return unknown(`it is not ${expected}`, value.span)
  }

  const readRemoved = (name: string) => {
    const value = prefix === currentPrefix || (version && isBootSince(version, 2, 4)) ? undefined : getValue(name)
    return value && unknown(`only old versions of Spring Boot 2 read \`${name}\``, value.span)
  }

  const port = bind('port', portType)
  const hosts = getSpringList(environment, `${prefix}.contact-points`) ?? []
  const items = hosts.map(host => addPort(host, port))
  const values: readonly (readonly [string, ConfigValue | undefined])[] = [
    [driverOptions.contactPoints, hosts[0] && { kind: 'list', items, span: hosts[0].span! }],
    [driverOptions.keyspace, getValue('keyspace-name')],
    [driverOptions.localDatacenter, getValue('local-datacenter')],
    [driverOptions.consistency, bind('request.consistency', levelType) ?? readRemoved('consistency-level')],
    [
      driverOptions.serialConsistency,
      bind('request.serial-consistency', levelType) ?? readRemoved('serial-consistency-level'),
    ],
    [driverOptions.timeout, bind('request.timeout', durationType)],
    [heartbeatOptions.interval, bind('pool.heartbeat-interval', durationType)],
    [heartbeatOptions.timeout, bind('pool.idle-timeout', durationType)],
    [heartbeatOptions.defaultTimeout, bind('connection.init-query-timeout', durationType)],
    [driverOptions.username, getSpringValue(environment, `${prefix}.username`)],
  ]

  const [flag, enabled] = [bind('ssl', booleanType), bind('ssl.enabled', booleanType)]
  const tls = readTls({ flag, enabled, bundle: getValue('ssl.bundle') }, version, problems)
  const username = getSpringValue(environment, `${prefix}.username`)

  // The items of a list with placeholders share one span.
  const isPortless = ({ host, span }: ContactPoint) =>
    hosts.some(
      item => item.kind === 'string' && item.span === span && item.text.toLowerCase().replace(/^\[|\]$/g, '') === host,
    )
  const sharedPort = port?.kind === 'string' ? toKnownSetting(Number(port.text), port) : (port ?? known(defaultPort))

  return {
    assignments: values.flatMap(([option, value]) => (value ? assignDriverOption(option, value) : [])),
    format: 'spring',
    driverFile: getValue('config'),
    ignoredSettings: listIgnoredProperties(environment, properties, binding),
    schemaAction: readSchemaAction(getValue('schema-action')),
    options: new Map(properties.map(({ uniformName, span }) => [uniformName, span])),
    revise: settings => ({
      ...settings,
      contactPoints: settings.contactPoints.map(point => (isPortless(point) ? { ...point, port: sharedPort } : point)),
      usesTls: settings.usesTls.kind === 'absent' || (tls.kind === 'known' && tls.value) ? tls : settings.usesTls,
      hasCredentials: username ? known(true, username.span) : settings.hasCredentials,
    }),
  }
}

const defaultPort = 9042

function hasPort(contactPoint: string): boolean {
  const colon = contactPoint.lastIndexOf(':')
  const port = (colon >= 0 && parseJavaInteger(contactPoint.slice(colon + 1), 32)) || 0
  return port > 0 && port < 65_535
}

/** If the port is unknown, the host still leads to a node. `revise` then replaces the default. */
export function addPort(host: SpringValue, port?: SpringValue): SpringValue {
  if (host.kind === 'unknown' || hasPort(host.text)) return host
  return { ...host, text: `${host.text}:${port?.kind === 'string' ? port.text : defaultPort}` }
}

const schemaActions = ['NONE', 'CREATE', 'CREATE_IF_NOT_EXISTS', 'RECREATE', 'RECREATE_DROP_UNUSED']

function readSchemaAction(value: SpringValue | undefined): ClientSetting<string> {
  if (value?.kind !== 'string') return value ?? absent
  const action = schemaActions.find(name => toLetters(name) === toLetters(value.text))
  return action ? toKnownSetting(action, value) : unknown('it is not a schema action', value.span)
}

/** `ssl` was a flag until it became a section in Spring Boot 3.1. */
function readTls(
  { flag, enabled, bundle }: Record<'flag' | 'enabled' | 'bundle', SpringValue | undefined>,
  version: BootVersion | undefined,
  { invalidValues }: SettingProblems,
): ClientSetting<boolean> {
  const convert = (value: SpringValue) =>
    value.kind === 'string' ? toKnownSetting(value.text === 'true', value) : value
  if (!version || isBootSince(version, 3, 1)) {
    if (enabled) return convert(enabled)
    if (bundle) return known(true, bundle.span)
    if (version && flag?.kind === 'string')
      invalidValues.push({ span: flag.span!, option: 'ssl', expected: 'a section', newKey: 'ssl.enabled' })
  }
  return flag ? convert(flag) : absent
}

interface PropertyType {
  readonly expected: string
  /** Returns the value as the driver's configuration would have it. */
  readonly convert: (text: string) => string | undefined
  readonly suggest?: (text: string) => string | undefined
}

const toLetters = (text: string) => text.toUpperCase().replace(/[^A-Z\d]/g, '')
const levelType: PropertyType = {
  expected: 'a consistency level',
  convert: text => driverLevels.find(level => toLetters(level) === toLetters(text)),
  suggest: text => findClosestName(text.toUpperCase(), driverLevels),
}
const portType: PropertyType = { expected: 'a number', convert: text => parseJavaInteger(text, 32)?.toString() }
const booleanType: PropertyType = {
  expected: '`true` or `false`',
  convert: text =>
    /^(?:true|on|yes|false|off|no|[01])$/i.test(text) ? String(/^(?:true|on|yes|1)$/i.test(text)) : undefined,
}

const millisByUnit: Readonly<Record<string, number>> = { ns: 1e-6, us: 1e-3, ms: 1, s: 1e3, m: 6e4, h: 36e5, d: 864e5 }
const isoDurationPattern = /^P(?:(\d{1,9})D)?(?:T(?:(\d{1,9})H)?(?:(\d{1,9})M)?(?:(\d{1,9}(?:\.\d{0,9})?)S)?)?$/i
export const durationType: PropertyType = {
  expected: 'a duration such as `500ms` or `2s`',
  convert(text) {
    const [, amount, unit = 'ms'] = /^([-+]?\d{1,15})(ns|us|ms|[smhd])?$/i.exec(text) ?? []
    if (amount !== undefined) return String(Math.trunc(Number(amount) * millisByUnit[unit.toLowerCase()]!))
    const parts = /\d/.test(text) ? isoDurationPattern.exec(text)?.slice(1) : undefined
    const millis = parts?.reduce((sum, part = '0', index) => sum + Number(part) * millisByUnit['dhms'[index]!]!, 0)
    return millis === undefined ? undefined : String(Math.round(millis))
  },
}
