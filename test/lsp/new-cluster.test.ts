/** Tests the requests about a sketch, and `foretell/newCluster` on a host without a disk. */
import { afterEach, beforeEach, expect, test } from 'vitest'
import { clusterMapsRequest, whatIfRequest } from '../../server/src/lsp/custom-requests.ts'
import { newClusterRequest } from '../../server/src/lsp/new-cluster-requests.ts'
import { type LspSession, startLspSession } from './lsp-session.ts'
import { createTwoDcFiles } from './two-datacenters.ts'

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
