/**
 * Recursive descent parser from YAML tokens to nodes, modeled on SnakeYAML's parser and composer. It handles anchors,
 * tags, block and flow collections, aliases and merge keys.
 */
import { measureExpansion } from './alias-expansion.ts'
import { resolveMergeKeys } from './yaml-merge-keys.ts'
import {
  addProblem,
  consume,
  createEmptyScalar,
  createScalar,
  fail,
  getLastEnd,
  isNext,
  peek,
  toSpan,
  UnexpectedTokenError,
  type YamlParserState,
} from './yaml-parser-state.ts'
import type { SimpleYamlProblemKind } from './yaml-problem.ts'
import {
  collectionTagPattern,
  dropOverriddenTagErrors,
  isTagAllowedOnCollection,
  knownTagPattern,
} from './yaml-tags.ts'
import type { YamlToken, YamlTokenKind } from './yaml-token.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar, YamlSequence } from './yaml-tree.ts'

const maxDepth = 100

/** The context of a node, which determines the styles that can start there. */
export type NodeContext =
  /** Inside a flow collection, where block collections are not allowed. */
  | 'flow'
  | 'block'
  /** After a key, where a sequence may start in the key's column. */
  | 'value-of-key'

interface NodeProperties {
  readonly start: number
  readonly anchor: string | undefined
  readonly tag: string | undefined
}

type Mutable<T> = { -readonly [K in keyof T]: T[K] }

/** Parses the next node. Throws `UnexpectedTokenError` if no node can start here. */
export function parseYamlNode(parser: YamlParserState, context: NodeContext): YamlNode | undefined {
  if (++parser.depth > maxDepth) {
    parser.depth = 0
    fail(parser, 'blocks-too-deep')
  }
  const node = isNext(parser, 'alias') ? resolveAlias(parser, consume(parser)) : parseContent(parser, context)
  parser.depth--
  return node
}

function parseContent(parser: YamlParserState, context: NodeContext): YamlNode {
  const properties = parseProperties(parser)
  const { tag } = properties
  const kind = tag === undefined ? undefined : findTagMismatch(parser, tag)
  if (kind) addProblem(parser, { kind }, { start: properties.start, end: peek(parser).start })
  if (context === 'value-of-key' && isNext(parser, '-')) return parseBlockSequence(parser, properties, true)
  switch (peek(parser).kind) {
    case 'scalar':
      return registerAnchor(parser, properties, createScalar(parser, consume(parser), tag))
    case '[':
      return parseFlowSequence(parser, properties)
    case '{':
      return parseFlowMapping(parser, properties)
    case 'block-sequence':
      if (context === 'flow') break
      consume(parser)
      return parseBlockSequence(parser, properties, false)
    case 'block-mapping':
      if (context === 'flow') break
      return parser.rootColumn < 0 ? parseRootMapping(parser, properties) : parseBlockMapping(parser, properties)
  }
  if (tag === undefined && properties.anchor === undefined) return fail(parser, 'value-expected')
  const empty = createEmptyScalar(toSpan(parser, properties.start, getLastEnd(parser)))
  return registerAnchor(parser, properties, tag !== undefined && tag !== '!' ? { ...empty, tag } : empty)
}

/** Returns the error if the next node is not of the kind that its tag requires. */
function findTagMismatch(parser: YamlParserState, tag: string): SimpleYamlProblemKind | undefined {
  if (isNext(parser, '-', '[', '{', 'block-sequence', 'block-mapping'))
    return isTagAllowedOnCollection(tag, isNext(parser, '{', 'block-mapping')) ? undefined : 'tag-on-collection'
  const { start, end } = peek(parser)
  return collectionTagPattern.test(tag) && !parser.overlapsPlaceholder?.(start, end)
    ? 'collection-tag-on-text'
    : undefined
}

function parseProperties(parser: YamlParserState): NodeProperties {
  let anchor: string | undefined
  let tag: string | undefined
  const { start } = peek(parser)
  while ((anchor === undefined && isNext(parser, 'anchor')) || (tag === undefined && isNext(parser, 'tag'))) {
    const token = consume(parser)
    if (token.kind === 'anchor') anchor = token.text
    else {
      tag = token.text
      validateTag(parser, token)
    }
  }
  return { start, anchor, tag }
}

