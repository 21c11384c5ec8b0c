/**
 * Recursive descent parser from YAML tokens to nodes, modeled on SnakeYAML's parser and composer. It handles anchors,
 * tags, block and flow collections, aliases and merge keys.
 */
import { inputLimits } from '../../source/limits.ts'
import { resolveAlias } from './yaml-aliases.ts'
import { resolveMergeKeys } from './yaml-merge-keys.ts'
import {
  addYamlProblem,
  consumeYamlToken,
  createEmptyYamlScalar,
  createYamlScalar,
  createYamlSpan,
  getLastYamlTokenEnd,
  isNextYamlToken,
  peekYamlToken,
  throwYamlSyntaxError,
  UnexpectedYamlTokenError,
  type YamlParserState,
} from './yaml-parser-state.ts'
import type { SimpleYamlProblemKind } from './yaml-problem.ts'
import {
  collectionTagPattern,
  dropOverriddenTagErrors,
  isTagAllowedOnCollection,
  knownYamlTagPattern,
} from './yaml-tags.ts'
import type { YamlToken, YamlTokenKind } from './yaml-token.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar, YamlSequence } from './yaml-tree.ts'

/** The context of a node, which determines the styles that can start there. */
export type YamlNodeContext =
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

/** Parses the next node. Throws `UnexpectedYamlTokenError` if no node can start here. */
export function parseYamlNode(parser: YamlParserState, context: YamlNodeContext): YamlNode | undefined {
  if (++parser.depth > inputLimits.yamlDepth.max) {
    parser.depth = 0
    const detail = { kind: 'over-limit', limit: inputLimits.yamlDepth } as const
    throw new UnexpectedYamlTokenError(detail, peekYamlToken(parser), parser.index)
  }
  const node = isNextYamlToken(parser, 'alias')
    ? resolveAlias(parser, consumeYamlToken(parser))
    : parseContent(parser, context)
  parser.depth--
  return node
}

function parseContent(parser: YamlParserState, context: YamlNodeContext): YamlNode {
  const properties = parseProperties(parser)
  const { tag } = properties
  const kind = tag === undefined ? undefined : findTagMismatch(parser, tag)
  if (kind) addYamlProblem(parser, { kind }, { start: properties.start, end: peekYamlToken(parser).start })

  // The items of a list may stand at the same indentation as its key. The lexer then opens no block for them.
  if (context === 'value-of-key' && isNextYamlToken(parser, '-')) return parseBlockSequence(parser, properties, true)
  switch (peekYamlToken(parser).kind) {
    case 'scalar':
      return registerAnchor(parser, properties, createYamlScalar(parser, consumeYamlToken(parser), tag))
    case '[':
      return parseFlowSequence(parser, properties)
    case '{':
      return parseFlowMapping(parser, properties)
    case 'block-sequence':
      if (context === 'flow') break
      consumeYamlToken(parser)
      return parseBlockSequence(parser, properties, false)
    case 'block-mapping':
      if (context === 'flow') break
      return parser.rootColumn < 0 ? parseRootMapping(parser, properties) : parseBlockMapping(parser, properties)
  }

  // A tag or an anchor may stand without content, as in `key: !!str`. The value is then an empty scalar.
  if (tag === undefined && properties.anchor === undefined) return throwYamlSyntaxError(parser, 'value-expected')
  const empty = createEmptyYamlScalar(createYamlSpan(parser, properties.start, getLastYamlTokenEnd(parser)))
  return registerAnchor(parser, properties, tag !== undefined && tag !== '!' ? { ...empty, tag } : empty)
}

/** Returns the error if the next node is not of the kind that its tag requires. */
function findTagMismatch(parser: YamlParserState, tag: string): SimpleYamlProblemKind | undefined {
  if (isNextYamlToken(parser, '-', '[', '{', 'block-sequence', 'block-mapping'))
    return isTagAllowedOnCollection(tag, isNextYamlToken(parser, '{', 'block-mapping'))
      ? undefined
      : 'tag-on-collection'
  const { start, end } = peekYamlToken(parser)
  return collectionTagPattern.test(tag) && !parser.overlapsPlaceholder?.(start, end)
    ? 'collection-tag-on-text'
    : undefined
}

function parseProperties(parser: YamlParserState): NodeProperties {
  let anchor: string | undefined
  let tag: string | undefined
  const { start } = peekYamlToken(parser)
  while (
    (anchor === undefined && isNextYamlToken(parser, 'anchor')) ||
    (tag === undefined && isNextYamlToken(parser, 'tag'))
  ) {
    const token = consumeYamlToken(parser)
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
    addYamlProblem(parser, { kind: 'undefined-tag-handle' }, token)
  else if (!knownYamlTagPattern.test(token.text)) addYamlProblem(parser, { kind: 'unknown-tag' }, token)
}

function registerAnchor<T extends YamlNode>(parser: YamlParserState, { anchor }: NodeProperties, node: T): T {
  if (anchor !== undefined) parser.anchors.set(anchor, node)
  return node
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
    span: createYamlSpan(parser, start, start),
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
    span: createYamlSpan(parser, start, start),
  }
  return { entries, node: openCollection(parser, properties, node) }
}

