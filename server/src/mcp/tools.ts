/**
 * What an agent can ask: each tool is a command of the command line, so that an agent, a person and a pipeline get one
 * answer. A tool only reads.
 */
import { z } from 'zod/mini'
import { releaseLines } from '../core/catalog/releases/release-lines.ts'

export interface Tool {
  readonly name: string
  readonly title: string
  readonly description: string
  readonly input: Readonly<Record<string, z.ZodMiniType>>
  /** The words of the command line that ask the same. */
  words(given: Readonly<Record<string, unknown>>): readonly string[]
}

const text = (description: string) => z.optional(z.string().check(z.describe(description)))
const texts = (description: string) => z.optional(z.array(z.string()).check(z.describe(description)))

const path = text('A folder below the root, relative to it. Without it everything is read.')
const format = z.optional(
  z.enum(['text', 'json']).check(z.describe('text: as people read it, and shorter (default). json: for a program.')),
)
const verbose = z.optional(z.boolean().check(z.describe('Leave nothing out of the text.')))
const ofWorkspace = {
  cassandra: text(
    `Judge for this release instead of the recognised one: ${releaseLines.join(', ')}, or a patch level.`,
  ),
  cluster: text('Only this cluster.'),
}
const ofRequests = {
  keyspace: text('Only this keyspace.'),
  level: text('Only this consistency level, such as LOCAL_QUORUM.'),
  operation: z.optional(z.enum(['read', 'write', 'lwt', 'counter', 'batch', 'scan'])),
  clientDatacenter: text('Only clients of this datacenter.'),
  replication: text("A replication to try instead of the schema's: dc1:3,dc2:2 or 3 or SimpleStrategy:3."),
  verbose,
}

/** Option → key of the input. A value stands in the same word, so that it can never be taken for an option. */
const optionNames: readonly (readonly [option: string, key: string])[] = [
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

/** Options that take several values as one word. */
const joined = new Set(['--select', '--ignore', '--settings'])

function wordsOf(command: string, given: Readonly<Record<string, unknown>>): readonly string[] {
  const options = optionNames.flatMap(([option, key]) => {
    const values = listOf(given[key])
    const words = joined.has(option) && values.length > 0 ? [values.join(',')] : values
    return words.map(word => `${option}=${word}`)
  })
  const format = given.format === 'json' ? 'json' : 'pretty'
  const flags = given.verbose === true ? ['--verbose'] : []
  return [command, `--format=${format}`, ...flags, ...options, '--', ...listOf(given.paths), ...listOf(given.path)]
}

function listOf(value: unknown): readonly string[] {
  if (value === undefined) return []
  return Array.isArray(value) ? value.map(String) : [String(value)]
}

export const tools: readonly Tool[] = [
  {
    name: 'check',
    title: 'Check configuration',
    description:
      'Says what is wrong in the configuration of Cassandra clusters and WireGuard meshes, what will break later, why, and what to do. Run it after every edit of cassandra.yaml, rackdc and topology properties, CQL keyspaces, JVM options, WireGuard .conf, or of the compose files, manifests and inventories that declare them.',
    input: {
      paths: texts('Files or folders below the root whose findings are wanted; they are judged with all the others.'),
      select: texts('Only these rules, or groups of them: "seeds", "mtu/left-to-chance".'),
      ignore: texts('All but these rules or groups.'),
      ...ofWorkspace,
      format,
    },
    words: given => wordsOf('check', given),
  },
  {
    name: 'nodes',
    title: 'Show what was recognised',
    description:
      'Lists the clusters, datacenters, racks, nodes and keyspaces that the files describe, which files make each node, and what was left out and why. With settings: the value that each node really starts with, and the line to edit.',
    input: {
      path,
      settings: texts('Settings of cassandra.yaml to show for every node; nested ones dotted.'),
      verbose,
      ...ofWorkspace,
      format,
    },
    words: given => wordsOf('nodes', given),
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
      for: text('How long the outage lasts: 90s, 30m, 6h, 10d.'),
      ...ofRequests,
      ...ofWorkspace,
      format,
    },
    words: given => wordsOf('simulate', given),
  },
  {
    name: 'resilience',
    title: 'Show what keyspaces survive',
    description:
      'Says for each keyspace, consistency level and client datacenter how many nodes, racks, datacenters, tunnels and gateways may be lost, the smallest losses that break it, and which nodes may be restarted together.',
    input: { path, ...ofRequests, ...ofWorkspace, format },
    words: given => wordsOf('resilience', given),
  },
  {
    name: 'explain',
    title: 'Explain a rule',
    description: 'The page of one rule: why it matters, what to do, an example, and its sources.',
    input: { rule: z.string().check(z.describe('The id of a rule as in the findings, or a word to look for.')) },
    words: given => ['explain', '--', String(given.rule)],
  },
]
