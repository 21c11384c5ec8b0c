/** Starts the built MCP server and calls its tools, using the MCP SDK's client. */
import { join } from 'node:path'
import { Client } from '@modelcontextprotocol/sdk/client/index.js'
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js'

export const root = join(import.meta.dirname, '../../..')

export async function connect(folder: string): Promise<Client> {
  const client = new Client({ name: 'test', version: '1' })
  const args = [join(root, 'dist/cli.cjs'), 'mcp', folder]
  await client.connect(new StdioClientTransport({ command: process.execPath, args, stderr: 'pipe' }))
  return client
}

export async function callTool(client: Client, name: string, args: Record<string, unknown> = {}) {
  const { content, isError } = await client.callTool({ name, arguments: args })
  const [firstContent] = content as { type: string; text: string }[]
  return { text: firstContent!.text, isError: isError === true }
}
