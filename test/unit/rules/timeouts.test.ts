/**
 * Tests the rules that compare timeouts with declared round-trip times. The consistency level determines which
 * datacenters a request waits for.
 */
import { expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { exampleCluster } from '../../support/example-cluster.ts'

const listMessages = (
  workload: string,
  settings: Readonly<Record<string, string>> = {},
  links = '{ between: [dc1, dc2], roundTrip: 300ms }',
  shape = '2x3',
  factors = "'dc1': 3, 'dc2': 3",
) =>
  getFindings(
    'timeouts',
    `#- cassandra: 4.1\n${exampleCluster(shape, { 'dc1/db1': settings }, `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n#- foretell.yaml\nnetwork: { links: [${links}] }\nworkloads:\n  - { keyspace: shop, ${workload} }\n`)}`,
  ).map(({ severity, message }) => `${severity} ${message}`)

test('local levels wait for no other datacenter', () => {
  expect(
    listMessages('read: LOCAL_QUORUM, write: LOCAL_ONE, clients: [dc1]', { read_request_timeout: '100ms' }),
  ).toEqual([])
})

test('a round trip of half the timeout is a warning, and of the whole timeout an error', () => {
  expect(listMessages('read: QUORUM, clients: [dc1]', { read_request_timeout: '500ms' })).toEqual([
    'warning On node db1, requests to datacenter dc2 may time out because read_request_timeout is only 500 ms. QUORUM on keyspace shop waits for that datacenter. The round trip from datacenter dc1 takes 300 ms, so a short delay is enough. Raise the timeout to several times the round trip of 300 ms.',
  ])
  expect(listMessages('read: QUORUM, clients: [dc1]', { read_request_timeout: '300ms' })).toEqual([
    expect.stringMatching(/^error .* will always time out/),
  ])
  expect(listMessages('read: QUORUM, clients: [dc1]', { read_request_timeout: '601ms' })).toEqual([])
})

test('checks default timeouts too', () => {
  const messages = listMessages('write: EACH_QUORUM, clients: [dc1]', {}, '{ between: [dc1, dc2], roundTrip: 1200ms }')
  expect(messages).toHaveLength(2)
  expect(messages.join()).toContain(
    'On every node in dc1, requests to datacenter dc2 may time out because write_request_timeout is only 2 s',
  )
  expect(messages.join()).toContain(
    'connection attempts to datacenter dc2 may time out because internode_tcp_connect_timeout is only 2 s',
  )
})

test('with three datacenters, QUORUM waits for the nearest remote one', () => {
  const links = '{ between: [dc1, dc2], roundTrip: 10ms }, { between: [dc1, dc3], roundTrip: 900ms }'
  const factors = "'dc1': 3, 'dc2': 3, 'dc3': 3"
  expect(listMessages('read: QUORUM, clients: [dc1]', { read_request_timeout: '1s' }, links, '3x3', factors)).toEqual(
    [],
  )
  expect(listMessages('read: ALL, clients: [dc1]', { read_request_timeout: '1s' }, links, '3x3', factors)).toHaveLength(
    1,
  )
})
