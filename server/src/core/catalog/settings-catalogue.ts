/**
 * The settings of each release as its own jars have them: types, defaults, renames, enums. The data files beside this
 * one are generated (`npm run catalogue`); here is their shape and the questions that everybody asks of them.
 */
import { isSince } from './release.ts'
import { catalogueData } from './releases/all-catalogues.ts'
import { allVersionSeries, type VersionSeries } from './releases/release-lines.ts'

export type CatalogValue =
  | string
  | number
  | boolean
  | null
  | readonly CatalogValue[]
  | { readonly [key: string]: CatalogValue }

export interface PropertySchema {
  /** Java type by its simple name; nested option classes and enums by the catalogue's names. */
  readonly type: string
  /** Type arguments of a list, set or map; the element type of an array. */
  readonly of?: readonly (string | null)[]
  /** Missing when it is null: often computed at the start. */
  readonly default?: CatalogValue
  /** Takes an empty value although its default is not null. */
  readonly nullable?: true
  /** The release in which it was deprecated, or `true`. */
  readonly deprecated?: true | string
  readonly readOnly?: true
  /** Its getter fails before the start has applied the options; so an empty value is refused. */
  readonly unreadable?: true
  /** Set through a method, which may check the value. */
  readonly setter?: true
}

export interface PropertyRename {
  /** The name that it has now. */
  readonly by: string
  /** Missing: that of the new name. */
  readonly type?: string
  readonly converter?: string
  readonly deprecated?: true
}

export interface ClassSchema {
  /** Parameter types of each constructor: they decide which YAML shapes are taken. */
  readonly constructors: readonly (readonly string[])[]
  readonly abstract?: true
  /** A map by inheritance: takes any keys. */
  readonly map?: true
  readonly properties: { readonly [name: string]: PropertySchema }
  readonly replaced?: { readonly [oldName: string]: PropertyRename }
}

export interface SettingsCatalog {
  readonly line: VersionSeries
  /** The release that was read: `5.0.9`. */
  readonly version: string
  /** Fingerprint of the program that read it. */
  readonly madeBy: string
  readonly snakeYaml: string
  readonly classes: { readonly [name: string]: ClassSchema }
  readonly enums: { readonly [name: string]: readonly string[] }
  /** Role (`IEndpointSnitch`) → classes that may be named without a package. */
  readonly bundled: { readonly [role: string]: readonly string[] }
  /** Words and numbers that the start-up validation compares with. */
  readonly words: {
    /** Options of CREATE TABLE and CREATE KEYSPACE that guardrails may name. */
    readonly tableOptions?: readonly string[]
    readonly keyspaceOptions?: readonly string[]
    /** Where the start checks them: what the audit log may be narrowed to. */
    readonly auditCategories?: readonly string[]
    /** Keyspaces of the system, which old thresholds count in. */
    readonly systemKeyspaces?: number
    /** Checks that may be configured, where the names are texts and no enum. */
    readonly startupChecks?: readonly string[]
  }
}

const catalogs = catalogueData as unknown as { readonly [L in VersionSeries]: SettingsCatalog }

export function getSettingsCatalog(series: VersionSeries): SettingsCatalog {
  return catalogs[series]
}

/** The class that the top of cassandra.yaml fills. */
export const rootConfigClass = 'Config'

/** Own property, safe for names such as `constructor` and `toString`. */
function getOwn<T>(table: { readonly [name: string]: T } | undefined, name: string): T | undefined {
  return table !== undefined && Object.hasOwn(table, name) ? table[name] : undefined
}

export function findClassSchema(series: VersionSeries, name: string): ClassSchema | undefined {
  return getOwn(catalogs[series].classes, name)
}

export function findEnumConstants(series: VersionSeries, name: string): readonly string[] | undefined {
  return getOwn(catalogs[series].enums, name)
}

/** From 4.1 on `a.b: value` at the top sets `b` inside `a`. */
export function acceptsDottedKeys(series: VersionSeries): boolean {
  return isSince(series, '4.1')
}

