/** What `foretell check --not-deployed` prints and refuses, and how the library's option agrees. */

import { describe, expect, test } from 'vitest'
import { analyse } from '../../../../server/src/library/analyse.ts'
import { type Files, type Flaw, spoil } from '../../../scenarios/mending/first-draft.ts'
import { createRunningNodes, formatStatus } from '../../../support/saved-outputs.ts'
import { addSetting, writeSmallDraft, writeTwoDrafts } from '../../../support/small-draft.ts'
import { createTwoDcFiles } from '../../lsp/two-datacenters.ts'
import { type RunOptions, runCommand } from '../run-command.ts'

const run = (command: string, files: Files, options: RunOptions = {}) =>
  runCommand(command.split(' '), Object.entries(files), { columns: 100, ...options })
const open = (files: Files, options: Parameters<typeof analyse>[1]) =>
  analyse(
    Object.entries(files).map(([path, text]) => ({ path, text })),
    options,
  )

const otherName: Flaw = ['db3/', 'name: prod', 'name: live']
const twoCopies: Flaw = ['schema', ': 3', ': 2']
const onEveryNode = (line: string) => writeSmallDraft([['cassandra.yaml', /$/, `${line}\n`]])
const withOption = (line: string) => writeSmallDraft([], { 'dc1/db2/jvm-server.options': `-Xms8G\n${line}\n` })
const replacing = withOption('-Dcassandra.replace_address=10.20.1.9')

describe('the list before the first start', () => {
  const heading = 'Your files cannot show the following, so make sure of it before the first start:'

  test('is wrapped with a hanging indent in a terminal', async () => {
    const { output } = await run('check --not-deployed', writeSmallDraft(), { columns: 60 })
    expect(output).toContain(
      '\n  - The data directories are empty. Some packages start\n    Cassandra when they are installed.\n',
    )
    expect(output).toContain('\n  2. Start the nodes one at a time, in this order: db1, db2,\n     db3. After')
  })

  test('ends the Markdown report, and is in the JSON', async () => {
    const { output } = await run('check --not-deployed --format markdown', writeSmallDraft())
    expect(output).toContain(
      `|\n\n${heading}\n\n- The firewalls let the nodes reach each other on TCP port 7000, and let no other host in.\n`,
    )
    expect(open(writeSmallDraft(), { notDeployed: true }).check.firstStart!.order).toEqual(['db1', 'db2', 'db3'])
  })

  test.each(['pretty', 'markdown', 'json'])('is not in format %s without the option', async format => {
    expect((await run(`check --format ${format}`, writeSmallDraft())).output).not.toMatch(/cannot show|firstStart/)
  })
})

describe('the lines below the findings', () => {
  const reason = 'You said that this cluster has never run, so the helps leave out the steps that protect data.'
  const path = 'dc1/db3/cassandra.yaml'
  const draft = writeSmallDraft([otherName, twoCopies, addSetting('db1', 'auto_snapshot: false')])

  test.each([
    ['--select identity', [reason, 'Add `--fix` to make this edit.']],
    ['--select identity,failure,disk/auto-snapshot-off', [reason, 'Add `--fix` to make 2 of these edits.']],
    ['--select disk/auto-snapshot-off', [reason]],
    ['--select mtu', []],
    [`--select identity --stdin --stdin-filename ${path}`, [reason]],
  ])('with %s', async (options, lines) => {
    const { output } = await run(`check --not-deployed ${options}`, draft, { standardInput: draft[path]! })
    expect(output.split('\n').filter(line => /^(You said|Add `--fix`)/.test(line))).toEqual(lines)
  })

  test('offer the option only where a person could answer for a whole cluster', async () => {
    const offer = 'If this cluster is not deployed yet, `foretell check --fix --not-deployed` can fix it.'
    expect((await run('check --select identity', draft)).output).toContain(offer)
    const piped = await run(`check --select identity --stdin --stdin-filename ${path}`, draft, {
      standardInput: draft[path]!,
    })
    expect(piped.output).not.toContain('--not-deployed')
  })
})

