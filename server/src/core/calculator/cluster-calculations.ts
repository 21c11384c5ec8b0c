/** Cluster-wide calculations: load after a failure, stale reads, clock skew and repair cycles. */

import * as z from 'zod/mini'
import { computeOwnershipAfterRemoval, computeReadLoad } from '../analysis/estimates/load-redistribution.ts'
import {
  computeRepairMargin,
  computeRepairValidationRate,
  estimateRepairCycleSeconds,
} from '../analysis/estimates/repair-cycle.ts'
import {
  computeBoundedStalenessProbability,
  computeQuorumMissProbability,
  estimateMisorderedWrites,
} from '../analysis/estimates/staleness.ts'
import { createTopology, type RingNode } from '../analysis/ring/cluster-topology.ts'
import { buildTokenRing } from '../analysis/ring/token-ring.ts'
import { defaultGcGraceSeconds } from '../catalog/cql-replication.ts'
import { formatEstimate } from '../format/estimate.ts'
import {
  booleanInputSchema,
  type CalculationStep,
  type CalculationValue,
  consistencyLevelInputSchema,
  countByDatacenterSchema,
  createSettingOverridesSchema,
  defineCalculation,
  nameInputSchema,
  nonNegativeNumberSchema,
  positiveIntegerSchema,
  positiveNumberSchema,
  SettingDefaults,
  versionInputSchema,
} from './calculation.ts'

const tokenInput = z.string('a decimal token as a string').check(z.refine(isDecimal, 'a decimal token as a string'))

/** Checks for a decimal integer of at most 39 digits, which is enough for the tokens of any partitioner. */
function isDecimal(text: string): boolean {
  const digits = text.startsWith('-') ? text.slice(1) : text
  return digits.length > 0 && digits.length < 40 && [...digits].every(char => char >= '0' && char <= '9')
}

