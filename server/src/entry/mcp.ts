/** Tools for agents over standard input and output. The command line answers them: this file has the protocol only. */
import { StdioServerTransport } from '@modelcontextprotocol/sdk/server/stdio.js'
import { type CommandResult, createMcpServer } from '../mcp/serve-tools.ts'

/** Serves until the client leaves; `ask` runs the words of a command line. */
export async function serveTools(
  version: string,
  runCommand: (argv: readonly string[]) => Promise<CommandResult>,
): Promise<void> {
  await createMcpServer(version, runCommand).connect(new StdioServerTransport())
  await new Promise(resolve => process.stdin.once('close', resolve))
}
