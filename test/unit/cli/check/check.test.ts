/**
 * Tests `foretell check`: its contract with scripts (JSON and exit status), conflicting options, baselines, fixes and
 * suppressions.
 */
import { describe, expect, test } from 'vitest'
import { healthyCluster } from '../../../support/fixture.ts'
import { runCommand } from '../run-command.ts'

const invalidConfig = new Map([['foretell.yaml', 'longestOutage: soon\nasertions: []\n']])
const parseJson = (text: string) => JSON.parse(text)

describe('exit status', () => {
  test('is 0 when there are no findings', async () => {
    expect(await runCommand(['check'], healthyCluster(2, 3))).toMatchObject({ status: 0, errorOutput: '' })
  })
  test('is 1 for an error, and 0 with --fail-on never', async () => {
    expect((await runCommand(['check'], invalidConfig)).status).toBe(1)
    expect((await runCommand(['check', '--fail-on', 'never'], invalidConfig)).status).toBe(0)
  })
  test('is 1 for a hint only with --fail-on hint', async () => {
    const files = new Map([['foretell.yaml', '# foretell: ignore seeds/too-few it was so\ncassandra: "5.0"\n']])
    expect((await runCommand(['check'], files)).status).toBe(0)
    expect((await runCommand(['check', '--fail-on', 'info'], files)).status).toBe(0)
    expect((await runCommand(['check', '--fail-on', 'hint'], files)).status).toBe(1)
  })
  test.each([
    [['chekc'], 'Unknown command "chekc". Did you mean "check"?'],
    [['check', '--formt', 'json'], 'Unknown option "--formt". Did you mean "--format"?'],
    [['check', '--format', 'xml'], 'Invalid value "xml" for --format'],
    [['check', '--fail-on', 'errors'], 'Invalid value "errors" for --fail-on'],
    [['check', '--cassandra', '2.1'], 'Invalid value "2.1" for --cassandra'],
    [['check', 'nowhere'], 'nowhere: no such file or folder'],
    [['check', '--config', 'nowhere.yaml'], 'nowhere.yaml: no such file or folder'],
    [['check', '--stdin'], '--stdin-filename'],
    [['check', '--stdin', '--stdin-filename', 'a.cql', '--fix'], '--fix'],
    [['check', '--cluster', 'nobody'], 'Unknown cluster "nobody"'],
    [['check', '--baseline', 'none.json'], 'none.json'],
    [['explain', 'seeds/to-few'], 'seeds/too-few'],
    [['schema', '2.0'], 'Unknown Cassandra version "2.0"'],
    [['simulate', '--for', 'ever'], 'for --for. Expected a duration'],
    [['--frobnicate'], 'Unknown option "--frobnicate"'],
  ])('is 2 for %j, with the reason only on standard error', async (argv, reason) => {
    const result = await runCommand(argv, healthyCluster(1, 3))
    expect(result.status).toBe(2)
    expect(result.errorOutput).toContain(reason)
    expect(result.output).toBe('')
  })
})

test('the summary and JSON count the queries in the requested code', async () => {
  const query = (table: string) => `session.execute("SELECT id FROM ${table} WHERE id = %s", [id])\n`
  const files = new Map([
    ['schema.cql', 'CREATE TABLE shop.users (id text PRIMARY KEY);\n'],
    ['app/users.py', query('users') + query('orders')],
    ['jobs/users.py', query('users')],
  ])
  const run = async (...argv: string[]) => (await runCommand(['check', ...argv], files)).output
  expect(await run('jobs', 'schema.cql')).not.toContain('Checked')
  expect(await run()).toContain('\nChecked 2 of 3 queries in code. Add `--verbose` to list the others.\n')
  expect(await run('--format', 'markdown')).toContain('\nChecked 2 of 3 queries in code.\n')
  expect(await run('--verbose')).toMatch(
    /\nChecked 2 of 3 queries in code\.\n {2}Nothing in these files creates the table.*\(1\):\n {4}app\/users\.py:2\n/,
  )
  expect(parseJson(await run('--format', 'json', 'app', 'schema.cql')).queries).toEqual({ found: 2, checked: 1 })
})

test('source code is checked without any configuration', async () => {
  const files = new Map([['loans.py', 'session.prepare("UPDATE loans SET title = ?, WHERE id = ?")\n']])
  const { status, output } = await runCommand(['check'], files)
  expect([status, output]).toEqual([0, expect.stringContaining('Checked 1 file: 1 warning.')])
})

