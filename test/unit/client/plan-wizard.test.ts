/** Tests the Plan a Change wizard and its checklist against the language server, with a scripted user. */
import { afterEach, expect, test, vi } from 'vitest'
import type { TextDocumentEdit, TextEdit } from 'vscode-languageserver'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { buildChecklist } from '../../../client/plan/checklist.ts'
import {
  back,
  runPlanWizard,
  type WizardAnswers,
  type WizardHost,
  type WizardPrompt,
} from '../../../client/src/plan-wizard.ts'
import { allProcedures } from '../../../server/src/core/plans/all-procedures.ts'
import { type PlanParams, type PlanResponse, planRequest } from '../../../server/src/lsp/protocol/plan-requests.ts'
import { type LspSession, startLspSession } from '../lsp/lsp-session.ts'
import { createTwoDcFiles } from '../lsp/two-datacenters.ts'

let lsp: LspSession
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

const request = (params: PlanParams) => lsp.request<PlanResponse>(planRequest, params)
const listValues = (prompt: WizardPrompt | undefined) => prompt?.question.choices?.map(({ value }) => value)

/** Gives the inputs to the prompts and dialogs in order, and then cancels. */
async function run(
  inputs: (string | typeof back)[],
  preset: WizardAnswers = {},
  unfinished: WizardHost['unfinished'] = [],
) {
  const prompts: WizardPrompt[] = []
  const dialogs: { problem: string; buttons: readonly string[] }[] = []
  const ask = async (prompt: WizardPrompt) => {
    prompts.push(prompt)
    return inputs.shift()
  }
  const showProblem = async (problem: string, buttons: readonly string[]) => {
    dialogs.push({ problem, buttons })
    return inputs.shift() as string | undefined
  }
  const migrateFiles = vi.fn(async () => undefined)
  const continuePlan = vi.fn()
  const result = await runPlanWizard({ request, ask, showProblem, migrateFiles, unfinished, continuePlan }, preset)
  expect(JSON.stringify([prompts, dialogs])).not.toMatch(/--[a-z]/)
  return { prompts, dialogs, migrateFiles, continuePlan, result, title: result?.page?.title }
}

test('offers the keyspaces and datacenters of the cluster, and gives the same plan as the flags', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const { prompts, result } = await run(['change-factor', 'shop', 'dc2', '2'])
  expect(prompts.slice(1).map(listValues)).toEqual([['shop'], ['dc1', 'dc2', 'dc1,dc2'], undefined])
  const withFlags = await request({ name: 'change-factor', options: '--keyspace shop --dc dc2 --to 2' })
  expect(result?.markdown).toBe(withFlags.markdown)
})

test.each([
  ['replication', 'change-factor'],
  ['bootstrap', 'add-node'],
  ['authentication', 'login'],
  ['failover', 'switch-clients'],
  ['ssl', 'internode-encryption'],
])('a search for "%s" finds %s', async (term, name) => {
  lsp = await startLspSession(createTwoDcFiles())
  const { question, details } = (await run([])).prompts[0]!
  const { label } = question.choices!.find(({ value }) => value === name)!
  expect(`${label} ${details!.get(name)}`.toLowerCase()).toContain(term)
})

test('leads to the migration of the files, unless the change is for one node', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const { prompts, migrateFiles, result } = await run(['migrate-files'])
  expect(listValues(prompts[0])).toContain('migrate-files')
  expect(migrateFiles).toHaveBeenCalledOnce()
  expect(result).toBeUndefined()
  expect(listValues((await run([], { node: 'db13' })).prompts[0])).not.toContain('migrate-files')
})

test('Back shows the earlier answer, and an invalid value is asked for again', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const { prompts, title } = await run(['change-factor', 'shop', 'dc1', back, 'dc2', 'many', '2'])
  expect(prompts.map(({ question, value, canGoBack }) => [question.id, value, canGoBack])).toEqual([
    ['procedure', undefined, false],
    ['keyspace', undefined, true],
    ['dc', undefined, true],
    ['to', undefined, true],
    ['dc', 'dc1', true],
    ['to', undefined, true],
    ['to', 'many', true],
  ])
  expect(prompts.at(-1)!.error).toBe('Invalid value "many". Expected a replication factor from 1 to 999.')
  expect(title).toContain('dc2')
})

