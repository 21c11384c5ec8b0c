/**
 * Derives a node's JVM configuration from its option files and cassandra-env.sh: flags and system properties.
 */

import { memoizeByText } from '../../cache/lru-cache.ts'
import { memoize } from '../../cache/memoize.ts'
import { listOptionFileJavas } from '../../catalog/java-support.ts'
import { allVersionSeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import { stripTemplateSuffix } from '../../source/placeholder.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { JvmOptionLine, ParsedJvmOptions, ScriptFlag } from '../../syntax/jvm/jvm-options.ts'
import type { Node } from './node.ts'
import { isComputedByShippedScript, outlineScript, passesHeapVariable } from './shipped-script.ts'

/** The parts of the command line, in order. `container` is a container's JVM_OPTS, and `extra` is JVM_EXTRA_OPTS. */
const stages = ['container', 'file', 'script', 'extra'] as const

/** A flag on the Java command line. */
export interface JvmFlag {
  readonly text: string
  readonly span: Span
  readonly file: SourceFile
  /** The Java version of the file that contains the flag. Undefined if every Java version reads that file. */
  readonly java: number | undefined
  readonly stage: (typeof stages)[number]
  /** The flag is in a shell variable, not on a line of an option file. */
  readonly fromScript: boolean
  readonly placeholder: boolean
  readonly unconditional: boolean
}

export interface JvmFacts {
  /** The server's flags in command-line order, without those that only pass on a heap variable. */
  readonly flags: readonly JvmFlag[]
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
    const { text, span, file, java, stage, fromScript, placeholder, unconditional } = flag
    const { name, value } = property
    properties.set(name, { text, span, file, java, stage, fromScript, placeholder, unconditional, name, value })
  }
  const script = node.environmentScript
  return {
    flags,
    properties,
    isComplete:
      (node.jvmOptions.some(file => file.audience === 'server') || script !== undefined) &&
      !node.jvmOptions.some(file => file.template) &&
      !script?.template &&
      !(script && outlineScript(script).unreadSpan) &&
      flags.every(
        flag => (flag.unconditional && !flag.placeholder) || (flag.fromScript && isComputedByShippedScript(flag.text)),
      ),
  }
})

/**
 * Checks whether a server reads an option file: `jvm.options` up to 3.11, and `jvm-server.options` and
 * `jvmN-server.options` since 4.0. Without `java`, N may be any version.
 */
export function isOptionFileOf(file: ParsedJvmOptions, series: VersionSeries, java: number | undefined): boolean {
  if (file.audience === 'clients') return false
  const isLegacyFile = /^jvm\.options$/i.test(baseName(stripTemplateSuffix(file.file.path)))
  if (series === allVersionSeries[0]) return isLegacyFile
  return !isLegacyFile && (!java || !file.java || listOptionFileJavas(series, java).includes(file.java))
}

export const isJvmOptionsFileReadByNode = (file: ParsedJvmOptions, { version, config }: Node): boolean =>
  version.candidates.some(series => isOptionFileOf(file, series, config.java))

function listServerFlags(node: Node): JvmFlag[] {
  const flags: JvmFlag[] = []
  const files = node.jvmOptions
    .filter(file => isJvmOptionsFileReadByNode(file, node))
    .sort((a, b) => (a.java ?? 0) - (b.java ?? 0))
  for (const file of files)
    for (const line of file.lines) if (line.passedToJvm) for (const flag of splitIntoFlags(line, file)) flags.push(flag)
  for (const flag of node.environmentScript?.flags ?? [])
    if (!passesHeapVariable(flag))
      flags.push({ ...flag, file: flag.span.file, java: undefined, stage: getStage(node, flag), fromScript: true })
  return flags.sort((a, b) => stages.indexOf(a.stage) - stages.indexOf(b.stage))
}

/** A container's variables are rendered as plain assignments, whereas a script appends to `$JVM_OPTS`. */
function getStage({ deployed }: Node, { assignment }: ScriptFlag): JvmFlag['stage'] {
  if (assignment.name === 'JVM_EXTRA_OPTS') return 'extra'
  return deployed?.startup && !assignment.value.includes('JVM_OPTS') ? 'container' : 'script'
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
    return { text, span: flagSpan, file, java, stage: 'file', fromScript: false, placeholder, unconditional }
  })
}

/** Checks for a flag whose name is not known, such as `-XX:+Use{{ collector }}`, as opposed to `-Xss{{ size }}`. */
export function mayBeAnyFlag({ placeholder, text }: JvmFlag): boolean {
  return placeholder && !/^-(?:D|Xm[sxn]|Xss|Xlog|javaagent|agent|XX:\w{1,99}=)/.test(text)
}

export function splitJvmFlag(flag: string): readonly [string, string] {
  if (/^-XX:[+-]/.test(flag)) return [`-XX:${flag.slice(5)}`, flag[4] === '+' ? 'on' : 'off']
  if (/^-X(?:m[xsn]|ss)\d/.test(flag)) return [flag.slice(0, 4), flag.slice(4)]
  const equals = flag.indexOf('=')
  return equals < 0 ? [flag, 'set'] : [flag.slice(0, equals), flag.slice(equals + 1)]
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
