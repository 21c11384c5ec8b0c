/** Every command and its options. Argument parsing, `--help` and shell completion are all derived from this table. */

import { calculationNames, describeCalculations } from '../../core/calculator/run-calculation.ts'
import { allVersionSeries, latestStableSeries } from '../../core/catalog/versions/version-series.ts'
import { listRuleEntries } from '../../core/help/rule-list.ts'
import { defaultNames, networkKinds } from '../../core/new-cluster/design.ts'
import { allProcedures, describeProcedure } from '../../core/plans/all-procedures.ts'
import type { CliCommandName } from './command-names.ts'
import type { CliOptionSpecs, CommandSpec, HelpSection } from './command-spec.ts'

/** Severities from most to least severe, then `never`. */
export const severityThresholds = ['error', 'warning', 'info', 'hint', 'never'] as const
export const completionShells = ['bash', 'zsh', 'fish'] as const
export const defaultBaselinePath = '.foretell-baseline.json'

const flag = (description: string) => ({ type: 'boolean', description }) as const

const value = (placeholder: string, description: string) => ({ type: 'string', placeholder, description }) as const

const integer = (min: number, max: number, description: string) => ({ ...value('N', description), range: { min, max } })

/** Defines an option with a fixed set of values. The first choice is the default. */
function choice<const Choice extends string>(placeholder: string, description: string, choices: readonly Choice[]) {
  return { ...value(placeholder, description), choices, defaultValue: choices[0]! }
}

const format = <const Format extends string>(...formats: Format[]) => choice('FORMAT', 'Output format', formats)

const outputFile = value('FILE', 'Write to this file instead of standard output')

const workspaceOptions = {
  cassandra: {
    ...value('VERSION', 'Cassandra version to assume, either exact (such as 4.1.10) or a release series'),
    suggestions: allVersionSeries,
  },
  config: value('FILE', 'Use this foretell.yaml instead of searching for one'),
  cluster: value('NAME', 'Analyze only this cluster'),
} as const satisfies CliOptionSpecs

const coverageOptions = {
  'require-complete': flag('Exit with status 1 if Foretell could not analyze something that may affect a cluster'),
} as const satisfies CliOptionSpecs

const sketchOption = value(
  'SPEC',
  'Instead of reading files, analyze a cluster with these nodes per datacenter, such as "east:3,west:3". ' +
    'Each datacenter has three racks and RF 3, if it has enough nodes',
)

export const scenarioOptions = {
  sketch: sketchOption,
  replication: value(
    'SPEC',
    'Use this replication instead of the one in the schema. Examples: "dc1:3,dc2:2", ' +
      '"3" (RF 3 in every datacenter) or "SimpleStrategy:3"',
  ),
  keyspace: { ...value('NAME', 'Analyze only this keyspace'), multiple: true },
  'ignore-keyspace': { ...value('NAME', 'Leave out this keyspace, and say so in the result'), multiple: true },
  level: { ...value('LEVEL', 'Analyze this consistency level instead of those in use'), multiple: true },
  operation: {
    ...value('OPERATION', 'Analyze only this operation'),
    suggestions: ['read', 'write', 'lwt', 'counter', 'batch', 'scan'],
    multiple: true,
  },
  'client-dc': { ...value('DC', 'Analyze only the clients in this datacenter'), multiple: true },
  'all-up': flag('Start with all nodes up, even if saved nodetool output shows some as down'),
  'no-auth': flag('Assume that authentication is disabled, unless the input shows that it is enabled'),
  verbose: flag('Show all consistency levels, keyspaces, clients and assumptions'),
  format: format('pretty', 'json', 'markdown'),
  ...workspaceOptions,
  ...coverageOptions,
} as const satisfies CliOptionSpecs

const checkSections: readonly HelpSection[] = [
  {
    title: 'Exit status',
    rows: [
      ['0', 'No findings at or above --fail-on'],
      ['1', 'Findings at or above --fail-on, or an incomplete analysis with --require-complete'],
      ['2', 'Usage error, unreadable path, input beyond a size limit, or nothing to check'],
    ],
  },
  {
    title: 'Environment',
    rows: [
      ['NO_COLOR', 'Turn colors off'],
      ['FORCE_COLOR', 'Use colors even if the output is not a terminal'],
      ['COLUMNS', 'Line width if the output is not a terminal'],
    ],
  },
]

