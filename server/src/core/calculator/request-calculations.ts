/**
 * Calculations on single requests: their floor, whether a timeout covers it, detours, and the time until a loss is
 * noticed.
 */
import * as z from 'zod/mini'
import {
  convictionSeconds,
  freshConvictionSeconds,
  gossipInterval,
  requestsBeforeConviction,
} from '../analysis/failure/failure-detection.ts'
import {
  type Distances,
  detourMillis,
  millisWithinTimeout,
  mismatchMillis,
  type RequestTime,
  requestTime,
  type TimedRequest,
  timedOperations,
} from '../analysis/time/request-time.ts'
import { sayTold } from '../format/told-number.ts'
import {
  amount,
  calculation,
  level,
  numberByDatacenter,
  positive,
  type Step,
  share,
  truth,
  word,
} from './calculation.ts'

const requestShape = {
  replication: numberByDatacenter,
  links: z._default(
    z.array(
      z.object({ between: z.tuple([word, word], 'two datacenters'), roundTripMs: amount }, 'a link'),
      'a list of links',
    ),
    [],
  ),
  clientDatacenter: word,
  operation: z.enum(timedOperations, `one of ${timedOperations.join(', ')}`),
  level: z.optional(level),
  serial: z.optional(z.enum(['SERIAL', 'LOCAL_SERIAL'], 'SERIAL or LOCAL_SERIAL')),
  paxos: z._default(z.enum(['v1', 'v2'], 'v1 or v2'), 'v1'),
  intraMs: z._default(amount, 0),
  down: z._default(numberByDatacenter, {}),
  tokenAware: z._default(truth, true),
  readRepair: z._default(z.enum(['blocking', 'none'], 'blocking or none'), 'blocking'),
}
type RequestInputs = z.output<z.ZodMiniObject<typeof requestShape, z.core.$strip>>

function distancesOf({ replication, links, intraMs, down, tokenAware }: RequestInputs): Distances {
  const factors = new Map(Object.entries(replication).map(([name, all]) => [name, { all, transient: 0 }]))
  return {
    replication: { kind: 'networkTopology', factors },
    lost: new Map(Object.entries(down)),
    localMillis: intraMs,
    between: (one, other) =>
      links.find(({ between: [a, b] }) => (a === one && b === other) || (a === other && b === one))?.roundTripMs,
    tokenAware,
  }
}

/** A read at a serial level is a serial read, whatever it is called. */
function requestOf({ operation, level, serial, paxos, clientDatacenter }: RequestInputs): TimedRequest {
  const serialLevel = level === 'SERIAL' || level === 'LOCAL_SERIAL' ? level : undefined
  return {
    operation: operation === 'read' && serialLevel ? 'serialRead' : operation,
    level: level ?? 'QUORUM',
    serial: serial ?? serialLevel ?? 'SERIAL',
    paxos,
    clientDatacenter,
  }
}

const unavailable: Step = { what: 'floor', says: 'none: too few replicas answer' }

function floorStep(time: RequestTime | undefined): Step {
  if (!time) return unavailable
  if (time.floorMillis === 0) return { what: 'floor', says: 'no round trip that takes time is waited for' }
  const trips = `${time.roundTrips} ${time.roundTrips === 1 ? 'round trip' : 'round trips, one after another'}`
  return { what: 'floor', says: `${sayTold(millis(time.floorMillis))}, for the links of ${trips}` }
}

const millis = (value: number) => ({ value, unit: 'ms', relation: 'atLeast' }) as const

export const latency = calculation(
  () => requestShape,
  inputs => {
    const request = requestOf(inputs)
    const time = requestTime(distancesOf(inputs), request)
    const mismatch = time && mismatchMillis(time.floorMillis, inputs.readRepair)
    const steps = [floorStep(time)]
    if (time?.consensusMillis)
      steps.push({ what: 'decided after', says: `${sayTold(millis(time.consensusMillis))}, without the commit` })
    if (request.operation === 'read' && mismatch)
      steps.push({ what: 'replicas differ', says: `${sayTold(millis(mismatch))}, for they are read again` })
    if (time?.worstLeaderMillis && time.worstLeaderMillis > time.floorMillis)
      steps.push({
        what: 'another leads',
        says: `${sayTold(millis(time.worstLeaderMillis))}, for the replica that leads is drawn`,
      })
    return {
      answers: {
        floorMs: time?.floorMillis ?? null,
        rounds: time?.roundTrips ?? null,
        ...(request.operation === 'lwt' ? { consensusMs: time?.consensusMillis ?? null } : {}),
        ...(request.operation === 'read' ? { digestMismatchMs: mismatch ?? null } : {}),
        ...(request.operation === 'counter' ? { worstLeaderMs: time?.worstLeaderMillis ?? null } : {}),
      },
      steps,
      assuming: [],
    }
  },
)

export const covered = calculation(
  () => ({ ...requestShape, timeoutMs: amount }),
  inputs => {
    const { timeoutMs } = inputs
    const request = requestOf(inputs)
    const time = requestTime(distancesOf(inputs), request)
    if (!time) {
      const answers = { floorMs: null, timeoutMs, verdict: 'unavailable', headroomMs: null }
      return { answers, steps: [unavailable], assuming: [] }
    }
    const floorMs = millisWithinTimeout(time, request)
    const never = floorMs >= timeoutMs
    const within = floorMs > 0 ? `${sayTold(millis(floorMs))} of round trips` : 'no round trip that takes time'
    return {
      answers: { floorMs, timeoutMs, verdict: never ? 'never' : 'covered', headroomMs: timeoutMs - floorMs },
      steps: [
        { what: 'has to fit', says: `${within} into exactly ${timeoutMs} ms` },
        { what: 'so', says: never ? 'it always times out' : 'nothing known speaks against it' },
      ],
      assuming: [],
    }
  },
)

export const detour = calculation(
  () => ({ legsMs: z.array(amount, 'a list of round trips') }),
  ({ legsMs }) => {
    const roundTripMs = detourMillis(legsMs)
    return {
      answers: { roundTripMs },
      steps: [{ what: 'round trip', says: `${sayTold(millis(roundTripMs))}, the sum of the links` }],
      assuming: [],
    }
  },
)

export const notice = calculation(
  () => ({
    phi: z._default(positive, 8),
    freshWindow: z._default(truth, false),
    requestsPerS: z.optional(amount),
    shareNeedingLost: z._default(share, 1),
    timeoutMs: z.optional(amount),
  }),
  ({ phi, freshWindow, requestsPerS, shareNeedingLost, timeoutMs }) => {
    const convictedS = convictionSeconds(phi)
    const steps: Step[] = [
      { what: 'marked down', says: `after about ${convictedS.toFixed(0)} s, for phi_convict_threshold is ${phi}` },
    ]
    const answers = { convictedS, latestS: freshWindow ? freshConvictionSeconds(phi) : convictedS + gossipInterval }
    if (requestsPerS === undefined) return { answers, steps, assuming: [] }
    const perSecond = requestsPerS * shareNeedingLost
    const { timedOut, inFlight } = requestsBeforeConviction({ perSecond, timeoutMillis: timeoutMs ?? 0 }, phi)
    steps.push({ what: 'until then', says: `about ${Number(timedOut.toPrecision(2))} requests time out` })
    if (timeoutMs === undefined) return { answers: { ...answers, timedOut }, steps, assuming: [] }
    steps.push({ what: 'at once', says: `about ${Number(inFlight.toPrecision(2))} requests wait` })
    return { answers: { ...answers, timedOut, inFlight }, steps, assuming: [] }
  },
)
