/** Model Context Protocol (MCP) server, which lets a client list and call the tools. */

import { McpServer } from '@modelcontextprotocol/sdk/server/mcp.js'
import type { CallToolResult } from '@modelcontextprotocol/sdk/types.js'
import { mcpTools } from './tools.ts'

/** The maximum number of characters in a response. Clients truncate or reject longer ones. */
const maxResponseLength = 60_000
const narrowingAdvice = 'Narrow the request with path, cluster, keyspace, level, operation or select.'

const instructions = [
  'Foretell analyzes the configuration files of Apache Cassandra clusters and WireGuard meshes.',
  'It never connects to a cluster and never changes a file.',
  'Call nodes first to see which clusters were found. Call check after every edit.',
  'Call simulate or resilience before taking a node, rack, datacenter or tunnel down.',
  'If a result is "unknown", report it as unknown. It means neither success nor failure.',
  'A result of "fails" with trafficMovesTo is a warning: the application works if its traffic moves to a surviving datacenter.',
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
        const result = await runCommand(toArgv(args))
        return args.format === 'json' && result.output !== '' ? toJsonResponse(result) : toTextResponse(result)
      },
    )
  return server
}

function createResponse(isError: boolean, texts: readonly string[]): CallToolResult {
  return { isError, content: texts.map(text => ({ type: 'text', text })) }
}

function toTextResponse({ status, output, errorOutput }: CliCommandResult): CallToolResult {
  const text = [errorOutput.trimEnd(), output.trimEnd()].filter(part => part !== '').join('\n')
  return createResponse(status === 2 && output === '', [truncateResponse(text)])
}

/** The fields of a cluster that grow with its keyspaces and nodes, largest first. */
const detailFields = ['outcomes', 'rows', 'workloads', 'numbers', 'says', 'restartBatches']

/**
 * The first item is always a whole JSON document, or else the response is an error. Warnings follow separately. A
 * simulation that is too large loses its details, and keeps its verdict and scorecard.
 */
function toJsonResponse({ output, errorOutput }: CliCommandResult): CallToolResult {
  const report: { readonly clusters?: readonly Record<string, unknown>[] } = JSON.parse(output)
  const clusters = (report.clusters ?? []).filter(cluster => 'result' in cluster || 'scorecard' in cluster)
  let json = JSON.stringify(report)
  const problem = `The JSON result has ${json.length} characters, but the limit is ${maxResponseLength}.`
  const omitted: string[] = []
  for (const field of detailFields) {
    if (json.length <= maxResponseLength || !clusters.some(cluster => field in cluster)) continue
    for (const cluster of clusters) delete cluster[field]
    omitted.push(field)
    json = JSON.stringify({ ...report, omitted })
  }
  if (json.length > maxResponseLength)
    return createResponse(true, [`${problem} ${narrowingAdvice} Or use format text.`])
  const notes = [
    omitted.length > 0 ? `${problem} Omitted: ${omitted.join(', ')}. ${narrowingAdvice}` : '',
    errorOutput.trimEnd(),
  ]
  return createResponse(false, [json, ...notes.filter(note => note !== '').map(truncateResponse)])
}

function truncateResponse(text: string): string {
  if (text.length <= maxResponseLength) return text
  const end = text.lastIndexOf('\n', maxResponseLength)
  const kept = text.slice(0, end > 0 ? end : maxResponseLength)
  const omittedCount = text.length - kept.length
  return `${kept}\n\n… ${omittedCount} more characters were omitted. ${narrowingAdvice}`
}
