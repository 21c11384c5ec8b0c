/** Words the changes of a review, with their old and new values. */

import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import { formatBytes, formatList } from '../format/text-format.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { parseJvmSize } from '../model/node/jvm-facts.ts'
import { describeAction, type ReviewedChange } from './change-actions.ts'

const sectionNames: { readonly [K in ReviewedChange['kind']]?: string } = {
  wireguard: 'WireGuard settings',
  'java-option': 'JVM options',
}

/**
 * Returns the top-level setting that contains a change, or the program that the change configures. Any other change is
 * its own section.
 */
export const getSection = ({ kind, key, description = '' }: ReviewedChange): string =>
  kind === 'setting' ? key.split('.')[0]! : (sectionNames[kind] ?? `${kind} ${key} ${description}`)

/** Describes changes to one section on the same nodes. */
export function describeChanges(changes: readonly ReviewedChange[], cluster: Cluster | undefined): string {
  const [first] = changes as readonly [ReviewedChange]
  if (changes.length === 1 || first.description !== undefined)
    return joinSentences(describeChange(first, cluster), describeAction(first))

  const values = formatValues(changes, ({ kind, key }) => (kind === 'setting' ? key.slice(key.indexOf('.') + 1) : key))
  return joinSentences(
    `Changes to ${getSection(first)}${formatOnNodes(first, cluster)}: ${values}.`,
    describeAction(first),
  )
}

/** Gives the values of the settings that a finding stands for. */
export function describeReplacedValues(changes: readonly ReviewedChange[]): string | undefined {
  const known = changes.filter(
    ({ kind, before, after }) => (kind === 'setting' || kind === 'java-option') && before && after && before !== after,
  )
  return known.length > 0 ? `The edit changes ${formatValues(known, ({ key }) => key)}.` : undefined
}

const maxValues = 8

/** Options with the same values share them, as in `-Xms and -Xmx from 4 GiB to 6 GiB`. */
function formatValues(changes: readonly ReviewedChange[], getName: (change: ReviewedChange) => string): string {
  const parts = [...groupBy(changes, formatTransition)].map(([values, alike]) =>
    joinSentences(formatList(unique(alike.map(getName)), maxValues), values),
  )
  const omitted = parts.length - maxValues
  return [...parts.slice(0, maxValues), ...(omitted > 0 ? [`and ${omitted} more`] : [])].join('; ')
}

function formatTransition(change: ReviewedChange): string {
  const { key, before, after } = change
  if (before === after) return '(values not shown)'
  if (isPresenceOnly(change)) return after === undefined ? 'removed' : 'added'

  // The maximum heap has this form already, because a variable may set it too.
  const format = (value: string) => {
    const bytes = key === '-Xms' && parseJvmSize(value)
    return bytes ? formatBytes(bytes) : value
  }
  if (before === undefined) return `set to ${format(after!)}`
  return after === undefined ? `removed (was ${format(before)})` : `from ${format(before)} to ${format(after)}`
}

/** A peer, or a JVM flag without a value, is either present or absent. */
const isPresenceOnly = ({ kind, before, after }: ReviewedChange): boolean =>
  (kind === 'wireguard' || kind === 'java-option') && [before, after].every(value => (value ?? 'set') === 'set')

function formatOnNodes({ nodes }: ReviewedChange, cluster: Cluster | undefined): string {
  if (cluster && nodes.length > 0 && cluster.nodes.every(node => nodes.includes(node))) return ' on every node'
  return nodes.length > 0 ? msg` on [node|nodes] ${nodes}` : ''
}

/** Describes one change, such as `max_hint_window: 3h → 30m on db1 and 5 more`. */
export function describeChange(change: ReviewedChange, cluster?: Cluster): string {
  const { kind, key, before, after, description } = change
  if (kind === 'version' && change.steps)
    return joinSentences(
      `Cassandra is upgraded from ${before} to ${after}${formatOnNodes(change, cluster)}.`,
      description,
    )
  if (description !== undefined) return description

  switch (kind) {
    case 'node-added':
      return `Node ${key} will join the cluster.`
    case 'node-removed':
      return `Node ${key} is no longer in the files.`
    case 'keyspace-removed':
      return `Keyspace ${code(key)} is no longer defined in the files.`
    case 'keyspace-added':
      return `Keyspace ${code(key)} is new${after === undefined ? '' : `, with RF ${after}`}.`
    case 'replication':
      return `Keyspace ${code(key)} will have RF ${after}. It had RF ${before}.`
    default:
      return describeValueChange(change, formatOnNodes(change, cluster))
  }
}

function describeValueChange(change: ReviewedChange, onNodes: string): string {
  const { kind, before, after } = change
  const subject = kind === 'version' ? 'Cassandra version' : change.key
  if (before === after) return `${subject} changes${onNodes}. The values are not shown.`
  if (isPresenceOnly(change)) return `${subject} is ${after === undefined ? 'removed' : 'added'}${onNodes}.`
  return `${subject}: ${before ?? 'not set'} → ${after ?? 'not set'}${onNodes}.`
}
