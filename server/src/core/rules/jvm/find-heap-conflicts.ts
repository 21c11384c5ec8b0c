/** Combinations of heap sizes and garbage collectors that the startup script or the JVM rejects. */

import { isCertainlyBefore, isSeriesBefore, isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { msg } from '../../format/message-template.ts'
import { type GarbageCollector, getJvmFacts, type JvmFlag, parseJvmSize } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { validateJavaOption } from '../../validation/java/java-option.ts'
import type { Violation } from '../rule.ts'
import type { JvmRefusal } from '../shared/java-option-messages.ts'
import { findWordSpan, replaceSpan } from '../shared/line-edits.ts'

export interface HeapConflict extends JvmRefusal, Pick<Violation, 'related' | 'fixes' | 'restsOn'> {
  readonly span: Span
}

/** Finds the heap and garbage collector options that prevent a node from starting. */
export function* findHeapConflicts(node: Node, flags: readonly JvmFlag[]): Generator<HeapConflict> {
  // Without cassandra.yaml the option files are checked in isolation, and other files may supply the missing options.
  if (node.yaml) yield* checkOptionFileHeap(node, flags)
  yield* checkScriptHeap(node, flags)
  yield* checkHeapVariables(node)
  yield* checkHeapUnits(node, flags)
  yield* checkMultipleCollectors(flags.filter(({ unconditional }) => unconditional))
  if (flags.every(({ unconditional, placeholder }) => unconditional && !placeholder))
    yield* checkMissingCollector(flags)
}

/**
 * Checks the heap flags in the option files. The startup script, which every installation has, requires -Xms and -Xmx
 * as a pair.
 */
function* checkOptionFileHeap(node: Node, flags: readonly JvmFlag[]): Generator<HeapConflict> {
  const fileFlags = flags.filter(flag => flag.unconditional && !flag.fromScript)
  const [xmx, xms, xmn] = ['-Xmx', '-Xms', '-Xmn'].map(name => fileFlags.findLast(({ text }) => text.startsWith(name)))
  const mayBeSet = (name: string) => flags.some(({ text }) => text.startsWith(name))
  if (xmx && !mayBeSet('-Xms'))
    yield { span: xmx.span, reason: 'the JVM option files set -Xmx without -Xms', help: 'Set both to the same size' }
  if (xms && !mayBeSet('-Xmx'))
    yield { span: xms.span, reason: 'the JVM option files set -Xms without -Xmx', help: 'Set both to the same size' }
  if (xmn && !mayBeSet('-Xmx') && !xms)
    yield {
      span: xmn.span,
      reason: 'the JVM option files set -Xmn without -Xmx',
      help: 'Set the heap size too, or remove -Xmn',
    }
  if (xmn && fileFlags.some(isG1) && isVersionCertainlySince(node.version, '4.0'))
    yield {
      span: xmn.span,
      reason: 'a fixed young generation size is not allowed with G1',
      help: 'Remove -Xmn',
      fixes: () => [
        {
          title: 'Comment out -Xmn',
          safe: false,
          edits: [{ span: { ...xmn.span, end: xmn.span.start }, newText: '#' }],
        },
      ],
    }
  if (xmx && xms && xms.java === xmx.java) yield* checkInitialHeapSize(xms, xmx)
}

const isG1 = ({ text }: JvmFlag): boolean => text === '-XX:+UseG1GC'

function* checkInitialHeapSize(xms: JvmFlag, xmx: JvmFlag): Generator<HeapConflict> {
  const [initialSize, maxSize] = [xms, xmx].map(({ text }) => text.slice(4))
  if ((parseJvmSize(initialSize!) ?? 0) <= (parseJvmSize(maxSize!) ?? Infinity)) return
  yield {
    span: xms.span,
    reason: `the initial heap size ${initialSize} exceeds the maximum ${maxSize}`,
    help: 'Set both to the same size',
  }
}

/**
 * Checks MAX_HEAP_SIZE and HEAP_NEWSIZE in cassandra-env.sh. Only garbage collectors other than G1 require them as a
 * pair.
 */
function* checkScriptHeap(node: Node, flags: readonly JvmFlag[]): Generator<HeapConflict> {
  const script = node.environmentScript
  if (!script || node.jvmOptions.length === 0 || flags.some(flag => isG1(flag) || flag.text.startsWith('-Xmx'))) return
  const listAssignments = (name: string) => script.assignments.filter(assignment => assignment.name === name)
  const isDefinite = (assignment: (typeof script.assignments)[number]) =>
    assignment.unconditional && !assignment.placeholder
  const findAssignment = (name: string) =>
    listAssignments(name).findLast(assignment => isDefinite(assignment) && assignment.value !== '')
  // The script's own heap calculation sets both variables, so its assignments do not count.
  const mayBeSet = (name: string) =>
    listAssignments(name).some(
      assignment => !isDefinite(assignment) && !/max_heap_size_in_mb|desired_yg/.test(assignment.value),
    )
  const [heapSize, newSize] = [findAssignment('MAX_HEAP_SIZE'), findAssignment('HEAP_NEWSIZE')]
  if (heapSize && !newSize && !mayBeSet('HEAP_NEWSIZE'))
    yield {
      span: heapSize.span,
      reason: 'MAX_HEAP_SIZE is set without HEAP_NEWSIZE',
      detail: 'The garbage collector is not G1, so it needs both.',
      help: 'Set both or neither',
    }
  if (newSize && !heapSize && !mayBeSet('MAX_HEAP_SIZE'))
    yield { span: newSize.span, reason: 'HEAP_NEWSIZE is set without MAX_HEAP_SIZE', help: 'Set both or neither' }
}

/** Checks the same pair among the variables of a container. The images use CMS before Cassandra 5.0. */
function* checkHeapVariables({ deployed, version }: Node): Generator<HeapConflict> {
  const variable = deployed?.startup?.unpairedHeapVariable
  if (!variable || !version.candidates.every(series => isSeriesBefore(series, '5.0'))) return
  const [heapSize, newSize] = deployed.helm ? ['jvm.maxHeapSize', 'jvm.newHeapSize'] : ['MAX_HEAP_SIZE', 'HEAP_NEWSIZE']
  const [set, missing] = variable.value === 'MAX_HEAP_SIZE' ? [heapSize, newSize] : [newSize, heapSize]
  yield {
    span: variable.span,
    reason: `${set} is set without ${missing}`,
    detail: 'This image uses the CMS garbage collector, which needs both.',
    help: `Set both, with ${newSize} at about a quarter of ${heapSize}`,
  }
}

export function usesCms(node: Node): boolean {
  const { gc } = getJvmFacts(node)
  const hasImageCollector =
    gc.kind === 'absent' && node.deployed?.container !== undefined && node.jvmOptions.length === 0
  return hasImageCollector ? isCertainlyBefore(node.version, '5.0') : knownValue(gc) === 'CMS'
}

/** Checks the sizes that cassandra-env.sh passes to Java unless a flag sets them. Only CMS gets HEAP_NEWSIZE. */
function* checkHeapUnits(node: Node, flags: readonly JvmFlag[]): Generator<HeapConflict> {
  const { deployed, environmentScript } = node
  const variables = { MAX_HEAP_SIZE: '-Xmx', ...(usesCms(node) && { HEAP_NEWSIZE: '-Xmn' }) }
  const rejected = Object.entries(variables).flatMap(([variable, option]) => {
    if (flags.some(flag => flag.text.startsWith(option) && (flag.unconditional || !flag.fromScript))) return []
    const last = environmentScript?.assignments.findLast(
      ({ name, unconditional, placeholder }) => name === variable && (unconditional || !placeholder),
    )
    // Anything but a number with a unit may be a marker that a script replaces.
    if (!last?.unconditional || last.placeholder || !/^\d[\w.]*$/.test(last.value)) return []
    const error = validateJavaOption(`${option}${last.value}`, [], { ignoresUnknown: false, unlocked: new Set() })
    return error?.kind === 'malformed-size' ? [last] : []
  })
  const [first, second] = rejected
  if (!first) return
  const corrected = rejected.map(({ value }) => correctHeapSize(value))
  yield {
    span: first.valueSpan,
    restsOn: deployed,
    reason: `Java rejects the heap ${second ? `sizes ${first.value} and ${second.value}` : `size ${first.value}`}`,
    detail: 'Java takes only an integer followed by K, M or G.',
    help: corrected.includes(undefined) ? 'Use an integer followed by M or G' : `Use ${corrected.join(' and ')}`,
    fixes: () =>
      corrected.includes(undefined)
        ? []
        : [
            {
              title: msg`Replace with ${corrected as string[]}`,
              safe: false,
              edits: rejected.map(({ valueSpan, value }, i) =>
                replaceSpan(findWordSpan(valueSpan, value) ?? valueSpan, corrected[i]!),
              ),
            },
          ],
  }
}

/** `3Gi` → `3G`, `512MB` → `512M`, `1.5G` → `1536M`. */
function correctHeapSize(size: string): string | undefined {
  const [, digits, unit = ''] = /^(\d{1,9}(?:\.\d{1,9})?)([MG])I?B?$/.exec(size.toUpperCase()) ?? []
  if (digits === undefined) return undefined
  return digits.includes('.') ? `${Math.floor(Number(digits) * (unit === 'G' ? 1024 : 1))}M` : `${digits}${unit}`
}

const gcByFlag: Readonly<Record<string, GarbageCollector>> = {
  UseG1GC: 'G1',
  UseConcMarkSweepGC: 'CMS',
  UseParallelGC: 'Parallel',
  UseSerialGC: 'Serial',
  UseShenandoahGC: 'Shenandoah',
  UseZGC: 'ZGC',
}

/**
 * Finds G1 disabled with no other collector selected. Since Java 9, G1 is the default on any machine that can run
 * Cassandra.
 */
function* checkMissingCollector(flags: readonly JvmFlag[]): Generator<HeapConflict> {
  const last = flags.findLast(({ text }) => /^-XX:[+-]UseG1GC$/.test(text))
  if (last?.text !== '-XX:-UseG1GC' || (last.java ?? 8) < 9) return
  const selectsCollector = ({ text }: JvmFlag) => text.startsWith('-XX:+') && text.slice(5) in gcByFlag
  if (!flags.some(selectsCollector))
    yield {
      span: last.span,
      reason: 'G1 is disabled, and no other garbage collector is selected',
      help: 'Remove the line',
    }
}

/** Finds two garbage collectors selected among the flags that one Java version reads. */
function* checkMultipleCollectors(flags: readonly JvmFlag[]): Generator<HeapConflict> {
  const javaVersions = new Set(flags.flatMap(flag => flag.java ?? []))
  for (const java of javaVersions.size === 0 ? [undefined] : javaVersions) {
    const selected = new Map<GarbageCollector, JvmFlag>()
    for (const flag of flags.filter(candidate => candidate.java === undefined || candidate.java === java)) {
      const [, toggle, name = ''] = /^-XX:([+-])(\w+)$/.exec(flag.text) ?? []
      const gc = gcByFlag[name]
      if (gc && toggle === '+') selected.set(gc, flag)
      else if (gc) selected.delete(gc)
    }
    const [first, ...rest] = selected
    const last = rest.at(-1)
    if (!first || !last) continue
    yield {
      span: last[1].span,
      reason: `two garbage collectors are selected, ${first[0]} and ${last[0]}`,
      help: 'Remove one of them',
      related: [{ span: first[1].span, message: `${first[0]} is selected here` }],
    }
  }
}
