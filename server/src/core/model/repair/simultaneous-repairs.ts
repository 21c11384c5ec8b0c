/** Finds scheduled repairs of the same data that several nodes start in the same minute. */
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { sumBy, unique } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { Cluster, Keyspace } from '../cluster/cluster.ts'
import { getReplicationFactors } from '../keyspace/replication-factors.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { findJobNodes } from './job-nodes.ts'
import type { RepairCommand } from './repair-command.ts'
import { getCronTimes, selectJobs } from './repair-schedule.ts'

export interface RepairStart {
  readonly node: Node
  readonly command: RepairCommand
  readonly schedule: string
  /** The place of the schedule. */
  readonly span: Span
}

export interface SimultaneousRepairs {
  readonly minuteOfDay: number
  /** One for each of at least two nodes. */
  readonly starts: readonly RepairStart[]
}

/** Returns the first such group among the selected commands. A job counts only if one known node runs it on time. */
export function findSimultaneousRepairs(
  cluster: Cluster,
  isSelected: (command: RepairCommand) => boolean,
  isWanted: (starts: readonly RepairStart[]) => boolean = () => true,
): SimultaneousRepairs | undefined {
  const all = selectJobs(cluster).flatMap((job): RepairStart | [] => {
    const { command, schedule, mayWait, calledAt, span } = job
    if (!command || command.isPartial || !isSelected(command) || !schedule || mayWait) return []
    const nodes = findJobNodes(job, cluster)
    if (typeof nodes !== 'object' || nodes.length !== 1) return []
    return { node: nodes[0]!, command, schedule, span: calledAt ?? span }
  })
  const bySchedule = [...groupBy(all, ({ schedule }) => schedule)]
  const byMinute = new Map<number, number[]>()
  for (const [index, [schedule]] of bySchedule.entries())
    for (const minute of new Set(getCronTimes(cluster, schedule)?.flat())) addToGroup(byMinute, minute, index)
  for (const [minute, indexes] of new Map([...byMinute].map(entry => [entry[1].join(), entry])).values()) {
    const together = indexes.flatMap(index => bySchedule[index]![1])
    const starts = listCollisions(cluster, together).find(isWanted)
    if (starts) return { minuteOfDay: minute % 1440, starts }
  }
  return undefined
}

const getDatacenter = ({ node }: RepairStart) => getNodeDatacenter(node)

/** Groups the repairs by their data: a keyspace, its tables, and with `-local` or `-dc`, a datacenter. */
function listCollisions(cluster: Cluster, together: readonly RepairStart[]): readonly (readonly RepairStart[])[] {
  const getScope = (start: RepairStart) => (start.command.datacenters ? getDatacenter(start) : undefined)
  const kinds = groupBy(together, start => [start.command.keyspace, start.command.tables, getScope(start)].join(' '))
  return [...kinds.values()].flatMap(([first]) => {
    const { keyspace: name, tables } = first!.command
    const scope = getScope(first!)
    const covering = together.filter(
      ({ command }, index) =>
        (command.keyspace ?? name) === name &&
        (command.tables.length === 0 || command.tables.some(table => tables.includes(table))) &&
        (scope === undefined ? !command.datacenters : getDatacenter(together[index]!) === scope),
    )
    const starts = [...groupBy(covering, ({ node }) => node).values()].map(([start]) => start!)
    const keyspaces = cluster.keyspaces.filter(keyspace => (name ? keyspace.name === name : !keyspace.isSystem))
    return (keyspaces.length > 0 ? keyspaces : [undefined])
      .map(keyspace => selectSharing(starts, describeReplicas(cluster, keyspace, scope)))
      .filter(sharing => sharing.length > 1)
  })
}

interface Replicas {
  readonly nodes: readonly Node[]
  readonly rf: number
}

/** A keyspace that no file defines has at least two replicas, or nobody would repair it. */
function describeReplicas(cluster: Cluster, keyspace: Keyspace | undefined, scope: string | undefined): Replicas {
  const datacenters = cluster.datacenters.filter(({ name }) => (scope ?? name) === name)
  const nodes = datacenters.flatMap(datacenter => datacenter.nodes)
  if (!keyspace) return { nodes, rf: 2 }
  if (keyspace.replication.kind === 'simple') return { nodes, rf: knownValue(keyspace.replication.rf)?.total ?? 0 }
  const factors = getReplicationFactors(keyspace)
  const getRf = ({ name }: { readonly name: string }): number => factors?.get(name)?.total ?? 0
  return { nodes: datacenters.filter(getRf).flatMap(datacenter => datacenter.nodes), rf: sumBy(datacenters, getRf) }
}

/** With one token each, nodes that are far apart share no replica. They must if too few nodes exist for that. */
function selectSharing(starts: readonly RepairStart[], { nodes, rf }: Replicas): readonly RepairStart[] {
  const holders = new Set(nodes)
  const holding = starts.filter(({ node }) => holders.has(node))
  const hasVnodes = holding.every(({ node }) => (knownValue(node.tokenCount) ?? 1) > 1)
  return rf > 1 && (hasVnodes || holding.length * rf > nodes.length) ? holding : []
}

export const listStartDatacenters = (starts: readonly RepairStart[]): readonly string[] =>
  unique(starts.flatMap(start => getDatacenter(start) ?? []))
