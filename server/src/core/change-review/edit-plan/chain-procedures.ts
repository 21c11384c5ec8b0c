/** Finds the procedures that make an edit, and plans each from the state in which the one before it ends. */

import { unique } from '../../collections/lists.ts'
import type { Surface } from '../../format/text.ts'
import { allProcedures } from '../../plans/all-procedures.ts'
import type { CandidateProcedure } from '../../plans/candidate-procedures.ts'
import { listPlannableProcedures } from '../../plans/edit-candidates.ts'
import { generatePlan } from '../../plans/generate-plan.ts'
import type { PlanError } from '../../plans/plan-error.ts'
import type { PlanClusterState } from '../../plans/procedure.ts'
import unfilledValuesRule from '../../rules/wireguard/unfilled-values.ts'
import { type ComparedPlan, compareWithSteps, type Edit } from './compare-steps.ts'
import {
  compareStates,
  type Difference,
  findComparedCluster,
  isLeftToOperator,
  needsOnlyRestart,
  needsStep,
} from './differences.ts'

export interface ChainedPart extends ComparedPlan {
  readonly candidate: CandidateProcedure
}

export interface Chain {
  readonly parts: readonly ChainedPart[]
  /** The edits for which the last part restarts the nodes. */
  readonly restarted: readonly Difference[]
  /** Why procedures that the edit suggests have no plan. */
  readonly refusals: readonly PlanError[]
}

/** Each procedure may rely on those before it. */
const safeOrder: readonly string[] = [
  // Every other procedure needs all nodes up.
  ...['replace-node', 'remove-node'],
  // A new node copies the settings of the others, and streams only from nodes of its own version.
  ...['change-snitch', 'upgrade', 'change-mtu', 'rotate-key', 'change-address', 'internode-encryption'],
  ...['client-encryption', 'change-client-port', 'login'],
  // Nodes come before their replicas, and replicas go before their nodes.
  ...[
    'change-strategy',
    'add-site',
    'add-datacenter',
    'add-node',
    'change-factor',
    'remove-datacenter',
    'decommission',
  ],
  // A seed must have joined.
  'change-seeds',
]

export function chainProcedures(edit: Edit, start: PlanClusterState, surface: Surface): Chain {
  const parts: ChainedPart[] = []
  const planned = new Set<string>()
  let refusals: PlanError[] = []
  const getState = () => parts.at(-1)?.plan.steps.at(-1)?.after ?? start
  const hasPlannedPlaceholders = !start.snapshot.faults.standing.some(({ rule }) => rule === unfilledValuesRule.id)

  const generate = (candidate: CandidateProcedure): ChainedPart | undefined => {
    const procedure = allProcedures.find(({ name }) => name === candidate.name)!
    const plan = generatePlan(procedure, candidate.request, { ...getState(), hasPlannedPlaceholders }, surface)
    if (plan.ok) return { ...compareWithSteps(plan.value, edit), candidate }
    refusals.push(plan.error)
    return undefined
  }
  // An edit without an effect of its own can still be a step: without `state: new`, a datacenter counts as rebuilt.
  const listOpenIds = () => listOpenEdits(edit, parts).flatMap(other => (needsOnlyRestart(other) ? [] : other.id))

  // One procedure can make another possible or needed, as when a new strategy has one RF for all datacenters.
  for (let count = -1; count < parts.length && listOpenIds().length > 0; ) {
    count = parts.length
    refusals = []

    for (const candidate of listCandidates(getState(), edit)) {
      const [open, key] = [new Set(listOpenIds()), JSON.stringify(candidate)]
      const part = open.size > 0 && !planned.has(key) && generate(candidate)
      if (!part) continue
      planned.add(key)

      // An earlier procedure may have made the same edit, as a decommission does with the seed lists.
      if ([...part.matched, ...(count === 0 ? part.unmatched : [])].some(({ id }) => open.has(id))) parts.push(part)
    }
  }

  // A restart would also deploy the edits that no procedure covers, and would seem to be their plan.
  if (parts.length === 0 && edit.differences.some(needsProcedure)) return { parts, restarted: [], refusals }

  const restarted = listOpenEdits(edit, parts).filter(other => needsOnlyRestart(other) && !isLeftToOperator(other))
  const editedNodes = unique(restarted.map(({ unit }) => unit.name))
  const restart = restarted.length > 0 && generate({ name: 'rolling-restart', request: { hosts: [], editedNodes } })
  return restart ? { parts: [...parts, restart], restarted, refusals } : { parts, restarted: [], refusals }
}

const needsProcedure = (difference: Difference): boolean => needsStep(difference) && !needsOnlyRestart(difference)

function listCandidates({ snapshot }: PlanClusterState, { edited, cluster }: Edit): readonly CandidateProcedure[] {
  const change = findComparedCluster(compareStates(snapshot, edited), cluster)
  const getRank = ({ name }: CandidateProcedure) => safeOrder.indexOf(name)
  return (change ? listPlannableProcedures(change) : []).toSorted((a, b) => getRank(a) - getRank(b))
}

/** Lists the edits that no step makes. */
export function listOpenEdits({ differences }: Edit, parts: readonly ComparedPlan[]): readonly Difference[] {
  const matched = new Set(parts.flatMap(part => part.matched.map(({ id }) => id)))
  return differences.filter(({ id }) => !matched.has(id))
}
