/** From the fields of a plan to the files. */

import { afterEach, describe, expect, test } from 'vitest'
import { canBePublicKey, hasPrivateKeyForm } from '../../../../server/src/core/syntax/wireguard/keys.ts'
import { createPrivateKey, createPublicKey, listOrdersFiles } from '../../../support/orders-cluster.ts'
import { share } from '../../../support/test-size.ts'
import { type PlanSession, startPlanSession } from './plan-session.ts'

let editor: PlanSession
afterEach(() => editor.end())

const addNode = { name: 'add-node', options: '--dc frankfurt --new fra-db4=10.8.1.4,r1' }
const [keyField, endpointField] = ['PublicKey fra-db4', 'Endpoint fra-db4']

const names = Array.from({ length: 200 }, (_, index) => `host ${index}`)
const [name, otherName] = names.filter(
  name => !canBePublicKey(createPrivateKey(name)) && !hasPrivateKeyForm(createPublicKey(name)),
) as [string, string]
const [privateKey, publicKey, otherKey] = [createPrivateKey(name), createPublicKey(name), createPublicKey(otherName)]

describe.each(share([false, true]))('with Git: %s', hasGit => {
  test.each(share(['after', 'before']))('a value that is entered %s the edits can be corrected', async time => {
    editor = await startPlanSession(listOrdersFiles('hook'), { hasGit })
    const tab = await editor.openTab(addNode)
    expect(tab.first.markdown).toContain('Fill in')

    if (time === 'after') await tab.applyStep(1)
    await tab.fill(keyField, ` ${otherKey} `)
    await tab.fill(endpointField, '172.20.1.41')
    expect(
      JSON.stringify(await tab.refresh().then(({ markdown, page }) => [markdown, page!.summary, page!.steps])),
    ).not.toContain('${')
    if (time === 'before') await tab.applyStep(1)
    expect([otherKey, '= 172.20.1.41:51820'].map(editor.countFilesWith)).toEqual([6, 6])

    await tab.applyStep(2)
    if (hasGit) await editor.commit().then(() => editor.reload())
    await tab.fill(keyField, publicKey)
    await tab.fill(endpointField, '172.20.1.14')
    const texts = [publicKey, '= 172.20.1.14:51820', otherKey, '172.20.1.41', '${']
    expect(texts.map(editor.countFilesWith)).toEqual([6, 6, 0, 0, 0])
    expect((await tab.refresh()).page!.fields).toMatchObject([
      { value: publicKey, files: 6 },
      { value: '172.20.1.14', files: 6 },
    ])
  })
})

test.each(share(['before', 'after']))('a wrong value is refused %s the edits, and is not repeated', async time => {
  editor = await startPlanSession(listOrdersFiles())
  const tab = await editor.openTab(addNode)
  if (time === 'after') await tab.applyStep(1)
  const before = editor.read()

  const unfinished = privateKey.slice(0, -1).replaceAll('+', 'x').replaceAll('/', 'y')
  const cases = [
    [keyField, publicKey.slice(1), 'in the format that'],
    [keyField, createPublicKey('fra-db2'), 'This key belongs to fra-db2.'],
    [keyField, createPrivateKey('fra-db2'), 'This is a private key.'],
    [keyField, privateKey, 'This is a private key, or it has a typo.'],
    [endpointField, privateKey, 'This looks like a key'],
    [endpointField, unfinished, 'This looks like a key'],
    [keyField, `PrivateKey = ${privateKey}`, 'in the format that'],
    [endpointField, '172.20.1.l4', 'Enter an IP address'],
    [endpointField, '172.20.1', 'Enter an IP address'],
    [endpointField, '172.20.1.14:51821', 'without a port'],
    [endpointField, '172.20.1.256', 'Enter an IP address'],
    [endpointField, '10.8.1.1', 'This is the tunnel address of fra-db1.'],
    [endpointField, '10.8.1.4', 'This is the tunnel address of fra-db4.'],
    [endpointField, '172.20.1.11', 'This is the endpoint of fra-db1.'],
  ] as const
  for (const [field, value, problem] of cases) {
    const answer = await tab.fill(field, value, true)
    expect(answer.problem).toContain(problem)
    expect(JSON.stringify(answer)).not.toContain(value)
    expect(answer.mayBeSecret ?? false).toBe(value.length > 40 && value !== createPublicKey('fra-db2'))
  }
  expect(editor.read()).toEqual(before)
})

test.each(share(['0.0.0.0', '10.8.7.7']))('endpoint %s, which `check` calls an error, is refused', async value => {
  editor = await startPlanSession(listOrdersFiles('hook'))
  const tab = await editor.openTab(addNode)
  const before = await tab.fill(endpointField, value)
  await tab.applyStep(1)
  const after = await tab.fill(endpointField, value)
  await tab.fill(keyField, publicKey)
  const last = await tab.fill(endpointField, value)
  expect([before, after, last]).toEqual(Array(3).fill({ problem: expect.any(String) }))
  expect(await tab.fill(endpointField, 'fra-db4.corp.internal')).toMatchObject({
    value: 'fra-db4.corp.internal',
    files: 6,
  })
})