test('a YAML file with a seed provider is checked if it is named', async () => {
  const provider = 'seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n'
  const files = new Map([['db1.yaml', `${provider}    parameters: [{ seeds: 10.0.0.1 }]\nconcurent_reads: 32\n`]])
  expect((await runCommand(['check', 'db1.yaml'], files)).output).toContain('settings/unknown-key')
  expect((await runCommand(['check'], files)).output).not.toContain('settings/unknown-key')
})

describe('JSON output', () => {
  test('has exactly the keys of version 1', async () => {
    const report = parseJson((await runCommand(['check', '--format', 'json'], invalidConfig)).output)
    expect(Object.keys(report)).toEqual(['version', 'tool', 'summary', 'findings', 'coverage'])
    expect(report.version).toBe(1)
    expect(report.tool).toEqual({ name: 'foretell', version: '0.0.0' })
    expect(report.summary).toEqual({ files: 1, nodes: 0, clusters: 0, errors: 2, warnings: 0, infos: 0, hints: 0 })
    expect(Object.keys(report.findings[0])).toEqual([
      'rule',
      'severity',
      'effect',
      'certainty',
      'headline',
      'detail',
      'help',
      'message',
      'file',
      'range',
      'related',
      'docs',
      'id',
      'about',
      'fixes',
    ])
  })
  test('uses 1-based lines and columns with an exclusive end', async () => {
    const [first, second] = parseJson((await runCommand(['check', '--format', 'json'], invalidConfig)).output).findings
    expect(first.range).toEqual({ start: { line: 1, column: 16 }, end: { line: 1, column: 20 } })
    expect(second.range).toEqual({ start: { line: 2, column: 1 }, end: { line: 2, column: 10 } })
    const edits = [{ file: 'foretell.yaml', range: second.range, newText: 'assertions' }]
    expect(second.fixes).toEqual([{ title: 'Replace with assertions', safe: false, edits }])
    expect(second.docs).toMatch(/docs\/rules\/syntax\.md#syntaxforetell-unreadable$/)
  })
  test('counts nodes and clusters, but not with --isolated', async () => {
    const files = healthyCluster(2, 3)
    expect(parseJson((await runCommand(['check', '--format', 'json'], files)).output).summary).toMatchObject({
      files: 12,
      nodes: 6,
      clusters: 1,
    })
    expect(
      parseJson((await runCommand(['check', '--format', 'json', '--isolated'], files)).output).summary,
    ).toMatchObject({
      files: 12,
      nodes: 0,
      clusters: 0,
    })
  })
})

describe('options', () => {
  test('--stdin overlays a file of the workspace', async () => {
    const files = new Map([['foretell.yaml', 'cassandra: "5.0"\n']])
    const result = await runCommand(
      ['check', '--format', 'json', '--stdin', '--stdin-filename', 'foretell.yaml'],
      files,
      {
        standardInput: 'cassandra: now\n',
      },
    )
    expect(parseJson(result.output).findings.map((finding: { rule: string }) => finding.rule)).toEqual([
      'syntax/foretell-unreadable',
    ])
  })
  test('--config accepts a project config with another file name', async () => {
    const files = new Map([...invalidConfig, ['other.yaml', 'cassandra: "5.0"\n'] as const])
    const findings = parseJson(
      (await runCommand(['check', '--format', 'json', '--config', 'other.yaml'], files)).output,
    ).findings
    expect(findings.filter((finding: { file: string }) => finding.file === 'other.yaml')).toEqual([])
  })
  test('--fix applies only safe fixes and reports the remaining findings', async () => {
    const files = new Map([['foretell.yaml', '# foretell: ignore seeds/too-few it was so\nasertions: []\n']])
    const result = await runCommand(['check', '--fix', '--format', 'json'], files)
    expect(result.files.get('foretell.yaml')).toBe('asertions: []\n')
    expect(parseJson(result.output).findings).toHaveLength(1)
  })
  test('--fix does not change a file that has undecodable bytes', async () => {
    const text = '# foretell: ignore seeds/too-few it was so \ufffd\n'
    const result = await runCommand(['check', '--fix'], new Map([['foretell.yaml', text]]))
    expect(result.files.get('foretell.yaml')).toBe(text)
  })
  test('exclude skips files unless they are given on the command line', async () => {
    const unusedSuppression = '# foretell: ignore seeds/too-few it was so\ndc=dc1\nrack=r1\n'
    const files = new Map([
      ['foretell.yaml', 'exclude: [attic]\n'],
      ['attic/cassandra-rackdc.properties', unusedSuppression],
    ])
    const getRuleIds = async (...paths: string[]) =>
      parseJson((await runCommand(['check', '--format', 'json', ...paths], files)).output).findings.map(
        (finding: { rule: string }) => finding.rule,
      )
    expect(await getRuleIds()).toEqual([])
    expect(await getRuleIds('attic/cassandra-rackdc.properties')).toContain('suppressions/needless')
  })
})

describe('baseline', () => {
  test('hides known findings, and reports new findings and unused entries', async () => {
    const update = await runCommand(['check', '--update-baseline', '--baseline', 'known.json'], invalidConfig)
    expect(update.status).toBe(0)
    const files = new Map([...update.files])
    expect(await runCommand(['check', '--baseline', 'known.json'], files)).toMatchObject({ status: 0 })
    files.set('foretell.yaml', '\n\nlongestOutage: soon\nbaselin: x\n')
    const findings = parseJson(
      (await runCommand(['check', '--baseline', 'known.json', '--format', 'json'], files)).output,
    ).findings
    expect(findings.map((finding: { rule: string; file: string }) => [finding.rule, finding.file])).toEqual([
      ['syntax/foretell-unreadable', 'foretell.yaml'],
      ['suppressions/needless', 'known.json'],
    ])
  })
  test('can be set in foretell.yaml', async () => {
    const files = new Map([['foretell.yaml', 'baseline: known.json\nasertions: []\n']])
    const update = await runCommand(['check', '--update-baseline'], files)
    expect(update.files.has('known.json')).toBe(true)
    expect(await runCommand(['check'], update.files)).toMatchObject({ status: 0 })
  })
})

describe('pretty output', () => {
  test('--verbose shows the source line, carets, reason, remedy and summary within 80 columns', async () => {
    const { output } = await runCommand(['check', '--verbose'], invalidConfig)
    expect(output).toContain('foretell.yaml:1:16')
    expect(output).toContain('   1 │ longestOutage: soon\n     │                ^^^^')
    expect(output).toMatch(/\n {2}Why {8}\S/)
    expect(output).toMatch(/\n {2}Solution {3}\S/)
    expect(output).toContain('\nChecked 1 file: 2 errors. For more, run `foretell explain RULE`.\n')
    expect(Math.max(...output.split('\n').map(line => line.length))).toBeLessThanOrEqual(80)
  })
  test('prints a message once for many files', async () => {
    const files = new Map(
      Array.from(
        { length: 20 },
        (_, i) =>
          [`n${i}/cassandra-rackdc.properties`, '# foretell: ignore identity/none because\ndc=dc1\nrack=r1\n'] as const,
      ),
    )
    const { output } = await runCommand(['check'], files)
    expect(output.match(/unknown-rule: .*identity\/none/g)).toHaveLength(1)
    expect(output).toContain('more locations')
  })
  test('crops a one-megabyte line and prints no terminal escape sequences', async () => {
    const { output } = await runCommand(
      ['check'],
      new Map([['foretell.yaml', `longestOutage: \u001b[2J${'x'.repeat(1_000_000)}\n`]]),
    )
    expect(Math.max(...output.split('\n').map(line => line.length))).toBeLessThanOrEqual(80)
    expect(output).not.toContain('\u001b')
  })
})

describe('code review formats', () => {
  test('github prints a workflow command with the location and rule of a finding', async () => {
    const { output } = await runCommand(['check', '--format', 'github'], invalidConfig)
    expect(output.split('\n')[0]).toMatch(
      /^::error file=foretell\.yaml,line=1,endLine=1,col=16,endColumn=20,title=syntax\/foretell-unreadable%3A [^:]+::\S/,
    )
  })
  test('markdown prints a table', async () => {
    const { output } = await runCommand(['check', '--format', 'markdown'], invalidConfig)
    expect(output).toContain('| error | `foretell.yaml:1` |')
  })
  test('sarif lists the rules that have findings', async () => {
    const log = parseJson((await runCommand(['check', '--format', 'sarif'], invalidConfig)).output)
    expect(log.version).toBe('2.1.0')
    expect(log.runs[0].tool.driver.rules.map((rule: { id: string }) => rule.id)).toEqual(['syntax/foretell-unreadable'])
    expect(log.runs[0].results).toHaveLength(2)
    expect(log.runs[0].results[0].locations[0].physicalLocation.region).toEqual({
      startLine: 1,
      startColumn: 16,
      endLine: 1,
      endColumn: 20,
    })
  })
})
