/** `foretell check --fix --not-deployed` applies one fix after another, and takes back those that do harm. */

import { describe, expect, test } from 'vitest'
import { type Files, type Flaw, spoil } from '../../../scenarios/mending/first-draft.ts'
import { addSetting, writeSmallDraft, writeTwoDrafts } from '../../../support/small-draft.ts'
import { type RunOptions, runCommand } from '../../cli/run-command.ts'

const tuned: Flaw = [
  'cassandra.yaml',
  /$/,
  'disk_failure_policy: stop\nallocate_tokens_for_local_replication_factor: 3\n',
]
const write = (...flaws: Flaw[]) => writeSmallDraft([tuned, ...flaws])
const addStatement = (text: string): Flaw => ['schema', /$/, `${text};\n`]
const otherName: Flaw = ['db3/', 'name: prod', 'name: live']
const typo: Flaw = ['db2/', 'num_tokens', 'num_tokns']

async function mend(draft: Files, options: RunOptions = {}, ...words: string[]) {
  const argv = ['check', '--fix', '--not-deployed', '--format', 'concise', ...words]
  const { files, errorOutput, status } = await runCommand(argv, Object.entries(draft), options)
  return { files: Object.fromEntries(files), lines: errorOutput.trimEnd().split('\n'), status }
}

describe('each step is checked', () => {
  test.each<[string, Flaw, Flaw, string]>([
    [
      'a slip that the first fix uncovers is mended by the next',
      addStatement('CREATE TABEL shop.t (a int PRIMARY KEY, b txet)'),
      addStatement('CREATE TABLE shop.t (a int PRIMARY KEY, b text)'),
      'No error or warning remains.',
    ],
    [
      'a safe fix stays, although it uncovers an error without a fix',
      addSetting('db1', 'concurrent_reds: many'),
      addSetting('db1', 'concurrent_reads: many'),
      '1 error remains.',
    ],
    [
      'a finding about several places is mended step by step',
      ['cassandra.yaml', /(1[12])([,"])/g, '$1:9042$2'],
      ['cassandra.yaml', /(1[12])([,"])/g, '$1:7000$2'],
      'No error or warning remains.',
    ],
  ])('%s', async (_, flaw, mended, last) => {
    const { files, lines } = await mend(write(flaw))
    expect([files, lines.at(-1)]).toEqual([write(mended), last])
  })

  test('any other fix that uncovers such an error is taken back, and the rest is applied', async () => {
    const meant = [addStatement('CREATE TABEL shop.t (a int, b text)'), addSetting('db1', 'auto_snapshot: false')]
    expect(await mend(write(...meant, ['db3/', 'tokens: 16', 'tokens: 8']))).toEqual({
      files: write(...meant),
      lines: [
        'foretell: Not analyzed: schema.cql:2: The statement has a syntax error.',
        'Foretell applied 1 fix for mistakes:',
        '  dc1/db3/cassandra.yaml:2: Set num_tokens to 16 (was 8).',
        'Foretell leaves 2 fixes for you to decide:',
        '  schema.cql:2: Replace with TABLE (was TABEL). It brings a new error or warning.',
        '  dc1/db1/cassandra.yaml:15: Set auto_snapshot to true (was false). The files do not show whether you want this change.',
        '1 error and 1 warning remain.',
      ],
      status: 1,
    })
  })
})

describe('a file that cannot be written', () => {
  const path = 'dc1/db3/cassandra.yaml'

  test('holds back its own fix, and no other', async () => {
    const { files, lines, status } = await mend(write(otherName, typo), { readOnlyPath: path })
    expect([files, status]).toEqual([write(otherName), 2])
    expect(lines).toContain(
      `  ${path}:1: Set cluster_name to prod (was live). It edits a file that this run cannot change.`,
    )
  })

  test('holds back a fix that would adapt the schema to its mistake', async () => {
    const draft = write(
      ['cassandra.yaml', 'GossipingPropertyFileSnitch', 'SimpleSnitch'],
      ['schema', /'Network.*3/, "'SimpleStrategy', 'replication_factor': 1"],
    )
    const { files, lines } = await mend(draft, { readOnlyPath: path })
    expect(files).toEqual(draft)
    expect(lines).toContainEqual(
      expect.stringMatching(/^ {2}schema.cql:1: .* It depends on a fix that cannot be written\.$/),
    )
  })

  test('undoes the other files if only writing shows it', async () => {
    expect(await mend(write(otherName, typo), { failingPath: path })).toEqual({
      files: write(otherName, typo),
      lines: [`foretell: Cannot fix ${path}: the disk is full`, 'Nothing was changed.'],
      status: 2,
    })
  })

  test('undoes nothing with --fix alone, whose fixes are independent', async () => {
    const slip = (node: string) => addSetting(node, 'concurrent_reds: 32')
    const draft = write(slip('db3'), addSetting('db1', 'concurrent_writs: 32'))
    const { files, output } = await runCommand(['check', '--fix'], Object.entries(draft), { failingPath: path })
    expect(Object.fromEntries(files)).toEqual(write(slip('db3'), addSetting('db1', 'concurrent_writes: 32')))
    expect(output).toContain('Applied 1 fix.\nThe automatic fix for 1 finding could not be applied.\n')
  })
})

test('beside another cluster, only the files of the named one are edited', async () => {
  const draft = writeTwoDrafts([tuned, typo])
  const { files } = await mend(draft, {}, '--cluster', 'prod')
  expect(files).toEqual(spoil([['prod/', 'num_tokns', 'num_tokens']], draft))
})

test('the code of an application is left to the user', async () => {
  const statement = "CREATE KEYSPACE logs WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}"
  const code = `from cassandra.cluster import Cluster\nCluster(["10.20.1.11", "10.20.1.12"]).connect().execute("${statement}")\n`
  const draft = { ...write(), 'app/setup.py': code }
  const { files, lines } = await mend(draft)
  expect(files).toEqual(draft)
  expect(lines).toContainEqual(expect.stringMatching(/^ {2}app\/setup.py:2: .* It edits the code of an application\.$/))
})

describe('a preview', () => {
  const draft = write(otherName, addSetting('db1', 'concurrent_reads: many'), addSetting('db2', 'auto_snapshot: false'))

  test('changes no file, and ends with the errors that would remain', async () => {
    const { files, lines } = await mend(draft, {}, '--diff')
    expect(files).toEqual(draft)
    expect(lines.slice(-2)).toEqual([
      '1 error and 1 warning would remain.',
      expect.stringMatching(/^dc1\/db1\/cassandra.yaml:15:19: error settings\/wrong-type /),
    ])
  })

  test('counts only the selected findings', async () => {
    expect((await mend(draft, {}, '--diff', '--select', 'identity')).lines.at(-1)).toBe(
      'No error or warning would remain.',
    )
  })

  test('is only the patch with --quiet', async () => {
    expect((await mend(draft, {}, '--diff', '--quiet')).lines).toEqual([''])
  })
})
