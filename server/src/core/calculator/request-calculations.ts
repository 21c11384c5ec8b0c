/**
 * Calculations for single requests: minimum latency, whether that latency fits in a timeout, round trips over a detour,
 * and the time to detect a failure.
 */
import * as z from 'zod/mini'
import {
  computeDigestMismatchMillis,
  computeMinLatency,
  getMillisSubjectToTimeout,
  type LatencyModel,
  latencyModelOperations,
  type MinLatency,
  sumRoundTrips,
  type TimedRequest,
} from '../analysis/estimates/minimum-latency.ts'
import {
  computeConvictionSeconds,
  computeStartupConvictionSeconds,
  countRequestsBeforeConviction,
  gossipIntervalSeconds,
} from '../analysis/failure/failure-detection.ts'
import { formatEstimate } from '../format/estimate.ts'
import {
  booleanInputSchema,
  type CalculationStep,
  consistencyLevelInputSchema,
  countByDatacenterSchema,
  defineCalculation,
  fractionInputSchema,
  nameInputSchema,
  nonNegativeNumberSchema,
  positiveNumberSchema,
} from './calculation.ts'

const requestShape = {
  replication: countByDatacenterSchema,
  links: z._default(
    z.array(
      z.object(
        {
          between: z.tuple([nameInputSchema, nameInputSchema], 'a list of two datacenter names'),
          roundTripMs: nonNegativeNumberSchema,
        },
        'an object with between and roundTripMs',
      ),
      'a list of links',
    ),
    [],
  ),
  clientDatacenter: nameInputSchema,
  operation: z.enum(latencyModelOperations, `one of ${latencyModelOperations.join(', ')}`),
  level: z.optional(consistencyLevelInputSchema),
  serial: z.optional(z.enum(['SERIAL', 'LOCAL_SERIAL'], 'SERIAL or LOCAL_SERIAL')),
  paxos: z._default(z.enum(['v1', 'v2'], 'v1 or v2'), 'v1'),
  intraMs: z._default(nonNegativeNumberSchema, 0),
  down: z._default(countByDatacenterSchema, {}),
  tokenAware: z._default(booleanInputSchema, true),
  readRepair: z._default(z.enum(['blocking', 'none'], 'blocking or none'), 'blocking'),
}
type RequestInputs = z.output<z.ZodMiniObject<typeof requestShape, z.core.$strip>>

function toDistances({ replication, links, intraMs, down, tokenAware }: RequestInputs): LatencyModel {
  const rfByDatacenter = new Map(Object.entries(replication).map(([name, rf]) => [name, { total: rf, transient: 0 }]))
  return {
    replication: { kind: 'networkTopology', rfByDatacenter },
    failedReplicas: new Map(Object.entries(down)),
    localMillis: intraMs,
    getRoundTrip: (from, to) =>
      links.find(({ between: [a, b] }) => (a === from && b === to) || (a === to && b === from))?.roundTripMs,
    tokenAware,
  }
}

/**
 * Builds the request from the inputs. A read at SERIAL or LOCAL_SERIAL is a serial read, even if the operation is
 * `read`.
 */
function toTimedRequest({ operation, level, serial, paxos, clientDatacenter }: RequestInputs): TimedRequest {
  const serialLevel = level === 'SERIAL' || level === 'LOCAL_SERIAL' ? level : undefined
  return {
    operation: operation === 'read' && serialLevel ? 'serialRead' : operation,
    level: level ?? 'QUORUM',
    serial: serial ?? serialLevel ?? 'SERIAL',
    paxos,
    clientDatacenter,
  }
}

const unavailableStep: CalculationStep = {
  label: 'Minimum latency',
  text:
    'not applicable. The request will fail because too few replicas are reachable. ' +
    'A remote datacenter without an entry in links counts as unreachable',
}

const noDelayText = 'no network delay with the given round-trip times'

function describeMinLatency(time: MinLatency | undefined): CalculationStep {
  if (!time) return unavailableStep
  if (time.minMillis === 0) return { label: 'Minimum latency', text: noDelayText }
  const trips = `${time.roundTrips} ${time.roundTrips === 1 ? 'round trip' : 'sequential round trips'}`
  return { label: 'Minimum latency', text: `${formatEstimate(atLeastMillis(time.minMillis))} (${trips})` }
}

const atLeastMillis = (value: number) => ({ value, unit: 'ms', relation: 'atLeast' }) as const

