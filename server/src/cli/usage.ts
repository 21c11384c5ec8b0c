/** What can be asked of the command line, in words; and what is said when it is asked wrongly. */
import { releaseLines } from '../core/catalog/releases/release-lines.ts'
import { documentationAddress } from '../core/help/documentation-address.ts'
import { unknownNameText } from '../core/help/unknown-name.ts'
import { allProcedures } from '../core/plans/all-procedures.ts'

/** Wrong usage: the reason goes to standard error, the exit status is 2. */
export class UsageError extends Error {}

export const commands = [
  'check',
  'nodes',
  'simulate',
  'resilience',
  'replicas',
  'plan',
  'tokens',
  'diff',
  'calculate',
  'report',
  'explain',
  'rules',
  'schema',
  'init',
  'completion',
  'lsp',
  'mcp',
] as const
export type Command = (typeof commands)[number]

const workspaceOptions = `  --cassandra LINE[.PATCH]   judge for this release: ${releaseLines.join(', ')}
  --config FILE              this foretell.yaml instead of the one found
  --cluster NAME             only this cluster`

const scenarioOptions = `  --replication REPLICATION  try this replication instead of the schema's:
                             dc1:3,dc2:2  or  3  or  SimpleStrategy:3
  --keyspace NAME            only this keyspace
  --level LEVEL              only this consistency level
  --operation OPERATION      read, write, lwt, counter, batch, scan
  --client-dc DC             only clients in this datacenter
  --verbose                  show all consistency levels, keyspaces and clients
  --format FORMAT            pretty (default), json, markdown`

const pages: Readonly<Record<Command, string>> = {
  check: `foretell check [PATH…]

Says what is wrong in the files, and what will break later and why.

A path is judged with its workspace: the nearest folder above it with a
foretell.yaml, else the working directory. Shown is what concerns the paths.

  --format FORMAT            pretty (default), concise, json, sarif, github,
                             gitlab, junit, markdown
  --output-file FILE         write there instead of to standard output
  -q, --quiet                findings only, no summary
  --select RULE,…            only these, or groups: seeds,mtu/left-to-chance
  --ignore RULE,…            all but these
  --fail-on SEVERITY         error (default), warning, info, hint, never
  --fix                      apply safe fixes, then say what is left
  --fix --diff               print what --fix would write
  --baseline FILE            do not show the findings that FILE knows
  --update-baseline          write all findings into the baseline
                             (default: .foretell-baseline.json)
${workspaceOptions}
  --stdin                    read one file from standard input …
  --stdin-filename NAME      … as if it were NAME
  --isolated                 judge each file as if it were alone
  --allow-empty              nothing to judge is no failure

Exit status: 0 nothing at or above --fail-on, 1 findings, 2 wrong usage, a path
that cannot be opened, or nothing to judge.
Environment: NO_COLOR, FORCE_COLOR, COLUMNS.

Examples:
  foretell check
  foretell check hosts/db1 schema.cql --fail-on warning
  foretell check --format sarif --output-file foretell.sarif
  foretell check --select security,wireguard --format concise`,
  nodes: `foretell nodes [PATH]

Lists the clusters, nodes and keyspaces that were found, and the files that were
left out, with the reason.

  --settings KEY,…           also show these settings of each node, and where
                             each value is set; use dots for nested settings
  --verbose                  list every file of every node
  --format FORMAT            pretty (default), json
${workspaceOptions}

Example:
  foretell nodes --settings num_tokens,server_encryption_options.enabled`,
  simulate: `foretell simulate [PATH]

Shows which reads, writes and logins succeed during an outage, and what to do
afterwards. Without a schema, it assumes a keyspace with RF 3 per datacenter.

  --lose TARGET              what is down: node:NAME  rack:DC/RACK  dc:NAME
                             tunnel:A/B  gateway:NAME, or just a unique name;
                             repeat the option for several
  --for DURATION             how long the outage lasts: 90s, 30m, 6h, 10d
${scenarioOptions}
${workspaceOptions}

Examples:
  foretell simulate --lose db1
  foretell simulate --lose rack:east/r1 --lose tunnel:db1/db4 --for 4h
  foretell simulate --lose dc:east --replication east:3,west:2`,
  resilience: `foretell resilience [PATH]

Shows how many node, rack and datacenter failures each keyspace tolerates at
each consistency level, and which nodes can be restarted together.

${scenarioOptions}
${workspaceOptions}

Example:
  foretell resilience --keyspace shop --replication east:3,west:3`,
  replicas: `foretell replicas [PATH]

Says which nodes hold what.

  --keyspace NAME            the keyspace; needed when there are several
  --key VALUE                the replicas of this key; repeat it for a
                             composite key …
  --type TYPE                … each with its type: text, int, bigint, uuid …
  --format FORMAT            pretty (default), json
${workspaceOptions}

Example:
  foretell replicas --keyspace shop --key 42 --type int`,
  plan: `foretell plan WHAT [PATH]

Writes a procedure for this very cluster: files, commands and conditions of each
step, and what clients' requests survive after it, as the simulator answers it.

${allProcedures.map(({ name, summary, usage }) => `  ${name}\n      ${summary}\n      ${usage}`).join('\n')}

  --to VALUE                 what it is to be
  --dc, --node, --keyspace   what it is about
  --new NAME=ADDRESS,RACK,ENDPOINT
                             a node that is to come; repeat it for more. The
                             endpoint is its address outside of the tunnels
  --format FORMAT            pretty (default), markdown, json
${workspaceOptions}

Example:
  foretell plan upgrade --to 5.0 --format markdown`,
  diff: `foretell diff --base REF|DIR [PATH]

Says what an edit does to running clusters: what a node refuses at its next
start, what clients and other nodes notice, which losses are survived no more,
and which data has to move.

  --base REF|DIR             what PATH was before: a branch, tag or commit of
                             its repository, or a folder; no file is touched
  --format FORMAT            pretty (default), json, markdown, sarif, github
  --output-file FILE         write there instead of to standard output
  --fail-on SEVERITY         error (default), warning, info, hint, never; only
                             findings that are new count
${workspaceOptions}

Examples:
  foretell diff --base main
  foretell diff --base origin/main --format markdown --fail-on never
  foretell diff --base ../before hosts`,
  tokens: `foretell tokens

Plans a ring: tokens as Cassandra 4.0 and later allocate them to nodes that join
in turn over the racks, and how even the shares will be.

  --nodes N                  nodes of the datacenter
  --racks N                  racks (default: the factor)
  --num-tokens N             tokens of each node (default: 16)
  --factor N                 copies in the datacenter (default: 3)
  --dc NAME                  what the datacenter is called (default: dc1)
  --seed N                   another draw of the first tokens (default: 1)
  --format FORMAT            pretty (default), json

Example:
  foretell tokens --nodes 6 --racks 3 --num-tokens 8`,
  calculate: `foretell calculate WHAT --input FILE|-

The arithmetic of times, loads and sizes on numbers that you type in as JSON; no
workspace is read.

  latency covered detour     how long requests take at least, and timeouts
  notice                     until a lost node is marked down
  hints hintBytes batchlog   what an outage leaves to be delivered
  wan wg                     what writes put on a link, what a tunnel adds
  streaming sources disk     nodes that join, leave or are rebuilt
  load staleness skew        reads after a loss, answers that are old
  repair                     whether repairs come round in time

  --input FILE               a JSON object; - reads standard input
  --format FORMAT            pretty (default): in steps; json: the numbers

Example:
  echo '{"phi": 12}' | foretell calculate notice --input -`,
  report: `foretell report -o FILE.html [PATH]

Writes one page that works alone, without a network: the map, what each single
loss breaks, findings and promises; and the same data as JSON for programs.

  -o, --output FILE          where the page is written
  --base REF|DIR             with what the edits since then do, as diff says it
  --cassandra LINE[.PATCH]   judge for this release: ${releaseLines.join(', ')}
  --config FILE              this foretell.yaml instead of the one found

Example:
  foretell report -o cluster.html`,
  explain: `foretell explain RULE

Prints a rule's page: why it matters, what to do, examples, sources. A word that
is no rule lists the rules that have it.

Examples:
  foretell explain seeds/too-few
  foretell explain keepalive`,
  rules: `foretell rules

Lists all rules.

  --format FORMAT            pretty (default), json, markdown`,
  schema: `foretell schema [LINE]

Prints the JSON Schema of that release's cassandra.yaml; without a release, that
of foretell.yaml.

Example:
  foretell schema 5.0 > cassandra.schema.json`,
  init: `foretell init [PATH]

Prints a foretell.yaml from what was recognised.

  --write                    write it into PATH, if there is none`,
  completion: `foretell completion SHELL

Prints a script by which bash, zsh or fish completes commands, options and
values. Its first line says where to keep it.

Example:
  source <(foretell completion bash)`,
  lsp: `foretell lsp --stdio

The language server, for any editor.`,
  mcp: `foretell mcp [FOLDER]

The same answers as tools for agents, over the Model Context Protocol on
standard input and output. It reads below FOLDER (default: here) only, and
writes nothing.`,
}

