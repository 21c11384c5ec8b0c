/** Tests that the MCP tools of the built server print no secret. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { callTool, connect, root } from './mcp-client.ts'

test('no tool shows the password of a client or of saved output', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-mcp-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const output = readFileSync(join(root, 'samples/running-cluster/cluster.txt'), 'utf8')
  const files = {
    'cluster.txt': `$ nodetool -u ops -pw hunter2 status\n${output}`,
    'web/application.yml':
      'spring.cassandra: { contact-points: 10.1.0.11, local-datacenter: ams, password: hunter2 }\n',
    'shop/application.conf':
      'datastax-java-driver { basic.contact-points = ["10.1.0.11"], advanced.auth-provider.password = hunter2 }\n',
  }
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(join(folder, path, '..'), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  const client = await connect(folder)
  onTestFinished(() => client.close())
  const texts: string[] = []
  for (const name of ['check', 'nodes', 'simulate', 'resilience'])
    for (const format of [{}, { format: 'json' }])
      texts.push(
        (await callTool(client, name, name === 'simulate' ? { ...format, lose: ['node:10.1.0.13'] } : format)).text,
      )
  for (const expected of ['live/secret-in-output', 'web/application.yml', 'shop/application.conf'])
    expect(texts.join()).toContain(expected)
  expect(texts.join()).not.toContain('hunter2')
})
