/** Calculations for writes that are replayed after an outage: hints and logged batches. */

import * as z from 'zod/mini'
import {
  batchReplayIntervalSeconds,
  computeBatchReplayAge,
  computeBatchReplayRate,
  computeHintBytes,
  estimateHintBacklog,
  type HintBacklog,
} from '../analysis/estimates/hint-backlog.ts'
import { defaultGcGraceSeconds } from '../catalog/cql-replication.ts'
import { sum } from '../collections/lists.ts'
import { formatEstimate } from '../format/estimate.ts'
import {
  type CalculationStep,
  countByDatacenterSchema,
  createSettingOverridesSchema,
  defineCalculation,
  nameInputSchema,
  nonNegativeNumberSchema,
  positiveIntegerSchema,
  SettingDefaults,
  versionInputSchema,
} from './calculation.ts'

export const hintsCalculation = defineCalculation(
  () => ({
    release: versionInputSchema,
    nodes: countByDatacenterSchema,
    replication: countByDatacenterSchema,
    lost: countByDatacenterSchema,
    writeDatacenters: z.optional(z.array(nameInputSchema, 'a list of datacenters')),
    writesPerS: nonNegativeNumberSchema,
    mutationBytes: nonNegativeNumberSchema,
    outageS: nonNegativeNumberSchema,
    roundTripMs: z._default(nonNegativeNumberSchema, 0),
    gcGraceS: z._default(nonNegativeNumberSchema, defaultGcGraceSeconds),
    diskFreeBytes: z.optional(nonNegativeNumberSchema),
    settings: createSettingOverridesSchema(),
  }),
  inputs => {
    const { nodes, lost, outageS, gcGraceS, diskFreeBytes, settings: overrides } = inputs
    const defaults = new SettingDefaults(inputs.release)
    const writeDatacenters = inputs.writeDatacenters ?? Object.keys(nodes)
    const coordinators = sum(writeDatacenters.map(name => Math.max(0, (nodes[name] ?? 0) - (lost[name] ?? 0))))
    const bytes = computeHintBytes(inputs.mutationBytes, gcGraceS)
    const enabled = overrides.hintsEnabled ?? true

    /** For each down node, the bytes of hints per second that all coordinators together store. */
    const hintRates = Object.entries(lost).flatMap(([name, count]) => {
      const nodeCount = nodes[name] ?? 0
      // A node is a replica for this share of the writes: with RF 3 on 6 nodes, half of them.
      const share = nodeCount > 0 ? Math.min(inputs.replication[name] ?? 0, nodeCount) / nodeCount : 0
      return Array.from({ length: count }, () => inputs.writesPerS * share * bytes)
    })

    // The backlog is that of one coordinator. Each live node of the writing datacenters stores an equal part.
    const backlog = estimateHintBacklog({
      version: inputs.release,
      targetRates: coordinators > 0 ? hintRates.map(rate => rate / coordinators) : [],
      endpoints: sum(Object.values(nodes)),
      outageSeconds: outageS,
      roundTripMillis: inputs.roundTripMs,
      settings: {
        throttle: defaults.getNumber(scaleOptional(overrides.hintThrottleKiB, 1024), 'hinted_handoff_throttle'),
        threads: defaults.getNumber(overrides.hintThreads, 'max_hints_delivery_threads'),
        window: defaults.getNumber(scaleOptional(overrides.hintWindowS, 1000), 'max_hint_window') / 1000,
        sizePerHost: defaults.getNumber(overrides.hintsPerHostBytes, 'max_hints_size_per_host'),
        windowIsPersistent: defaults.getBoolean('hint_window_persistent_enabled'),
        enabled,
        phiConvictThreshold: defaults.getNumber(overrides.phi, 'phi_convict_threshold'),
      },
    })

    return {
      values: {
        hintBytes: bytes,
        hintedS: backlog.hintedSeconds,
        repairOwed: backlog.needsRepair,
        clusterBytesPerS: enabled ? sum(hintRates) : 0,
        perCoordinatorBytes: backlog.bytes,
        perCoordinatorPerTargetBytes: backlog.bytesPerTarget,
        perTargetRate: backlog.rate ?? null,
        deliveryS: backlog.deliverySeconds,
        capReachedS: backlog.capReachedSeconds ?? null,
        secondNotHintedFromS: backlog.blackout?.from ?? null,
        secondNotHintedUntilS: backlog.blackout?.until ?? null,
        arrivingAtNode: backlog.rate === undefined ? null : backlog.rate * coordinators,
        expiresBeforeDelivered: outageS + backlog.deliverySeconds > gcGraceS,
        ...(diskFreeBytes === undefined ? {} : { fits: backlog.bytes <= diskFreeBytes }),
      },
      steps: describeBacklog(backlog),
      assumptions: defaults.assumptions,
    }
  },
)

