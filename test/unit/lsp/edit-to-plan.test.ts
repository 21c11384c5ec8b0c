/** From a typed edit to its plan, and from the fields of a plan to the files. */

import { afterEach, expect, test } from 'vitest'
import type { CodeAction, TextEdit, WorkspaceEdit } from 'vscode-languageserver'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { ok } from '../../../server/src/core/control-flow/result.ts'
import { derivePublicKey } from '../../../server/src/core/syntax/wireguard/keys.ts'
import { type CompareResponse, compareRequest, pasteRequest } from '../../../server/src/lsp/custom-requests.ts'
import {
  type FillValueResponse,
  fillValueRequest,
  type MissingValue,
  type PlanParams,
  type PlanResponse,
  planRequest,
} from '../../../server/src/lsp/plan-requests.ts'
import { readSampleFiles } from '../plans/plan-fixtures.ts'
import { type LspSession, startLspSession } from './lsp-session.ts'

let lsp: LspSession
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

const sample = Object.fromEntries(readSampleFiles('two-datacenters').map(({ path, text }) => [path, text]))
const privateKey = `${'a'.repeat(42)}E=`
const publicKey = derivePublicKey(privateKey)!

const compare = () => lsp.request<CompareResponse>(compareRequest, { base: 'HEAD' })
const plan = (params: PlanParams) => lsp.request<PlanResponse>(planRequest, params)
const fill = (field: MissingValue, value: string, more = {}) =>
  lsp.request<FillValueResponse>(fillValueRequest, { field, value, ...more })

async function start(files = sample): Promise<void> {
  const readRevision = async (folder: string) =>
    ok(Object.entries(files).map(([path, text]) => ({ uri: `${folder}/${path}`, text })))
  lsp = await startLspSession(files, { host: { readRevision } })
  await compare()
}

async function type(path: string, text: string): Promise<void> {
  lsp.disk.set(path, text)
  await lsp.open(path)
}

async function apply({ changes = {}, documentChanges = [] }: WorkspaceEdit): Promise<void> {
  const edited = documentChanges.flatMap(change =>
    'edits' in change ? [[change.textDocument.uri, change.edits as TextEdit[]] as const] : [],
  )
  for (const [uri, edits] of [...Object.entries(changes), ...edited]) {
    const path = uri.slice(lsp.uri('').length)
    await type(path, TextDocument.applyEdits(TextDocument.create(uri, '', 1, lsp.disk.get(path) ?? ''), edits))
  }
}

const setFactor = (factor: number) => sample['schema.cql']!.replace(/(?<=shop .*'amsterdam': )3/, String(factor))

test('a typed RF that is too low is restored, and no plan raises it again', async () => {
  await start()
  await type('schema.cql', setFactor(2))
  const { uri, range } = (await compare()).lenses[0]!

  const position = { ...range.start, character: setFactor(2).split('\n')[range.start.line]!.indexOf(': 2') + 2 }
  const hover = await lsp.request('textDocument/hover', { textDocument: { uri }, position })
  expect(JSON.stringify(hover)).toContain('Restore RF 3 in amsterdam')

  const context = { diagnostics: [] }
  const actions = await lsp.request<CodeAction[]>('textDocument/codeAction', { textDocument: { uri }, range, context })
  expect(JSON.stringify([hover, actions])).not.toContain('change-factor')
})

test('the lens and the first quick fix of a typed RF open its plan, which starts from the base', async () => {
  await start({ ...sample, 'schema.cql': setFactor(2) })
  await type('schema.cql', setFactor(3))

  const [lens] = (await compare()).lenses
  expect(lens).toMatchObject({ title: 'Moves data', plan: { link: { isTyped: true } } })
  const [action] = await lsp.request<CodeAction[]>('textDocument/codeAction', {
    textDocument: { uri: lens!.uri },
    range: lens!.range,
    context: { diagnostics: [] },
  })
  expect(action!.command).toMatchObject({ command: 'foretell.openPlan', arguments: [lens!.plan] })

  const own = await plan({ name: 'edit', answers: {} })
  expect(own.markdown).toContain('nodetool repair')
  expect(own.page!.madeSteps).toHaveLength(1)
  expect(own.page!.editableSteps).not.toContain(own.page!.madeSteps![0])

  const named = await plan({ name: 'change-factor', answers: { keyspace: 'shop', dc: 'amsterdam', to: '3' } })
  expect(named.page!.steps).toEqual(own.page!.steps)
})

