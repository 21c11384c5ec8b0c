/** What the start script, or java itself, refuses of heap sizes and collectors that do not go together. */
import { isCertainlySince } from '../../catalog/release.ts'
import { type Collector, type JvmFlag, jvmSize } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import type { Span } from '../../source/span.ts'
import type { Report } from '../rule.ts'

export interface HeapConflict extends Pick<Report, 'see' | 'fixes'> {
  readonly at: Span
  readonly message: string
}

export function* heapConflicts(node: Node, flags: readonly JvmFlag[]): Generator<HeapConflict> {
  // Of files alone it is not known what stands beside them.
  if (node.yaml) yield* heapInFiles(node, flags)
  yield* heapInScript(node, flags)
  yield* twoCollectors(flags.filter(({ certain }) => certain))
  if (flags.every(({ certain, placeholder }) => certain && !placeholder)) yield* noCollector(flags)
}

/** The pair is checked by the script, which is there in every installation. */
function* heapInFiles(node: Node, flags: readonly JvmFlag[]): Generator<HeapConflict> {
  const inFiles = flags.filter(flag => flag.certain && !flag.fromScript)
  const [most, least, young] = ['-Xmx', '-Xms', '-Xmn'].map(name =>
    inFiles.findLast(({ text }) => text.startsWith(name)),
  )
  const maybe = (name: string) => flags.some(({ text }) => text.startsWith(name))
  if (most && !maybe('-Xms'))
    yield { at: most.span, message: 'the option files set -Xmx without -Xms. Set both to the same size.' }
  if (least && !maybe('-Xmx'))
    yield { at: least.span, message: 'the option files set -Xms without -Xmx. Set both to the same size.' }
  if (young && !maybe('-Xmx') && !least)
    yield { at: young.span, message: '-Xmn needs -Xmx in the option files. Set the heap too, or remove it.' }
  if (young && inFiles.some(isG1) && isCertainlySince(node.release, '4.0'))
    yield {
      at: young.span,
      message: 'with G1 a fixed young generation is refused. Remove -Xmn.',
      fixes: () => [
        {
          title: 'Comment -Xmn out',
          safe: false,
          edits: [{ at: { ...young.span, end: young.span.start }, newText: '#' }],
        },
      ],
    }
  if (most && least && least.java === most.java) yield* wrongOrder(least, most)
}

const isG1 = ({ text }: JvmFlag): boolean => text === '-XX:+UseG1GC'

function* wrongOrder(least: JvmFlag, most: JvmFlag): Generator<HeapConflict> {
  const [low, high] = [least, most].map(({ text }) => text.slice(4))
  if ((jvmSize(low!) ?? 0) <= (jvmSize(high!) ?? Infinity)) return
  const message = `the initial heap ${low} is larger than the maximum ${high}. Set both to the same size.`
  yield { at: least.span, message }
}

/** MAX_HEAP_SIZE and HEAP_NEWSIZE of cassandra-env.sh, which only other collectors than G1 need together. */
function* heapInScript(node: Node, flags: readonly JvmFlag[]): Generator<HeapConflict> {
  const script = node.environmentScript
  if (!script || node.jvmOptions.length === 0 || flags.some(flag => isG1(flag) || flag.text.startsWith('-Xmx'))) return
  const named = (name: string) => script.assignments.filter(one => one.name === name)
  const isSure = (one: (typeof script.assignments)[number]) => one.certain && !one.placeholder
  const setting = (name: string) => named(name).findLast(one => isSure(one) && one.value !== '')
  // What the script works out by itself sets both.
  const maybe = (name: string) =>
    named(name).some(one => !isSure(one) && !/max_heap_size_in_mb|desired_yg/.test(one.value))
  const [size, newSize] = [setting('MAX_HEAP_SIZE'), setting('HEAP_NEWSIZE')]
  if (size && !newSize && !maybe('HEAP_NEWSIZE'))
    yield {
      at: size.span,
      message: 'MAX_HEAP_SIZE without HEAP_NEWSIZE, and the collector is not G1. Set both or neither.',
    }
  if (newSize && !size && !maybe('MAX_HEAP_SIZE'))
    yield { at: newSize.span, message: 'HEAP_NEWSIZE without MAX_HEAP_SIZE. Set both or neither.' }
}

const selecting: Readonly<Record<string, Collector>> = {
  UseG1GC: 'G1',
  UseConcMarkSweepGC: 'CMS',
  UseParallelGC: 'Parallel',
  UseSerialGC: 'Serial',
  UseShenandoahGC: 'Shenandoah',
  UseZGC: 'ZGC',
}

/** G1 is what Java from 9 on takes by itself, on every machine that Cassandra could use. */
function* noCollector(flags: readonly JvmFlag[]): Generator<HeapConflict> {
  const last = flags.findLast(({ text }) => /^-XX:[+-]UseG1GC$/.test(text))
  if (last?.text !== '-XX:-UseG1GC' || (last.java ?? 8) < 9) return
  const isOther = ({ text }: JvmFlag) => text.startsWith('-XX:+') && text.slice(5) in selecting
  if (!flags.some(isOther))
    yield { at: last.span, message: 'G1 is switched off, and no other collector is chosen. Remove the line.' }
}

/** In what one Java reads. */
function* twoCollectors(flags: readonly JvmFlag[]): Generator<HeapConflict> {
  const javas = new Set(flags.flatMap(flag => flag.java ?? []))
  for (const java of javas.size === 0 ? [undefined] : javas) {
    const chosen = new Map<Collector, JvmFlag>()
    for (const flag of flags.filter(one => one.java === undefined || one.java === java)) {
      const [, sign, name = ''] = /^-XX:([+-])(\w+)$/.exec(flag.text) ?? []
      const collector = selecting[name]
      if (collector && sign === '+') chosen.set(collector, flag)
      else if (collector) chosen.delete(collector)
    }
    const [first, ...rest] = chosen
    const last = rest.at(-1)
    if (!first || !last) continue
    yield {
      at: last[1].span,
      message: `two collectors are chosen, ${first[0]} and ${last[0]}. Keep one.`,
      see: [{ at: first[1].span, message: `${first[0]} is chosen here` }],
    }
  }
}
