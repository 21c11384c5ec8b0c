/**
 * From tokens to nodes, as SnakeYAML's parser and composer go: anchors and tags, lists and blocks in both styles,
 * aliases, merge keys.
 */
import { extentOf } from './alias-extent.ts'
import {
  addProblem,
  comes,
  emptyScalar,
  endBefore,
  fail,
  peek,
  scalarOf,
  spanFrom,
  take,
  UnexpectedToken,
  type YamlBuilder,
} from './yaml-builder.ts'
import { mergedEntries } from './yaml-merge-keys.ts'
import type { PlainYamlProblemKind } from './yaml-problem.ts'
import { collectionTag, fitsCollection, forgetTagsOfRepeatedKeys, knownTag } from './yaml-tags.ts'
import type { YamlToken, YamlTokenKind } from './yaml-token.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar, YamlSequence } from './yaml-tree.ts'

const deepest = 100

/** Where a node stands: which styles may start there. */
export type NodePlace =
  /** Inside of brackets: no blocks. */
  | 'flow'
  | 'block'
  /** Behind a key: a list may stand at the key's own column. */
  | 'value-of-key'

interface Properties {
  readonly start: number
  readonly anchor: string | undefined
  readonly tag: string | undefined
}

type Mutable<T> = { -readonly [K in keyof T]: T[K] }

/** The node that comes next. Throws UnexpectedToken where none can start. */
export function readNode(builder: YamlBuilder, place: NodePlace): YamlNode | undefined {
  if (++builder.depth > deepest) {
    builder.depth = 0
    fail(builder, 'blocks-too-deep')
  }
  const node = comes(builder, 'alias') ? aliased(builder, take(builder)) : ownNode(builder, place)
  builder.depth--
  return node
}

function ownNode(builder: YamlBuilder, place: NodePlace): YamlNode {
  const properties = readProperties(builder)
  const { tag } = properties
  const kind = tag === undefined ? undefined : misfitOfTag(builder, tag)
  if (kind) addProblem(builder, { kind }, { start: properties.start, end: peek(builder).start })
  if (place === 'value-of-key' && comes(builder, '-')) return sequence(builder, properties, true)
  switch (peek(builder).kind) {
    case 'scalar':
      return remembered(builder, properties, scalarOf(builder, take(builder), tag))
    case '[':
      return flowSequence(builder, properties)
    case '{':
      return flowMapping(builder, properties)
    case 'block-sequence':
      if (place === 'flow') break
      take(builder)
      return sequence(builder, properties, false)
    case 'block-mapping':
      if (place === 'flow') break
      return builder.rootColumn < 0 ? rootMapping(builder, properties) : mapping(builder, properties)
  }
  if (tag === undefined && properties.anchor === undefined) return fail(builder, 'value-expected')
  const empty = emptyScalar(spanFrom(builder, properties.start, endBefore(builder)))
  return remembered(builder, properties, tag !== undefined && tag !== '!' ? { ...empty, tag } : empty)
}

/** Whether what comes behind a tag is not what the tag is for. */
function misfitOfTag(builder: YamlBuilder, tag: string): PlainYamlProblemKind | undefined {
  if (comes(builder, '-', '[', '{', 'block-sequence', 'block-mapping'))
    return fitsCollection(tag, comes(builder, '{', 'block-mapping')) ? undefined : 'tag-on-collection'
  const { start, end } = peek(builder)
  return collectionTag.test(tag) && !builder.holdsPlaceholder?.(start, end) ? 'collection-tag-on-text' : undefined
}

function readProperties(builder: YamlBuilder): Properties {
  let anchor: string | undefined
  let tag: string | undefined
  const { start } = peek(builder)
  while ((anchor === undefined && comes(builder, 'anchor')) || (tag === undefined && comes(builder, 'tag'))) {
    const token = take(builder)
    if (token.kind === 'anchor') anchor = token.text
    else {
      tag = token.text
      judgeTag(builder, token)
    }
  }
  return { start, anchor, tag }
}

