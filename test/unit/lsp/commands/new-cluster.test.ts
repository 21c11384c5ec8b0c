/** Tests the requests about a sketch, and `foretell/newCluster` on a host without a disk. */

import { afterEach, beforeEach, expect, test } from 'vitest'
import type { WhatIfResponse } from '../../../../server/src/core/reports/what-if/ask-what-if.ts'
import { clusterMapsRequest, whatIfRequest } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { newClusterRequest } from '../../../../server/src/lsp/protocol/new-cluster-requests.ts'
import { type LspSession, startLspSession } from '../lsp-session.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

let lsp: LspSession
beforeEach(async () => {
  lsp = await startLspSession(createTwoDcFiles())
})
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

test('a sketch replaces the workspace for one request', async () => {
  const sketch = 'east:3,west:2'
  expect(await lsp.request(clusterMapsRequest, { sketch })).toMatchObject({ clusters: [{ cluster: 'sketch' }] })
  expect(await lsp.request(whatIfRequest, { sketch, cluster: 'sketch', lose: ['node:db4'] })).toMatchObject({
    markdown: expect.stringContaining('**FAIL**'),
  })
  expect(JSON.stringify(await lsp.request(clusterMapsRequest, {}))).not.toContain('sketch')
  expect(await lsp.request(clusterMapsRequest, { sketch: 'east' })).toEqual({
    clusters: [],
    problem: expect.stringContaining('NAME:NODES'),
  })
})

test('a host without a disk names the command that writes the files', async () => {
  expect(await lsp.request(newClusterRequest, { folder: lsp.uri('new'), datacenters: 'east:3' })).toEqual({
    problem: expect.stringContaining('`foretell new`'),
  })
})

test('a dry run fills in the defaults, and keeps what was tried on the sketch', async () => {
  const check = (params: object) =>
    lsp.request(newClusterRequest, { datacenters: 'east:3,west:2', dryRun: true, ...params })
  expect(await check({ network: 'gateways', replication: '2', subnets: ['west=10.1.0.0/24'] })).toEqual({
    design: {
      summary: 'east:3,west:2 with RF east: 2, west: 2',
      subnets: ['east=10.2.0.0/24', 'west=10.1.0.0/24'],
      endpoints: ['gw-east=198.51.100.1', 'gw-west=198.51.100.2'],
    },
  })
  expect(await check({ endpoints: ['db1=localhost'] })).toEqual({ problem: expect.stringContaining('cannot reach') })
  const question = { sketch: 'east:3,west:2', cluster: 'sketch', lose: ['node:db4'] }
  const { answer } = (await lsp.request(whatIfRequest, question)) as WhatIfResponse
  const trial = { title: answer!.remedies![0]!.title, lose: question.lose }
  expect(await check({ trial })).toMatchObject({ design: { summary: 'east:3,west:3 with RF east: 3, west: 3' } })
  expect(JSON.stringify(await lsp.request(whatIfRequest, { ...question, trial }))).not.toContain('foretell plan')
})
