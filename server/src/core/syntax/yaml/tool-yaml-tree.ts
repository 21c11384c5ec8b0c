/** Converts the nodes of the `yaml` package to a tree with spans, resolving aliases and merge keys. */
import {
  type Alias,
  type Document,
  isAlias,
  isMap,
  isScalar,
  type Pair,
  type ParsedNode,
  type Scalar,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml'
import type { Span } from '../../source/span.ts'
import { type AliasExpansion, findExceededAliasLimit } from './alias-expansion.ts'
import type { ComposedBlock } from './tool-yaml-blocks.ts'
import type { ToolYamlScan } from './tool-yaml-lexer.ts'
import { isMergeEntry, resolveMergeKeys } from './yaml-merge-keys.ts'
import type { YamlErrorDetail } from './yaml-problem.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar, YamlScalarStyle, YamlSequence } from './yaml-tree.ts'

type SpanFactory = (start: number, end: number) => Span

interface TreeBuilder extends ToolYamlScan {
  readonly toSpan: SpanFactory
  /** An anchor maps to undefined while its collection is still being converted. */
  readonly anchors: Map<string, YamlNode | undefined>
  readonly expansion: AliasExpansion
  /** The end of the text converted so far. Unlike the package's ranges, it excludes trailing comments. */
  end: number
}

const styles: Readonly<Record<Scalar.Type, YamlScalarStyle>> = {
  PLAIN: 'plain',
  QUOTE_SINGLE: 'single-quoted',
  QUOTE_DOUBLE: 'double-quoted',
  BLOCK_LITERAL: 'literal',
  BLOCK_FOLDED: 'folded',
}

/** Converts each document, and adds to the problems of `scan`. Anchors stay defined in later documents. */
export function buildToolYamlTrees(
  documents: readonly Document.Parsed[],
  scan: ToolYamlScan,
  toSpan: SpanFactory,
): readonly (YamlNode | undefined)[] {
  const builder: TreeBuilder = { ...scan, toSpan, anchors: new Map(), expansion: { size: 0 }, end: 0 }
  return documents.map(({ contents }) => convertNode(builder, contents))
}

/** Converts the blocks of a document. Returns undefined if there is a problem, which only a full parse can locate. */
export function buildTreeFromBlocks(
  blocks: readonly ComposedBlock[],
  scan: ToolYamlScan,
  toSpan: SpanFactory,
): YamlMapping | undefined {
  const builder: TreeBuilder = { ...scan, problems: [], toSpan, anchors: new Map(), expansion: { size: 0 }, end: 0 }
  const root = convertBlocks(builder, blocks)
  return builder.problems.length === 0 ? root : undefined
}

function convertBlocks(builder: TreeBuilder, blocks: readonly ComposedBlock[]): YamlMapping {
  const written = blocks.flatMap(({ offset, text, mapping, children }): readonly YamlEntry[] => {
    const toSpan: SpanFactory = (start, end) => builder.toSpan(offset + start, offset + end)
    const blockBuilder = { ...builder, text, toSpan, end: 0 }
    const entries = mapping.items.flatMap(pair => convertPair(blockBuilder, pair, false) ?? [])
    builder.end = offset + blockBuilder.end
    if (!children) return entries
    const value = convertBlocks(builder, children)
    return entries.map(({ key, span }) => ({ key, value, span: { ...span, end: value.span.end } }))
  })
  const span = builder.toSpan(blocks[0]!.offset + blocks[0]!.mapping.range[0], builder.end)
  return { kind: 'mapping', entries: resolveEntries(builder, written), flow: false, span }
}

function report({ problems }: TreeBuilder, detail: YamlErrorDetail, start: number, end: number): undefined {
  problems.push({ detail, start, end })
  return undefined
}

function convertNode(builder: TreeBuilder, node: ParsedNode | null): YamlNode | undefined {
  if (!node) return undefined
  if (isAlias(node)) return resolveAlias(builder, node)
  const { anchor } = node
  const tag = readTag(builder, node)
  if (anchor !== undefined) builder.anchors.set(anchor, undefined)
  if (isScalar(node) && node.range[0] === node.range[1] && anchor === undefined && tag === undefined) return undefined
  const converted = isScalar(node) ? convertScalar(builder, node) : convertCollection(builder, node)
  const tagged = tag === undefined ? converted : { ...converted, tag }
  if (anchor !== undefined) builder.anchors.set(anchor, tagged)
  return tagged
}

function convertCollection(builder: TreeBuilder, node: YAMLMap.Parsed | YAMLSeq.Parsed): YamlNode {
  return isMap(node) ? convertMapping(builder, node) : convertSequence(builder, node)
}

function readTag(builder: TreeBuilder, { tag, range }: ParsedNode): string | undefined {
  if (tag === undefined || tag === '!') return undefined
  const written = tag.replace('tag:yaml.org,2002:', '!!')
  if (written === tag && builder.dialect.localTags?.includes(tag) === false) {
    const start = builder.text.indexOf('!', builder.end)
    report(builder, { kind: 'unknown-tag' }, start, Math.min(start + tag.length, range[0]))
  }
  return written
}

function resolveAlias(builder: TreeBuilder, { source, range: [start, end] }: Alias.Parsed): YamlNode | undefined {
  builder.end = end
  const target = builder.anchors.get(source)
  if (!target)
    return report(builder, { kind: builder.anchors.has(source) ? 'recursive-alias' : 'undefined-alias' }, start, end)
  const limit = findExceededAliasLimit(builder.expansion, target)
  return limit ? report(builder, { kind: 'over-limit', limit }, start, end) : target
}

function convertScalar(builder: TreeBuilder, { source, type, range: [start, end] }: Scalar.Parsed): YamlScalar {
  const style = styles[type ?? 'PLAIN']
  builder.end = end
  if (style === 'plain') checkSpaces(builder, start, end)
  const hasEscapedApostrophe = style === 'double-quoted' && /[^\\]\\'/.test(builder.text.slice(start, end))
  const text = hasEscapedApostrophe ? source.replaceAll("\\'", "'") : source
  return { kind: 'scalar', text, style, placeholder: false, span: builder.toSpan(start, end) }
}

const nonAsciiSpacePattern = /[\u00a0\u2000-\u200b\u202f\u205f\u3000]/

/**
 * Reports a no-break space or a similar character that stands in for indentation, or for the space after a key or dash.
 * It becomes part of a scalar, so even where the result is valid YAML, the structure is not what the author sees.
 */
function checkSpaces(builder: TreeBuilder, start: number, end: number): void {
  const { text } = builder
  const index = text.slice(start, end).search(nonAsciiSpacePattern)
  if (index < 0) return
  const offset = start + index
  const before = text.slice(Math.max(0, offset - 200), offset)
  const linePrefix = before.slice(before.lastIndexOf('\n') + 1)
  const isInFirstLine = linePrefix.length >= index
  const isStructural = isInFirstLine ? /^[ -]*(?:\w[\w.-]*:)?$/.test(linePrefix) : text[end] === ':'
  if (isStructural) report(builder, { kind: 'non-ascii-space', character: text[offset]! }, offset, offset + 1)
}

function convertSequence(builder: TreeBuilder, node: YAMLSeq.Parsed): YamlSequence {
  const [start, end] = node.range
  const items = (node.items as ParsedNode[]).map(item => {
    if (!node.flow) builder.end = Math.max(builder.end, start + 1)
    return convertNode(builder, item)
  })
  if (node.flow) builder.end = end
  return {
    kind: 'sequence',
    items,
    flow: node.flow === true,
    span: builder.toSpan(start, Math.max(start, builder.end)),
  }
}

function convertMapping(builder: TreeBuilder, node: YAMLMap.Parsed): YamlMapping {
  const [start, end] = node.range
  const written = node.items.flatMap(pair => convertPair(builder, pair, node.flow === true) ?? [])
  const entries = resolveEntries(builder, written)
  if (node.flow) builder.end = end
  return {
    kind: 'mapping',
    entries,
    flow: node.flow === true,
    span: builder.toSpan(start, Math.max(start, builder.end)),
  }
}

/** Checks the entries of a mapping for duplicate keys, and resolves its merge keys. */
function resolveEntries(builder: TreeBuilder, written: readonly YamlEntry[]): readonly YamlEntry[] {
  const reportAt = (kind: 'duplicate-key' | 'merge-without-block', { key: { span } }: YamlEntry) => {
    const offset = builder.toSpan(0, 0).start
    return report(builder, { kind }, span.start - offset, span.end - offset)
  }
  if (!builder.dialect.allowsDuplicateKeys) {
    const keys = new Set<string>()
    const duplicate = written.find(({ key }) => keys.size === keys.add(key.text).size)
    if (duplicate) reportAt('duplicate-key', duplicate)
  }
  return resolveMergeKeys(
    builder.dialect.mergeOverridesEarlierKeys ? dropKeysOverriddenByMerge(written) : written,
    // An alias that could not be resolved has been reported already.
    entry => builder.problems.length === 0 && reportAt('merge-without-block', entry),
  )
}

function dropKeysOverriddenByMerge(entries: readonly YamlEntry[]): readonly YamlEntry[] {
  const mergeIndex = entries.findLastIndex(isMergeEntry)
  if (mergeIndex <= 0) return entries
  const merged = new Set(resolveMergeKeys([entries[mergeIndex]!], () => undefined).map(({ key }) => key.text))
  return entries.filter(({ key }, index) => index >= mergeIndex || !merged.has(key.text))
}

function convertPair(
  builder: TreeBuilder,
  pair: Pair<ParsedNode, ParsedNode | null>,
  isFlow: boolean,
): YamlEntry | undefined {
  const [start, keyEnd] = pair.key.range
  const key = convertNode(builder, pair.key)
  const valueStart = pair.value?.range[0] ?? keyEnd
  builder.end = keyEnd + builder.text.slice(keyEnd, valueStart).indexOf(':') + 1
  // YAML 1.2 allows a key in braces to span lines, but libyaml only does after `?`.
  const isMultiline = isFlow && builder.text.slice(start, builder.end).includes('\n')
  if (isMultiline && pair.value && key?.kind === 'scalar' && builder.text[start - 2] !== '?')
    report(builder, { kind: 'key-without-colon' }, start, start + 1)
  const value = convertNode(builder, pair.value)
  if (key?.kind === 'scalar') return { key, value, span: builder.toSpan(start, Math.max(start, builder.end)) }
  if (!key) return report(builder, { kind: 'key-expected' }, start, start + 1)
  // `{{ name }}` is a flow mapping whose key is a flow mapping.
  if (builder.text.startsWith('{{', start - 1))
    return report(builder, { kind: 'unquoted-template' }, start - 1, start + 1)
  return report(builder, { kind: 'key-not-scalar' }, start, start + 1)
}
