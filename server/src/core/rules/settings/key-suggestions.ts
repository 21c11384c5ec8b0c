/** Suggestions of the intended setting for a key that no Cassandra version has. */

import { memoizeByText } from '../../cache/lru-cache.ts'
import { lazy, memoize } from '../../cache/memoize.ts'
import {
  findClassSchema,
  findConfigClassProperty,
  getLatestSettingName,
  listSeriesWithSetting,
  listTopLevelSettings,
  rootConfigClass,
} from '../../catalog/settings-catalog.ts'
import { allVersionSeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import type { Node } from '../../model/node/node.ts'
import { getNodeSettingLoadErrors } from '../../model/node/settings-validation.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'
import { findSettingLoadErrors } from '../../validation/cassandra-yaml/load/load-settings.ts'
import type { SettingLoadError } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { findOtherProductBySetting, otherProductSettings } from '../../validation/cassandra-yaml/other-products.ts'
import { findUnknownSettingAdvice } from './mistaken-keys-table.ts'

export interface SettingNameSuggestions {
  readonly names: readonly string[]
  /** True if only the spelling differs. False if, for example, the written key is just a part of the name. */
  readonly isCertain: boolean
}

/** Returns the last key of the rejected path, or the whole path for a dotted key at the top level. */
export function getRejectedSettingKey({ owner, path }: SettingLoadError): string {
  return owner === rootConfigClass ? path : path.slice(path.lastIndexOf('.') + 1)
}

/** Checks whether any Cassandra version accepts the key at this path, in which case it is not a misspelling. */
function isSettingInAnyVersion(error: SettingLoadError): boolean {
  return listSeriesAcceptingSettingKey(error).length > 0
}

/** Lists the version series that accept a rejected key at its path. */
export function listSeriesAcceptingSettingKey(error: SettingLoadError): readonly VersionSeries[] {
  const key = getRejectedSettingKey(error)
  if (error.owner === rootConfigClass) return key.includes('.') ? [] : listSeriesWithSetting(key)
  return allVersionSeries.filter(series => listValidKeys(series, error.owner, error.path).includes(key))
}

const getTopLevelKeysBySeries = lazy(
  () => new Map(allVersionSeries.map(series => [series, listTopLevelSettings(series)])),
)

/**
 * Lists the valid keys of the block that contains the last key of `path`. The block's class may have a different name
 * in another version.
 */
function listValidKeys(series: VersionSeries, owner: string, path: string): readonly string[] {
  if (owner === rootConfigClass) return getTopLevelKeysBySeries().get(series)!
  const schema = findClassSchema(series, findBlockClass(series, path) ?? owner)
  return schema ? getSchemaKeys(schema) : noKeys
}

const noKeys: readonly string[] = []
const getSchemaKeys = memoize(({ properties, replaced }: NonNullable<ReturnType<typeof findClassSchema>>) => [
  ...Object.keys(properties),
  ...Object.keys(replaced ?? {}),
])

function findBlockClass(series: VersionSeries, path: string): string | undefined {
  return path
    .split('.')
    .slice(0, -1)
    .reduce<string | undefined>(
      (owner, key) => owner && findConfigClassProperty(series, owner, key)?.type,
      rootConfigClass,
    )
}

const noSuggestions: SettingNameSuggestions = { names: [], isCertain: false }

/** Suggests the keys of the version series that a rejected key was probably meant to be. */
function suggestSettingKeys(error: SettingLoadError, series: VersionSeries): SettingNameSuggestions {
  const key = getRejectedSettingKey(error)
  if (key.length > 100 || (error.owner === rootConfigClass && findUnknownSettingAdvice(key))) return noSuggestions
  return getCachedSuggester(listValidKeys(series, error.owner, error.path))(key)
}

/** Cached, because a typo in a template appears on every host. */
const getCachedSuggester = memoize((keys: readonly string[]) =>
  memoizeByText(50_000, key => computeSuggestions(key, keys)),
)

function computeSuggestions(key: string, keys: readonly string[]): SettingNameSuggestions {
  const similar = findSimilarKey(key, keys)
  // Template syntax and control characters are not typos.
  if (similar !== undefined) return { names: [similar], isCertain: !/[{}<>%$\0-\x1f]/.test(key) }
  const longerNames = new Set(
    keys.filter(name => isPrefixOrSuffix(key, name)).map(name => preferLatestName(name, keys)),
  )
  return longerNames.size === 0 || longerNames.size > 2 ? noSuggestions : { names: [...longerNames], isCertain: false }
}

/**
 * Checks whether `key` is a whole-word prefix or suffix of `name`, as `inter_dc_stream_throughput` is of
 * `inter_dc_stream_throughput_outbound`.
 */
function isPrefixOrSuffix(key: string, name: string): boolean {
  return key.length > 3 && name.includes(key) && (name.startsWith(`${key}_`) || name.endsWith(`_${key}`))
}

function preferLatestName(name: string, keys: readonly string[]): string {
  const latest = getLatestSettingName(name)
  return keys.includes(latest) ? latest : name
}

const normalizeKey = (name: string): string => name.toLowerCase().replaceAll(/[-_. ]/g, '')
const normalizeKeys = memoize((names: readonly string[]) => names.map(normalizeKey))

/**
 * Finds the one name that equals `key` when case and separators are ignored, or else the closest name within two edits
 * (one for a short key).
 */
function findSimilarKey(key: string, names: readonly string[]): string | undefined {
  const normalizedKey = normalizeKey(key)
  const normalizedNames = normalizeKeys(names)
  const matches = names.filter((_, i) => normalizedNames[i] === normalizedKey)
  if (matches.length === 1) return matches[0]
  const lower = key.toLowerCase()
  let best: string | undefined
  let minDistance = normalizedKey.length < 5 ? 2 : 3
  for (const name of names) {
    const distance = computeEditDistance(lower, name, minDistance)
    if (distance < minDistance) {
      best = name
      minDistance = distance
    }
  }
  return best
}

/** A file with more unknown keys than this is not misspelled; it is not a Cassandra file. */
const maxMisspelledKeys = 500

interface UnknownKey {
  readonly error: SettingLoadError
  readonly suggestions: SettingNameSuggestions
}

/** Lists the keys of a node's file that no version has, with the settings that they were probably meant to be. */
export function listUnknownKeys(node: Node): readonly UnknownKey[] {
  return getNodeSettingLoadErrors(node)
    .filter(error => error.kind === 'unknown-key' && !isSettingInAnyVersion(error))
    .map((error, index) => ({
      error,
      suggestions: index < maxMisspelledKeys ? suggestSettingKeys(error, node.version.series) : noSuggestions,
    }))
}

/**
 * Lists the keys that are one or two letters off a setting, in a file whose other unknown keys may be right: that of
 * another product, or a part of a file. `_in_kb` for `_in_mb` may be such a key.
 */
export function listNearMisses({ yaml, version }: Node): readonly UnknownKey[] {
  const withoutUnit = (name: string) => name.replace(/_[a-z]{1,2}$/, '')
  return (yaml ? findSettingLoadErrors(yaml, version.series) : []).slice(0, maxMisspelledKeys).flatMap(error => {
    const key = getRejectedSettingKey(error)
    if (error.kind !== 'unknown-key' || isSettingInAnyVersion(error) || findOtherProductBySetting(key)) return []
    const name = [version.series, ...allVersionSeries]
      .map(series => listValidKeys(series, error.owner, error.path))
      .concat([error.owner === rootConfigClass ? otherProductSettings : noKeys])
      .reduce<string | undefined>(
        (found, keys) => found ?? (key.length > 100 ? undefined : findSimilarKey(key, keys)),
        undefined,
      )
    const isTypo = name !== undefined && key.length >= 8 && withoutUnit(name) !== withoutUnit(key)
    return isTypo ? { error, suggestions: { names: [name], isCertain: false } } : []
  })
}

/** Checks for a key that is right at another indentation, or nearly so in another version or product. */
export function resemblesSetting(node: Node, error: SettingLoadError): boolean {
  const key = getRejectedSettingKey(error)
  const { series } = node.version
  const isNestedKey = (block: string) =>
    listValidKeys(series, findBlockClass(series, `${block}.${key}`) ?? '', `${block}.${key}`).includes(key)
  return (
    listSeriesWithSetting(key).length > 0 ||
    getTopLevelKeysBySeries().get(series)!.some(isNestedKey) ||
    getNearMissPaths(node).has(error.path)
  )
}

const getNearMissPaths = memoize((node: Node) => new Set(listNearMisses(node).map(({ error }) => error.path)))

/**
 * Returns the settings that a node's file has under a misspelled key, so that they are not also reported as missing.
 */
export const getMisspelledSettings: (node: Node) => ReadonlySet<string> = memoize(
  node => new Set(listUnknownKeys(node).flatMap(({ suggestions }) => suggestions.names)),
)
