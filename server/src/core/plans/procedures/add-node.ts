/**
 * Procedure: adds nodes to a datacenter that has data. The nodes bootstrap one at a time, and each streams the token
 * ranges that it takes over.
 */

import { err, ok } from '../../control-flow/result.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatUnknownName } from '../../help/unknown-name.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { createPlanFileDrafts } from '../file-drafts.ts'
import { draftNewNodeFiles, type NewNode, validateNodeCopyable } from '../new-node-files.ts'
import { nodetoolCommands } from '../operator-commands.ts'
import type { PlanPrecondition, PlanStep, Procedure } from '../procedure.ts'
import { createTunnelStep } from './add-site.ts'

export const addNodeProcedure: Procedure = {
  name: 'add-node',
  summary: 'Add nodes to an existing datacenter',
  usage: '--dc amsterdam --new db7=10.20.1.14,r1,198.51.100.14',
  plan({ datacenter, hosts }, state) {
    const { datacenters, nodes, mesh } = state.cluster
    const names = datacenters.map(({ name }) => name as string)
    const name = datacenter ?? (names.length === 1 ? names[0] : undefined)
    if (name === undefined || hosts.length === 0)
      return err('add-node needs --dc NAME, and --new NAME=ADDRESS,RACK for each node.')
    const existing = datacenters.find(candidate => candidate.name === name)
    const reference = existing?.nodes[0]
    if (!existing || !reference) return err(formatUnknownName('datacenter', name, names))
    const withoutRack = hosts.find(({ rack }) => rack === undefined)
    if (withoutRack)
      return err(
        joinSentences(
          `Node ${withoutRack.name} needs a rack, which determines the data that it stores.`,
          `Use --new ${withoutRack.name}=${withoutRack.address},RACK.`,
        ),
      )
    const newHosts = hosts.filter(host => !nodes.some(node => node.name === host.name))
    const problem = validateNodeCopyable(state, reference)
    if (problem !== undefined) return err(problem)
    const joining = newHosts.map(host => ({ ...host, datacenter: name, rack: host.rack!, bootstraps: true }))
    return ok({
      title: msg`Add [node|nodes] ${hosts} to datacenter ${name}`,
      rationale: joinSentences(
        'A bootstrapping node streams the token ranges that it takes over.',
        'Nodes join one at a time, because two at once may take ranges from each other.',
      ),
      steps: [
        ...(mesh ? [createTunnelStep(state, msg`[node|nodes] ${hosts}`, { hosts: joining, reference })] : []),
        ...joining.map(host => createJoinStep(host, reference.name)),
        createCleanupStep(name),
      ],
    })
  },
}

const createJoinStep = (host: NewNode, referenceName: string): PlanStep => ({
  title: `Bootstrap node ${host.name}`,
  guarantee: 'any one node',
  isCombinable: true,
  preconditions: ({ cluster }) => [
    {
      description: 'Every node is up, and no node is joining, leaving or moving.',
      verifyWith: nodetoolCommands.status,
    },
    { description: `Node ${host.name} can reach every other host.` },
    checkRackBalance(cluster, host),
  ],
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    const reference = state.cluster.nodes.find(({ name }) => name === referenceName)
    const exists = state.cluster.nodes.some(({ name }) => name === host.name)
    if (reference && !exists) draftNewNodeFiles(drafts, state, reference, host)
    return drafts.contents
  },
  actions: () => [
    {
      kind: 'do',
      instruction: joinSentences(
        `Start Cassandra on node ${host.name} with empty data directories.`,
        'Wait until `nodetool status` shows the node as UN.',
      ),
    },
    { kind: 'run', on: `node ${host.name}, to follow the streaming`, command: nodetoolCommands.netstats },
  ],
  outOfOrder: joinSentences(
    'Before 6.0, this node will not start while another node is joining.',
    'It logs "Other bootstrapping/leaving/moving nodes detected".',
  ),
})

/** Checks that the racks stay balanced. Each rack holds one replica, so the nodes of a smaller rack store more data. */
function checkRackBalance({ datacenters }: Cluster, { datacenter, rack }: NewNode): PlanPrecondition {
  const racks = datacenters.find(({ name }) => name === datacenter)?.racks ?? []
  const sizes = new Map(racks.map(({ name, nodes }) => [name as string, nodes.length]))
  const newSize = (sizes.get(rack) ?? 0) + 1
  const otherSizes = [...sizes].flatMap(([name, size]) => (name === rack ? [] : [size]))
  const isBalanced = otherSizes.every(size => Math.abs(size - newSize) <= 1) && sizes.has(rack)
  return {
    description: joinSentences(
      `The racks of datacenter ${datacenter} should stay balanced.`,
      msg`Rack ${rack} will have ${newSize} [node|nodes] (other racks: ${otherSizes.join(', ') || 'none'}).`,
    ),
    isMet: isBalanced,
  }
}

const createCleanupStep = (datacenter: string): PlanStep => ({
  title: 'Clean up the existing nodes',
  guarantee: 'as before',
  actions: () => [
    {
      kind: 'run',
      on: `each previously existing node of datacenter ${datacenter}, one at a time`,
      command: nodetoolCommands.cleanup,
    },
  ],
  outOfOrder: joinSentences(
    'Without a cleanup, the moved data still uses disk space on the old nodes.',
    'If a node is still joining, a cleanup may remove data that is being streamed to it.',
  ),
})
