/**
 * Tells the lines that Cassandra ships in cassandra-env.sh from those that an operator has added. The shipped lines use
 * conditions and commands that the parser cannot evaluate, but what they do is known.
 */

import { memoize } from '../../cache/memoize.ts'
import type { HeapFormula } from '../../catalog/heap-sizing.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import type { JvmOptionLine, ParsedEnvironmentScript, ScriptAssignment } from '../../syntax/jvm/jvm-options.ts'

export interface ScriptOutline {
  /** The flag `-Xmx${MAX_HEAP_SIZE}`. */
  readonly heapFlag: JvmOptionLine | undefined
  /** The offset at which the script searches JVM_OPTS for heap flags. */
  readonly searchOffset: number | undefined
  /** The script also searches for G1, which decides whether it needs HEAP_NEWSIZE. */
  readonly searchesForG1: boolean
  /** Undefined if the script calculates no heap, or not with a shipped formula. */
  readonly formula: HeapFormula | undefined
  /** The operator's assignments to MAX_HEAP_SIZE and HEAP_NEWSIZE. */
  readonly sizes: readonly ScriptAssignment[]
  /** Those that come after `heapFlag`, and so have no effect. They are not in `sizes`. */
  readonly lateSizes: readonly ScriptAssignment[]
  /** The first place that may add any flag, such as `JVM_OPTS="$JVM_OPTS $TUNING"` or `. other.sh`. */
  readonly unreadSpan: Span | undefined
}

/** Checks for a flag such as `-Xms${MAX_HEAP_SIZE}`, which only passes on a variable. */
export const passesHeapVariable = ({ span }: JvmOptionLine): boolean =>
  /^-Xm(?:[sx]\$\{?MAX_HEAP_SIZE|n\$\{?HEAP_NEWSIZE)\}?$/.test(getSpanText(span))

/** The starts of the other flags that the shipped scripts add under a condition, or with a computed value. */
const computedFlags = `-Xlog -javaagent: -Djava.library.path= -Dmx4j -Dcassandra.jmx. -Dcom.sun.management.jmxremote.
  -XX:+UseCondCardMark -XX:CompileCommandFile= -XX:HeapDumpPath= -XX:MaxDirectMemorySize= -XX:ParallelGCThreads=
  -XX:ConcGCThreads=`.split(/\s+/)

export const isComputedByShippedScript = (flag: string): boolean => computedFlags.some(start => flag.startsWith(start))

const calculatedSizePattern = /^\$\{?(?:max_heap_size_in_mb|max_sensible_yg_in_mb|desired_yg_in_mb|CALCULATED_)/
const shippedExpansionPattern = /^\$\{?(?:JVM_OPTS|JVM_EXTRA_OPTS|MX4J_ADDRESS|MX4J_PORT|opt)\}?$/

export const outlineScript: (script: ParsedEnvironmentScript) => ScriptOutline = memoize(script => {
  const { assignments, flags, calls, expansions } = script
  const heapFlag = flags.findLast(flag => flag.text.startsWith('-Xmx') && passesHeapVariable(flag))
  const sizes = assignments.filter(
    ({ name, value }) => (name === 'MAX_HEAP_SIZE' || name === 'HEAP_NEWSIZE') && !calculatedSizePattern.test(value),
  )
  const isLate = ({ span }: ScriptAssignment) => heapFlag !== undefined && span.start > heapFlag.span.start
  return {
    heapFlag,
    searchOffset: assignments.find(({ name }) => name === 'DEFINED_XMX')?.span.start,
    searchesForG1: assignments.some(({ name }) => name === 'USING_G1'),
    formula: findFormula(script),
    sizes: sizes.filter(size => !isLate(size)),
    lateSizes: sizes.filter(isLate),
    unreadSpan:
      expansions.find(span => !shippedExpansionPattern.test(getSpanText(span))) ??
      calls.find(({ name }) => name === '.' || name === 'source')?.span,
  }
})

/** The numbers that each shipped formula assigns to its variables, in order. */
const formulaByNumbers = new Map<string, HeapFormula>([
  ['2048 1024 8192', 'quarter'],
  ['2048 15872 31744', 'half'],
])

function findFormula({ assignments, file }: ParsedEnvironmentScript): HeapFormula | undefined {
  const numbers = assignments.flatMap(({ name, value, placeholder }) =>
    !placeholder && /(?:memory_in_mb|heap_size_in_mb|heap_limit)$/.test(name) ? value : [],
  )
  return file.text.includes('/cgroup') ? undefined : formulaByNumbers.get(numbers.join(' '))
}
