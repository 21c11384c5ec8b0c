/**
 * Accessors for the settings of a node. A setting is identified by its newest name, with dots for nested settings.
 *
 * Effective values use one unit, regardless of the name and syntax in the node's version. Raw values are the text in
 * the file. If the version is not specified, a value is known only if it is the same in every candidate version.
 */

import { memoizeByKey } from '../../cache/memoize.ts'
import { toSimpleClassName } from '../../catalog/bundled-classes.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { absent, type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import { getEffectiveSetting, type SettingValue } from '../../validation/cassandra-yaml/settings/effective-setting.ts'
import { getRawClassName, getRawSetting } from '../../validation/cassandra-yaml/settings/raw-setting.ts'
import { getSettingDisplayName } from '../../validation/cassandra-yaml/settings/setting-entries.ts'
import { findObservedSetting } from '../observed/observed-settings.ts'
import { getSettingOverImageDefaults } from './image-defaults.ts'
import type { Node } from './node.ts'

/** The parts of a node that are needed to read its settings. */
export type NodeSettings = Pick<Node, 'yaml' | 'version' | 'runningSettings'> & Partial<Pick<Node, 'deployed'>>

/**
 * Returns the effective value of a setting: durations in milliseconds, sizes in bytes, and rates in bytes per second. A
 * known fact without a span is a default. `whenAbsent` is the behavior of a version that has no default or no such
 * setting. Memoized by node.
 */
export function getSetting(node: NodeSettings, name: string, whenAbsent?: SettingValue): Fact<SettingValue> {
  if (whenAbsent === undefined) return getCachedSetting(node, name)
  return resolveAcrossVersions(node, name, series => {
    const fact = readSetting(node, series, name)
    return fact.kind === 'absent' ? known(whenAbsent) : fact
  })
}

const getCachedSetting = memoizeByKey(
  (node: NodeSettings, name: string): Fact<SettingValue> =>
    resolveAcrossVersions(node, name, series => readSetting(node, series, name)),
)

function readSetting(node: NodeSettings, series: VersionSeries, name: string): Fact<SettingValue> {
  const { yaml, runningSettings, deployed } = node
  const observed = runningSettings && findObservedSetting(runningSettings, name)
  if (observed) return observed
  if (runningSettings && !yaml) return unknown('the saved output does not show it')
  return yaml && deployed?.omitsImageDefaults
    ? getSettingOverImageDefaults(yaml, series, name)
    : getEffectiveSetting(yaml, series, name)
}

function resolveAcrossVersions<T extends SettingValue>(
  { version }: NodeSettings,
  name: string,
  getFact: (series: VersionSeries) => Fact<T>,
): Fact<T> {
  let agreed: Fact<T> | undefined
  for (const series of version.candidates) {
    const fact = getFact(series)
    if (fact.kind === 'unknown') return fact
    if (!agreed) agreed = fact
    else if (agreed.kind !== fact.kind || !isSameValue(knownValue(agreed), knownValue(fact)))
      return unknown(`${name} depends on the Cassandra version`)
  }
  return agreed ?? absent
}

/**
 * Compares two values. Some versions store a boolean as a string (`require_client_auth` in 6.0), so values with the
 * same text are equal.
 */
function isSameValue(a: SettingValue | undefined, b: SettingValue | undefined): boolean {
  if (typeof a === 'object' && typeof b === 'object') return JSON.stringify(a) === JSON.stringify(b)
  return a === b || (typeof a !== 'object' && typeof b !== 'object' && String(a) === String(b))
}

/** Returns a numeric setting, in milliseconds, bytes, bytes per second or without a unit. */
export function getNumberSetting(node: NodeSettings, name: string, whenAbsent?: number): Fact<number> {
  const fact = getSetting(node, name, whenAbsent)
  if (fact.kind !== 'known') return fact
  return typeof fact.value === 'number' ? (fact as Fact<number>) : unknown(`${name} is not a number`, fact.span)
}

export function getBooleanSetting(node: NodeSettings, name: string, whenAbsent?: boolean): Fact<boolean> {
  const fact = getSetting(node, name, whenAbsent)
  if (fact.kind !== 'known' || typeof fact.value === 'boolean') return fact as Fact<boolean>
  if (fact.value === 'true' || fact.value === 'false') return known(fact.value === 'true', fact.span)
  return unknown(`${name} is neither true nor false`, fact.span)
}

export function getStringSetting(node: NodeSettings, name: string, whenAbsent?: string): Fact<string> {
  const fact = getSetting(node, name, whenAbsent)
  if (fact.kind !== 'known') return fact
  return typeof fact.value === 'string' ? (fact as Fact<string>) : unknown(`${name} is not a string`, fact.span)
}

/**
 * Returns the class that a setting names, with or without parameters. Cassandra's own classes are returned by their
 * simple name.
 */
export const getClassSetting = memoizeByKey(
  (node: NodeSettings, name: string): Fact<string> =>
    resolveAcrossVersions(node, name, series => extractClassName(readSetting(node, series, name), name)),
)

function extractClassName(fact: Fact<SettingValue>, name: string): Fact<string> {
  if (fact.kind !== 'known') return fact
  const { value, span } = fact
  const className = typeof value === 'object' && 'class_name' in value ? value.class_name : value
  return typeof className === 'string'
    ? known(toSimpleClassName(className), span)
    : unknown(`${name} does not name a class`, span)
}

/**
 * Returns the text of a top-level setting as written, under its name in any version. Falls back to the default of the
 * displayed version.
 */
export function getRawNodeSetting({ yaml, version }: NodeSettings, name: string): Fact<string> {
  return getRawSetting(yaml, version.series, name)
}

/** Like `getRawNodeSetting`, but returns the class that the setting names. */
export function getRawSettingClassName({ yaml, version }: NodeSettings, name: string): Fact<string> {
  return getRawClassName(yaml, version.series, name)
}

/** Returns the name of a setting as the node's file spells it, or else as the node's version names it. */
export function getNodeSettingName({ yaml, version }: NodeSettings, name: string): string {
  return getSettingDisplayName(yaml, version.series, name)
}
