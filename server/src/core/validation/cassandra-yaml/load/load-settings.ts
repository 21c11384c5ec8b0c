/**
 * cassandra.yaml as a release loads it: settings by the names that it keeps them under, and everything that it refuses
 * while loading.
 */

import { memoByKey, once } from '../../../cache/memo.ts'
import { isSince } from '../../../catalog/release.ts'
import { type ReleaseLine, releaseLines } from '../../../catalog/releases/release-lines.ts'
import { classShape, type FoundProperty, findPath, topClass } from '../../../catalog/settings-catalogue.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import {
  entryOf,
  entrySearch,
  type MappingKeys,
  mostEntriesKept,
  tableOf,
  type YamlEntry,
  type YamlMapping,
} from '../../../syntax/yaml/yaml-tree.ts'
import { lastEntries, setProperty } from './construct-value.ts'
import { type Construction, snakeOf } from './construction.ts'
import { isBean, type LoadedBean, type LoadedField, type LoadRefusal } from './loaded-value.ts'

export interface LoadedSettings {
  readonly line: ReleaseLine
  /** By present name; only what the file sets. Nested classes are beans. */
  readonly fields: ReadonlyMap<string, LoadedField>
  readonly refusals: readonly LoadRefusal[]
}

/** Flags of the JVM that change what is refused. */
export interface LoadFlags {
  /** `-Dcassandra.allow_new_old_config_keys=true` */
  readonly allowNewAndOldKeys: boolean
}
export const usualFlags: LoadFlags = { allowNewAndOldKeys: false }

/** All that a line refuses while it loads the file. Remembered by the parsed tree. */
export function refusalsOfLoading(
  { root }: ParsedCassandraYaml,
  line: ReleaseLine,
  flags: LoadFlags = usualFlags,
): readonly LoadRefusal[] {
  if (!root) return []
  const refusals = refusalsOfEntries(root, line)
  const twice = !flags.allowNewAndOldKeys && isSince(line, '4.1') ? twoNames(root, line) : []
  return twice.length === 0 ? refusals : [...refusals, ...twice]
}

const refusedEntries = entrySearch((entry, line: ReleaseLine) => loadEntries([entry], line).refusals.length > 0)

const refusalsOfEntries = memoByKey((root: YamlMapping, line: ReleaseLine) => {
  // Most of so many are refused, and would be loaded twice.
  if (tableOf(root).unplaced.length > mostEntriesKept) return loadEntries(root.entries, line).refusals
  const counting = refusedEntries(root, line).filter(entry => entryOf(root, entry.key.text) === entry)
  return loadEntries(counting, line).refusals
})

/** Some entries of the top of a file, as if there were no others. */
export function loadEntries(entries: readonly YamlEntry[], line: ReleaseLine): LoadedSettings {
  const context: Construction = { line, snake: snakeOf(line), refusals: [] }
  const fields = new Map<string, LoadedField>()
  for (const entry of lastEntries({ entries })) {
    if (entry.key.placeholder) continue
    const steps = findPath(line, entry.key.text) ?? []
    const field = setProperty(entry, steps.at(-1), { path: entry.key.text, owner: topClass }, context)
    if (field) setPath(fields, steps, field)
  }
  return { line, fields, refusals: context.refusals }
}

/** Sets a value below the beans of a dotted key; they are made when the file does not. */
function setPath(fields: Map<string, LoadedField>, steps: readonly FoundProperty[], field: LoadedField): void {
  const step = steps[0]
  if (step === undefined) return
  if (steps.length === 1) {
    fields.set(step.name, field)
    return
  }
  const before = fields.get(step.name)
  const inner = new Map(isBean(before?.value) ? before.value.fields : [])
  setPath(inner, steps.slice(1), field)
  const bean: LoadedBean = { kind: 'bean', className: step.type, fields: inner }
  fields.set(step.name, { ...(before ?? field), value: bean })
}

/** Old and new name of any class, both at the top: refused, even when the old name belongs to a nested class. */
function twoNames(root: YamlMapping, line: ReleaseLine): readonly LoadRefusal[] {
  const placeOf = (key: string) => entryOf(root, key)!.key.span
  return namedTwice(tableOf(root).keys, line).map(({ owner, old, by }) => ({
    kind: 'old-and-new-name',
    path: old,
    owner,
    at: placeOf(old),
    keySpan: placeOf(old),
    other: { name: by, span: placeOf(by) },
  }))
}

const namedTwice = memoByKey(({ last }: MappingKeys, line: ReleaseLine) =>
  oldNames()
    .get(line)!
    .filter(({ old, by }) => last.has(old) && last.has(by)),
)

interface OldName {
  readonly owner: string
  readonly old: string
  readonly by: string
}

const oldNames = once(() => new Map(releaseLines.map(line => [line, oldNamesIn(line)])))

function oldNamesIn(line: ReleaseLine): readonly OldName[] {
  const classes = [
    topClass,
    'EncryptionOptions.ServerEncryptionOptions',
    'EncryptionOptions',
    'EncryptionOptions.ClientEncryptionOptions',
  ]
  return classes.flatMap(owner =>
    Object.entries(classShape(line, owner)?.replaced ?? {}).flatMap(([old, { by }]) =>
      old === by ? [] : [{ owner, old, by }],
    ),
  )
}
