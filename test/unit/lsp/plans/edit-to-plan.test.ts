/** From a typed edit to its plan, which follows the files and outlasts their commit. */

import { afterEach, describe, expect, test } from 'vitest'
import { compareRequest, pasteRequest } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import type { PlanResponse } from '../../../../server/src/lsp/protocol/plan-requests.ts'
import { listOrdersFiles } from '../../../support/orders-cluster.ts'
import { type PlanSession, startPlanSession } from './plan-session.ts'

let editor: PlanSession
afterEach(() => editor.end())

const files = listOrdersFiles('hook')
const yaml = 'hosts/fra-db1/cassandra.yaml'
const edit = { name: 'edit', answers: {} }
const raise = { name: 'change-factor', answers: { keyspace: 'sessions', dc: 'frankfurt', to: '3' } }

const typeRaise = () => editor.replace('schema.cql', "'frankfurt': 2", "'frankfurt':  3")
const typeFive = () => editor.replace('schema.cql', "'frankfurt': 3", "'frankfurt': 5")
const listTitles = ({ page }: PlanResponse) => page!.steps.map(({ title }) => title)
const listPlanFixes = async (path: string, text: string) =>
  (await editor.listQuickFixes(path, text)).filter(({ command }) => command?.command === 'foretell.openPlan')

describe('an edited line', () => {
  test.each([
    ['schema.cql', "'frankfurt': 2", "'frankfurt':  3", 'Moves data', 'nodetool repair'],
    ['schema.cql', 'customer uuid', 'customer uuid, age int', '(ALTER TABLE)', 'ALTER TABLE sessions.tokens ADD age'],
    [yaml, '64MiB', '128MiB', '(nodetool setcompactionthroughput 128)', 'setcompactionthroughput 128'],
    [yaml, 'period: 4h', 'period: 2h', 'at the next restart', 'nodetool drain'],
    ['hosts/fra-db1/wg0.conf', 'Keepalive = 25', 'Keepalive = 20', 'without a restart', 'wg syncconf'],
  ])('of %s, from %s to %s, has one lens and one quick fix for its plan', async (path, from, to, action, command) => {
    editor = await startPlanSession(files)
    await editor.replace(path, from, to)

    const { lenses } = await editor.compare()
    expect(lenses.map(({ title }) => title)).toEqual([expect.stringContaining(`${action}: show the steps…`)])
    const fixes = await listPlanFixes(path, to)
    expect(fixes.map(({ command }) => command!.arguments)).toEqual([[lenses[0]!.plan]])
    expect((await editor.plan({ ...edit, cluster: lenses[0]!.plan!.cluster })).markdown).toContain(command)
  })

  test('that stops its node, or that the cluster ignores, offers no steps', async () => {
    editor = await startPlanSession(files)
    await editor.replace(yaml, 'num_tokens: 16', '# Sixteen, as on the others.\nnum_tokens: 16')
    expect((await editor.compare()).lenses).toEqual([])
    expect((await editor.plan(edit)).page!.summary[0]!.text).toContain('There is nothing to do')

    await editor.replace('hosts/fra-db1/cassandra-rackdc.properties', 'r1', 'r9')
    expect((await editor.compare()).lenses).toEqual([expect.not.objectContaining({ plan: expect.anything() })])
    const { page } = await editor.plan(edit)
    expect([page!.steps, page!.summary[0]!.text]).toEqual([[], expect.stringContaining('fra-db1 will not start')])
  })

  test('with a typo that stops its node has the fix first, and no steps', async () => {
    editor = await startPlanSession(files)
    await editor.replace(yaml, 'FileSnitch', 'FileSnich')
    const expectFixAlone = async () => {
      const [first] = await editor.listQuickFixes(yaml, 'FileSni')
      expect(first!.title).toContain('with GossipingPropertyFileSnitch')
      expect(await listPlanFixes(yaml, 'FileSni')).toEqual([])
    }

    await expectFixAlone()
    expect((await editor.compare()).lenses.filter(({ plan }) => plan)).toEqual([])
    await expectFixAlone()
  })

  test.each(['concurrent_reds: 32', 'concurrent_reads 32'])('promises no steps beside the line "%s"', async typo => {
    editor = await startPlanSession(files)
    await editor.replace(yaml, '64MiB', '128MiB')
    await editor.replace('hosts/fra-db2/cassandra.yaml', 'num_tokens', `${typo}\nnum_tokens`)

    const { lenses } = await editor.compare()
    expect(lenses.filter(({ uri }) => uri.endsWith(yaml)).map(({ title }) => title)).toEqual([
      expect.stringMatching(/^No steps/),
    ])
    expect((await editor.plan(edit)).page?.steps ?? []).toEqual([])
  })

  test.each([
    [yaml, '64MiB', '128MiB', '256MiB'],
    ['hosts/fra-db1/wg0.conf', 'Keepalive = 25', 'Keepalive = 20', 'Keepalive = 15'],
  ])('of %s loses the ticks of its step with another value', async (path, from, to, later) => {
    editor = await startPlanSession(files)
    await editor.replace(path, from, to)
    const tab = await editor.openTab(edit)
    await editor.replace(path, /$/, '# A remark changes nothing.\n')
    expect((await tab.refresh()).page!.steps[0]!.key).toBe(tab.first.page!.steps[0]!.key)

    await editor.replace(path, to, later)
    expect((await tab.refresh()).page!.steps[0]!.key).not.toBe(tab.first.page!.steps[0]!.key)
  })

  test('with any other mistake has its fix before the steps', async () => {
    editor = await startPlanSession(files)
    const tunnel = 'hosts/fra-db1/wg0.conf'
    await editor.replace(tunnel, '10.8.2.1/32', '10.8.2.11/32')
    await editor.compare()

    const fixes = await editor.listQuickFixes(tunnel, '10.8.2.11')
    expect(fixes[0]).toMatchObject({ title: 'Set AllowedIPs to 10.8.2.1/32', isPreferred: true })
    expect(await listPlanFixes(tunnel, '10.8.2.11')).toEqual([expect.not.objectContaining({ isPreferred: true })])
  })

  test('leads to the plan of its own cluster, and the list of plans asks which one', async () => {
    const inFolder = (name: string, subnet: string) =>
      Object.entries(files).flatMap(([path, text]) =>
        path.endsWith('wg0.conf')
          ? []
          : [[`${name}/${path}`, text.replace('Orders', name).replaceAll('10.8.', subnet)]],
      )
    editor = await startPlanSession(Object.fromEntries([...inFolder('blue', '10.8.'), ...inFolder('green', '10.9.')]))
    for (const name of ['blue', 'green']) await editor.replace(`${name}/${yaml}`, '64MiB', '128MiB')

    const { lenses } = await editor.compare()
    expect(lenses.map(({ plan }) => plan!.cluster)).toEqual(['blue', 'green'])
    expect((await editor.plan(edit)).question!.choices!.map(({ value }) => value)).toEqual(['blue', 'green'])
    expect((await editor.plan({ ...edit, cluster: 'green' })).page!.name).toBe('Apply your edit (green)')
  })
})

