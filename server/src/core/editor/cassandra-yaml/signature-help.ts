/** Signature help for a block of options in cassandra.yaml: lists the options and describes the one at the cursor. */
import {
  findClassParameterDescription,
  findNestedSettingDescription,
  listClassParameters,
} from '../../catalog/nested-settings-prose.ts'
import { findClassSchema } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { SignatureHelp } from '../editor-types.ts'
import { findSettingCompletionContext, type SettingCompletionContext } from './completion-context.ts'
import { resolveFileCassandraVersion } from './file-version.ts'
import { findSettingBlockSchema, resolveSettingKeyPath, type SettingBlockSchema } from './key-path.ts'
import { describeSettingType } from './setting-messages.ts'

/** A longer list would not be useful. */
const maxOptions = 30

/** Returns the signature help at an offset, or undefined at the top level and in blocks with free-form keys. */
export function getCassandraYamlSignatureHelp(
  snapshot: Snapshot,
  yaml: ParsedCassandraYaml,
  offset: number,
): SignatureHelp | undefined {
  const cursor = findSettingCompletionContext(yaml, offset)
  if (!cursor || cursor.target === 'item') return undefined

  const parentKeys = cursor.target === 'value' ? cursor.keys.slice(0, -1) : cursor.keys
  const parent = parentKeys.at(-1)
  const { series } = resolveFileCassandraVersion(snapshot, yaml)
  const block = parent && findSettingBlockSchema(series, parentKeys)
  if (!block || block.kind === 'map') return undefined
  const names = listOptions(block, series)
  if (names.length === 0 || names.length > maxOptions) return undefined

  const current = findActiveOption(cursor, names)
  const activeIndex =
    current === undefined ? names.findIndex(name => !cursor.siblingKeys.has(name)) : names.indexOf(current)

  const labelPrefix = `${parent.key}: `
  let labelOffset = labelPrefix.length
  const parameters = names.map(name => {
    const start = labelOffset
    labelOffset += name.length + 2
    const definition = resolveSettingKeyPath(series, [
      ...parentKeys,
      { key: name, siblingClassName: undefined },
    ])?.definition
    const parts = [definition ? describeSettingType(series, definition) : '', describeOption(block, name) ?? '']
    return { start, end: start + name.length, documentation: parts.filter(Boolean).join(' · ') }
  })

  return { label: labelPrefix + names.join(', '), parameters, activeParameter: Math.max(0, activeIndex) }
}

type OptionsBlock = Exclude<SettingBlockSchema, { readonly kind: 'map' }>

/** Lists the options of a block. For a class, omits read-only and deprecated options. */
function listOptions(block: OptionsBlock, series: VersionSeries): readonly string[] {
  if (block.kind === 'parameters') return block.ownerClass === undefined ? [] : listClassParameters(block.ownerClass)
  const properties = findClassSchema(series, block.className)?.properties ?? {}
  return Object.entries(properties).flatMap(([name, property]) =>
    property.readOnly || property.deprecated !== undefined ? [] : [name],
  )
}

/** Finds the option whose value is being typed, or whose name starts with the typed prefix. */
function findActiveOption(
  { target, keys, prefix }: SettingCompletionContext,
  names: readonly string[],
): string | undefined {
  if (target === 'value') return keys.at(-1)!.key
  return names.find(name => name === prefix || (prefix !== '' && name.startsWith(prefix)))
}

function describeOption(block: OptionsBlock, name: string): string | undefined {
  return block.kind === 'class'
    ? findNestedSettingDescription(block.className, name)
    : findClassParameterDescription(block.ownerClass ?? '', name)
}
