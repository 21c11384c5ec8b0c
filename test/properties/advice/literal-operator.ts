/**
 * An operator who does what a text says and nothing else, on a model of which replicas hold a write. The model counts
 * the holders in each datacenter, and shares no code with Foretell's.
 */
import { applyRemedy, type ClusterSpec, listWorkloads } from '../../unit/remedies/cluster-spec.ts'
import type { Advice } from './drawn-clusters.ts'

/** By datacenter. SimpleStrategy has the one entry `ring`. */
type Counts = Readonly<Record<string, number>>

interface Ring {
  readonly factors: Counts
  readonly replicas: Counts
}

interface Request {
  readonly level: string
  readonly client: string
}

/** The words for each kind of condition. */
export const conditionPatterns = {
  nodes: /Make sure that [^.]* at least (\d) nodes/,
  repairFirst: /Before the change, run `nodetool repair -full[^`]*` on every node/,
  stepsOfOne: /by 1 at a time/,
  oneDatacenter: /one datacenter (at a time|before)/,
  repairAfter: /[Aa]fter (the change|each step), (run `nodetool repair -full[^`]*`|repeat that repair) on every node/,
  rebuild: /nodetool rebuild -ks shop -- (\w+)/,
  clientsOff: /keep clients off/,
  switchedReads: /Switch reads(?: from ([A-Z_, and]+))? to ([A-Z_]+) first|Stop all reads/,
  assumedReads: /[Rr]ead at (LOCAL_QUORUM|a quorum)/,
}

const sum = (counts: Counts): number => Object.values(counts).reduce((a, b) => a + b, 0)
const toQuorum = (rf: number): number => Math.floor(rf / 2) + 1
const mapCounts = (counts: Counts, update: (count: number, name: string) => number): Counts =>
  Object.fromEntries(Object.entries(counts).map(([name, count]) => [name, update(count, name)]))

const listSubsets = (limits: Counts): readonly Counts[] =>
  Object.entries(limits).reduce<readonly Counts[]>(
    (partial, [name, limit]) =>
      partial.flatMap(counts => Array.from({ length: limit + 1 }, (_, count) => ({ ...counts, [name]: count }))),
    [{}],
  )

function buildRing(nodes: Counts, replication: ClusterSpec['replication']): Ring {
  const factors = typeof replication === 'number' ? { ring: replication } : replication
  return { factors, replicas: mapCounts(factors, (rf, name) => Math.min(rf, nodes[name] ?? sum(nodes))) }
}

/** Lists the smallest sets of replicas that can answer a request. */
function listAnswers({ factors, replicas }: Ring, { level, client }: Request): readonly Counts[] {
  const local = 'ring' in factors ? 'ring' : client
  const total = sum(factors)
  const needed = { ONE: 1, LOCAL_ONE: 1, TWO: 2, QUORUM: toQuorum(total), ALL: total }[level]
  return listSubsets(replicas).filter(
    set =>
      sum(set) === (needed ?? toQuorum(factors[local] ?? 0)) && (!level.startsWith('LOCAL') || set[local] === sum(set)),
  )
}

const canMiss = (ring: Ring, read: Request, holders: Counts): boolean =>
  listAnswers(ring, read).some(set =>
    Object.entries(set).every(([name, count]) => count <= ring.replicas[name]! - (holders[name] ?? 0)),
  )

/** Lists where the holders of a write may be after an ALTER. A new strategy is only sure to keep one old replica. */
function moveHolders(holders: Counts, before: Ring, after: Ring, spec: ClusterSpec): readonly Counts[] {
  if (!('ring' in before.factors) || 'ring' in after.factors)
    return [
      mapCounts(holders, (count, name) => count - Math.max(0, before.replicas[name]! - (after.replicas[name] ?? 0))),
    ]

  const [racks, ...others] = Object.values(spec.nodes)
  const isSameWalk = others.length === 0 && [1, racks!.length].includes(new Set(racks).size)
  const [oldCount, newCount] = [sum(before.replicas), sum(after.replicas)]
  const overlap = oldCount + newCount - Object.values(spec.nodes).flat().length
  const kept = isSameWalk ? Math.min(oldCount, newCount) : Math.max(1, overlap)
  return listSubsets(after.replicas).filter(set => sum(set) === Math.max(0, sum(holders) - (oldCount - kept)))
}

/** Lists the ALTER statements. The operator takes the largest steps that the text allows. */
function listStatements(from: ClusterSpec['replication'], to: Counts, text: string): readonly Counts[] {
  if (typeof from === 'number') return [to]
  const pending = Object.keys(to).filter(name => to[name] !== from[name])
  if (pending.length === 0) return []

  const names = conditionPatterns.oneDatacenter.test(text) ? pending.slice(0, 1) : pending
  const takesStep = (name: string) => conditionPatterns.stepsOfOne.test(text) && from[name]! < to[name]!
  const next = {
    ...from,
    ...Object.fromEntries(names.map(name => [name, takesStep(name) ? from[name]! + 1 : to[name]!])),
  }
  return [next, ...listStatements(next, to, text)]
}

