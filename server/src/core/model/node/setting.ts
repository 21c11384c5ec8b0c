/**
 * The door to a setting of a node: by its newest name, nested ones dotted. As the node runs with it, in one unit
 * whatever the release's name and spelling; or as its file writes it. Where the release is not stated, known only where
 * it is the same in every release that the node may be.
 */

import { memoizeByKey } from '../../cache/memo.ts'
import type { VersionSeries } from '../../catalog/releases/release-lines.ts'
import { absent, type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import { getEffectiveSetting, type SettingValue } from '../../validation/cassandra-yaml/setting/as-started.ts'
import {
  getRawClassName,
  getRawSetting,
  toSimpleClassName,
} from '../../validation/cassandra-yaml/setting/as-written.ts'
import { getSettingDisplayName } from '../../validation/cassandra-yaml/setting/written-setting.ts'
import type { Node } from './node.ts'

/** What a setting needs of a node. */
export type NodeSettings = Pick<Node, 'yaml' | 'version'>

/**
 * As the node runs with it: durations in milliseconds, sizes in bytes, rates in bytes a second. Known without a span: a
 * default. `whenAbsent` is what a release does that has no value of its own, or no such setting. Remembered by node.
 */
export function getSetting(node: NodeSettings, name: string, whenAbsent?: SettingValue): Fact<SettingValue> {
  if (whenAbsent === undefined) return getCachedSetting(node, name)
  return resolveAcrossVersions(node, name, series => {
    const fact = getEffectiveSetting(node.yaml, series, name)
    return fact.kind === 'absent' ? known(whenAbsent) : fact
  })
}

const getCachedSetting = memoizeByKey(
  (node: NodeSettings, name: string): Fact<SettingValue> =>
    resolveAcrossVersions(node, name, series => getEffectiveSetting(node.yaml, series, name)),
)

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
      return unknown(`${name} depends on the release`)
  }
  return agreed ?? absent
}

/** Releases keep some truths as texts (`require_client_auth` in 6.0): what is written alike is the same. */
function isSameValue(a: SettingValue | undefined, b: SettingValue | undefined): boolean {
  if (typeof a === 'object' && typeof b === 'object') return JSON.stringify(a) === JSON.stringify(b)
  return a === b || (typeof a !== 'object' && typeof b !== 'object' && String(a) === String(b))
}

/** Numbers only: milliseconds, bytes, bytes a second, or plain. */
export function getNumberSetting(node: NodeSettings, name: string, whenAbsent?: number): Fact<number> {
  const fact = getSetting(node, name, whenAbsent)
  if (fact.kind !== 'known') return fact
  return typeof fact.value === 'number' ? (fact as Fact<number>) : unknown(`${name} is no number`, fact.span)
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
  return typeof fact.value === 'string' ? (fact as Fact<string>) : unknown(`${name} is no text`, fact.span)
}

/** The class that a setting names, alone or with parameters; a simple name when it is Cassandra's own. */
export const getClassSetting = memoizeByKey(
  (node: NodeSettings, name: string): Fact<string> =>
    resolveAcrossVersions(node, name, series => extractClassName(getEffectiveSetting(node.yaml, series, name), name)),
)

function extractClassName(fact: Fact<SettingValue>, name: string): Fact<string> {
  if (fact.kind !== 'known') return fact
  const { value, span } = fact
  const className = typeof value === 'object' && 'class_name' in value ? value.class_name : value
  return typeof className === 'string'
    ? known(toSimpleClassName(className), span)
    : unknown(`${name} names no class`, span)
}

/** A top-level setting's text as the file has it, under any name of any release; else the default of the shown one. */
export function getRawNodeSetting({ yaml, version }: NodeSettings, name: string): Fact<string> {
  return getRawSetting(yaml, version.series, name)
}

/** As `writtenSetting`, of the class that a setting names. */
export function getRawClassSetting({ yaml, version }: NodeSettings, name: string): Fact<string> {
  return getRawClassName(yaml, version.series, name)
}

/** The name of a setting as the node's file writes it, else as its release calls it. */
export function getNodeSettingName({ yaml, version }: NodeSettings, name: string): string {
  return getSettingDisplayName(yaml, version.series, name)
}
