/** Calculations on bytes that move: over links and tunnels, to a node that joins, and to those that take over. */
import * as z from 'zod/mini'
import { tunnelOverhead } from '../analysis/network/tunnel-mtu.ts'
import {
  bytesAfterRemoval,
  mostSenders,
  streamingTime,
  tunnelEfficiency,
  writeTraffic,
} from '../analysis/time/streaming-time.ts'
import { sayTold } from '../format/told-number.ts'
import {
  amount,
  atLeastOne,
  calculation,
  positive,
  ReleaseDefaults,
  release,
  type Step,
  settings,
  share,
  truth,
  wholeNumber,
} from './calculation.ts'

const efficiency = z._default(share.check(z.positive('a share above 0')), 1)

export const wan = calculation(
  () => ({
    writesPerS: amount,
    mutationBytes: amount,
    linkBps: z.optional(positive),
    linkEfficiency: efficiency,
    roundTripMs: z.optional(amount),
  }),
  ({ writesPerS, mutationBytes, linkBps, linkEfficiency, roundTripMs }) => {
    const bytesPerS = writeTraffic(writesPerS, mutationBytes, linkEfficiency)
    const utilisation = linkBps === undefined ? null : bytesPerS / linkBps
    const tooSlow = utilisation !== null && utilisation > 1
    const verdict = tooSlow ? 'too slow' : 'carries it'
    const steps: Step[] = [
      {
        what: 'writes',
        says: `${sayTold({ value: bytesPerS, unit: 'B/s', relation: 'atLeast' })} to each other datacenter`,
      },
    ]
    if (utilisation !== null)
      steps.push({
        what: 'the link',
        says: tooSlow
          ? 'is too slow for that'
          : `has ${sayTold({ value: utilisation, unit: 'share', relation: 'atLeast' })} in use; nothing speaks against it`,
      })
    return {
      answers: {
        bytesPerS,
        utilisation,
        verdict: utilisation === null ? null : verdict,
        bandwidthDelayBytes: linkBps === undefined || roundTripMs === undefined ? null : (linkBps * roundTripMs) / 1000,
      },
      steps,
      assuming: [],
    }
  },
)

export const wg = calculation(
  () => ({
    mtu: z.number('an MTU in bytes').check(z.int('a whole number'), z.minimum(576, 'an MTU from 576 bytes')),
    v6: z._default(truth, false),
    timestamps: z._default(truth, true),
  }),
  ({ mtu, v6, timestamps }) => {
    const value = tunnelEfficiency(mtu, tunnelOverhead(v6 ? 6 : 4), timestamps)
    return {
      answers: { efficiency: value },
      steps: [
        {
          what: 'payload',
          says: `${sayTold({ value, unit: 'share', relation: 'about' })} of what full packets put on the wire`,
        },
      ],
      assuming: [],
    }
  },
)

export const streaming = calculation(
  () => ({
    release,
    bytes: amount,
    senders: atLeastOne,
    receivers: z._default(atLeastOne, 1),
    interDatacenter: z._default(truth, false),
    entireFraction: z._default(share, 0),
    linkBps: z.optional(positive),
    linkEfficiency: efficiency,
    nicBps: z.optional(positive),
    windowS: z.optional(amount),
    settings: settings(),
  }),
  inputs => {
    const { settings: typed, linkBps, windowS } = inputs
    const defaults = new ReleaseDefaults(inputs.release)
    const { atLeastSeconds, limitedBy } = streamingTime({
      release: inputs.release,
      bytes: inputs.bytes,
      senders: inputs.senders,
      receivers: inputs.receivers,
      betweenDatacenters: inputs.interDatacenter,
      entireFraction: inputs.entireFraction,
      linkRate: linkBps === undefined ? undefined : linkBps * inputs.linkEfficiency,
      interfaceRate: inputs.nicBps,
      limits: {
        outbound: defaults.number(typed.streamOutBps, 'stream_throughput_outbound'),
        betweenDatacenters: defaults.number(typed.interDcBps, 'inter_dc_stream_throughput_outbound'),
        entire: defaults.number(typed.entireBps, 'entire_sstable_stream_throughput_outbound'),
        entireBetweenDatacenters: defaults.number(
          typed.entireInterDcBps,
          'entire_sstable_inter_dc_stream_throughput_outbound',
        ),
      },
    })
    const fits = windowS === undefined ? undefined : atLeastSeconds <= windowS
    const told = sayTold({ value: atLeastSeconds, unit: 's', relation: 'atLeast' })
    const steps: Step[] = [
      {
        what: 'takes',
        says:
          limitedBy === 'nothing known'
            ? 'unknown: nothing declared limits it'
            : `${told}, limited by the ${limitedBy}`,
      },
    ]
    if (fits !== undefined)
      steps.push({ what: 'the window', says: fits ? 'nothing known speaks against it' : 'is certainly too short' })
    return {
      answers: { atLeastS: atLeastSeconds, limitedBy, ...(fits === undefined ? {} : { fits }) },
      steps,
      assuming: defaults.assuming,
    }
  },
)

const form = { racks: atLeastOne, nodesPerRack: atLeastOne, rf: atLeastOne }

export const sources = calculation(
  () => ({
    operation: z.enum(
      ['bootstrap', 'replace', 'rebuild', 'decommission'],
      'bootstrap, replace, rebuild or decommission',
    ),
    ...form,
    numTokens: z._default(atLeastOne, 16),
    sourceNodes: z.optional(wholeNumber),
  }),
  ({ operation, racks, nodesPerRack, rf, numTokens, sourceNodes }) => {
    const senders = mostSenders(
      operation,
      { racks, nodesPerRack, factor: rf },
      { tokensPerNode: numTokens, sourceNodes: sourceNodes ?? racks * nodesPerRack },
    )
    return {
      answers: { senders },
      steps: [{ what: 'senders', says: `exactly ${senders} at the most: each range comes from one node` }],
      assuming: [],
    }
  },
)

export const disk = calculation(
  () => ({ ...form, dataBytes: amount, removed: z._default(wholeNumber, 1), volumeBytes: z.optional(positive) }),
  ({ racks, nodesPerRack, rf, dataBytes, removed, volumeBytes }) => {
    const after = bytesAfterRemoval({ racks, nodesPerRack, factor: rf }, dataBytes, removed)
    const says =
      after === undefined
        ? 'nobody is left to take over a copy'
        : `${sayTold({ value: after, unit: 'B', relation: 'about' })} on each node that takes over`
    return {
      answers: {
        dataAfterBytes: after ?? null,
        growth: after === undefined ? null : after / dataBytes - 1,
        ...(volumeBytes === undefined ? {} : { usedFraction: after === undefined ? null : after / volumeBytes }),
      },
      steps: [{ what: 'afterwards', says }],
      assuming: [],
    }
  },
)
