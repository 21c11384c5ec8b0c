/**
 * The catalog of cassandra.yaml settings for each version: types, defaults, renames and enums, extracted from that
 * version's jars.
 *
 * The data files in versions/ are generated (`npm run catalogue -- settings`). This module defines their types
 * and the common queries.
 */
import { isSince } from './cassandra-version.ts'
import { settingsCatalogData } from './versions/all-catalogs.ts'
import { allVersionSeries, type VersionSeries } from './versions/version-series.ts'

export type CatalogValue =
  string | number | boolean | null | readonly CatalogValue[] | { readonly [key: string]: CatalogValue }

export interface SettingSchema {
  /** The simple name of the Java type. Nested option classes and enums use their names in the catalog. */
  readonly type: string
  /** The type arguments of a list, set or map, or the element type of an array. */
  readonly of?: readonly (string | null)[]
  /** Omitted if the default is null, which often means that it is computed at startup. */
  readonly default?: CatalogValue
  /** Accepts an empty value even though the default is not null. */
  readonly nullable?: true
  /** The version that deprecated the property, or `true`. */
  readonly deprecated?: true | string
  readonly readOnly?: true
  /** The getter fails until startup has applied the options, so an empty value is rejected. */
  readonly unreadable?: true
  /** The property is set through a method, which may validate the value. */
  readonly setter?: true
}

export interface SettingReplacement {
  /** The current name. */
  readonly by: string
  /** Omitted if the type is the same as under the current name. */
  readonly type?: string
  readonly converter?: string
  readonly deprecated?: true
}

export interface ClassSchema {
  /** The parameter types of each constructor, which determine the accepted YAML structures. */
  readonly constructors: readonly (readonly string[])[]
  readonly abstract?: true
  /** The class extends a map, so it accepts any key. */
  readonly map?: true
  readonly properties: { readonly [name: string]: SettingSchema }
  readonly replaced?: { readonly [oldName: string]: SettingReplacement }
}

export interface SettingsCatalog {
  readonly line: VersionSeries
  /** The exact version that the catalog was extracted from, such as `5.0.9`. */
  readonly version: string
  /** A fingerprint of the program that extracted the catalog. */
  readonly madeBy: string
  readonly snakeYaml: string
  readonly classes: { readonly [name: string]: ClassSchema }
  readonly enums: { readonly [name: string]: readonly string[] }
  /** The classes that can be named without a package, by role (such as `IEndpointSnitch`). */
  readonly bundled: { readonly [role: string]: readonly string[] }
  /** Names and numbers that startup validation compares values with. */
  readonly words: {
    /** The CREATE TABLE and CREATE KEYSPACE options that guardrails can name. */
    readonly tableOptions?: readonly string[]
    readonly keyspaceOptions?: readonly string[]
    /** The categories that the audit log can be filtered by, in versions that validate them at startup. */
    readonly auditCategories?: readonly string[]
    /** The number of system keyspaces, which legacy thresholds include in their count. */
    readonly systemKeyspaces?: number
    /** The configurable startup checks, in versions where their names are strings rather than an enum. */
    readonly startupChecks?: readonly string[]
  }
}

const catalogs = settingsCatalogData as unknown as { readonly [L in VersionSeries]: SettingsCatalog }

export function getSettingsCatalog(series: VersionSeries): SettingsCatalog {
  return catalogs[series]
}

/** The Java class that the top level of cassandra.yaml is loaded into. */
export const rootConfigClass = 'Config'

/** Returns an own property, which is safe for names such as `constructor` and `toString`. */
function getOwn<T>(table: { readonly [name: string]: T } | undefined, name: string): T | undefined {
  return table !== undefined && Object.hasOwn(table, name) ? table[name] : undefined
}

export function findClassSchema(series: VersionSeries, name: string): ClassSchema | undefined {
  return getOwn(catalogs[series].classes, name)
}

export function findEnumConstants(series: VersionSeries, name: string): readonly string[] | undefined {
  return getOwn(catalogs[series].enums, name)
}

/** Returns whether a top-level `a.b: value` sets `b` inside `a`, as it does since 4.1. */
export function acceptsDottedKeys(series: VersionSeries): boolean {
  return isSince(series, '4.1')
}

export interface ResolvedSettingSchema {
  /**
   * The name under which the version stores the value. It differs from the requested name only if that is a legacy
   * name.
   */
  readonly name: string
  readonly property: SettingSchema
  /** The conversion from a legacy name's value to the current one. Omitted for a current name. */
  readonly renamed?: SettingReplacement
  /** The type that the value must have in the file. */
  readonly type: string
  readonly of?: readonly (string | null)[]
}

const propertyCache = new Map<VersionSeries, Map<string, Map<string, ResolvedSettingSchema>>>()

/** Resolves a key of a class as the version's YAML loader does. Returns undefined if the loader rejects the key. */
export function findConfigClassProperty(
  series: VersionSeries,
  className: string,
  key: string,
): ResolvedSettingSchema | undefined {
  let classes = propertyCache.get(series)
  if (!classes) {
    classes = new Map()
    propertyCache.set(series, classes)
  }
  const cached = classes.get(className)?.get(key)
  if (cached) return cached
  const schema = findClassSchema(series, className)
  const property = schema && resolveProperty(schema, key)
  if (property) classes.set(className, (classes.get(className) ?? new Map()).set(key, property))
  return property
}

