/**
 * The tree of a compose file in which each service stays the same object while its text does, wherever an edit above
 * moves it: its places lie in excerpts. So a keystroke makes the nodes of one service anew, and not those of all.
 */

import type { GenerationalCache } from '../../cache/generational-cache.ts'
import { excerptsOf } from '../../source/excerpt.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Span, spanOf } from '../../source/span.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar } from '../../syntax/yaml/yaml-tree.ts'

export interface SettledTree {
  readonly root: YamlMapping
  /** The same object as long as nothing changes beside the services. */
  readonly around: object
}

/** A service, or anything else at the top of the file. */
interface Part {
  readonly entry: YamlEntry
  readonly start: number
  readonly end: number
  readonly excerpt: SourceFile
}

export function settledTree(file: SourceFile, root: YamlMapping, cache: GenerationalCache): SettledTree {
  const excerpt = excerptsOf(file, cache)
  const partOf = (entry: YamlEntry): Part => {
    const { start, end } = entry.span
    return { entry, start, end, excerpt: excerpt(start, end) }
  }
  const isServices = ({ key, value }: YamlEntry) => key.text === 'services' && value?.kind === 'mapping'
  const services = root.entries.flatMap(({ value, ...entry }) =>
    isServices({ value, ...entry }) ? (value as YamlMapping).entries.map(partOf) : [],
  )
  const others = root.entries.filter(entry => !isServices(entry)).map(partOf)
  const parts = [...services, ...others].sort((a, b) => a.start - b.start)
  const placed = placing(parts)
  const sameWhile = (name: string, same: readonly Part[]) =>
    cache.getOrCompute(
      `${name} ${file.path}`,
      same.map(part => part.excerpt),
      () => ({}),
    )
  const anchors = sameWhile(
    'anchors of',
    parts.filter(part => /&\w/.test(part.excerpt.text)),
  )
  const settled = (part: Part): YamlEntry => {
    const inputs = part.excerpt.text.includes('*') ? [part.excerpt, anchors] : [part.excerpt]
    const key = `part ${part.entry.key.text} of ${file.path}`
    return cache.getOrCompute(key, inputs, () => movedEntry(part.entry, placed))
  }
  const byEntry = new Map(others.map(part => [part.entry, part]))
  const settledServices = services.map(settled)
  const entries = root.entries.map(entry => {
    if (!isServices(entry)) return settled(byEntry.get(entry)!)
    return { ...entry, value: { ...(entry.value as YamlMapping), entries: settledServices } }
  })
  return { root: { ...root, entries }, around: sameWhile('beside services of', others) }
}

type Placed = (span: Span) => Span

/** A place in the part that holds it. */
function placing(parts: readonly Part[]): Placed {
  return span => {
    let [low, high] = [0, parts.length - 1]
    while (low < high) {
      const middle = (low + high + 1) >> 1
      if (parts[middle]!.start <= span.start) low = middle
      else high = middle - 1
    }
    const part = parts[low]
    if (!part || span.start < part.start || span.end > part.end) return span
    return spanOf(part.excerpt, span.start - part.start, span.end - part.start)
  }
}

function movedEntry(entry: YamlEntry, placed: Placed): YamlEntry {
  const moved = new Map<YamlNode, YamlNode>()
  const scalar = (node: YamlScalar): YamlScalar => ({ ...node, span: placed(node.span) })
  const pair = ({ key, value, span }: YamlEntry): YamlEntry => ({
    key: scalar(key),
    value: value && move(value),
    span: placed(span),
  })
  const move = (node: YamlNode): YamlNode => {
    const there = moved.get(node)
    if (there) return there
    const made = moveInside(node)
    moved.set(node, made)
    return made
  }
  const moveInside = (node: YamlNode): YamlNode => {
    if (node.kind === 'scalar') return scalar(node)
    const span = placed(node.span)
    if (node.kind === 'mapping') return { ...node, span, entries: node.entries.map(pair) }
    return { ...node, span, items: node.items.map(item => item && move(item)) }
  }
  return pair(entry)
}
