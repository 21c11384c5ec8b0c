/**
 * cassandra.yaml as a release loads it: settings by the names that it keeps them under, and everything that it refuses
 * while loading.
 */
import { isSince } from '../../../catalog/release.ts'
import { type ReleaseLine, releaseLines } from '../../../catalog/releases/release-lines.ts'
import { classShape, type FoundProperty, findPath, topClass } from '../../../catalog/settings-catalogue.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { keysOf, type YamlEntry, type YamlMapping } from '../../../syntax/yaml/yaml-tree.ts'
import { memoWhile, once } from '../../../text/memo.ts'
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

/** Loads the file for a line. Remembered by the parsed tree. */
export function loadSettings(
  yaml: ParsedCassandraYaml,
  line: ReleaseLine,
  flags: LoadFlags = usualFlags,
): LoadedSettings {
  if (!yaml.root) return { line, fields: new Map(), refusals: [] }
  return flags.allowNewAndOldKeys ? loadWithBothNames(yaml.root, line) : loadUsually(yaml.root, line)
}

const treeOf = ({ entries }: YamlMapping) => entries
const loadUsually = memoWhile(treeOf, (root: YamlMapping, line: ReleaseLine) => load(root, line, usualFlags))
const loadWithBothNames = memoWhile(treeOf, (root: YamlMapping, line: ReleaseLine) =>
  load(root, line, { allowNewAndOldKeys: true }),
)

function load(root: YamlMapping, line: ReleaseLine, flags: LoadFlags): LoadedSettings {
  const loaded = loadEntries(root.entries, line)
  const twice = !flags.allowNewAndOldKeys && isSince(line, '4.1') ? twoNames(root.entries, line) : []
  return twice.length === 0 ? loaded : { ...loaded, refusals: [...loaded.refusals, ...twice] }
}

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
function twoNames(entries: readonly YamlEntry[], line: ReleaseLine): readonly LoadRefusal[] {
  const { last } = keysOf(entries)
  const placeOf = (key: string) => entries[last.get(key)!]!.key.span
  return oldNames()
    .get(line)!
    .filter(({ old, by }) => last.has(old) && last.has(by))
    .map(({ owner, old, by }) => ({
      kind: 'old-and-new-name',
      path: old,
      owner,
      at: placeOf(old),
      keySpan: placeOf(old),
      other: { name: by, span: placeOf(by) },
    }))
}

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