test('the plan of an edit is listed only beside a base that differs', async () => {
  await start()
  expect((await plan({})).procedures[0]!.name).not.toBe('edit')
  await type('schema.cql', setFactor(2))
  expect((await plan({})).procedures[0]!.name).toBe('edit')

  await lsp.request(compareRequest, {})
  expect((await plan({ name: 'edit', answers: {} })).problem).toContain('Compare with Branch…')
})

test('a node that pasted output shows as down reaches the plan of an edit, and the paste is no edit', async () => {
  await start({ ...sample, 'schema.cql': setFactor(2) })
  const listNodes = (name: string, subnet: number) => [
    `Datacenter: ${name}`,
    '===================',
    'Status=Up/Down',
    '|/ State=Normal/Leaving/Joining/Moving',
    '--  Address     Load   Tokens  Owns  Host ID                               Rack',
    ...[1, 2, 3].map(
      n =>
        `${subnet === 1 && n === 2 ? 'DN' : 'UN'}  10.20.${subnet}.1${n}  1 GiB  16      ?     00000000-0000-4000-8000-0000000000${subnet}${n}  r${n}`,
    ),
  ]
  const output = [...listNodes('amsterdam', 1), '', ...listNodes('frankfurt', 2), ''].join('\n')
  await lsp.request(pasteRequest, { output, uri: 'foretell-paste:/status.txt' })
  expect((await compare()).groups).toEqual([])

  await type('schema.cql', setFactor(3))
  const { markdown, problem = markdown } = await plan({ name: 'edit', answers: {} })
  expect(problem).toMatch(/db2[^.]* down/)
})

const addNode = {
  name: 'add-node',
  answers: {
    dc: 'amsterdam',
    count: '1',
    'name 1': 'db7',
    'address 1': '10.20.1.14',
    'rack 1': 'r1',
    'endpoint 1': '',
  },
}

test('a value reaches every file, whether it is entered before or after the edits', async () => {
  await start()
  const { page } = await plan(addNode)
  const [key, endpoint] = page!.fields!
  expect(page!.fields!.map(({ key, host }) => `${key} ${host}`)).toEqual(['PublicKey db7', 'Endpoint db7'])

  expect(await fill(key!, ` ${publicKey} `)).toEqual({ value: publicKey })
  const values: Record<string, string> = { [key!.placeholder]: publicKey }
  for (const number of page!.editableSteps) {
    const { next } = await plan({ ...addNode, values, step: page!.steps[number - 1]!.title })
    expect(next?.number).toBe(number)
    await apply(next!.edit)
    if (number > page!.editableSteps[0]!) continue

    await apply((await fill(endpoint!, '198.51.100.14')).edit!)
    values[endpoint!.placeholder] = '198.51.100.14'
  }

  const texts = [...lsp.disk.values()]
  expect(texts.filter(text => text.includes(publicKey) && text.includes('= 198.51.100.14:51820'))).toHaveLength(6)
  expect(texts.filter(text => text.includes('${DB7'))).toEqual([])
  expect((await fill(endpoint!, '198.51.100.15', { previous: '198.51.100.14' })).problem).toContain('earlier value')
})

test('a wrong key or address is refused, and is not repeated', async () => {
  await start()
  const [key] = (await plan({ name: 'rotate-key', answers: { node: 'db2' } })).page!.fields!
  const [ofDb2, ofDb3] = [...sample['amsterdam/db1/wg0.conf']!.matchAll(/PublicKey = (.*)/g)].map(([, text]) => text!)
  const endpoint = { ...key!, key: 'Endpoint' } as const

  const refusals = [
    await fill(key!, publicKey.slice(1)),
    await fill(key!, ofDb2!),
    await fill(key!, ofDb3!),
    await fill({ ...key!, key: 'PrivateKey' }, `${'b'.repeat(42)}E=`, { partner: publicKey }),
    await fill(endpoint, '198.51.100.14:51820'),
    await fill(endpoint, '198.51.100.256'),
    await fill(endpoint, '10.20.1.11'),
  ]
  expect(refusals).toEqual(
    [
      'Enter a public key in the format that `wg pubkey` prints.',
      'This is the old key of db2. Enter the new one.',
      'This key belongs to db3.',
      'This key does not match the public key that you entered.',
      'Enter an IP address or a host name, without a port.',
      'Enter an IP address or a host name, without a port.',
      'This is the tunnel address of db1. Enter an address outside the tunnel.',
    ].map(problem => ({ problem })),
  )
  expect(await fill({ ...key!, key: 'PrivateKey' }, privateKey, { partner: publicKey })).toEqual({ value: privateKey })
})

