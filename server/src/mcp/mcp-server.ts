/** Model Context Protocol (MCP) server, which lets a client list and call the tools. */
import { McpServer } from '@modelcontextprotocol/sdk/server/mcp.js'
import { mcpTools } from './tools.ts'

/** The maximum number of characters in a response. Clients truncate or reject longer ones. */
const maxResponseLength = 60_000

const instructions = [
  'Foretell analyzes the configuration files of Apache Cassandra clusters and WireGuard meshes.',
  'It never connects to a cluster and never changes a file.',
  'Call nodes first to see which clusters were found. Call check after every edit.',
  'Call simulate or resilience before taking a node, rack, datacenter or tunnel down.',
  'If a result is "unknown", report it as unknown. It means neither success nor failure.',
].join(' ')

/** The result of a CLI command: its exit status, standard output and standard error. */
export interface CliCommandResult {
  readonly status: number
  readonly output: string
  readonly errorOutput: string
}

/** Creates a server that has no transport yet. `runCommand` runs a CLI command with the given arguments. */
export function createMcpServer(
  version: string,
  runCommand: (argv: readonly string[]) => Promise<CliCommandResult>,
): McpServer {
  const server = new McpServer({ name: 'foretell', title: 'Foretell', version }, { instructions })
  for (const { name, title, description, input, toArgv } of mcpTools)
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
  const advice = 'Narrow the request with path, cluster, keyspace or select.'
  return `${kept}\n\n… ${omittedCount} more characters were omitted. ${advice}`
}
