/**
 * An edit as a reviewer reads it: one row for each cause, in groups by when a running cluster takes it up, the worst
 * first. What a finding says of a change is its row; changes that nothing is said of are told in numbers.
 */

import { type Change, type TakesEffect, takingEffect } from '../changes/change.ts'
import type { MovedData } from '../changes/moved-data.ts'
import { groupBy } from '../collections/groups.ts'
import type { Finding, PlaceOfFinding } from '../findings/finding.ts'
import { say, sentences } from '../format/say.ts'
import { trimNumber } from '../format/words.ts'
import type { Node } from '../model/node/node.ts'
import { toleranceLines } from '../reports/resilience-change-table.ts'
import { positionAt } from '../source/line-index.ts'
import { writtenAt } from '../source/rendered-file.ts'
import type { Span } from '../source/span.ts'
import type { ChangeReport } from './change-report.ts'

export interface ChangeRow {
  /** What a rule says; missing where none speaks of the change. */
  readonly finding?: Finding
  /** The finding's words, else what differs: `phi_convict_threshold: 12 → 6 on db1 and db2`. */
  readonly text: string
  readonly at: Span
}

export interface ChangeGroup {
  /** `state`: findings that no change explains. */
  readonly kind: TakesEffect | 'state'
  readonly title: string
  readonly rows: readonly ChangeRow[]
}

const titles: { readonly [T in TakesEffect]: string } = {
  refused: 'Refused at the next start',
  'loses-data': 'May lose data',
  ordered: 'Must go in an order',
  'moves-data': 'Moves data',
  restart: 'Takes effect at the next start',
  live: 'Takes effect at once, or by a command',
  ignored: 'Has no effect on nodes that have joined',
}

/** Groups without rows are left out; findings of the state that no change explains come last. */
export function changeGroups({ changes, added }: ChangeReport): readonly ChangeGroup[] {
  const told = new Set<Change>()
  const groups = new Map<TakesEffect | 'state', ChangeRow[]>([...takingEffect, 'state' as const].map(key => [key, []]))
  const byPlace = groupBy(changes, ({ at }) => lineOf(at))
  const byBlock = groupBy(changes, change => blockOf(change))
  const comingAndGoing = changes.filter(({ kind }) => kind === 'node-added' || kind === 'node-removed')
  for (const finding of added) {
    const meant = [
      ...finding.places.flatMap(({ span }) => byPlace.get(lineOf(span)) ?? []),
      ...settingsOf(finding).flatMap(name => byBlock.get(name) ?? []),
      ...comingAndGoing.filter(({ nodes }) => nodes.some(node => speaksOf(finding, node))),
    ]
    for (const change of meant) told.add(change)
    const group = groupOf(finding, meant[0])
    const command = group === 'live' ? meant[0]?.command : undefined
    const text = sentences(finding.message, command !== undefined && `At once with ${command}.`)
    groups.get(group)!.push({ finding, text, at: finding.span })
  }
  const left = groupBy(
    changes.filter(change => !told.has(change)),
    change => JSON.stringify([change.takesEffect, blockOf(change), change.nodes.map(({ name }) => name)]),
  )
  for (const alike of left.values())
    groups.get(alike[0]!.takesEffect)!.push({ text: changesText(alike), at: alike[0]!.at })
  return [...groups].flatMap(([group, rows]) =>
    rows.length === 0 ? [] : [{ kind: group, title: group === 'state' ? 'New findings' : titles[group], rows }],
  )
}

const blocks: { readonly [K in Change['kind']]?: string } = {
  wireguard: 'WireGuard',
  'java-option': 'The start of Java',
}

/** The setting at the top that a change is in, or the program that it is for; of anything else its own name. */
const blockOf = ({ kind, key }: Change) =>
  kind === 'setting' ? key.split('.')[0]! : (blocks[kind] ?? `${kind} ${key}`)

function speaksOf({ rule, places }: Finding, node: Node): boolean {
  return rule.startsWith('change/') && places.some(({ about, concerns }) => [...about, ...concerns].includes(node))
}

/** Names of the settings at the top that a finding speaks of. */
function settingsOf({ places }: Finding): readonly string[] {
  const things = places.flatMap(({ about, concerns }) => [...about, ...concerns])
  return [...new Set(things.flatMap(thing => (thing.kind === 'setting' ? [thing.name.split('.')[0]!] : [])))]
}

