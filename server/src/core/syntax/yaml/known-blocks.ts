/**
 * The files of a thousand hosts differ in a few lines. A block of settings or of comments that was read in one file is
 * known in all others: what is left is to say where it stands. Files with anything else than plain settings are read as
 * a whole.
 */

import { answersByText, type RecentAnswers, recentAnswers } from '../../cache/recent.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { piecesOf } from '../../source/text-pieces.ts'
import { withCapitalWords } from './capital-words.ts'
import { findControlCharacter } from './yaml-characters.ts'
import { parseYamlDocument } from './yaml-document.ts'
import { maskTemplate } from './yaml-template.ts'
import {
  keysOf,
  type MappingKeys,
  mostEntriesKept,
  withTable,
  type YamlEntry,
  type YamlMapping,
  type YamlNode,
} from './yaml-tree.ts'

/** The entry of a block by itself; `comments`: there is none. `whole`: only the whole file tells what it means. */
type KnownBlock = YamlEntry | 'comments' | 'whole'

export interface KnownBlocks {
  readonly pieceOf: (text: string) => PieceOfFile
  /** Of the last file: the next one most likely has the same, which is told sooner by comparing than by searching. */
  last: readonly PieceOfFile[]
  lastKeys: MappingKeys
  readonly trees: RecentAnswers<FileOfBlocks, PlacedEntries>
}

/** Those that were asked for. */
interface PlacedEntries {
  readonly byIndex: Map<number, YamlEntry>
  all?: readonly YamlEntry[]
}

interface PieceOfFile {
  readonly text: string
  readonly block: KnownBlock
}

/** A file by the blocks that set something, and where each begins. */
interface FileOfBlocks {
  readonly file: SourceFile
  readonly blocks: readonly YamlEntry[]
  readonly starts: readonly number[]
}

/** Room for the stock files of all releases. What was typed and is gone counts too, until all is forgotten. */
const mostCharacters = 1_000_000

/** Of so many files the trees are kept; others are made again from their blocks. */
export function noBlocks(mostTrees: number): KnownBlocks {
  return {
    pieceOf: answersByText(mostCharacters, text => ({ text, block: readBlock({ path: '', text }) })),
    last: [],
    lastKeys: keysOf([]),
    trees: recentAnswers(mostTrees, () => ({ byIndex: new Map() })),
  }
}

/** The settings of a file that has nothing but settings and comments; else undefined. */
export function readByBlocks(file: SourceFile, known: KnownBlocks): YamlMapping | undefined {
  const blocks: YamlEntry[] = []
  const starts: number[] = []
  let start = 0
  const pieces = piecesOf(file.text)
  // Each entry with the comments before it.
  if (pieces.length > 2 * mostEntriesKept) return undefined
  const { last: before } = known
  known.last = pieces.map((text, i) => {
    const there = before[i]
    return there?.text === text ? there : known.pieceOf(text)
  })
  for (const { text: piece, block } of known.last) {
    if (block === 'whole') return undefined
    if (block !== 'comments') {
      blocks.push(block)
      starts.push(start)
    }
    start += piece.length
  }
  const [first, last] = [blocks[0], blocks.at(-1)]
  if (!first || !last) return undefined
  const { texts } = known.lastKeys
  if (texts.length !== blocks.length || blocks.some(({ key }, at) => key.text !== texts[at]))
    known.lastKeys = keysOf(blocks)
  const span = { file, start: starts[0]! + first.span.start, end: starts.at(-1)! + last.span.end }
  return mappingOfBlocks({ file, blocks, starts }, span, known)
}

function mappingOfBlocks(own: FileOfBlocks, span: Span, { trees, lastKeys }: KnownBlocks): YamlMapping {
  const placedAt = (index: number) => {
    const { byIndex } = trees.ask(own)
    if (!byIndex.has(index)) byIndex.set(index, placedBlock(own, index))
    return byIndex.get(index)!
  }
  const mapping: YamlMapping = {
    kind: 'mapping',
    get entries() {
      const placed = trees.ask(own)
      placed.all ??= own.blocks.map((_, index) => placedAt(index))
      return placed.all
    },
    flow: false,
    span,
  }
  return withTable(mapping, { keys: lastKeys, unplaced: own.blocks, placedAt })
}

/** What means something beyond its block, or may: anchors, tags, texts of several lines, marks of documents. */
const reachesFarther = /[&*!|>]|^(?:---|\.\.\.|\?)/m
const otherLineEnds = /[\r\x85\u2028\u2029\ufeff]/
const comments = /(?:^|[ \t])#.*/gm

function readBlock(file: SourceFile): KnownBlock {
  const { text } = file
  const masked = maskTemplate(file)
  if (masked.text !== text || masked.steered || masked.keysMayBeElsewhere) return 'whole'
  if (otherLineEnds.test(text) || findControlCharacter(text)) return 'whole'
  if (/^[#\n]/.test(text)) return /^[ \t]*[^#\s]/m.test(text) ? 'whole' : 'comments'
  if (!/^\w/.test(text) || reachesFarther.test(text.replace(comments, ''))) return 'whole'
  const { root, problems } = parseYamlDocument(file)
  if (problems.length > 0 || root?.kind !== 'mapping' || root.flow || root.entries.length !== 1) return 'whole'
  const [entry] = root.entries
  const isOpen = isPlaceholder(withCapitalWords(root, file))
  if (entry!.key.text === 'sops' || isOpen) return 'whole'
  // As the name of a property a text is kept once by the engine, and found in maps without being read.
  const [name] = Object.keys({ [entry!.key.text]: true })
  return { ...entry!, key: { ...entry!.key, text: name! } }
}

function isPlaceholder(node: YamlNode | undefined): boolean {
  switch (node?.kind) {
    case 'mapping':
      return node.entries.some(({ key, value }) => key.placeholder || isPlaceholder(value))
    case 'sequence':
      return node.items.some(isPlaceholder)
    default:
      return node?.placeholder === true
  }
}

function placedBlock({ file, blocks, starts }: FileOfBlocks, at: number): YamlEntry {
  return placedEntry(blocks[at]!, { file, by: starts[at]! })
}

/** Where a block stands in a file. */
interface Place {
  readonly file: SourceFile
  readonly by: number
}

function placedSpan({ start, end }: Span, { file, by }: Place): Span {
  return { file, start: start + by, end: end + by }
}

function placedEntry({ key, value, span }: YamlEntry, place: Place): YamlEntry {
  return {
    key: placedNode(key, place) as YamlEntry['key'],
    value: value && placedNode(value, place),
    span: placedSpan(span, place),
  }
}

function placedNode(node: YamlNode, place: Place): YamlNode {
  const span = placedSpan(node.span, place)
  switch (node.kind) {
    case 'scalar':
      return { kind: 'scalar', text: node.text, style: node.style, placeholder: node.placeholder, span }
    case 'mapping':
      return { kind: 'mapping', entries: node.entries.map(entry => placedEntry(entry, place)), flow: node.flow, span }
    case 'sequence':
      return { kind: 'sequence', items: node.items.map(item => item && placedNode(item, place)), flow: node.flow, span }
  }
}
