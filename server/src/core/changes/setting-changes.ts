/**
 * Settings of a node that are other ones after an edit: as it runs with them, so that units, old names, short names of
 * classes, written defaults, comments and order are no change.
 */

import { memo } from '../cache/memo.ts'
import { releaseLines } from '../catalog/releases/release-lines.ts'
import { newestName } from '../catalog/settings-catalogue.ts'
import type { Node } from '../model/node/node.ts'
import { setting, writtenSetting } from '../model/node/setting.ts'
import { type Fact, knownValue } from '../source/fact.ts'
import { isSecretValue } from '../source/hidden-secret.ts'
import type { Span } from '../source/span.ts'
import type { ParsedCassandraYaml } from '../syntax/parsed-file.ts'
import type { YamlEntry, YamlNode } from '../syntax/yaml/yaml-tree.ts'
import { type SettingValue, settingAsStarted } from '../validation/cassandra-yaml/setting/as-started.ts'
import { simpleClassName } from '../validation/cassandra-yaml/setting/as-written.ts'
import type { Pair } from './pair-up.ts'

export interface SettingChange {
  /** Newest name, dotted where it is nested. */
  readonly name: string
  /** As a person would write it; undefined where nothing is set, and for secrets and what a template fills in. */
  readonly before: string | undefined
  readonly after: string | undefined
  /** The line that says it now, else the one that said it before. */
  readonly at: Span
  readonly side: 'before' | 'after'
}

/** In the order of the file as it is after the edit, then what was taken away. */
export const settingChanges: (pair: Pair<Node>) => readonly SettingChange[] = memo(pair => {
  const { before, after } = pair
  if (!before.yaml?.root || !after.yaml?.root) return []
  if (before.yaml === after.yaml && before.release === after.release) return []
  const was = writtenIn(before.yaml)
  const is = writtenIn(after.yaml)
  return [...new Set([...is.keys(), ...was.keys()])].flatMap(name => {
    const places = { was: was.get(name), is: is.get(name) }
    if (isSame(pair, name, places)) return []
    const at = (places.is ?? places.was)!
    return [
      {
        name,
        before: shownValue(before, name),
        after: shownValue(after, name),
        at: at.span,
        side: places.is ? ('after' as const) : ('before' as const),
      },
    ]
  })
})

interface Places {
  readonly was: YamlEntry | undefined
  readonly is: YamlEntry | undefined
}

function isSame({ before, after }: Pair<Node>, name: string, { was, is }: Places): boolean {
  const [a, b] = [setting(before, name), setting(after, name)]
  if (a.kind !== 'unknown' && b.kind !== 'unknown') return isEqual(a, b, name)
  // What a template fills in is the same where the template is.
  if (was && is && textOf(was.value) === textOf(is.value)) return true
  // Releases that a node may be read it differently, or its own refuses the name: one that reads both tells.
  return releaseLines.some(line => {
    const facts = [settingAsStarted(before.yaml, line, name), settingAsStarted(after.yaml, line, name)] as const
    return facts.every(({ kind }) => kind === 'known') && isEqual(...facts, name)
  })
}

function isEqual(a: Fact<SettingValue>, b: Fact<SettingValue>, name: string): boolean {
  if (a.kind !== 'known' || b.kind !== 'known') return a.kind === b.kind
  return spelled(a.value, name) === spelled(b.value, name)
}

/** Every setting that a file writes, blocks by what they hold. The last of several counts. */
const writtenIn = memo((yaml: ParsedCassandraYaml): ReadonlyMap<string, YamlEntry> => {
  const found = new Map<string, YamlEntry>()
  const add = (entry: YamlEntry, around: string) => {
    const { key, value } = entry
    const own = around === '' ? newestName(key.text) : `${around}.${key.text}`
    // A class with its parameters is one value.
    const isBlock = value?.kind === 'mapping' && !value.entries.some(inner => inner.key.text === 'class_name')
    if (isBlock) for (const inner of value.entries) add(inner, own)
    else found.set(own, entry)
  }
  for (const entry of yaml.root?.entries ?? []) if (!entry.key.placeholder) add(entry, '')
  return found
})

/** Texts that are lists. */
const listSettings: ReadonlySet<string> = new Set(['initial_token', 'seeds'])

/** One spelling for what means the same: order says nothing in lists of places, levels or names. */
function spelled(value: SettingValue, name?: string): string {
  if (typeof value === 'string' && listSettings.has(name ?? ''))
    return value
      .split(',')
      .map(item => item.trim())
      .sort()
      .join(',')
  if (typeof value === 'string') return simpleClassName(value)
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return JSON.stringify(value.map(item => spelled(item)).sort())
  const entries = Object.entries(value).map(([key, inner]) => [key, spelled(inner, key)] as const)
  const telling = entries.filter(([, inner]) => inner !== '' && inner !== '[]' && inner !== '{}')
  const [only] = telling
  if (telling.length === 1 && only![0] === 'class_name') return only![1]
  return JSON.stringify(Object.fromEntries(telling.sort(([a], [b]) => (a < b ? -1 : 1))))
}

function textOf(node: YamlNode | undefined): string {
  switch (node?.kind) {
    case undefined:
      return ''
    case 'scalar':
      return node.text
    case 'sequence':
      return JSON.stringify(node.items.map(textOf))
    case 'mapping':
      return JSON.stringify(node.entries.map(({ key, value }) => [key.text, textOf(value)]))
  }
}

const longest = 80

function shownValue(node: Node, name: string): string | undefined {
  const value = knownValue(setting(node, name))
  const text = knownValue(writtenSetting(node, name)) ?? (value === undefined ? undefined : spelled(value))
  if (text === undefined || isSecretValue(name.slice(name.lastIndexOf('.') + 1), text)) return undefined
  const simple = simpleClassName(text)
  return simple.length > longest ? `${simple.slice(0, longest - 1)}…` : simple
}
