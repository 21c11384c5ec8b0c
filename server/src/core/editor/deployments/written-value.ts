/**
 * The value that a name at the cursor is given, in files that declare nodes: a variable of a container or of Ansible,
 * in YAML, in an inventory or among variables of an environment.
 */

import type { SourceFile } from '../../source/source-file.ts'
import { type Span, spanOf } from '../../source/span.ts'
import { parseYamlDocument, yamlParts } from '../../syntax/yaml/yaml-document.ts'
import { entryOf, type YamlMapping, type YamlNode, type YamlScalar } from '../../syntax/yaml/yaml-tree.ts'

export interface WrittenValue {
  readonly name: string
  /** Of name and value: what the cursor is in. */
  readonly whole: Span
  readonly value: Span
}

export function writtenValueAt(file: SourceFile, offset: number): WrittenValue | undefined {
  const part = yamlParts(file.text).find(({ end }) => offset <= end)
  const { root } = part ? parseYamlDocument(file, { part }) : { root: undefined }
  // An inventory's `[group]` is a list of YAML, too.
  return (root && inNode(root, offset)) ?? inLine(file, offset)
}

const holds = ({ start, end }: Span, offset: number) => start <= offset && offset <= end

function inNode(node: YamlNode, offset: number): WrittenValue | undefined {
  if (node.kind === 'mapping') return inMapping(node, offset)
  if (node.kind === 'scalar') return undefined
  for (const item of node.items) {
    if (!item || !holds(item.span, offset)) continue
    return item.kind === 'scalar' ? assignment(item) : inNode(item, offset)
  }
  return undefined
}

function inMapping(mapping: YamlMapping, offset: number): WrittenValue | undefined {
  const entry = mapping.entries.find(({ span }) => holds(span, offset))
  if (!entry?.value) return undefined
  const { key, value, span } = entry
  // `- name: CASSANDRA_SEEDS` with its value beside it.
  const [named, given] = [entryOf(mapping, 'name')?.value, entryOf(mapping, 'value')?.value]
  if (named?.kind === 'scalar' && given && (value === named || value === given))
    return { name: named.text, whole: named.span, value: given.span }
  if (value.kind === 'scalar' || holds(key.span, offset)) return { name: key.text, whole: span, value: value.span }
  return inNode(value, offset)
}

/** `- CASSANDRA_SEEDS=db1` */
function assignment({ span }: YamlScalar): WrittenValue | undefined {
  return inLine(span.file, span.start + 1, span)
}

/** `rack=r1` among the words of a line, or `seeds = a, b` alone on one. */
function inLine(file: SourceFile, offset: number, within?: Span): WrittenValue | undefined {
  const { text } = file
  const start = within?.start ?? text.lastIndexOf('\n', offset - 1) + 1
  const newline = text.indexOf('\n', offset)
  const end = within?.end ?? (newline < 0 ? text.length : newline)
  const line = text.slice(start, end)
  const alone = /^(?:export\s+)?["']?(?<name>[\w.]+)\s*=/.exec(line)
  if (alone)
    return found(file, start, { name: alone.groups!.name!, index: 0, equals: alone[0].length, end: line.length })
  for (const { 0: word, index, groups } of line.matchAll(/(?<![\w.])(?<name>[\w.]+)=(?:"[^"]*"|'[^']*'|[^\s"']*)/g)) {
    const name = groups!.name!
    if (offset >= start + index && offset <= start + index + word.length)
      return found(file, start, { name, index, equals: index + name.length + 1, end: index + word.length })
  }
  return undefined
}

function found(
  file: SourceFile,
  start: number,
  { name, index, equals, end }: { name: string; index: number; equals: number; end: number },
): WrittenValue {
  return { name, whole: spanOf(file, start + index, start + end), value: spanOf(file, start + equals, start + end) }
}