describe('an edit that was never deployed', () => {
  test('has no quick fix that reverses it, even before the comparison has seen it', async () => {
    editor = await startPlanSession(files)
    await typeFive()
    const listFixes = async () => (await listPlanFixes('schema.cql', "'frankfurt': 5")).map(({ title }) => title)
    expect(await listFixes()).toEqual(['Plan: Show the steps for this edit…'])
    await editor.compare()
    expect(await listFixes()).toEqual(['Plan: Show the steps for this edit…'])
    expect((await editor.plan(edit)).markdown).toMatch(/from 3 to 5.*at least 5 nodes/s)
  })

  test.each(['3', '2'])('is not the start of a plan to RF %s, until it is committed', async to => {
    editor = await startPlanSession(files)
    await typeFive()
    const lower = { name: 'change-factor', answers: { keyspace: 'orders', dc: 'frankfurt', to } }
    expect((await editor.plan(lower)).problem).toContain('which HEAD does not have')
    expect((await editor.plan(raise)).problem).toBeUndefined()

    await editor.commit()
    expect((await editor.plan(lower)).page!.title).toContain(`from 5 to ${to}`)
  })

  test('is restored by its help', async () => {
    editor = await startPlanSession(files)
    await typeFive()
    await editor.compare()
    const position = { line: 1, character: files['schema.cql']!.split('\n')[1]!.indexOf(': 3') + 2 }
    const lsp = editor.getLsp()
    const hover = await lsp.request('textDocument/hover', { textDocument: { uri: lsp.uri('schema.cql') }, position })
    expect(JSON.stringify(hover)).toContain('Restore RF 3 in frankfurt')
    expect(JSON.stringify(hover)).not.toContain('change-factor')
  })
})

test('the plan of an edit is listed only beside a base that differs', async () => {
  editor = await startPlanSession(files)
  expect((await editor.plan({})).procedures[0]!.name).not.toBe('edit')
  await typeRaise()
  expect((await editor.plan({})).procedures[0]!.name).toBe('edit')

  await editor.getLsp().request(compareRequest, {})
  expect((await editor.plan(edit)).problem).toContain('Compare with Branch…')
})

