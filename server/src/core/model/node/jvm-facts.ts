/**
 * Derives a node's JVM configuration from its option files and cassandra-env.sh: flags, heap size, garbage collector
 * and system properties.
 */

import { memoizeByText } from '../../cache/lru-cache.ts'
import { memoize } from '../../cache/memoize.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { absent, type Fact, known, unknown } from '../../source/fact.ts'
import { stripTemplateSuffix } from '../../source/placeholder.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { JvmOptionLine, ParsedJvmOptions } from '../../syntax/jvm/jvm-options.ts'
import type { Node } from './node.ts'

/** A flag on the Java command line. */
export interface JvmFlag {
  readonly text: string
  readonly span: Span
  readonly file: SourceFile
  /** The Java version of the file that contains the flag. Undefined if every Java version reads that file. */
  readonly java: number | undefined
  readonly fromScript: boolean
  readonly placeholder: boolean
  readonly unconditional: boolean
}

export type GarbageCollector = 'G1' | 'CMS' | 'Parallel' | 'Serial' | 'Shenandoah' | 'ZGC'

export interface JvmFacts {
  /** The server's flags in command-line order: option files first, then cassandra-env.sh. */
  readonly flags: readonly JvmFlag[]
  /**
   * The maximum heap size in bytes: -Xmx, or else MAX_HEAP_SIZE. Absent if cassandra-env.sh calculates it from the
   * machine's memory.
   */
  readonly maxHeapBytes: Fact<number>
  readonly gc: Fact<GarbageCollector>
  /**
   * The system properties (`-Dname=value`). The last assignment wins, and a property without `=` has an empty value.
   */
  readonly properties: ReadonlyMap<string, JvmFlag & { readonly name: string; readonly value: string }>
  /**
   * The workspace has an option file or script of the node, and all of them are fully readable. Otherwise, a flag that
   * is not found may still be set.
   */
  readonly isComplete: boolean
}

const gcByFlag: Readonly<Record<string, GarbageCollector>> = {
  UseG1GC: 'G1',
  UseConcMarkSweepGC: 'CMS',
  UseParallelGC: 'Parallel',
  UseParallelOldGC: 'Parallel',
  UseSerialGC: 'Serial',
  UseShenandoahGC: 'Shenandoah',
  UseZGC: 'ZGC',
}

const parseSystemProperty = memoizeByText(100_000, text => {
  const match = /^-D([^=]+)(?:=([\s\S]*))?$/.exec(text)
  return match && { name: match[1]!, value: match[2] ?? '' }
})

export const getJvmFacts: (node: Node) => JvmFacts = memoize(node => {
  const flags = listServerFlags(node)
  const properties = new Map<string, JvmFlag & { readonly name: string; readonly value: string }>()
  for (const flag of flags) {
    const property = flag.unconditional && parseSystemProperty(flag.text)
    if (!property) continue
    const { text, span, file, java, fromScript, placeholder, unconditional } = flag
    const { name, value } = property
    properties.set(name, { text, span, file, java, fromScript, placeholder, unconditional, name, value })
  }
  const script = node.environmentScript
  return {
    flags,
    properties,
    maxHeapBytes: readMaxHeap(node, flags),
    gc: readGarbageCollector(flags),
    isComplete:
      (node.jvmOptions.some(file => file.audience === 'server') || script !== undefined) &&
      !node.jvmOptions.some(file => file.template) &&
      !script?.template &&
      flags.every(flag => flag.unconditional && !flag.placeholder),
  }
})

/**
 * Checks whether the node's server reads an option file: `jvm.options` up to 3.11, and `jvm-server.options` and
 * `jvmN-server.options` since 4.0.
 */
export function isJvmOptionsFileReadByNode(file: ParsedJvmOptions, node: Node): boolean {
  if (file.audience === 'clients') return false
  return node.version.candidates.some(series => {
    const isLegacy = series === allVersionSeries[0]
    const isLegacyFile = /^jvm\.options$/i.test(baseName(stripTemplateSuffix(file.file.path)))
    return isLegacy
      ? isLegacyFile
      : !isLegacyFile &&
          !(
            node.config.java !== undefined &&
            file.java !== undefined &&
            file.java !== findOptionFileJava(node, node.config.java)
          )
  })
}

/** Finds the Java version of the newest option file that is not newer than the running Java. */
function findOptionFileJava(node: Node, java: number): number | undefined {
  const versions = node.jvmOptions.flatMap(file =>
    file.audience === 'server' && file.java !== undefined && file.java <= java ? [file.java] : [],
  )
  return versions.length === 0 ? undefined : Math.max(...versions)
}

