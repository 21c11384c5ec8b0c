/** Parser for YAML inventories, which consist of groups with `hosts`, `children` and `vars`. */

import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import { memoize } from '../../../cache/memoize.ts'
import { createExcerptFactory, type ExcerptFactory, getExcerptSpan } from '../../../source/excerpt.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { parseAnsibleYaml } from '../../../syntax/yaml/tool-yaml.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar } from '../../../syntax/yaml/yaml-tree.ts'
import { createJinjaInteger, type JinjaValue } from '../jinja/value.ts'
import { parseHostRange } from './host-range.ts'
import type { InventoryEntry, InventoryHostEntry } from './inventory-entries.ts'
import { readVariableMapping } from './variables-file.ts'

const groupKeys: ReadonlySet<string> = new Set(['hosts', 'children', 'vars'])
const inventoryKeyPattern = /^[ \t]*["']?(?:hosts|children)["']?[ \t]*:/m

const isEmpty = (node: YamlNode | undefined): boolean =>
  !node || (node.kind === 'scalar' && /^(?:|~|null)$/.test(node.text))

/** Returns the top-level groups of a YAML inventory, or undefined for any other file. */
export const findYamlInventoryRoot = memoize((file: SourceFile): YamlMapping | undefined => {
  if (!inventoryKeyPattern.test(file.text)) return undefined
  const { root } = parseAnsibleYaml(file)
  if (root?.kind !== 'mapping' || root.entries.length === 0) return undefined
  const isGroup = ({ value }: YamlEntry) =>
    isEmpty(value) || (value?.kind === 'mapping' && value.entries.every(({ key }) => groupKeys.has(key.text)))
  const hasHosts = root.entries.some(({ value }) => value?.kind === 'mapping')
  return hasHosts && root.entries.every(isGroup) ? root : undefined
})

interface Reader {
  readonly entries: InventoryEntry[]
  readonly excerpt: ExcerptFactory
  readonly cache: GenerationalCache
}

export function parseYamlInventory(file: SourceFile, cache: GenerationalCache): readonly InventoryEntry[] {
  const reader: Reader = { entries: [], excerpt: createExcerptFactory(file, cache), cache }
  for (const entry of findYamlInventoryRoot(file)?.entries ?? []) readGroup(reader, entry)
  return reader.entries
}

function readGroup(reader: Reader, { key, value }: YamlEntry): void {
  const group = key.text
  const span = getExcerptSpan(reader.excerpt(key.span.start, key.span.end))
  reader.entries.push({ kind: 'group', name: group, span })
  if (value?.kind !== 'mapping') return
  for (const { key: sectionKey, value: body } of value.entries) {
    if (body?.kind === 'mapping') readGroupSection(reader, group, { name: sectionKey.text, body })
    // A single host or group may be given as a string.
    else if (body?.kind !== 'scalar' || isEmpty(body)) continue
    else if (sectionKey.text === 'hosts')
      reader.entries.push({ kind: 'hosts', group, ...expandHosts(body), span: body.span })
    else if (sectionKey.text === 'children') reader.entries.push({ kind: 'child', group, name: body.text })
  }
}

interface GroupSection {
  readonly name: string
  readonly body: YamlMapping
}

function readGroupSection(reader: Reader, group: string, { name, body }: GroupSection): void {
  const { entries, excerpt, cache } = reader
  if (name === 'vars') entries.push({ kind: 'variables', group, variables: readVariableMapping(body, excerpt) })
  else if (name === 'hosts')
    for (const host of body.entries) entries.push({ kind: 'hosts', group, ...readHost(host, excerpt, cache) })
  else
    for (const child of body.entries) {
      readGroup(reader, child)
      entries.push({ kind: 'child', group, name: child.key.text })
    }
}

function expandHosts({ text, span }: YamlScalar): Pick<InventoryHostEntry, 'names' | 'variables'> {
  const { names, port } = parseHostRange(text, span)
  return {
    names,
    variables:
      port === undefined ? new Map() : new Map<string, JinjaValue>([['ansible_port', createJinjaInteger(port)]]),
  }
}

/** Reads a host entry. The host is cached by its text, and each of its variables by the variable's own text. */
function readHost(
  entry: YamlEntry,
  excerpt: ExcerptFactory,
  cache: GenerationalCache,
): Omit<InventoryHostEntry, 'group'> {
  const { file, start, end } = entry.span
  const isSelfContained = entry.key.span.start === start && !/[*&]\w|<<\s*:/.test(file.text.slice(start, end))
  if (!isSelfContained) return createHostEntry(entry, excerpt)
  const hostExcerpt = excerpt(start, end)
  return cache.getOrCompute(`host of ${file.path}\n${hostExcerpt.text}`, [hostExcerpt], () => {
    const { root } = parseAnsibleYaml(hostExcerpt)
    const excerptEntry = root?.kind === 'mapping' ? root.entries[0] : undefined
    return createHostEntry(
      excerptEntry ?? entry,
      excerptEntry ? createExcerptFactory(hostExcerpt, cache, entry.key.text) : excerpt,
    )
  })
}

function createHostEntry({ key, value }: YamlEntry, excerpt: ExcerptFactory): Omit<InventoryHostEntry, 'group'> {
  const { names, variables } = expandHosts(key)
  const inlineVariables =
    value?.kind === 'mapping' ? readVariableMapping(value, excerpt) : new Map<string, JinjaValue>()
  return {
    names,
    variables: new Map([...variables, ...inlineVariables]),
    span: getExcerptSpan(excerpt(key.span.start, key.span.end)),
  }
}
