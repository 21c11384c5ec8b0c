/** Deliberate differences between hosts are quiet once they are committed, and a slip on such a line is taken back. */

import { afterEach, describe, expect, test } from 'vitest'
import { type CodeAction, DiagnosticSeverity } from 'vscode-languageserver'
import { largeOptions, largeTunnel, largeYaml, listMixedFiles } from '../../../support/mixed-cluster.ts'
import type { Files } from '../../../support/orders-cluster.ts'
import { type PlanSession, startPlanSession } from '../plans/plan-session.ts'

let editor: PlanSession
afterEach(() => editor.end())

const files = listMixedFiles()
const usualYaml = 'hosts/fra-db1/cassandra.yaml'
const plan = 'Plan: Show the steps for this edit…'

const revise = (path: string, from: string | RegExp, to: string, given = files): Files => ({
  ...given,
  [path]: given[path]!.replace(from, to),
})

/** Lists the rows of Problems that are about differences or edits. */
async function listRows(): Promise<readonly string[]> {
  const ofComparison = (await editor.compare()).files.flatMap(({ diagnostics }) => diagnostics)
  return [...[...editor.getLsp().published.values()].flat(), ...ofComparison]
    .filter(
      ({ severity, code }) =>
        severity !== DiagnosticSeverity.Hint && /^(?:drift|change|disk|jvm|mtu)\//.test(`${code}`),
    )
    .map(({ code, message }) => `${code}: ${message}`)
}

/** Types on a line, and lists the actions there once the comparison has seen it. */
async function mistype(path: string, from: string | RegExp, to: string): Promise<readonly CodeAction[]> {
  await editor.replace(path, from, to)
  await editor.compare()
  return editor.listQuickFixes(path, to)
}

const listPreferred = (actions: readonly CodeAction[]) => actions.filter(({ isPreferred }) => isPreferred)

describe('committed choices', () => {
  test.each([true, false])('take one row, which says what ends it (with Git: %s)', async hasGit => {
    editor = await startPlanSession(files, { hasGit })
    expect(await listRows()).toEqual([expect.stringMatching(/concurrent_writes is 256.*a comment.*4 more lines/)])

    const marks = editor.getLsp().published.get(largeOptions)!
    expect(marks.map(({ code, severity }) => [code, severity])).toEqual([
      ['drift/differs-in-datacenter', DiagnosticSeverity.Hint],
      ['jvm/large-heap', DiagnosticSeverity.Hint],
    ])
  })

  test('take none as soon as each has a comment, above or beside it', async () => {
    editor = await startPlanSession(files)
    await editor.replace(largeYaml, 'writes: 256', 'writes: 256 # 32 cores')
    expect(await listRows()).toEqual([expect.stringMatching(/hints_directory.*3 more lines/)])

    await editor.replace(largeYaml, /^(?=hints_directory|data_file)/gm, '# This machine has more disks.\n')
    await editor.replace(largeOptions, '-Xms', '# It has 128 GiB.\n-Xms')
    expect(await listRows()).toEqual([expect.stringMatching(/MTU 1380.*a comment above the line clears this notice$/)])

    await editor.replace(largeTunnel, 'MTU', '# Its uplink is PPPoE.\nMTU')
    expect(await listRows()).toEqual([])
  })

  test('leave a committed warning its row', async () => {
    editor = await startPlanSession(
      revise(usualYaml, 'cassandra/data', 'casandra/data', revise(largeYaml, '  - /mnt/nvme1/data\n', '')),
    )
    expect(await listRows()).toContainEqual(
      expect.stringMatching(/casandra\/data, but the rest of its datacenter has \S+$/),
    )
  })

  test.each([
    [largeYaml, 'writes: 256'],
    [largeOptions, '-Xmx24G'],
    [largeTunnel, 'MTU = 1380'],
  ])('are not undone by the first action in %s', async (path, line) => {
    editor = await startPlanSession(files)
    const actions = await editor.listQuickFixes(path, line)

    expect(actions[0]!.title).toMatch(/^Explain/)
    expect(actions.filter(({ edit }) => edit).length).toBeGreaterThan(1)
    // VS Code moves these to the top.
    expect(actions.filter(({ isPreferred, diagnostics }) => isPreferred || diagnostics)).toEqual([])
  })

  test('are not undone after an edit elsewhere has made them a minority', async () => {
    editor = await startPlanSession(revise(usualYaml, 'writes: 32', 'writes: 48'))
    await mistype(usualYaml, 'writes: 48', 'writes: 32')
    expect((await editor.listQuickFixes(largeYaml, 'writes: 256'))[0]!.title).toMatch(/^Explain/)
  })
})

