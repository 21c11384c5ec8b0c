/**
 * Completion for cassandra.yaml: the settings and nested options of the file's Cassandra version, keyword values,
 * units, names from the workspace and block snippets.
 */

import { type CassandraVersion, isSince } from '../../catalog/cassandra-version.ts'
import { listClassParameters, listFreeFormSettingKeys } from '../../catalog/nested-settings-prose.ts'
import {
  acceptsDottedKeys,
  findClassSchema,
  getLatestSettingName,
  listSettingAliases,
  rootConfigClass,
} from '../../catalog/settings-catalog.ts'
import { findSettingDoc } from '../../catalog/settings-prose.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { requiredSettings } from '../../model/node/excerpts.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'
import { findSettingCompletionContext, type SettingCompletionContext } from './completion-context.ts'
import { describeComputedDefault } from './computed-defaults.ts'
import { resolveFileCassandraVersion } from './file-version.ts'
import { renderSettingDocs } from './hover.ts'
import {
  findSettingBlockSchema,
  resolveSettingKeyPath,
  type SettingBlockSchema,
  type SettingKeyPathSegment,
} from './key-path.ts'
import { describeSettingDefault, describeSettingType, isSecretSetting } from './setting-messages.ts'
import { getSettingSnippet } from './snippets.ts'
import { completeSettingValue, listOtherNodes, suggestSeedList } from './value-completion.ts'

/** The context in which the keys of a block are suggested. */
interface KeyCompletionContext {
  readonly cursor: SettingCompletionContext
  readonly version: CassandraVersion
  /** Comma-separated addresses, for snippets that contain a seed list. */
  readonly seeds: string
  /** The file of another node. */
  readonly neighbor: ParsedCassandraYaml | undefined
}

/** Returns the completion items at an offset of a cassandra.yaml. Returns an empty list when nothing applies. */
export function getCassandraYamlCompletions(
  snapshot: Snapshot,
  yaml: ParsedCassandraYaml,
  offset: number,
): readonly CompletionItem[] {
  const cursor = findSettingCompletionContext(yaml, offset)
  if (!cursor) return []
  const { path } = yaml.file
  const version = resolveFileCassandraVersion(snapshot, yaml)
  if (cursor.target !== 'key') return completeSettingValue(snapshot, path, version.series, cursor)
  const dotIndex = cursor.keys.length === 0 && acceptsDottedKeys(version.series) ? cursor.prefix.lastIndexOf('.') : -1
  if (dotIndex > 0) return completeDottedKeys(cursor.prefix.slice(0, dotIndex), cursor, version)
  const block = findSettingBlockSchema(version.series, cursor.keys)
  const neighbor = listOtherNodes(snapshot, path)[0]?.yaml
  if (block) return completeBlockKeys(block, { cursor, version, seeds: suggestSeedList(snapshot, path), neighbor })
  return cursor.inListItem ? completeSettingValue(snapshot, path, version.series, { ...cursor, target: 'item' }) : []
}

function completeBlockKeys(block: SettingBlockSchema, context: KeyCompletionContext): readonly CompletionItem[] {
  if (block.kind === 'class') return completeClassKeys(block.className, context)
  const { cursor, version, seeds } = context
  return listKnownKeys(block, cursor.keys)
    .filter(name => !cursor.siblingKeys.has(name))
    .map(name => {
      const snippet = cursor.hasColon ? undefined : getSettingSnippet(name, version.series, seeds)
      return createKeyItem(name, context, { rank: 1, ...omitUndefined({ snippet }) })
    })
}

/** Returns the common key names for a block whose keys are not defined by a class. */
function listKnownKeys(
  block: Exclude<SettingBlockSchema, { readonly kind: 'class' }>,
  keys: readonly SettingKeyPathSegment[],
): readonly string[] {
  if (block.kind === 'map') return listFreeFormSettingKeys(keys.map(({ key }) => key))
  return block.ownerClass === undefined ? [] : listClassParameters(block.ownerClass)
}

function completeClassKeys(className: string, context: KeyCompletionContext): readonly CompletionItem[] {
  const { cursor, version } = context
  const shape = findClassSchema(version.series, className)
  if (!shape) return []
  const isTopLevel = className === rootConfigClass
  const usedKeys = listUsedKeys(cursor.siblingKeys, isTopLevel)
  const items: CompletionItem[] = []
  for (const [name, property] of Object.entries(shape.properties)) {
    if (property.readOnly || usedKeys.has(name)) continue
    const snippet = cursor.hasColon ? undefined : buildBlockSnippet(name, isTopLevel, context)
    const deprecated = property.deprecated !== undefined
    const rank = deprecated ? 3 : () => (isTopLevel ? rankSetting(name, context) : 1)
    items.push(createKeyItem(name, context, { rank, deprecated, ...omitUndefined({ snippet }) }))
  }
  for (const [name, renamed] of Object.entries(shape.replaced ?? {}))
    if (!usedKeys.has(name) && !usedKeys.has(renamed.by) && !Object.hasOwn(shape.properties, name))
      items.push(createKeyItem(name, context, { rank: 4, deprecated: true }))
  return items
}

