/**
 * Accessors for settings as Cassandra's loader leaves them: old names and units are converted, and unset settings have
 * the defaults of their Java class.
 *
 * Startup validation checks these values, before Cassandra computes the settings that are still null.
 */
import type { Fact } from '../../../source/fact.ts'
import type { LoadedSettingField, LoadedSettingValue } from '../load/loaded-value.ts'
import { lookUpSetting, type SettingLookup } from './resolve-setting.ts'

/**
 * Returns the loaded value of a setting. A known fact without a span is a default. The fact is absent if the value is
 * null or the version has no such setting.
 */
export function getLoadedSetting(lookup: SettingLookup, name: string): Fact<LoadedSettingValue> {
  return lookUpSetting(lookup, name).value
}

/**
 * Returns a setting as a number: milliseconds, bytes or bytes per second for a quantity, otherwise the plain number.
 */
export function getLoadedSettingAmount(lookup: SettingLookup, name: string): Fact<number> {
  return lookUpSetting(lookup, name).amount
}

/** Returns the field that the file sets, even to null. Returns undefined if the default applies. */
export function findLoadedSettingField(lookup: SettingLookup, name: string): LoadedSettingField | undefined {
  return lookUpSetting(lookup, name).loaded
}
