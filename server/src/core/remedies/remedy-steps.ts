/** The steps of a remedy, in the order in which the user takes them. */

import { compareLevels } from '../analysis/requests/level-order.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { msg } from '../format/message-template.ts'
import { formatAlternatives, formatBytes, formatList } from '../format/text-format.ts'
import { hasDatacenter } from '../model/cluster/added-nodes.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { describeNewNodes } from '../rules/shared/new-nodes.ts'
import { type FactorChange, formatDatacenters, isLowering, listFactorChanges } from './change-facts.ts'
import type { Goal } from './goals.ts'
import {
  type ChangeTarget,
  type Factors,
  findFactors,
  isRoutedByDriver,
  listLevelChanges,
  type RemedyChange,
} from './remedy-change.ts'
import { authReadSetting, findRoleKeyspace } from './role-candidates.ts'

/** What a remedy was found for. */
export type RemedyTarget = Pick<Goal, 'keyspace' | 'workloads' | 'requests'>

export type StepKind = 'disks' | 'nodes' | 'replicas' | 'roles' | 'levels' | 'failover'

export interface RemedyAction {
  readonly kind: StepKind
  /** An imperative phrase in lower case. */
  readonly action: string
}

export interface NewReplication {
  readonly keyspace: Keyspace
  readonly factors: Factors
  /** In the datacenters that exist today. */
  readonly changes: readonly FactorChange[]
  /** The RF per datacenter, if the keyspace leaves SimpleStrategy. */
  readonly strategyRf: number | undefined
}

/** A `title` labels an action in the editor, and `brief` is for the panel. */
export type Style = 'full' | 'title' | 'brief'

const factorNouns: { readonly [S in Style]: string } = {
  full: ' the replication factor of',
  title: ' the RF of',
  brief: '',
}

interface ActionOptions {
  /** With the old levels, the new replicas would break `strong`. */
  readonly protectsStrong?: boolean
  readonly style?: Style
  /** By default, those of the change. Keyspaces that share their steps pass all of theirs. */
  readonly replications?: readonly NewReplication[]
}

/** At the old level, a new and empty replica could answer a read. */
export const startsWithLevels = ({ keyspace }: ChangeTarget, change: RemedyChange): boolean =>
  change.replication !== undefined &&
  listLevelChanges(keyspace, change).some(level => level.kind === 'read' && compareLevels(level) > 0)

export function listActions(
  target: RemedyTarget,
  change: RemedyChange,
  { protectsStrong = false, style = 'full', replications = listReplications(target, change) }: ActionOptions = {},
): readonly RemedyAction[] {
  const { disks, addNodes, authRead, serial, failover } = change
  const levels = [
    describeLevels(target, change, style),
    serial && `use ${serial} for transactions on ${target.keyspace.name}`,
  ]
    .filter(Boolean)
    .join(' and ')
  const needsLevelsFirst = protectsStrong || startsWithLevels(target, change)

  const actions: readonly (readonly [StepKind, string | false | undefined])[] = [
    ['levels', needsLevelsFirst && levels],
    ['disks', disks && describeVolumes(disks)],
    ['nodes', addNodes && describeNewNodes(target.keyspace.cluster!, addNodes)],
    ['replicas', describeReplications(replications, style)],
    ['roles', authRead && `set ${authReadSetting} to ${authRead}`],
    ['levels', !needsLevelsFirst && levels],
    ['failover', failover && describeFailover(target, failover, style)],
  ]
  return actions.flatMap(([kind, action]) => (action ? { kind, action } : []))
}

/** Joins all steps into one imperative phrase in lower case. */
export const describeAction = (target: RemedyTarget, change: RemedyChange, options?: ActionOptions): string =>
  listActions(target, change, options)
    .map(({ action }) => action)
    .join(', then ')

export function listReplications({ keyspace }: ChangeTarget, change: RemedyChange): readonly NewReplication[] {
  const cluster = keyspace.cluster!
  const toEntry = (subject: Keyspace, factors: Factors): NewReplication => ({
    keyspace: subject,
    factors,
    changes: listFactorChanges(subject, factors).filter(({ datacenter }) => hasDatacenter(cluster, datacenter)),
    strategyRf: findFactors(subject) ? undefined : Math.max(...Object.values(factors)),
  })
  return [
    ...(change.replication ? [toEntry(keyspace, change.replication)] : []),
    ...(change.authReplication ? [toEntry(findRoleKeyspace(cluster)!, change.authReplication)] : []),
  ]
}