test('validates each detail of a new node when it is entered', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const inputs = ['dc1', '0', '1', 'db 14', 'db21', 'db14', '10.20.1', '10.20.1.1', '10.20.1.4', 'r1']
  const { prompts, title } = await run(inputs, { procedure: 'add-node' })
  expect(prompts.flatMap(({ error }) => error?.split('.')[0] ?? [])).toEqual([
    'Enter a number from 1 to 100',
    'Invalid node name',
    'The name db21 is already in use',
    'Enter an IPv4 or IPv6 address, without a prefix length or a port',
    'The address 10',
  ])
  expect(listValues(prompts.at(-1))).toEqual(['r1', 'r2', 'r3'])
  expect(title).toContain('db14')
})

test('suggests the next name and address, and keeps every answer that was taken back', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const preset = { procedure: 'add-node', dc: 'dc1' }
  const suggested = await run(['1', 'db24', '10.20.1.4'], preset)
  expect(suggested.prompts.map(({ value }) => value)).toEqual(['1', 'db24', '10.20.1.4', 'r1'])

  const { prompts } = await run(['1', 'zeta', '10.20.1.77', back, back, 'eta'], preset)
  expect(prompts.slice(-3).map(({ value }) => value)).toEqual(['10.20.1.77', 'zeta', '10.20.1.77'])
})

test('a tree item limits the procedures and answers its question', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const { prompts, title } = await run(['rolling-restart'], { cluster: 'prod', node: 'db13' })
  expect(prompts.map(listValues)).toEqual([
    ['replace-node', 'decommission', 'remove-node', 'rolling-restart', 'change-address'],
  ])
  expect(title).toContain('db13')
})

test('a plan that loses data needs a confirmation, which is not the default button', async () => {
  const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};\n"
  lsp = await startLspSession({ ...createTwoDcFiles(), 'schema.cql': schema })
  const preset = { procedure: 'replace-node', node: 'db13' }
  const declined = await run([''], preset)
  expect(declined.dialogs).toEqual([
    { problem: expect.stringContaining('would lose data'), buttons: ['Back', 'Accept Data Loss'] },
  ])
  expect(declined.result).toBeUndefined()
  expect((await run(['', 'Accept Data Loss'], preset)).result?.page?.summary[0]?.kind).toBe('bad')
})

test('asks for the cluster first if there are several, and says so if there is none', async () => {
  lsp = await startLspSession({
    'a/cassandra.yaml': 'cluster_name: a\nnum_tokens: 4\n',
    'b/cassandra.yaml': 'cluster_name: b\nnum_tokens: 4\n',
  })
  expect((await run(['b', back])).prompts.map(({ question }) => question.id)).toEqual([
    'cluster',
    'procedure',
    'cluster',
  ])
  await lsp.end()
  lsp = await startLspSession({})
  expect((await run([])).dialogs[0]?.problem).toContain('No Cassandra cluster')
})

test('every procedure asks for the options of its usage, and none is rejected for a missing flag', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  for (const { name, usage, options } of allProcedures) {
    const flags = name === 'change-snitch' ? [] : (usage.match(/--[a-z]+/g) ?? [])
    expect(
      options.map(({ key }) => `--${key}`),
      name,
    ).toEqual(expect.arrayContaining(flags))
    const answers: Record<string, string> = { count: '1' }
    let response = await request({ name, answers })
    for (; response.question; response = await request({ name, answers }))
      answers[response.question.id] = response.question.choices?.[0]?.value ?? response.question.example!
    expect(response.problem ?? '', name).not.toMatch(/--[a-z]/)
  }
})

