/**
 * Procedure: adds nodes to a datacenter that has data. The nodes bootstrap one at a time, and each streams the token
 * ranges that it takes over.
 */

import { err, ok } from '../../control-flow/result.ts'
import { msg } from '../../format/message-template.ts'
import { formatUnknownName } from '../../help/unknown-name.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { createFileDrafts } from '../file-drafts.ts'
import { type NewNode, validateReferenceNode, writeNodeFiles } from '../new-node-files.ts'
import { nodetool } from '../operator-commands.ts'
import type { Precondition, Procedure, Step } from '../procedure.ts'
import { createTunnelStep } from './add-site.ts'

export const addNode: Procedure = {
  name: 'add-node',
  summary: 'add nodes to a datacenter that has data',
  usage: '--dc amsterdam --new db7=10.20.1.14,r1,198.51.100.14',
  plan({ datacenter, hosts }, state) {
    const { datacenters, nodes, mesh } = state.cluster
    const names = datacenters.map(({ name }) => name as string)
    const name = datacenter ?? (names.length === 1 ? names[0] : undefined)
    if (name === undefined || hosts.length === 0)
      return err('add-node needs --dc NAME, and --new NAME=ADDRESS,RACK for each node')
    const existing = datacenters.find(candidate => candidate.name === name)
    const reference = existing?.nodes[0]
    if (!existing || !reference) return err(formatUnknownName('datacenter', name, names))
    const withoutRack = hosts.find(({ rack }) => rack === undefined)
    if (withoutRack) return err(`--new ${withoutRack.name}=${withoutRack.address},RACK: its rack decides what it holds`)
    const newHosts = hosts.filter(host => !nodes.some(node => node.name === host.name))
    const problem = validateReferenceNode(state, reference)
    if (problem !== undefined) return err(problem)
    const joining = newHosts.map(host => ({ ...host, datacenter: name, rack: host.rack!, bootstraps: true }))
    return ok({
      title: msg`Add ${hosts} to ${name}`,
      rationale: 'A node that joins copies the ranges that become its own. Two at once may take them from each other.',
      steps: [
        ...(mesh ? [createTunnelStep(state, msg`${hosts}`, { hosts: joining, reference })] : []),
        ...joining.map(host => createJoinStep(host, reference.name)),
        createCleanupStep(name),
      ],
    })
  },
}

const createJoinStep = (host: NewNode, referenceName: string): Step => ({
  title: `Let ${host.name} join`,
  guarantee: 'any one node',
  isCombinable: true,
  preconditions: ({ cluster }) => [
    { description: 'every node is up, and none joins, leaves or moves', verifyWith: nodetool.status },
    { description: `${host.name} reaches every other host` },
    checkRackBalance(cluster, host),
  ],
  edit(state) {
    const drafts = createFileDrafts(state)
    const reference = state.cluster.nodes.find(({ name }) => name === referenceName)
    const exists = state.cluster.nodes.some(({ name }) => name === host.name)
    if (reference && !exists) writeNodeFiles(drafts, state, reference, host)
    return drafts.contents
  },
  actions: () => [
    {
      kind: 'do',
      instruction: `Start Cassandra on ${host.name}, with empty folders, and wait until nodetool status shows it as UN.`,
    },
    { kind: 'run', on: `${host.name}, to see what it still copies`, command: nodetool.netstats },
  ],
  outOfOrder: 'While another node joins, this one is refused: Other bootstrapping/leaving/moving nodes detected.',
})

/** Checks that the racks stay balanced. Each rack holds one replica, so the nodes of a smaller rack store more data. */
function checkRackBalance({ datacenters }: Cluster, { datacenter, rack }: NewNode): Precondition {
  const racks = datacenters.find(({ name }) => name === datacenter)?.racks ?? []
  const sizes = new Map(racks.map(({ name, nodes }) => [name as string, nodes.length]))
  const newSize = (sizes.get(rack) ?? 0) + 1
  const otherSizes = [...sizes].flatMap(([name, size]) => (name === rack ? [] : [size]))
  const isBalanced = otherSizes.every(size => Math.abs(size - newSize) <= 1) && sizes.has(rack)
  return {
    description: `the racks of ${datacenter} stay even: ${newSize} in ${rack}, ${otherSizes.join(', ') || 'none'} in the others`,
    isMet: isBalanced,
  }
}

const createCleanupStep = (datacenter: string): Step => ({
  title: 'Free what the others no longer own',
  guarantee: 'as before',
  actions: () => [
    { kind: 'run', on: `each node of ${datacenter} that was there, one after another`, command: nodetool.cleanup },
  ],
  outOfOrder:
    'Until then the disks keep what moved; done while a node joins, it may remove what that one still copies.',
})