/**
 * Returns the keys that are already set. At the top level, a setting counts as set under any of its names, or when one
 * of its dotted options is set.
 */
function listUsedKeys(siblingKeys: ReadonlySet<string>, isTopLevel: boolean): ReadonlySet<string> {
  if (!isTopLevel) return siblingKeys
  return new Set([...siblingKeys].flatMap(key => listSettingAliases(key.split('.')[0]!)))
}

/** Nearly every production node sets these. */
const usualSettings = [
  'cluster_name',
  'listen_address',
  'rpc_address',
  'num_tokens',
  'commitlog_sync_period',
  'data_file_directories',
  'commitlog_directory',
  'authenticator',
  'authorizer',
]

/** Of the hundreds of top-level settings, the required ones come first, and those without a description last. */
function rankSetting(name: string, { neighbor }: KeyCompletionContext): number {
  const latest = getLatestSettingName(name)
  if (requiredSettings.includes(latest)) return -2
  if (findYamlEntry(neighbor?.root, name)) return -1
  if (usualSettings.includes(latest)) return 0
  return findSettingDoc(latest) === undefined ? 2 : 1
}

/** Completes a top-level key of the form `block.option: value`. */
function completeDottedKeys(
  parentKey: string,
  cursor: SettingCompletionContext,
  version: CassandraVersion,
): readonly CompletionItem[] {
  const block = findSettingBlockSchema(version.series, [{ key: parentKey, siblingClassName: undefined }])
  const shape = block?.kind === 'class' ? findClassSchema(version.series, block.className) : undefined
  return Object.entries(shape?.properties ?? {}).flatMap(([name, property]) => {
    const dottedKey = `${parentKey}.${name}`
    return property.readOnly || cursor.siblingKeys.has(dottedKey)
      ? []
      : [createKeyItem(dottedKey, { cursor, version }, { rank: 1, deprecated: property.deprecated !== undefined })]
  })
}

/**
 * Returns the full snippet of a block if there is one. For other blocks, returns the key followed by an indented line.
 */
function buildBlockSnippet(
  name: string,
  isTopLevel: boolean,
  { cursor, version, seeds }: KeyCompletionContext,
): string | undefined {
  const { series } = version
  const resolved = resolveSettingKeyPath(series, [...cursor.keys, { key: name, siblingClassName: undefined }])
  if (resolved && (isTopLevel || name === 'parameters')) {
    const snippet = getSettingSnippet(name, series, seeds)
    if (snippet !== undefined) return snippet
  }
  if (!resolved?.block) return undefined
  if (resolved.definition?.type !== 'ParameterizedClass') return `${name}:\n  $0`
  return isSince(series, '5.0') ? undefined : `${name}:\n  - class_name: $0`
}

interface KeyItemOptions {
  readonly rank: number | (() => number)
  readonly deprecated?: boolean
  readonly snippet?: string
}

function createKeyItem(
  name: string,
  { cursor, version }: Pick<KeyCompletionContext, 'cursor' | 'version'>,
  { rank, deprecated, snippet }: KeyItemOptions,
): CompletionItem {
  const getKeys = () => [...cursor.keys, { key: name, siblingClassName: undefined }]
  // There are hundreds of settings, and only those that match the typed text are described and sorted.
  return {
    label: name,
    kind: snippet === undefined ? 'key' : 'snippet',
    insertText: snippet ?? (cursor.hasColon ? name : `${name}: `),
    replace: cursor.replace,
    get detail() {
      return formatKeyDetail(getKeys(), version.series)
    },
    get documentation() {
      return renderSettingDocs(getKeys(), version)
    },
    get rank() {
      return typeof rank === 'number' ? rank : rank()
    },
    ...(snippet !== undefined && { snippet: true }),
    ...(deprecated && { deprecated }),
  }
}

/** Formats the type and default of a setting, such as `duration (ms, s, m, h, d) · default: 3h`. */
function formatKeyDetail(keys: readonly SettingKeyPathSegment[], series: VersionSeries): string | undefined {
  const resolved = resolveSettingKeyPath(series, keys)
  const definition = resolved?.definition
  if (!definition) return undefined
  const key = keys.at(-1)!.key
  const type = describeSettingType(series, definition)
  if (isSecretSetting(key) || resolved.block) return type
  const defaultText =
    describeSettingDefault(definition, key) ??
    (keys.length === 1 ? describeComputedDefault(getLatestSettingName(key)) : undefined)
  return defaultText === undefined ? type : `${type} · default: ${defaultText.replaceAll('`', '')}`
}
