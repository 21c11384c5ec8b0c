/**
 * Procedure: adds hosts to the WireGuard mesh. It writes the file of each new host, then adds a [Peer] section for that
 * host to the file of every other host.
 */
import { err, ok } from '../../control-flow/result.ts'
import type { Node } from '../../model/node/node.ts'
import { createFileDrafts } from '../file-drafts.ts'
import { type NewNode, validateReferenceNode } from '../new-node-files.ts'
import { buildTunnelCommands, findFullMeshInterfaces, writeTunnels } from '../new-tunnels.ts'
import type { ClusterState, Procedure, Step } from '../procedure.ts'

export const addSite: Procedure = {
  name: 'add-site',
  summary: 'add hosts to the mesh that run no Cassandra yet',
  usage: '--dc milan --new gw1=10.20.9.1,,203.0.113.9',
  plan({ datacenter, hosts }, state) {
    if (datacenter === undefined || hosts.length === 0)
      return err('add-site needs --dc NAME and its hosts: --new NAME=ADDRESS,,ENDPOINT for each')
    const reference = findFullMeshInterfaces(state.cluster.mesh)?.[0]?.node
    if (!reference)
      return err('not every host here has a tunnel to every other: which ones a new host needs, no file tells')
    const problem = validateReferenceNode(state, reference)
    if (problem !== undefined) return err(problem)
    const newHosts = hosts.map(host => ({ ...host, datacenter, rack: '', bootstraps: true }))
    return ok({
      title: `Add ${datacenter} to the mesh`,
      rationale: 'A tunnel comes up when both ends know each other; those that are there go on meanwhile.',
      steps: [createTunnelStep(state, datacenter, { hosts: newHosts, reference })],
    })
  },
}

interface TunnelParameters {
  readonly hosts: readonly NewNode[]
  readonly reference: Node
}

/**
 * Creates the step that connects new hosts to all other hosts. If the mesh has gateways, the operator has to write the
 * files.
 */
export function createTunnelStep(
  { cluster }: ClusterState,
  subject: string,
  { hosts, reference }: TunnelParameters,
): Step {
  const step = {
    title: `Open tunnels to ${subject}`,
    guarantee: 'as before',
    // One edit may add both the tunnels and the nodes. Other rules check reachability.
    isCombinable: true,
    outOfOrder: 'A node that reaches some of the others only is up for these and down for the rest.',
  } as const
  if (!findFullMeshInterfaces(cluster.mesh))
    return {
      ...step,
      actions: () => [
        {
          kind: 'do',
          instruction:
            'Not every host has a tunnel to every other here: write the new ones as your gateways need them.',
        },
      ],
    }
  return {
    ...step,
    edit(state) {
      const drafts = createFileDrafts(state)
      writeTunnels(drafts, state, reference, hosts)
      return drafts.contents
    },
    actions: state => (hosts.length === 0 ? [] : buildTunnelCommands(state, reference, hosts)),
  }
}
