/**
 * What is being written at the cursor of a cassandra.yaml. The line itself is read by its characters, for it is mostly
 * half-written; the block that it stands in is read off the tree. Where the tree does not hold the line, a whole entry
 * is put in its place and the block is parsed again: so it also answers in half-typed and broken files.
 */

import { positionAt } from '../../source/line-index.ts'
import { isShipped } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Span, spanOf } from '../../source/span.ts'
import { endingOf } from '../../strings/text-ends.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { parseCassandraYaml } from '../../syntax/yaml/cassandra-yaml.ts'
import type { YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { type KeyInBlock, settingAt } from './place.ts'

export interface SettingsCursor {
  /** A key is being written; or the value of `keys`' last; or an item of its list. */
  readonly writes: 'key' | 'value' | 'item'
  /** Keys above, and for a value or item the key that it belongs to. */
  readonly keys: readonly KeyInBlock[]
  /** Of keys, those that stand in the same block already, without the one at the cursor. */
  readonly present: ReadonlySet<string>
  /** Begun text before the cursor; of a value in quotes or in a list the last part. */
  readonly typed: string
  /** What a whole key, or the begun part of a value, would replace. */
  readonly replace: Span
  /** A colon follows already. */
  readonly hasColon: boolean
  /** A dash stands before the key on its line. */
  readonly inItem: boolean
}

/** The line with the cursor, cut at its first word and at the cursor. */
interface TypedLine {
  readonly file: SourceFile
  readonly offset: number
  readonly start: number
  /** Where the first word begins or would begin, behind indentation and dashes. */
  readonly wordStart: number
  /** A dash stands before the first word. */
  readonly inItem: boolean
  /** From the first word to the cursor. */
  readonly begun: string
  /** From the cursor to the end of the line. */
  readonly after: string
}

/** A longer line was written by no person; each line costs its length. */
const longestLine = 2000

/** Undefined in comments, directly behind a colon, and where the lines above make no sense. */
export function settingsCursorAt(yaml: ParsedCassandraYaml, offset: number): SettingsCursor | undefined {
  const line = typedLineAt(yaml.file, offset)
  if (!line) return undefined
  const pair = keyAndValue(line.begun)
  if (pair?.value !== undefined) return cursorInValue(yaml, line, pair.key, pair.value)
  if (pair && line.after.trim() === '') return undefined
  if (/^["']?[\w.-]*$/.test(line.begun)) return cursorInKey(yaml, line)
  return line.inItem ? cursorInItem(yaml, line) : undefined
}

/** Undefined in comments and in lines that are too long. */
function typedLineAt(file: SourceFile, offset: number): TypedLine | undefined {
  const { text } = file
  const start = offset - positionAt(file, offset).column
  const before = text.slice(start, offset)
  if (before.length > longestLine || /(?:^|\s)#/.test(before)) return undefined
  const after = /^[^\r\n]*/.exec(text.slice(offset, offset + longestLine))![0]
  const lead = /^[ \t]*(?:-[ \t]+)*/.exec(before)![0]
  return {
    file,
    offset,
    start,
    wordStart: start + lead.length,
    inItem: lead.includes('-'),
    begun: before.slice(lead.length),
    after,
  }
}

/** `key: value`, as far as it is begun. Without a blank behind the colon there is no value yet. */
function keyAndValue(begun: string): { readonly key: string; readonly value: string | undefined } | undefined {
  const head = /^["']?([^\s"':#]+)["']?[ \t]*:/.exec(begun)
  if (!head) return undefined
  const rest = begun.slice(head[0].length)
  if (rest === '') return { key: head[1]!, value: undefined }
  return /^[ \t]/.test(rest) ? { key: head[1]!, value: rest.trimStart() } : undefined
}

function cursorInValue(
  yaml: ParsedCassandraYaml,
  line: TypedLine,
  key: string,
  value: string,
): SettingsCursor | undefined {
  const keys = keysOfValueOnLine(yaml, line) ?? keysOfHalfWrittenValue(yaml, line, key)
  return keys && { writes: 'value', keys, ...begunPart(line, value) }
}

/** The innermost key of the line whose value the tree holds at the cursor: in `{a: b}` it is not the first one. */
function keysOfValueOnLine(yaml: ParsedCassandraYaml, { start, offset }: TypedLine): readonly KeyInBlock[] | undefined {
  const place = settingAt(yaml, offset)
  return place?.on === 'value' && place.entry.key.span.start >= start ? place.keys : undefined
}

function keysOfHalfWrittenValue(
  yaml: ParsedCassandraYaml,
  line: TypedLine,
  key: string,
): readonly KeyInBlock[] | undefined {
  const block = blockOfLine(yaml, line)
  return block && [...block.above, { key, sibling: block.className }]
}

function cursorInItem(yaml: ParsedCassandraYaml, line: TypedLine): SettingsCursor | undefined {
  const block = blockOfLine(yaml, line)
  return block && { writes: 'item', keys: block.above, ...begunPart(line, line.begun) }
}

/** What follows the last comma, bracket, quote or blank before the cursor. */
function begunPart({ file, offset, inItem }: TypedLine, written: string) {
  const typed = endingOf(written, sign => !/[,[\]{}"'\s]/.test(sign))
  const replace = spanOf(file, offset - typed.length, offset)
  return { typed, replace, present: new Set<string>(), hasColon: false, inItem }
}

function cursorInKey(yaml: ParsedCassandraYaml, line: TypedLine): SettingsCursor | undefined {
  const block = blockOfLine(yaml, line)
  if (!block) return undefined
  const { file, offset, wordStart, begun, after, inItem } = line
  const quote = /^["']/.test(begun) ? 1 : 0
  const typed = begun.slice(quote)
  const rest = /^[\w.-]*/.exec(after)![0]
  return {
    writes: 'key',
    keys: block.above,
    present: new Set(block.beside.filter(key => key !== typed + rest)),
    typed,
    replace: spanOf(file, wordStart + quote, offset + rest.length),
    hasColon: /^["']?[ \t]*:/.test(after.slice(rest.length)),
    inItem,
  }
}

/** The block in which a line writes an entry. */
interface BlockOfLine {
  readonly above: readonly KeyInBlock[]
  /** Keys of the other entries. */
  readonly beside: readonly string[]
  readonly className: string | undefined
}

function blockOfLine(yaml: ParsedCassandraYaml, line: TypedLine): BlockOfLine | undefined {
  const written = blockAt(yaml, line.wordStart)
  if (written) return written
  const { file, cutFrom } = withWholeEntry(yaml, line)
  const block = blockAt(parseCassandraYaml(file), line.wordStart - cutFrom)
  if (line.wordStart > line.start) return block
  // The cut holds a few of the keys at the top only; behind an open quote the tree has none at all.
  const top = yaml.root?.entries.filter(isWritten).map(({ key }) => key.text) ?? []
  return { above: [], beside: [...top, ...(block?.beside ?? [])], className: undefined }
}

/** What an image ships beside it may still be written. */
function isWritten({ key }: YamlEntry): boolean {
  return !isShipped(key.span)
}

/** The block of the entry whose key begins at an offset. */
function blockAt(yaml: ParsedCassandraYaml, at: number): BlockOfLine | undefined {
  const place = settingAt(yaml, at)
  if (place?.on !== 'key' || place.span.start !== at) return undefined
  const { keys, mapping } = place
  const others = mapping.entries.filter(entry => entry.key.span.start !== at && isWritten(entry))
  return { above: keys.slice(0, -1), beside: others.map(({ key }) => key.text), className: keys.at(-1)!.sibling }
}

/**
 * The text from the key at the top that stands above a line to the next key at the top, with a whole entry in the
 * line's place. The tree knows the keys at the top in broken files, too: after an error it goes on with the next one.
 */
function withWholeEntry(
  { file, root }: ParsedCassandraYaml,
  { start, wordStart, offset, after }: TypedLine,
): { readonly file: SourceFile; readonly cutFrom: number } {
  const { path, text } = file
  const top = root?.entries ?? []
  const above = top.findLast(({ key }) => key.span.start < start)
  const below = top.find(({ key }) => key.span.start > offset)
  const cutFrom = above ? above.key.span.start - positionAt(file, above.key.span.start).column : 0
  const rest = text.slice(offset + after.length, below?.key.span.start)
  return { file: { path, text: `${text.slice(cutFrom, wordStart)}cursor:${rest}` }, cutFrom }
}