export interface ResolvedProperty {
  /** The name that the release keeps the value under; equals the name asked for unless that is an old one. */
  readonly name: string
  readonly property: PropertySchema
  /** How an old name's value becomes the new one's; missing for a present name. */
  readonly renamed?: PropertyRename
  /** Type that the value must have as written. */
  readonly type: string
  readonly of?: readonly (string | null)[]
}

const propertyCache = new Map<VersionSeries, Map<string, Map<string, ResolvedProperty>>>()

/** A key of a class as the release's loader finds it; undefined when it refuses the key. */
export function findConfigProperty(
  series: VersionSeries,
  className: string,
  key: string,
): ResolvedProperty | undefined {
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

function resolveProperty(schema: ClassSchema, key: string): ResolvedProperty | undefined {
  const renamed = getOwn(schema.replaced, key)
  const name = renamed?.by ?? key
  const property = getOwn(schema.properties, name)
  if (!property) return undefined
  const result: ResolvedProperty = { name, property, type: renamed?.type ?? property.type }
  if (property.of && !renamed) return { ...result, of: property.of }
  return renamed ? { ...result, renamed } : result
}

/**
 * Path of property classes for a top-level key, dotted where the line allows it; undefined when some step is unknown.
 */
export function findPropertyPath(series: VersionSeries, key: string): readonly ResolvedProperty[] | undefined {
  const direct = findConfigProperty(series, rootConfigClass, key)
  if (direct) return [direct]
  if (!key.includes('.') || !acceptsDottedKeys(series)) return undefined
  const steps: ResolvedProperty[] = []
  let className = rootConfigClass
  for (const segment of splitLikeJava(key)) {
    // Inside a dotted key the loader does not look at old names.
    const property = getOwn(findClassSchema(series, className)?.properties, segment)
    if (!property) return undefined
    steps.push({ name: segment, property, type: property.type, ...(property.of ? { of: property.of } : {}) })
    className = property.type
  }
  return steps.length > 0 ? steps : undefined
}

/** As Java's `split("\\.")`: empty parts at the end do not count. */
function splitLikeJava(key: string): string[] {
  const parts = key.split('.')
  while (parts.length > 0 && parts.at(-1) === '') parts.pop()
  return parts
}

/** Whether a line takes the key at the top. */
export function acceptsSetting(series: VersionSeries, key: string): boolean {
  return findPropertyPath(series, key) !== undefined
}

/** The lines that take a key at the top, in order. */
export function listSeriesWithSetting(key: string): readonly VersionSeries[] {
  return allVersionSeries.filter(series => acceptsSetting(series, key))
}

export interface LegacySettingName {
  readonly name: string
  readonly renamed: PropertyRename
  /** The first line in which it is an old name. */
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

/** What became of an old top-level name; undefined for a name that was never replaced. */
export function findSettingRename(name: string): LegacySettingName | undefined {
  return renamesByLegacyName.get(name)
}

/** The newest name of a top-level setting, through every rename. */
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

/** All names that a setting has had, the newest first. */
export function listSettingAliases(name: string): readonly string[] {
  const latest = getLatestSettingName(name)
  return aliasesByLatestName.get(latest) ?? [latest]
}

const settingNameCache = new Map<VersionSeries, Map<string, string | undefined>>()

/** The name under which a line knows a setting, its present name if it has several; undefined when it has none. */
export function findSettingNameInSeries(series: VersionSeries, name: string): string | undefined {
  let cache = settingNameCache.get(series)
  if (!cache) {
    cache = new Map()
    settingNameCache.set(series, cache)
  }
  // Names come from files too: what no release has is not remembered.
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
    names.find(alias => findConfigProperty(series, rootConfigClass, alias) !== undefined)
  )
}

/** Every key that a line takes at the top: present names, then old ones. */
export function listTopLevelSettings(series: VersionSeries): readonly string[] {
  const schema = catalogs[series].classes[rootConfigClass]!
  return [
    ...Object.keys(schema.properties),
    ...Object.keys(schema.replaced ?? {}).filter(name => !Object.hasOwn(schema.properties, name)),
  ]
}
