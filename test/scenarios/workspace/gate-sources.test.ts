/** Tests the gate with a stored file on standard input, beside another file, and with a node of unknown state. */
import { closeSync, linkSync, openSync, readFileSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { runCommandLine } from '../../../server/src/cli/main.ts'
import { inspectOpenFile } from '../../../server/src/entry/file-state.ts'
import { createNodeJsCliHost } from '../../../server/src/entry/node-host.ts'
import { createRunningNodes, formatStatus } from '../../support/saved-outputs.ts'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'
import { commitFiles, writeCluster } from './small-estate.ts'

const cluster = writeCluster('prod', 'orders', '10.1.0', 3)
const withFirstNode = (state: string): string =>
  formatStatus(createRunningNodes(['UN', 'UN', 'UN']))
    .replace(/^UN/m, state)
    .replaceAll('  ?  ', '  100.0%  ')
    .replace(/^Note: .*/m, '')
const healthy = withFirstNode('UN')
const question = ['--lose', 'orders3', '--no-auth']
const gate = [...question, '--fail-on-outage']
const squeeze = (output: string): string => output.replace(/\s+/g, ' ')

function setAge(path: string, minutes: number): string {
  const time = new Date(Date.now() - minutes * 60_000)
  utimesSync(path, time, time)
  return path
}

/** Runs `simulate - < file`. */
async function redirect(folder: string, file: string, argv = gate): Promise<string> {
  const descriptor = openSync(file, 'r')
  onTestFinished(() => closeSync(descriptor))
  const parts: string[] = []
  const write = (text: string) => void parts.push(text)
  const host = createNodeJsCliHost(folder, {
    write,
    writeStderr: write,
    terminal: { colors: false, columns: 120 },
    readStdin: async () => ({ text: readFileSync(file, 'utf8') }),
    inspectStdin: () => inspectOpenFile(descriptor),
    startLanguageServer: async () => undefined,
    startMcpServer: async () => undefined,
  })
  await runCommandLine(['simulate', '-', ...argv], host)
  return squeeze(parts.join(''))
}

describe('a file on standard input', () => {
  test.each([
    [5, 'Outage check passed'],
    [90, 'saved more than an hour ago'],
    [-90, 'in the future'],
  ])('from elsewhere that is %i minutes old gives "%s", but only the gate asks', async (minutes, words) => {
    const { path } = commitFiles(cluster)
    const file = setAge(join(createTempFolder({ 'status.txt': healthy }).path, 'status.txt'), minutes)
    expect(await redirect(path, file)).toContain(words)
    expect(await redirect(path, file, question)).toMatch(/^OK /)
  })

  test('is refused if it is committed, also under another name', async () => {
    const { path } = commitFiles({ ...cluster, 'status.txt': healthy })
    const link = join(createTempFolder({}).path, 'now.txt')
    linkSync(join(path, 'status.txt'), link)
    for (const file of [join(path, 'status.txt'), link])
      expect(await redirect(path, file)).toContain('committed and unchanged')
  })

  test('passes if it was just saved, and hides nothing that a fresh neighbor shows', async () => {
    const repository = commitFiles(cluster)
    repository.write('status.txt', healthy)
    expect(await redirect(repository.path, join(repository.path, 'status.txt'))).toContain('Outage check passed')

    repository.write('other.txt', withFirstNode('DN'))
    expect(await redirect(repository.path, join(repository.path, 'status.txt'))).toMatch(/check failed.*in other\.txt/)
  })
})

test.each([
  ['DN', 1, /try-1\.txt, saved \d+ \w+ ago, shows node orders1 as down/],
  ['UL', 1, /try-1\.txt, saved \d+ \w+ ago, shows node orders1 as not in normal service/],
  ['DN', -600, /try-1\.txt, dated 10 hours in the future, shows node orders1 as down/],
])('a refusal for %s in another file of %i minutes names that file and its age', async (state, minutes, reason) => {
  const folder = createTempFolder({ ...cluster, 'try-1.txt': withFirstNode(state), 'try-2.txt': healthy })
  setAge(join(folder.path, 'try-1.txt'), minutes)
  expect(squeeze((await folder.foretell('simulate', 'try-2.txt', ...gate)).output)).toMatch(reason)
})

describe('a node that is shown as ?N', () => {
  const run = async (...argv: string[]) =>
    squeeze((await createTempFolder({ ...cluster, 'status.txt': withFirstNode('?N') }).foretell(...argv)).output)

  test('is reported', async () => {
    expect(await run('check')).toContain('live/nodes-down: Node orders1 may be down')
  })

  test('makes only the verdicts unknown that depend on it', async () => {
    expect(await run('simulate', 'status.txt', ...question)).toMatch(/^UNKNOWN .*orders1 may be down/)
    expect(await run('simulate', 'status.txt', ...question, '--level', 'LOCAL_ONE')).toMatch(/^OK /)
    expect(await run('simulate', 'status.txt', ...question, '--all-up')).toMatch(/^OK /)
    expect(await run('simulate', 'status.txt', '--lose', 'orders1', '--no-auth')).toMatch(/^OK /)
  })

  test('blocks a plan', async () => {
    expect(await run('plan', 'rolling-restart')).toMatch(/✗[^✓]*orders1 may be down/)
  })

  test('keeps the scorecard from promising that any node may fail', async () => {
    expect(await run('resilience', 'status.txt', '--no-auth')).not.toMatch(/OK [^.]*any one node/)
  })

  test.each([
    [[], 'unknown'],
    [['--all-up'], 'any 1'],
    [['--level', 'LOCAL_ONE'], 'at least 1'],
  ])('counts in the table of resilience %j', async (options, cell) => {
    const output = await run('resilience', 'status.txt', '--no-auth', ...options)
    expect(output).toMatch(new RegExp(`Nodes down.*? LOCAL_\\w+ (?:\\S+ )?${cell} `))
  })
})