test('a copied host has a lens, and its plan says which files must wait', async () => {
  await start()
  for (const name of ['cassandra.yaml', 'cassandra-rackdc.properties']) {
    const text = sample[`amsterdam/db3/${name}`]!.replace(/(?<=_address: )10\.20\.1\.13/g, '10.20.1.14')
    await type(`amsterdam/db7/${name}`, text)
  }
  expect((await compare()).lenses.filter(({ plan }) => plan)).not.toEqual([])

  const { page, problem } = await plan({ name: 'edit', answers: {} })
  expect(problem).toBeUndefined()
  expect(page!.summary.map(({ text }) => text)).toContain('Do not deploy the Cassandra files of db7 before step 2.')
  expect(page!.fields!.map(({ key }) => key)).toEqual(['PublicKey', 'Endpoint'])
  const { next } = await plan({ name: 'edit', answers: {}, step: page!.steps[0]!.title })
  expect(next).toMatchObject({ number: 1, files: 7 })
})

test('a private key goes into the file of its host, and into no page', async () => {
  const oldKey = `${'c'.repeat(42)}E=`
  const publicKeys = [...sample['amsterdam/db1/wg0.conf']!.matchAll(/PublicKey = (.*)/g)].map(([, text]) => text!)
  const inline = { ...sample }
  for (const [index, key] of [oldKey, `${'d'.repeat(42)}E=`].entries())
    for (const [path, text] of Object.entries(inline))
      inline[path] = path.endsWith(`db${index + 2}/wg0.conf`)
        ? text.replace(/PostUp = .*/, `PrivateKey = ${key}`)
        : text.replace(publicKeys[index]!, derivePublicKey(key)!)
  await start(inline)
  const rotation = { name: 'rotate-key', answers: { node: 'db2' } }
  const { page, next } = await plan(rotation)
  const [secret, shared] = page!.fields!
  expect([secret!.key, shared!.key]).toEqual(['PrivateKey', 'PublicKey'])

  await apply(next!.edit)
  expect((await fill(secret!, oldKey)).problem).toContain('old key')
  const { edit } = await fill(secret!, privateKey)
  expect(Object.keys(edit!.changes!)).toEqual([lsp.uri('amsterdam/db2/wg0.conf')])
  await apply(edit!)
  expect((await fill(shared!, privateKey)).problem).toContain('This is a private key')
  await apply((await fill(shared!, publicKey)).edit!)

  const again = await plan(rotation)
  expect(again.page).toMatchObject({ fields: [], madeSteps: [2] })
  expect(JSON.stringify([page, again.page, again.markdown])).not.toMatch(new RegExp(`${oldKey}|${privateKey}`))
})

test('each step offers its edit once the edit of the step before it is made', async () => {
  await start({ ...sample, 'schema.cql': setFactor(1) })
  const raise = { name: 'change-factor', answers: { keyspace: 'shop', dc: 'amsterdam', to: '3' } }
  const { page } = await plan(raise)
  const ask = (number: number) => plan({ ...raise, step: page!.steps[number - 1]!.title })
  const [first, second] = page!.editableSteps
  expect((await ask(second!)).next?.number).toBe(first)

  await apply((await ask(first!)).next!.edit)
  expect((await ask(second!)).next?.number).toBe(second)
})

test('the edit of a step keeps what the user has typed in its files', async () => {
  await start()
  const [path, remark] = ['amsterdam/db1/wg0.conf', '# Ask the network team first.\n']
  await type(path, sample[path] + remark)
  await apply((await plan(addNode)).next!.edit)
  for (const text of [remark, '# db7\n']) expect(lsp.disk.get(path)).toContain(text)
})
