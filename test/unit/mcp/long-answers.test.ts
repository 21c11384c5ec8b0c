/** Tests what the MCP server does with an answer that exceeds its limit. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { callTool, connect, root } from './mcp-client.ts'

test('JSON that is too long keeps the scorecard, and names the fields that it drops', async () => {
  const client = await connect(join(root, 'samples/two-datacenters'))
  onTestFinished(() => client.close())
  const { content, isError } = await client.callTool({ name: 'resilience', arguments: { format: 'json' } })
  const [text, note] = (content as { text: string }[]).map(item => item.text)
  expect(isError).not.toBe(true)
  const { clusters, omitted } = JSON.parse(text!)
  expect(omitted).toEqual(['rows'])
  expect(clusters[0]).not.toHaveProperty('rows')
  expect(clusters[0].scorecard).toContainEqual({ failure: 'datacenter', result: 'ok', example: null })
  expect(clusters[0].restartBatches.flat()).toHaveLength(6)
  expect(note).toMatch(/Omitted: rows\. Narrow the request/)
  const narrowed = await callTool(client, 'resilience', { format: 'json', level: 'QUORUM' })
  expect(JSON.parse(narrowed.text)).not.toHaveProperty('omitted')
  expect(JSON.parse(narrowed.text).clusters[0].rows.length).toBeGreaterThan(0)
})

test('other JSON that is too long is an error, and is never truncated', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-mcp-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const settings = Array.from({ length: 400 }, (_, index) => `no_such_setting_${index}: 1\n`)
  writeFileSync(
    join(folder, 'cassandra.yaml'),
    `cluster_name: shop\nnum_tokens: 16\nlisten_address: 10.0.0.1\n${settings.join('')}`,
  )
  const client = await connect(folder)
  onTestFinished(() => client.close())
  expect(await callTool(client, 'check', { format: 'json' })).toEqual({
    isError: true,
    text: expect.stringContaining('Narrow the request'),
  })
})