describe('a help', () => {
  const findHelp = (files: Files, rule: string, options: Parameters<typeof analyse>[1] = { notDeployed: true }) =>
    open(files, options).check.findings.flatMap(({ help, fixes, ...finding }) =>
      finding.rule === rule ? [[help, ...fixes.map(({ title }) => title)]] : [],
    )

  test.each<[string, Files, readonly unknown[]]>([
    [
      'identity/cluster-name-differs',
      writeSmallDraft([otherName]),
      ['Set cluster_name to prod', 'Set cluster_name to prod'],
    ],
    ['failure/lost-with-one-node', writeSmallDraft([twoCopies]), ['Raise the RF of shop to 3', 'Change 2 to 3']],
    [
      'snitch/file-ignored',
      writeSmallDraft([['cassandra.yaml', 'GossipingPropertyFile', 'RackInferring']]),
      ['Set `endpoint_snitch: GossipingPropertyFileSnitch` on every node'],
    ],
    [
      'replication/system-keyspace-not-per-datacenter',
      onEveryNode('authenticator: PasswordAuthenticator'),
      [
        expect.stringContaining('then run `nodetool repair -full system_auth`'),
        'Replicate system_auth to every datacenter',
      ],
    ],
  ])('of %s has only the edit', (rule, files, texts) => {
    expect(findHelp(files, rule)).toEqual([texts])
  })

  test('about the design still waits for a node in the wrong place', () => {
    const files = writeSmallDraft([
      ['schema', /'Network.*3/, "'SimpleStrategy', 'replication_factor': 3"],
      ['db3/', '=r3', '=r3 # new'],
    ])
    expect(findHelp(files, 'replication/simple-strategy')).toEqual([
      [expect.stringMatching(/^First fix the problem in /)],
    ])
  })

  test('for another cluster keeps the steps that protect data', () => {
    expect(
      findHelp(writeTwoDrafts([twoCopies]), 'failure/lost-with-one-node', { notDeployed: true, cluster: 'prod' }),
    ).toEqual([
      [expect.stringContaining('nodetool repair'), 'Change 2 to 3 (moves replicas; only if not deployed yet)'],
      ['Raise the RF of shop to 3', 'Change 2 to 3'],
    ])
  })
})

test('an error of the first start stands beside the other findings, and only with the option', () => {
  const files = writeSmallDraft([twoCopies, ['cassandra.yaml', /$/, 'allocate_tokens_for_keyspace: shop\n']])
  const list = (notDeployed: boolean) =>
    open(files, { notDeployed }).check.findings.flatMap(({ rule, severity }) =>
      /error|warning/.test(severity) ? rule : [],
    )
  expect(list(true)).toEqual(['tokens/allocation-refused', 'failure/lost-with-one-node'])
  expect(list(false)).toEqual(['failure/lost-with-one-node'])
})

test.each<[string, Files, readonly string[]]>([
  [
    'replaces the info of its rule',
    spoil(
      [['cassandra.yaml', /$/, 'authenticator: PasswordAuthenticator\nallocate_tokens_for_keyspace: shop\n']],
      createTwoDcFiles(),
    ),
    ['error tokens/allocation-refused', 'error replication/system-keyspace-not-per-datacenter'],
  ],
  [
    'is not given twice',
    writeSmallDraft([['cassandra.yaml', /$/, 'allocate_tokens_for_keyspace: shop\n']], {
      'foretell.yaml': 'nodes: { db3: { state: new } }\n',
    }),
    ['error tokens/allocation-refused'],
  ],
])('an error of the first start %s', (_, files, expected) => {
  const { findings } = open(files, { notDeployed: true }).check
  const own = findings.filter(({ rule }) => /allocation|system-keyspace/.test(rule))
  expect(own.map(({ severity, rule }) => `${severity} ${rule}`)).toEqual(expected)
})

describe('a refusal', () => {
  const twoClusters = 'These files have the clusters "other" and "prod".'
  const hasRun =
    'The option that replaces a dead node in dc1/db2/jvm-server.options:2 shows that this cluster has run. If you copied it from another cluster, remove the option.'
  const ring = createRunningNodes(['UN', 'UN', 'UN']).map((node, index) => ({
    ...node,
    address: `10.20.1.1${index + 1}`,
  }))
  const table =
    "CREATE TABLE shop.t (a int PRIMARY KEY) WITH comment = ''\nAND ID = 0a1b2c3d-0000-4000-8000-000000000000;\n"

  test.each<[string, string, Files, string]>([
    [
      'two clusters',
      '',
      writeTwoDrafts(),
      `${twoClusters} Add --cluster with the name of the one that has never run. Nothing was changed.`,
    ],
    [
      'a replacement',
      '',
      replacing,
      `${hasRun} Otherwise, run \`foretell check\` without --not-deployed. Nothing was changed.`,
    ],
    [
      'saved output',
      '',
      writeSmallDraft([], { 'status.txt': formatStatus(ring) }),
      'The saved output in status.txt:1 shows',
    ],
    ['the ID of a table', '', writeSmallDraft([['schema', /$/, table]]), 'The table ID in schema.cql:3 shows'],
    ['a file alone', ' --isolated', {}, 'Option --not-deployed cannot be used with --isolated'],
    ['a baseline', ' --update-baseline', {}, 'Option --not-deployed cannot be used with --update-baseline'],
  ])('for %s says why', async (_, options, files, reason) => {
    expect(await run(`check --not-deployed${options}`, files)).toMatchObject({
      status: 2,
      output: '',
      errorOutput: expect.stringContaining(reason),
    })
  })

  test('is not given for a replacement without an address', () => {
    expect(() => open(withOption('-Dcassandra.replace_address='), { notDeployed: true })).not.toThrow()
  })

  test('is a RangeError in the library', () => {
    expect(() => open(replacing, { notDeployed: true })).toThrow(new RangeError(hasRun))
    expect(() => open(writeTwoDrafts(), { notDeployed: true })).toThrow(
      new RangeError(`${twoClusters} Set option cluster to the one that has never run.`),
    )
  })

  test('leaves the simulations of the library as they are', () => {
    const analysis = open(writeSmallDraft(), { notDeployed: true })
    expect(analysis.simulate({ lose: ['db1'] }).clusters[0]!.result).toBe('ok')
  })
})

test.each([
  ['', 'Checked 6 nodes'],
  [' --cluster prod', 'Checked 3 nodes'],
])('check%s counts the nodes of the selected clusters', async (options, count) => {
  expect((await run(`check${options}`, writeTwoDrafts())).output).toContain(count)
})
