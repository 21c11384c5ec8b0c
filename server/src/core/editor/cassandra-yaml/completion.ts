/**
 * What may be written at the cursor of a cassandra.yaml: keys of the release and of its nested options, words, units,
 * names of the workspace, blocks.
 */

import { memo } from '../../cache/memo.ts'
import { freeKeysBelow, parametersOf } from '../../catalog/nested-settings-prose.ts'
import { isSince, type Release } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import {
  catalogueOf,
  classShape,
  namesOf,
  newestName,
  type ReleaseCatalogue,
  takesDottedKeys,
  topClass,
} from '../../catalog/settings-catalogue.ts'
import { proseOf } from '../../catalog/settings-prose.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'
import { startDefaultWords } from './computed-defaults.ts'
import { type SettingsCursor, settingsCursorAt } from './cursor.ts'
import { settingMarkdown } from './hover.ts'
import { type Block, blockBelow, type KeyInBlock, resolveKeys } from './place.ts'
import { releaseOfYaml } from './release-of-file.ts'
import { snippetOf } from './snippets.ts'
import { settingValues, suggestedSeeds } from './values.ts'
import { isSecret, sayDefault, typeWords } from './words.ts'

/** What the keys of a block are offered by. */
interface KeyContext {
  readonly cursor: SettingsCursor
  readonly release: Release
  /** Addresses with commas, for snippets that hold seeds. */
  readonly seeds: string
}

/** Total: where nothing fits, nothing is offered. */
export function settingsCompletionsAt(
  snapshot: Snapshot,
  yaml: ParsedCassandraYaml,
  offset: number,
): readonly CompletionItem[] {
  const cursor = settingsCursorAt(yaml, offset)
  if (!cursor) return []
  const { path } = yaml.file
  const release = releaseOfYaml(snapshot, yaml)
  if (cursor.writes !== 'key') return settingValues(snapshot, path, release.line, cursor)
  const dot = cursor.keys.length === 0 && takesDottedKeys(release.line) ? cursor.typed.lastIndexOf('.') : -1
  if (dot > 0) return dottedKeys(cursor.typed.slice(0, dot), cursor, release)
  const block = blockBelow(release.line, cursor.keys)
  if (block) return keysOfBlock(block, { cursor, release, seeds: suggestedSeeds(snapshot, path) })
  return cursor.inItem ? settingValues(snapshot, path, release.line, { ...cursor, writes: 'item' }) : []
}

function keysOfBlock(block: Block, context: KeyContext): readonly CompletionItem[] {
  if (block.kind === 'class') return keysOfClass(block.className, context)
  const { cursor, release, seeds } = context
  return freeNames(block, cursor.keys)
    .filter(name => !cursor.present.has(name))
    .map(name => {
      const snippet = cursor.hasColon ? undefined : snippetOf(name, release.line, seeds)
      return keyItem(name, context, { rank: 1, ...(snippet === undefined ? {} : { snippet }) })
    })
}

/** Usual names in a block whose keys no class fixes. */
function freeNames(block: Exclude<Block, { readonly kind: 'class' }>, keys: readonly KeyInBlock[]): readonly string[] {
  if (block.kind === 'map') return freeKeysBelow(keys.map(({ key }) => key))
  return block.of === undefined ? [] : parametersOf(block.of)
}

function keysOfClass(className: string, context: KeyContext): readonly CompletionItem[] {
  const { cursor, release } = context
  const shape = classShape(release.line, className)
  if (!shape) return []
  const atTop = className === topClass
  const taken = takenNames(cursor.present, atTop)
  const items: CompletionItem[] = []
  for (const [name, property] of Object.entries(shape.properties)) {
    if (property.readOnly || taken.has(name)) continue
    const snippet = cursor.hasColon ? undefined : blockSnippet(name, atTop, context)
    const deprecated = property.deprecated !== undefined
    const rank = deprecated ? 3 : rankOfPresent(name, atTop)
    items.push(keyItem(name, context, { rank, deprecated, ...(snippet === undefined ? {} : { snippet }) }))
  }
  for (const [name, renamed] of Object.entries(shape.replaced ?? {}))
    if (!taken.has(name) && !taken.has(renamed.by) && !Object.hasOwn(shape.properties, name))
      items.push(keyItem(name, context, { rank: 4, deprecated: true }))
  return items
}

