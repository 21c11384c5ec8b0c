/** `foretell resilience`, its restart batches, and the hover's table against sets of losses that are all tried. */
import type { hovered, resilient } from './ask-product.ts'
import { type Question, requestText } from './compare-simulation.ts'
import type { DescribedKeyspace, LossUnit, Operation, Request } from './described-cluster.ts'
import type { Difference } from './difference.ts'
import { goneWith, type ModelledCluster, outcomeOf } from './model-failure.ts'
import { requestsOf } from './model-requests.ts'
import { isBroken, type ModelFatal, smallestFatal } from './model-resilience.ts'

type Resilience = Exclude<ReturnType<typeof resilient>, string>
type Fatal = Resilience['rows'][number]['smallestFatal']['nodes']

const unitKeys = {
  node: 'nodes',
  rack: 'racks',
  datacenter: 'datacenters',
  tunnel: 'tunnels',
  gateway: 'gateways',
} as const
const units = Object.keys(unitKeys) as LossUnit[]

const isTransient = (keyspace: DescribedKeyspace) => Object.values(keyspace.options).some(text => text.includes('/'))

/** One keyspace and one client datacenter of each workspace: every set is tried, and that takes its time. */
export function compareResilience(
  { cluster, models }: Question,
  told: ReturnType<typeof resilient>,
  operation: Operation,
): readonly Difference[] {
  if (typeof told === 'string') return [{ kind: 'resilience: refused', detail: told }]
  const keyspace = cluster.keyspaces[0]!
  const clientDatacenter = models[0]!.units.datacenter.at(-1)!
  const found: Difference[] = []
  for (const request of requestsOf(operation, clientDatacenter)) {
    if (isTransient(keyspace) && (request.level.endsWith('SERIAL') || operation !== 'read')) continue
    const row = told.rows.find(
      each =>
        each.keyspace === keyspace.name &&
        each.operation === operation &&
        each.level === request.level &&
        each.commitLevel === request.commitLevel &&
        each.clientDatacenter === clientDatacenter,
    )
    const about = `${requestText(request)} of ${keyspace.name}`
    if (!row) {
      found.push({ kind: `resilience ${operation}: no row`, detail: about })
      continue
    }
    const isLeftToChance = outcomeOf(models[0]!, keyspace, request, goneWith(models[0]!, [])).isLeftToChance
    if (isLeftToChance && row.smallestFatal.nodes.size !== null)
      found.push({ kind: `resilience ${operation}: told what is left to chance`, detail: about })
    for (const unit of units) {
      const fatal = row.smallestFatal[unitKeys[unit]]
      for (const model of cluster.tokensWritten ? models : models.slice(0, 3)) {
        const wrong = fatalDiffers(fatal, smallestFatal(model, keyspace, request, unit), cluster.tokensWritten)
        if (!wrong) continue
        found.push({
          kind: `resilience ${operation} ${unit}s: ${wrong}${cluster.tokensWritten ? '' : ' (unknown tokens)'}`,
          detail: `${about}: told ${JSON.stringify(fatal)}, model ${fatalText(smallestFatal(model, keyspace, request, unit))}`,
        })
        break
      }
    }
  }
  return found
}

const fatalText = ({ size, sets, triedBelow }: ModelFatal) =>
  size === undefined
    ? `nothing below ${triedBelow}`
    : `size ${size}, ${sets.length} sets: ${JSON.stringify(sets.slice(0, 10))}`

function fatalDiffers(fatal: Fatal, truth: ModelFatal, tokensKnown: boolean): string | undefined {
  const atLeast = 'atLeast' in fatal && typeof fatal.atLeast === 'number' ? fatal.atLeast : undefined
  if (fatal.size === null && fatal.basis !== 'exact') {
    if (atLeast !== undefined && truth.size !== undefined && truth.size < atLeast) return 'told atLeast, less breaks it'
    return undefined
  }
  // Some rings are broken by so many, none by fewer.
  if (fatal.size !== null && fatal.basis !== 'exact')
    return truth.size !== undefined && truth.size < fatal.size ? 'less breaks it' : undefined
  if (fatal.size === null) return truth.size === undefined ? undefined : 'told that nothing breaks it'
  if (truth.size === undefined) return fatal.size < truth.triedBelow ? 'told a size, none breaks it' : undefined
  if (fatal.size !== truth.size) return fatal.size > truth.size ? 'size too large' : 'size too small'
  if (!tokensKnown) return undefined
  if (fatal.count !== null && fatal.count !== truth.sets.length) return 'count'
  const names = (set: readonly string[]) => [...set].sort().join(' ')
  const real = new Set(truth.sets.map(names))
  if (!fatal.sets.every(set => real.has(names(set)))) return 'a set that breaks nothing'
  // Where many tunnels add up, their number is told, and neither how many sets there are nor which.
  if (fatal.count === null && fatal.sets.length === 0) return undefined
  return fatal.sets.length === Math.min(10, truth.sets.length) ? undefined : 'number of sets shown'
}

