/** The map marks what Problems reports, including the errors of the comparison with HEAD. */

import { afterEach, expect, test } from 'vitest'
import { ok } from '../../../../server/src/core/control-flow/result.ts'
import type { WhatIfEditorResponse } from '../../../../server/src/lsp/commands/what-if-handler.ts'
import { compareRequest, whatIfRequest } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { type Files, healthy, spoil } from '../../../scenarios/mending/first-draft.ts'
import { type LspSession, startLspSession } from '../lsp-session.ts'

let lsp: LspSession
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

async function askMap(committed: Files, files: Files): Promise<WhatIfEditorResponse> {
  const readRevision = async (folder: string) =>
    ok(Object.entries(committed).map(([path, text]) => ({ uri: `${folder}/${path}`, text })))
  lsp = await startLspSession(files, { host: { readRevision } })
  await lsp.request(compareRequest, { base: 'HEAD' })
  return lsp.request(whatIfRequest, { cluster: 'Trams', lose: [] })
}

test('a node that will not start after an uncommitted edit is marked', async () => {
  const { answer } = await askMap(healthy, spoil([['graz3/cassandra-rackdc', 'rack3', 'rack4']]))
  expect(answer!.faults).toMatchObject([{ hosts: ['graz3'], assumesDeployed: true }])
  expect(answer!.banner).toMatchObject({ status: 'AT RISK', headline: 'Node graz3 will not start again' })
})

test('an edit that is a mistake by itself gets one entry', async () => {
  const { answer } = await askMap(healthy, spoil([['graz3/cassandra.yaml', 'Trams', 'Tram']]))
  expect(answer!.faults).toMatchObject([{ hosts: ['graz3'] }])
})

test('an oversized MTU is marked, and every fault has its own fix', async () => {
  const files = spoil([
    ['porto2/wg0.conf', /MTU = \d+/, 'MTU = 1500'],
    ['graz1/cassandra.yaml', 'phi_convict_threshold', 'phi_convict_treshold'],
  ])
  const { answer, fixes } = await askMap(files, files)
  expect(answer!.banner.status).toBe('AT RISK')
  expect(answer!.faults).toMatchObject([{ hosts: ['graz1'] }, { hosts: ['porto2'] }])
  expect(answer!.faults!.map(({ id }) => Object.keys(fixes![id]!.changes!)[0])).toEqual(
    ['graz1/cassandra.yaml', 'porto2/wg0.conf'].map(path => lsp.uri(path)),
  )
})
