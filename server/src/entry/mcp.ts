/**
 * Entry point of the MCP server, which offers tools to agents over standard input and output. This bundle has only the
 * protocol, and the command line handles the tool calls.
 */
import { StdioServerTransport } from '@modelcontextprotocol/sdk/server/stdio.js'
import { type CliCommandResult, createMcpServer } from '../mcp/mcp-server.ts'

/** Serves requests until the client disconnects. `runCommand` runs a CLI command with the given arguments. */
export async function serveTools(
  version: string,
  runCommand: (argv: readonly string[]) => Promise<CliCommandResult>,
): Promise<void> {
  await createMcpServer(version, runCommand).connect(new StdioServerTransport())
  await new Promise(resolve => process.stdin.once('close', resolve))
}
