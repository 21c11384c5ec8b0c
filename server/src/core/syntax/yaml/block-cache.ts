/**
 * Parses cassandra.yaml block by block, a block being one top-level setting or one run of comments. The files of many
 * hosts differ in a few lines, so they share the parsed blocks, and an entry gets its spans in a file only on demand.
 * A file with more than settings and comments is parsed whole. `root.entries` computes all spans, so a rule that needs
 * a few keys should use `findYamlEntry` or `createYamlEntrySearch`.
 *
 * Parsing every file as a whole costs 60% more CPU time and twice the memory at 1,000 nodes, beyond both limits.
 */

import { LruCache } from '../../cache/lru-cache.ts'
import { lazy } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { createTextPieceMapper, splitIntoTextPieces, type TextPieceMapper } from '../../source/text-pieces.ts'
import { markUppercasePlaceholders } from './uppercase-placeholders.ts'
import { findControlCharacter } from './yaml-characters.ts'
import { parseYamlDocument } from './yaml-document.ts'
import { maskYamlTemplate } from './yaml-template.ts'
import {
  getYamlKeyIndex,
  maxCachedYamlEntries,
  type YamlEntry,
  type YamlEntryTable,
  type YamlKeyIndex,
  type YamlMapping,
  type YamlNode,
} from './yaml-tree.ts'

/**
 * The entry of a block that was parsed on its own, `comments` for a block without an entry, or `whole` if its meaning
 * depends on the whole file.
 */
type CachedBlock = YamlEntry | 'comments' | 'whole'

export interface YamlBlockCache {
  readonly parseBlocks: TextPieceMapper<CachedBlock>
  /** By the joined keys, so that files with the same keys share one index. */
  readonly keyIndexes: LruCache<string, YamlKeyIndex>
  /** Without it, each file keeps its own. */
  readonly locatedEntries: LruCache<BlockFile, LocatedEntries> | undefined
}

/** The entries of one file with their spans in that file, created on demand. */
interface LocatedEntries {
  readonly at: (index: number) => YamlEntry
  readonly allEntries: () => readonly YamlEntry[]
}

/** A file as a list of its setting blocks and their start offsets. */
interface BlockFile {
  readonly file: SourceFile
  readonly blocks: readonly YamlEntry[]
  readonly starts: readonly number[]
}

/** Enough for the default files of all Cassandra versions. */
const maxBlockCharacters = 1_000_000
const maxKeyIndexes = 16

/** `maxLocatedFiles`: the number of files whose located entries are cached. */
export function createYamlBlockCache(maxLocatedFiles?: number): YamlBlockCache {
  return {
    parseBlocks: createTextPieceMapper(maxBlockCharacters, text => parseBlock({ path: '', text })),
    keyIndexes: new LruCache(maxKeyIndexes),
    locatedEntries: maxLocatedFiles === undefined ? undefined : new LruCache(maxLocatedFiles),
  }
}

/** For the files that are derived from those of a workspace, by a deployment or a fix. It retains none of them. */
export const getDerivedFileBlocks = lazy(() => createYamlBlockCache())

/** Parses a file through the cache. Returns undefined if the file contains anything but settings and comments. */
export function parseYamlWithBlockCache(file: SourceFile, cache: YamlBlockCache): YamlMapping | undefined {
  const blocks: YamlEntry[] = []
  const starts: number[] = []
  let start = 0
  const segments = splitIntoTextPieces(file.text)
  // Each entry can have a comment segment before it.
  if (segments.length > 2 * maxCachedYamlEntries) return undefined
  for (const { text: segmentText, value: block } of cache.parseBlocks(file.path, segments)) {
    if (block === 'whole') return undefined
    if (block !== 'comments') {
      blocks.push(block)
      starts.push(start)
    }
    start += segmentText.length
  }
  const [first, last] = [blocks[0], blocks.at(-1)]
  if (!first || !last) return undefined
  const span = { file, start: starts[0]! + first.span.start, end: starts.at(-1)! + last.span.end }
  // An array that has grown holds up to half as much again, and these are kept for every file.
  return createMapping({ file, blocks: blocks.slice(), starts: starts.slice() }, span, cache)
}

