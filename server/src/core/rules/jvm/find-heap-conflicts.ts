/** Combinations of heap sizes and garbage collectors with which a node does not start. */

import { isSince } from '../../catalog/cassandra-version.ts'
import { computeHeapBytes } from '../../catalog/heap-sizing.ts'
import { getShippedCollector } from '../../catalog/java-support.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatBytes } from '../../format/text-format.ts'
import { isMeantAsSize } from '../../model/node/heap.ts'
import { type JvmFlag, parseJvmSize } from '../../model/node/jvm-facts.ts'
import { type JvmLaunch, listJvmLaunches, type SizeSetting } from '../../model/node/jvm-launches.ts'
import type { Node } from '../../model/node/node.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import { validateJavaOption } from '../../validation/java/java-option.ts'
import type { Violation } from '../rule.ts'
import type { JvmRefusal } from '../shared/java-option-messages.ts'
import { findWordSpan, replaceSpan } from '../shared/line-edits.ts'
import { minStartingHeapBytes } from './heap-thresholds.ts'

export interface HeapConflict extends JvmRefusal, Pick<Violation, 'related' | 'fixes' | 'restsOn'> {
  readonly span: Span
  /** The flag at `span`. Undefined for a variable. */
  readonly flag?: JvmFlag | undefined
  /** The variable that identifies the finding, where `span` is only its value. */
  readonly variable?: string
  /** The node may still start: on a small host, or with files that the workspace lacks. */
  readonly isSuspected?: boolean
}

type Check = (launch: JvmLaunch, node: Node) => HeapConflict | undefined

const checks: readonly Check[] = [
  checkFlagPairs,
  checkYoungSizeWithG1,
  checkInitialSize,
  checkTinyHeap,
  checkVariablePair,
  checkVariableUnits,
  checkSeveralCollectors,
  checkMissingCollector,
]

/** Finds the lines that prevent a node from starting with every version of Cassandra and Java that reads them. */
export function* findHeapConflicts(node: Node): Generator<HeapConflict> {
  if (!node.environmentScript && node.jvmOptions.length === 0) return
  const launches = listJvmLaunches(node)
  for (const check of checks) {
    const results = launches.map(launch => check(launch, node))
    const bySpan = new Map(results.flatMap(conflict => (conflict ? [[conflict.span, conflict] as const] : [])))
    for (const conflict of bySpan.values()) {
      const { flag } = conflict
      if (launches.every(({ flags }, i) => results[i] || (flag && !flags.includes(flag)))) yield conflict
    }
  }
}

const locate = ({ span, flag }: SizeSetting) => ({ span, flag })

function checkFlagPairs(launch: JvmLaunch, node: Node): HeapConflict | undefined {
  const { initial, max, young } = launch.found
  const set = max ?? initial ?? young
  if (!launch.demandsPairs.flags || (initial && max) || !set?.flag?.unconditional) return undefined
  if (launch.unreadSpan || (set.flag.fromScript && launch.hasUnreadInput)) return undefined
  const subject = set.flag.fromScript ? 'JVM_OPTS sets' : 'the JVM option files set'
  return {
    ...locate(set),
    isSuspected: !node.yaml,
    reason: `${subject} ${set.name} without ${max ? '-Xms' : '-Xmx'}`,
    help: set === young ? 'Set -Xms and -Xmx too, or remove -Xmn' : 'Set both to the same size',
  }
}

function checkYoungSizeWithG1({ found, series, demandsPairs }: JvmLaunch, node: Node): HeapConflict | undefined {
  const flag = found.young?.flag
  const g1 = found.collectors?.find(({ name }) => name === 'G1')
  if (!flag?.unconditional || !g1 || !demandsPairs.flags || !isSince(series, '4.0')) return undefined
  // Without a heap size, the same line has a finding already.
  if (!found.max && !found.initial) return undefined
  const edits = [{ span: { ...flag.span, end: flag.span.start }, newText: '#' }]
  return {
    span: flag.span,
    flag,
    restsOn: g1,
    isSuspected: !node.yaml,
    reason: 'a fixed young generation size is not allowed with G1',
    help: 'Remove -Xmn',
    fixes: () => (flag.fromScript ? [] : [{ title: 'Comment out -Xmn', safe: false, edits }]),
  }
}

