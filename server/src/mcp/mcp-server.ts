/** Model Context Protocol (MCP) server, which lets a client list and call the tools. */
import { McpServer } from '@modelcontextprotocol/sdk/server/mcp.js'
import { tools } from './tools.ts'

/** The maximum number of characters in a response. Clients truncate or reject longer ones. */
const maxResponseLength = 60_000

const instructions = [
  'Foretell reads the configuration of Apache Cassandra clusters and of WireGuard meshes as files.',
  'It connects to nothing and changes nothing.',
  'Begin with nodes, to see what is there; run check after every edit;',
  'run simulate or resilience before something is switched off.',
  'Say "unknown" where an answer says so: it is neither good nor bad news.',
].join(' ')

/** The result of a CLI command: its exit status, standard output and standard error. */
export interface CommandResult {
  readonly status: number
  readonly output: string
  readonly errorOutput: string
}

/** Creates a server that has no transport yet. `runCommand` runs a CLI command with the given arguments. */
export function createMcpServer(
  version: string,
  runCommand: (argv: readonly string[]) => Promise<CommandResult>,
): McpServer {
  const server = new McpServer({ name: 'foretell', title: 'Foretell', version }, { instructions })
  for (const { name, title, description, input, toArgv } of tools)
    server.registerTool(
      name,
      {
        title,
        description,
        inputSchema: input,
        annotations: { readOnlyHint: true, idempotentHint: true, openWorldHint: false },
      },
      async (args: Readonly<Record<string, unknown>>) => {
        const { status, output, errorOutput } = await runCommand(toArgv(args))
        const text = [errorOutput.trimEnd(), output.trimEnd()].filter(part => part !== '').join('\n')
        return {
          isError: status === 2 && output === '',
          content: [{ type: 'text' as const, text: truncateResponse(text) }],
        }
      },
    )
  return server
}

function truncateResponse(text: string): string {
  if (text.length <= maxResponseLength) return text
  const end = text.lastIndexOf('\n', maxResponseLength)
  const kept = text.slice(0, end > 0 ? end : maxResponseLength)
  const omittedCount = text.length - kept.length
  return `${kept}\n\n… ${omittedCount} characters more: ask for a part, by path, cluster, keyspace or select.`
}
