/**
 * Procedure: moves a node to a new address. The node keeps its data, and the rest of the cluster still sees it as the
 * same node.
 */

import { err, ok, type Result } from '../../control-flow/result.ts'
import { prepareAddressRename } from '../../editor/rename/address.ts'
import { joinSentences } from '../../format/message-template.ts'
import { createUnknownNameError } from '../../help/unknown-name.ts'
import { knownValue } from '../../source/fact.ts'
import { applyEdits, type TextEdit } from '../../source/text-edit.ts'
import { createPlanFileDrafts, validateNodesEditable } from '../file-drafts.ts'
import { getReloadSeedsCommand, nodetoolCommands } from '../operator-commands.ts'
import type { PlanClusterState, PlanStep, PlanStepAction, Procedure } from '../procedure.ts'
import { buildRestartActions } from '../rolling-restart.ts'
import { buildOutagePrecondition, listRecoveryActions } from '../step-outage.ts'
import { buildTunnelSyncActions } from '../sync-tunnels.ts'

export const changeAddressProcedure: Procedure = {
  name: 'change-address',
  summary: 'Change the IP address of a node',
  usage: '--node db3 --to 10.20.1.33',
  plan({ node: name, to }, state) {
    const { nodes } = state.cluster
    if (name === undefined || to === undefined) return err('change-address needs --node NAME and --to ADDRESS.')
    const node = nodes.find(candidate => candidate.name === name)
    if (!node) return createUnknownNameError('node', name, nodes)
    const problem = validateNodesEditable(state, [node])
    if (problem !== undefined) return err(problem)
    if (knownValue(node.addresses.effectiveBroadcast) === to) return err(`Node ${name} already has the address ${to}.`)
    const edits = computeAddressEdits(state, name, to)
    if (!edits.ok) return edits
    return ok({
      title: `Change the address of node ${name} to ${to}`,
      rationale: joinSentences(
        'The other nodes identify a node by its host ID, and learn its new address when it starts.',
        'A node that starts during the change relies on its seeds to find the cluster.',
      ),
      steps: [createMoveStep(name, to)],
    })
  },
}

/** Edits that replace the node's current address everywhere. */
function computeAddressEdits(state: PlanClusterState, name: string, to: string): Result<readonly TextEdit[]> {
  const node = state.cluster.nodes.find(candidate => candidate.name === name)
  const span = node?.addresses.effectiveBroadcast.kind === 'known' ? node.addresses.effectiveBroadcast.span : undefined
  const renameTarget = span && prepareAddressRename(state.snapshot, span.file.path, span.start)
  if (!renameTarget) return err(`The files do not state the address of node ${name}.`)
  return renameTarget.ok ? renameTarget.value.rename(to) : renameTarget
}

const createMoveStep = (name: string, to: string): PlanStep => ({
  title: `Restart node ${name} with address ${to}`,
  guarantee: 'as before',
  preconditions: state => [
    { description: 'Every node is up (UN).', verifyWith: nodetoolCommands.status },
    buildOutagePrecondition(state, `node ${name}`, [`node:${name}`]),
  ],
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    const edits = computeAddressEdits(state, name, to)
    if (edits.ok)
      for (const file of new Set(edits.value.map(({ span }) => span.file)))
        drafts.write(file.path, applyEdits(file, edits.value))
    return drafts.contents
  },
  actions: state => [
    ...buildTunnelSyncActions(state.cluster.mesh?.interfaces ?? [], 'each host, while the node is stopped'),
    ...buildRestartActions(
      state,
      state.cluster.nodes.filter(node => node.name === name),
    ),
    ...listSeedReloadActions(state),
    ...listRecoveryActions(state, [`node:${name}`]),
  ],
  outOfOrder: joinSentences(
    'A node may fail to start if its only seed is the old address.',
    'It then logs "Unable to gossip with any peers".',
  ),
})

/**
 * Lists the actions that reload the seed list. Other nodes use the old list until they reload it, or before 4.0 until
 * they restart.
 */
function listSeedReloadActions({ cluster: { nodes, name } }: PlanClusterState): readonly PlanStepAction[] {
  const command = getReloadSeedsCommand(nodes[0]!.version.series)
  return command === undefined ? [] : [{ kind: 'run', on: `each node of cluster ${name}`, command }]
}
