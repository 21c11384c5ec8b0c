/** Tests the requests of the what-if panel: the cluster map, minimal cut sets, and advice by outage duration. */

import { afterEach, expect, test } from 'vitest'
import { computeChecksum } from '../../../../server/src/core/strings/checksum.ts'
import type { WhatIfEditorResponse } from '../../../../server/src/lsp/commands/what-if-handler.ts'
import type {
  ClusterMapsResponse,
  SimulateResponse,
  SmallestFailureResponse,
} from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { exampleMesh } from '../../../support/example-mesh.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { createHealthyFiles, plant } from '../../../support/planted-faults.ts'
import { type LspSession, startLspSession } from '../lsp-session.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

let lsp: LspSession
afterEach(() => lsp.end())

test('the map lists racks in order, and has no links without tunnels', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const { clusters } = await lsp.request<ClusterMapsResponse>('foretell/clusterMaps', {})
  expect(clusters).toHaveLength(1)
  const [{ sites, links, keyspaces }] = clusters as [ClusterMapsResponse['clusters'][0]]
  expect(
    sites.map(({ name, racks }) => [name, ...racks.map(rack => rack.nodes.map(node => node.name).join())]),
  ).toEqual([
    ['dc1', 'db11', 'db12', 'db13'],
    ['dc2', 'db21', 'db22', 'db23'],
  ])
  expect(links).toEqual([])
  expect(keyspaces).toEqual(['shop'])
})

test('a smallest failing set breaks the request, and an unknown consistency level has none', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const requestCutSets = (level: string) =>
    lsp.request<SmallestFailureResponse>('foretell/smallestLoss', {
      cluster: 'prod',
      keyspace: 'shop',
      operation: 'read',
      level,
      clientDatacenter: 'dc1',
    })
  const { sets, says } = await requestCutSets('LOCAL_QUORUM')
  expect(says).toMatch(/^It takes 2 nodes/)
  const lose = sets[0]!.map(name => `node:${name}`)
  const result = await lsp.request<SimulateResponse>('foretell/simulate', { lose, cluster: 'prod' })
  expect(result.markdown).toMatch(
    /FAIL.*LOCAL_QUORUM on keyspace shop fails for clients in dc1\..*assumed that clients use LOCAL_QUORUM/s,
  )
  expect((await requestCutSets('SIX')).sets).toEqual([])
})

test('advice depends on the duration of the outage', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const { answer } = await lsp.request<WhatIfEditorResponse>('foretell/whatIf', {
    lose: ['node:db11'],
    cluster: 'prod',
  })
  expect(answer!.advice.map(({ after, says }) => [after, says[0]])).toEqual([
    [0, expect.stringContaining('no repair is needed')],
    [10800, expect.stringContaining('Run `nodetool repair -full` on db11')],
    [864000, expect.stringContaining('db11')],
  ])
})

test('a broken tunnel has the URI of its file', async () => {
  const { files } = parseFixture(exampleMesh(3, { 3: { peers: { 2: undefined } } }))
  lsp = await startLspSession(Object.fromEntries(files.map(({ path, text }) => [path, text])))
  const { clusters } = await lsp.request<ClusterMapsResponse>('foretell/clusterMaps', {})
  expect(clusters[0]!.brokenTunnels).toMatchObject([{ uri: expect.stringMatching(/^file:.*\/db3\/wg0\.conf$/) }])
})

test('the fix of the first fault comes with the checksum of the text that it is for', async () => {
  const files = plant(createHealthyFiles(), 'mistyped address', 'por3')
  lsp = await startLspSession(Object.fromEntries(files))
  const { answer, fix } = await lsp.request<WhatIfEditorResponse>('foretell/whatIf', { cluster: 'shop', lose: [] })

  const { uri, file } = answer!.faults![0]!.places[0]!
  const text = files.get(file)!
  expect(fix!.changes![uri!]).toMatchObject([{ newText: '10.99.0.43' }])
  expect(fix!.checksums).toEqual({ [uri!]: computeChecksum(text.replaceAll('\n', '\r\n')) })
  expect(computeChecksum(`# new\n${text}`)).not.toBe(fix!.checksums![uri!])
})

test.each([
  ['other partitioner', ['far1'], undefined],
  ['misspelled WireGuard key', ['far1', 'far2'], undefined],
  ['other partitioner', ['far1', 'far2'], true],
] as const)('%s on %j: whether the fix asks for a preview', async (mistake, hosts, needsConfirmation) => {
  const files = hosts.reduce((all, host) => plant(all, mistake, host), createHealthyFiles())
  lsp = await startLspSession(Object.fromEntries(files))
  const { fix } = await lsp.request<WhatIfEditorResponse>('foretell/whatIf', { cluster: 'shop', lose: [] })

  expect(Object.keys(fix!.changes!)).toHaveLength(hosts.length)
  expect(fix!.annotation?.needsConfirmation).toBe(needsConfirmation)
})