/** At the top a setting is taken under each of its names, and by its dotted options. */
function takenNames(present: ReadonlySet<string>, atTop: boolean): ReadonlySet<string> {
  if (!atTop) return present
  return new Set([...present].flatMap(key => namesOf(key.split('.')[0]!)))
}

/** Of the hundreds at the top, those that somebody explained come first. */
function rankOfPresent(name: string, atTop: boolean): number {
  return !atTop || proseOf(newestName(name)) !== undefined ? 1 : 2
}

/** `block.option: value`, which stands at the top. */
function dottedKeys(above: string, cursor: SettingsCursor, release: Release): readonly CompletionItem[] {
  const block = blockBelow(release.line, [{ key: above, sibling: undefined }])
  const shape = block?.kind === 'class' ? classShape(release.line, block.className) : undefined
  return Object.entries(shape?.properties ?? {}).flatMap(([name, property]) => {
    const dotted = `${above}.${name}`
    return property.readOnly || cursor.present.has(dotted)
      ? []
      : [keyItem(dotted, { cursor, release }, { rank: 1, deprecated: property.deprecated !== undefined })]
  })
}

/** The written-out block; for other blocks the key with an indented line below. */
function blockSnippet(name: string, atTop: boolean, { cursor, release, seeds }: KeyContext): string | undefined {
  const { line } = release
  const resolved = resolveKeys(line, [...cursor.keys, { key: name, sibling: undefined }])
  if (resolved && (atTop || name === 'parameters')) {
    const snippet = snippetOf(name, line, seeds)
    if (snippet !== undefined) return snippet
  }
  if (!resolved?.block) return undefined
  if (resolved.found?.type !== 'ParameterizedClass') return `${name}:\n  $0`
  return isSince(line, '5.0') ? undefined : `${name}:\n  - class_name: $0`
}

interface KeyLook {
  readonly rank: number
  readonly deprecated?: boolean
  readonly snippet?: string
}

function keyItem(
  name: string,
  { cursor, release }: Pick<KeyContext, 'cursor' | 'release'>,
  { rank, deprecated, snippet }: KeyLook,
): CompletionItem {
  const keys: readonly KeyInBlock[] = [...cursor.keys, { key: name, sibling: undefined }]
  const documentation = documentationOf(keys, cursor, release)
  const detail = detailOf(keys, release.line)
  return {
    label: name,
    kind: snippet === undefined ? 'key' : 'snippet',
    ...(detail === undefined ? {} : { detail }),
    ...(documentation === undefined ? {} : { documentation }),
    insertText: snippet ?? (cursor.hasColon ? name : `${name}: `),
    ...(snippet === undefined ? {} : { snippet: true }),
    replace: cursor.replace,
    ...(deprecated ? { deprecated: true } : {}),
    rank,
  }
}

/** Pages of the keys at the top: every list shows them all, and the release line alone decides them. */
const pagesAtTop = memo((_: ReleaseCatalogue) => new Map<string, string | undefined>())

function documentationOf(keys: readonly KeyInBlock[], cursor: SettingsCursor, release: Release): string | undefined {
  if (cursor.keys.length > 0) return settingMarkdown(keys, release)
  const pages = pagesAtTop(catalogueOf(release.line))
  const { key } = keys[0]!
  if (!pages.has(key)) pages.set(key, settingMarkdown(keys, release))
  return pages.get(key)
}

/** `duration (ms, s, m, h, d) · 3h`. */
function detailOf(keys: readonly KeyInBlock[], line: ReleaseLine): string | undefined {
  const resolved = resolveKeys(line, keys)
  const found = resolved?.found
  if (!found) return undefined
  const key = keys.at(-1)!.key
  const type = typeWords(line, found)
  if (isSecret(key) || resolved.block) return type
  const fallback = sayDefault(found, key) ?? (keys.length === 1 ? startDefaultWords(newestName(key)) : undefined)
  return fallback === undefined ? type : `${type} · ${fallback.replaceAll('`', '')}`
}
