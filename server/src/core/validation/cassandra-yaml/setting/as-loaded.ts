/**
 * A setting as the loader leaves it: converted from old names and units, with the default of its class where the file
 * is silent. What the start-up validation looks at, before the start works out what is still empty.
 */
import type { Fact } from '../../../source/fact.ts'
import type { LoadedField, LoadedValue } from '../load/loaded-value.ts'
import { lookUpSetting, type SettingLookup } from './resolve-setting.ts'

/** Known without a span: a default. Absent: null, or no setting of the line. */
export function getLoadedSetting(lookup: SettingLookup, name: string): Fact<LoadedValue> {
  return lookUpSetting(lookup, name).value
}

/** Its amount: milliseconds, bytes, bytes a second; a plain number otherwise. */
export function getLoadedAmount(lookup: SettingLookup, name: string): Fact<number> {
  return lookUpSetting(lookup, name).amount
}

/** What the file sets it to, null included; undefined for a default. */
export function findLoadedField(lookup: SettingLookup, name: string): LoadedField | undefined {
  return lookUpSetting(lookup, name).loaded
}
