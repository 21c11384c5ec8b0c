/** A node that leaves a cluster which serves: it hands its data over, and only then its files and tunnels go. */

import { err, ok } from '../../control-flow/result.ts'
import { say } from '../../format/say.ts'
import { noneNamed } from '../../help/unknown-name.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { type Drafts, draftsOf, whyNotWritten } from '../file-drafts.ts'
import { copiesOf } from '../keyspace-maps.ts'
import { areSeeds, withoutNodeFiles, withoutSeeds, withoutTunnels } from '../leaving-nodes.ts'
import { nodetool } from '../operator-commands.ts'
import type { Action, Condition, ProcedureKind, Situation, Step } from '../procedure.ts'
import { takeUpSeeds } from '../seed-lists.ts'
import { syncTunnels } from '../sync-tunnels.ts'

export const decommission: ProcedureKind = {
  name: 'decommission',
  summary: 'take a live node out of the cluster',
  usage: '--node db3',
  plan({ node: name }, now) {
    if (name === undefined) return err('decommission needs --node NAME')
    const node = now.cluster.nodes.find(one => one.name === name)
    if (!node) return noneNamed('node', name, now.cluster.nodes)
    const problem = whyNotWritten(now, [node])
    if (problem !== undefined) return err(problem)
    return ok({
      title: `Take ${name} out of the cluster`,
      why: 'A node that is only switched off stays in the ring as down, its copies are missing, and levels go on counting them.',
      steps: [...(areSeeds(now, [node]) ? [leaveSeeds([node])] : []), handOver([node])],
    })
  },
}

const present = ({ cluster }: Situation, nodes: readonly Node[]) => {
  const names = new Set(nodes.map(({ name }) => name))
  return cluster.nodes.filter(({ name }) => names.has(name))
}

export const leaveSeeds = (nodes: readonly Node[]): Step => ({
  do: say`Take ${nodes} out of the lists of seeds`,
  promise: 'as before',
  edit(now) {
    const drafts = draftsOf(now)
    withoutSeeds(drafts, now, present(now, nodes))
    return drafts.texts
  },
  actions: takeUpSeeds,
  outOfOrder: 'A node that starts later asks seeds that are gone, and does not start where it finds no other.',
})

/** What else happens when a whole datacenter goes. */
interface Farewell {
  /**
   * The last node leaves although a keyspace has a copy on it, which nodetool refuses otherwise: others have it, too.
   */
  readonly isForced: boolean
  readonly edit: (drafts: Drafts, now: Situation) => void
  readonly actions: (after: Situation) => readonly Action[]
}

export const handOver = (nodes: readonly Node[], farewell?: Farewell): Step => ({
  do: say`Let ${nodes} hand over [its|their] data and leave`,
  promise: 'any one node',
  holds: now => [
    { says: 'every node is up, and none joins, leaves or moves', ask: nodetool.status },
    ...enoughNodesLeft(now.cluster, present(now, nodes)),
    { says: 'the disks of the others have room for what they take over', ask: nodetool.status },
  ],
  edit(now) {
    const drafts = draftsOf(now)
    withoutNodeFiles(drafts, now, present(now, nodes))
    withoutTunnels(drafts, now, new Set(nodes.map(({ name }) => name)))
    farewell?.edit(drafts, now)
    return drafts.texts
  },
  actions: after => [
    ...leaveCommands(nodes, farewell?.isForced === true),
    {
      kind: 'do',
      says: say`Only when nodetool status shows [it|them] no more, stop Cassandra on ${nodes} and remove the files.`,
    },
    ...syncTunnels(after.cluster.mesh?.ends ?? [], 'each host that is left'),
    ...(farewell?.actions(after) ?? []),
  ],
  outOfOrder: 'Files and tunnels that go first leave a node that runs, and cannot hand over its data.',
})

function leaveCommands(nodes: readonly Node[], isForced: boolean): readonly Action[] {
  const ordinary = isForced ? nodes.slice(0, -1) : nodes
  const last = isForced ? nodes.at(-1) : undefined
  const command = nodetool.decommission
  return [
    ...(ordinary.length > 0
      ? [{ kind: 'run' as const, on: say`${ordinary}${ordinary.length > 1 && ', one after another'}`, command }]
      : []),
    ...(last ? [{ kind: 'run' as const, on: `${last.name}, the last one`, command: `${command} --force` }] : []),
  ]
}

/** Each datacenter keeps at least as many nodes as a keyspace has copies there. */
function enoughNodesLeft({ datacenters, keyspaces }: Cluster, leaving: readonly Node[]): readonly Condition[] {
  const gone = new Set(leaving)
  return datacenters.flatMap(({ name, nodes }): readonly Condition[] => {
    const left = nodes.filter(node => !gone.has(node)).length
    if (left === nodes.length || left === 0) return []
    const most = Math.max(0, ...keyspaces.map(keyspace => copiesOf(keyspace)?.get(name) ?? 0))
    const says = `${name} keeps as many nodes as a keyspace has copies there: ${left} for ${most}`
    return [{ says, holds: left >= most }]
  })
}
