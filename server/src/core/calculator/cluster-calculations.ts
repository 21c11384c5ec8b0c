/** Calculations on a whole cluster: load after a loss, answers that are stale, clocks that differ, cycles of repair. */

import * as z from 'zod/mini'
import { clusterShape, type RingNode } from '../analysis/ring/cluster-shape.ts'
import { ringOf } from '../analysis/ring/token-ring.ts'
import { dataAfterRemoval, readLoad } from '../analysis/time/load-after-loss.ts'
import { cycleSeconds, repairMargin, validationRate } from '../analysis/time/repair-cycle.ts'
import { misorderedWrites, staleReadChance, withinVersions } from '../analysis/time/staleness.ts'
import { defaultGcGraceSeconds } from '../catalog/cql-replication.ts'
import { sayTold } from '../format/told-number.ts'
import {
  type Answer,
  amount,
  atLeastOne,
  calculation,
  level,
  numberByDatacenter,
  positive,
  ReleaseDefaults,
  release,
  type Step,
  settings,
  truth,
  word,
} from './calculation.ts'

const token = z.string('a decimal token').check(z.refine(isDecimal, 'a decimal token, as text'))

/** No longer than the tokens of any partitioner. */
function isDecimal(text: string): boolean {
  const digits = text.startsWith('-') ? text.slice(1) : text
  return digits.length > 0 && digits.length < 40 && [...digits].every(sign => sign >= '0' && sign <= '9')
}

export const load = calculation(
  () => ({
    nodes: z.array(
      z.object({ name: word, dc: word, rack: word, tokens: z.array(token, 'a list of tokens') }, 'a node'),
      'a list of nodes',
    ),
    replication: numberByDatacenter,
    lost: z._default(z.array(word, 'a list of nodes'), []),
    clientDatacenter: word,
    level,
  }),
  inputs => {
    const nodes = inputs.nodes.map(
      ({ name, dc, rack, tokens }): RingNode => ({
        name,
        datacenter: dc,
        rack,
        tokens: tokens.map(BigInt),
        tokenCount: tokens.length,
      }),
    )
    const ring = ringOf(clusterShape(nodes))
    const factors = new Map(Object.entries(inputs.replication).map(([name, all]) => [name, { all, transient: 0 }]))
    const replication = { kind: 'networkTopology', factors } as const
    const lost = new Set(nodes.flatMap(({ name }, index) => (inputs.lost.includes(name) ? [index] : [])))
    const asked = { level: inputs.level, from: inputs.clientDatacenter }
    const before = readLoad(ring, replication, { ...asked, lost: new Set() })!
    const after = readLoad(ring, replication, { ...asked, lost })!
    const data = dataAfterRemoval(ring, replication, lost)!
    const left = nodes.flatMap(({ name }, index) => (lost.has(index) ? [] : [{ name, index }]))
    const byNode = (was: Float64Array, is: Float64Array): Answer =>
      Object.fromEntries(left.map(({ name, index }) => [name, { before: was[index]!, after: is[index]! }]))
    const here = nodes.flatMap(({ datacenter }, index) => (datacenter === inputs.clientDatacenter ? [index] : []))
    const coordinators = (count: number) => (count > 0 ? 1 / count : null)
    return {
      answers: {
        served: after.served,
        reads: byNode(before.reads, after.reads),
        dataIfRemoved: byNode(data.before, data.after),
        coordinators: {
          before: coordinators(here.length),
          after: coordinators(here.filter(index => !lost.has(index)).length),
        },
      },
      steps: left.flatMap(({ name, index }): Step[] => {
        const [was, is] = [before.reads[index]!, after.reads[index]!]
        if (was === 0) return []
        const growth = is / was - 1
        const amount = sayTold({ value: Math.abs(growth), unit: 'share', relation: 'about' })
        const says = `${amount} ${growth < 0 ? 'fewer' : 'more'} reads`
        return [{ what: name, says: Math.abs(growth) < 0.005 ? 'as many reads as before' : says }]
      }),
      assuming: ['reads spread evenly over the live replicas that the level may use'],
    }
  },
)