function listProcedures(): readonly HelpSection[] {
  const rows = allProcedures.map(item => [item.name, `${describeProcedure(item)}\n${item.usage}`.trimEnd()] as const)
  return [{ title: 'Procedures', rows }]
}

function listCalculations(): readonly HelpSection[] {
  const formatInputs = (label: string, names: readonly string[]) =>
    names.length > 0 ? `\n${label}: ${names.join(', ')}` : ''
  const rows = describeCalculations().map(
    ({ name, summary, required, optional }) =>
      [name, summary + formatInputs('Required', required) + formatInputs('Optional', optional)] as const,
  )
  return [{ title: 'Calculations and their inputs', rows }]
}

export const commandTable = {
  check: {
    synopsis: '[PATH…]',
    summary: 'Report problems in the configuration',
    description:
      'Reports configuration problems, their effects, and how to fix them.\n\n' +
      'Foretell reads the whole workspace, but shows only the findings in the given paths, or else in the working directory. ' +
      'The workspace is the nearest folder above with a foretell.yaml, or else the root of the Git repository. ' +
      'Without either, it is the working directory.\n\n' +
      'The path "-" means standard input. If you use it, Foretell reads only the given paths.',
    maxPositionals: Number.POSITIVE_INFINITY,
    options: {
      format: format('pretty', 'concise', 'json', 'sarif', 'github', 'gitlab', 'junit', 'markdown'),
      'output-file': outputFile,
      verbose: flag('Show every finding in full, with its details, background and related locations'),
      quiet: { ...flag('Print findings without the summary'), short: 'q' },
      select: {
        ...value('RULE,…', 'Report only these comma-separated rules or groups, such as mtu/left-to-chance or seeds'),
        multiple: true,
      },
      ignore: { ...value('RULE,…', 'Skip these rules or rule groups'), multiple: true },
      'fail-on': choice('SEVERITY', 'Exit with status 1 if a finding has this severity or higher', severityThresholds),
      ...coverageOptions,
      fix: flag('Apply safe fixes, then report the remaining findings'),
      'not-deployed': flag('The cluster has never run: check that it will come up, and let --fix apply more fixes'),
      diff: flag('With --fix, print a patch instead of changing files'),
      baseline: value('FILE', 'Hide the known findings that --update-baseline saved in this file'),
      'include-suppressed': flag('With --format sarif, also list suppressed findings'),
      'update-baseline': flag(`Save all current findings in the --baseline file (default: ${defaultBaselinePath})`),
      ...workspaceOptions,
      stdin: flag('Read one file from standard input'),
      'stdin-filename': value('NAME', 'Treat the text from --stdin as a file with this path'),
      isolated: flag('Check each file on its own, without the rest of the workspace'),
      'allow-empty': flag('Exit with status 0 even if there are no files to check'),
    },
    listSections: () => checkSections,
    examples: [
      'foretell check',
      'foretell check hosts/db1 schema.cql --fail-on warning',
      'helm template shop ./chart | foretell check - schema.cql',
      'foretell check --format sarif --output-file foretell.sarif',
      'foretell check --select security,wireguard --format concise',
    ],
  },
  nodes: {
    synopsis: '[PATH]',
    summary: 'List clusters, nodes and keyspaces',
    description:
      'Lists the clusters, nodes, keyspaces and WireGuard meshes in your files. ' +
      'Also lists everything that was skipped or not analyzed, with the reason.',
    maxPositionals: 1,
    options: {
      settings: {
        ...value(
          'KEY,…',
          'Also show the values of these settings for each node, and the file that sets each value. ' +
            'Write a nested setting as parent.child',
        ),
        multiple: true,
      },
      verbose: flag('List every file of every node'),
      ...coverageOptions,
      format: format('pretty', 'json', 'markdown'),
      ...workspaceOptions,
    },
    examples: ['foretell nodes --settings num_tokens,server_encryption_options.enabled'],
  },
  simulate: {
    synopsis: '[PATH]',
    summary: 'Show which requests fail during an outage',
    description:
      'Shows which reads, writes and logins succeed during an outage, and what to do afterward. ' +
      'If saved nodetool output shows a node as down, that node is also down in the simulation. ' +
      'If there is no schema, Foretell assumes a keyspace with RF 3 per datacenter, or the lower RF that the nodes allocate tokens for. ' +
      'For a WireGuard mesh without Cassandra, this command shows which hosts lose contact.',
    // Further targets of --lose are positional, so the command counts its paths itself.
    maxPositionals: Number.POSITIVE_INFINITY,
    options: {
      lose: {
        ...value(
          'TARGET',
          'Simulate a failure of node:NAME, rack:DC/RACK, zone:NAME, dc:NAME, link:DC/DC, link:DC (all its links), ' +
            'gateway:NAME, host:NAME or tunnel:A/B (between hosts A and B). If a name is unique, the name alone is enough. ' +
            'Separate several with commas',
        ),
        multiple: true,
      },
      for: value('DURATION', 'How long the outage lasts, such as 90s, 30m, 6h or 10d'),
      'fail-on-outage': flag(
        'Exit with status 1 if client requests or logins may fail. Pipe in fresh output of nodetool, or name a file that you just saved',
      ),
      ...scenarioOptions,
    },
    examples: [
      'foretell simulate --lose db1',
      'foretell simulate cluster.txt --lose node:10.1.0.13 --fail-on-outage',
      'foretell simulate --lose rack:east/r1 --lose tunnel:db1/db4 --for 4h',
      'foretell simulate --sketch east:3,west:3 --lose dc:east',
      'foretell simulate --lose dc:east --replication east:3,west:2',
    ],
  },
  resilience: {
    synopsis: '[PATH]',
    summary: 'Show how many failures each keyspace tolerates',
    description:
      'Shows how many node, rack and datacenter failures each keyspace tolerates at each consistency level. ' +
      'Also shows which nodes you can restart together. ' +
      'For a WireGuard mesh without Cassandra, this command shows the single points of failure.',
    maxPositionals: 1,
    options: scenarioOptions,
    examples: [
      'foretell resilience --keyspace shop --replication east:3,west:3',
      'foretell resilience --sketch east:3,west:3,north:3 --level QUORUM',
    ],
  },
  replicas: {
    synopsis: '[PATH]',
    summary: 'Show which nodes store a key or token range',
    description: 'Shows which nodes store a partition key. Without --key, shows the nodes for each token range.',
    maxPositionals: 1,
    options: {
      keyspace: value('NAME', 'Keyspace to look up. Required if there are several keyspaces'),
      key: { ...value('VALUE', 'Partition key. For a composite key, repeat --key for each column'), multiple: true },
      type: { ...value('TYPE', 'CQL type of each --key, such as text, int, bigint or uuid'), multiple: true },
      format: format('pretty', 'json'),
      ...workspaceOptions,
    },
    examples: ['foretell replicas --keyspace shop --key 42 --type int'],
  },
  plan: {
    synopsis: '[PROCEDURE] [PATH]',
    summary: 'Plan a change to a running cluster',
    description:
      'Prints the steps that deploy your edit safely, or those of a procedure that you name. Each step lists its file edits, commands and conditions. ' +
      'Foretell simulates each step and shows which client requests will succeed after it.',
    maxPositionals: 2,
    listFirstArguments: () => allProcedures.map(({ name }) => name),
    options: {
      base: value('REF|DIR', 'Git revision or folder that is deployed. The default is HEAD'),
      write: flag('With a procedure, make the file edits of its next step. Earlier edits must be committed'),
      to: value('VALUE', 'New value, such as a version or a port. Each procedure below shows an example'),
      dc: value('NAME', 'Datacenter to change'),
      node: value('NAME', 'Node to change'),
      keyspace: value('NAME', 'Keyspace to change. For add-datacenter, you can list several, separated by commas'),
      dead: flag('With remove-datacenter, plan for a datacenter whose nodes are permanently down'),
      'accept-data-loss': flag('Print the plan even if the dead nodes hold the only replicas of some data'),
      new: {
        ...value(
          'HOST',
          'Host to add, as NAME=ADDRESS,RACK[,ENDPOINT]. ' +
            'Example: db7=10.20.3.11,r1,198.51.100.71. ' +
            'For add-site, leave RACK empty: gw1=10.20.9.1,,203.0.113.9. ' +
            'ADDRESS is the IP address that the cluster uses (with WireGuard, the tunnel address). ' +
            'ENDPOINT is the address that WireGuard peers connect to, without a port',
        ),
        multiple: true,
      },
      verbose: flag('Also show the conditions that are met, and what goes wrong if a step is done out of order'),
      format: format('pretty', 'markdown', 'json'),
      ...coverageOptions,
      ...workspaceOptions,
    },
    listSections: listProcedures,
    examples: ['foretell plan', 'foretell plan upgrade --to 5.0 --format markdown'],
  },
  tokens: {
    synopsis: '--nodes N',
    summary: 'Plan the tokens of a new ring',
    description:
      'Calculates tokens for a new ring and shows how evenly the nodes would share the data. Changes nothing. ' +
      'Uses the token allocation algorithm of Cassandra 4.0 and later. ' +
      'Assumes that you add one node to each rack in turn, such as r1, r2, r3, then r1 again.',
    maxPositionals: 0,
    options: {
      nodes: { ...integer(1, 1000, 'Number of nodes in the datacenter'), required: true },
      racks: integer(1, 1000, 'Number of racks. The default is the value of --factor or --nodes, whichever is lower'),
      'num-tokens': { ...integer(1, 1536, 'Tokens per node'), defaultValue: 16 },
      factor: { ...integer(1, 100, 'Replication factor in the datacenter'), defaultValue: 3 },
      dc: { ...value('NAME', 'Name of the datacenter'), defaultValue: 'dc1' },
      seed: {
        ...integer(0, Number.MAX_SAFE_INTEGER, 'Seed of the random number generator that picks the first tokens'),
        defaultValue: 1,
      },
      format: format('pretty', 'json'),
    },
    examples: ['foretell tokens --nodes 6 --racks 3 --num-tokens 8'],
  },
  diff: {
    synopsis: '[--base REF|DIR] [PATH]',
    summary: 'Show how an edit affects running clusters',
    description:
      'Shows how an edit affects running clusters. Lists nodes that will not start, effects on clients and other ' +
      'nodes, reduced failure tolerance, and data that has to move. No files are changed.',
    maxPositionals: 1,
    options: {
      base: value('REF|DIR', 'Compare PATH with this branch, tag, commit or directory. The default is HEAD'),
      verbose: flag('Also show the details of each finding'),
      format: format('pretty', 'concise', 'json', 'markdown', 'sarif', 'github'),
      'output-file': outputFile,
      'fail-on': choice(
        'SEVERITY',
        'Exit with status 1 if a new finding has this severity or higher',
        severityThresholds,
      ),
      ...coverageOptions,
      ...workspaceOptions,
    },
    examples: [
      'foretell diff',
      'foretell diff --base main --verbose',
      'foretell diff --base origin/main --format markdown --fail-on never',
      'foretell diff --base ../before hosts',
    ],
  },
  calculate: {
    synopsis: 'NAME --input FILE',
    summary: 'Calculate latencies, loads and sizes',
    description:
      'Calculates latencies, durations, loads and sizes from the values in a JSON file. Reads no configuration files.',
    maxPositionals: 1,
    requiredArgument: 'calculation',
    listFirstArguments: () => calculationNames,
    options: {
      input: { ...value('FILE', 'JSON file with the inputs, or - for standard input'), required: true },
      format: format('pretty', 'json'),
    },
    listSections: listCalculations,
    examples: [`echo '{"phi": 12}' | foretell calculate notice --input -`],
  },
  report: {
    synopsis: '[-o FILE.html] [PATH]',
    summary: 'Write a self-contained HTML report',
    description:
      'Writes an HTML page that works offline. It shows the cluster map, the effect of each single failure, ' +
      'the findings, and the results of the assertions in foretell.yaml. ' +
      'The page also contains the same data as JSON.',
    maxPositionals: 1,
    options: {
      output: { ...value('FILE', 'File to write'), short: 'o', defaultValue: 'foretell-report.html' },
      base: value('REF|DIR', 'Also compare your files with this revision or directory, like foretell diff'),
      sketch: sketchOption,
      replication: value('SPEC', 'Replication of the sketch, such as "east:3,west:2"'),
      cassandra: workspaceOptions.cassandra,
      config: workspaceOptions.config,
      ...coverageOptions,
    },
    examples: ['foretell report', 'foretell report -o cluster.html'],
  },
  explain: {
    synopsis: 'RULE|"ERROR TEXT"|LOG_FILE|-',
    summary: 'Explain a rule, or diagnose an error message or a log',
    description:
      'Shows what a rule checks, why the problem matters and how to fix it. Includes an example and sources.\n\n' +
      'Given an error message in quotes, a log file, or "-" for standard input, says what the error means and lists ' +
      'up to three likely causes. The files and saved nodetool output in the working directory show the findings ' +
      'and the failures behind it, and rule out other causes. Other text searches the rule ids and titles. ' +
      'The exit status is 0 for a rule id or a recognized error, and 2 otherwise.',
    maxPositionals: 1,
    listFirstArguments: () => listRuleEntries().map(({ id }) => id),
    options: { replication: scenarioOptions.replication, format: format('pretty', 'markdown') },
    examples: [
      'foretell explain seeds/too-few',
      'foretell explain "Unable to gossip with any peers"',
      'foretell explain system.log',
      'foretell explain keepalive',
    ],
  },
  rules: {
    synopsis: '',
    summary: 'List all rules',
    description: 'Lists all rules. Use foretell explain RULE to read about one of them.',
    maxPositionals: 0,
    options: { format: format('pretty', 'json', 'markdown') },
    examples: [],
  },
  schema: {
    synopsis: '[VERSION]',
    summary: 'Print a JSON Schema for editors',
    description:
      'Prints the JSON Schema of cassandra.yaml for a Cassandra version. ' +
      'Without a version, prints the schema of foretell.yaml.',
    maxPositionals: 1,
    listFirstArguments: () => allVersionSeries,
    options: {},
    examples: ['foretell schema 5.0 > cassandra.schema.json'],
  },
  init: {
    synopsis: '[PATH]',
    summary: 'Generate a foretell.yaml',
    description: 'Prints a foretell.yaml for the clusters and keyspaces in your files.',
    maxPositionals: 1,
    options: {
      write: flag('Save the output as foretell.yaml in the given folder. An existing file is never overwritten'),
      cassandra: workspaceOptions.cassandra,
    },
    examples: [],
  },
  new: {
    synopsis: 'DIR --datacenters SPEC',
    summary: 'Write the files of a new cluster',
    description:
      'Writes the Cassandra and WireGuard files of each host, a schema, a foretell.yaml, and a README with the steps ' +
      'of the first start. Then shows which failures the cluster survives. DIR must be new or empty.\n\n' +
      'The nodes are named db1, db2 and so on, and the gateway of east is gw-east. ' +
      'Addresses that you do not give come from the ranges for private use and documentation. ' +
      'Private keys go into separate files, which only you can read and Git ignores.',
    maxPositionals: 1,
    options: {
      datacenters: { ...value('SPEC', 'Nodes per datacenter, such as "east:3,west:3"'), required: true },
      network: choice(
        'KIND',
        'WireGuard between all nodes, between one gateway per datacenter, or not at all',
        networkKinds,
      ),
      cassandra: {
        ...value('VERSION', 'Cassandra version'),
        suggestions: allVersionSeries,
        defaultValue: latestStableSeries,
      },
      cluster: { ...value('NAME', 'Name of the cluster'), defaultValue: defaultNames.cluster },
      keyspace: { ...value('NAME', 'Name of the keyspace'), defaultValue: defaultNames.keyspace },
      subnet: { ...value('DC=CIDR', "IPv4 network of a datacenter's nodes, such as east=10.1.0.0/24"), multiple: true },
      endpoint: {
        ...value(
          'HOST=ADDRESS',
          'IP address or host name that the WireGuard peers of a host connect to, without a port',
        ),
        multiple: true,
      },
    },
    examples: [
      'foretell new orders --datacenters east:3,west:3',
      'foretell new orders --datacenters east:6,west:6 --network gateways',
    ],
  },
  completion: {
    synopsis: 'SHELL',
    summary: 'Print a shell completion script',
    description: `Prints a completion script for a shell: ${completionShells.join(', ')}. Its header says where to save it.`,
    maxPositionals: 1,
    requiredArgument: 'shell',
    listFirstArguments: () => completionShells,
    options: {},
    examples: ['source <(foretell completion bash)'],
  },
  lsp: {
    synopsis: '--stdio',
    summary: 'Start the language server',
    description: 'Starts the language server for any editor that supports the Language Server Protocol.',
    maxPositionals: 0,
    options: { stdio: flag('Communicate over standard input and output') },
    examples: [],
  },
  mcp: {
    synopsis: '[DIR]',
    summary: 'Start the MCP server for agents',
    description:
      'Starts a Model Context Protocol server on standard input and output. It only reads files under DIR, ' +
      'which defaults to the working directory, and writes no files.',
    maxPositionals: 1,
    options: {},
    examples: [],
  },
} as const satisfies Readonly<Record<CliCommandName, CommandSpec>>
