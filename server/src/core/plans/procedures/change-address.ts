/**
 * Procedure: moves a node to a new address. The node keeps its data, and the rest of the cluster still sees it as the
 * same node.
 */

import { groupBy } from '../../collections/group-by.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { mentionPlan } from '../../format/commands.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { createUnknownNameError } from '../../help/unknown-name.ts'
import { formatIpAddress, normalizeIpAddress, parseIpAddress } from '../../ip/ip-network.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { getNodeInterfaces } from '../../model/mesh/mesh-queries.ts'
import { getNodeFilePaths, type Node } from '../../model/node/node.ts'
import { findAddressLiterals } from '../../refactorings/address-literals.ts'
import { prepareAddressRename } from '../../refactorings/rename-address.ts'
import { knownValue } from '../../source/fact.ts'
import { isRendered } from '../../source/rendered-file.ts'
import { applyEdits, type TextEdit } from '../../source/text-edit.ts'
import { getReloadSeedsCommand, nodetoolCommands } from '../commands/operator-commands.ts'
import { validateNodesEditable } from '../edits/file-drafts.ts'
import type { FileTextByPath, PlanClusterState, PlanStep, PlanStepAction, Procedure } from '../procedure.ts'
import { createNodeOption } from '../requests/procedure-options.ts'
import { listNodeOutagePreconditions } from '../safety/step-outage.ts'
import { describeFailedStart, describeRepairAfterDowntime, stableRingPrecondition } from '../steps/cluster-checks.ts'
import { buildConfigRestartActions } from '../steps/rolling-restart.ts'
import { buildTunnelSyncActions, formatHosts, listRouteActions, requireWgQuick } from '../tunnels/sync-tunnels.ts'

interface AddressChange {
  readonly node: Node
  readonly from: string
  readonly to: string
  /** The WireGuard interface that has the address, if there is one. */
  readonly tunnel: MeshInterface | undefined
  /** The other interfaces whose files name the address. */
  readonly peers: readonly MeshInterface[]
}

export const changeAddressProcedure: Procedure = {
  name: 'change-address',
  summary: 'Change the IP address of a node',
  usage: '--node db3 --to 10.20.1.33',
  keywords: 'listen_address, broadcast_address, renumber, move',
  options: [
    createNodeOption('Select the node'),
    { key: 'to', prompt: 'Enter the new IP address', example: '10.20.1.33' },
  ],
  changedKeys: ['listen_address', 'broadcast_address'],
  isRunByOperator: true,
  describeOtherReading: (node, options) =>
    text`This plan is right only if node ${node} keeps its disk. For an empty machine, use ${mentionPlan('replace-node', options)}.`,
  plan({ node: name, to }, state) {
    const { nodes, mesh } = state.cluster
    const unsupported = requireWgQuick(mesh)
    if (unsupported) return unsupported
    if (name === undefined || to === undefined) return err('change-address needs --node NAME and --to ADDRESS.')

    const node = nodes.find(candidate => candidate.name === name)
    if (!node) return createUnknownNameError('node', name, nodes)
    const problem = validateNodesEditable(state, [node])
    if (problem !== undefined) return err(problem)

    const [from, address] = [knownValue(node.addresses.effectiveBroadcast), normalizeIpAddress(to)]
    if (address === undefined) return err(`${to} is not an IP address.`)
    if (from === undefined) return err(`Foretell cannot find the current address of node ${name} in your files.`)
    if (from === address) return err(`Node ${name} already has the address ${to}.`)

    const edits = computeAddressEdits(state, node, address)
    if (!edits.ok) return edits
    const editedPaths = new Set(edits.value.map(({ span }) => span.file.path))
    const tunnel = getNodeInterfaces(mesh, node).find(({ addresses }) =>
      addresses.some(entry => formatIpAddress(entry.address) === from),
    )
    const peers = (mesh?.interfaces ?? []).filter(iface => iface !== tunnel && editedPaths.has(iface.file.file.path))
    const change = { node, from, to: address, tunnel, peers }

    return ok({
      title: `Change the address of node ${name} to ${to}`,
      rationale: joinSentences(
        'The other nodes identify a node by its host ID, and learn its new address when it starts.',
        'The node keeps its data, so do not use replace_address.',
      ),
      steps: tunnel ? [createStopStep(change, tunnel), createStartStep(change, tunnel)] : [createRestartStep(change)],
    })
  },
}

/** Computes the edits that replace the node's current address everywhere. */
function computeAddressEdits(state: PlanClusterState, node: Node, to: string): Result<readonly TextEdit[]> {
  const fact = node.addresses.effectiveBroadcast
  const span = fact.kind === 'known' ? fact.span : undefined
  if (fact.kind === 'known' && span && isRendered(span.file)) return computeRenderedEdits(state, fact.value, to)
  // The value may start with a quotation mark.
  const renameTarget = span && prepareAddressRename(state.snapshot, span.file.path, span.start + 1)
  if (!renameTarget) return err(`Foretell cannot find the address of node ${node.name} in your files.`)
  return renameTarget.ok ? renameTarget.value.rename(to) : renameTarget
}

/** The editor's rename sees only workspace files. For a deployment, the address is replaced in what it renders. */
export function computeRenderedEdits(
  { snapshot, cluster }: PlanClusterState,
  from: string,
  to: string,
): Result<readonly TextEdit[]> {
  const { family } = parseIpAddress(from)!
  if (parseIpAddress(to)!.family !== family) return err(`The new address must also be an IPv${family} address.`)
  const owner = cluster.nodes.find(({ knownAddresses }) => knownAddresses.includes(to))
  if (owner) return err(`Node ${owner.name} already has the address ${to}.`)
  const paths = new Set([
    ...cluster.nodes.flatMap(node => [...getNodeFilePaths(node)]),
    ...(cluster.mesh?.interfaces ?? []).map(({ file }) => file.file.path),
  ])
  const literals = snapshot.renderedFiles.flatMap(parsed =>
    paths.has(parsed.file.path) ? findAddressLiterals(parsed, family) : [],
  )
  return ok(literals.filter(({ address }) => address === from).map(({ span }) => ({ span, newText: to })))
}

