/** While a block of options is written: which options it has, and what the one at the cursor is for. */
import { parametersOf, proseOfOption, proseOfParameter } from '../../catalog/nested-settings-prose.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { classShape } from '../../catalog/settings-catalogue.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { SignatureHelp } from '../editor-types.ts'
import { type SettingsCursor, settingsCursorAt } from './cursor.ts'
import { type Block, blockBelow, resolveKeys } from './place.ts'
import { releaseOfYaml } from './release-of-file.ts'
import { typeWords } from './words.ts'

/** A longer list is no help. */
const mostOptions = 30

/** Undefined at the top of the file and in blocks of free keys. */
export function settingsSignatureAt(
  snapshot: Snapshot,
  yaml: ParsedCassandraYaml,
  offset: number,
): SignatureHelp | undefined {
  const cursor = settingsCursorAt(yaml, offset)
  if (!cursor || cursor.writes === 'item') return undefined
  const above = cursor.writes === 'value' ? cursor.keys.slice(0, -1) : cursor.keys
  const holder = above.at(-1)
  const { line } = releaseOfYaml(snapshot, yaml)
  const block = holder && blockBelow(line, above)
  if (!block || block.kind === 'map') return undefined
  const names = optionsOf(block, line)
  if (names.length === 0 || names.length > mostOptions) return undefined
  const current = optionAt(cursor, names)
  const active = current === undefined ? names.findIndex(name => !cursor.present.has(name)) : names.indexOf(current)
  const head = `${holder.key}: `
  let at = head.length
  const parameters = names.map(name => {
    const start = at
    at += name.length + 2
    const found = resolveKeys(line, [...above, { key: name, sibling: undefined }])?.found
    const words = [found ? typeWords(line, found) : '', proseIn(block, name) ?? '']
    return { start, end: start + name.length, documentation: words.filter(Boolean).join('. ') }
  })
  return { label: head + names.join(', '), parameters, activeParameter: Math.max(0, active) }
}

type BlockOfOptions = Exclude<Block, { readonly kind: 'map' }>

/** Options that may still be written: of a class without those that are for reading or on their way out. */
function optionsOf(block: BlockOfOptions, line: ReleaseLine): readonly string[] {
  if (block.kind === 'parameters') return block.of === undefined ? [] : parametersOf(block.of)
  const properties = classShape(line, block.className)?.properties ?? {}
  return Object.entries(properties).flatMap(([name, property]) =>
    property.readOnly || property.deprecated !== undefined ? [] : [name],
  )
}

/** The option whose value is written, or whose name is begun. */
function optionAt({ writes, keys, typed }: SettingsCursor, names: readonly string[]): string | undefined {
  if (writes === 'value') return keys.at(-1)!.key
  return names.find(name => name === typed || (typed !== '' && name.startsWith(typed)))
}

function proseIn(block: BlockOfOptions, name: string): string | undefined {
  return block.kind === 'class' ? proseOfOption(block.className, name) : proseOfParameter(block.of ?? '', name)
}