/** What clients do, as declared; else LOCAL_QUORUM and QUORUM from everywhere. */
function levelsInUse(
  { cluster, units }: ModelledCluster,
  { name }: DescribedKeyspace,
): readonly Pick<Request, 'level' | 'clientDatacenter'>[] {
  const declared = cluster.workloads.filter(({ keyspace }) => keyspace === name)
  if (declared.length > 0)
    return declared.flatMap(({ level, clients }) => clients.map(clientDatacenter => ({ level, clientDatacenter })))
  return units.datacenter.flatMap(clientDatacenter =>
    (['LOCAL_QUORUM', 'QUORUM'] as const).map(level => ({ level, clientDatacenter })),
  )
}

/** Reads and writes that neither nothing nor any single node breaks: no batch may. */
function sparedRequests(model: ModelledCluster): readonly { keyspace: DescribedKeyspace; request: Request }[] {
  const { cluster, units } = model
  const works = (keyspace: DescribedKeyspace, request: Request, nodes: readonly string[]) =>
    outcomeOf(model, keyspace, request, { hosts: new Set(nodes), tunnels: new Set() }).verdict === 'survives'
  return cluster.keyspaces.flatMap(keyspace =>
    levelsInUse(model, keyspace).flatMap(use => {
      const both = (['read', 'write'] as const).map(operation => ({ operation, ...use }))
      const isSpared = [[], ...units.node.map(name => [name])].every(nodes =>
        both.every(request => works(keyspace, request, nodes)),
      )
      return isSpared ? both.map(request => ({ keyspace, request })) : []
    }),
  )
}

export function compareBatches(
  { cluster, models }: Question,
  told: ReturnType<typeof resilient>,
): readonly Difference[] {
  if (typeof told === 'string') return []
  const batches = told.restartBatches
  const all = batches.flat().sort().join()
  if (all !== [...models[0]!.units.node].sort().join())
    return [{ kind: 'restart batches: not every node once', detail: JSON.stringify(batches) }]
  const tokens = cluster.tokensWritten ? '' : ' (unknown tokens)'
  for (const model of models)
    for (const { keyspace, request } of sparedRequests(model))
      for (const batch of batches) {
        const gone = { hosts: new Set(batch), tunnels: new Set<string>() }
        const { verdict } = outcomeOf(model, keyspace, request, gone)
        if (verdict !== 'survives')
          return [
            {
              kind: `restart batches: one interrupts what any single node does not${tokens}`,
              detail: `${batch.join(' ')}: ${requestText(request)} of ${keyspace.name} ${verdict}`,
            },
          ]
      }
  return []
}

/** The table says "survives" where any one node, rack, other datacenter may be lost. */
export function compareHover(
  { cluster, models }: Question,
  told: ReturnType<typeof hovered>,
  keyspace: DescribedKeyspace,
): readonly Difference[] {
  if (typeof told === 'string') return [{ kind: 'hover: no table', detail: `${keyspace.name}: ${told}` }]
  if (isTransient(keyspace)) return []
  const found: Difference[] = []
  for (const row of told)
    for (const unit of units) {
      const said = row[unit]
      if (said === 'unknown' || said === undefined) continue
      const clients = row.clientDatacenter === null ? models[0]!.units.datacenter : [row.clientDatacenter]
      const breaks = (model: ModelledCluster) =>
        clients.some(clientDatacenter =>
          [
            [],
            ...model.units[unit]
              .filter(name => unit !== 'datacenter' || name !== clientDatacenter)
              .map(name => [{ unit, name }]),
          ].some(lost =>
            isBroken(model, keyspace, { operation: 'read', level: row.level, clientDatacenter }, goneWith(model, lost)),
          ),
        )
      const wrong = said === 'survives' ? models.some(breaks) : cluster.tokensWritten && !models.some(breaks)
      if (wrong)
        found.push({
          kind: `hover: told ${said} without 1 ${unit}`,
          detail: `${row.level} of ${keyspace.name} from ${row.clientDatacenter ?? 'anywhere'}`,
        })
    }
  return found
}
