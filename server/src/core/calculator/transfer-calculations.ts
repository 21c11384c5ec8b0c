/**
 * Calculations for data transfer: traffic over links and tunnels, streaming to a joining node, and the data that the
 * remaining nodes take over after a removal.
 */

import * as z from 'zod/mini'
import {
  computeBytesAfterRemoval,
  computeTunnelEfficiency,
  computeWriteTraffic,
  countMaxSenders,
  estimateStreamingTime,
} from '../analysis/estimates/streaming-time.ts'
import { getTunnelOverhead } from '../analysis/network/tunnel-mtu.ts'
import { omitUndefined } from '../collections/omit-undefined.ts'
import { formatEstimate } from '../format/estimate.ts'
import {
  booleanInputSchema,
  type CalculationStep,
  createSettingOverridesSchema,
  defineCalculation,
  fractionInputSchema,
  nonNegativeIntegerSchema,
  nonNegativeNumberSchema,
  positiveIntegerSchema,
  positiveNumberSchema,
  SettingDefaults,
  versionInputSchema,
} from './calculation.ts'

const efficiencyInput = z._default(fractionInputSchema.check(z.positive('a fraction greater than 0')), 1)

export const wanTrafficCalculation = defineCalculation(
  () => ({
    writesPerS: nonNegativeNumberSchema,
    mutationBytes: nonNegativeNumberSchema,
    linkBps: z.optional(positiveNumberSchema),
    linkEfficiency: efficiencyInput,
    roundTripMs: z.optional(nonNegativeNumberSchema),
  }),
  ({ writesPerS, mutationBytes, linkBps, linkEfficiency, roundTripMs }) => {
    const bytesPerS = computeWriteTraffic(writesPerS, mutationBytes, linkEfficiency)
    const utilization = linkBps === undefined ? null : bytesPerS / linkBps
    const tooSlow = utilization !== null && utilization > 1
    const verdict = tooSlow ? 'too slow' : 'carries it'
    const steps: CalculationStep[] = [
      {
        label: 'Write traffic',
        text: `${formatEstimate({ value: bytesPerS, unit: 'B/s', relation: 'atLeast' })} to each remote datacenter`,
      },
    ]
    if (utilization !== null)
      steps.push({
        label: 'Link',
        text: tooSlow
          ? 'too slow for this write traffic'
          : `${formatEstimate({ value: utilization, unit: 'share', relation: 'atLeast' })} used by these writes`,
      })
    return {
      values: {
        bytesPerS,
        utilisation: utilization,
        verdict: utilization === null ? null : verdict,
        bandwidthDelayBytes: linkBps === undefined || roundTripMs === undefined ? null : (linkBps * roundTripMs) / 1000,
      },
      steps,
      assumptions: [],
    }
  },
)

export const tunnelEfficiencyCalculation = defineCalculation(
  () => ({
    mtu: z.number('an MTU in bytes').check(z.int('an integer'), z.minimum(576, 'an MTU of at least 576 bytes')),
    v6: z._default(booleanInputSchema, false),
    timestamps: z._default(booleanInputSchema, true),
  }),
  ({ mtu, v6, timestamps }) => {
    const value = computeTunnelEfficiency(mtu, getTunnelOverhead(v6 ? 6 : 4), timestamps)
    return {
      values: { efficiency: value },
      steps: [
        {
          label: 'Payload',
          text: `${formatEstimate({ value, unit: 'share', relation: 'about' })} of each full-size packet`,
        },
      ],
      assumptions: [],
    }
  },
)

const bottleneckLabels = {
  throttle: 'the streaming throttle of the senders',
  link: 'the bandwidth of the link',
  interface: 'the network interface of the receiver',
} as const