function checkInitialSize(launch: JvmLaunch, node: Node): HeapConflict | undefined {
  const { initial, max } = launch.sizes
  if (!initial || !max) return checkAgainstCalculatedSize(launch, node)
  if ((parseJvmSize(initial.value ?? '') ?? 0) <= (parseJvmSize(max.value ?? '') ?? Infinity)) return undefined
  const isOneFile = initial.flag?.file === max.flag?.file
  if (launch.hasUnreadInput && !isOneFile) return undefined
  return {
    ...locate(isOneFile || !max.flag ? initial : max),
    restsOn: node.deployed,
    isSuspected: !node.yaml,
    reason: `the initial heap size ${initial.value} exceeds the maximum ${max.value}`,
    ...(!(initial.flag && max.flag) && { detail: 'cassandra-env.sh takes the other size from MAX_HEAP_SIZE.' }),
    ...(isOneFile && max.flag && { related: [{ span: max.flag.span, message: 'the maximum is set here' }] }),
    help: 'Set -Xms and -Xmx to the same size',
  }
}

/** Usually `24M` was meant as `24G`. If only the maximum is that small, `checkInitialSize` reports it. */
function checkTinyHeap(launch: JvmLaunch, node: Node): HeapConflict | undefined {
  const { initial, max, young } = launch.sizes
  const bytes = parseJvmSize(max?.value ?? '')
  if (!max?.value || !bytes || bytes >= minStartingHeapBytes || checkInitialSize(launch, node)) return undefined

  // The initial size changes with the maximum, and so does a young generation that has the same slip.
  const slips = unique([max, initial, young]).flatMap(size => {
    const value = size?.value ?? ''
    const isSlip =
      size && /^\d+m$/i.test(value) && parseJvmSize(value)! <= bytes && getSpanText(size.span).endsWith(value)
    return isSlip ? replaceSpan({ ...size.span, start: size.span.end - value.length }, `${value.slice(0, -1)}G`) : []
  })
  const corrected = slips[0]?.span.end === max.span.end ? slips[0].newText : undefined

  return {
    ...locate(max),
    restsOn: node.deployed,
    isSuspected: !node.yaml || launch.unreadSpan !== undefined,
    reason: `a heap of ${formatBytes(bytes)} is too small`,
    help: corrected ? `Did you mean ${corrected}?` : 'Use a heap of at least 512M',
    fixes: () =>
      corrected ? [{ title: `Set the heap size to ${corrected}`, safe: false, edits: slips, caution: 'guess' }] : [],
  }
}

/** A lone `-Xmx1G` in JVM_EXTRA_OPTS replaces only one of the two sizes that the script has calculated. */
function checkAgainstCalculatedSize(launch: JvmLaunch, { config, yaml }: Node): HeapConflict | undefined {
  const { sizes, found, calculatedHeap } = launch
  const set = sizes.max ?? sizes.initial
  const bytes = parseJvmSize(set?.value ?? '')
  if (!set || !bytes || !calculatedHeap || launch.hasUnreadInput || found.max || found.initial) return undefined
  const calculated = computeHeapBytes(calculatedHeap, config.memoryBytes ?? Infinity)
  if (sizes.max ? calculated <= bytes : bytes <= calculated) return undefined
  const size = `${config.memoryBytes ? '' : 'up to '}${formatBytes(calculated)}`
  return {
    ...locate(set),
    isSuspected: !yaml || config.memoryBytes === undefined,
    reason: `${set.name} is ${sizes.max ? 'below the calculated -Xms' : 'above the calculated -Xmx'}`,
    detail: `cassandra-env.sh does not see this flag, and sets both sizes to ${size}, from the memory of the host.`,
    help: 'Set -Xms and -Xmx to the same size',
  }
}