export const overview = `Foretell judges the configuration of Apache Cassandra clusters and of the
WireGuard mesh between their datacenters, and foretells what keyspaces survive.

  foretell check [PATH…]       what is wrong, and what will break later
  foretell nodes [PATH]        what was recognised, and where values come from
  foretell simulate [PATH]     what a loss breaks: --lose node:db1 rack:dc1/r1
  foretell resilience [PATH]   the smallest losses that break each keyspace
  foretell replicas [PATH]     which nodes hold what
  foretell plan WHAT [PATH]    a change of a running cluster, step by step
  foretell tokens              plan a ring
  foretell diff --base REF     what an edit does to running clusters
  foretell calculate WHAT      times, loads and sizes of numbers typed in
  foretell report -o FILE.html one page to keep: map, losses, findings
  foretell explain RULE        a rule's page
  foretell rules               all rules
  foretell schema [LINE]       JSON Schema of cassandra.yaml, of foretell.yaml
  foretell init [PATH]         a foretell.yaml from what was recognised
  foretell completion SHELL    what bash, zsh and fish complete
  foretell lsp --stdio         the language server
  foretell mcp [FOLDER]        tools for agents

  foretell COMMAND --help      the options of a command

Begin with: foretell check
Documentation: ${documentationAddress}`

export function isCommand(word: string): word is Command {
  return (commands as readonly string[]).includes(word)
}

export function pageOf(command: Command): string {
  return pages[command]
}

/** A usage error about a name that does not exist. */
export function unknownName(kind: string, name: string, known: Iterable<string>): UsageError {
  return new UsageError(unknownNameText(kind, name, known))
}