function createMapping(source: BlockFile, span: Span, { keyIndexes, locatedEntries }: YamlBlockCache): YamlMapping {
  const { blocks } = source
  const locate = locatedEntries
    ? () => locatedEntries.get(source) ?? locatedEntries.set(source, locateOnDemand(source))
    : lazy(() => locateOnDemand(source))
  const joinedKeys = blocks.map(({ key }) => key.text).join('\n')
  const table: YamlEntryTable = {
    keys: keyIndexes.get(joinedKeys) ?? keyIndexes.set(joinedKeys, getYamlKeyIndex(blocks)),
    sharedEntries: blocks,
    getEntry: index => locate().at(index),
  }
  const mapping: YamlMapping = {
    kind: 'mapping',
    get entries() {
      return locate().allEntries()
    },
    flow: false,
    span,
  }
  // Not enumerable, so that a copy with other entries does not inherit it.
  return Object.defineProperty(mapping, 'blockTable', { value: table })
}

function locateOnDemand(source: BlockFile): LocatedEntries {
  const entries = new Map<number, YamlEntry>()
  const at = (index: number) => {
    if (!entries.has(index)) entries.set(index, relocateBlock(source, index))
    return entries.get(index)!
  }
  return { at, allEntries: lazy(() => source.blocks.map((_, index) => at(index))) }
}

/** Matches what may have an effect beyond its block: anchors, tags, block scalars, markers and open placeholders. */
const nonLocalSyntaxPattern = /[&*!|>]|\{[{%#]|<%|ENC\[|^(?:---|\.\.\.|\?)/m
const otherLineBreakPattern = /[\r\x85\u2028\u2029\ufeff]/
const commentPattern = /(?:^|[ \t])#.*/gm

function parseBlock(file: SourceFile): CachedBlock {
  const { text } = file
  const masked = maskYamlTemplate(file)
  if (masked.isTemplate || masked.keysMayBeElsewhere) return 'whole'
  if (otherLineBreakPattern.test(text) || findControlCharacter(text)) return 'whole'
  if (/^[#\n]/.test(text)) return /^[ \t]*[^#\s]/m.test(text) ? 'whole' : 'comments'
  if (!/^\w/.test(text) || nonLocalSyntaxPattern.test(masked.text.replace(commentPattern, ''))) return 'whole'
  const { root, problems } = parseYamlDocument(file, masked)
  if (problems.length > 0 || root?.kind !== 'mapping' || root.flow || root.entries.length !== 1) return 'whole'
  const [entry] = markUppercasePlaceholders(root, file).entries
  if (entry!.key.text === 'sops' || entry!.key.placeholder) return 'whole'
  // Using the string as a property name makes the engine intern it, so that map lookups need not compare its
  // characters.
  const [name] = Object.keys({ [entry!.key.text]: true })
  return { ...entry!, key: { ...entry!.key, text: name! } }
}

function relocateBlock({ file, blocks, starts }: BlockFile, index: number): YamlEntry {
  return relocateEntry(blocks[index]!, { file, offset: starts[index]! })
}

/** The location of a block in a file. */
interface BlockLocation {
  readonly file: SourceFile
  readonly offset: number
}

function relocateSpan({ start, end }: Span, { file, offset }: BlockLocation): Span {
  return { file, start: start + offset, end: end + offset }
}

function relocateEntry({ key, value, span }: YamlEntry, location: BlockLocation): YamlEntry {
  return {
    key: relocateNode(key, location) as YamlEntry['key'],
    value: value && relocateNode(value, location),
    span: relocateSpan(span, location),
  }
}

function relocateNode(node: YamlNode, location: BlockLocation): YamlNode {
  const span = relocateSpan(node.span, location)
  switch (node.kind) {
    case 'scalar':
      return { kind: 'scalar', text: node.text, style: node.style, placeholder: node.placeholder, span }
    case 'mapping':
      return {
        kind: 'mapping',
        entries: node.entries.map(entry => relocateEntry(entry, location)),
        flow: node.flow,
        span,
      }
    case 'sequence':
      return {
        kind: 'sequence',
        items: node.items.map(item => item && relocateNode(item, location)),
        flow: node.flow,
        span,
      }
  }
}