function describeVolumes(disks: NonNullable<RemedyChange['disks']>): string {
  const sizes = [...groupBy(Object.entries(disks), ([, bytes]) => bytes)].map(([bytes, group]) => {
    const names = group.map(([name]) => name)
    return `in ${formatList(names, 5)} to ${formatBytes(bytes)}`
  })
  return `enlarge the volumes ${formatList(sizes, 5)}`
}

/** Keyspaces with equal changes share a phrase. */
function describeReplications(replications: readonly NewReplication[], style: Style): string {
  const phrases = replications.flatMap(entry => describeFactors(entry, style) ?? [])
  return [...groupBy(phrases, ({ verb, rest }) => verb + rest).values()]
    .map(group => msg`${group[0]!.verb} ${group.map(({ name }) => name)} ${group[0]!.rest}`)
    .join(', then ')
}

/** The name of the keyspace stands between `verb` and `rest`. */
function describeFactors({ keyspace: { name, cluster }, changes, strategyRf }: NewReplication, style: Style) {
  const isBrief = style === 'brief'
  const hasChoice = cluster!.datacenters.length > 1
  if (strategyRf) {
    const scope = hasChoice && !isBrief ? ' in each datacenter' : ''
    return { verb: 'move', name, rest: `to NetworkTopologyStrategy with RF ${strategyRf}${scope}` }
  }
  if (changes.length === 0) return undefined

  const to = isBrief ? 'to RF' : 'to'
  const isFirst = changes.every(({ from }) => from === 0)
  const targets = [...groupBy(changes, change => change.to)].map(([rf, group]) => {
    const where = hasChoice ? ` in ${formatDatacenters(group)}` : ''
    return `${isFirst ? 'RF' : to} ${rf}${where}`
  })
  const direction = changes.some(isLowering) ? 'lower' : 'raise'
  const verb = isFirst ? 'give' : `${direction}${factorNouns[style]}`
  return { verb, name, rest: formatList(targets, 5) }
}

function describeLevels({ keyspace: { name } }: ChangeTarget, change: RemedyChange, style: Style): string | undefined {
  const [read, write] = (['read', 'write'] as const).map(kind => {
    const replaced = change.replaces?.[kind]
    return change[kind] && msg`${change[kind]}${replaced && msg` instead of ${replaced}`}`
  })
  if (read && read === write) return `use ${read} for ${name}`
  if (style === 'brief' && !(read && write))
    return read ? `read from ${name} at ${read}` : write && `write to ${name} at ${write}`
  if (read && write) return `use ${read} for reads from ${name} and ${write} for writes`
  if (read) return `use ${read} for reads from ${name}`
  return write && `use ${write} for writes to ${name}`
}

/** Names the target of each datacenter that has clients. */
function describeFailover(
  { keyspace, workloads, requests }: RemedyTarget,
  targets: readonly string[],
  style: Style,
): string {
  if (style === 'brief') return `let the clients of ${keyspace.name} fail over to ${formatAlternatives(targets)}`

  const applications = workloads.filter(isRoutedByDriver)
  if (applications.length > 0) {
    const standby = targets.filter(name => !applications.some(({ clients }) => clients.includes(name)))
    return standby.length > 0
      ? msg`run the application in ${standby} too, and send your users there with DNS or a load balancer`
      : 'send the users of a lost datacenter to another with DNS or a load balancer'
  }

  const clients = unique([...workloads.flatMap(({ clients }) => clients), ...requests.map(({ client }) => client)])
  const routes = clients
    .map(from => ({ from, to: targets.filter(name => name !== from).join(' or ') }))
    .filter(({ to }) => to !== '')
    .map(({ from, to }) => (clients.length === 1 ? `to ${to}` : `from ${from} to ${to}`))
  return `make the application fail over ${formatList(routes, 5)}`
}
