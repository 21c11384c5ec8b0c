/** Finds the JVM options on which one node differs from the others, as Java reads them. */

import { memoize } from '../../../cache/memoize.ts'
import { mentionsProtection } from '../../../catalog/protection-names.ts'
import { getJavaOptionNeed, isListedJavaOption } from '../../../catalog/setting-needs.ts'
import { unique } from '../../../collections/lists.ts'
import { nodeSettingEntity, settingEntity } from '../../../model/entity.ts'
import { getHeap } from '../../../model/node/heap.ts'
import { getJvmFacts, type JvmFlag, parseJvmSize, splitJvmFlag } from '../../../model/node/jvm-facts.ts'
import { mayShowJvmFlag } from '../../../model/node/may-show.ts'
import type { Node } from '../../../model/node/node.ts'
import type { DriftedLine } from '../../../rules/drift/odd-one-out.ts'
import { deleteLines, insertLineAbove, insertLinesBelow, replaceSpan } from '../../../rules/shared/line-edits.ts'
import { baseName } from '../../../source/source-file.ts'
import { createSpan, getSpanText, type Span, toAnchorSpan } from '../../../source/span.ts'
import type { TextEdit } from '../../../source/text-edit.ts'
import { computeEditDistance } from '../../../strings/closest-name.ts'
import { javaOptionTakesArgument } from '../../../validation/java/java-option.ts'
import { findLoner, isSlip } from './find-loner.ts'

interface Option extends JvmFlag {
  readonly name: string
  /** Equal for equal values, such as `8G` and `8192m`. */
  readonly value: string
}

/** These must differ, or are only for a node that joins or replaces another. */
export const omittedFlagPattern = /^-D.{0,100}(?:host|address|token|bootstrap)/i

/** By name and Java version. Java takes the last of equal names. */
function readOptions(node: Node): ReadonlyMap<string, Option> {
  const { flags } = getJvmFacts(node)
  const options = new Map<string, Option>()
  for (const [index, flag] of flags.entries()) {
    if (!flag.unconditional || flag.placeholder || !flag.text.startsWith('-') || omittedFlagPattern.test(flag.text))
      continue

    // `--add-opens` may be repeated, so its argument is a part of its name.
    const argument = javaOptionTakesArgument(flag.text) ? flags[index + 1] : undefined
    const text = argument ? `${flag.text} ${argument.text}` : flag.text
    const span = argument?.file === flag.file ? createSpan(flag.file, flag.span.start, argument.span.end) : flag.span
    const [name, written] = text.startsWith('--') ? [text.replace(' ', '='), ''] : splitJvmFlag(text)

    const bytes = name.startsWith('-X') && parseJvmSize(written)
    const value = String(bytes || (/^(?:true|false)$/i.test(written) ? written.toLowerCase() : written))
    options.set(`${name} ${flag.java}`, { ...flag, text, span, name, value })
  }
  return options
}

/** Most nodes have the same flags, and need no closer look. */
const joinFlags = (node: Node): string =>
  getJvmFacts(node)
    .flags.map(({ text }) => text)
    .join(' ')

const listFiles = ({ jvmOptions, environmentScript }: Node): string =>
  [...jvmOptions.map(({ file }) => baseName(file.path)).sort(), environmentScript !== undefined].join()

/** The start script ignores an indented line, which has a finding of its own. */
const showsAllFlags = (node: Node): boolean =>
  getJvmFacts(node).isComplete && node.jvmOptions.every(({ lines }) => lines.every(({ passedToJvm }) => passedToJvm))

const nameCollector = (node: Node): string | undefined => getHeap(node).collectors.find(({ flag }) => flag)?.name

/** Free text, such as the key of an agent, may differ on each host. A value from a vault is compared like any other. */
const isCompared = ({ text }: Option): boolean => mayShowJvmFlag({ text, span: undefined })

/** A slip in its name may make a flag look foreign, so only the origin is asked about. */
const isHidden = (option: Option | undefined, node: Node): boolean =>
  option !== undefined && !mayShowJvmFlag({ text: '', span: option.span }, node)

interface Difference {
  readonly node: Node
  readonly own: Option | undefined
  readonly theirs: Option | undefined
  readonly model: Node
}

export function listDriftedFlags(all: readonly Node[]): readonly DriftedLine[] {
  const nodes = all.filter(node => getJvmFacts(node).flags.length > 0)
  if (nodes.length < 3) return []
  const first = joinFlags(nodes[0]!)
  if (nodes.every(node => joinFlags(node) === first)) return []

  const read = memoize(readOptions)
  const differences = unique(nodes.flatMap(node => [...read(node).keys()])).flatMap((id): Difference | [] => {
    const { loner: node, model } = findLoner(nodes, node => read(node).get(id)?.value) ?? {}
    return node && model ? { node, model, own: read(node).get(id), theirs: read(model).get(id) } : []
  })

  const isComplete = nodes.every(showsAllFlags)
  const comparable = differences.filter(difference => isComparable(difference, isComplete, read))
  return pairMisspelled(comparable).flatMap(difference => describeDifference(difference, read) ?? [])
}

type ReadOptions = (node: Node) => ReadonlyMap<string, Option>