function judgeTag(builder: YamlBuilder, token: YamlToken): void {
  const handle = /^(!\w+!)/.exec(token.text)?.[1]
  if (handle !== undefined && !builder.tagHandles.has(handle))
    addProblem(builder, { kind: 'undefined-tag-handle' }, token)
  else if (!knownTag.test(token.text)) addProblem(builder, { kind: 'unknown-tag' }, token)
}

function remembered<T extends YamlNode>(builder: YamlBuilder, { anchor }: Properties, node: T): T {
  if (anchor !== undefined) builder.anchors.set(anchor, node)
  return node
}

function aliased(builder: YamlBuilder, token: YamlToken): YamlNode | undefined {
  if (!builder.anchors.has(token.text)) {
    addProblem(builder, { kind: 'undefined-alias' }, token)
    return undefined
  }
  const target = builder.anchors.get(token.text)
  if (target && target.kind !== 'scalar' && ++builder.aliases === builder.mostAliases + 1)
    addProblem(builder, { kind: 'too-many-aliases', most: builder.mostAliases }, token)
  if (builder.aliases > builder.mostAliases) return undefined
  if (target && builder.unfinished.has(target)) {
    addProblem(builder, { kind: 'recursive-alias' }, token)
    return undefined
  }
  if (!target) return undefined
  const { size, depth } = extentOf(target)
  if (size > builder.roomForAliases || depth > deepest)
    return emptyScalar(spanFrom(builder, token.start, token.end), true)
  builder.roomForAliases -= size
  return target
}

/** A list or block that is known by its anchor while it is still being read. */
function open<T extends YamlSequence | YamlMapping>(builder: YamlBuilder, properties: Properties, node: T): Mutable<T> {
  remembered(builder, properties, node)
  builder.unfinished.add(node)
  return node
}

const tagOf = ({ tag }: Properties) => (tag === undefined || tag === '!' ? {} : { tag })

function openSequence(builder: YamlBuilder, properties: Properties, start: number, flow: boolean) {
  const items: (YamlNode | undefined)[] = []
  const node: YamlSequence = {
    kind: 'sequence',
    items,
    flow,
    ...tagOf(properties),
    span: spanFrom(builder, start, start),
  }
  return { items, made: open(builder, properties, node) }
}

function openMapping(builder: YamlBuilder, properties: Properties, start: number, flow: boolean) {
  const entries: YamlEntry[] = []
  const node: YamlMapping = {
    kind: 'mapping',
    entries,
    flow,
    ...tagOf(properties),
    span: spanFrom(builder, start, start),
  }
  return { entries, made: open(builder, properties, node) }
}

function closeMapping(builder: YamlBuilder, made: Mutable<YamlMapping>): YamlMapping {
  builder.unfinished.delete(made)
  forgetTagsOfRepeatedKeys(builder.problems, made.entries)
  made.entries = mergedEntries(made.entries, entry => addProblem(builder, { kind: 'merge-without-block' }, entry.span))
  return made
}

/** Entries with `-`; an indentless list stands at the column of its key and has no end of its own. */
function sequence(builder: YamlBuilder, properties: Properties, indentless: boolean): YamlSequence {
  const { start } = peek(builder)
  const { items, made } = openSequence(builder, properties, start, false)
  const emptyBefore: readonly YamlTokenKind[] = indentless ? ['-', 'key', ':', 'block-end'] : ['-', 'block-end']
  while (comes(builder, '-')) {
    take(builder)
    items.push(comes(builder, ...emptyBefore) ? undefined : readNode(builder, 'block'))
  }
  made.span = spanFrom(builder, start, endBefore(builder))
  if (!indentless) {
    if (!comes(builder, 'block-end')) fail(builder, 'list-entry-expected')
    take(builder)
  }
  builder.unfinished.delete(made)
  return made
}