function validateTag(parser: YamlParserState, token: YamlToken): void {
  const handle = /^(!\w+!)/.exec(token.text)?.[1]
  if (handle !== undefined && !parser.tagHandles.has(handle))
    addProblem(parser, { kind: 'undefined-tag-handle' }, token)
  else if (!knownTagPattern.test(token.text)) addProblem(parser, { kind: 'unknown-tag' }, token)
}

function registerAnchor<T extends YamlNode>(parser: YamlParserState, { anchor }: NodeProperties, node: T): T {
  if (anchor !== undefined) parser.anchors.set(anchor, node)
  return node
}

function resolveAlias(parser: YamlParserState, token: YamlToken): YamlNode | undefined {
  if (!parser.anchors.has(token.text)) {
    addProblem(parser, { kind: 'undefined-alias' }, token)
    return undefined
  }
  const target = parser.anchors.get(token.text)
  if (target && target.kind !== 'scalar' && ++parser.aliasCount === parser.maxAliases + 1)
    addProblem(parser, { kind: 'too-many-aliases', limit: parser.maxAliases }, token)
  if (parser.aliasCount > parser.maxAliases) return undefined
  if (target && parser.openCollections.has(target)) {
    addProblem(parser, { kind: 'recursive-alias' }, token)
    return undefined
  }
  if (!target) return undefined
  const { size, depth } = measureExpansion(target)
  if (size > parser.aliasBudget || depth > maxDepth)
    return createEmptyScalar(toSpan(parser, token.start, token.end), true)
  parser.aliasBudget -= size
  return target
}

/** Registers a collection under its anchor while it is still being parsed. */
function openCollection<T extends YamlSequence | YamlMapping>(
  parser: YamlParserState,
  properties: NodeProperties,
  node: T,
): Mutable<T> {
  registerAnchor(parser, properties, node)
  parser.openCollections.add(node)
  return node
}

const getTagField = ({ tag }: NodeProperties) => (tag === undefined || tag === '!' ? {} : { tag })

function openSequence(parser: YamlParserState, properties: NodeProperties, start: number, flow: boolean) {
  const items: (YamlNode | undefined)[] = []
  const node: YamlSequence = {
    kind: 'sequence',
    items,
    flow,
    ...getTagField(properties),
    span: toSpan(parser, start, start),
  }
  return { items, node: openCollection(parser, properties, node) }
}

function openMapping(parser: YamlParserState, properties: NodeProperties, start: number, flow: boolean) {
  const entries: YamlEntry[] = []
  const node: YamlMapping = {
    kind: 'mapping',
    entries,
    flow,
    ...getTagField(properties),
    span: toSpan(parser, start, start),
  }
  return { entries, node: openCollection(parser, properties, node) }
}

function closeMapping(parser: YamlParserState, node: Mutable<YamlMapping>): YamlMapping {
  parser.openCollections.delete(node)
  dropOverriddenTagErrors(parser.problems, node.entries)
  node.entries = resolveMergeKeys(node.entries, entry =>
    addProblem(parser, { kind: 'merge-without-block' }, entry.span),
  )
  return node
}

/** Parses a block sequence. An indentless one is in the column of its key and has no end token. */
function parseBlockSequence(parser: YamlParserState, properties: NodeProperties, indentless: boolean): YamlSequence {
  const { start } = peek(parser)
  const { items, node } = openSequence(parser, properties, start, false)
  const terminators: readonly YamlTokenKind[] = indentless ? ['-', 'key', ':', 'block-end'] : ['-', 'block-end']
  while (isNext(parser, '-')) {
    consume(parser)
    items.push(isNext(parser, ...terminators) ? undefined : parseYamlNode(parser, 'block'))
  }
  node.span = toSpan(parser, start, getLastEnd(parser))
  if (!indentless) {
    if (!isNext(parser, 'block-end')) fail(parser, 'list-entry-expected')
    consume(parser)
  }
  parser.openCollections.delete(node)
  return node
}