test.each([
  ['internode-encryption', { to: 'all' }],
  ['client-encryption', { to: 'on' }],
  ['login', {}],
  ['replace-node', { node: 'db11', to: '10.20.1.9' }],
  ['remove-datacenter', { dc: 'dc2', dead: 'no', to: 'dc1' }],
  ['change-address', { node: 'db11', to: '10.20.1.9' }],
  ['change-factor', { keyspace: 'shop', dc: 'dc1', to: '1' }],
  ['change-client-port', { to: '9142' }],
  ['change-seeds', { to: '10.20.1.3,10.20.2.3' }],
  [
    'add-datacenter',
    { dc: 'dc3', count: '1', 'name 1': 'db31', 'address 1': '10.20.3.1', 'rack 1': 'r1', keyspace: 'shop' },
  ],
])('the edits of %s can be applied one step after another', async (name, answers) => {
  lsp = await startLspSession(createTwoDcFiles())
  const { page, params } = await request({ name, answers })
  const editable = page!.steps.filter(({ isEditable }) => isEditable)
  expect(editable).not.toEqual([])
  for (const { title } of editable) {
    const { next, noEdit, problem } = await request(params!)
    expect(next?.title ?? noEdit ?? problem).toBe(title)
    const changes = next!.edit.documentChanges!.filter((change): change is TextDocumentEdit => 'edits' in change)
    for (const { textDocument, edits } of changes) {
      const path = textDocument.uri.slice(lsp.uri('').length)
      const document = TextDocument.create(textDocument.uri, '', 0, lsp.disk.get(path) ?? '')
      lsp.disk.set(path, TextDocument.applyEdits(document, edits as TextEdit[]))
    }
    const deleted = next!.edit.documentChanges!.flatMap(change =>
      'kind' in change && change.kind === 'delete' ? change.uri : [],
    )
    for (const uri of deleted) lsp.disk.delete(uri.slice(lsp.uri('').length))
    const events = [
      ...changes.map(({ textDocument: { uri } }) => ({ uri, type: 1 })),
      ...deleted.map(uri => ({ uri, type: 3 })),
    ]
    await lsp.runAndWait(() => lsp.client.sendNotification('workspace/didChangeWatchedFiles', { changes: events }))
  }
})

test('offers the edits of a step only after those of the earlier steps', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const params = { name: 'remove-datacenter', answers: { dc: 'dc2', dead: 'no', to: 'dc1' } }
  const { page, next } = await request(params)
  const editable = page!.steps.filter(({ isEditable }) => isEditable)
  expect(editable.length).toBeGreaterThan(1)
  expect(next?.title).toBe(editable[0]!.title)
})

test('lists an unfinished plan first, and opens it without a question', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const unfinished = [{ id: '17', title: 'Enable logins', progress: 'Step 2 of 5' }]
  const { prompts, continuePlan } = await run(['17'], {}, unfinished)
  expect(prompts.map(({ question }) => question.choices![0]!.label)).toEqual(['Continue: Enable logins'])
  expect(continuePlan).toHaveBeenCalledWith('17')
})

test('the checklist shows settings as a diff, attaches commands to tasks, and keeps their order', async () => {
  lsp = await startLspSession(createTwoDcFiles())
  const listItems = async (name: string, answers: WizardAnswers) =>
    (await request({ name, answers })).page!.steps.map(buildChecklist)
  const [port] = await listItems('change-client-port', { to: '9142' })
  expect(port!.flatMap(({ diff }) => diff).at(-1)).toEqual({ kind: 'added', text: '+ native_transport_port: 9142' })
  const lowering = (await listItems('change-factor', { keyspace: 'shop', dc: 'dc1', to: '1' })).flat()
  expect(lowering.find(({ texts }) => texts[0] === 'In cqlsh:')).toMatchObject({
    status: 'task',
    commands: [expect.stringContaining('ALTER KEYSPACE shop')],
  })
  const items = buildChecklist({
    key: 'Stop',
    lines: [
      { label: 'Before', kind: 'fails', text: 'No node is down.' },
      { label: 'Before', kind: 'to check', text: 'Repairs are paused.' },
      { label: 'Before', kind: 'to check', text: 'The disks have room.' },
      { label: 'Do', kind: 'text', text: 'Stop the node.' },
      { label: 'After', kind: 'fails', text: 'Reads fail.' },
    ],
  })
  expect(items.map(({ status, texts }) => `${status} ${texts.length}`)).toEqual([
    'fails 1',
    'task 2',
    'task 1',
    'fails 1',
  ])
})