const scaleOptional = (value: number | undefined, factor: number) => (value === undefined ? undefined : value * factor)

function describeBacklog(backlog: HintBacklog): readonly CalculationStep[] {
  const { hintedSeconds, bytes, rate, limitedBy, deliverySeconds, capReachedSeconds, needsRepair } = backlog
  const format = (value: number, unit: 's' | 'B' | 'B/s', relation: 'about' | 'atLeast') =>
    formatEstimate({ value, unit, relation })

  const repairStep = {
    label: 'Repair',
    text: needsRepair ? 'needed, because some writes have no hint' : 'not needed if all hints are delivered',
  }
  if (bytes === 0) return [{ label: 'Hints stored', text: 'none' }, ...(needsRepair ? [repairStep] : [])]

  const steps: CalculationStep[] = [
    {
      label: 'Hints stored',
      text: `${format(bytes, 'B', 'about')} on each coordinator, over ${format(hintedSeconds, 's', 'about')}`,
    },
  ]
  if (capReachedSeconds !== undefined)
    steps.push({
      label: 'Size limit',
      text: `max_hints_size_per_host is reached after ${format(capReachedSeconds, 's', 'about')}`,
    })

  if (rate === undefined)
    steps.push({ label: 'Delivery time', text: 'unknown, because no throttle or round-trip time limits it' })
  else {
    steps.push({
      label: 'Delivery time',
      text: `${format(deliverySeconds, 's', 'atLeast')}, starting up to 20 s after the nodes are back`,
    })
    const bottleneck = {
      throttle: 'hinted_handoff_throttle divided by the number of other nodes',
      'round trip': 'the round-trip time, with one page of hints per round trip',
      'nothing known': '',
    }[limitedBy]
    steps.push({
      label: 'Delivery rate',
      text: `${format(rate, 'B/s', 'about')} from each coordinator to each node, limited by ${bottleneck}`,
    })
  }

  if (backlog.blackout) {
    const { from, until } = backlog.blackout
    const period = `from ${format(from, 's', 'about')} to ${format(until, 's', 'atLeast')} after the first outage began`
    steps.push({
      label: 'Second outage',
      text: `no hints will be stored if the same nodes go down again ${period} (hint_window_persistent_enabled)`,
    })
  }

  return [...steps, repairStep]
}

export const hintSizeCalculation = defineCalculation(
  () => ({
    mutationBytes: nonNegativeNumberSchema,
    gcGraceS: z._default(nonNegativeNumberSchema, defaultGcGraceSeconds),
  }),
  ({ mutationBytes, gcGraceS }) => {
    const bytes = computeHintBytes(mutationBytes, gcGraceS)
    return {
      values: { bytes },
      steps: [{ label: 'Hint size', text: `exactly ${bytes} bytes on disk, unless hints_compression is set` }],
      assumptions: [],
    }
  },
)

export const batchlogCalculation = defineCalculation(
  () => ({
    release: versionInputSchema,
    nodes: positiveIntegerSchema,
    throttleKiB: z.optional(nonNegativeNumberSchema),
    settings: createSettingOverridesSchema(),
  }),
  ({ release: series, nodes, throttleKiB, settings: overrides }) => {
    const defaults = new SettingDefaults(series)
    const throttle = defaults.getNumber(scaleOptional(throttleKiB, 1024), 'batchlog_replay_throttle') / 1024
    const rate = computeBatchReplayRate(throttle, nodes)
    const replayAfterS = computeBatchReplayAge(defaults.getNumber(overrides.writeTimeoutMs, 'write_request_timeout'))
    return {
      values: { replayBytesPerS: rate ?? null, replayAfterS, everyS: batchReplayIntervalSeconds },
      steps: [
        {
          label: 'Replay rate',
          text:
            rate === undefined
              ? 'unlimited, because a throttle below 1 KiB/s per node counts as no throttle'
              : `at most ${rate / 1024} KiB/s on each node`,
        },
      ],
      assumptions: defaults.assumptions,
    }
  },
)
