/**
 * What is being written at the cursor of a cassandra.yaml. The line itself is read by its characters, for it is mostly
 * half-written; the block that it stands in is read off the tree. Where the tree does not hold the line, a whole entry
 * is put in its place and the block is parsed again: so it also answers in half-typed and broken files.
 */

import { offsetToPosition } from '../../source/line-index.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { takeSuffixWhile } from '../../strings/text-ends.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { parseCassandraYaml } from '../../syntax/yaml/cassandra-yaml.ts'
import type { YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { findSettingAtOffset, type KeyPathSegment } from './place.ts'

export interface SettingCompletionContext {
  /** A key is being written; or the value of `keys`' last; or an item of its list. */
  readonly target: 'key' | 'value' | 'item'
  /** Keys above, and for a value or item the key that it belongs to. */
  readonly keys: readonly KeyPathSegment[]
  /** Of keys, those that stand in the same block already, without the one at the cursor. */
  readonly siblingKeys: ReadonlySet<string>
  /** Begun text before the cursor; of a value in quotes or in a list the last part. */
  readonly prefix: string
  /** What a whole key, or the begun part of a value, would replace. */
  readonly replace: Span
  /** A colon follows already. */
  readonly hasColon: boolean
  /** A dash stands before the key on its line. */
  readonly inListItem: boolean
}

/** The line with the cursor, cut at its first word and at the cursor. */
interface CursorLine {
  readonly file: SourceFile
  readonly offset: number
  readonly start: number
  /** Where the first word begins or would begin, behind indentation and dashes. */
  readonly wordStart: number
  /** A dash stands before the first word. */
  readonly inListItem: boolean
  /** From the first word to the cursor. */
  readonly beforeCursor: string
  /** From the cursor to the end of the line. */
  readonly afterCursor: string
}

/** A longer line was written by no person; each line costs its length. */
const maxLineLength = 2000

/** Undefined in comments, directly behind a colon, and where the lines above make no sense. */
export function findSettingCompletionContext(
  yaml: ParsedCassandraYaml,
  offset: number,
): SettingCompletionContext | undefined {
  const line = splitCursorLine(yaml.file, offset)
  if (!line) return undefined
  const entry = parsePartialEntry(line.beforeCursor)
  if (entry?.value !== undefined) return findValueContext(yaml, line, entry.key, entry.value)
  if (entry && line.afterCursor.trim() === '') return undefined
  if (/^["']?[\w.-]*$/.test(line.beforeCursor)) return findKeyContext(yaml, line)
  return line.inListItem ? findItemContext(yaml, line) : undefined
}

/** Undefined in comments and in lines that are too long. */
function splitCursorLine(file: SourceFile, offset: number): CursorLine | undefined {
  const { text } = file
  const start = offset - offsetToPosition(file, offset).column
  const before = text.slice(start, offset)
  if (before.length > maxLineLength || /(?:^|\s)#/.test(before)) return undefined
  const afterCursor = /^[^\r\n]*/.exec(text.slice(offset, offset + maxLineLength))![0]
  const indent = /^[ \t]*(?:-[ \t]+)*/.exec(before)![0]
  return {
    file,
    offset,
    start,
    wordStart: start + indent.length,
    inListItem: indent.includes('-'),
    beforeCursor: before.slice(indent.length),
    afterCursor,
  }
}

/** `key: value`, as far as it is begun. Without a blank behind the colon there is no value yet. */
function parsePartialEntry(text: string): { readonly key: string; readonly value: string | undefined } | undefined {
  const head = /^["']?([^\s"':#]+)["']?[ \t]*:/.exec(text)
  if (!head) return undefined
  const rest = text.slice(head[0].length)
  if (rest === '') return { key: head[1]!, value: undefined }
  return /^[ \t]/.test(rest) ? { key: head[1]!, value: rest.trimStart() } : undefined
}

function findValueContext(
  yaml: ParsedCassandraYaml,
  line: CursorLine,
  key: string,
  value: string,
): SettingCompletionContext | undefined {
  const keys = findParsedValueKeys(yaml, line) ?? findPartialValueKeys(yaml, line, key)
  return keys && { target: 'value', keys, ...extractValuePrefix(line, value) }
}

/** The innermost key of the line whose value the tree holds at the cursor: in `{a: b}` it is not the first one. */
function findParsedValueKeys(
  yaml: ParsedCassandraYaml,
  { start, offset }: CursorLine,
): readonly KeyPathSegment[] | undefined {
  const match = findSettingAtOffset(yaml, offset)
  return match?.part === 'value' && match.entry.key.span.start >= start ? match.keys : undefined
}

function findPartialValueKeys(
  yaml: ParsedCassandraYaml,
  line: CursorLine,
  key: string,
): readonly KeyPathSegment[] | undefined {
  const block = findEnclosingBlock(yaml, line)
  return block && [...block.parentKeys, { key, siblingClassName: block.className }]
}

function findItemContext(yaml: ParsedCassandraYaml, line: CursorLine): SettingCompletionContext | undefined {
  const block = findEnclosingBlock(yaml, line)
  return block && { target: 'item', keys: block.parentKeys, ...extractValuePrefix(line, line.beforeCursor) }
}

/** What follows the last comma, bracket, quote or blank before the cursor. */
function extractValuePrefix({ file, offset, inListItem }: CursorLine, text: string) {
  const prefix = takeSuffixWhile(text, char => !/[,[\]{}"'\s]/.test(char))
  const replace = createSpan(file, offset - prefix.length, offset)
  return { prefix, replace, siblingKeys: new Set<string>(), hasColon: false, inListItem }
}

function findKeyContext(yaml: ParsedCassandraYaml, line: CursorLine): SettingCompletionContext | undefined {
  const block = findEnclosingBlock(yaml, line)
  if (!block) return undefined
  const { file, offset, wordStart, beforeCursor, afterCursor, inListItem } = line
  const quoteLength = /^["']/.test(beforeCursor) ? 1 : 0
  const prefix = beforeCursor.slice(quoteLength)
  const rest = /^[\w.-]*/.exec(afterCursor)![0]
  return {
    target: 'key',
    keys: block.parentKeys,
    siblingKeys: new Set(block.siblingKeys.filter(key => key !== prefix + rest)),
    prefix,
    replace: createSpan(file, wordStart + quoteLength, offset + rest.length),
    hasColon: /^["']?[ \t]*:/.test(afterCursor.slice(rest.length)),
    inListItem,
  }
}

/** The block in which a line writes an entry. */
interface EnclosingBlock {
  readonly parentKeys: readonly KeyPathSegment[]
  /** Keys of the other entries. */
  readonly siblingKeys: readonly string[]
  readonly className: string | undefined
}

function findEnclosingBlock(yaml: ParsedCassandraYaml, line: CursorLine): EnclosingBlock | undefined {
  const parsedBlock = findBlockAtKey(yaml, line.wordStart)
  if (parsedBlock) return parsedBlock
  const { file, excerptStart } = buildRepairedExcerpt(yaml, line)
  const block = findBlockAtKey(parseCassandraYaml(file), line.wordStart - excerptStart)
  if (line.wordStart > line.start) return block
  // The cut holds a few of the keys at the top only; behind an open quote the tree has none at all.
  const topLevelKeys = yaml.root?.entries.filter(isUserEntry).map(({ key }) => key.text) ?? []
  return { parentKeys: [], siblingKeys: [...topLevelKeys, ...(block?.siblingKeys ?? [])], className: undefined }
}

/** What an image ships beside it may still be written. */
function isUserEntry({ key }: YamlEntry): boolean {
  return !isDeploymentDefault(key.span)
}

/** The block of the entry whose key begins at an offset. */
function findBlockAtKey(yaml: ParsedCassandraYaml, offset: number): EnclosingBlock | undefined {
  const match = findSettingAtOffset(yaml, offset)
  if (match?.part !== 'key' || match.span.start !== offset) return undefined
  const { keys, mapping } = match
  const siblings = mapping.entries.filter(entry => entry.key.span.start !== offset && isUserEntry(entry))
  return {
    parentKeys: keys.slice(0, -1),
    siblingKeys: siblings.map(({ key }) => key.text),
    className: keys.at(-1)!.siblingClassName,
  }
}

/**
 * The text from the key at the top that stands above a line to the next key at the top, with a whole entry in the
 * line's place. The tree knows the keys at the top in broken files, too: after an error it goes on with the next one.
 */
function buildRepairedExcerpt(
  { file, root }: ParsedCassandraYaml,
  { start, wordStart, offset, afterCursor }: CursorLine,
): { readonly file: SourceFile; readonly excerptStart: number } {
  const { path, text } = file
  const entries = root?.entries ?? []
  const previous = entries.findLast(({ key }) => key.span.start < start)
  const next = entries.find(({ key }) => key.span.start > offset)
  const excerptStart = previous ? previous.key.span.start - offsetToPosition(file, previous.key.span.start).column : 0
  const rest = text.slice(offset + afterCursor.length, next?.key.span.start)
  return { file: { path, text: `${text.slice(excerptStart, wordStart)}cursor:${rest}` }, excerptStart }
}