function mapping(builder: YamlBuilder, properties: Properties): YamlMapping {
  take(builder)
  const { start } = peek(builder)
  const { entries, made } = openMapping(builder, properties, start, false)
  while (comes(builder, 'key', ':')) {
    const entry = blockEntry(builder)
    if (entry) entries.push(entry)
  }
  made.span = spanOfEntries(builder, start, entries)
  if (!comes(builder, 'block-end')) fail(builder, 'key-expected-in-block')
  take(builder)
  return closeMapping(builder, made)
}

/** The outermost block: what is wrong with one of its entries leaves the others their meaning. */
function rootMapping(builder: YamlBuilder, properties: Properties): YamlMapping {
  take(builder)
  const { start, column } = peek(builder)
  builder.rootColumn = column
  const { entries, made } = openMapping(builder, properties, start, false)
  while (!comes(builder, 'block-end', 'stream-end', 'document-start', 'document-end')) {
    if (comes(builder, 'gap')) {
      take(builder)
      continue
    }
    const first = builder.next
    try {
      if (!comes(builder, 'key', ':')) fail(builder, 'key-expected')
      const entry = blockEntry(builder)
      if (entry) entries.push(entry)
    } catch (error) {
      if (!(error instanceof UnexpectedToken)) throw error
      builder.depth = 1
      const unreadable = unreadableEntry(builder, first)
      if (unreadable) entries.push(unreadable)
      goOnBehind(builder, error)
    }
  }
  made.span = spanOfEntries(builder, start, entries)
  if (comes(builder, 'block-end')) take(builder)
  return closeMapping(builder, made)
}

function spanOfEntries(builder: YamlBuilder, start: number, entries: readonly YamlEntry[]) {
  return spanFrom(builder, start, Math.max(start, entries.at(-1)?.span.end ?? endBefore(builder)))
}

/** The key at a token whose value cannot be read. */
function unreadableEntry(builder: YamlBuilder, at: number): YamlEntry | undefined {
  const key = builder.tokens[at + 1]
  if (builder.tokens[at]?.kind !== 'key' || key?.kind !== 'scalar') return undefined
  const value = emptyScalar(spanFrom(builder, key.end, key.end), true)
  return { key: scalarOf(builder, key, undefined), value, span: spanFrom(builder, key.start, key.end) }
}

/** Skips to the next key at the root. The scanner has already said what is wrong where it left a gap. */
function goOnBehind(builder: YamlBuilder, { token: refused, index, fault }: UnexpectedToken): void {
  builder.next = Math.max(builder.next, index)
  let level = 0
  while (!comes(builder, 'stream-end')) {
    const token = peek(builder)
    if (token.kind === 'gap') return
    if (token !== refused && token.kind === 'key' && token.column === builder.rootColumn && level <= 0) break
    if (token.kind === 'block-mapping' || token.kind === 'block-sequence') level++
    if (token.kind === 'block-end') level--
    take(builder)
  }
  if (builder.problems.length === 0 || refused.kind !== 'stream-end')
    addProblem(builder, fault, { start: refused.start, end: Math.max(refused.end, refused.start + 1) })
}

function blockEntry(builder: YamlBuilder): YamlEntry | undefined {
  if (comes(builder, ':')) return entryWithoutKey(builder)
  const { start } = take(builder)
  const key = comes(builder, 'key', ':', 'block-end') ? undefined : readNode(builder, 'value-of-key')
  let end = endBefore(builder)
  if (!comes(builder, ':')) return entryOf(builder, { key, start, value: undefined, end })
  end = take(builder).end
  const value = comes(builder, 'key', ':', 'block-end')
    ? generatedAfter(builder, end)
    : readNode(builder, 'value-of-key')
  return entryOf(builder, { key, start, value, end: value ? Math.max(end, endBefore(builder)) : end })
}