test('a node that pasted output shows as down reaches the plan of an edit, and the paste is no edit', async () => {
  editor = await startPlanSession(files)
  const listNodes = (name: string, subnet: number) => [
    `Datacenter: ${name}`,
    '===================',
    'Status=Up/Down',
    '|/ State=Normal/Leaving/Joining/Moving',
    '--  Address     Load   Tokens  Owns  Host ID                               Rack',
    ...[1, 2, 3].map(
      n =>
        `${subnet === 1 && n === 2 ? 'DN' : 'UN'}  10.8.${subnet}.${n}  1 GiB  16      ?     00000000-0000-4000-8000-0000000000${subnet}${n}  r${n}`,
    ),
  ]
  const output = [...listNodes('frankfurt', 1), '', ...listNodes('amsterdam', 2), ''].join('\n')
  await editor.getLsp().request(pasteRequest, { output, uri: 'foretell-paste:/status.txt' })
  expect((await editor.compare()).groups).toEqual([])

  await typeRaise()
  expect((await editor.plan(edit)).markdown).toMatch(/fra-db2[^.]* down/)
})

describe('after a commit', () => {
  test('the tab of an edit and the wizard have the same steps, also on a new server', async () => {
    editor = await startPlanSession(files)
    await typeRaise()
    const tab = await editor.openTab(edit)
    await editor.commit()
    await editor.replace(yaml, '64MiB', '128MiB')
    await editor.commit()
    await editor.reload()

    const [again, named] = [await tab.refresh(), await editor.plan(raise)]
    for (const { page, params } of [again, named]) {
      expect(page!.steps).toEqual(tab.first.page!.steps)
      expect(page!.summary.at(-1)!.text).toBe('This plan starts at commit 1111111.')
      expect(params!.since).toBe(tab.first.params!.since)
    }
    expect((await editor.plan({ ...again.params, since: again.page!.newStart })).problem).toContain('already has RF 3')
  })

  test('an edit without a procedure keeps its base, and another value takes the ticks of its step', async () => {
    editor = await startPlanSession(files)
    await editor.replace(yaml, 'period: 4h', 'period: 2h')
    const tab = await editor.openTab(edit)
    await editor.commit()
    await editor.reload()
    expect((await tab.refresh()).page!.steps).toEqual(tab.first.page!.steps)

    await editor.replace(yaml, 'period: 2h', 'period: 1h')
    const changed = await tab.refresh()
    expect(listTitles(changed)).toEqual(listTitles(tab.first))
    expect(changed.page!.steps[0]!.key).not.toBe(tab.first.page!.steps[0]!.key)
  })

  test('a tab keeps its start if it asks before the comparison has seen the commit or the new server', async () => {
    editor = await startPlanSession(files)
    const tab = await editor.openTab(raise)
    await tab.applyStep(1)
    await editor.commit(tab.refresh)
    await editor.reload(tab.refresh)
    expect((await tab.refresh()).page!.summary.at(-1)!.text).toBe('This plan starts at commit 1111111.')
  })

  test('a tab keeps its steps if the commit has another procedure too', async () => {
    editor = await startPlanSession(files)
    const tab = await editor.openTab(raise)
    await tab.applyStep(1)
    await editor.replace('schema.cql', "'amsterdam': 3", "'amsterdam': 2")
    await editor.commit()
    await editor.reload()

    expect(listTitles(await tab.refresh())).toEqual(listTitles(tab.first))
    expect((await editor.plan(raise)).problem).toMatch(/already has RF 3.*Compare with Branch…", and enter 1111111/)
  })
})

test('a tab whose edit is reverted has nothing to do', async () => {
  editor = await startPlanSession(files)
  await typeRaise()
  const tab = await editor.openTab(edit)
  await editor.type('schema.cql', files['schema.cql']!)
  expect((await tab.refresh()).page).toMatchObject({ name: 'No steps', steps: [] })
})

test.each([true, false])('each step offers its edit after that of the step before it (Git: %s)', async hasGit => {
  editor = await startPlanSession({ ...files, 'hosts/fra-db2/jvm-server.options': '-Xms8G\n-Xmx8G\n' }, { hasGit })
  const tab = await editor.openTab({ name: 'replace-node', options: '--node fra-db2' })
  const numbers = tab.first.page!.steps.flatMap(({ isEditable }, index) => (isEditable ? index + 1 : []))
  expect(numbers.length).toBeGreaterThan(2)

  for (const number of numbers.slice(0, -1)) {
    await tab.applyStep(number)
    if (hasGit) await editor.commit()
    expect(listTitles(await tab.refresh())).toEqual(listTitles(tab.first))
  }
  await tab.applyStep(numbers.at(-1)!)
  expect(editor.countFilesWith('10.8.1.1,10.8.1.2,')).toBe(6)
})

test('without Git, a new server gives no plan in place of one that is under way', async () => {
  editor = await startPlanSession(files, { hasGit: false })
  const tab = await editor.openTab({ name: 'replace-node', options: '--node fra-db2' })
  await tab.applyStep(1)
  await editor.reload()
  expect(await tab.refresh()).toMatchObject({ markdown: '', problem: expect.stringContaining('without Git') })
})