function closeMapping(parser: YamlParserState, node: Mutable<YamlMapping>): YamlMapping {
  parser.openCollections.delete(node)
  dropOverriddenTagErrors(parser.problems, node.entries)
  node.entries = resolveMergeKeys(node.entries, entry =>
    addYamlProblem(parser, { kind: 'merge-without-block' }, entry.span),
  )
  return node
}

/** Parses a block sequence. An indentless one is in the column of its key and has no end token. */
function parseBlockSequence(parser: YamlParserState, properties: NodeProperties, indentless: boolean): YamlSequence {
  const { start } = peekYamlToken(parser)
  const { items, node } = openSequence(parser, properties, start, false)
  const terminators: readonly YamlTokenKind[] = indentless ? ['-', 'key', ':', 'block-end'] : ['-', 'block-end']
  while (isNextYamlToken(parser, '-')) {
    consumeYamlToken(parser)
    items.push(isNextYamlToken(parser, ...terminators) ? undefined : parseYamlNode(parser, 'block'))
  }
  node.span = createYamlSpan(parser, start, getLastYamlTokenEnd(parser))
  if (!indentless) {
    if (!isNextYamlToken(parser, 'block-end')) throwYamlSyntaxError(parser, 'list-entry-expected')
    consumeYamlToken(parser)
  }
  parser.openCollections.delete(node)
  return node
}

function parseBlockMapping(parser: YamlParserState, properties: NodeProperties): YamlMapping {
  consumeYamlToken(parser)
  const { start } = peekYamlToken(parser)
  const { entries, node } = openMapping(parser, properties, start, false)
  while (isNextYamlToken(parser, 'key', ':')) {
    const entry = parseBlockEntry(parser)
    if (entry) entries.push(entry)
  }
  node.span = getEntriesSpan(parser, start, entries)
  if (!isNextYamlToken(parser, 'block-end')) throwYamlSyntaxError(parser, 'key-expected-in-block')
  consumeYamlToken(parser)
  return closeMapping(parser, node)
}

/** Parses the root mapping with error recovery, so an invalid entry does not affect the others. */
function parseRootMapping(parser: YamlParserState, properties: NodeProperties): YamlMapping {
  consumeYamlToken(parser)
  const { start, column } = peekYamlToken(parser)
  parser.rootColumn = column
  const { entries, node } = openMapping(parser, properties, start, false)
  while (!isNextYamlToken(parser, 'block-end', 'stream-end', 'document-start', 'document-end')) {
    if (isNextYamlToken(parser, 'gap')) {
      consumeYamlToken(parser)
      continue
    }
    const startIndex = parser.index
    try {
      if (!isNextYamlToken(parser, 'key', ':')) throwYamlSyntaxError(parser, 'key-expected')
      const entry = parseBlockEntry(parser)
      if (entry) entries.push(entry)
    } catch (error) {
      if (!(error instanceof UnexpectedYamlTokenError)) throw error
      parser.depth = 1
      const recovered = recoverEntry(parser, startIndex)
      if (recovered) entries.push(recovered)
      recover(parser, error)
    }
  }
  node.span = getEntriesSpan(parser, start, entries)
  if (isNextYamlToken(parser, 'block-end')) consumeYamlToken(parser)
  return closeMapping(parser, node)
}

function getEntriesSpan(parser: YamlParserState, start: number, entries: readonly YamlEntry[]) {
  return createYamlSpan(parser, start, Math.max(start, entries.at(-1)?.span.end ?? getLastYamlTokenEnd(parser)))
}

/** Creates an entry with an unknown value for the key at a token index. */
function recoverEntry(parser: YamlParserState, index: number): YamlEntry | undefined {
  const key = parser.tokens[index + 1]
  if (parser.tokens[index]?.kind !== 'key' || key?.kind !== 'scalar') return undefined
  const value = createEmptyYamlScalar(createYamlSpan(parser, key.end, key.end), true)
  return { key: createYamlScalar(parser, key, undefined), value, span: createYamlSpan(parser, key.start, key.end) }
}

/** Recovers by skipping to the next root key. At a gap, the lexer has already reported the error. */
function recover(parser: YamlParserState, { token: rejected, index, detail }: UnexpectedYamlTokenError): void {
  parser.index = Math.max(parser.index, index)
  let level = 0
  while (!isNextYamlToken(parser, 'stream-end')) {
    const token = peekYamlToken(parser)
    if (token.kind === 'gap') return
    if (token !== rejected && token.kind === 'key' && token.column === parser.rootColumn && level <= 0) break
    if (token.kind === 'block-mapping' || token.kind === 'block-sequence') level++
    if (token.kind === 'block-end') level--
    consumeYamlToken(parser)
  }
  if (parser.problems.length === 0 || rejected.kind !== 'stream-end')
    addYamlProblem(parser, detail, { start: rejected.start, end: Math.max(rejected.end, rejected.start + 1) })
}

