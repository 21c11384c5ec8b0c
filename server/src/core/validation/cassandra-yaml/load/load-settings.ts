/**
 * Loads cassandra.yaml as a given Cassandra version does. The result is the settings, keyed by that version's field
 * names, and every error that loading raises.
 */

import { lazy, memoizeByKey } from '../../../cache/memoize.ts'
import { isSince } from '../../../catalog/cassandra-version.ts'
import {
  findClassSchema,
  findSettingSchemaPath,
  type ResolvedSettingSchema,
  rootConfigClass,
} from '../../../catalog/settings-catalog.ts'
import { allVersionSeries, type VersionSeries } from '../../../catalog/versions/version-series.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import {
  createYamlEntrySearch,
  findYamlEntry,
  getYamlEntryTable,
  maxCachedYamlEntries,
  type YamlEntry,
  type YamlKeyIndex,
  type YamlMapping,
} from '../../../syntax/yaml/yaml-tree.ts'
import { dropVersionErrorsInBranches, isInTemplateBranch } from '../template-branches.ts'
import { dedupeYamlEntries, loadBeanProperty } from './construct-value.ts'
import { getSnakeYamlVersion, type SettingLoadContext } from './load-context.ts'
import {
  isLoadedYamlBean,
  type LoadedSettingField,
  type LoadedYamlBean,
  type SettingLoadError,
} from './loaded-value.ts'

export interface LoadedSettings {
  readonly series: VersionSeries
  /** The settings that the file sets, by their current name. Nested classes are beans. */
  readonly fields: ReadonlyMap<string, LoadedSettingField>
  readonly errors: readonly SettingLoadError[]
}

/** JVM flags that affect what loading rejects. */
export interface SettingsLoaderFlags {
  /** `-Dcassandra.allow_new_old_config_keys=true` */
  readonly allowNewAndOldKeys: boolean
}
export const defaultSettingsLoaderFlags: SettingsLoaderFlags = { allowNewAndOldKeys: false }

/** Returns all errors that a version series raises while it loads the file. Cached per parsed tree. */
export function findSettingLoadErrors(
  { root, template }: ParsedCassandraYaml,
  series: VersionSeries,
  flags: SettingsLoaderFlags = defaultSettingsLoaderFlags,
): readonly SettingLoadError[] {
  if (!root) return []
  const errors = findEntryErrors(root, series)
  const nameConflicts = !flags.allowNewAndOldKeys && isSince(series, '4.1') ? findNameConflicts(root, series) : []
  if (!template) return nameConflicts.length === 0 ? errors : [...errors, ...nameConflicts]

  // A wrong value is still wrong if other versions lack its key. A key is unknown only if all versions lack it.
  const isRejectedBy = (other: VersionSeries, { path, kind }: SettingLoadError): boolean =>
    findEntryErrors(root, other).some(error =>
      kind === 'unknown-key' ? error.kind === kind && path.startsWith(error.path) : path.startsWith(error.path),
    )
  return [
    ...dropVersionErrorsInBranches(errors, isRejectedBy),
    ...nameConflicts.filter(({ span, newKey }) => ![span, newKey?.span ?? span].some(isInTemplateBranch)),
  ]
}

const findRejectedEntries = createYamlEntrySearch(
  (entry, series: VersionSeries) => loadSettingEntries([entry], series).errors.length > 0,
)

const findEntryErrors = memoizeByKey((root: YamlMapping, series: VersionSeries) => {
  // In a file with this many entries most are rejected, and filtering first would load them twice.
  if (getYamlEntryTable(root).sharedEntries.length > maxCachedYamlEntries)
    return loadSettingEntries(root.entries, series).errors
  const effectiveEntries = findRejectedEntries(root, series).filter(
    entry => findYamlEntry(root, entry.key.text) === entry,
  )
  return loadSettingEntries(effectiveEntries, series).errors
})

/** Loads the given top-level entries as if the file had no others. */
export function loadSettingEntries(entries: readonly YamlEntry[], series: VersionSeries): LoadedSettings {
  const context: SettingLoadContext = { series, snakeYaml: getSnakeYamlVersion(series), errors: [] }
  const fields = new Map<string, LoadedSettingField>()
  for (const entry of dedupeYamlEntries({ entries })) {
    if (entry.key.placeholder) continue
    const properties = findSettingSchemaPath(series, entry.key.text) ?? []
    const field = loadBeanProperty(entry, properties.at(-1), { path: entry.key.text, owner: rootConfigClass }, context)
    if (field) setPath(fields, properties, field)
  }
  return { series, fields, errors: context.errors }
}

/** Sets the field that a dotted key refers to, and creates the enclosing beans that the file does not define. */
function setPath(
  fields: Map<string, LoadedSettingField>,
  properties: readonly ResolvedSettingSchema[],
  field: LoadedSettingField,
): void {
  const property = properties[0]
  if (property === undefined) return
  if (properties.length === 1) {
    fields.set(property.name, field)
    return
  }
  const existing = fields.get(property.name)
  const innerFields = new Map(isLoadedYamlBean(existing?.value) ? existing.value.fields : [])
  setPath(innerFields, properties.slice(1), field)
  const bean: LoadedYamlBean = { kind: 'bean', className: property.type, fields: innerFields }
  fields.set(property.name, { ...(existing ?? field), value: bean })
}

/**
 * Reports settings whose old and new names both appear at the top level. Cassandra rejects this even if the old name
 * belongs to a nested class.
 */
function findNameConflicts(root: YamlMapping, series: VersionSeries): readonly SettingLoadError[] {
  const getKeySpan = (key: string) => findYamlEntry(root, key)!.key.span
  return findRenamesWithBothKeys(getYamlEntryTable(root).keys, series).map(({ owner, oldName, newName }) => ({
    kind: 'old-and-new-name',
    path: oldName,
    owner,
    span: getKeySpan(oldName),
    keySpan: getKeySpan(oldName),
    newKey: { name: newName, span: getKeySpan(newName) },
  }))
}

const findRenamesWithBothKeys = memoizeByKey(({ lastIndexByKey }: YamlKeyIndex, series: VersionSeries) =>
  getRenamesBySeries()
    .get(series)!
    .filter(({ oldName, newName }) => lastIndexByKey.has(oldName) && lastIndexByKey.has(newName)),
)

interface SettingRename {
  readonly owner: string
  readonly oldName: string
  readonly newName: string
}

const getRenamesBySeries = lazy(() => new Map(allVersionSeries.map(series => [series, listRenames(series)])))

function listRenames(series: VersionSeries): readonly SettingRename[] {
  const classes = [
    rootConfigClass,
    'EncryptionOptions.ServerEncryptionOptions',
    'EncryptionOptions',
    'EncryptionOptions.ClientEncryptionOptions',
  ]
  return classes.flatMap(owner =>
    Object.entries(findClassSchema(series, owner)?.replaced ?? {}).flatMap(([oldName, { by: newName }]) =>
      oldName === newName ? [] : [{ owner, oldName, newName }],
    ),
  )
}