function parseBlockMapping(parser: YamlParserState, properties: NodeProperties): YamlMapping {
  consume(parser)
  const { start } = peek(parser)
  const { entries, node } = openMapping(parser, properties, start, false)
  while (isNext(parser, 'key', ':')) {
    const entry = parseBlockEntry(parser)
    if (entry) entries.push(entry)
  }
  node.span = getEntriesSpan(parser, start, entries)
  if (!isNext(parser, 'block-end')) fail(parser, 'key-expected-in-block')
  consume(parser)
  return closeMapping(parser, node)
}

/** Parses the root mapping with error recovery, so an invalid entry does not affect the others. */
function parseRootMapping(parser: YamlParserState, properties: NodeProperties): YamlMapping {
  consume(parser)
  const { start, column } = peek(parser)
  parser.rootColumn = column
  const { entries, node } = openMapping(parser, properties, start, false)
  while (!isNext(parser, 'block-end', 'stream-end', 'document-start', 'document-end')) {
    if (isNext(parser, 'gap')) {
      consume(parser)
      continue
    }
    const startIndex = parser.index
    try {
      if (!isNext(parser, 'key', ':')) fail(parser, 'key-expected')
      const entry = parseBlockEntry(parser)
      if (entry) entries.push(entry)
    } catch (error) {
      if (!(error instanceof UnexpectedTokenError)) throw error
      parser.depth = 1
      const recovered = recoverEntry(parser, startIndex)
      if (recovered) entries.push(recovered)
      recover(parser, error)
    }
  }
  node.span = getEntriesSpan(parser, start, entries)
  if (isNext(parser, 'block-end')) consume(parser)
  return closeMapping(parser, node)
}

function getEntriesSpan(parser: YamlParserState, start: number, entries: readonly YamlEntry[]) {
  return toSpan(parser, start, Math.max(start, entries.at(-1)?.span.end ?? getLastEnd(parser)))
}

/** Creates an entry with an unknown value for the key at a token index. */
function recoverEntry(parser: YamlParserState, index: number): YamlEntry | undefined {
  const key = parser.tokens[index + 1]
  if (parser.tokens[index]?.kind !== 'key' || key?.kind !== 'scalar') return undefined
  const value = createEmptyScalar(toSpan(parser, key.end, key.end), true)
  return { key: createScalar(parser, key, undefined), value, span: toSpan(parser, key.start, key.end) }
}

/** Recovers by skipping to the next root key. At a gap, the lexer has already reported the error. */
function recover(parser: YamlParserState, { token: rejected, index, detail }: UnexpectedTokenError): void {
  parser.index = Math.max(parser.index, index)
  let level = 0
  while (!isNext(parser, 'stream-end')) {
    const token = peek(parser)
    if (token.kind === 'gap') return
    if (token !== rejected && token.kind === 'key' && token.column === parser.rootColumn && level <= 0) break
    if (token.kind === 'block-mapping' || token.kind === 'block-sequence') level++
    if (token.kind === 'block-end') level--
    consume(parser)
  }
  if (parser.problems.length === 0 || rejected.kind !== 'stream-end')
    addProblem(parser, detail, { start: rejected.start, end: Math.max(rejected.end, rejected.start + 1) })
}

function parseBlockEntry(parser: YamlParserState): YamlEntry | undefined {
  if (isNext(parser, ':')) return parseKeylessEntry(parser)
  const { start } = consume(parser)
  const key = isNext(parser, 'key', ':', 'block-end') ? undefined : parseYamlNode(parser, 'value-of-key')
  let end = getLastEnd(parser)
  if (!isNext(parser, ':')) return createEntry(parser, { key, start, value: undefined, end })
  end = consume(parser).end
  const value = isNext(parser, 'key', ':', 'block-end')
    ? findGeneratedValue(parser, end)
    : parseYamlNode(parser, 'value-of-key')
  return createEntry(parser, { key, start, value, end: value ? Math.max(end, getLastEnd(parser)) : end })
}

