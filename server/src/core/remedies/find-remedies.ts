/** Searches for the smallest changes that reach a goal, by trying candidates on a copy of the model. */
import { isIrregular } from '../analysis/failure/gossip-views.ts'
import { noFailure } from '../analysis/network/reachability.ts'
import { isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { getRingReplication } from '../model/keyspace/workload.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { candidateListers, type Move, type SearchTarget } from './candidates.ts'
import { describeRemedy, explainWhyNoRfWorks, fallsToOneReplica, isWeakening, type Remedy } from './describe-remedy.ts'
import type { Goal } from './goals.ts'
import { applyChange, type RemedyChange } from './remedy-change.ts'
import { checkSideEffects } from './side-effects.ts'

export interface RemedySearch {
  /** At most three, the recommended one first. */
  readonly remedies: readonly Remedy[]
  /** A sentence that says why no RF reaches the goal, if none does. */
  readonly obstacle?: string
}

/** The kinds of remedies, cheapest first. Each has its moves in the order in which the user makes them. */
const remedyKinds: readonly (readonly Move[])[] = [
  ['raise'],
  ['levels'],
  ['failover'],
  ['lower'],
  ['nodes'],
  ['racks'],
  ['datacenter'],
  ['raise', 'failover'],
  ['levels', 'failover'],
  ['raise', 'levels'],
  ['datacenter', 'failover'],
  ['nodes', 'levels'],
  ['racks', 'levels'],
  ['raise', 'levels', 'failover'],
]

const maxRemedies = 3

const needsMachines = (moves: readonly Move[]): boolean =>
  moves.some(move => move === 'nodes' || move === 'racks' || move === 'datacenter')

interface FoundRemedy {
  readonly moves: readonly Move[]
  readonly remedy: Remedy
}

export function findRemedies(goal: Goal): RemedySearch {
  if (goal.workloads.length === 0 || !getRingReplication(goal.keyspace)) return { remedies: [] }
  const found: FoundRemedy[] = []
  const reaching = new Set<string>()
  const mayHelpRoles = (moves: readonly Move[]): boolean => needsMachines(moves) || moves.includes('failover')
  for (const moves of goal.lacksRoles?.() ? remedyKinds.filter(mayHelpRoles) : remedyKinds) {
    if (!moves.every(move => goal.moves.includes(move)) || found.some(other => makesNeedless(other, moves))) continue
    const keepsQuorum = found.some(({ remedy }) => remedy.isLastResort)
    const remedy = findSmallest(goal, moves, keepsQuorum, () => reaching.add(moves.join()))
    if (remedy) found.push({ moves, remedy })
  }
  const rank = ({ isWeakening, isLastResort }: Remedy): number => Number(isWeakening) + Number(isLastResort)
  const remedies = found.map(({ remedy }) => remedy).sort((a, b) => rank(a) - rank(b))
  const isRfUseless = goal.kinds.length > 0 && !reaching.has('raise') && !reaching.has('lower')
  const obstacle = isRfUseless && explainWhyNoRfWorks(goal, reaching.has('nodes'))
  return { remedies: remedies.slice(0, remedies[0]?.isWeakening ? 1 : maxRemedies), ...(obstacle && { obstacle }) }
}

/** Nobody buys machines, drops replicas or combines changes for what a cheaper remedy achieves without a loss. */
function makesNeedless({ moves: made, remedy }: FoundRemedy, moves: readonly Move[]): boolean {
  if (made.every(move => moves.includes(move))) return !remedy.isLastResort
  const isDear = moves.length > 1 || needsMachines(moves) || moves[0] === 'lower'
  return isDear && !remedy.isWeakening && !made.includes('levels')
}

function findSmallest(
  goal: Goal,
  moves: readonly Move[],
  keepsQuorum: boolean,
  onReached: () => void,
): Remedy | undefined {
  let budget = getBudget(goal, moves)
  const local =
    moves.length > 1 ? [] : goal.requests.filter(({ level, failover }) => isLocalLevel(level) && failover.length === 0)
  for (const change of listCandidates({ ...goal, mustChange: local.map(({ client }) => client) }, moves, {})) {
    const weakens = isWeakening(goal, change)
    if ((weakens && !goal.mayWeaken) || (keepsQuorum && fallsToOneReplica(goal, change))) continue
    if (budget-- === 0) break
    const changed = applyChange(goal, change)
    if (!goal.isReached(changed)) continue
    onReached()
    if (moves.length > 1 && reachesWithClientsAlone(goal, change)) continue
    // More replicas or nodes can uncover the next weakest point. An edit or a loss of replicas must not create one.
    const isStrict = weakens || moves.includes('levels') || !(change.replication ?? change.addNodes)
    const findings = checkSideEffects(goal, change, changed, isStrict)
    if (findings) return describeRemedy(goal, change, findings)
  }
  return undefined
}

/** Where the change of the clients was rejected by itself, more replicas must not be added just to get it accepted. */
function reachesWithClientsAlone(goal: Goal, { replication, addNodes, ...rest }: RemedyChange): boolean {
  return (replication ?? addNodes) !== undefined && goal.isReached(applyChange(goal, rest))
}

/** The number of candidates to try. Each takes time in proportion to the cluster, and much more with a new ring. */
function getBudget({ keyspace }: Goal, moves: readonly Move[]): number {
  const { length } = keyspace.cluster!.nodes
  // A new node would need all routes of a mesh to be computed again, and where most nodes differ that takes seconds.
  if (needsMachines(moves) && isIrregular(getClusterAnalysisInput(keyspace.cluster!).simulated, noFailure)) return 0
  if (needsMachines(moves)) return Math.max(4, Math.min(60, Math.floor(600 / length)))
  return moves.length === 1 ? Math.max(40, Math.floor(50_000 / length)) : Math.min(100, Math.ceil(6000 / length))
}

function* listCandidates(
  target: SearchTarget,
  [move, ...rest]: readonly Move[],
  base: RemedyChange,
): Generator<RemedyChange> {
  if (!move) return yield base
  for (const change of candidateListers[move](target, base)) yield* listCandidates(target, rest, { ...base, ...change })
}
