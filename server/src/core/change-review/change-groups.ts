/**
 * Groups a change report for review: one row per cause, grouped by when the change takes effect on a running cluster,
 * with the most serious group first. A change that has a finding is shown as that finding. Any other change is shown
 * with its old and new value.
 */

import { type Change, type ChangeEffect, changeEffects } from '../changes/change.ts'
import type { MovedData } from '../changes/moved-data.ts'
import { groupBy } from '../collections/group-by.ts'
import type { Finding, Occurrence } from '../findings/finding.ts'
import { joinSentences, msg } from '../format/message-template.ts'
import { formatDecimal } from '../format/text-format.ts'
import type { Node } from '../model/node/node.ts'
import { summarizeToleranceChanges } from '../reports/tolerance-changes.ts'
import { offsetToPosition } from '../source/line-index.ts'
import { resolveOrigin } from '../source/rendered-file.ts'
import type { Span } from '../source/span.ts'
import type { ChangeReport } from './change-report.ts'

export interface ChangeRow {
  /** Absent if no rule reports the change. */
  readonly finding?: Finding
  /** The finding's message, or else the difference: `phi_convict_threshold: 12 → 6 on db1 and db2`. */
  readonly text: string
  readonly span: Span
}

export interface ChangeGroup {
  /** The `state` group holds findings that no change explains. */
  readonly kind: ChangeEffect | 'state'
  readonly title: string
  readonly rows: readonly ChangeRow[]
}

const groupTitles: { readonly [T in ChangeEffect]: string } = {
  refused: 'Refused at the next start',
  'loses-data': 'May lose data',
  ordered: 'Must go in an order',
  'moves-data': 'Moves data',
  restart: 'Takes effect at the next start',
  live: 'Takes effect at once, or by a command',
  ignored: 'Has no effect on nodes that have joined',
}

/**
 * Groups the changes and new findings of a report. Empty groups are omitted, and findings that no change explains come
 * last.
 */
export function groupChanges({ changes, added }: ChangeReport): readonly ChangeGroup[] {
  const reported = new Set<Change>()
  const groups = new Map<ChangeEffect | 'state', ChangeRow[]>(
    [...changeEffects, 'state' as const].map(key => [key, []]),
  )
  const byLine = groupBy(changes, ({ span }) => getLineKey(span))
  const bySection = groupBy(changes, change => getSection(change))
  const membershipChanges = changes.filter(({ kind }) => kind === 'node-added' || kind === 'node-removed')
  for (const finding of added) {
    const related = [
      ...finding.occurrences.flatMap(({ span }) => byLine.get(getLineKey(span)) ?? []),
      ...listTopLevelSettings(finding).flatMap(name => bySection.get(name) ?? []),
      ...membershipChanges.filter(({ nodes }) => nodes.some(node => refersToNode(finding, node))),
    ]
    for (const change of related) reported.add(change)
    const group = chooseGroup(finding, related[0])
    const command = group === 'live' ? related[0]?.command : undefined
    const text = joinSentences(finding.message, command !== undefined && `At once with ${command}.`)
    groups.get(group)!.push({ finding, text, span: finding.span })
  }
  const unreported = groupBy(
    changes.filter(change => !reported.has(change)),
    change => JSON.stringify([change.takesEffect, getSection(change), change.nodes.map(({ name }) => name)]),
  )
  for (const similar of unreported.values())
    groups.get(similar[0]!.takesEffect)!.push({ text: describeChanges(similar), span: similar[0]!.span })
  return [...groups].flatMap(([group, rows]) =>
    rows.length === 0 ? [] : [{ kind: group, title: group === 'state' ? 'New findings' : groupTitles[group], rows }],
  )
}

const sectionNames: { readonly [K in Change['kind']]?: string } = {
  wireguard: 'WireGuard',
  'java-option': 'The start of Java',
}

/**
 * Returns the top-level setting that contains a change, or the program that the change configures. Any other change is
 * its own section.
 */
const getSection = ({ kind, key }: Change) =>
  kind === 'setting' ? key.split('.')[0]! : (sectionNames[kind] ?? `${kind} ${key}`)

function refersToNode({ rule, occurrences }: Finding, node: Node): boolean {
  return (
    rule.startsWith('change/') &&
    occurrences.some(({ entities, relatedEntities }) => [...entities, ...relatedEntities].includes(node))
  )
}

/** Lists the top-level settings that a finding refers to. */
function listTopLevelSettings({ occurrences }: Finding): readonly string[] {
  const allEntities = occurrences.flatMap(({ entities, relatedEntities }) => [...entities, ...relatedEntities])
  return [...new Set(allEntities.flatMap(entity => (entity.kind === 'setting' ? [entity.name.split('.')[0]!] : [])))]
}