test('an endpoint that gets a warning is written, and the field has the warning', async () => {
  editor = await startPlanSession(listOrdersFiles('hook'))
  const tab = await editor.openTab(addNode)
  await tab.applyStep(1)
  expect(await tab.fill(endpointField, '127.0.0.1')).toMatchObject({
    files: 6,
    warning: expect.stringContaining('127.0.0.1'),
  })
})

test.each(share(['172.20.1.l4', '172.20.1.11', privateKey.slice(0, -1)]))(
  'a wrong endpoint in the files is corrected in its field (%#)',
  async wrong => {
    editor = await startPlanSession(listOrdersFiles('hook'))
    const tab = await editor.openTab(addNode)
    await tab.applyStep(1)
    await tab.fill(keyField, publicKey)
    const placeholder = '${FRA_DB4_ENDPOINT}'
    for (const [path, text] of Object.entries(editor.read()))
      if (text.includes(placeholder)) await editor.replace(path, placeholder, wrong)

    expect(JSON.stringify((await tab.refresh()).page!.fields)).not.toContain(privateKey.slice(0, 20))
    expect(await tab.fill(endpointField, '172.20.1.14')).toEqual({ value: '172.20.1.14', files: 6 })
    expect(editor.countFilesWith('= 172.20.1.14:51820')).toBe(6)
  },
)

describe('the wizard', () => {
  const answers = { dc: 'frankfurt', count: '1', 'name 1': 'fra-db4', 'address 1': '10.8.1.4', 'rack 1': 'r1' }
  const answer = (more: object) => ({ name: 'add-node', answers: { ...answers, ...more } })

  test('refuses what a field refuses, and a key in any answer', async () => {
    editor = await startPlanSession(listOrdersFiles('hook'))
    const cases = [
      ['endpoint 1', '172.20.1.11', 'This is the endpoint of fra-db1.'],
      ['endpoint 1', '172.20.1.l4', 'Enter an IP address'],
      ['endpoint 1', '10.8.1.4', 'This is the tunnel address of fra-db4.'],
      ['endpoint 1', '10.8.7.7', 'Endpoint 10.8.7.7'],
      ['rack 1', privateKey.replace(/\W/g, ''), 'This looks like a key'],
    ] as const
    for (const [id, value, problem] of cases)
      expect((await editor.plan(answer({ [id]: value }))).problem).toContain(problem)
  })

  test('puts its endpoint in a field, where it can be corrected before the first step', async () => {
    editor = await startPlanSession(listOrdersFiles('hook'))
    const tab = await editor.openTab(answer({ 'endpoint 1': '172.20.1.41' }))
    expect((await tab.refresh()).page!.fields).toMatchObject([{}, { value: '172.20.1.41', files: 0 }])

    await tab.fill(endpointField, '172.20.1.14')
    await tab.applyStep(1)
    expect(['= 172.20.1.14:51820', '172.20.1.41'].map(editor.countFilesWith)).toEqual([6, 0])
  })
})

test('the step for the tunnels keeps its instructions once the files have its edits', async () => {
  editor = await startPlanSession(listOrdersFiles('hook'))
  const tab = await editor.openTab(addNode)
  await tab.applyStep(1)
  await tab.fill(keyField, publicKey)
  await tab.fill(endpointField, '172.20.1.14')

  const instructions = [
    'wg genkey',
    '0600',
    'wg-quick@wg0 cassandra',
    'At boot',
    'syncconf',
    'enable --now',
    'handshakes',
  ]
  for (const { page } of [tab.first, await tab.refresh()]) {
    const step = JSON.stringify(page!.steps[0])
    expect(instructions.filter(text => !step.includes(text))).toEqual([])
  }
})

test('the edit of a step keeps what the user has typed in its files', async () => {
  editor = await startPlanSession(listOrdersFiles('hook'))
  const [path, remark] = ['hosts/fra-db1/wg0.conf', '# Ask the network team first.\n']
  await editor.replace(path, /$/, remark)
  await (await editor.openTab(addNode)).applyStep(1)
  for (const text of [remark, '# fra-db4\n']) expect(editor.read()[path]).toContain(text)
})

test('only the step that deploys a value loses its ticks when the value is corrected', async () => {
  editor = await startPlanSession(listOrdersFiles('hook'))
  const tab = await editor.openTab(addNode)
  const listKeys = async () => (await tab.refresh()).page!.steps.map(({ key }) => key)

  await tab.fill(endpointField, '172.20.1.41')
  const entered = await listKeys()
  await tab.applyStep(1)
  expect(await listKeys()).toEqual(entered)

  await tab.fill(endpointField, '172.20.1.14')
  expect((await listKeys()).map((key, index) => key === entered[index])).toEqual([false, true, true])
})