function draftAddress(state: PlanClusterState, { node: { name }, to }: AddressChange): FileTextByPath {
  const node = state.cluster.nodes.find(candidate => candidate.name === name)
  const edits = node && computeAddressEdits(state, node, to)
  if (!edits?.ok) return new Map()
  const editsByFile = groupBy(edits.value, ({ span }) => span.file)
  return new Map([...editsByFile].map(([file, fileEdits]) => [file.path, applyEdits(file, fileEdits)]))
}

const listPreconditions = (state: PlanClusterState, { node, to }: AddressChange) => [
  stableRingPrecondition,
  ...listNodeOutagePreconditions(state, node),
  { description: `You have added ${to} to every firewall rule, certificate and client that uses the old address.` },
]

const describeRingCheck = ({ from, to }: AddressChange) =>
  joinSentences(
    `On another node, ${code(nodetoolCommands.status)} must show`,
    `${to} as UN with the same host ID, and no longer list ${from}.`,
  )

const seedRisk = joinSentences(
  'A node may fail to start if its only seed is the old address.',
  'It then logs "Unable to gossip with any peers".',
)

const createRestartStep = (change: AddressChange): PlanStep => ({
  title: `Restart node ${change.node.name} with address ${change.to}`,
  guarantee: 'as before',
  preconditions: state => listPreconditions(state, change),
  edit: state => draftAddress(state, change),
  actions: state => [
    ...buildConfigRestartActions(state, [change.node], {
      instruction: `While the node is stopped, give its host the address ${change.to}.`,
      verify: describeRingCheck(change),
      failedStart: 'undo',
      undo: `Restore the previous files, and restart the node in the same way with address ${change.from}. Then reload any seed lists.`,
    }),
    ...buildTunnelSyncActions(change.peers, formatHosts(change.peers)),
    ...listFinalActions(state, change),
  ],
  outOfOrder: seedRisk,
})

/** The interface goes down before its file changes, so that its hooks remove what they added for the old address. */
function createStopStep(change: AddressChange, tunnel: MeshInterface): PlanStep {
  const { name } = change.node
  const device = quoteShellWord(tunnel.interfaceName)

  return {
    title: `Stop node ${name} and its WireGuard interface`,
    guarantee: 'as before',
    preconditions: state => [
      ...listPreconditions(state, change),
      { description: `You can reach host ${name} without using its tunnels.` },
    ],
    actions: () => [
      {
        kind: 'run',
        on: `node ${name}`,
        command: nodetoolCommands.drain,
        verify: '`nodetool netstats` must show "Mode: DRAINED".',
        undo: 'Restart Cassandra.',
      },
      { kind: 'do', instruction: `Stop Cassandra on node ${name}.` },
      {
        kind: 'run',
        on: `host ${name}`,
        command: `wg-quick down ${device}`,
        verify: `${code('wg show interfaces')} must no longer list ${device}.`,
        undo: `Run ${code(`wg-quick up ${device}`)}.`,
      },
    ],
    outOfOrder: joinSentences(
      'Reloading with `wg syncconf` does not change the address of an interface.',
      `The interface would keep ${change.from}, and Cassandra could not listen on ${change.to}.`,
    ),
  }
}

function createStartStep(change: AddressChange, tunnel: MeshInterface): PlanStep {
  const { node, from, to, peers } = change
  const device = quoteShellWord(tunnel.interfaceName)
  return {
    title: `Start node ${node.name} with address ${to}`,
    guarantee: 'as before',
    edit: state => draftAddress(state, change),
    actions: state => [
      ...buildTunnelSyncActions(peers, formatHosts(peers)),
      ...listRouteActions(change.peers, to),
      {
        kind: 'run',
        on: `host ${node.name}`,
        command: `wg-quick up ${device}`,
        verify: `On each of the other nodes, ${code(`ping -c 3 ${to}`)} must get replies.`,
        undo: `Run ${code(`wg-quick down ${device}`)}, restore the previous file, and bring the interface up again.`,
      },
      {
        kind: 'do',
        instruction: `Start Cassandra on node ${node.name}.`,
        restarts: [node.name],
        verify: describeRingCheck(change),
        retry: describeFailedStart(state, node.name, 'undo'),
        undo: `If the node has started, plan its change of address back to ${from}, and skip the rest of this Undo.`,
      },
      ...listFinalActions(state, change),
    ],
    outOfOrder: `A peer that has not reloaded its file drops the packets from ${to}. ${seedRisk}`,
  }
}

/** Running nodes keep the old seed list until they reload it, or before 4.0 until their next start. */
function listFinalActions(state: PlanClusterState, { node, to }: AddressChange): readonly PlanStepAction[] {
  const { nodes } = state.cluster
  const isSeed = nodes.some(({ seeds }) => knownValue(seeds)?.some(({ value }) => value.address === to))
  const command = isSeed ? getReloadSeedsCommand(node.version.series) : undefined
  const verify = `On the other nodes, ${code('nodetool getseeds')} must list ${to}.`
  return [
    ...(command === undefined ? [] : [{ kind: 'run', on: 'each node', command, verify } as const]),
    { kind: 'do', instruction: describeRepairAfterDowntime(state, node.name) },
  ]
}