function chooseGroup({ rule, effect, severity }: Finding, change: Change | undefined): ChangeEffect | 'state' {
  if (effect === 'refuses') return 'refused'
  if (!rule.startsWith('change/')) return 'state'
  if (effect === 'loses-data') return 'loses-data'
  const changeEffect = change?.takesEffect ?? 'ordered'
  // A change with a warning is not listed among those that take effect without further care.
  const isRoutine = changeEffect === 'restart' || changeEffect === 'live' || changeEffect === 'ignored'
  return isRoutine && severity === 'warning' ? 'ordered' : changeEffect
}

function getLineKey(span: Span): string {
  const { file, start } = resolveOrigin(span)
  return `${offsetToPosition(file, start).line} ${file.path}`
}

/**
 * Describes changes to one section on the same nodes. A single change is described in full, and several are listed by
 * name.
 */
function describeChanges(changes: readonly Change[]): string {
  const [first] = changes as readonly [Change]
  if (changes.length === 1) return describeChange(first)
  const names = changes.map(({ kind, key }) => (kind === 'setting' ? key.slice(key.indexOf('.') + 1) : key))
  return msg`${getSection(first)} changes${first.nodes.length > 0 ? msg` on ${first.nodes}` : ''}: ${names}.`
}

/**
 * Describes one change, such as `max_hint_window: 3h → 30m on db1 and 5 more`, with the command that applies it sooner.
 */
function describeChange({ kind, nodes, key, before, after, command }: Change): string {
  const onNodes = nodes.length > 0 ? msg` on ${nodes}` : ''
  switch (kind) {
    case 'node-added':
      return msg`${key} joins the cluster.`
    case 'node-removed':
    case 'keyspace-removed':
      return msg`${key} is no longer in the files.`
    case 'keyspace-added':
      return `Keyspace ${key} is new${after === undefined ? '' : ` (${after})`}.`
    default:
      return joinSentences(
        before === after
          ? `${key} is another one${onNodes}.`
          : `${key}: ${before ?? 'not set'} → ${after ?? 'not set'}${onNodes}.`,
        command !== undefined && `At once with ${command}.`,
      )
  }
}

/** Returns true if the report has nothing to show. */
export function isEmptyChangeReport({ added, fixed, changes, resilience }: ChangeReport): boolean {
  return [added, fixed, changes, resilience].every(list => list.length === 0)
}

/** Summarizes the effect of the edit in one sentence. */
export function summarizeChangeReport(report: ChangeReport): string {
  const { added, resilience, procedures } = report
  const rejected = added.filter(({ effect }) => effect === 'refuses')
  const nodes = listAffectedNodes(
    rejected.flatMap(({ rule, occurrences }) => (rule.startsWith('change/') ? occurrences : [])),
  )
  const [errors, warnings] = (['error', 'warning'] as const).map(
    severity => added.filter(finding => finding.severity === severity).length,
  ) as [number, number]
  if (nodes.length > 0) return msg`${nodes} [refuses|refuse] to start with this edit.`
  if (rejected.length > 0) return msg`${rejected.length} [part|parts] of this edit [is|are] refused.`
  if (errors > 0) return msg`This edit does harm: ${errors} new [error|errors].`
  if (procedures.some(({ isOutOfOrder }) => isOutOfOrder)) return 'This edit takes steps out of order.'
  if (warnings > 0) return msg`This edit needs care: ${warnings} new [warning|warnings].`
  if (isEmptyChangeReport(report)) return 'No cluster notices this edit.'
  const regressions = summarizeToleranceChanges(resilience).filter(({ isRegression }) => isRegression)
  if (regressions.some(({ changesAvailability }) => changesAvailability))
    return 'This edit needs care: some reads fail with nothing lost.'
  return regressions.length > 0 ? 'After this edit the cluster survives less.' : 'Nothing speaks against this edit.'
}

/** Lists the names of the nodes that the given occurrences of findings refer to. */
export function listAffectedNodes(occurrences: readonly Occurrence[]): readonly string[] {
  const allEntities = occurrences.flatMap(({ entities, relatedEntities }) => [...entities, ...relatedEntities])
  return [...new Set(allEntities.flatMap(entity => (entity.kind === 'node' ? [entity.name as string] : [])))]
}

/**
 * Describes how much of a keyspace has to stream: `39 % of its data`, `3 times its data`. Returns undefined if the
 * amount is negligible or unknown.
 */
export function describeStreamedAmount({ copies }: MovedData): string | undefined {
  if (copies === null || copies < 0.005) return undefined
  return copies < 0.995 ? `${Math.round(copies * 100)} % of its data` : `${formatDecimal(copies)} times its data`
}