/** Unless it finds G1, the script demands MAX_HEAP_SIZE and HEAP_NEWSIZE as a pair, even if flags set the heap. */
function checkVariablePair(launch: JvmLaunch, { deployed }: Node): HeapConflict | undefined {
  const { max, young } = launch.variables
  const set = max ?? young
  const { collectors } = launch.found
  if (!set?.value || (max && young) || !launch.demandsPairs.variables || launch.hasUnreadInput) return undefined
  if (!collectors || collectors.some(({ name }) => name === 'G1')) return undefined
  const [heapSize, newSize] = deployed?.helm
    ? ['jvm.maxHeapSize', 'jvm.newHeapSize']
    : ['MAX_HEAP_SIZE', 'HEAP_NEWSIZE']
  return {
    span: set.span,
    variable: set.name,
    restsOn: collectors[0],
    reason: max ? `${heapSize} is set without ${newSize}` : `${newSize} is set without ${heapSize}`,
    detail: `cassandra-env.sh needs both, because the option files select ${collectors[0]?.name ?? 'no garbage collector'} instead of G1.`,
    help: `Set both, with ${newSize} at about a quarter of ${heapSize}`,
  }
}

/** Checks the variables that cassandra-env.sh passes to Java. */
function checkVariableUnits({ sizes, found }: JvmLaunch, { deployed }: Node): HeapConflict | undefined {
  const listRejected = (option: string, size: SizeSetting | undefined) => {
    if (!size?.value || size.flag || !isMeantAsSize(size.value)) return []
    const error = validateJavaOption(`${option}${size.value}`, [], { ignoresUnknown: false, unlocked: new Set() })
    return error?.kind === 'malformed-size' ? [{ span: size.span, value: size.value }] : []
  }
  const rejected = [...listRejected('-Xmx', sizes.max), ...listRejected('-Xmn', sizes.young)]
  const [first, second] = rejected
  if (!first) return undefined
  const corrected = rejected.flatMap(({ value }) => correctHeapSize(value) ?? [])
  const canCorrect = corrected.length === rejected.length
  const createEdits = () =>
    rejected.map(({ span, value }, i) => replaceSpan(findWordSpan(span, value) ?? span, corrected[i]!))
  return {
    span: first.span,
    restsOn: first.span === sizes.young?.span ? found.collectors?.[0] : deployed,
    reason: `Java rejects the heap ${second ? `sizes ${first.value} and ${second.value}` : `size ${first.value}`}`,
    detail: 'Java takes only an integer followed by K, M or G.',
    help: canCorrect ? `Use ${corrected.join(' and ')}` : 'Use an integer followed by M or G',
    fixes: () => (canCorrect ? [{ title: msg`Replace with ${corrected}`, safe: false, edits: createEdits() }] : []),
  }
}

/** `3Gi` → `3G`, `512MB` → `512M`, `1.5G` → `1536M`. */
function correctHeapSize(size: string): string | undefined {
  const [, digits, unit = ''] = /^(\d{1,9}(?:\.\d{1,9})?)([MG])I?B?$/.exec(size.toUpperCase()) ?? []
  if (digits === undefined) return undefined
  return digits.includes('.') ? `${Math.floor(Number(digits) * (unit === 'G' ? 1024 : 1))}M` : `${digits}${unit}`
}

/** Of two collectors, the one that Cassandra does not ship with is the one that was typed. */
function checkSeveralCollectors({ collectors = [], series, java }: JvmLaunch, node: Node): HeapConflict | undefined {
  const shipped = getShippedCollector(series, java)
  const added = collectors.findLast(({ name }) => name !== shipped.name)
  const other = collectors.find(collector => collector !== added)
  if (!added?.flag || !other) return undefined
  return {
    span: added.flag.span,
    flag: added.flag,
    restsOn: other,
    isSuspected: !other.flag && !node.yaml,
    reason: `two garbage collectors are selected, ${other.name} and ${added.name}`,
    help: other.flag
      ? 'Remove one of them'
      : `Remove this flag, or remove the ${other.name} options from ${shipped.fileName}`,
    related: other.flag ? [{ span: other.flag.span, message: `${other.name} is selected here` }] : [],
  }
}

/** Since Java 9, G1 is the default on any machine that can run Cassandra, and nothing takes its place. */
function checkMissingCollector({ flags, collectors, java }: JvmLaunch): HeapConflict | undefined {
  const flag = flags.findLast(({ text }) => text === '-XX:-UseG1GC')
  if (!flag || java < 9 || collectors?.length !== 0) return undefined
  return {
    span: flag.span,
    flag,
    reason: 'G1 is disabled, and no other garbage collector is selected',
    help: 'Remove the flag',
  }
}
