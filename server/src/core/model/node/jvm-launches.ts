/**
 * The heap sizes and garbage collectors that the startup scripts give to Java. They depend on the versions of Cassandra
 * and Java, so a node has one launch for each pair that it may run.
 *
 * The command line has, in this order: a container's JVM_OPTS, the option files, the lines of cassandra-env.sh, and
 * JVM_EXTRA_OPTS. Halfway through, the script searches the flags so far, and adds its own sizes if it finds none.
 */

import { memoize } from '../../cache/memoize.ts'
import { isSeriesBefore } from '../../catalog/cassandra-version.ts'
import { type CalculatedHeap, getCalculatedHeap, getHeapFormula } from '../../catalog/heap-sizing.ts'
import { type GarbageCollector, getShippedCollector, listOptionFileJavas } from '../../catalog/java-support.ts'
import { previewSeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import { certain, type Joined, likely, onBasis } from '../../source/basis.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedJvmOptions } from '../../syntax/jvm/jvm-options.ts'
import { getJvmFacts, isOptionFileOf, type JvmFlag, mayBeAnyFlag } from './jvm-facts.ts'
import type { Node } from './node.ts'
import { outlineScript, type ScriptOutline } from './shipped-script.ts'

/** A flag or a variable that gives a size. */
export interface SizeSetting {
  /** Such as `-Xmx` or `MAX_HEAP_SIZE`. */
  readonly name: string
  /** Undefined if the value is computed, or set only under a condition. */
  readonly value: string | undefined
  /** The whole flag, or the value of the variable. */
  readonly span: Span
  readonly flag?: JvmFlag
}

/** Without a flag, the collector is that of a shipped file which the workspace lacks. */
export interface SelectedCollector extends Joined {
  readonly name: GarbageCollector
  readonly flag?: JvmFlag
}

type Sizes = { readonly [K in 'initial' | 'max' | 'young']: SizeSetting | undefined }

export interface JvmLaunch {
  readonly series: VersionSeries
  readonly java: number
  readonly files: readonly ParsedJvmOptions[]
  /** The flags that concern the heap or the collector, in order. */
  readonly flags: readonly JvmFlag[]
  readonly variables: Omit<Sizes, 'initial'>
  /** What cassandra-env.sh finds in its search. It finds a collector even if a later flag disables it. */
  readonly found: Sizes & { readonly collectors: readonly SelectedCollector[] | undefined }
  /** What Java gets. Where a size is undefined, the script calculates it or passes none. */
  readonly sizes: Sizes
  /** Undefined if they are unknown. Java starts only with one at most. */
  readonly collectors: readonly SelectedCollector[] | undefined
  /** Undefined if the script has no shipped formula. */
  readonly calculatedHeap: CalculatedHeap | undefined
  /** The pairs that the script demands: -Xms with -Xmx, and MAX_HEAP_SIZE with HEAP_NEWSIZE. */
  readonly demandsPairs: { readonly flags: boolean; readonly variables: boolean }
  /** Something that was not read may add flags or set variables. */
  readonly hasUnreadInput: boolean
  /** Where that is, if it is in one of the JVM's files. */
  readonly unreadSpan: Span | undefined
}

/** Lists at least one launch. A node that has only jvm11-server.options is taken to run Java 11. */
export const listJvmLaunches: (node: Node) => readonly JvmLaunch[] = memoize(node => {
  const { candidates } = node.version
  const released = candidates.filter(series => !previewSeries.includes(series))
  const flags = getJvmFacts(node).flags.filter(flag => heapFlagPattern.test(flag.text) || mayBeAnyFlag(flag))
  const runtimes = (released.length > 0 ? released : [node.version.series]).flatMap(series =>
    listOptionFileJavas(series, node.config.java).map(java => ({
      series,
      java,
      files: node.jvmOptions.filter(file => isOptionFileOf(file, series, java)),
    })),
  )
  const mostFiles = Math.max(...runtimes.map(({ files }) => files.length))
  return runtimes.filter(({ files }) => files.length === mostFiles).map(runtime => createLaunch(node, runtime, flags))
})

const heapFlagPattern = /^-X(?:m[sxn]|X:MaxHeapSize=|X:[+-]Use\w{1,20}GC$)/

type Runtime = Pick<JvmLaunch, 'series' | 'java' | 'files'>

function createLaunch(node: Node, runtime: Runtime, allFlags: readonly JvmFlag[]): JvmLaunch {
  const outline = node.environmentScript && outlineScript(node.environmentScript)
  const flags = allFlags.filter(flag => flag.fromScript || runtime.files.some(({ file }) => file === flag.file))
  const searched = flags.filter(flag => isSearched(flag, outline))
  const unreadSpan = outline?.unreadSpan ?? flags.find(mayBeAnyFlag)?.span ?? findUnreadLine(runtime.files)
  const hasUnreadInput = unreadSpan !== undefined || hasUnreadDeployment(node)
  const shipped = listShippedCollectors(node, runtime, hasUnreadInput)

  // First, what the script finds when it searches the flags so far.
  const enabling = searched.filter(({ text }) => !text.startsWith('-XX:-'))
  const found = {
    ...readSizes(searched.filter(({ text }) => text.startsWith('-Xm'))),
    collectors: selectCollectors(enabling, shipped),
  }
  const usesCms = found.collectors?.some(({ name }) => name === 'CMS') ?? false

  // Then, what Java gets. A flag after the search wins. The script passes MAX_HEAP_SIZE only if it found no size,
  // unless its line for that has no condition.
  const variables = { max: readVariable(outline, 'MAX_HEAP_SIZE'), young: readVariable(outline, 'HEAP_NEWSIZE') }
  const later = readSizes(flags.filter(flag => !searched.includes(flag)))
  const passesVariable = outline?.heapFlag?.unconditional || !(found.max ?? found.initial)

  const own = outline && replacesShippedScript(node, outline) ? outline : undefined
  const formula = own ? own.formula : getHeapFormula(runtime.series, node.version.patch)

  return {
    ...runtime,
    flags,
    variables,
    found,
    sizes: {
      initial: later.initial ?? (passesVariable ? variables.max : found.initial),
      max: later.max ?? (passesVariable ? variables.max : readSizes(searched).max),
      young: later.young ?? found.young ?? (usesCms ? variables.young : undefined),
    },
    collectors: selectCollectors(flags, shipped),
    calculatedHeap: formula && getCalculatedHeap(formula, usesCms),
    demandsPairs: {
      flags: own ? own.searchOffset !== undefined : !node.version.olderVersion?.startsWith('2.'),
      variables: !own || own.searchesForG1,
    },
    hasUnreadInput,
    unreadSpan,
  }
}

/** A script of a few lines is taken for an addition to the shipped one, unless a container mounts it in its place. */
function replacesShippedScript({ deployed }: Node, { heapFlag, searchOffset }: ScriptOutline): boolean {
  return heapFlag !== undefined || searchOffset !== undefined || deployed?.startup?.jvm.hasOwnScript === true
}

function isSearched({ stage, span }: JvmFlag, outline: ScriptOutline | undefined): boolean {
  if (stage !== 'script') return stage !== 'extra'
  return span.start < (outline?.searchOffset ?? outline?.heapFlag?.span.start ?? 0)
}

/** An operator writes the option files itself, from templates that are not in the workspace. */
function hasUnreadDeployment({ deployed, deployment }: Node): boolean {
  if (deployed?.startup) return deployed.startup.jvm.hasUnreadInput
  return ['k8ssandra', 'cass-operator', 'casskop', 'instaclustr'].includes(deployment?.kind ?? '')
}

/** Finds a line such as `{{ more_options }}`. */
function findUnreadLine(files: readonly ParsedJvmOptions[]): Span | undefined {
  return files.flatMap(({ lines }) => lines.find(line => line.placeholder && !line.passedToJvm) ?? [])[0]?.span
}

function readSizes(flags: readonly JvmFlag[]): Sizes {
  const read = (...prefixes: readonly string[]): SizeSetting | undefined => {
    const findPrefix = ({ text }: JvmFlag) => prefixes.find(prefix => text.startsWith(prefix))
    const flag = flags.findLast(findPrefix)
    if (!flag) return undefined
    const prefix = findPrefix(flag)!
    const value = flag.unconditional && !flag.placeholder ? flag.text.slice(prefix.length) : undefined
    return { name: prefix.replace('=', ''), value, span: flag.span, flag }
  }
  return { initial: read('-Xms'), max: read('-Xmx', '-XX:MaxHeapSize='), young: read('-Xmn') }
}

/** The script treats an empty variable as not set. */
function readVariable(outline: ScriptOutline | undefined, name: string): SizeSetting | undefined {
  const last = outline?.sizes.findLast(size => size.name === name)
  const value = last?.unconditional && !last.placeholder ? last.value : undefined
  return last && value !== '' ? { name, value, span: last.valueSpan } : undefined
}

/** Lists what the files that are not in the workspace select. Returns undefined if that could be anything. */
function listShippedCollectors(
  { deployed }: Node,
  { series, java, files }: Runtime,
  hasUnreadInput: boolean,
): readonly SelectedCollector[] | undefined {
  if (hasUnreadInput) return undefined
  if (files.some(file => file.java !== undefined || isSeriesBefore(series, '4.0'))) return []
  const { name, fileName } = getShippedCollector(series, java)
  const isFromImage = deployed?.startup?.jvm.imageFiles.includes(fileName)
  return [{ name, ...onBasis(isFromImage ? certain : likely({ kind: 'shipped-collector', collector: name })) }]
}

const collectorByFlag = new Map<string, GarbageCollector>([
  ['UseG1GC', 'G1'],
  ['UseConcMarkSweepGC', 'CMS'],
  ['UseParallelGC', 'Parallel'],
  ['UseParallelOldGC', 'Parallel'],
  ['UseSerialGC', 'Serial'],
  ['UseShenandoahGC', 'Shenandoah'],
  ['UseZGC', 'ZGC'],
])

/** The shipped file comes after a container's JVM_OPTS and jvm-server.options, so they cannot disable its collector. */
function selectCollectors(
  flags: readonly JvmFlag[],
  shipped: readonly SelectedCollector[] | undefined,
): readonly SelectedCollector[] | undefined {
  const selected = new Map(shipped?.map(collector => [collector.name, collector]))
  for (const flag of flags) {
    const name = collectorByFlag.get(flag.text.slice('-XX:+'.length))
    if (!name) continue
    if (!flag.unconditional) return undefined
    if (flag.text.startsWith('-XX:+')) selected.set(name, { name, flag })
    else if (selected.get(name)?.flag || flag.stage === 'script' || flag.stage === 'extra') selected.delete(name)
  }
  return shipped || selected.size > 0 ? [...selected.values()] : undefined
}