/** Parses a colon without a key. */
function parseKeylessEntry(parser: YamlParserState): YamlEntry | undefined {
  const colon = consume(parser)
  const value = isNext(parser, 'key', ':', 'block-end') ? undefined : parseYamlNode(parser, 'value-of-key')
  return createEntry(parser, {
    key: undefined,
    start: colon.start,
    value,
    end: Math.max(colon.end, getLastEnd(parser)),
  })
}

/** Returns a placeholder for a value that a template generates on separate lines. */
function findGeneratedValue(parser: YamlParserState, from: number): YamlScalar | undefined {
  const { file, text } = parser
  const to = peek(parser).start
  if (text.slice(from, to) === file.text.slice(from, to)) return undefined
  return createEmptyScalar(toSpan(parser, from, from), true)
}

interface EntryParts {
  readonly key: YamlNode | undefined
  /** The start of the entry, which is also the span of a missing key. */
  readonly start: number
  readonly value: YamlNode | undefined
  readonly end: number
}

function createEntry(parser: YamlParserState, { key, start, value, end }: EntryParts): YamlEntry | undefined {
  if (key && key.kind !== 'scalar') {
    addProblem(parser, { kind: 'key-not-scalar' }, key.span)
    return undefined
  }
  const scalar = key ?? createEmptyScalar(toSpan(parser, start, start))
  return { key: scalar, value, span: toSpan(parser, scalar.span.start, Math.max(end, scalar.span.end)) }
}

function parseFlowSequence(parser: YamlParserState, properties: NodeProperties): YamlSequence {
  const { start } = consume(parser)
  const { items, node } = openSequence(parser, properties, start, true)
  for (const _ of iterateFlowItems(parser, ']', 'bracket-list-not-closed')) {
    if (!isNext(parser, 'key')) items.push(parseYamlNode(parser, 'flow'))
    else {
      const itemStart = peek(parser).start
      const entry = parseFlowEntry(parser, ']')
      const span = toSpan(parser, itemStart, getLastEnd(parser))
      items.push({ kind: 'mapping', entries: entry ? [entry] : [], flow: true, span })
    }
  }
  parser.openCollections.delete(node)
  node.span = toSpan(parser, start, getLastEnd(parser))
  return node
}

function parseFlowMapping(parser: YamlParserState, properties: NodeProperties): YamlMapping {
  const { start } = consume(parser)
  const { entries, node } = openMapping(parser, properties, start, true)
  for (const _ of iterateFlowItems(parser, '}', 'brace-block-not-closed')) {
    const entry = isNext(parser, 'key') ? parseFlowEntry(parser, '}') : parseBareKey(parser)
    if (entry) entries.push(entry)
  }
  node.span = toSpan(parser, start, getLastEnd(parser))
  return closeMapping(parser, node)
}

/** Parses a key without a colon, as in `{name}`. */
function parseBareKey(parser: YamlParserState): YamlEntry | undefined {
  const key = parseYamlNode(parser, 'flow')
  return createEntry(parser, { key, start: peek(parser).start, value: undefined, end: getLastEnd(parser) })
}

/** Yields before each item of a flow collection. Consumes the commas and the closing bracket. */
function* iterateFlowItems(
  parser: YamlParserState,
  close: ']' | '}',
  errorKind: SimpleYamlProblemKind,
): Generator<void> {
  for (let first = true; !isNext(parser, close); first = false) {
    if (!first) {
      if (!isNext(parser, ',')) fail(parser, errorKind)
      consume(parser)
    }
    if (isNext(parser, close)) break
    yield
  }
  consume(parser)
}

function parseFlowEntry(parser: YamlParserState, close: ']' | '}'): YamlEntry | undefined {
  const { start } = consume(parser)
  const key = isNext(parser, ':', ',', close) ? undefined : parseYamlNode(parser, 'flow')
  let end = getLastEnd(parser)
  if (!isNext(parser, ':')) return createEntry(parser, { key, start, value: undefined, end })
  end = consume(parser).end
  const value = isNext(parser, ',', close) ? undefined : parseYamlNode(parser, 'flow')
  return createEntry(parser, { key, start, value, end: value ? getLastEnd(parser) : end })
}
