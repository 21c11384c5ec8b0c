/** Tests `foretell/initialConfig`, which gives the editor the text of a new foretell.yaml. */
import { afterEach, expect, test } from 'vitest'
import {
  type InitialConfigResponse,
  initialConfigRequest,
} from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { type LspSession, startLspSession } from '../lsp-session.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

let lsp: LspSession
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

const requestText = async (folder: string) =>
  (await lsp.request<InitialConfigResponse>(initialConfigRequest, { folder })).text

test('describes the datacenters and keyspaces of the folder', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const text = await requestText(lsp.uri(''))
  expect(text).toContain('between: [dc1, dc2]')
  expect(text).toContain('keyspace: shop')
  expect(await requestText('file:///elsewhere')).toBe('')
})

test('leaves out the datacenters of other workspace folders', async () => {
  lsp = await startLspSession(createTwoDcFiles(), { folders: ['dc1', 'dc2'] })
  const text = await requestText(lsp.uri('dc2'))
  expect(text).toContain('dc2: { racks')
  expect(text).not.toContain('dc1')
})
