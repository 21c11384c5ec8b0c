/** The first start of a new cluster: one list for its README and the editor, and a field for each example endpoint. */

import { afterEach, expect, test } from 'vitest'
import { findTask, listTasks } from '../../../../client/plan/checklist.ts'
import { describeLateEdits } from '../../../../client/plan/first-start.ts'
import { dirtyStateNotification } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import {
  type StatementResponse,
  setStatementRequest,
  statementRequest,
} from '../../../../server/src/lsp/protocol/mend-requests.ts'
import {
  type FillValueResponse,
  fillValueRequest,
  type PlanView,
  type StartTopic,
} from '../../../../server/src/lsp/protocol/plan-requests.ts'
import { generateFiles } from '../../new-cluster/generate.ts'
import { type PlanSession, startPlanSession } from './plan-session.ts'

let editor: PlanSession
afterEach(() => editor.end())

/** Returns the status after the answer that the cluster has never run. */
async function answer() {
  const lsp = editor.getLsp()
  const { statement } = await lsp.request<StatementResponse>(statementRequest, {})
  return (await lsp.runAndWait(() => lsp.request(setStatementRequest, { statement }))).undeployed
}

test.each(['mesh', 'gateways', 'none'] as const)('the README of a design with %s has the same list', async network => {
  editor = await startPlanSession(Object.fromEntries(generateFiles({ network })), { hasGit: false })
  await answer()

  const { page } = await editor.plan({ name: 'first-start' })
  const shown = page!.steps.flatMap(({ lines }) => lines.flatMap(({ kind, text }) => (kind === 'text' ? text : [])))
  const section = editor.read()['README.md']!.split('## First start')[1]!.split('##')[0]!
  expect(section.match(/(?<=^(?:\*|\d+\.) ).*/gm)).toEqual(shown.slice(0, -1))
  expect(shown.at(-1)).toContain('to end "has never run"')

  const tunnels = network === 'none' ? '' : 'wg-quick@wg0.service.d.*daemon-reload.*'
  const routes = network === 'gateways' ? 'Behind gw-east, route 10.2.0.0/24 .*' : ''
  const check = network === 'none' ? '' : 'latest-handshakes.*'
  const order = `${tunnels}${routes}${check}cassandra.yaml.*Start the nodes.*UN.*-f system-keyspaces.cql.*-f schema.cql.*GRANT`
  expect(shown.join(' ')).toMatch(new RegExp(order))

  const commands = page!.steps.flatMap(({ lines }) => lines.filter(({ kind }) => kind === 'command'))
  expect(commands.map(({ text }) => text)).toContain('nodetool repair -full system_auth')
  for (const { text } of commands) expect(shown.join(' ')).toContain(`\`${text}\``)
})

test('it is ready to start only once each example endpoint is replaced', async () => {
  editor = await startPlanSession(Object.fromEntries(generateFiles({ network: 'mesh' })), { hasGit: false })
  expect(await answer()).toMatchObject({ readiness: 'needs-endpoints' })
  const tab = await editor.openTab({ name: 'first-start' })
  expect(tab.first.page!.summary.map(({ kind }) => kind)).toEqual(['to do'])

  const hosts = tab.first.page!.fields.map(({ host }) => host)
  expect(hosts).toEqual(['db1', 'db2', 'db3', 'db4', 'db5', 'db6'])
  await tab.fill('Endpoint db1', '172.20.1.99')
  expect((await tab.fill('Endpoint db2', '172.20.1.99')).problem).toBe('This is the endpoint of db1.')
  for (const [index, host] of hosts.entries()) await tab.fill(`Endpoint ${host}`, `172.20.1.1${index}`)

  expect(['198.51.100.', '172.20.1.99', '= 172.20.1.10:51820'].map(editor.countFilesWith)).toEqual([0, 0, 5])
  expect((await tab.refresh()).page!.summary.map(({ kind }) => kind)).toEqual(['good'])
  expect(await answer()).toMatchObject({ readiness: 'ready' })

  const lsp = editor.getLsp()
  const setDirty = (isDirty: boolean) =>
    lsp.runAndWait(() =>
      lsp.client.sendNotification(dirtyStateNotification, { uri: lsp.uri('hosts/db2/wg0.conf'), isDirty }),
    )
  expect((await setDirty(true)).undeployed).toMatchObject({ readiness: 'unsaved' })
  expect((await tab.refresh()).page!.unsaved).toBe(1)
  expect((await setDirty(false)).undeployed).toMatchObject({ readiness: 'ready' })
})