function resolveProperty(schema: ClassSchema, key: string): ResolvedSettingSchema | undefined {
  const renamed = getOwn(schema.replaced, key)
  const name = renamed?.by ?? key
  const property = getOwn(schema.properties, name)
  if (!property) return undefined
  const result: ResolvedSettingSchema = { name, property, type: renamed?.type ?? property.type }
  if (property.of && !renamed) return { ...result, of: property.of }
  return renamed ? { ...result, renamed } : result
}

/**
 * Resolves a top-level key to a path of properties, splitting it at dots if the series allows that. Returns undefined
 * if any segment is unknown.
 */
export function findSettingSchemaPath(
  series: VersionSeries,
  key: string,
): readonly ResolvedSettingSchema[] | undefined {
  const direct = findConfigClassProperty(series, rootConfigClass, key)
  if (direct) return [direct]
  if (!key.includes('.') || !acceptsDottedKeys(series)) return undefined
  const steps: ResolvedSettingSchema[] = []
  let className = rootConfigClass
  for (const segment of splitLikeJava(key)) {
    // The loader does not resolve legacy names inside a dotted key.
    const property = getOwn(findClassSchema(series, className)?.properties, segment)
    if (!property) return undefined
    steps.push({ name: segment, property, type: property.type, ...(property.of ? { of: property.of } : {}) })
    className = property.type
  }
  return steps.length > 0 ? steps : undefined
}

/** Splits a key like Java's `split("\\.")`, which drops trailing empty strings. */
function splitLikeJava(key: string): string[] {
  const parts = key.split('.')
  while (parts.length > 0 && parts.at(-1) === '') parts.pop()
  return parts
}

/** Returns whether a version series accepts a top-level key. */
export function acceptsSetting(series: VersionSeries, key: string): boolean {
  return findSettingSchemaPath(series, key) !== undefined
}

/** Returns the version series that accept a top-level key, oldest first. */
export function listSeriesWithSetting(key: string): readonly VersionSeries[] {
  return allVersionSeries.filter(series => acceptsSetting(series, key))
}

export interface LegacySettingName {
  readonly name: string
  readonly renamed: SettingReplacement
  /** The first version series in which the name is a legacy name. */
  readonly since: VersionSeries
}

const renamesByLegacyName: ReadonlyMap<string, LegacySettingName> = collectRenames()

function collectRenames(): Map<string, LegacySettingName> {
  const result = new Map<string, LegacySettingName>()
  for (const series of allVersionSeries)
    for (const [name, renamed] of Object.entries(catalogs[series].classes[rootConfigClass]?.replaced ?? {}))
      if (renamed.by !== name && !result.has(name)) result.set(name, { name, renamed, since: series })
  return result
}

/** Returns the latest name of a top-level setting, following all renames. */
export function getLatestSettingName(name: string): string {
  let current = name
  for (let step = 0; step < 10; step++) {
    const next = renamesByLegacyName.get(current)
    if (!next) return current
    current = next.renamed.by
  }
  return current
}

const aliasesByLatestName: ReadonlyMap<string, readonly string[]> = collectAliases()

function collectAliases(): Map<string, string[]> {
  const result = new Map<string, string[]>()
  for (const name of renamesByLegacyName.keys()) {
    const latest = getLatestSettingName(name)
    const aliases = result.get(latest) ?? [latest]
    aliases.push(name)
    result.set(latest, aliases)
  }
  return result
}

/** Returns all names that a setting has had, starting with the latest. */
export function listSettingAliases(name: string): readonly string[] {
  const latest = getLatestSettingName(name)
  return aliasesByLatestName.get(latest) ?? [latest]
}

const settingNameCache = new Map<VersionSeries, Map<string, string | undefined>>()

/**
 * Returns the name of a setting in a version series, preferring the current name to a legacy one. Returns undefined if
 * the series lacks the setting.
 */
export function findSettingNameInSeries(series: VersionSeries, name: string): string | undefined {
  let cache = settingNameCache.get(series)
  if (!cache) {
    cache = new Map()
    settingNameCache.set(series, cache)
  }
  // Names also come from user files, so unknown names must not grow the cache without limit.
  if (!cache.has(name)) {
    const resolvedName = resolveSettingName(series, name)
    if (resolvedName === undefined && cache.size > 5000) return undefined
    cache.set(name, resolvedName)
  }
  return cache.get(name)
}

function resolveSettingName(series: VersionSeries, name: string): string | undefined {
  const names = listSettingAliases(name)
  const properties = catalogs[series].classes[rootConfigClass]?.properties
  return (
    names.find(alias => getOwn(properties, alias) !== undefined) ??
    names.find(alias => findConfigClassProperty(series, rootConfigClass, alias) !== undefined)
  )
}

/** Returns all top-level keys that a version series accepts: current names first, then legacy names. */
export function listTopLevelSettings(series: VersionSeries): readonly string[] {
  const schema = catalogs[series].classes[rootConfigClass]!
  return [
    ...Object.keys(schema.properties),
    ...Object.keys(schema.replaced ?? {}).filter(name => !Object.hasOwn(schema.properties, name)),
  ]
}