function isComparable({ node, model, own, theirs }: Difference, isComplete: boolean, read: ReadOptions): boolean {
  // Another collector or heap changes several flags, and has one finding of `drift/differs-in-datacenter`.
  const collector = nameCollector(node)
  if (collector !== undefined && collector !== nameCollector(model)) return false
  const { name } = (own ?? theirs)!
  const findValue = (host: Node, wanted: string) =>
    [...read(host).values()].findLast(each => each.name === wanted)?.value
  const differs = (wanted: string) => findValue(node, wanted) !== findValue(model, wanted)
  if (name.startsWith('-Xm') && differs('-Xms') && differs('-Xmx')) return false

  // The flag may be in another file.
  return (own && theirs) !== undefined || (isComplete && listFiles(node) === listFiles(model) && differs(name))
}

/** More differences than this are another set of options, and comparing each pair of them would take long. */
const maxPaired = 100

/** Joins a flag that only one node has with the similar one that only it lacks. */
function pairMisspelled(differences: readonly Difference[]): readonly Difference[] {
  if (differences.length > maxPaired) return differences
  const paired = new Set<Difference>()
  const joined = differences.map(extra => {
    const isNear = ({ text }: Option) => computeEditDistance(text.toLowerCase(), extra.own!.text.toLowerCase(), 2) < 2
    const lacking =
      !extra.theirs &&
      differences.find(each => each.node === extra.node && !each.own && !paired.has(each) && isNear(each.theirs!))
    if (lacking) paired.add(lacking)
    return lacking ? { ...lacking, own: extra.own } : extra
  })
  return joined.filter(difference => !paired.has(difference))
}

function isMistyped(own: Option, theirs: Option): boolean {
  if (own.name !== theirs.name) return isSlip(own.text, theirs.text, 2)
  return !/^\d/.test(own.value) && isSlip(own.value, theirs.value)
}

const isPlain = (name: string): boolean =>
  name.startsWith('--') || (!getJavaOptionNeed(name).unsafe && !mentionsProtection(name))

function describeDifference({ node, model, own, theirs }: Difference, read: ReadOptions): DriftedLine | undefined {
  const { name } = (theirs ?? own)!
  const isMistake = own && theirs && isMistyped(own, theirs)
  // A slip of a value that may be shown is no secret.
  if ((theirs && !isCompared(theirs)) || (own && !isCompared(own) && !isMistake)) return undefined
  if (!theirs && isListedJavaOption(name)) return undefined

  const gap = own ? undefined : locateGap(read(node), read(model), theirs!)
  const former = {
    rule: 'drift/differs-in-datacenter',
    entity: nodeSettingEntity(node, 'JVM flags'),
    span: getJvmFacts(node).flags[0]!.span,
  }
  return {
    node,
    key: name,
    entity: settingEntity(node, name),
    span: own?.span ?? toAnchorSpan(gap?.span ?? node.span),
    found: own?.text,
    expected: theirs?.text,
    witness: theirs?.span,
    isMistake,
    isHidden: isHidden(own, node) || isHidden(theirs, model),
    edit: isPlain(name) || isMistake ? (gap?.edit ?? (own && editOption(own, theirs))) : undefined,
    formerFindings: name.startsWith('-XX:') ? [former] : [],
  }
}

function editOption({ name, span, text }: Option, theirs: Option | undefined): TextEdit | undefined {
  if (theirs) return getSpanText(span) === text ? replaceSpan(span, theirs.text) : undefined
  return isTuning(name) ? deleteOption(span, text) : undefined
}

/** Only a line of tuning is removed. An agent or a property may do anything. */
const isTuning = (name: string): boolean => name.startsWith('-XX:') && !/Unlock|OutOfMemory|Disable/.test(name)

function deleteOption(span: Span, text: string): TextEdit | undefined {
  const removal = deleteLines(span)
  return getSpanText(removal.span).trim() === text ? removal : undefined
}

/** Gives a flag, or the variable of a heap size, its `committed` text back, on the conditions of a drifted line. */
export function restoreFlag(name: string, own: Span, committed: Span | undefined): TextEdit | undefined {
  const text = getSpanText(own)
  if (!committed) return isTuning(name) || name.startsWith('-Xm') ? deleteOption(own, text) : undefined

  // A heap may have moved from a flag to a variable, and another path may have files.
  const old = getSpanText(committed)
  const isSameForm = text.startsWith('-') === old.startsWith('-')
  const dropsPath = text.includes('/') && !isSlip(text, old)
  return isPlain(name) && isSameForm && !dropsPath ? replaceSpan(own, old) : undefined
}

/** Finds the place for a missing flag: after the one that precedes it on the model, or else before the next. */
function locateGap(own: ReadonlyMap<string, Option>, model: ReadonlyMap<string, Option>, missing: Option) {
  const isInSameFile = ({ file }: Option) => baseName(file.path) === baseName(missing.file.path)
  const neighbors = [...model].flatMap(([id, { span }]) => {
    const option = own.get(id)
    return option && isInSameFile(option) && mayShowJvmFlag(option)
      ? { option, isBefore: span.start < missing.span.start }
      : []
  })
  const { option, isBefore } = neighbors.findLast(({ isBefore }) => isBefore) ?? neighbors[0] ?? {}
  if (!option) return undefined
  const insert = isBefore ? insertLinesBelow : insertLineAbove
  return { span: option.span, edit: option.fromScript ? undefined : insert(option.span, missing.text) }
}
