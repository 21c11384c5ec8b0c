/**
 * Finds the assignment of a container or Ansible variable at the cursor, in YAML, an inventory or an environment file.
 */

import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { parseKubernetesYaml, splitYamlDocuments } from '../../syntax/yaml/tool-yaml.ts'
import { findYamlEntry, type YamlMapping, type YamlNode, type YamlScalar } from '../../syntax/yaml/yaml-tree.ts'

export interface VariableAssignment {
  readonly name: string
  /** The span of the name and value, which contains the cursor. */
  readonly whole: Span
  readonly value: Span
}

export function findVariableAssignment(file: SourceFile, offset: number): VariableAssignment | undefined {
  const range = splitYamlDocuments(file.text).find(({ end }) => offset <= end)
  const { root } = range ? parseKubernetesYaml(file, range) : { root: undefined }
  // An inventory's `[group]` header also parses as a YAML list.
  return (root && findInNode(root, offset)) ?? findInLine(file, offset)
}

const touchesOffset = ({ start, end }: Span, offset: number) => start <= offset && offset <= end

function findInNode(node: YamlNode, offset: number): VariableAssignment | undefined {
  if (node.kind === 'mapping') return findInMapping(node, offset)
  if (node.kind === 'scalar') return undefined
  for (const item of node.items) {
    if (!item || !touchesOffset(item.span, offset)) continue
    return item.kind === 'scalar' ? parseListItem(item) : findInNode(item, offset)
  }
  return undefined
}

function findInMapping(mapping: YamlMapping, offset: number): VariableAssignment | undefined {
  const entry = mapping.entries.find(({ span }) => touchesOffset(span, offset))
  if (!entry?.value) return undefined
  const { key, value, span } = entry
  // `- name: CASSANDRA_SEEDS` with a sibling `value` key.
  const [nameNode, valueNode] = [findYamlEntry(mapping, 'name')?.value, findYamlEntry(mapping, 'value')?.value]
  if (nameNode?.kind === 'scalar' && valueNode && (value === nameNode || value === valueNode))
    return { name: nameNode.text, whole: nameNode.span, value: valueNode.span }
  if (value.kind === 'scalar' || touchesOffset(key.span, offset))
    return { name: key.text, whole: span, value: value.span }
  return findInNode(value, offset)
}

/** Parses a list item such as `- CASSANDRA_SEEDS=db1`. */
function parseListItem({ span }: YamlScalar): VariableAssignment | undefined {
  return findInLine(span.file, span.start + 1, span)
}

/** Finds an assignment such as `rack=r1` among the words of a line, or `seeds = a, b` on a line of its own. */
function findInLine(file: SourceFile, offset: number, bounds?: Span): VariableAssignment | undefined {
  const { text } = file
  const start = bounds?.start ?? text.lastIndexOf('\n', offset - 1) + 1
  const newline = text.indexOf('\n', offset)
  const end = bounds?.end ?? (newline < 0 ? text.length : newline)
  const line = text.slice(start, end)
  const wholeLineMatch = /^(?:export\s+)?["']?(?<name>[\w.]+)\s*=/.exec(line)
  if (wholeLineMatch)
    return createAssignment(file, start, {
      name: wholeLineMatch.groups!.name!,
      index: 0,
      equals: wholeLineMatch[0].length,
      end: line.length,
    })
  for (const { 0: word, index, groups } of line.matchAll(/(?<![\w.])(?<name>[\w.]+)=(?:"[^"]*"|'[^']*'|[^\s"']*)/g)) {
    const name = groups!.name!
    if (offset >= start + index && offset <= start + index + word.length)
      return createAssignment(file, start, { name, index, equals: index + name.length + 1, end: index + word.length })
  }
  return undefined
}

function createAssignment(
  file: SourceFile,
  start: number,
  { name, index, equals, end }: { name: string; index: number; equals: number; end: number },
): VariableAssignment {
  return {
    name,
    whole: createSpan(file, start + index, start + end),
    value: createSpan(file, start + equals, start + end),
  }
}
