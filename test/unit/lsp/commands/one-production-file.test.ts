/** One cassandra.yaml whose seeds show that the cluster has more nodes. */

import { afterEach, expect, test } from 'vitest'
import type { CodeLens } from 'vscode-languageserver'
import { listMapNodes } from '../../../../server/src/core/reports/map/map-nodes.ts'
import type { WhatIfResponse } from '../../../../server/src/core/reports/what-if/ask-what-if.ts'
import {
  type ClusterMapsResponse,
  type ClusterTreeResponse,
  clusterMapsRequest,
  clusterTreeRequest,
  whatIfRequest,
} from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { type LspSession, startLspSession } from '../lsp-session.ts'

const yaml = `cluster_name: harbor
listen_address: 10.4.1.1
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.4.1.1,10.4.1.2,10.4.2.1"
`

let lsp: LspSession
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

const listLayouts = async () =>
  (await lsp.request<ClusterMapsResponse>(clusterMapsRequest, {})).layouts?.map(({ replication }) => replication)

test('its lens leads to the layouts of production', async () => {
  lsp = await startLspSession({ 'cassandra.yaml': yaml })
  const lenses = await lsp.request<CodeLens[]>('textDocument/codeLens', {
    textDocument: { uri: lsp.uri('cassandra.yaml') },
  })

  expect(lenses).toMatchObject([{ command: { title: 'Simulate failure…', arguments: [{ asksLayout: true }] } }])
  expect(await listLayouts()).toEqual(['east:3', 'east:3,west:3', 'east:3,west:3,north:3'])
})

test('each layout has the datacenter of the node', async () => {
  lsp = await startLspSession({ 'cassandra.yaml': yaml, 'cassandra-rackdc.properties': 'dc=west\nrack=r1\n' })
  expect(await listLayouts()).toEqual(['west:3', 'west:3,east:3', 'west:3,east:3,north:3'])
})

test('a schema says how many nodes there are, so nothing is asked', async () => {
  const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'lyon': 3};"
  lsp = await startLspSession({ 'cassandra.yaml': yaml, 'schema.cql': schema })
  expect(await listLayouts()).toBeUndefined()
})

test('without a layout, the map has the seeds and RF 3, and the tree says that these are assumed', async () => {
  lsp = await startLspSession({ 'cassandra.yaml': yaml })
  const { clusters } = await lsp.request<ClusterMapsResponse>(clusterMapsRequest, {})
  const names = listMapNodes(clusters[0]!).map(({ name }) => name)
  expect(names.toSorted()).toEqual(['10.4.1.1', '10.4.1.2', '10.4.2.1'])

  for (const name of names) {
    const { markdown } = await lsp.request<WhatIfResponse>(whatIfRequest, { cluster: 'harbor', lose: [`node:${name}`] })
    expect(markdown).toContain('the keyspace has RF 3')
    expect(markdown).not.toContain('FAIL')
  }

  const tree = await lsp.request<ClusterTreeResponse>(clusterTreeRequest, {})
  expect(tree.clusters[0]!.children[0]).toMatchObject({ result: 'ok', detail: expect.stringContaining('RF 3') })
})

test('the lens of a long file is on its first line', async () => {
  lsp = await startLspSession({ 'cassandra.yaml': '# A comment\n'.repeat(190) + yaml })
  const textDocument = { uri: lsp.uri('cassandra.yaml') }
  const lenses = await lsp.request<CodeLens[]>('textDocument/codeLens', { textDocument })
  expect(lenses.map(({ range }) => range.start.line)).toEqual([0])
})