/** A colon without a key. */
function entryWithoutKey(builder: YamlBuilder): YamlEntry | undefined {
  const colon = take(builder)
  const value = comes(builder, 'key', ':', 'block-end') ? undefined : readNode(builder, 'value-of-key')
  return entryOf(builder, { key: undefined, start: colon.start, value, end: Math.max(colon.end, endBefore(builder)) })
}

/** Something unknown in place of a value that a template generates on lines of its own. */
function generatedAfter(builder: YamlBuilder, from: number): YamlScalar | undefined {
  const { file, text } = builder
  const to = peek(builder).start
  if (text.slice(from, to) === file.text.slice(from, to)) return undefined
  return emptyScalar(spanFrom(builder, from, from), true)
}

interface Entry {
  readonly key: YamlNode | undefined
  /** Where the entry starts: a missing key has its place here. */
  readonly start: number
  readonly value: YamlNode | undefined
  readonly end: number
}

function entryOf(builder: YamlBuilder, { key, start, value, end }: Entry): YamlEntry | undefined {
  if (key && key.kind !== 'scalar') {
    addProblem(builder, { kind: 'key-not-scalar' }, key.span)
    return undefined
  }
  const scalar = key ?? emptyScalar(spanFrom(builder, start, start))
  return { key: scalar, value, span: spanFrom(builder, scalar.span.start, Math.max(end, scalar.span.end)) }
}

function flowSequence(builder: YamlBuilder, properties: Properties): YamlSequence {
  const { start } = take(builder)
  const { items, made } = openSequence(builder, properties, start, true)
  for (const _ of flowItems(builder, ']', 'bracket-list-not-closed')) {
    if (!comes(builder, 'key')) items.push(readNode(builder, 'flow'))
    else {
      const at = peek(builder).start
      const entry = flowEntry(builder, ']')
      const span = spanFrom(builder, at, endBefore(builder))
      items.push({ kind: 'mapping', entries: entry ? [entry] : [], flow: true, span })
    }
  }
  builder.unfinished.delete(made)
  made.span = spanFrom(builder, start, endBefore(builder))
  return made
}

function flowMapping(builder: YamlBuilder, properties: Properties): YamlMapping {
  const { start } = take(builder)
  const { entries, made } = openMapping(builder, properties, start, true)
  for (const _ of flowItems(builder, '}', 'brace-block-not-closed')) {
    const entry = comes(builder, 'key') ? flowEntry(builder, '}') : keyAlone(builder)
    if (entry) entries.push(entry)
  }
  made.span = spanFrom(builder, start, endBefore(builder))
  return closeMapping(builder, made)
}

/** `{name}`: a key without its colon. */
function keyAlone(builder: YamlBuilder): YamlEntry | undefined {
  const key = readNode(builder, 'flow')
  return entryOf(builder, { key, start: peek(builder).start, value: undefined, end: endBefore(builder) })
}

/** Once before each item up to the closing bracket; takes the commas and the bracket. */
function* flowItems(builder: YamlBuilder, close: ']' | '}', lacking: PlainYamlProblemKind): Generator<void> {
  for (let first = true; !comes(builder, close); first = false) {
    if (!first) {
      if (!comes(builder, ',')) fail(builder, lacking)
      take(builder)
    }
    if (comes(builder, close)) break
    yield
  }
  take(builder)
}

function flowEntry(builder: YamlBuilder, close: ']' | '}'): YamlEntry | undefined {
  const { start } = take(builder)
  const key = comes(builder, ':', ',', close) ? undefined : readNode(builder, 'flow')
  let end = endBefore(builder)
  if (!comes(builder, ':')) return entryOf(builder, { key, start, value: undefined, end })
  end = take(builder).end
  const value = comes(builder, ',', close) ? undefined : readNode(builder, 'flow')
  return entryOf(builder, { key, start, value, end: value ? endBefore(builder) : end })
}
