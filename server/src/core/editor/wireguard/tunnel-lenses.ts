/**
 * The lenses about lost tunnels. A [Peer] has one only if requests need its tunnel, and one on [Interface] sums up the
 * others. A click shows the failure on the map.
 */

import { lazy, memoizeByKey } from '../../cache/memoize.ts'
import type { Task } from '../../control-flow/task.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { formatHostPair } from '../../model/mesh/mesh-queries.ts'
import { summarizeCluster } from '../../reports/failure/cluster-summaries.ts'
import { selectScenarios } from '../../reports/scenarios/select-scenarios.ts'
import { addDownNodes } from '../../simulation/assessment/down-node-impact.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { parseFailure } from '../../simulation/scenario/failure-targets.ts'
import { addKindDoubts, assessFailure, countsForVerdict } from '../../simulation/verdict/assess-failure.ts'
import { markAssumedNodes } from '../../simulation/wording/assumed-node-messages.ts'
import type { Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CodeLens } from '../editor-types.ts'

/** Each tunnel takes a simulation before the lenses can be listed. */
const maxSimulatedPeers = 40

interface TunnelEffect {
  readonly text: string
  readonly isOk: boolean
  /** Requests fail that work with the tunnel. */
  readonly breaksRequests: boolean
}

interface Tunnel {
  readonly span: Span
  readonly name: string
  readonly target: string
  readonly getEffect: () => TunnelEffect | undefined
}

export function createTunnelLenses(snapshot: Snapshot, cluster: Cluster, iface: MeshInterface): readonly CodeLens[] {
  const isSimulated = iface.peers.length <= maxSimulatedPeers
  const tunnels = iface.peers.flatMap(({ remote, reverse, section }): Tunnel | [] => {
    if (!remote || !reverse || remote.host === iface.host) return []
    const target = `tunnel:${formatHostPair(iface, remote)}`
    const getEffect = lazy(() => (isSimulated ? findEffect(snapshot, cluster, target) : undefined))
    return { span: section.header, name: `the tunnel to ${remote.host.name}`, target, getEffect }
  })
  if (tunnels.length === 0) return []

  const toCommand = ({ target }: Tunnel) =>
    ({ name: 'foretell.simulate', arguments: [{ lose: [target], cluster: cluster.name }] }) as const
  const createPeerLens = (tunnel: Tunnel): CodeLens => ({
    span: tunnel.span,
    *isShown() {
      yield* simulate([tunnel])
      return tunnel.getEffect()?.breaksRequests === true
    },
    get title() {
      return describeLoss(tunnel)
    },
    command: toCommand(tunnel),
  })

  // The summary must hold for all of its tunnels, so it speaks of one with a doubt or a condition if there is any.
  const listOthers = lazy(() => {
    const rank = ({ getEffect }: Tunnel): number => Number(getEffect()?.isOk === true)
    const countLetters = ({ getEffect }: Tunnel): number => getEffect()?.text.length ?? 0
    return tunnels
      .filter(({ getEffect }) => !getEffect()?.breaksRequests)
      .sort((a, b) => rank(a) - rank(b) || countLetters(b) - countLetters(a))
  })
  const summary: CodeLens = {
    span: iface.span,
    *isShown() {
      yield* simulate(tunnels)
      return listOthers().length > 0
    },
    get title() {
      return summarizeLosses(listOthers(), tunnels.length)
    },
    get command() {
      return toCommand(listOthers()[0] ?? tunnels[0]!)
    },
  }
  return [summary, ...(isSimulated ? tunnels.map(createPeerLens) : [])]
}

function* simulate(tunnels: readonly Tunnel[]): Task<void> {
  for (const { name, getEffect } of tunnels) {
    yield `simulating the loss of ${name}`
    getEffect()
  }
}

const describeLoss = ({ name, getEffect }: Tunnel): string => `Without ${name}: ${getEffect()?.text}`

function summarizeLosses(tunnels: readonly Tunnel[], total: number): string {
  const text = tunnels[0]?.getEffect()?.text
  if (text === undefined) return 'Simulate outage of a tunnel…'
  if (tunnels.length === 1 || tunnels.some(({ getEffect }) => getEffect()?.text !== text))
    return describeLoss(tunnels[0]!)
  return `Without one of ${tunnels.length < total ? `the ${tunnels.length} unmarked` : `its ${total}`} tunnels: ${text}`
}

/** The peers of a file share one scenario. */
const selectOnce = memoizeByKey((snapshot: Snapshot, cluster: string) => selectScenarios(snapshot, { cluster }))

/** Returns undefined if the tunnel cannot be simulated, or only for a keyspace that the user does not have. */
function findEffect(snapshot: Snapshot, { name }: Cluster, target: string): TunnelEffect | undefined {
  const selected = selectOnce(snapshot, name)
  const [subject] = selected.ok ? selected.value : []
  if (!subject || subject.scenario.assumedKeyspaces.size > 0) return undefined

  const { scenario } = subject
  const { named, unknownTargets } = parseFailure([target], getClusterAnalysisInput(scenario.cluster))
  if (unknownTargets.length > 0) return undefined

  const failure = addDownNodes(scenario, named.failure)
  const assessment = assessFailure(addKindDoubts(subject, ['tunnel'], failure), failure)
  const { text, status } = summarizeCluster({ subject, assessment, targets: [target] })
  return {
    text: text + markAssumedNodes(scenario.cluster),
    isOk: status === 'OK',
    breaksRequests: assessment.results
      .filter(countsForVerdict)
      .some(({ result, chronic }) => result === 'fails' && chronic !== 'same'),
  }
}