export const staleness = calculation(
  () => ({
    n: atLeastOne,
    r: atLeastOne,
    w: atLeastOne,
    versions: z._default(z.union([atLeastOne, z.array(atLeastOne)], 'numbers of versions'), [1, 2, 5]),
    roundTripMs: z.optional(amount),
  }),
  ({ n, r, w, versions, roundTripMs }) => {
    const quorum = { replicas: n, read: Math.min(r, n), written: Math.min(w, n) }
    const pStale = staleReadChance(quorum)
    const asked = typeof versions === 'number' ? [versions] : versions
    const steps: Step[] = [
      {
        what: 'misses the latest',
        says:
          pStale === 0
            ? 'never: every read meets the latest write'
            : `${sayTold({ value: pStale, unit: 'share', relation: 'about' })} of reads, until the other replicas have it`,
      },
    ]
    if (roundTripMs) {
      const half = sayTold({ value: roundTripMs / 2, unit: 'ms', relation: 'atLeast' })
      steps.push({ what: 'seen elsewhere', says: `after ${half}: half a round trip; no upper bound is known` })
    }
    return {
      answers: {
        pStale,
        withinK: Object.fromEntries(asked.map(k => [String(k), withinVersions(quorum, k)])),
        remoteVisibleNotBeforeMs: roundTripMs === undefined ? null : roundTripMs / 2,
      },
      steps,
      assuming: [],
    }
  },
)

export const skew = calculation(
  () => ({ skewMs: amount, conflictingWritesPerS: z.optional(amount) }),
  ({ skewMs, conflictingWritesPerS }) => {
    const atRisk = conflictingWritesPerS === undefined ? null : misorderedWrites(skewMs, conflictingWritesPerS)
    const steps: Step[] = [
      { what: 'window', says: `exactly ${skewMs} ms: two writes of a cell that are closer may end in the wrong order` },
    ]
    if (atRisk !== null)
      steps.push({
        what: 'at risk',
        says: `about ${Number(atRisk.toPrecision(2))} writes a second, if they come by chance`,
      })
    return { answers: { windowMs: skewMs, atRiskPerS: atRisk }, steps, assuming: [] }
  },
)

export const repair = calculation(
  () => ({
    release,
    nodes: atLeastOne,
    rf: atLeastOne,
    dataBytes: amount,
    intervalS: z.optional(amount),
    gcGraceS: z._default(amount, defaultGcGraceSeconds),
    validationBps: z.optional(positive),
    sequential: z._default(truth, false),
    primaryRange: z._default(truth, true),
    settings: settings(),
  }),
  inputs => {
    const { intervalS, gcGraceS, settings: typed } = inputs
    const defaults = new ReleaseDefaults(inputs.release)
    const throughput = typed.compactionMiBps === undefined ? undefined : typed.compactionMiBps * 1024 * 1024
    const cycle = cycleSeconds({
      nodes: inputs.nodes,
      factor: inputs.rf,
      bytesPerNode: inputs.dataBytes,
      validationRate: validationRate(
        inputs.release,
        inputs.validationBps,
        defaults.number(throughput, 'compaction_throughput'),
      ),
      sequential: inputs.sequential,
      primaryRange: inputs.primaryRange,
    })
    const told = (value: number) => sayTold({ value, unit: 's', relation: 'atLeast' })
    const steps: Step[] = [
      {
        what: 'one cycle',
        says:
          cycle === undefined ? 'unknown: no speed of validation is declared' : `${told(cycle)}, limited by validation`,
      },
    ]
    if (intervalS === undefined) return { answers: { cycleS: cycle ?? null }, steps, assuming: defaults.assuming }
    const { verdict, longestSeconds, marginSeconds } = repairMargin(intervalS, gcGraceS, cycle)
    const within = `holds if a cycle takes at most ${marginSeconds} s`
    steps.push({
      what: 'gc_grace_seconds',
      says: {
        holds: 'nothing known speaks against it',
        fails: 'is over before the next repair',
        'within margin': within,
      }[verdict],
    })
    return {
      answers: {
        cycleS: cycle ?? null,
        longestUnrepairedS: longestSeconds,
        verdict: verdict === 'within margin' ? within : verdict,
        marginS: marginSeconds,
      },
      steps,
      assuming: defaults.assuming,
    }
  },
)