function groupOf({ rule, effect, severity }: Finding, change: Change | undefined): TakesEffect | 'state' {
  if (effect === 'refuses') return 'refused'
  if (!rule.startsWith('change/')) return 'state'
  if (effect === 'loses-data') return 'loses-data'
  const when = change?.takesEffect ?? 'ordered'
  // What needs care is not filed under what takes effect by itself.
  const isQuiet = when === 'restart' || when === 'live' || when === 'ignored'
  return isQuiet && severity === 'warning' ? 'ordered' : when
}

function lineOf(span: Span): string {
  const { file, start } = writtenAt(span)
  return `${positionAt(file, start).line} ${file.path}`
}

/** Changes of one setting on the same nodes: one in full, several by name. */
function changesText(changes: readonly Change[]): string {
  const [first] = changes as readonly [Change]
  if (changes.length === 1) return changeText(first)
  const inner = changes.map(({ kind, key }) => (kind === 'setting' ? key.slice(key.indexOf('.') + 1) : key))
  return say`${blockOf(first)} changes${first.nodes.length > 0 ? say` on ${first.nodes}` : ''}: ${inner}.`
}

/** `max_hint_window: 3h → 30m on db1 and 5 more`, and how it takes effect sooner. */
function changeText({ kind, nodes, key, before, after, command }: Change): string {
  const on = nodes.length > 0 ? say` on ${nodes}` : ''
  switch (kind) {
    case 'node-added':
      return say`${key} joins the cluster.`
    case 'node-removed':
    case 'keyspace-removed':
      return say`${key} is no longer in the files.`
    case 'keyspace-added':
      return `Keyspace ${key} is new${after === undefined ? '' : ` (${after})`}.`
    default:
      return sentences(
        before === after
          ? `${key} is another one${on}.`
          : `${key}: ${before ?? 'not set'} → ${after ?? 'not set'}${on}.`,
        command !== undefined && `At once with ${command}.`,
      )
  }
}

/** Whether there is nothing to tell. */
export function isUnnoticed({ added, fixed, changes, resilience }: ChangeReport): boolean {
  return [added, fixed, changes, resilience].every(list => list.length === 0)
}

/** What the edit comes to, in one sentence. */
export function verdictOf(report: ChangeReport): string {
  const { added, resilience, procedures } = report
  const refused = added.filter(({ effect }) => effect === 'refuses')
  const nodes = nodesAt(refused.flatMap(({ rule, places }) => (rule.startsWith('change/') ? places : [])))
  const [errors, warnings] = (['error', 'warning'] as const).map(
    severity => added.filter(finding => finding.severity === severity).length,
  ) as [number, number]
  if (nodes.length > 0) return say`${nodes} [refuses|refuse] to start with this edit.`
  if (refused.length > 0) return say`${refused.length} [part|parts] of this edit [is|are] refused.`
  if (errors > 0) return say`This edit does harm: ${errors} new [error|errors].`
  if (procedures.some(({ isOutOfOrder }) => isOutOfOrder)) return 'This edit takes steps out of order.'
  if (warnings > 0) return say`This edit needs care: ${warnings} new [warning|warnings].`
  if (isUnnoticed(report)) return 'No cluster notices this edit.'
  const losses = toleranceLines(resilience).filter(({ isLoss }) => isLoss)
  if (losses.some(({ isAll }) => isAll)) return 'This edit needs care: some reads fail with nothing lost.'
  return losses.length > 0 ? 'After this edit the cluster survives less.' : 'Nothing speaks against this edit.'
}

/** Names of the nodes that places of findings speak of. */
export function nodesAt(places: readonly PlaceOfFinding[]): readonly string[] {
  const things = places.flatMap(({ about, concerns }) => [...about, ...concerns])
  return [...new Set(things.flatMap(thing => (thing.kind === 'node' ? [thing.name as string] : [])))]
}

/**
 * How much has to stream, for people: `39 % of its data`, `3 times its data`; undefined for nothing and the unknown.
 */
export function streamingText({ copies }: MovedData): string | undefined {
  if (copies === null || copies < 0.005) return undefined
  return copies < 0.995 ? `${Math.round(copies * 100)} % of its data` : `${trimNumber(copies)} times its data`
}
