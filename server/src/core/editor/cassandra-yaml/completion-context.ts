/**
 * Determines the completion context in a cassandra.yaml: the key or value that is being typed, and its enclosing block.
 *
 * The current line is usually incomplete, so it is scanned as text. The enclosing block comes from the syntax tree. If
 * the tree does not contain the line, a complete entry is substituted for the line and the block is parsed again, so
 * completion also works in incomplete and invalid files.
 */

import { offsetToPosition } from '../../source/line-index.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { takeSuffixWhile } from '../../strings/trim.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { parseCassandraYaml } from '../../syntax/yaml/cassandra-yaml.ts'
import type { YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { findSettingAtOffset, type SettingKeyPathSegment } from './key-path.ts'

export interface SettingCompletionContext {
  /** The part being typed: a key, the value of the last of `keys`, or an item of that key's list. */
  readonly target: 'key' | 'value' | 'item'
  /** The parent keys. For a value or an item, also the key that it belongs to. */
  readonly keys: readonly SettingKeyPathSegment[]
  /** When a key is being typed, the other keys that are already in the same block. */
  readonly siblingKeys: ReadonlySet<string>
  /** The text typed before the cursor. For a quoted value or a list, only the last part. */
  readonly prefix: string
  /** The span that a completion replaces: the whole key, or the typed part of a value. */
  readonly replace: Span
  /** Whether a colon already follows the key. */
  readonly hasColon: boolean
  /** Whether a list dash precedes the key on its line. */
  readonly inListItem: boolean
}

/** The line that contains the cursor, split at its first word and at the cursor. */
interface CursorLine {
  readonly file: SourceFile
  readonly offset: number
  readonly start: number
  /** The offset where the first word starts or would start, after indentation and dashes. */
  readonly wordStart: number
  /** Whether a list dash precedes the first word. */
  readonly inListItem: boolean
  /** The text from the first word to the cursor. */
  readonly beforeCursor: string
  /** The text from the cursor to the end of the line. */
  readonly afterCursor: string
}

/** Longer lines are assumed to be generated. They are skipped because the work grows with the line length. */
const maxLineLength = 2000

/**
 * Finds the completion context at an offset. Returns undefined in comments, directly after a colon, and where the
 * preceding lines cannot be parsed.
 */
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

/** Splits the line at an offset. Returns undefined in comments and in lines that are too long. */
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

/** Parses a possibly incomplete `key: value`. There is no value until a space follows the colon. */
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

/**
 * Finds the path of the innermost key on the line whose parsed value contains the cursor. In `{a: b}` that is not the
 * line's first key.
 */
function findParsedValueKeys(
  yaml: ParsedCassandraYaml,
  { start, offset }: CursorLine,
): readonly SettingKeyPathSegment[] | undefined {
  const match = findSettingAtOffset(yaml, offset)
  return match?.part === 'value' && match.entry.key.span.start >= start ? match.keys : undefined
}

function findPartialValueKeys(
  yaml: ParsedCassandraYaml,
  line: CursorLine,
  key: string,
): readonly SettingKeyPathSegment[] | undefined {
  const block = findEnclosingBlock(yaml, line)
  return block && [...block.parentKeys, { key, siblingClassName: block.className }]
}

function findItemContext(yaml: ParsedCassandraYaml, line: CursorLine): SettingCompletionContext | undefined {
  const block = findEnclosingBlock(yaml, line)
  return block && { target: 'item', keys: block.parentKeys, ...extractValuePrefix(line, line.beforeCursor) }
}

/** Returns the context fields for the text between the last comma, bracket, quote or space and the cursor. */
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

/** The block that contains the entry on a line. */
interface EnclosingBlock {
  readonly parentKeys: readonly SettingKeyPathSegment[]
  /** The keys of the block's other entries. */
  readonly siblingKeys: readonly string[]
  readonly className: string | undefined
}

function findEnclosingBlock(yaml: ParsedCassandraYaml, line: CursorLine): EnclosingBlock | undefined {
  const parsedBlock = findBlockAtKey(yaml, line.wordStart)
  if (parsedBlock) return parsedBlock
  const { file, excerptStart } = buildRepairedExcerpt(yaml, line)
  const block = findBlockAtKey(parseCassandraYaml(file), line.wordStart - excerptStart)
  if (line.wordStart > line.start) return block
  // The excerpt contains only a few top-level keys, and after an unclosed quote the tree contains none.
  const topLevelKeys = yaml.root?.entries.filter(isUserEntry).map(({ key }) => key.text) ?? []
  return { parentKeys: [], siblingKeys: [...topLevelKeys, ...(block?.siblingKeys ?? [])], className: undefined }
}

/** Checks whether the user wrote an entry. Keys that come from an image's default file can still be suggested. */
function isUserEntry({ key }: YamlEntry): boolean {
  return !isDeploymentDefault(key.span)
}

/** Finds the block of the entry whose key starts at an offset. */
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
 * Returns the text from the top-level key above a line to the next top-level key, with a complete entry in place of the
 * line. The tree has the top-level keys even in an invalid file, because the parser resumes at the next one after an
 * error.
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