export const latencyCalculation = defineCalculation(
  () => requestShape,
  inputs => {
    const request = toTimedRequest(inputs)
    const time = computeMinLatency(toDistances(inputs), request)
    const mismatch = time && computeDigestMismatchMillis(time.minMillis, inputs.readRepair)

    const steps = [describeMinLatency(time)]
    if (time?.consensusMillis)
      steps.push({
        label: 'Paxos consensus',
        text: `${formatEstimate(atLeastMillis(time.consensusMillis))}, not counting the commit`,
      })
    if (request.operation === 'read' && mismatch)
      steps.push({
        label: 'Digest mismatch',
        text: `${formatEstimate(atLeastMillis(mismatch))}, because the replicas are read again`,
      })
    if (time?.worstLeaderMillis && time.worstLeaderMillis > time.minMillis)
      steps.push({
        label: 'Slowest leader',
        text: `${formatEstimate(atLeastMillis(time.worstLeaderMillis))}, because a random replica leads the write`,
      })

    return {
      values: {
        floorMs: time?.minMillis ?? null,
        rounds: time?.roundTrips ?? null,
        ...(request.operation === 'lwt' ? { consensusMs: time?.consensusMillis ?? null } : {}),
        ...(request.operation === 'read' ? { digestMismatchMs: mismatch ?? null } : {}),
        ...(request.operation === 'counter' ? { worstLeaderMs: time?.worstLeaderMillis ?? null } : {}),
      },
      steps,
      assumptions: [],
    }
  },
)

export const timeoutCalculation = defineCalculation(
  () => ({ ...requestShape, timeoutMs: nonNegativeNumberSchema }),
  inputs => {
    const { timeoutMs } = inputs
    const request = toTimedRequest(inputs)
    const time = computeMinLatency(toDistances(inputs), request)
    if (!time) {
      const values = { floorMs: null, timeoutMs, verdict: 'unavailable', headroomMs: null }
      return { values, steps: [unavailableStep], assumptions: [] }
    }
    const floorMs = getMillisSubjectToTimeout(time, request)
    const alwaysTimesOut = floorMs >= timeoutMs
    const latencyText = floorMs > 0 ? `${formatEstimate(atLeastMillis(floorMs))} of round trips` : noDelayText
    return {
      values: { floorMs, timeoutMs, verdict: alwaysTimesOut ? 'never' : 'covered', headroomMs: timeoutMs - floorMs },
      steps: [
        { label: 'Minimum latency', text: latencyText },
        { label: 'Timeout', text: `${timeoutMs} ms` },
        {
          label: 'Result',
          text: alwaysTimesOut
            ? 'the request will always time out'
            : 'the timeout covers the minimum latency, but real requests take longer',
        },
      ],
      assumptions: [],
    }
  },
)

export const detourCalculation = defineCalculation(
  () => ({ legsMs: z.array(nonNegativeNumberSchema, 'a list of round-trip times') }),
  ({ legsMs }) => {
    const roundTripMs = sumRoundTrips(legsMs)
    return {
      values: { roundTripMs },
      steps: [{ label: 'Round trip', text: `${formatEstimate(atLeastMillis(roundTripMs))}, the sum over all links` }],
      assumptions: [],
    }
  },
)

export const failureDetectionCalculation = defineCalculation(
  () => ({
    phi: z._default(positiveNumberSchema, 8),
    freshWindow: z._default(booleanInputSchema, false),
    requestsPerS: z.optional(nonNegativeNumberSchema),
    shareNeedingLost: z._default(fractionInputSchema, 1),
    timeoutMs: z.optional(nonNegativeNumberSchema),
  }),
  ({ phi, freshWindow, requestsPerS, shareNeedingLost, timeoutMs }) => {
    const convictedS = computeConvictionSeconds(phi)
    const steps: CalculationStep[] = [
      { label: 'Marked down', text: `after about ${convictedS.toFixed(0)} s (phi_convict_threshold: ${phi})` },
    ]
    const values = {
      convictedS,
      latestS: freshWindow ? computeStartupConvictionSeconds(phi) : convictedS + gossipIntervalSeconds,
    }
    if (requestsPerS === undefined) return { values, steps, assumptions: [] }
    const perSecond = requestsPerS * shareNeedingLost
    const { timedOut, inFlight } = countRequestsBeforeConviction({ perSecond, timeoutMillis: timeoutMs ?? 0 }, phi)
    steps.push({
      label: 'Timeouts',
      text: `about ${Number(timedOut.toPrecision(2))} requests will time out before the node is marked down`,
    })
    if (timeoutMs === undefined) return { values: { ...values, timedOut }, steps, assumptions: [] }
    steps.push({
      label: 'In flight',
      text: `about ${Number(inFlight.toPrecision(2))} requests will be waiting at any moment`,
    })
    return { values: { ...values, timedOut, inFlight }, steps, assumptions: [] }
  },
)
