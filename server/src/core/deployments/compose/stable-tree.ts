/**
 * A syntax tree of a Compose file in which each service keeps its object identity while its text is unchanged, even if
 * an edit above moves it. Its spans point into excerpts, so a keystroke rebuilds the nodes of one service instead of
 * all.
 */

import type { GenerationalCache } from '../../cache/generational-cache.ts'
import { countLeading } from '../../collections/lists.ts'
import { createExcerptFactory } from '../../source/excerpt.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar } from '../../syntax/yaml/yaml-tree.ts'

export interface StableComposeTree {
  readonly root: YamlMapping
  /** A token that stays the same object until something outside `services` changes. */
  readonly changeToken: object
}

/** A service, or any other top-level entry. */
interface Part {
  readonly entry: YamlEntry
  readonly start: number
  readonly end: number
  readonly excerpt: SourceFile
}

export function buildStableComposeTree(
  file: SourceFile,
  root: YamlMapping,
  cache: GenerationalCache,
): StableComposeTree {
  const excerpt = createExcerptFactory(file, cache)
  const toPart = (entry: YamlEntry): Part => {
    const { start, end } = entry.span
    return { entry, start, end, excerpt: excerpt(start, end) }
  }

  const isServices = ({ key, value }: YamlEntry) => key.text === 'services' && value?.kind === 'mapping'
  const services = root.entries.flatMap(({ value, ...entry }) =>
    isServices({ value, ...entry }) ? (value as YamlMapping).entries.map(toPart) : [],
  )
  const otherParts = root.entries.filter(entry => !isServices(entry)).map(toPart)
  const parts = [...services, ...otherParts].sort((a, b) => a.start - b.start)
  const mapSpan = createSpanMapper(parts)

  const getChangeToken = (name: string, watched: readonly Part[]) =>
    cache.getOrCompute(
      `${name} ${file.path}`,
      watched.map(part => part.excerpt),
      () => ({}),
    )
  const anchors = getChangeToken(
    'anchors of',
    parts.filter(part => /&\w/.test(part.excerpt.text)),
  )

  const stabilize = (part: Part): YamlEntry => {
    const inputs = part.excerpt.text.includes('*') ? [part.excerpt, anchors] : [part.excerpt]
    const key = `part ${part.entry.key.text} of ${file.path}`
    return cache.getOrCompute(key, inputs, () => remapEntry(part.entry, mapSpan))
  }

  const byEntry = new Map(otherParts.map(part => [part.entry, part]))
  const stableServices = services.map(stabilize)
  const entries = root.entries.map(entry => {
    if (!isServices(entry)) return stabilize(byEntry.get(entry)!)
    return { ...entry, value: { ...(entry.value as YamlMapping), entries: stableServices } }
  })
  return { root: { ...root, entries }, changeToken: getChangeToken('beside services of', otherParts) }
}

type SpanMapper = (span: Span) => Span

/** Creates a function that maps a span of the file into the excerpt that contains it, by binary search. */
function createSpanMapper(parts: readonly Part[]): SpanMapper {
  return span => {
    const part = parts[countLeading(parts, ({ start }) => start <= span.start) - 1]
    if (!part || span.end > part.end) return span
    return createSpan(part.excerpt, span.start - part.start, span.end - part.start)
  }
}

function remapEntry(entry: YamlEntry, mapSpan: SpanMapper): YamlEntry {
  const remapped = new Map<YamlNode, YamlNode>()
  const remapScalar = (node: YamlScalar): YamlScalar => ({ ...node, span: mapSpan(node.span) })
  const remapPair = ({ key, value, span }: YamlEntry): YamlEntry => ({
    key: remapScalar(key),
    value: value && remapNode(value),
    span: mapSpan(span),
  })
  const remapNode = (node: YamlNode): YamlNode => {
    const cached = remapped.get(node)
    if (cached) return cached
    const copy = copyNode(node)
    remapped.set(node, copy)
    return copy
  }
  const copyNode = (node: YamlNode): YamlNode => {
    if (node.kind === 'scalar') return remapScalar(node)
    const span = mapSpan(node.span)
    if (node.kind === 'mapping') return { ...node, span, entries: node.entries.map(remapPair) }
    return { ...node, span, items: node.items.map(item => item && remapNode(item)) }
  }
  return remapPair(entry)
}
