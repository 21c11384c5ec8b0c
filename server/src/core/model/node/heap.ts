/** The heap and the garbage collector that a node runs with: what all of its possible launches agree on. */

import { memoize } from '../../cache/memoize.ts'
import { type CalculatedHeap, computeHeapBytes } from '../../catalog/heap-sizing.ts'
import { latestStableSeries } from '../../catalog/versions/version-series.ts'
import { absent, type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import { type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import type { Span } from '../../source/span.ts'
import { parseJvmSize } from './jvm-facts.ts'
import { type JvmLaunch, listJvmLaunches, type SelectedCollector } from './jvm-launches.ts'
import type { Node } from './node.ts'
import { outlineScript } from './shipped-script.ts'

export interface Heap {
  /** The launches that advice is given for. The image tag `latest` stands for the newest stable release. */
  readonly launches: readonly JvmLaunch[]
  /** The maximum size that the files set. Absent if cassandra-env.sh calculates it. */
  readonly maxBytes: Fact<number>
  /** The formulas that the script may use, smallest first. Empty unless `maxBytes` is absent. */
  readonly formulas: readonly CalculatedHeap[]
  /** The size that is set, or else the one that is calculated from the stated memory. */
  readonly effectiveBytes: number | undefined
  /** The different collectors that the launches run with. Empty if one of them is unknown. */
  readonly collectors: readonly SelectedCollector[]
}

export const getHeap: (node: Node) => Heap = memoize(node => {
  const all = listJvmLaunches(node)
  const latest = node.deployed?.startup?.jvm.isLatest ? all.filter(({ series }) => series === latestStableSeries) : []
  const launches = latest.length > 0 ? latest : all
  const maxBytes = combineSizes(launches.map(launch => readMaxBytes(node, launch)))
  const calculated = maxBytes.kind === 'absent' ? launches.flatMap(launch => launch.calculatedHeap ?? []) : []
  const formulas = [...new Map(calculated.map(formula => [formula.maxBytes, formula])).values()]
  const { memoryBytes } = node.config
  const collectors = launches.map(findRunningCollector)
  return {
    launches,
    maxBytes,
    formulas: formulas.sort((a, b) => a.maxBytes - b.maxBytes),
    effectiveBytes:
      formulas.length === 1 && memoryBytes ? computeHeapBytes(formulas[0]!, memoryBytes) : knownValue(maxBytes),
    collectors: collectors.every(collector => collector !== undefined)
      ? [...new Map(collectors.map(collector => [collector.name, collector])).values()]
      : [],
  }
})

function readMaxBytes({ deployed, environmentScript, jvmOptions }: Node, launch: JvmLaunch): Fact<number> {
  const { max } = launch.sizes
  const variable = deployed?.startup?.jvm.unreadVariable
  if (variable) return unknown('this variable has quotes or escapes', variable)
  if (max) {
    if (max.value === undefined) return unknown('it depends on a variable or a condition', max.span)
    const bytes = parseJvmSize(max.value)
    if (bytes !== undefined) return known(bytes, max.span)
    return unknown('its value is not a size', isMeantAsSize(max.value) ? undefined : max.span)
  }
  if (launch.hasUnreadInput) return unknown('something that was not read may set it', launch.unreadSpan)
  if (!deployed?.startup && !environmentScript && jvmOptions.length === 0) return unknown('no JVM options were found')
  if (launch.found.initial && launch.demandsPairs.flags) return unknown('-Xms is set without -Xmx')
  if (launch.calculatedHeap) return absent
  const span = environmentScript && outlineScript(environmentScript).heapFlag?.span
  return unknown('the script does not calculate it with a shipped formula', span)
}

/** `8GB` is a mistake in a size. Anything but a number with a unit may be a marker that a script replaces. */
export const isMeantAsSize = (value: string): boolean => /^\d[\w.]*$/.test(value)

function combineSizes(sizes: readonly Fact<number>[]): Fact<number> {
  const unknownSize = sizes.find(({ kind }) => kind === 'unknown')
  if (unknownSize || new Set(sizes.map(knownValue)).size === 1) return unknownSize ?? sizes.at(-1)!
  // If only jvm11-server.options sets a size, its author runs Java 11.
  const set = sizes.filter(size => size.kind === 'known')
  return new Set(set.map(knownValue)).size === 1
    ? set.at(-1)!
    : unknown('it depends on the Java version, which `java` in foretell.yaml can state', set.at(-1)!.span)
}

/** A flag in the workspace outranks an assumed file. Without any, Java picks its default. */
function findRunningCollector({ collectors, java }: JvmLaunch): SelectedCollector | undefined {
  const stated = collectors?.filter(({ flag }) => flag)
  if (!stated || stated.length > 1) return undefined
  return stated[0] ?? collectors?.[0] ?? { name: java < 9 ? 'Parallel' : 'G1' }
}

export interface AvailableMemory {
  readonly bytes: number
  readonly isContainerLimit: boolean
  readonly span: Span | undefined
}

/** Finds the memory that a node may use: that of its host, or the limit of its container if that is lower. */
export function findAvailableMemory({ deployed, config }: Node): AvailableMemory | undefined {
  const [limit, bytes] = [deployed?.memoryLimit, config.memoryBytes]
  if (limit && limit.value <= (bytes ?? limit.value))
    return { bytes: limit.value, isContainerLimit: true, span: limit.span }
  return bytes === undefined ? undefined : { bytes, isContainerLimit: false, span: config.memorySpan }
}

/** Lists the line that keeps the heap size of a node unknown. */
export function listHeapGaps(node: Node): readonly NotAnalyzed[] {
  if (!node.deployed?.startup && !node.environmentScript && node.jvmOptions.length === 0) return []
  const { maxBytes } = getHeap(node)
  return maxBytes.kind === 'unknown' && maxBytes.span
    ? [notAnalyzedAt(maxBytes.span, `The heap size was not checked, because ${maxBytes.reason}.`, ['settings'])]
    : []
}
