import { type ConsistencyLevel, isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import { formatDuration } from '../../format/duration.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { listLocalDatacenters } from '../../model/client/client-routing.ts'
import { computeRequestMinLatency } from '../../simulation/estimates/min-latency.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import {
  type ClientViolation,
  checkProfiles,
  locateSetting,
  type ProfileSubject,
  selectEffect,
} from '../shared/client-checks.ts'

export default defineRule({
  id: 'client/timeout-too-short',
  scope: 'cluster',
  effects: ['never-works', 'breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'client timeout too short for requests to another datacenter',
  description: joinParagraphs(
    joinSentences(
      'Reports a client whose request timeout is below the minimum latency of a request to another datacenter.',
      'If the client sets both its timeout and its consistency level, the rule requires at least twice that latency.',
    ),
    'Foretell computes the minimum latency from the round-trip times under `network.links` in foretell.yaml.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Requests may time out, because the driver stops waiting after `basic.request.timeout`.',
      'Cassandra may still apply a write that timed out.',
    ),
    'Waiting for replicas in another datacenter takes time:',
    bulletList(
      'A read or write takes at least one round trip.',
      'A read that triggers a read repair takes up to three times as long.',
      'A lightweight transaction takes several round trips.',
    ),
  ),
  remedy: joinSentences(
    "Raise the client's request timeout, with a margin for read repair.",
    'Alternatively, use a consistency level that needs only local replicas.',
  ),
  errorMessages: ['Query timed out after …'],
  sources: ['Java driver: reference.conf, basic.request.timeout', 'Cassandra: ConsistencyLevel.blockFor'],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
network: { links: [{ between: [dc1, dc2], roundTrip: 150ms }] }
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
    keyspace-name: shop
    local-datacenter: dc1
    request:
      consistency: quorum
      timeout: 100ms
#              ^^^^^ error[client/timeout-too-short]: 150 ms
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
network: { links: [{ between: [dc1, dc2], roundTrip: 150ms }] }
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
    keyspace-name: shop
    local-datacenter: dc1
    request:
      consistency: quorum
      timeout: 200ms
#              ^^^^^ warning[client/timeout-too-short]: 150 ms
`,
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
network: { links: [{ between: [dc1, dc2], roundTrip: 150ms }] }
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
    keyspace-name: shop
    local-datacenter: dc1
    request:
      consistency: local_quorum
      timeout: 100ms
#              ^^^^^ info[client/timeout-too-short]: lightweight transactions
`,
  ],
  valid: { replace: 'consistency: quorum', with: 'consistency: local_quorum\n      serial-consistency: local_serial' },
  check: cluster => checkProfiles(cluster, checkTimeout),
})

function* checkTimeout({ cluster, client, profile, target, name }: ProfileSubject): Generator<ClientViolation> {
  const { timeoutMillis: timeout, consistency, serialConsistency: serial } = profile
  const [clientDatacenter] = listLocalDatacenters(cluster, client, profile)
  if (!target || clientDatacenter === undefined || consistency.kind !== 'known') return
  if (timeout.kind !== 'known' || timeout.value <= 0) return

  const paxos = getClusterAnalysisInput(cluster).simulated.paxos ?? 'v1'
  // At a serial level, reads go through Paxos, and Cassandra rejects writes and lightweight transactions.
  const readsOnly = isSerialLevel(consistency.value)
  const serialLevel = knownValue(readsOnly ? consistency : serial) === 'LOCAL_SERIAL' ? 'LOCAL_SERIAL' : 'SERIAL'
  const getMinMillis = (operation: 'write' | 'serialRead' | 'lwt') => {
    const request = { operation, level: consistency.value, serial: serialLevel, paxos, clientDatacenter } as const
    const result = computeRequestMinLatency(cluster, target.replication, request)
    // Without a known minimum, as when a link has no round-trip time, 0 makes every timeout long enough.
    return result?.kind === 'floor' ? result.time.minMillis : 0
  }
  // At any other level, a read has the same minimum latency as a write.
  const plainMillis = getMinMillis(readsOnly ? 'serialRead' : 'write')

  // The timeout should be at least twice the minimum latency. Lightweight transactions take longer than plain requests,
  // so they are reported only if the plain requests have that margin.
  const isPlain = readsOnly || plainMillis * 2 > timeout.value
  const millis = isPlain ? plainMillis : getMinMillis('lwt')
  if (millis * 2 <= timeout.value || (!isPlain && serial.kind !== 'known')) return

  // A timeout of 200 ms is certainly too short for a latency of 250 ms, but only tight for 150 ms. A tight one is
  // reported only if the client sets both the timeout and the level.
  const isCertain = millis >= timeout.value
  const level = isPlain ? consistency : serial
  const isConfigured = timeout.span !== undefined && level.kind === 'known' && level.span !== undefined
  if (!isConfigured && !isCertain) return

  const requests = isPlain ? describeRequests(consistency.value) : `lightweight transactions at ${serialLevel}`
  yield {
    span: locateSetting(client, timeout, level),
    effect: selectEffect({ isDefault: !isConfigured, isTotal: isCertain }),
    basis: [timeout, level],
    headline: text`${name} has a timeout of ${formatDuration(timeout.value)}, which ${isCertain ? 'is' : 'may be'} too short for ${requests}`,
    detail: joinSentences(
      `From datacenter ${clientDatacenter}, they need at least ${formatDuration(millis)} of network time.`,
      describeEffect(isCertain, isPlain),
    ),
    help: `Raise the timeout to at least ${formatDuration(millis * 2)}`,
  }
}

const describeRequests = (level: ConsistencyLevel): string => `${level} ${isSerialLevel(level) ? 'reads' : 'requests'}`

/** A lightweight transaction whose condition is not met needs fewer round trips. */
function describeEffect(isCertain: boolean, isPlain: boolean): string {
  if (!isCertain) return 'A small extra delay will make them time out.'
  return isPlain ? 'They will always time out.' : 'Every transaction whose IF condition is true will time out.'
}
