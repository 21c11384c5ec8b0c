/**
 * A setting as the node runs with it: as loaded, with what every start fills in, as a plain value. Durations in
 * milliseconds, sizes in bytes, rates in bytes a second, whatever the release's name and spelling.
 */
import { isBetween } from '../../../catalog/release.ts'
import type { VersionSeries } from '../../../catalog/releases/release-lines.ts'
import { absent, type Fact, known, unknown } from '../../../source/fact.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import {
  isLoadedBean,
  isLoadedDate,
  isLoadedMap,
  isLoadedQuantity,
  type LoadedValue,
  unknownValue,
} from '../load/loaded-value.ts'
import { existsInSeries, type ResolvedSetting, resolveSetting, resolveUnsetSetting } from './resolve-setting.ts'

export type SettingValue =
  | number
  | boolean
  | string
  | readonly SettingValue[]
  | { readonly [key: string]: SettingValue }

/**
 * Known without a span: the release's default. Absent: not set, and the default is null or computed from the machine;
 * or the release has no such setting. Unknown: a placeholder, a value that the release refuses, no file, or a template
 * that may set it elsewhere.
 */
export function getEffectiveSetting(
  yaml: ParsedCassandraYaml | undefined,
  series: VersionSeries,
  name: string,
): Fact<SettingValue> {
  return yaml ? toEffectiveValue(resolveSetting(yaml, series, name), series) : unknown('no cassandra.yaml')
}

/** The default alone, as the release has it. */
export function getDefaultSetting(series: VersionSeries, name: string): Fact<SettingValue> {
  return toEffectiveValue(resolveUnsetSetting(series, name), series)
}

function toEffectiveValue(setting: ResolvedSetting, series: VersionSeries): Fact<SettingValue> {
  const { value, amount, loaded } = setting
  if (value.kind === 'unknown') return value
  const { name } = setting.settingName
  if (value.kind === 'absent') {
    const startupDefault = existsInSeries(setting) ? findStartupDefault(series, name) : undefined
    return startupDefault === undefined ? absent : known(startupDefault, loaded?.span)
  }
  if (amount.kind === 'known') return amount
  const plain = toPlainValue(value.value)
  return plain === undefined ? unknown(`${name} is a placeholder`, value.span) : known(plain, value.span)
}

/** Classes that every start fills in where none is written. */
const defaultClasses: { readonly [name: string]: string } = {
  authenticator: 'AllowAllAuthenticator',
  authorizer: 'AllowAllAuthorizer',
  role_manager: 'CassandraRoleManager',
  network_authorizer: 'AllowAllNetworkAuthorizer',
}

/** The class that stands in for a setting where none is written; undefined for every other setting. */
export function findDefaultClass(name: string): string | undefined {
  return Object.hasOwn(defaultClasses, name) ? defaultClasses[name] : undefined
}

/** Defaults that the class of settings leaves empty. */
function findStartupDefault(series: VersionSeries, name: string): SettingValue | undefined {
  if (name === 'num_tokens') return 1
  if (name === 'storage_compatibility_mode') return isBetween(series, '5.0', '6.0') ? 'CASSANDRA_4' : 'NONE'
  return findDefaultClass(name)
}

/** Undefined for null, and for what a placeholder may fill in. */
function toPlainValue(value: LoadedValue): SettingValue | undefined {
  if (value === null || value === unknownValue) return undefined
  if (typeof value !== 'object') return value
  if (isLoadedQuantity(value)) return value.amount
  if (isLoadedBean(value)) return toPlainObject([...value.fields].map(([name, field]) => [name, field.value]))
  if (isLoadedMap(value)) return toPlainObject(value.entries)
  if (isLoadedDate(value)) return value.text
  const items = (value as readonly LoadedValue[]).map(toPlainValue)
  return items.includes(undefined) ? undefined : (items as SettingValue[])
}

function toPlainObject(entries: Iterable<readonly [string, LoadedValue]>): SettingValue {
  const result: { [key: string]: SettingValue } = {}
  for (const [name, value] of entries) {
    const plain = toPlainValue(value)
    if (plain !== undefined) result[name] = plain
  }
  return result
}