describe('a slip', () => {
  test.each<[string, string | RegExp, string]>([
    [largeYaml, 'writes: 256', 'writes: 25'],
    [largeYaml, 'nvme2/hints', 'nvme2/hnts'],
    [largeYaml, 'nvme1/data', 'nvme1/dta'],
    [largeOptions, /24G/g, '2G'],
    [largeOptions, /24G/g, '24M'],
    [largeOptions, '=300', '=30'],
    [largeTunnel, 'MTU = 1380', 'MTU = 1308'],
    [usualYaml, 'writes: 32', 'writes: 322'],
    [usualYaml, 'port: 9042', 'port: 9024'],
    [usualYaml, 'policy: stop', 'policy: ignore'],
    ['hosts/ams-db1/jvm-server.options', /12G/g, '1G'],
    ['hosts/ams-db1/wg0.conf', 'MTU = 1420', 'MTU = 1402'],
    ['hosts/ams-db1/wg0.conf', 'Keepalive = 25', 'Keepalive = 20'],
  ])('in %s, from %s to %s, has a row and is taken back by the first action', async (path, from, to) => {
    editor = await startPlanSession(files)
    const standing = await listRows()
    const actions = await mistype(path, from, to)
    expect((await listRows()).filter(row => !/a comment/.test(row))).not.toEqual([])

    expect(listPreferred(actions.slice(1))).toEqual([])
    await editor.apply(actions[0]!.edit!)
    expect(editor.read()).toEqual(files)
    expect(await listRows()).toEqual(standing)
  })

  test('is taken back with the cursor on the key, and the plan comes second', async () => {
    editor = await startPlanSession(files)
    await mistype(usualYaml, 'port: 9042', 'port: 9024')
    const actions = await editor.listQuickFixes(usualYaml, 'native_')
    expect(actions.slice(0, 2).map(({ title }) => title)).toEqual(['Change native_transport_port back to 9042', plan])
  })

  test('in a heap is taken back from the line of its initial size too', async () => {
    editor = await startPlanSession(files)
    await mistype(largeOptions, /24G/g, '2G')
    for (const line of ['-Xms2G', '-Xmx2G'])
      expect((await editor.listQuickFixes(largeOptions, line))[0]!.title).toBe('Change the heap size back to 24 GiB')
  })

  test('has one row although its line is suppressed, until it is committed', async () => {
    const suppressed = revise(largeYaml, /^/, '# foretell: ignore-file drift/* larger machine\n')
    editor = await startPlanSession(suppressed)
    const standing = await listRows()

    await mistype(largeYaml, 'writes: 256', 'writes: 25')
    expect(await listRows()).toEqual([...standing, expect.stringMatching(/^change\/new-difference.*from 256 to 25/)])
    await editor.commit()
    expect(await listRows()).toEqual(standing)
  })

  test('has a row without Git, if a rule of drift sees it', async () => {
    editor = await startPlanSession(files, { hasGit: false })
    const actions = await mistype(largeYaml, 'writes: 256', 'writes: 25')
    expect(await listRows()).toContainEqual(
      expect.stringMatching(/concurrent_writes is 25 on node fra-db3, .*fra-db2$/),
    )
    expect(actions[0]!.title).toMatch(/^Explain/)
  })

  test('on the host that an edit has left out gets the value of the others', async () => {
    editor = await startPlanSession(files)
    for (const host of ['ams-db1', 'ams-db2']) await mistype(`hosts/${host}/cassandra.yaml`, '64MiB', '96MiB')
    const [first] = await editor.listQuickFixes('hosts/ams-db3/cassandra.yaml', '64MiB')
    await editor.apply(first!.edit!)
    expect(editor.countFilesWith('96MiB/s')).toBe(3)
  })
})

describe('the plan stays first', () => {
  const withLine = (line: string) => revise(largeYaml, /^/, `${line}\n`)

  test.each<[string, Files, string, string, string]>([
    ['drops a directory', files, largeYaml, 'nvme1/data', 'nvme1/data\n  - /mnt/nvme3/data'],
    [
      'drops a directory that only one host gets',
      files,
      'hosts/ams-db1/cassandra.yaml',
      'a/data',
      'a/data\n  - /mnt/b/data',
    ],
    ['replaces another directory', files, largeYaml, 'nvme2/hints', 'nvme3/hints'],
    [
      'replaces the directory of one host',
      files,
      'hosts/ams-db1/cassandra.yaml',
      '/var/lib/cassandra/hints',
      '/mnt/hints',
    ],
    ['weakens a protection', revise(largeYaml, 'policy: stop', 'policy: best_effort'), largeYaml, 'best_effort', 'die'],
    [
      'turns off audit logging',
      files,
      usualYaml,
      'num_tokens: 16',
      'num_tokens: 16\naudit_logging_options: { enabled: true }',
    ],
    [
      'restores a value with an error',
      revise(largeYaml, 'writes: 256', 'writes: 1'),
      largeYaml,
      'writes: 1',
      'writes: 256',
    ],
    ['restores a value with a warning', withLine('read_request_timeout: 5000s'), largeYaml, '5000s', '6000ms'],
  ])('if the way back %s', async (_, committed, path, from, to) => {
    editor = await startPlanSession(committed)
    const actions = await mistype(path, from, to)
    expect(actions[0]!.title).toBe(plan)
    expect(listPreferred(actions)).toEqual([actions[0]])
  })

  test('for a setting or a heap that all hosts get', async () => {
    editor = await startPlanSession(files)
    for (const host of ['fra-db1', 'fra-db2', 'fra-db3']) {
      await editor.replace(`hosts/${host}/cassandra.yaml`, /writes: \d+/, 'writes: 96')
      await editor.replace(`hosts/${host}/jvm-server.options`, /\d+G/g, '14G')
    }

    expect((await listRows()).filter(row => !/a comment/.test(row))).toEqual([])
    expect((await editor.listQuickFixes(largeYaml, 'writes: 96'))[0]!.title).toBe(plan)
    expect((await editor.listQuickFixes(largeOptions, '-Xmx14G'))[0]!.title).toBe(plan)
  })
})
