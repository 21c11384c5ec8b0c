/** Tests every MCP tool of the built server, using the MCP SDK's client. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Client } from '@modelcontextprotocol/sdk/client/index.js'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { createLink } from '../../support/platform.ts'
import { callTool, connect, root } from './mcp-client.ts'

describe('MCP tools on a sample', () => {
  let client: Client
  beforeAll(async () => {
    client = await connect(join(root, 'samples/failover'))
  })
  afterAll(() => client.close())

  test('every tool has a description and is marked read-only', async () => {
    const { tools } = await client.listTools()
    expect(tools.map(({ name }) => name).sort()).toEqual(Object.keys(toolCases).sort())
    for (const { description, annotations, inputSchema } of tools) {
      expect(description).toMatch(/\.$/)
      expect(annotations).toMatchObject({ readOnlyHint: true, openWorldHint: false })
      expect(inputSchema.type).toBe('object')
    }
  })

  const toolCases: Readonly<Record<string, readonly [args: Record<string, unknown>, expected: RegExp]>> = {
    check: [{ select: ['consistency'] }, /Checked 6 nodes in \d+ files/],
    nodes: [{ settings: ['num_tokens'] }, /Setting num_tokens/],
    simulate: [{ lose: ['dc:us-east'], for: '6h' }, /us-east/],
    resilience: [{ level: 'LOCAL_QUORUM' }, /Outages that keyspace orders survives/],
    plan: [{ procedure: 'rolling-restart' }, /restart every node/],
    explain: [{ rule: 'seeds/too-few' }, /seeds\/too-few/],
  }
  test.each(Object.entries(toolCases))('%s returns the output of its CLI command', async (name, [args, expected]) => {
    expect(await callTool(client, name, args)).toEqual({ isError: false, text: expect.stringMatching(expected) })
  })

  test("returns the CLI's JSON when the format is json", async () => {
    const { text } = await callTool(client, 'nodes', { format: 'json' })
    expect(JSON.parse(text)).toMatchObject({ version: 1, clusters: [{ nodes: { length: 6 } }] })
  })

  test('an unknown name is an error with a suggestion', async () => {
    const { text, isError } = await callTool(client, 'simulate', { lose: ['dc:us-eats'] })
    expect({ text, isError }).toEqual({ isError: true, text: expect.stringContaining('us-east') })
  })

  test('treats an argument that looks like an option as a path', async () => {
    const { text, isError } = await callTool(client, 'check', { paths: ['--fix'] })
    expect({ text, isError }).toEqual({ isError: true, text: expect.stringContaining('--fix') })
  })
})

test('docs/agents.md lists every tool, and its configurations start the server', async () => {
  const page = readFileSync(join(root, 'docs/agents.md'), 'utf8')
  const folder = join(root, 'samples/single-seed')
  const setups = [...page.matchAll(/"command": ("\w+"), "args": (\[.*?\])/g)].map(([, ...groups]) => groups.join())
  expect(setups).toHaveLength(2)
  for (const setup of setups) {
    const [command, args] = JSON.parse(`[${setup}]`) as [string, string[]]
    expect([command, args[0]]).toEqual(['foretell', 'mcp'])
    const client = await connect(args[1]!.replace(/^\.$|^\$\{workspaceFolder\}$/, folder))
    const { tools } = await client.listTools()
    for (const { name } of tools) expect(page).toContain(`\`${name}\``)
    await client.close()
  }
})

test("reads no files outside the server's folder", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-test-'))
  const inside = join(folder, 'inside')
  mkdirSync(inside)
  writeFileSync(join(folder, 'foretell.yaml'), 'cassandra: "3.11"\n')
  writeFileSync(join(folder, 'cassandra.yaml'), 'cluster_name: outside\nnum_tokens: 16\nlisten_address: 10.0.0.9\n')
  writeFileSync(join(inside, 'cassandra.yaml'), 'cluster_name: inside\nnum_tokens: 16\nlisten_address: 10.0.0.1\n')
  createLink('../cassandra.yaml', join(inside, 'cassandra-link.yaml'))
  const client = await connect(inside)
  try {
    for (const path of ['..', '../cassandra.yaml', join(folder, 'cassandra.yaml'), 'cassandra-link.yaml']) {
      const { text } = await callTool(client, 'check', { paths: [path] })
      expect(text).toMatch(/outside the workspace|symbolic link/)
      expect(text).not.toContain('outside"')
    }
    const { text } = await callTool(client, 'nodes', { format: 'json' })
    expect(JSON.parse(text).clusters.map(({ cluster }: { cluster: string }) => cluster)).toEqual(['inside'])
    // The foretell.yaml in the parent directory must not apply.
    expect(JSON.parse(text).clusters[0].release).toMatchObject({ stated: false })
  } finally {
    await client.close()
    rmSync(folder, { recursive: true })
  }
})

test('simulate starts from saved output without `lose`, and ignores its down nodes with `allUp`', async () => {
  const client = await connect(join(root, 'samples/running-cluster'))
  onTestFinished(() => client.close())
  const listDown = async (args: object) =>
    JSON.parse((await callTool(client, 'simulate', { format: 'json', level: 'ONE', ...args })).text).clusters[0].lost
      .nodes
  expect(await listDown({})).toEqual(['10.1.0.12'])
  expect(await listDown({ allUp: true })).toEqual([])
})
