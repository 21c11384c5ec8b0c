/**
 * Procedure: adds hosts to the WireGuard mesh. It writes the file of each new host, then adds a [Peer] section for that
 * host to the file of every other host.
 */

import { err, ok } from '../../control-flow/result.ts'
import { joinSentences } from '../../format/message-template.ts'
import { describeReload } from '../../rules/shared/tunnel-reload.ts'
import { createPlanFileDrafts } from '../edits/file-drafts.ts'
import { validateNodeCopyable } from '../edits/new-node-files.ts'
import type { NewHost, PlanClusterState, PlanStep, Procedure } from '../procedure.ts'
import { ofJoining } from '../requests/claims.ts'
import { draftTypedTunnels, listTypedMeshChanges } from '../requests/typed-edit.ts'
import type { NewTunnels } from '../tunnels/new-tunnels.ts'
import { buildTunnelCommands, draftNewNodeTunnels, findFullMeshInterfaces } from '../tunnels/new-tunnels.ts'
import { findNetworkTool, reachCheck, requireWgQuick } from '../tunnels/sync-tunnels.ts'
import { listTunnelSteps } from '../tunnels/tunnel-steps.ts'

export const addSiteProcedure: Procedure = {
  name: 'add-site',
  summary: 'Add hosts that do not run Cassandra yet to the WireGuard mesh',
  usage: '--dc milan --new gw1=10.20.9.1,,203.0.113.9',
  keywords: 'VPN, peer, tunnel, gateway',
  options: [
    { key: 'dc', prompt: 'Enter the name of the site', example: 'milan' },
    { key: 'new', noun: 'host' },
  ],
  needsMesh: true,
  plan({ datacenter, hosts }, state) {
    if (datacenter === undefined || hosts.length === 0)
      return err('add-site needs --dc NAME, and --new NAME=ADDRESS,,ENDPOINT for each host.')
    const unsupported = requireWgQuick(state.cluster.mesh)
    if (unsupported) return unsupported
    const reference = findFullMeshInterfaces(state.cluster.mesh)?.[0]?.node
    if (!reference)
      return err(
        joinSentences(
          'add-site needs a full WireGuard mesh, in which every host has a tunnel to every other host.',
          'Otherwise, the files do not show which tunnels a new host needs.',
        ),
      )
    const problem = validateNodeCopyable(state, reference, hosts)
    if (problem !== undefined) return err(problem)
    const newHosts = hosts.map(host => ({ ...host, datacenter, rack: '', bootstraps: true }))
    return ok({
      title: `Add site ${datacenter} to the WireGuard mesh`,
      rationale: 'A tunnel comes up when both ends list each other as peers. This plan keeps the existing tunnels up.',
      steps: [createTunnelStep(state, `site ${datacenter}`, { hosts: newHosts, reference, areNodes: false })],
    })
  },
}

/**
 * Creates the step that connects new hosts to all other hosts. If the mesh has gateways, the operator has to write the
 * files.
 */
export function createTunnelStep(start: PlanClusterState, subject: string, tunnels: NewTunnels): PlanStep {
  const { cluster } = start
  const step = {
    title: `Set up tunnels to ${subject}`,
    guarantee: 'as before',
    // One edit may add both the tunnels and the nodes. Other rules check reachability.
    isCombinable: true,
    outOfOrder: 'If a node can reach only some of the other nodes, the rest will see it as down.',
  } as const

  // The user may have typed the tunnels of only some hosts, which a full mesh completes.
  const typed = listTypedMeshChanges(start).filter(change => ofJoining(tunnels.hosts)(change, undefined))
  // The file of a host that no other one lists, such as a copy, is only a beginning.
  const isTyped = ({ name }: NewHost) =>
    typed.some(
      ({ hostChanges, edits }) =>
        edits.length > 0 && hostChanges.some(({ after }) => (after?.node ?? after?.host)?.name === name),
    )
  if (typed.length > 0 && (!findFullMeshInterfaces(cluster.mesh) || tunnels.hosts.every(isTyped)))
    return {
      ...step,
      edit(state) {
        const drafts = createPlanFileDrafts(state)
        draftTypedTunnels(drafts, state, typed)
        return drafts.contents
      },
      actions: () => listTunnelSteps(typed, tunnels.areNodes).flatMap(({ actions }) => actions),
    }

  if (!findFullMeshInterfaces(cluster.mesh))
    return {
      ...step,
      actions: () => [
        {
          kind: 'do',
          instruction: joinSentences(
            ...(findNetworkTool(cluster.mesh)
              ? ['Configure the new tunnels yourself.', 'Foretell generates tunnel configuration only for wg-quick.']
              : [
                  'Configure the new tunnels yourself, to match your gateways.',
                  'Foretell generates tunnel configuration only for a full mesh.',
                  'Each new host needs permanent routes to the other sites, and they need routes back to it.',
                  'Enable each new tunnel at boot. A reload of an existing one adds no routes.',
                  describeReload(cluster.mesh?.interfaces ?? []),
                ]),
          ),
          verify: reachCheck,
        },
      ],
    }

  return {
    ...step,
    edit(state) {
      const drafts = createPlanFileDrafts(state)
      draftNewNodeTunnels(drafts, state, tunnels)
      return drafts.contents
    },
    actions: state => (tunnels.hosts.length === 0 ? [] : buildTunnelCommands(state, tunnels)),
  }
}
