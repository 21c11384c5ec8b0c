/** The keys of new and copied hosts in the fields of a plan. */

import { afterEach, expect, test } from 'vitest'
import { canBePublicKey, hasPrivateKeyForm } from '../../../../server/src/core/syntax/wireguard/keys.ts'
import { copyHost, createPrivateKey, createPublicKey, listOrdersFiles } from '../../../support/orders-cluster.ts'
import { share } from '../../../support/test-size.ts'
import { type PlanSession, startPlanSession } from './plan-session.ts'

let editor: PlanSession
afterEach(() => editor.end())

const addNode = { name: 'add-node', options: '--dc frankfurt --new fra-db4=10.8.1.4,r1' }
const [keyField, endpointField] = ['PublicKey fra-db4', 'Endpoint fra-db4']
const ownFile = 'hosts/fra-db4/wg0.conf'

const names = Array.from({ length: 200 }, (_, index) => `host ${index}`)
const [name, otherName] = names.filter(
  name => !canBePublicKey(createPrivateKey(name)) && !hasPrivateKeyForm(createPublicKey(name)),
) as [string, string]
const [privateKey, publicKey, otherKey] = [createPrivateKey(name), createPublicKey(name), createPublicKey(otherName)]

test('a key that may be private or public is written only after a question', async () => {
  editor = await startPlanSession(listOrdersFiles('hook'))
  const tab = await editor.openTab(addNode)
  await tab.applyStep(1)

  const doubtful = [
    names.map(createPrivateKey).find(canBePublicKey)!,
    names.map(createPublicKey).find(hasPrivateKeyForm)!,
  ]
  for (const key of doubtful)
    expect(await tab.fill(keyField, key)).toMatchObject({ isQuestion: true, mayBeSecret: true })
  expect(doubtful.map(editor.countFilesWith)).toEqual([0, 0])

  await tab.fill(keyField, doubtful[1]!, true)
  expect(editor.countFilesWith(doubtful[1]!)).toBe(6)
})

test('a private key has no field, and the key in its file decides the public one', async () => {
  editor = await startPlanSession(listOrdersFiles())
  const tab = await editor.openTab(addNode)
  expect(tab.first.page!.fields.map(({ key }) => key)).toEqual(['PublicKey', 'Endpoint'])
  expect(tab.first.page!.privateKeys).toEqual([{ host: 'fra-db4', path: ownFile }])

  await tab.applyStep(1)
  await editor.replace(ownFile, '${FRA_DB4_PRIVATE_KEY}', privateKey)
  await editor.reload()
  const { page, markdown } = await tab.refresh()
  expect(page).toMatchObject({ privateKeys: [], fields: [{ derived: { key: publicKey, path: ownFile } }, {}] })
  expect(JSON.stringify([page, markdown])).not.toContain(privateKey)

  expect((await tab.fill(keyField, otherKey)).problem).toBe(`This key does not match the private key in ${ownFile}.`)
  await tab.fill(keyField, publicKey)
  expect(editor.countFilesWith(publicKey)).toBe(6)
})

test('a new key replaces only the old one of its host, which is refused', async () => {
  editor = await startPlanSession(listOrdersFiles('hook'))
  const tab = await editor.openTab({ name: 'rotate-key', options: '--node fra-db2' })
  const [field, oldKey] = ['PublicKey fra-db2', createPublicKey('fra-db2')]
  expect((await tab.fill(field, oldKey)).problem).toContain('the old key of fra-db2')
  await tab.fill(field, otherKey)
  expect(editor.countFilesWith(oldKey)).toBe(5)

  await tab.applyStep(2)
  expect((await tab.fill(field, oldKey)).problem).toContain('the old key of fra-db2')
  await tab.fill(field, publicKey)
  expect([oldKey, otherKey, publicKey].map(editor.countFilesWith)).toEqual([0, 0, 5])
})

test.each(share(['inline', 'hook'] as const))('a copied host with its key %s gets the same fields', async keys => {
  editor = await startPlanSession(listOrdersFiles(keys))
  for (const [path, text] of Object.entries(copyHost(editor.read()))) await editor.type(path, text)
  await editor.replace(ownFile, 'MTU', '# Ask the network team first.\nMTU')
  expect((await editor.compare()).lenses.filter(({ plan }) => plan)).not.toEqual([])

  const tab = await editor.openTab({ name: 'edit', answers: {} })
  expect(tab.first.page!.fields.map(({ key, host }) => `${key} ${host}`)).toEqual([keyField, endpointField])
  expect(JSON.stringify([tab.first.page, tab.first.markdown])).not.toContain(createPrivateKey('fra-db3'))
  await tab.fill(endpointField, '172.20.1.14')
  await tab.applyStep(1)
  if (keys === 'inline') await editor.replace(ownFile, '${FRA_DB4_PRIVATE_KEY}', privateKey)
  await tab.fill(keyField, publicKey)

  expect([publicKey, '= 172.20.1.14:51820', 'network team', '${'].map(editor.countFilesWith)).toEqual([6, 6, 1, 0])
  expect(editor.read()[ownFile]).toContain(createPublicKey('fra-db3'))
  const { page } = await tab.refresh()
  expect(page!.summary[0]!.kind).toBe('good')
  expect(page!.steps.filter(({ isEditable }) => isEditable)).toEqual([])
})

test('the plan of a copied host names the key file of its original as long as it has that', async () => {
  editor = await startPlanSession(listOrdersFiles('hook'))
  for (const [path, text] of Object.entries(copyHost(editor.read()))) await editor.type(path, text)
  const { disk } = editor.getLsp()
  for (const host of ['fra-db3', 'fra-db4']) disk.set(`hosts/${host}/wg0.key`, privateKey)

  const tab = await editor.openTab({ name: 'edit', answers: {} })
  const warning = 'hosts/fra-db4/wg0.key still has the private key of fra-db3'
  expect(tab.first.page!.summary[0]!.text).toContain(warning)
  await tab.applyStep(1)
  expect((await tab.refresh()).page!.summary[0]!.text).toContain(warning)

  disk.set('hosts/fra-db4/wg0.key', createPrivateKey(otherName))
  expect((await tab.refresh()).markdown).not.toContain('still has')
})

test('a copied host keeps a private key of its own, and its peers get the public one', async () => {
  editor = await startPlanSession(listOrdersFiles())
  for (const [path, text] of Object.entries(copyHost(editor.read())))
    await editor.type(path, text.replace(createPrivateKey('fra-db3'), privateKey))

  await (await editor.openTab({ name: 'edit', answers: {} })).applyStep(1)
  expect([privateKey, publicKey].map(editor.countFilesWith)).toEqual([1, 6])
})
