/** Inventories in YAML form: groups with `hosts`, `children` and `vars`. */

import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import { memo } from '../../../cache/memo.ts'
import { type Excerpts, excerptsOf, wholeExcerpt } from '../../../source/excerpt.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { parseYamlDocument } from '../../../syntax/yaml/yaml-document.ts'
import type { YamlEntry, YamlMapping, YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { type Value, whole } from '../jinja/value.ts'
import { readHostPattern } from './host-range.ts'
import type { HostLine, InventoryPart } from './inventory-parts.ts'
import { valuesOf } from './variables-file.ts'

const partsOfGroup: ReadonlySet<string> = new Set(['hosts', 'children', 'vars'])
const mayHold = /^[ \t]*["']?(?:hosts|children)["']?[ \t]*:/m

const isEmpty = (node: YamlNode | undefined): boolean =>
  !node || (node.kind === 'scalar' && /^(?:|~|null)$/.test(node.text))

/** The groups of a YAML inventory; undefined for any other file. */
export const yamlInventoryRoot = memo((file: SourceFile): YamlMapping | undefined => {
  if (!mayHold.test(file.text)) return undefined
  const { root } = parseYamlDocument(file)
  if (root?.kind !== 'mapping' || root.entries.length === 0) return undefined
  const isGroup = ({ value }: YamlEntry) =>
    isEmpty(value) || (value?.kind === 'mapping' && value.entries.every(({ key }) => partsOfGroup.has(key.text)))
  const hasHosts = root.entries.some(({ value }) => value?.kind === 'mapping')
  return hasHosts && root.entries.every(isGroup) ? root : undefined
})

interface Reader {
  readonly parts: InventoryPart[]
  readonly excerpt: Excerpts
  readonly cache: GenerationalCache
}

const deepest = 30

export function readYamlInventory(file: SourceFile, cache: GenerationalCache): readonly InventoryPart[] {
  const reader: Reader = { parts: [], excerpt: excerptsOf(file, cache), cache }
  for (const entry of yamlInventoryRoot(file)?.entries ?? []) readGroup(reader, entry, 0)
  return reader.parts
}

function readGroup(reader: Reader, { key, value }: YamlEntry, depth: number): void {
  const group = key.text
  const span = wholeExcerpt(reader.excerpt(key.span.start, key.span.end))
  reader.parts.push({ kind: 'group', name: group, span })
  if (value?.kind !== 'mapping' || depth > deepest) return
  for (const { key: part, value: inside } of value.entries) {
    if (inside?.kind === 'mapping') readGroupPart(reader, group, { name: part.text, inside, depth })
    // One host or group may stand there as a text.
    else if (inside?.kind !== 'scalar' || isEmpty(inside)) continue
    else if (part.text === 'hosts')
      reader.parts.push({ kind: 'hosts', group, ...hostsNamed(inside.text), span: inside.span })
    else if (part.text === 'children') reader.parts.push({ kind: 'child', group, name: inside.text })
  }
}

interface GroupPart {
  readonly name: string
  readonly inside: YamlMapping
  readonly depth: number
}

function readGroupPart(reader: Reader, group: string, { name, inside, depth }: GroupPart): void {
  const { parts, excerpt, cache } = reader
  if (name === 'vars') parts.push({ kind: 'variables', group, variables: valuesOf(inside, excerpt) })
  else if (name === 'hosts')
    for (const host of inside.entries) parts.push({ kind: 'hosts', group, ...readHost(host, excerpt, cache) })
  else
    for (const child of inside.entries) {
      readGroup(reader, child, depth + 1)
      parts.push({ kind: 'child', group, name: child.key.text })
    }
}

function hostsNamed(written: string): Pick<HostLine, 'names' | 'variables'> {
  const { names, port } = readHostPattern(written)
  return { names, variables: port === undefined ? new Map() : new Map<string, Value>([['ansible_port', whole(port)]]) }
}

/** A host is remembered by its text, each variable below it by its own. */
function readHost(entry: YamlEntry, excerpt: Excerpts, cache: GenerationalCache): Omit<HostLine, 'group'> {
  const { file, start, end } = entry.span
  const isAlone = entry.key.span.start === start && !/[*&]\w|<<\s*:/.test(file.text.slice(start, end))
  if (!isAlone) return hostOf(entry, excerpt)
  const part = excerpt(start, end)
  return cache.getOrCompute(`host of ${file.path}\n${part.text}`, [part], () => {
    const { root } = parseYamlDocument(part)
    const own = root?.kind === 'mapping' ? root.entries[0] : undefined
    return hostOf(own ?? entry, own ? excerptsOf(part, cache, entry.key.text) : excerpt)
  })
}

function hostOf({ key, value }: YamlEntry, excerpt: Excerpts): Omit<HostLine, 'group'> {
  const { names, variables } = hostsNamed(key.text)
  const own = value?.kind === 'mapping' ? valuesOf(value, excerpt) : new Map<string, Value>()
  return {
    names,
    variables: new Map([...variables, ...own]),
    span: wholeExcerpt(excerpt(key.span.start, key.span.end)),
  }
}
