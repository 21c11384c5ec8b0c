/** Nodes that join a datacenter with data: one after another, each copying what will be its own. */

import { err, ok } from '../../control-flow/result.ts'
import { say } from '../../format/say.ts'
import { unknownNameText } from '../../help/unknown-name.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { draftsOf } from '../file-drafts.ts'
import { type NewNode, whyNotCopied, writeNodeFiles } from '../new-host-files.ts'
import { nodetool } from '../operator-commands.ts'
import type { Condition, ProcedureKind, Step } from '../procedure.ts'
import { openTunnels } from './add-site.ts'

export const addNode: ProcedureKind = {
  name: 'add-node',
  summary: 'add nodes to a datacenter that has data',
  usage: '--dc amsterdam --new db7=10.20.1.14,r1,198.51.100.14',
  plan({ datacenter, hosts }, now) {
    const { datacenters, nodes, mesh } = now.cluster
    const names = datacenters.map(({ name }) => name as string)
    const name = datacenter ?? (names.length === 1 ? names[0] : undefined)
    if (name === undefined || hosts.length === 0)
      return err('add-node needs --dc NAME, and --new NAME=ADDRESS,RACK for each node')
    const there = datacenters.find(each => each.name === name)
    const like = there?.nodes[0]
    if (!there || !like) return err(unknownNameText('datacenter', name, names))
    const rackless = hosts.find(({ rack }) => rack === undefined)
    if (rackless) return err(`--new ${rackless.name}=${rackless.address},RACK: its rack decides what it holds`)
    const coming = hosts.filter(host => !nodes.some(node => node.name === host.name))
    const problem = whyNotCopied(now, like)
    if (problem !== undefined) return err(problem)
    const joining = coming.map(host => ({ ...host, datacenter: name, rack: host.rack!, bootstraps: true }))
    return ok({
      title: say`Add ${hosts} to ${name}`,
      why: 'A node that joins copies the ranges that become its own. Two at once may take them from each other.',
      steps: [
        ...(mesh ? [openTunnels(now, say`${hosts}`, { hosts: joining, like })] : []),
        ...joining.map(host => join(host, like.name)),
        cleanUp(name),
      ],
    })
  },
}

const join = (host: NewNode, likeName: string): Step => ({
  do: `Let ${host.name} join`,
  promise: 'any one node',
  isPart: true,
  holds: ({ cluster }) => [
    { says: 'every node is up, and none joins, leaves or moves', ask: nodetool.status },
    { says: `${host.name} reaches every other host` },
    evenRacks(cluster, host),
  ],
  edit(now) {
    const drafts = draftsOf(now)
    const like = now.cluster.nodes.find(({ name }) => name === likeName)
    const isThere = now.cluster.nodes.some(({ name }) => name === host.name)
    if (like && !isThere) writeNodeFiles(drafts, now, like, host)
    return drafts.texts
  },
  actions: () => [
    {
      kind: 'do',
      says: `Start Cassandra on ${host.name}, with empty folders, and wait until nodetool status shows it as UN.`,
    },
    { kind: 'run', on: `${host.name}, to see what it still copies`, command: nodetool.netstats },
  ],
  outOfOrder: 'While another node joins, this one is refused: Other bootstrapping/leaving/moving nodes detected.',
})

/** Racks hold a copy each: the nodes of a smaller one hold more. */
function evenRacks({ datacenters }: Cluster, { datacenter, rack }: NewNode): Condition {
  const racks = datacenters.find(({ name }) => name === datacenter)?.racks ?? []
  const sizes = new Map(racks.map(({ name, nodes }) => [name as string, nodes.length]))
  const own = (sizes.get(rack) ?? 0) + 1
  const others = [...sizes].flatMap(([name, size]) => (name === rack ? [] : [size]))
  const isEven = others.every(size => Math.abs(size - own) <= 1) && sizes.has(rack)
  return {
    says: `the racks of ${datacenter} stay even: ${own} in ${rack}, ${others.join(', ') || 'none'} in the others`,
    holds: isEven,
  }
}

const cleanUp = (datacenter: string): Step => ({
  do: 'Free what the others no longer own',
  promise: 'as before',
  actions: () => [
    { kind: 'run', on: `each node of ${datacenter} that was there, one after another`, command: nodetool.cleanup },
  ],
  outOfOrder:
    'Until then the disks keep what moved; done while a node joins, it may remove what that one still copies.',
})