/** Without workloads, clients write at LOCAL_QUORUM, and read at the drivers' default unless the text says otherwise. */
function listRequests(spec: ClusterSpec, kind: 'read' | 'write', text: string): readonly Request[] {
  const declared = listWorkloads(spec).flatMap(entry => entry.clients.map(client => ({ level: entry[kind], client })))
  if (declared.length > 0) return declared

  const isTold = conditionPatterns.assumedReads.test(text) || conditionPatterns.switchedReads.test(text)
  const clients = Object.keys(typeof spec.replication === 'number' ? spec.nodes : spec.replication)
  return clients.map(client => ({ level: kind === 'write' || isTold ? 'LOCAL_QUORUM' : 'LOCAL_ONE', client }))
}

function switchRead(read: Request, text: string): readonly Request[] {
  const [sentence, from, to] = conditionPatterns.switchedReads.exec(text) ?? []
  if (sentence === undefined || (from && !from.split(/, | and /).includes(read.level))) return [read]
  return to ? [{ ...read, level: to }] : []
}

/** Carries out advice that changes the replication of `shop`, and lists what goes wrong. */
export function carryOut(spec: ClusterSpec, { text, change }: Advice): readonly string[] {
  const says = (kind: keyof typeof conditionPatterns): boolean => conditionPatterns[kind].test(text)
  const target = applyRemedy(spec, change)
  const start = buildRing(
    mapCounts(Object(spec.nodes), (_, name) => spec.nodes[name]!.length),
    spec.replication,
  )

  // The new levels come first only if the text names them first.
  const hasLevelsFirst = /^(To [^,:]+[,:] (1\. )?)?use /i.test(text)
  const [oldReads, writes] = [listRequests(spec, 'read', text), listRequests(spec, 'write', text)]
  const reads = hasLevelsFirst ? listRequests({ ...target, replication: spec.replication }, 'read', text) : oldReads

  // Each kind of write is followed with the reads that were sure to see it. Old data is on every replica.
  const isLocalOnSimple = ({ level }: Request) =>
    'ring' in start.factors && level.startsWith('LOCAL') && Object.keys(spec.nodes).length > 1
  const worked = (request: Request): boolean => listAnswers(start, request).length > 0
  // With RF 3 on two nodes, a quorum read meets every write, but only by the accident that the remedy ends.
  const designed = { ...start, replicas: start.factors }
  const isSure = (read: Request, write: Request): boolean =>
    worked(read) && !isLocalOnSimple(read) && listAnswers(designed, write).every(set => !canMiss(designed, read, set))
  const admitsStaleReads = /[Rr]eads in another datacenter may/.test(text)
  const recent = writes
    .filter(write => !isLocalOnSimple(write))
    .flatMap(write => {
      const isSeen = oldReads.map((read, i) => isSure(read, write) && (!admitsStaleReads || isSure(reads[i]!, write)))
      return listAnswers(start, write).map(holders => ({ holders, isOld: false, isSeen }))
    })
  let tracked = [{ holders: start.replicas, isOld: true, isSeen: oldReads.map(() => true) }, ...recent]

  // New nodes stream their ranges, and become further replicas where the RF was above the number of nodes.
  const wanted = Number(conditionPatterns.nodes.exec(text)?.[1] ?? 0)
  const nodes = mapCounts(Object(target.nodes), (_, name) => Math.max(target.nodes[name]!.length, wanted))
  let ring = buildRing(nodes, spec.replication)
  const fill = (isFilled: (name: string, holders: Counts) => boolean): void => {
    tracked = tracked.map(({ holders, ...rest }) => ({
      ...rest,
      holders: mapCounts(ring.replicas, (count, name) => (isFilled(name, holders) ? count : (holders[name] ?? 0))),
    }))
  }
  fill((name, holders) => holders[name] === start.replicas[name])
  const repair = (): void => fill((_, holders) => sum(holders) > 0)
  if (says('repairFirst')) repair()

  const problems: string[] = []
  const check = (moment: string, listUsed: (read: Request) => readonly Request[], movers: readonly Request[]): void => {
    for (const { holders, isOld, isSeen } of tracked) {
      const used = [...reads.flatMap((read, index) => (isSeen[index] ? listUsed(read) : [])), ...(isOld ? movers : [])]
      for (const { level, client } of used.filter(read => canMiss(ring, read, holders)))
        problems.push(`${moment}: ${level} in ${client} misses ${isOld ? 'old data' : 'a write'}`)
    }
    const requests = [
      ...reads.filter((_, index) => worked(oldReads[index]!)).flatMap(listUsed),
      ...writes.filter(worked),
    ]
    for (const { level, client } of requests.filter(request => listAnswers(ring, request).length === 0))
      problems.push(`${moment}: ${level} in ${client} is unavailable`)
  }

  // Clients start to use a datacenter as soon as it has replicas, unless the text keeps them off.
  const listMovers = (): readonly Request[] =>
    Object.keys(ring.factors)
      .filter(name => !(name in start.factors) && !('ring' in start.factors))
      .map(client => ({ level: 'LOCAL_QUORUM', client }))

  for (const factors of listStatements(spec.replication, change.replication!, text)) {
    const before = ring
    ring = buildRing(nodes, factors)
    tracked = tracked.flatMap(entry =>
      moveHolders(entry.holders, before, ring, target).map(holders => ({ ...entry, holders })),
    )
    check(JSON.stringify(factors), read => switchRead(read, text), says('clientsOff') ? [] : listMovers())

    const source = conditionPatterns.rebuild.exec(text)?.[1]
    if (source) fill((name, holders) => !(name in before.factors) && holders[source] === ring.replicas[source])
    if (says('repairAfter')) repair()
  }

  check('afterward', read => [read], listMovers())
  return [...new Set(problems)]
}