export const streamingCalculation = defineCalculation(
  () => ({
    release: versionInputSchema,
    bytes: nonNegativeNumberSchema,
    senders: positiveIntegerSchema,
    receivers: z._default(positiveIntegerSchema, 1),
    interDatacenter: z._default(booleanInputSchema, false),
    entireFraction: z._default(fractionInputSchema, 0),
    linkBps: z.optional(positiveNumberSchema),
    linkEfficiency: efficiencyInput,
    nicBps: z.optional(positiveNumberSchema),
    windowS: z.optional(nonNegativeNumberSchema),
    settings: createSettingOverridesSchema(),
  }),
  inputs => {
    const { settings: overrides, linkBps, windowS } = inputs
    const defaults = new SettingDefaults(inputs.release)
    const { minSeconds, limitedBy } = estimateStreamingTime({
      version: inputs.release,
      bytes: inputs.bytes,
      senders: inputs.senders,
      receivers: inputs.receivers,
      betweenDatacenters: inputs.interDatacenter,
      entireFraction: inputs.entireFraction,
      linkRate: linkBps === undefined ? undefined : linkBps * inputs.linkEfficiency,
      interfaceRate: inputs.nicBps,
      limits: {
        outbound: defaults.getNumber(overrides.streamOutBps, 'stream_throughput_outbound'),
        betweenDatacenters: defaults.getNumber(overrides.interDcBps, 'inter_dc_stream_throughput_outbound'),
        entireSSTable: defaults.getNumber(overrides.entireBps, 'entire_sstable_stream_throughput_outbound'),
        entireSSTableBetweenDatacenters: defaults.getNumber(
          overrides.entireInterDcBps,
          'entire_sstable_inter_dc_stream_throughput_outbound',
        ),
      },
    })

    const fits = windowS === undefined ? undefined : minSeconds <= windowS
    const duration = formatEstimate({ value: minSeconds, unit: 's', relation: 'atLeast' })
    const steps: CalculationStep[] = [
      {
        label: 'Duration',
        text:
          limitedBy === 'nothing known'
            ? 'unknown, because no throttle, link rate or interface rate limits it'
            : `${duration}, limited by ${bottleneckLabels[limitedBy]}`,
      },
    ]
    if (fits !== undefined)
      steps.push({
        label: 'Time window',
        text: fits ? 'no known limit rules it out, but streaming can take longer' : 'too short',
      })

    return {
      values: { atLeastS: minSeconds, limitedBy, ...omitUndefined({ fits }) },
      steps,
      assumptions: defaults.assumptions,
    }
  },
)

const datacenterInputs = {
  racks: positiveIntegerSchema,
  nodesPerRack: positiveIntegerSchema,
  rf: positiveIntegerSchema,
}

export const streamSourcesCalculation = defineCalculation(
  () => ({
    operation: z.enum(
      ['bootstrap', 'replace', 'rebuild', 'decommission'],
      'bootstrap, replace, rebuild or decommission',
    ),
    ...datacenterInputs,
    numTokens: z._default(positiveIntegerSchema, 16),
    sourceNodes: z.optional(nonNegativeIntegerSchema),
  }),
  ({ operation, racks, nodesPerRack, rf, numTokens, sourceNodes }) => {
    const senders = countMaxSenders(
      operation,
      { racks, nodesPerRack, rf },
      { tokensPerNode: numTokens, sourceNodes: sourceNodes ?? racks * nodesPerRack },
    )
    return {
      values: { senders },
      steps: [{ label: 'Senders', text: `at most ${senders}, because each token range is streamed from one node` }],
      assumptions: [],
    }
  },
)

export const diskUsageCalculation = defineCalculation(
  () => ({
    ...datacenterInputs,
    dataBytes: nonNegativeNumberSchema,
    removed: z._default(nonNegativeIntegerSchema, 1),
    volumeBytes: z.optional(positiveNumberSchema),
  }),
  ({ racks, nodesPerRack, rf, dataBytes, removed, volumeBytes }) => {
    const bytesAfter = computeBytesAfterRemoval({ racks, nodesPerRack, rf }, dataBytes, removed)
    const text =
      bytesAfter === undefined
        ? 'too few nodes remain to take over the replicas'
        : `${formatEstimate({ value: bytesAfter, unit: 'B', relation: 'about' })} on each node that takes over data`
    return {
      values: {
        dataAfterBytes: bytesAfter ?? null,
        growth: bytesAfter === undefined ? null : bytesAfter / dataBytes - 1,
        ...(volumeBytes === undefined
          ? {}
          : { usedFraction: bytesAfter === undefined ? null : bytesAfter / volumeBytes }),
      },
      steps: [{ label: 'After removal', text }],
      assumptions: [],
    }
  },
)
