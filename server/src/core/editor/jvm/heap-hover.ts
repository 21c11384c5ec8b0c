/** Hover on a heap setting: the size in effect, the line that decides it, the collector, and the memory left. */

import type { CalculatedHeap } from '../../catalog/heap-sizing.ts'
import { groupBy } from '../../collections/group-by.ts'
import { escapeMarkdownText } from '../../format/escape.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatBytes, formatList } from '../../format/text-format.ts'
import { findAvailableMemory, getHeap, type Heap } from '../../model/node/heap.ts'
import { indexNodesByFile, type Node } from '../../model/node/node.ts'
import { getLineStarts, getLineText, offsetToPosition } from '../../source/line-index.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { LayeredHover } from '../editor-types.ts'
import { linkToFacts } from '../state-link.ts'

/** Matches `-Xmx8G`, `MAX_HEAP_SIZE="8G` or an operator's `heapSize: 8Gi`. */
const heapSettingPattern = /-Xm[sxn]\w{0,20}|\b\w{0,30}heap_?(?:new)?size\b(?:[=: "']{1,4}\d\w{0,20})?/gi

const maxDescriptions = 3

export function getHeapHover(snapshot: Snapshot, path: string, offset: number): LayeredHover | undefined {
  const parsed = snapshot.parsed.get(path)
  if (!parsed || (parsed.kind === 'jvm-options' && parsed.audience === 'clients')) return undefined
  const { file, kind } = parsed
  const { line } = offsetToPosition(file, offset)
  const lineStart = getLineStarts(file)[line]!
  const span = Array.from(getLineText(file, line).matchAll(heapSettingPattern), ({ 0: word, index }) =>
    createSpan(file, lineStart + index, lineStart + index + word.length),
  ).find(({ start, end }) => start <= offset && offset <= end)
  if (!span) return undefined
  // A Compose file declares several nodes, and other Java programs too.
  const isOnLine = (origin: Span) => origin.file === file && offsetToPosition(file, origin.start).line === line
  const nodes = indexNodesByFile(snapshot.nodes)(path).filter(
    node => kind === 'jvm-options' || kind === 'cassandra-env' || listSettingOrigins(node).some(isOnLine),
  )
  const groups = [...groupBy(nodes, describeHeap)]
  const paragraphs = groups.slice(0, maxDescriptions).map(([description, members]) => {
    const names = escapeMarkdownText(formatList(members.map(({ name }) => name)))
    return groups.length > 1 ? `On ${names}: ${description}` : description
  })
  if (groups.length > maxDescriptions) paragraphs.push('The other nodes differ from these.')
  const unstated = nodes.find(node => !findAvailableMemory(node))
  const links = snapshot.clusters
    .filter(cluster => cluster.nodes.includes(unstated!))
    .map(cluster => linkToFacts(cluster, 'memory'))
  return nodes.length > 0 ? { span, markdown: paragraphs.join('\n\n'), links } : undefined
}

function listSettingOrigins(node: Node): readonly Span[] {
  return getHeap(node)
    .launches.flatMap(({ flags, variables }) => [...flags, variables.max, variables.young])
    .flatMap(setting => (setting ? resolveOrigin(setting.span) : []))
}

function describeHeap(node: Node): string {
  const heap = getHeap(node)
  return joinSentences(describeSize(heap), describeCollector(heap), describeMemory(node, heap))
}

function formatPlace(span: Span): string {
  const { file, start } = resolveOrigin(span)
  return escapeMarkdownText(`${baseName(file.path)}:${offsetToPosition(file, start).line + 1}`)
}

const formatFormula = ({ share, maxBytes }: CalculatedHeap): string =>
  `${share === 1 / 2 ? 'half' : 'a quarter'} of the host's memory, up to ${formatBytes(maxBytes)}`

function describeSize({ maxBytes, effectiveBytes, formulas, launches }: Heap): string {
  if (maxBytes.kind === 'unknown') return `**The heap size is unknown**, because ${maxBytes.reason}.`
  const size = `**The heap is ${effectiveBytes === undefined ? 'calculated' : formatBytes(effectiveBytes)}**`
  const launch = launches.findLast(({ sizes }) => sizes.max)
  const max = launch?.sizes.max
  if (!max)
    return `${size}. No line sets it, so cassandra-env.sh takes ${formulas.map(formatFormula).join(', or in other versions ')}.`
  const overridden = max.flag && launch.variables.max ? ', which overrides `MAX_HEAP_SIZE`' : ''
  return `${size}, set by ${code(max.name)} in ${formatPlace(max.span)}${overridden}.`
}

function describeCollector({ collectors }: Heap): string {
  if (collectors.length === 0) return 'The files do not settle which garbage collector runs.'
  const names = collectors.map(({ name, flag }) => `${name} (${flag ? formatPlace(flag.span) : 'the default'})`)
  return `The garbage collector is ${names.join(' or ')}${names.length > 1 ? ', depending on the versions of Cassandra and Java' : ''}.`
}

function describeMemory(node: Node, { effectiveBytes }: Heap): string | undefined {
  const memory = findAvailableMemory(node)
  if (!memory) return 'To see how much memory is left, set `memory` in foretell.yaml.'
  if (effectiveBytes === undefined) return undefined
  const rest = effectiveBytes < memory.bytes ? formatBytes(memory.bytes - effectiveBytes) : 'nothing'
  return `Of the ${memory.isContainerLimit ? "container's" : "node's"} ${formatBytes(memory.bytes)}, ${rest} is left for off-heap data and the page cache.`
}
