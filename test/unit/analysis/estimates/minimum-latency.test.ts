/**
 * Property tests for minimum latency. With any replication, neither a failure nor a slower link makes a request faster.
 */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  computeMinLatency,
  type LatencyModel,
  latencyModelOperations,
  type TimedRequest,
} from '../../../../server/src/core/analysis/estimates/minimum-latency.ts'

const names = ['dc1', 'dc2', 'dc3']
const factors = fc.record(Object.fromEntries(names.map(name => [name, fc.integer({ min: 0, max: 5 })])))
const roundTrips = fc.array(fc.integer({ min: 1, max: 300 }), { minLength: 3, maxLength: 3 })

/** Creates a lookup from round-trip times in the order dc1-dc2, dc1-dc3, dc2-dc3. */
const createRoundTripLookup = (millis: readonly number[]) => (from: string, to: string) =>
  millis[names.indexOf(from) + names.indexOf(to) - 1]

function createDistances(
  replicas: Record<string, number>,
  millis: readonly number[],
  downReplicas: Record<string, number>,
): LatencyModel {
  const replicated = Object.entries(replicas).filter(([, rf]) => rf > 0)
  return {
    replication: {
      kind: 'networkTopology',
      rfByDatacenter: new Map(replicated.map(([name, rf]) => [name, { total: rf, transient: 0 }])),
    },
    failedReplicas: new Map(Object.entries(downReplicas)),
    localMillis: 1,
    getRoundTrip: createRoundTripLookup(millis),
    tokenAware: true,
  }
}

const randomRequest = fc.record({
  operation: fc.constantFrom(...latencyModelOperations),
  level: fc.constantFrom('ONE', 'QUORUM', 'LOCAL_QUORUM', 'EACH_QUORUM', 'ALL'),
  serial: fc.constantFrom('SERIAL', 'LOCAL_SERIAL'),
  paxos: fc.constantFrom('v1', 'v2'),
  clientDatacenter: fc.constantFrom(...names),
}) as fc.Arbitrary<TimedRequest>

const getMinLatency = (distances: LatencyModel, request: TimedRequest) =>
  computeMinLatency(distances, request)?.minMillis ?? Number.POSITIVE_INFINITY

test('a failure never makes a request faster', () => {
  fc.assert(
    fc.property(factors, roundTrips, factors, randomRequest, (replicas, millis, downReplicas, request) => {
      // A counter write with no local replica gets a remote leader, which may be closer to the other replicas.
      fc.pre(request.operation !== 'counter')
      const healthyLatency = getMinLatency(createDistances(replicas, millis, {}), request)
      expect(getMinLatency(createDistances(replicas, millis, downReplicas), request)).toBeGreaterThanOrEqual(
        healthyLatency,
      )
    }),
  )
})

test('a slower link never makes a request faster', () => {
  fc.assert(
    fc.property(factors, roundTrips, roundTrips, randomRequest, (replicas, millis, delays, request) => {
      fc.pre(request.operation !== 'counter')
      const longer = millis.map((roundTrip, index) => roundTrip + delays[index]!)
      const baseline = getMinLatency(createDistances(replicas, millis, {}), request)
      expect(getMinLatency(createDistances(replicas, longer, {}), request)).toBeGreaterThanOrEqual(baseline)
    }),
  )
})

test('a local lightweight transaction needs no cross-datacenter round trip', () => {
  fc.assert(
    fc.property(factors, roundTrips, fc.constantFrom('v1', 'v2'), (replicas, millis, paxos) => {
      fc.pre(replicas.dc1! > 0)
      const request = {
        operation: 'lwt',
        level: 'LOCAL_QUORUM',
        serial: 'LOCAL_SERIAL',
        clientDatacenter: 'dc1',
      } as const
      expect(getMinLatency(createDistances(replicas, millis, {}), { ...request, paxos })).toBeLessThanOrEqual(4)
    }),
  )
})
