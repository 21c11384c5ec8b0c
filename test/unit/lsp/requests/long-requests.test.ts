/** Tests that a simulation can be canceled, reports its progress, and does not block other requests. */

import { afterEach, describe, expect, test } from 'vitest'
import { CancellationTokenSource } from 'vscode-languageserver'
import { type LspSession, startLspSession } from '../lsp-session.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

let lsp: LspSession | undefined
afterEach(async () => {
  await lsp?.end()
  lsp = undefined
})

/** Keyspaces with different replication factors, so that each takes its own time slice. */
const schema = Array.from(
  { length: 6 },
  (_, i) =>
    `CREATE KEYSPACE k${i} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${(i % 3) + 1}, 'dc2': ${i < 3 ? 1 : 2}};\n`,
).join('')
const files = { ...createTwoDcFiles(), 'schema.cql': schema }
const failure = { lose: ['node:db11'] }

describe('foretell/simulate', () => {
  test('fails with RequestCancelled when canceled, and handles the next request', async () => {
    lsp = await startLspSession(files)
    const source = new CancellationTokenSource()
    const response = lsp.client.sendRequest('foretell/simulate', failure, source.token)
    source.cancel()
    await expect(response).rejects.toMatchObject({ code: -32800 })
    expect(lsp.errors).toEqual([])
    expect(await lsp.request('foretell/simulate', failure)).toMatchObject({ report: { version: 1 } })
  })
  test('reports progress if the client sends a progress token', async () => {
    lsp = await startLspSession(files)
    const progress: { token: string; value: { kind: string; message?: string; cancellable?: boolean } }[] = []
    lsp.client.onNotification('$/progress', message => void progress.push(message as (typeof progress)[number]))
    await lsp.request('foretell/simulate', { ...failure, workDoneToken: 'mine' })
    expect(new Set(progress.map(({ token }) => token))).toEqual(new Set(['mine']))
    const kinds = progress.map(({ value }) => value.kind)
    expect([kinds[0], kinds.at(-1)]).toEqual(['begin', 'end'])
    expect(progress[0]!.value.cancellable).toBe(true)
    expect(progress.filter(({ value }) => value.kind === 'report').map(({ value }) => value.message)).toContain(
      'k0 from dc1',
    )
  })
  test('lets other requests finish while it runs', async () => {
    lsp = await startLspSession(files)
    const order: string[] = []
    const slowRequest = lsp.request('foretell/simulate', failure).then(() => order.push('simulation'))
    const fastRequest = lsp.request('foretell/explainRule', { rule: 'seeds/too-few' }).then(() => order.push('rule'))
    await Promise.all([slowRequest, fastRequest])
    expect(order).toEqual(['rule', 'simulation'])
  })
})