export const readLoadCalculation = defineCalculation(
  () => ({
    nodes: z.array(
      z.object(
        {
          name: nameInputSchema,
          dc: nameInputSchema,
          rack: nameInputSchema,
          tokens: z.array(tokenInput, 'a list of tokens'),
        },
        'an object with name, dc, rack and tokens',
      ),
      'a list of nodes',
    ),
    replication: countByDatacenterSchema,
    lost: z._default(z.array(nameInputSchema, 'a list of node names'), []),
    clientDatacenter: nameInputSchema,
    level: consistencyLevelInputSchema,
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
    const ring = buildTokenRing(createTopology(nodes))
    const rfByDatacenter = new Map(
      Object.entries(inputs.replication).map(([name, rf]) => [name, { total: rf, transient: 0 }]),
    )
    const replication = { kind: 'networkTopology', rfByDatacenter } as const

    const downNodes = new Set(nodes.flatMap(({ name }, index) => (inputs.lost.includes(name) ? [index] : [])))
    const request = { level: inputs.level, clientDatacenter: inputs.clientDatacenter }
    const before = computeReadLoad(ring, replication, { ...request, failedNodes: new Set() })!
    const after = computeReadLoad(ring, replication, { ...request, failedNodes: downNodes })!
    const data = computeOwnershipAfterRemoval(ring, replication, downNodes)!

    const liveNodes = nodes.flatMap(({ name }, index) => (downNodes.has(index) ? [] : [{ name, index }]))
    const compareByNode = (oldValues: Float64Array, newValues: Float64Array): CalculationValue =>
      Object.fromEntries(
        liveNodes.map(({ name, index }) => [name, { before: oldValues[index]!, after: newValues[index]! }]),
      )
    const localNodes = nodes.flatMap(({ datacenter }, index) => (datacenter === inputs.clientDatacenter ? [index] : []))
    const getCoordinatorShare = (count: number) => (count > 0 ? 1 / count : null)

    return {
      values: {
        served: after.availableShare,
        reads: compareByNode(before.reads, after.reads),
        dataIfRemoved: compareByNode(data.before, data.after),
        coordinators: {
          before: getCoordinatorShare(localNodes.length),
          after: getCoordinatorShare(localNodes.filter(index => !downNodes.has(index)).length),
        },
      },
      steps: liveNodes.flatMap(({ name, index }): CalculationStep[] => {
        const [readsBefore, readsAfter] = [before.reads[index]!, after.reads[index]!]
        if (readsBefore === 0) return []
        const growth = readsAfter / readsBefore - 1
        const percentage = formatEstimate({ value: Math.abs(growth), unit: 'share', relation: 'about' })
        const text = `${percentage} ${growth < 0 ? 'fewer' : 'more'} reads`
        return [{ label: `Node ${name}`, text: Math.abs(growth) < 0.005 ? 'no change in reads' : text }]
      }),
      assumptions: ['reads are spread evenly over the live replicas that the consistency level can use'],
    }
  },
)

export const stalenessCalculation = defineCalculation(
  () => ({
    n: positiveIntegerSchema,
    r: positiveIntegerSchema,
    w: positiveIntegerSchema,
    versions: z._default(
      z.union([positiveIntegerSchema, z.array(positiveIntegerSchema)], 'a positive integer or a list of them'),
      [1, 2, 5],
    ),
    roundTripMs: z.optional(nonNegativeNumberSchema),
  }),
  ({ n, r, w, versions, roundTripMs }) => {
    const quorum = { replicas: n, read: Math.min(r, n), written: Math.min(w, n) }
    const pStale = computeQuorumMissProbability(quorum)
    const staleShare = formatEstimate({ value: pStale, unit: 'share', relation: 'about' })
    const versionCounts = typeof versions === 'number' ? [versions] : versions

    const steps: CalculationStep[] = [
      {
        label: 'Stale reads',
        text:
          pStale === 0
            ? 'none, because every read includes a replica that has the latest write'
            : `${staleShare} of reads miss the latest write until it reaches the other replicas`,
      },
    ]
    if (roundTripMs) {
      const halfRoundTrip = formatEstimate({ value: roundTripMs / 2, unit: 'ms', relation: 'atLeast' })
      steps.push({
        label: 'Visible remotely',
        text: `after ${halfRoundTrip} (half a round trip), with no known upper bound`,
      })
    }

    return {
      values: {
        pStale,
        withinK: Object.fromEntries(versionCounts.map(k => [String(k), computeBoundedStalenessProbability(quorum, k)])),
        remoteVisibleNotBeforeMs: roundTripMs === undefined ? null : roundTripMs / 2,
      },
      steps,
      assumptions: [],
    }
  },
)

export const clockSkewCalculation = defineCalculation(
  () => ({ skewMs: nonNegativeNumberSchema, conflictingWritesPerS: z.optional(nonNegativeNumberSchema) }),
  ({ skewMs, conflictingWritesPerS }) => {
    const atRisk = conflictingWritesPerS === undefined ? null : estimateMisorderedWrites(skewMs, conflictingWritesPerS)
    const steps: CalculationStep[] = [
      {
        label: 'Risk window',
        text: `two writes to the same cell less than ${skewMs} ms apart can be applied in the wrong order`,
      },
    ]
    if (atRisk !== null)
      steps.push({
        label: 'Writes at risk',
        text: `about ${Number(atRisk.toPrecision(2))} per second, if writes arrive at random times`,
      })
    return { values: { windowMs: skewMs, atRiskPerS: atRisk }, steps, assumptions: [] }
  },
)

export const repairCalculation = defineCalculation(
  () => ({
    release: versionInputSchema,
    nodes: positiveIntegerSchema,
    rf: positiveIntegerSchema,
    dataBytes: nonNegativeNumberSchema,
    intervalS: z.optional(nonNegativeNumberSchema),
    gcGraceS: z._default(nonNegativeNumberSchema, defaultGcGraceSeconds),
    validationBps: z.optional(positiveNumberSchema),
    sequential: z._default(booleanInputSchema, false),
    primaryRange: z._default(booleanInputSchema, true),
    settings: createSettingOverridesSchema(),
  }),
  inputs => {
    const { intervalS, gcGraceS, settings: overrides } = inputs
    const defaults = new SettingDefaults(inputs.release)
    const throughput = overrides.compactionMiBps === undefined ? undefined : overrides.compactionMiBps * 1024 * 1024
    const cycle = estimateRepairCycleSeconds({
      nodes: inputs.nodes,
      rf: inputs.rf,
      bytesPerNode: inputs.dataBytes,
      validationRate: computeRepairValidationRate(
        inputs.release,
        inputs.validationBps,
        defaults.getNumber(throughput, 'compaction_throughput'),
      ),
      isSequential: inputs.sequential,
      primaryRange: inputs.primaryRange,
    })

    const formatSeconds = (value: number) => formatEstimate({ value, unit: 's', relation: 'atLeast' })
    const steps: CalculationStep[] = [
      {
        label: 'Repair cycle',
        text:
          cycle === undefined
            ? 'unknown, because the validation rate (validationBps) is not given'
            : `${formatSeconds(cycle)}, limited by the validation rate`,
      },
    ]

    if (intervalS === undefined) return { values: { cycleS: cycle ?? null }, steps, assumptions: defaults.assumptions }
    const { verdict, maxWaitSeconds, marginSeconds } = computeRepairMargin(intervalS, gcGraceS, cycle)
    steps.push({
      label: 'gc_grace_seconds',
      text: {
        holds: `long enough only if a repair cycle takes at most ${gcGraceS - intervalS} s`,
        fails: 'too short. It ends before the next repair finishes, so deleted data can come back',
        'within margin': `long enough only if a repair cycle takes at most ${marginSeconds} s`,
      }[verdict],
    })

    return {
      values: {
        cycleS: cycle ?? null,
        longestUnrepairedS: maxWaitSeconds,
        verdict,
        marginS: marginSeconds,
      },
      steps,
      assumptions: defaults.assumptions,
    }
  },
)