function parseBlockEntry(parser: YamlParserState): YamlEntry | undefined {
  if (isNextYamlToken(parser, ':')) return parseKeylessEntry(parser)
  const { start } = consumeYamlToken(parser)
  const key = isNextYamlToken(parser, 'key', ':', 'block-end') ? undefined : parseYamlNode(parser, 'value-of-key')
  let end = getLastYamlTokenEnd(parser)
  if (!isNextYamlToken(parser, ':')) return createEntry(parser, { key, start, value: undefined, end })
  end = consumeYamlToken(parser).end
  const value = isNextYamlToken(parser, 'key', ':', 'block-end')
    ? findGeneratedValue(parser, end)
    : parseYamlNode(parser, 'value-of-key')
  return createEntry(parser, { key, start, value, end: value ? Math.max(end, getLastYamlTokenEnd(parser)) : end })
}

/** Parses a colon without a key. */
function parseKeylessEntry(parser: YamlParserState): YamlEntry | undefined {
  const colon = consumeYamlToken(parser)
  const value = isNextYamlToken(parser, 'key', ':', 'block-end') ? undefined : parseYamlNode(parser, 'value-of-key')
  return createEntry(parser, {
    key: undefined,
    start: colon.start,
    value,
    end: Math.max(colon.end, getLastYamlTokenEnd(parser)),
  })
}

/** Returns a placeholder for a value that a template generates on separate lines. */
function findGeneratedValue(parser: YamlParserState, from: number): YamlScalar | undefined {
  const { file, text } = parser
  const to = peekYamlToken(parser).start
  if (text.slice(from, to) === file.text.slice(from, to)) return undefined
  return createEmptyYamlScalar(createYamlSpan(parser, from, from), true)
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
    addYamlProblem(parser, { kind: 'key-not-scalar' }, key.span)
    return undefined
  }
  const scalar = key ?? createEmptyYamlScalar(createYamlSpan(parser, start, start))
  return { key: scalar, value, span: createYamlSpan(parser, scalar.span.start, Math.max(end, scalar.span.end)) }
}

function parseFlowSequence(parser: YamlParserState, properties: NodeProperties): YamlSequence {
  const { start } = consumeYamlToken(parser)
  const { items, node } = openSequence(parser, properties, start, true)
  for (const _ of iterateFlowItems(parser, ']', 'bracket-list-not-closed')) {
    if (!isNextYamlToken(parser, 'key')) items.push(parseYamlNode(parser, 'flow'))
    else {
      const itemStart = peekYamlToken(parser).start
      const entry = parseFlowEntry(parser, ']')
      const span = createYamlSpan(parser, itemStart, getLastYamlTokenEnd(parser))
      items.push({ kind: 'mapping', entries: entry ? [entry] : [], flow: true, span })
    }
  }
  parser.openCollections.delete(node)
  node.span = createYamlSpan(parser, start, getLastYamlTokenEnd(parser))
  return node
}

function parseFlowMapping(parser: YamlParserState, properties: NodeProperties): YamlMapping {
  const { start } = consumeYamlToken(parser)
  const { entries, node } = openMapping(parser, properties, start, true)
  for (const _ of iterateFlowItems(parser, '}', 'brace-block-not-closed')) {
    const entry = isNextYamlToken(parser, 'key') ? parseFlowEntry(parser, '}') : parseBareKey(parser)
    if (entry) entries.push(entry)
  }
  node.span = createYamlSpan(parser, start, getLastYamlTokenEnd(parser))
  return closeMapping(parser, node)
}

/** Parses a key without a colon, as in `{name}`. */
function parseBareKey(parser: YamlParserState): YamlEntry | undefined {
  const key = parseYamlNode(parser, 'flow')
  return createEntry(parser, {
    key,
    start: peekYamlToken(parser).start,
    value: undefined,
    end: getLastYamlTokenEnd(parser),
  })
}

/** Yields before each item of a flow collection. Consumes the commas and the closing bracket. */
function* iterateFlowItems(
  parser: YamlParserState,
  close: ']' | '}',
  errorKind: SimpleYamlProblemKind,
): Generator<void> {
  for (let first = true; !isNextYamlToken(parser, close); first = false) {
    if (!first) {
      if (!isNextYamlToken(parser, ',')) throwYamlSyntaxError(parser, errorKind)
      consumeYamlToken(parser)
    }
    if (isNextYamlToken(parser, close)) break
    yield
  }
  consumeYamlToken(parser)
}

function parseFlowEntry(parser: YamlParserState, close: ']' | '}'): YamlEntry | undefined {
  const { start } = consumeYamlToken(parser)
  const key = isNextYamlToken(parser, ':', ',', close) ? undefined : parseYamlNode(parser, 'flow')
  let end = getLastYamlTokenEnd(parser)
  if (!isNextYamlToken(parser, ':')) return createEntry(parser, { key, start, value: undefined, end })
  end = consumeYamlToken(parser).end
  const value = isNextYamlToken(parser, ',', close) ? undefined : parseYamlNode(parser, 'flow')
  return createEntry(parser, { key, start, value, end: value ? getLastYamlTokenEnd(parser) : end })
}
