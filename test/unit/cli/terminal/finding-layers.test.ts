/** Tests which of the headline, help and detail of a finding each output of `check` and `diff` shows. */
import { describe, expect, test } from 'vitest'
import { parseFixture } from '../../../support/fixture.ts'
import { runCommand } from '../run-command.ts'

const readFixture = (text: string) => parseFixture(text).files.map(({ path, text }) => [path, text] as const)
const patchNode = (node: string, line: string) => `#- dc1/${node}/cassandra.yaml (patch)\n${line}\n`
const cluster = '#- cluster: 1x3\n'
const snapshotsOff = cluster + patchNode('db1', 'auto_snapshot: false') + patchNode('db2', 'auto_snapshot: false')

const headline = 'An accidental DROP or TRUNCATE cannot be undone on node db1'
const help = 'Set auto_snapshot to true'
const detail = 'takes no snapshot to restore the table from'

async function check(fixture: string, ...options: readonly string[]): Promise<string> {
  const argv = ['check', '--select', 'disk/auto-snapshot-off', ...options]
  return (await runCommand(argv, readFixture(fixture), { columns: 100 })).output
}

describe('check', () => {
  test('shows the headline, location, excerpt and help of a warning', async () => {
    expect((await check(snapshotsOff)).split('\n')).toEqual([
      `warning disk/auto-snapshot-off: ${headline}`,
      expect.stringMatching(/^ {2}dc1\/db1\/cassandra\.yaml:\d+:16 and 1 more location$/),
      expect.stringContaining('│ auto_snapshot: false'),
      expect.stringContaining('^^^^^'),
      `  help: ${help}`,
      '',
      expect.stringMatching(/^Checked 3 nodes in 6 files: 1 warning\. Add `--verbose` for the reasons\.$/),
      '',
    ])
  })

  test('gives a hint one line, an info its place and help, and shows either in full with --verbose', async () => {
    const fixture = `${snapshotsOff}#- foretell.yaml\nrules:\n  disk/auto-snapshot-off: info\n`
    expect((await check(fixture)).split('\n').slice(0, 4)).toEqual([
      `info disk/auto-snapshot-off: ${headline}`,
      expect.stringMatching(/^ {2}dc1\/db1\/cassandra\.yaml:\d+:16 and 1 more location$/),
      `  help: ${help}`,
      '',
    ])

    const [line, next] = (await check(fixture.replace('off: info', 'off: hint'))).split('\n')
    expect(line).toContain(`hint disk/auto-snapshot-off: ${headline} (dc1/db1/cassandra.yaml:`)
    expect(next).toBe('')
    const verbose = await check(fixture, '--verbose')
    for (const part of [headline, help, detail, 'Why  ', 'Also at  ']) expect(verbose).toContain(part)
  })

  test('uses the headline as a title, and the full text as a body', async () => {
    const print = (format: string) => check(snapshotsOff, '--format', format, '--fail-on', 'warning')
    const [finding] = JSON.parse(await print('json')).findings
    expect(finding).toMatchObject({ headline, help, places: [{ headline: headline.replace('db1', 'db2') }] })
    expect(finding.message).toBe(`${headline}. ${finding.detail} ${help}.`)
    expect(await print('concise')).toContain(`${headline} (and 1 more location)\n`)
    expect(await print('github')).toContain(`${headline}::${finding.message}\n`)
    expect(await print('junit')).toContain(`message="${headline}"`)
    expect(JSON.parse(await print('gitlab'))).toMatchObject([
      { description: `${headline} (and 1 more location)`, content: { body: finding.message } },
    ])
  })

  test('says in the help where a deployment takes a setting that is not set yet', async () => {
    const createService = (name: string) =>
      `  ${name}:\n    image: cassandra:4.1\n    ports: ["9042:9042"]\n    environment:\n      CASSANDRA_SEEDS: db1\n`
    const files = [['compose.yaml', `services:\n${['db1', 'db2'].map(createService).join('')}`] as const]
    const { output } = await runCommand(['check', '--select', 'security/open-login', '--format', 'json'], files)
    const [finding] = JSON.parse(output).findings
    expect(finding.help).toMatch(/To set authenticator, mount a cassandra\.yaml in the container$/)
    expect(finding.message.endsWith(`${finding.help}.`)).toBe(true)
  })
})

describe('diff', () => {
  const edited = cluster + patchNode('db1', 'auto_snapshot: false') + patchNode('db3', 'concurrent_reads: 48')
  async function diff(...options: readonly string[]): Promise<string> {
    const inFolder = (folder: string, fixture: string) =>
      readFixture(fixture).map(([path, text]) => [`${folder}/${path}`, text] as const)
    const files = [...inFolder('before', cluster), ...inFolder('after', edited)]
    return (await runCommand(['diff', '--base', 'before', 'after', ...options], files, { columns: 100 })).output
  }

  test('lists a new warning before a harmless change, with its help', async () => {
    const output = await diff()
    expect(output).toContain(`help: ${help}`)
    expect(output.indexOf('concurrent_reads')).toBeGreaterThan(output.indexOf(help))
    expect(output).not.toContain(detail)
    expect(output).toContain('Add `--verbose`')
  })

  test('has one line for each new finding in the concise format', async () => {
    expect(await diff('--format', 'concise')).toMatch(
      /^dc1\/db1\/cassandra\.yaml:\d+:\d+: warning disk\/auto-snapshot-off /m,
    )
    expect(await diff('--format', 'concise')).not.toContain(help)
  })

  test('has the detail with --verbose and in Markdown', async () => {
    expect(await diff('--verbose')).toContain(detail)
    expect(await diff('--format', 'markdown')).toContain(detail)
  })
})