async function openWithEndpoints() {
  editor = await startPlanSession(Object.fromEntries(generateFiles({ network: 'mesh' })), { hasGit: false })
  await answer()
  const tab = await editor.openTab({ name: 'first-start' })
  for (const number of [1, 2, 3, 4, 5, 6]) await tab.fill(`Endpoint db${number}`, `172.20.1.1${number}`)
  return tab
}

const tickAll = (page: PlanView) =>
  Object.fromEntries(
    Object.entries(page.watched!).map(([topic, values]) => [
      topic,
      { id: findTask(page, item => item.topic === (topic as StartTopic))!.id, values },
    ]),
  )

test('an edit takes away the ticks that rest on its file, and the page says what to do', async () => {
  const tab = await openWithEndpoints()
  const first = (await tab.refresh()).page!
  const listIds = ({ steps }: PlanView) => steps.flatMap(listTasks).map(({ id }) => id)
  const listLostTicks = (page: PlanView) =>
    first.steps
      .flatMap(listTasks)
      .flatMap(({ id, topic, texts }) => (listIds(page).includes(id) ? [] : (topic ?? texts)))
  const describe = (page: PlanView) => describeLateEdits(page, tickAll(first)).map(({ text }) => text)

  await tab.fill('Endpoint db1', '172.20.1.21')
  const moved = (await tab.refresh()).page!
  expect(listLostTicks(moved)).toEqual(['tunnel-files', 'tunnel-check'])
  expect(describe(moved)).toEqual([expect.stringMatching(/^You changed `hosts.db2.wg0.conf`.* restart its tunnel/)])

  await tab.fill('Endpoint db1', '172.20.1.11')
  await editor.replace('hosts/db3/cassandra.yaml', /$/, 'concurrent_reads: 48\n')
  await editor.replace('system-keyspaces.cql', /^/, '-- Run this first.\n')
  const tuned = (await tab.refresh()).page!
  expect(listLostTicks(tuned)).toEqual(['node-files'])
  expect(describe(tuned)).toEqual([expect.stringMatching(/db3.cassandra.yaml.* restart the nodes/)])

  // One host with another name is an error, so there is no new page.
  await editor.replace('hosts/db3/cassandra.yaml', /^cluster_name:.*/m, 'cluster_name: other')
  const { watched } = await tab.refresh()
  expect(describe({ ...tuned, watched })).toEqual([
    expect.stringContaining('still have the old value of `cluster_name`'),
  ])
})

test('two swapped endpoints can be corrected, and an endpoint may have its own port', async () => {
  const tab = await openWithEndpoints()
  const { fields } = (await tab.refresh()).page!
  const lsp = editor.getLsp()
  for (const [index, value] of ['172.20.1.12', '172.20.1.11'].entries()) {
    const params = { field: fields[index], value, plan: { name: 'first-start' } }
    await editor.apply((await lsp.request<FillValueResponse>(fillValueRequest, params)).edit!)
  }
  expect((await tab.refresh()).page!.fields.slice(0, 2).map(({ value }) => value)).toEqual([
    '172.20.1.12',
    '172.20.1.11',
  ])

  expect((await tab.fill('Endpoint db3', '172.20.1.33:51820')).value).toBe('172.20.1.33')
  expect((await tab.fill('Endpoint db3', '[fd00:7::3]:51820')).value).toBe('[fd00:7::3]')
  expect((await tab.fill('Endpoint db3', '172.20.1.33:51821')).problem).toContain('without a port')
})
