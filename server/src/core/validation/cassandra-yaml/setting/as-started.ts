/**
 * A setting as the node runs with it: as loaded, with what every start fills in, as a plain value. Durations in
 * milliseconds, sizes in bytes, rates in bytes a second, whatever the release's name and spelling.
 */
import { isBetween } from '../../../catalog/release.ts'
import type { ReleaseLine } from '../../../catalog/releases/release-lines.ts'
import { absent, type Fact, known, unknown } from '../../../source/fact.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { isBean, isDate, isMap, isQuantity, type LoadedValue, unknownValue } from '../load/loaded-value.ts'
import { existsInLine, type ResolvedSetting, resolveSetting, unsetSetting } from './resolve-setting.ts'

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
export function settingAsStarted(
  yaml: ParsedCassandraYaml | undefined,
  line: ReleaseLine,
  name: string,
): Fact<SettingValue> {
  return yaml ? startedValueOf(resolveSetting(yaml, line, name), line) : unknown('no cassandra.yaml')
}

/** The default alone, as the release has it. */
export function defaultSetting(line: ReleaseLine, name: string): Fact<SettingValue> {
  return startedValueOf(unsetSetting(line, name), line)
}

function startedValueOf(setting: ResolvedSetting, line: ReleaseLine): Fact<SettingValue> {
  const { value, amount, loaded } = setting
  if (value.kind === 'unknown') return value
  const { name } = setting.asked
  if (value.kind === 'absent') {
    const filledIn = existsInLine(setting) ? filledInAtStart(line, name) : undefined
    return filledIn === undefined ? absent : known(filledIn, loaded?.span)
  }
  if (amount.kind === 'known') return amount
  const plain = plainOf(value.value)
  return plain === undefined ? unknown(`${name} is a placeholder`, value.span) : known(plain, value.span)
}

/** Classes that every start fills in where none is written. */
const classDefaults: { readonly [name: string]: string } = {
  authenticator: 'AllowAllAuthenticator',
  authorizer: 'AllowAllAuthorizer',
  role_manager: 'CassandraRoleManager',
  network_authorizer: 'AllowAllNetworkAuthorizer',
}

/** The class that stands in for a setting where none is written; undefined for every other setting. */
export function classDefault(name: string): string | undefined {
  return Object.hasOwn(classDefaults, name) ? classDefaults[name] : undefined
}

/** Defaults that the class of settings leaves empty. */
function filledInAtStart(line: ReleaseLine, name: string): SettingValue | undefined {
  if (name === 'num_tokens') return 1
  if (name === 'storage_compatibility_mode') return isBetween(line, '5.0', '6.0') ? 'CASSANDRA_4' : 'NONE'
  return classDefault(name)
}

/** Undefined for null, and for what a placeholder may fill in. */
function plainOf(value: LoadedValue): SettingValue | undefined {
  if (value === null || value === unknownValue) return undefined
  if (typeof value !== 'object') return value
  if (isQuantity(value)) return value.amount
  if (isBean(value)) return plainObject([...value.fields].map(([name, field]) => [name, field.value]))
  if (isMap(value)) return plainObject(value.entries)
  if (isDate(value)) return value.text
  const items = (value as readonly LoadedValue[]).map(plainOf)
  return items.includes(undefined) ? undefined : (items as SettingValue[])
}

function plainObject(entries: Iterable<readonly [string, LoadedValue]>): SettingValue {
  const result: { [key: string]: SettingValue } = {}
  for (const [name, inner] of entries) {
    const plain = plainOf(inner)
    if (plain !== undefined) result[name] = plain
  }
  return result
}
