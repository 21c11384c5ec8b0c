/** Lets a question take down a seed or a WireGuard host that may be a node. It stands for an assumed node. */

import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { nameAssumedNodes } from '../../model/cluster/complete-cluster.ts'
import { listPossibleMembers } from '../../model/cluster/possible-members.ts'
import { listStandaloneMeshes } from '../../model/mesh/standalone-meshes.ts'
import { parseReplicationOption } from '../../project-config/replication-text.ts'
import { findMeshTarget } from '../../simulation/mesh/mesh-failure.ts'
import { completeForRequest } from '../../simulation/scenario/prepare-cluster.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import { prepareAssessment } from '../../simulation/verdict/assess-failure.ts'
import type { Doubt } from '../../simulation/verdict/doubts.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { addSavedErrors } from '../diagnosis/saved-errors.ts'
import { type ScenarioRequest, type SelectedScenario, toScenarioOptions } from './select-scenarios.ts'

interface LostMembers {
  readonly selected: readonly SelectedScenario[]
  /** The targets, with `node:NAME` for each such host. */
  readonly lose: readonly string[]
}

export function addLostMembers(
  snapshot: Snapshot,
  request: ScenarioRequest,
  { selected, lose }: LostMembers,
): LostMembers {
  if (lose.length === 0) return { selected, lose }

  const meshes = listStandaloneMeshes(snapshot)
  const toName = (text: string): string => text.replace(/^(?:host|node|gateway):/, '')
  const isTaken = (name: string): boolean =>
    selected.some(({ original, scenario }) =>
      [...original.nodes, ...scenario.cluster.datacenters].some(other => other.name === name),
    )

  const parsed = request.replication === undefined ? undefined : parseReplicationOption(request.replication)
  const requested = parsed?.ok ? parsed.value : undefined

  const targets = new Map<string, string>()
  const named = selected.map(subject => {
    const possible = listPossibleMembers(subject.original, meshes)
    const members = lose.flatMap(text => {
      const member =
        !isTaken(toName(text)) && possible.find(({ name, addresses }) => [name, ...addresses].includes(toName(text)))
      if (member) targets.set(text, `node:${member.name}`)
      return member || []
    })
    if (members.length === 0) return subject

    const cluster = nameAssumedNodes(
      completeForRequest(subject.original, requested),
      unique(members.map(({ name }) => name)),
      lose.map(toName),
    )
    const assessed = prepareAssessment(buildScenario(cluster, toScenarioOptions(request)), subject.selection, snapshot)

    // A lost WireGuard host may also relay for other nodes. The assumed nodes have no routes to show that, so it
    // becomes a doubt.
    const routes = [
      ...members.flatMap(({ name, mayRelay }) => (mayRelay ? name : [])),
      ...lose.filter(text => !targets.has(text) && meshes.some(mesh => findMeshTarget(mesh, text))),
    ]
    const doubts: readonly Doubt[] =
      routes.length > 0
        ? [{ reason: 'assumed-network', assumption: msg`Other nodes may need ${routes} to reach each other.` }]
        : []
    const own = { ...assessed, original: subject.original, doubts: [...assessed.doubts, ...doubts] }
    return request.allUp ? own : addSavedErrors(own, snapshot, subject.original)
  })

  return { selected: named, lose: lose.map(text => targets.get(text) ?? text) }
}