function listServerFlags(node: Node): JvmFlag[] {
  const flags: JvmFlag[] = []
  const files = node.jvmOptions
    .filter(file => isJvmOptionsFileReadByNode(file, node))
    .sort((a, b) => (a.java ?? 0) - (b.java ?? 0))
  for (const file of files)
    for (const line of file.lines) if (line.passedToJvm) for (const flag of splitIntoFlags(line, file)) flags.push(flag)
  for (const flag of node.environmentScript?.flags ?? [])
    flags.push({ ...flag, file: flag.span.file, java: undefined, fromScript: true })
  return flags
}

const tokenizeOptionLine = memoizeByText(100_000, line => {
  const tokens = Array.from(line.matchAll(/\S+/g), match => ({ text: match[0], from: match.index }))
  const commentIndex = tokens.findIndex(({ text }) => text.startsWith('#'))
  return commentIndex < 0 ? tokens : tokens.slice(0, commentIndex)
})

function splitIntoFlags(
  { text: line, span, placeholder, unconditional }: JvmOptionLine,
  { file, java }: ParsedJvmOptions,
): readonly JvmFlag[] {
  return tokenizeOptionLine(line).map(({ text, from }) => {
    const start = span.start + from
    const flagSpan = from === 0 && start + text.length === span.end ? span : { file, start, end: start + text.length }
    return { text, span: flagSpan, file, java, fromScript: false, placeholder, unconditional }
  })
}

function readMaxHeap(node: Node, flags: readonly JvmFlag[]): Fact<number> {
  const heapFlags = flags.filter(flag => /^-Xmx|^-XX:MaxHeapSize=/.test(flag.text) && !/MAX_HEAP_SIZE/.test(flag.text))
  const sizes = new Set<number | undefined>()
  for (const flag of heapFlags)
    sizes.add(
      flag.unconditional && !flag.placeholder
        ? parseJvmSize(flag.text.replace(/^-Xmx|^-XX:MaxHeapSize=/, ''))
        : undefined,
    )
  const last = heapFlags.at(-1)
  if (last) {
    // With option files for several Java versions, the size is known only if they all agree.
    const size = parseJvmSize(last.text.replace(/^-Xmx|^-XX:MaxHeapSize=/, ''))
    const isJavaSpecific = heapFlags.some(flag => flag.java !== undefined)
    if (size === undefined || !last.unconditional || last.placeholder || (isJavaSpecific && sizes.size > 1))
      return unknown('the heap size cannot be read', last.span)
    return known(size, last.span)
  }
  const assignment = node.environmentScript?.assignments.findLast(
    candidate => candidate.name === 'MAX_HEAP_SIZE' && (candidate.unconditional || !candidate.placeholder),
  )
  if (!assignment)
    return node.jvmOptions.length === 0 && !node.environmentScript ? unknown('no JVM options were found') : absent
  const size = assignment.unconditional && !assignment.placeholder ? parseJvmSize(assignment.value) : undefined
  return size === undefined
    ? unknown('the heap size cannot be read', assignment.valueSpan)
    : known(size, assignment.valueSpan)
}

function readGarbageCollector(flags: readonly JvmFlag[]): Fact<GarbageCollector> {
  const enabled = flags.flatMap(flag => {
    const name = /^-XX:\+(\w+)$/.exec(flag.text)?.[1]
    const gc = name ? gcByFlag[name] : undefined
    return gc ? [{ gc, flag }] : []
  })
  if (enabled.length === 0) return absent
  const distinct = new Set(enabled.map(entry => entry.gc))
  const last = enabled.at(-1)!
  return distinct.size === 1 && enabled.every(entry => entry.flag.unconditional)
    ? known(last.gc, last.flag.span)
    : unknown('several garbage collectors are enabled')
}

/** Redacts the values of passwords, keys and secrets in a flag, so that messages can show it. */
export function redactJvmFlag(text: string): string {
  const name = /passw|secret|credential|token|api_?key/i.exec(text)
  const separator = name ? text.slice(name.index).search(/[=:]/) : -1
  return name && separator >= 0 ? `${text.slice(0, name.index + separator + 1)}…` : text
}

const unitBytes: Readonly<Record<string, number>> = { '': 1, k: 2 ** 10, m: 2 ** 20, g: 2 ** 30, t: 2 ** 40 }

/**
 * Parses a size such as `4G`, `512m` or `1073741824` into bytes, as Java does. Returns undefined if Java would reject
 * it.
 */
export function parseJvmSize(text: string): number | undefined {
  const match = /^(\d{1,18})([kmgt]?)$/i.exec(text)
  return match ? Number(match[1]) * unitBytes[match[2]!.toLowerCase()]! : undefined
}
