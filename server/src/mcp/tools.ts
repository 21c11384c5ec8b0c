/**
 * Definitions of the MCP tools. Each tool runs a CLI command, so that agents, users and CI pipelines get the same
 * results. All tools are read-only.
 */
import { z } from 'zod/mini'
import { allVersionSeries } from '../core/catalog/versions/version-series.ts'

export interface ToolDefinition {
  readonly name: string
  readonly title: string
  readonly description: string
  readonly input: Readonly<Record<string, z.ZodMiniType>>
  /** Converts the tool's input to the arguments of the equivalent CLI command. */
  toArgv(args: Readonly<Record<string, unknown>>): readonly string[]
}

const optionalString = (description: string) => z.optional(z.string().check(z.describe(description)))
const optionalStrings = (description: string) => z.optional(z.array(z.string()).check(z.describe(description)))

const path = optionalString('A folder below the root, relative to it. Without it everything is read.')
const format = z.optional(
  z.enum(['text', 'json']).check(z.describe('text: as people read it, and shorter (default). json: for a program.')),
)
const verbose = z.optional(z.boolean().check(z.describe('Leave nothing out of the text.')))
const workspaceInputs = {
  cassandra: optionalString(
    `Judge for this release instead of the recognised one: ${allVersionSeries.join(', ')}, or a patch level.`,
  ),
  cluster: optionalString('Only this cluster.'),
}
const scenarioInputs = {
  keyspace: optionalString('Only this keyspace.'),
  level: optionalString('Only this consistency level, such as LOCAL_QUORUM.'),
  operation: z.optional(z.enum(['read', 'write', 'lwt', 'counter', 'batch', 'scan'])),
  clientDatacenter: optionalString('Only clients of this datacenter.'),
  replication: optionalString("A replication to try instead of the schema's: dc1:3,dc2:2 or 3 or SimpleStrategy:3."),
  verbose,
}

/**
 * Maps CLI options to input keys. Values are passed as `--option=value`, so that they cannot be mistaken for options.
 */
const optionInputKeys: readonly (readonly [option: string, key: string])[] = [
  ['--cassandra', 'cassandra'],
  ['--cluster', 'cluster'],
  ['--keyspace', 'keyspace'],
  ['--level', 'level'],
  ['--operation', 'operation'],
  ['--client-dc', 'clientDatacenter'],
  ['--replication', 'replication'],
  ['--for', 'for'],
  ['--lose', 'lose'],
  ['--select', 'select'],
  ['--ignore', 'ignore'],
  ['--settings', 'settings'],
]

/** Options that take several values as one comma-separated argument. */
const commaSeparatedOptions = new Set(['--select', '--ignore', '--settings'])

function buildArgv(command: string, args: Readonly<Record<string, unknown>>): readonly string[] {
  const options = optionInputKeys.flatMap(([option, key]) => {
    const values = toStringArray(args[key])
    const optionValues = commaSeparatedOptions.has(option) && values.length > 0 ? [values.join(',')] : values
    return optionValues.map(value => `${option}=${value}`)
  })
  const format = args.format === 'json' ? 'json' : 'pretty'
  const flags = args.verbose === true ? ['--verbose'] : []
  return [
    command,
    `--format=${format}`,
    ...flags,
    ...options,
    '--',
    ...toStringArray(args.paths),
    ...toStringArray(args.path),
  ]
}

function toStringArray(value: unknown): readonly string[] {
  if (value === undefined) return []
  return Array.isArray(value) ? value.map(String) : [String(value)]
}

export const tools: readonly ToolDefinition[] = [
  {
    name: 'check',
    title: 'Check configuration',
    description:
      'Says what is wrong in the configuration of Cassandra clusters and WireGuard meshes, what will break later, why, and what to do. Run it after every edit of cassandra.yaml, rackdc and topology properties, CQL keyspaces, JVM options, WireGuard .conf, or of the compose files, manifests and inventories that declare them.',
    input: {
      paths: optionalStrings(
        'Files or folders below the root whose findings are wanted; they are judged with all the others.',
      ),
      select: optionalStrings('Only these rules, or groups of them: "seeds", "mtu/left-to-chance".'),
      ignore: optionalStrings('All but these rules or groups.'),
      ...workspaceInputs,
      format,
    },
    toArgv: args => buildArgv('check', args),
  },
  {
    name: 'nodes',
    title: 'Show what was recognised',
    description:
      'Lists the clusters, datacenters, racks, nodes and keyspaces that the files describe, which files make each node, and what was left out and why. With settings: the value that each node really starts with, and the line to edit.',
    input: {
      path,
      settings: optionalStrings('Settings of cassandra.yaml to show for every node; nested ones dotted.'),
      verbose,
      ...workspaceInputs,
      format,
    },
    toArgv: args => buildArgv('nodes', args),
  },
  {
    name: 'simulate',
    title: 'Simulate a failure',
    description:
      'Shows which reads, writes and logins succeed while nodes, racks, datacenters, tunnels or gateways are down, and what to do afterwards. Call it before a restart, a removal or a failover.',
    input: {
      path,
      lose: z
        .array(z.string())
        .check(
          z.describe('What is down: node:NAME, rack:DC/RACK, dc:NAME, tunnel:A/B, gateway:NAME, or a unique name.'),
        ),
      for: optionalString('How long the outage lasts: 90s, 30m, 6h, 10d.'),
      ...scenarioInputs,
      ...workspaceInputs,
      format,
    },
    toArgv: args => buildArgv('simulate', args),
  },
  {
    name: 'resilience',
    title: 'Show what keyspaces survive',
    description:
      'Says for each keyspace, consistency level and client datacenter how many nodes, racks, datacenters, tunnels and gateways may be lost, the smallest losses that break it, and which nodes may be restarted together.',
    input: { path, ...scenarioInputs, ...workspaceInputs, format },
    toArgv: args => buildArgv('resilience', args),
  },
  {
    name: 'explain',
    title: 'Explain a rule',
    description: 'The page of one rule: why it matters, what to do, an example, and its sources.',
    input: { rule: z.string().check(z.describe('The id of a rule as in the findings, or a word to look for.')) },
    toArgv: args => ['explain', '--', String(args.rule)],
  },
]
