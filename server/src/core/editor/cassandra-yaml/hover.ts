/**
 * Hover for the key or value of a cassandra.yaml setting. Shows the description, type and unit, default, valid range,
 * versions and other names, and the values on the cluster's nodes. Never shows the value of a secret.
 */

import { memoize } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import {
  findClassParameterDescription,
  findFreeFormSettingDescription,
  findNestedSettingDescription,
} from '../../catalog/nested-settings-prose.ts'
import { findQuantityType } from '../../catalog/quantity.ts'
import {
  findSettingNameInSeries,
  getLatestSettingName,
  getSettingsCatalog,
  listSettingAliases,
  type ResolvedSettingSchema,
  rootConfigClass,
  type SettingsCatalog,
} from '../../catalog/settings-catalog.ts'
import { findSettingDoc } from '../../catalog/settings-prose.ts'
import { allVersionSeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import { code } from '../../format/message-template.ts'
import { unspecifiedVersion } from '../../model/node/draft-version.ts'
import { findCommentedSetting } from '../../source/commented-setting.ts'
import { getLineText, offsetToPosition } from '../../source/line-index.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { detectOtherProduct } from '../../validation/cassandra-yaml/other-products.ts'
import { settingRanges } from '../../validation/cassandra-yaml/startup/ranges.ts'
import { describeSettingRange } from '../../validation/cassandra-yaml/startup/startup-messages.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover, LayeredHover } from '../editor-types.ts'
import { describeComputedDefault } from './computed-defaults.ts'
import { resolveFileCassandraVersion } from './file-version.ts'
import type { SettingAtCursor } from './key-path.ts'
import {
  findSettingAtOffset,
  type ResolvedSettingPath,
  resolveSettingKeyPath,
  type SettingKeyPathSegment,
  translateSettingKeyPath,
} from './key-path.ts'
import { describeSeeds, describeSettingOnNodes } from './node-values.ts'
import { describeSettingDefault, describeSettingType, isSecretSetting } from './setting-messages.ts'

/** Returns the hover at an offset, or undefined outside keys and values and for keys that no Cassandra version has. */
export function getCassandraYamlHover(
  snapshot: Snapshot,
  yaml: ParsedCassandraYaml,
  offset: number,
): LayeredHover | undefined {
  const written = findSettingAtOffset(yaml, offset)
  const match = written ?? findCommentedAtOffset(yaml, offset)
  if (!match || written?.entry.key.placeholder) return undefined
  const version = resolveFileCassandraVersion(snapshot, yaml)
  // Other products have keys of their own, so do not tell their users that Cassandra rejects a key.
  const docs = getSettingDocs(match.keys, version, version.stated || detectOtherProduct(yaml) === undefined)
  if (docs === undefined) return undefined
  const nodeValues = describeSettingOnNodes(snapshot, yaml, match.keys)
  const summary = match.keys.at(-1)!.key === 'seeds' ? describeSeeds(snapshot, yaml) : undefined
  return {
    span: match.span,
    markdown: [summary ?? docs.heading, ...docs.description].join('\n\n'),
    ...(summary && { summary }),
    background: [...nodeValues, ...docs.facts].join('\n\n'),
  }
}

function findCommentedAtOffset(
  { file }: ParsedCassandraYaml,
  offset: number,
): Pick<SettingAtCursor, 'keys' | 'span'> | undefined {
  const key = /^# ?(\w+):/.exec(getLineText(file, offsetToPosition(file, offset).line))?.[1]
  const span = key === undefined ? undefined : findCommentedSetting(file, key)?.line
  return span && span.start <= offset && offset <= span.end
    ? { keys: [{ key: key!, siblingClassName: undefined }], span }
    : undefined
}
/** Returns the part of the hover that needs neither the version nor the nodes. */
export function getSettingDescriptionHover(yaml: ParsedCassandraYaml, offset: number): Hover | undefined {
  const match = findSettingAtOffset(yaml, offset)
  const docs = match && getSettingDocs(match.keys, unspecifiedVersion, false)
  return docs && { span: match.span, markdown: [docs.heading, ...docs.description].join('\n\n') }
}

/** Renders the documentation of a setting in a version, without the values on nodes. Used for completion items. */
export function renderSettingDocs(
  keys: readonly SettingKeyPathSegment[],
  version: CassandraVersion,
): string | undefined {
  const docs = getSettingDocs(keys, version, true)
  return docs && [...docs.description, ...docs.facts].join('\n\n')
}

/**
 * Checks whether a default is a sentinel that makes Cassandra compute the value at startup. Applies only to settings
 * with a computed default.
 */
function isComputedSentinel(value: unknown): boolean {
  return value === 0 || value === -1
}

interface SettingDocs {
  readonly heading: string
  readonly description: readonly string[]
  readonly facts: readonly string[]
}

/** A setting, resolved in the version series that its documentation describes. */
interface DocumentedSetting {
  readonly keys: readonly SettingKeyPathSegment[]
  readonly key: string
  readonly series: VersionSeries
  /** Every version series that has the setting. */
  readonly supportedSeries: readonly VersionSeries[]
  /** Whether the version that the file is checked against has the setting. */
  readonly isSupported: boolean
  /** Whether this is a top-level setting under its own name, without dots. */
  readonly isTopLevel: boolean
  readonly resolved: ResolvedSettingPath
}

/** The documentation of a top-level setting depends only on the version, so hovers and completion lists share it. */
const getTopLevelDocs = memoize((_: SettingsCatalog) => new Map<string, SettingDocs>())

function getSettingDocs(
  keys: readonly SettingKeyPathSegment[],
  version: CassandraVersion,
  isValidated: boolean,
): SettingDocs | undefined {
  if (keys.length > 1) return buildSettingDocs(keys, version, isValidated)
  const docsByKey = getTopLevelDocs(getSettingsCatalog(version.series))
  const key = `${keys[0]!.key} ${isValidated} ${version.candidates.join()}`
  const docs = docsByKey.get(key) ?? buildSettingDocs(keys, version, isValidated)
  if (docs) docsByKey.set(key, docs)
  return docs
}

function buildSettingDocs(
  keys: readonly SettingKeyPathSegment[],
  version: CassandraVersion,
  isValidated: boolean,
): SettingDocs | undefined {
  const supportedSeries = allVersionSeries.filter(candidate => resolveSettingKeyPath(candidate, keys))
  const isSupported = supportedSeries.includes(version.series)
  const candidateSeries = version.candidates.find(candidate => supportedSeries.includes(candidate))
  const series = isSupported ? version.series : (candidateSeries ?? supportedSeries.at(-1))
  const resolved = series && resolveSettingKeyPath(series, keys)
  if (!series || !resolved) return undefined
  const { definition } = resolved
  const isTopLevel = keys.length === 1 && resolved.names.length === 1
  const setting = { keys, key: keys.at(-1)!.key, series, supportedSeries, isSupported, isTopLevel, resolved }
  const facts = definition ? listSettingFacts(setting, definition) : []
  if (!isSupported)
    facts.unshift(
      candidateSeries || !isValidated
        ? describeAvailability(supportedSeries)
        : describeUnsupportedKey(keys, version.series, supportedSeries),
    )
  return {
    heading: `**${keys.map(segment => segment.key).join('.')}**${definition ? ` · ${describeSettingType(series, definition)}` : ''}`,
    description: [findDescription(resolved, keys) ?? []].flat(),
    facts: facts.length > 0 ? [facts.map(fact => `${fact}.`).join('  \n')] : [],
  }
}

/** Lists the default, valid range, versions, other names and deprecation, in display order. */
function listSettingFacts(setting: DocumentedSetting, found: ResolvedSettingSchema): string[] {
  const { key, series, supportedSeries, isSupported } = setting
  const defaultText = describeDefault(setting, found)
  const validRange = describeValidRange(setting)
  const { deprecated } = found.property
  const facts: string[] = []
  if (defaultText !== undefined) facts.push(`Default in ${series}: ${defaultText}`)
  if (validRange !== undefined) facts.push(`Must be ${validRange}`)
  if (isSupported) facts.push(describeAvailability(supportedSeries))
  facts.push(...describeNameHistory(setting, found))
  if (deprecated !== undefined && !found.renamed)
    facts.push(`Deprecated${typeof deprecated === 'string' ? ` since ${deprecated}` : ''}`)
  if (isSecretSetting(key)) facts.push('The value is a secret, so Foretell never shows it')
  return facts
}

/** Describes the default. Where 0 or −1 means "compute at startup", describes the computed default instead. */
function describeDefault(
  { key, isTopLevel, resolved }: DocumentedSetting,
  found: ResolvedSettingSchema,
): string | undefined {
  const computed = isTopLevel ? describeComputedDefault(getLatestSettingName(key)) : undefined
  const staticDefault = describeSettingDefault(found, key)
  if (computed !== undefined && (staticDefault === undefined || isComputedSentinel(found.property.default)))
    return computed
  return staticDefault ?? (resolved.block ? undefined : 'none')
}

/** Describes the range that Cassandra enforces at startup. Omits the 32-bit integer limit, which is not informative. */
function describeValidRange({ series, resolved }: DocumentedSetting): string | undefined {
  const path = toNewestPath(resolved.names)
  const range = settingRanges.find(candidate => candidate.setting === path && candidate.series.includes(series))
  const text = range && describeSettingRange(range)
  return text?.includes('2147483647') ? undefined : text
}

function describeNameHistory(
  { keys, key, isTopLevel }: DocumentedSetting,
  found: ResolvedSettingSchema,
): readonly string[] {
  if (found.renamed && found.renamed.by !== key)
    return [`Renamed to \`${found.name}\` in ${findFirstSeriesWithName(keys, found.name)}`]
  return isTopLevel ? describeOtherNames(key) : []
}

function findDescription(
  { owner, names, definition }: ResolvedSettingPath,
  keys: readonly SettingKeyPathSegment[],
): string | undefined {
  const key = names.at(-1)!
  if (owner.kind === 'parameters') {
    const text = owner.ownerClass === undefined ? undefined : findClassParameterDescription(owner.ownerClass, key)
    return (
      text ?? `A parameter that is passed to ${owner.ownerClass === undefined ? 'the class' : code(owner.ownerClass)}.`
    )
  }
  const parents = keys.slice(0, -1).map(segment => segment.key)
  if (owner.kind === 'map') return findFreeFormSettingDescription(names) ?? `An entry of ${code(parents.join('.'))}.`
  if (owner.className !== rootConfigClass) return findNestedSettingDescription(owner.className, key)
  const quantity = findQuantityType(definition?.type ?? '')
  return findSettingDoc(getLatestSettingName(key), quantity?.minUnit)
}

function toNewestPath(names: readonly string[]): string {
  const [first = '', ...rest] = names
  return [getLatestSettingName(first), ...rest].join('.')
}

/** Formats a range of versions, such as `4.1 and later`, `3.11 and 4.0` or `all versions since 3.11`. */
function formatSeriesRange(seriesList: readonly VersionSeries[]): string {
  if (seriesList.length === allVersionSeries.length) return 'all versions since 3.11'
  const last = seriesList.at(-1)!
  if (seriesList.length === 1) return last === allVersionSeries.at(-1) ? `${last} and later` : `${last} only`
  if (last === allVersionSeries.at(-1)) return `${seriesList[0]} and later`
  return seriesList.length === 2 ? `${seriesList[0]} and ${last}` : `${seriesList[0]} to ${last}`
}

function describeAvailability(supportedSeries: readonly VersionSeries[]): string {
  return `Available in ${formatSeriesRange(supportedSeries)}`
}

function describeUnsupportedKey(
  keys: readonly SettingKeyPathSegment[],
  series: VersionSeries,
  supportedSeries: readonly VersionSeries[],
): string {
  const translatedKeys = translateSettingKeyPath(series, keys)
  const nameInSeries = translatedKeys?.map(({ key }) => key).join('.')
  const replacement = nameInSeries === undefined ? '' : ` In ${series}, it is called \`${nameInSeries}\`.`
  return `**Cassandra ${series} rejects this setting.**${replacement} ${describeAvailability(supportedSeries)}`
}

/** Finds the first version series that has the last key of a path under its new name. */
function findFirstSeriesWithName(keys: readonly SettingKeyPathSegment[], name: string): VersionSeries {
  const renamed = [...keys.slice(0, -1), { key: name, siblingClassName: undefined }]
  return allVersionSeries.find(
    series =>
      resolveSettingKeyPath(series, renamed)?.definition?.name === name &&
      !resolveSettingKeyPath(series, renamed)?.definition?.renamed,
  )!
}

/** Describes which versions use each other name of a renamed setting. */
function describeOtherNames(key: string): readonly string[] {
  const otherNames = listSettingAliases(key).filter(name => name !== key)
  return otherNames.flatMap(name => {
    const seriesList = allVersionSeries.filter(series => findSettingNameInSeries(series, name) === name)
    return seriesList.length > 0 ? [`Called \`${name}\` in ${formatSeriesRange(seriesList)}`] : []
  })
}
