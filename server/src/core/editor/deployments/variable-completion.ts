/**
 * Variables of a container that runs Cassandra, and names of datacenters and racks as their values. Half a line is no
 * YAML yet, so the lines around are read as text.
 */
import { cassandraImage } from '../../deployments/image/image-name.ts'
import { variablesReadBy } from '../../deployments/image/image-variables.ts'
import { lineStarts, lineText, positionAt } from '../../source/line-index.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { located, spanOf } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'

export function variableCompletionsAt(snapshot: Snapshot, file: SourceFile, offset: number): readonly CompletionItem[] {
  const { line, column } = positionAt(file, offset)
  const before = lineText(file, line).slice(0, column)
  const value = /^\s*(?:-\s+)?["']?(?<name>[A-Z][A-Z_]*)["']?(?::\s+|=)["']?(?<typed>[\w.-]*)$/.exec(before)
  if (value) {
    const { name = '', typed = '' } = value.groups!
    return namesFor(snapshot, name, { file, start: offset - typed.length, end: offset })
  }
  const typed = /^[\s-]*(?:name:\s+)?["']?(\w*)$/.exec(before)?.[1]
  if (typed === undefined) return []
  const block = blockAround(file, line)
  const image = block && cassandraImage(located(imageOf(file, block), spanOf(file, 0, 0)))
  if (!block || !image) return []
  const end = behindName(before)
  return variablesReadBy(image.entryPoint)
    .filter(({ name }) => name === typed || !block.text.includes(name))
    .map(({ name, becomes }) => ({
      label: name,
      kind: 'key',
      detail: becomes,
      insertText: `${name}${end}`,
      replace: spanOf(file, offset - typed.length, offset),
    }))
}

/** In a list, beside a name of its own, or in a block. */
function behindName(before: string): string {
  if (before.includes('name:')) return ''
  return before.includes('-') ? '=' : ': '
}

interface Block {
  /** Of the line that begins it. */
  readonly line: number
  readonly column: number
  readonly text: string
}

/** Where the first word of a line stands, after the sign of a list. */
const columnOf = (text: string): number => /^[\s-]*/.exec(text)![0].length

/** The block of variables that a line is in: by its key, or because others of Cassandra are there. */
function blockAround(file: SourceFile, line: number): Block | undefined {
  const own = columnOf(lineText(file, line))
  let begin = line - 1
  const isInside = (text: string) => text.trim() === '' || columnOf(text) >= own || /^\s*(?:#|-\s)/.test(text)
  while (begin >= 0 && isInside(lineText(file, begin))) begin--
  if (begin < 0) return undefined
  const key = lineText(file, begin)
  let end = line + 1
  while (end < lineStarts(file).length && isInside(lineText(file, end))) end++
  const text = file.text.slice(lineStarts(file)[begin], lineStarts(file)[end])
  const isOfVariables = /^[\s-]*(?:environment|env):/.test(key) || /\bCASSANDRA_[A-Z]+\b/.test(text)
  return isOfVariables ? { line: begin, column: columnOf(key), text } : undefined
}

/** That of the same service or container; for variables that several share, the first one of Cassandra. */
function imageOf(file: SourceFile, { line, column }: Block): string {
  const image = /^[\s-]*image:\s*["']?([^\s"'#]+)/
  const count = lineStarts(file).length
  for (const step of [-1, 1])
    for (let at = line + step; at >= 0 && at < count; at += step) {
      const text = lineText(file, at)
      if (text.trim() !== '' && columnOf(text) < column) break
      const found = columnOf(text) === column ? image.exec(text)?.[1] : undefined
      if (found !== undefined) return found
    }
  const all = [...file.text.matchAll(/\bimage:\s*["']?([^\s"'#,}]+)/g)].map(found => found[1]!)
  return all.find(one => cassandraImage(located(one, spanOf(file, 0, 0)))) ?? ''
}

function namesFor(
  { clusters }: Snapshot,
  variable: string,
  { file, start, end }: { readonly file: SourceFile; readonly start: number; readonly end: number },
): readonly CompletionItem[] {
  const datacenters = clusters.flatMap(cluster => cluster.datacenters)
  const named = [
    ...(/^CASSANDRA_(?:DC|DATACENTER)$/.test(variable) ? datacenters : []),
    ...(variable === 'CASSANDRA_RACK' ? datacenters.flatMap(({ racks }) => racks) : []),
  ]
  return [...new Set(named.map(({ name }) => name))].map(name => ({
    label: name,
    kind: 'name',
    insertText: name,
    replace: spanOf(file, start, end),
  }))
}
