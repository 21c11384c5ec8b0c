/**
 * Accessors for the settings that a node runs with: the loaded values plus the defaults that Cassandra fills in at
 * every startup.
 *
 * Values are plain data. Durations are in milliseconds, sizes in bytes and rates in bytes per second, whichever name
 * and notation the version uses.
 */
import { isSeriesBetween } from '../../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import { absent, type Fact, known, unknown } from '../../../source/fact.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import {
  isLoadedQuantity,
  isLoadedYamlBean,
  isLoadedYamlDate,
  isLoadedYamlMap,
  type LoadedSettingValue,
  unknownLoadedValue,
} from '../load/loaded-value.ts'
import { type ResolvedSetting, resolveSetting, resolveUnsetSetting, settingExistsInSeries } from './resolve-setting.ts'

export type SettingValue =
  number | boolean | string | readonly SettingValue[] | { readonly [key: string]: SettingValue }

/**
 * Returns the effective value of a setting.
 *
 * - Known without a span: the default of the version.
 * - Absent: the setting is unset and its default is null or depends on the machine, or the version has no such setting.
 * - Unknown: the value is a placeholder or is rejected, there is no file, or a template may set the value elsewhere.
 */
export function getEffectiveSetting(
  yaml: ParsedCassandraYaml | undefined,
  series: VersionSeries,
  name: string,
): Fact<SettingValue> {
  return yaml ? toEffectiveValue(resolveSetting(yaml, series, name), series) : unknown('no cassandra.yaml was found')
}

/** Returns the effective default of a setting in a version series. */
export function getDefaultSetting(series: VersionSeries, name: string): Fact<SettingValue> {
  return toEffectiveValue(resolveUnsetSetting(series, name), series)
}

function toEffectiveValue(setting: ResolvedSetting, series: VersionSeries): Fact<SettingValue> {
  const { value, amount, loaded } = setting
  if (value.kind === 'unknown') return value
  const { name } = setting.settingName
  if (value.kind === 'absent') {
    const startupDefault = settingExistsInSeries(setting) ? findStartupDefault(series, name) : undefined
    return startupDefault === undefined ? absent : known(startupDefault, loaded?.span)
  }
  if (amount.kind === 'known') return amount
  const plain = toPlainValue(value.value)
  return plain === undefined ? unknown(`the value of ${name} is unknown`, value.span) : known(plain, value.span)
}

/** The classes that Cassandra uses at startup when these settings are unset. */
const defaultClasses: { readonly [name: string]: string } = {
  authenticator: 'AllowAllAuthenticator',
  authorizer: 'AllowAllAuthorizer',
  role_manager: 'CassandraRoleManager',
  network_authorizer: 'AllowAllNetworkAuthorizer',
  internode_authenticator: 'AllowAllInternodeAuthenticator',
}

/** Returns the class that Cassandra uses when a setting is unset, or undefined if the setting has no default class. */
export function findDefaultSettingClass(name: string): string | undefined {
  return Object.hasOwn(defaultClasses, name) ? defaultClasses[name] : undefined
}

/** Returns the default that startup fills in where the `Config` class has null. */
function findStartupDefault(series: VersionSeries, name: string): SettingValue | undefined {
  if (name === 'num_tokens') return 1
  if (name === 'storage_compatibility_mode') return isSeriesBetween(series, '5.0', '6.0') ? 'CASSANDRA_4' : 'NONE'
  return findDefaultSettingClass(name)
}

/** Converts a loaded value to plain data. Returns undefined for null and for values that depend on a placeholder. */
function toPlainValue(value: LoadedSettingValue): SettingValue | undefined {
  if (value === null || value === unknownLoadedValue) return undefined
  if (typeof value !== 'object') return value
  if (isLoadedQuantity(value)) return value.amount
  if (isLoadedYamlBean(value)) return toPlainObject([...value.fields].map(([name, field]) => [name, field.value]))
  if (isLoadedYamlMap(value)) return toPlainObject(value.entries)
  if (isLoadedYamlDate(value)) return value.text
  const items = (value as readonly LoadedSettingValue[]).map(toPlainValue)
  return items.includes(undefined) ? undefined : (items as SettingValue[])
}

function toPlainObject(entries: Iterable<readonly [string, LoadedSettingValue]>): SettingValue {
  const result: { [key: string]: SettingValue } = {}
  for (const [name, value] of entries) {
    const plain = toPlainValue(value)
    if (plain !== undefined) result[name] = plain
  }
  return result
}
