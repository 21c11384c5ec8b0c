/** The extension's picker and host keep a question whole, from what the user types to what the panel answers. */

import { describe, expect, test } from 'vitest'
import {
  formatProductionStatus,
  ordersFiles,
  paymentsFiles,
  productionStatusPath,
} from '../../support/question-workspaces.ts'
import { openEditor, readRows } from './open-editor.ts'
import { openSavedPage } from './open-page.ts'

const without = (folder: string) =>
  Object.fromEntries(Object.keys(ordersFiles).flatMap(path => (path.startsWith(folder) ? [[path, undefined]] : [])))

describe('the picker', () => {
  test('starts with the map, which keeps the last question', async () => {
    const editor = await openEditor(paymentsFiles)
    await editor.run('simulate', 'cass-fra-01 for 6h')
    expect(editor.getWindow().screen.picker).toBeUndefined()
    const asked = editor.read()
    expect(asked.subject).toBe('sessions · for 6 hours: Repair · from your files, with no other node down')

    expect((await editor.type('')).slice(0, 2)).toEqual([
      'Open the map | as you left it, with node:cass-fra-01 down',
      'FAIL  With node cass-dub-01 down | sessions partly fails for clients in dublin',
    ])
    await editor.pressEnter()
    expect(editor.read()).toEqual(asked)
  })

  test('has no row of an earlier text, and an early Enter takes the only row of the last', async () => {
    const editor = await openEditor(paymentsFiles)
    await editor.type('frankfurt')
    const picker = editor.getWindow().screen.picker!
    picker.type('cass-dub')
    picker.type('cass-dub-02')
    expect(picker.items).toEqual([])

    await editor.pressEnter()
    expect(editor.read().down).toEqual(['cass-dub-02'])
  })

  test('stays open for a text with several meanings, also that of a key binding', async () => {
    const editor = await openEditor(ordersFiles)
    await editor.run('simulate', 'cass1')
    const { picker, panel } = editor.getWindow().screen
    expect(panel).toBeUndefined()
    expect(readRows(picker!.items)).toEqual([
      'FAIL  With node staging/cass1 down | orders-staging | orders partly fails',
      'OK  With node hosts/cass1 down | orders-production | requests succeed',
    ])
  })
})

describe('the question', () => {
  test('keeps the keyspace of a lens, and a tab takes no simulation', async () => {
    const editor = await openEditor(paymentsFiles)
    const lens = { cluster: 'payments', keyspace: 'ledger', lose: ['dc:frankfurt'] }
    await editor.run('simulate', lens)
    const { requests } = editor.getWindow()
    requests.length = 0

    await editor.click('sessions')
    expect(requests).toEqual([])
    expect(editor.read()).toMatchObject({
      keyspace: 'sessions',
      headline: 'With frankfurt down, ledger fails in dublin',
    })
    await editor.run('simulate', lens)
    expect(editor.read().keyspace).toBe('ledger')
  })

  test('keeps its tab when the page is hidden, and its keyspaces can be selected in a saved page', async () => {
    const editor = await openEditor(paymentsFiles)
    await editor.run('simulate', 'cass-fra-01 cass-dub-01')
    expect(editor.getPage().read('.conditions')[0]).toContain('Requests from frankfurt fail too.')
    await editor.click('Levels')
    await editor.hideAndShow()
    expect(editor.getPage().read('[role="tab"][aria-selected="true"]')).toEqual(['Levels'])

    await editor.choose('Save as HTML…')
    const saved = await openSavedPage(editor.getWindow().screen.savedHtml)
    await saved.click('ledger')
    expect(saved.read('.subject')[0]).toMatch(/^payments · ledger · /)
  })

  test('reports a cluster that is gone, even if only one is left', async () => {
    const editor = await openEditor(ordersFiles)
    await editor.run('simulate', 'production dc1')
    await editor.write(without('production'))
    expect(editor.read().headline).toMatch(/^NO RESULT Unknown cluster "orders-production"/)

    await editor.click('orders-staging')
    expect(editor.read().headline).toMatch(/^With dc1 down/)
  })

  test('follows the only cluster to its new name', async () => {
    const editor = await openEditor(paymentsFiles)
    await editor.run('simulate', 'dublin')
    const renamed = Object.entries(paymentsFiles).map(([path, text]) => [path, text.replace('payments', 'billing')])
    await editor.write(Object.fromEntries(renamed))
    expect(editor.read().headline).toBe('With dublin down, ledger fails in frankfurt')
  })

  test('reports a node that is gone, and the next click starts without it', async () => {
    const editor = await openEditor(ordersFiles)
    await editor.run('simulate', { lose: ['cass4'] })
    expect(editor.read().down).toEqual(['cass4'])
    await editor.write(without('production/hosts/cass4'))
    expect(editor.read()).toMatchObject({
      badge: 'NO RESULT',
      headline: expect.stringContaining('Unknown node "cass4"'),
    })

    await editor.click('node cass5')
    expect(editor.read().down).toEqual(['cass5'])
  })
})

test('with nothing down, each datacenter that one node can break is marked', async () => {
  const editor = await openEditor(paymentsFiles)
  await editor.run('simulate', {})
  expect(editor.getPage().readAttribute('.clients .sign', 'aria-label')).toEqual(['AT RISK:', 'AT RISK:'])
})

test('the Markdown starts with the cluster, the duration and the saved output', async () => {
  const editor = await openEditor({ ...ordersFiles, [productionStatusPath]: formatProductionStatus(2) })
  await editor.run('simulate', 'cass4 for 6h')
  await editor.choose('Copy as Markdown')
  expect(editor.getWindow().screen.clipboard.split('\n')[0]).toBe(
    'Cluster orders-production (Cassandra 5.0 assumed) · for 6 hours: Repair · hosts/cass2 already down in production/nodetool-status.txt, which may be out of date',
  )
})

describe('a paste with all nodes up', () => {
  const down = { [productionStatusPath]: formatProductionStatus(2) }
  async function pasteAndAsk(files: Readonly<Record<string, string>>) {
    const editor = await openEditor({ ...ordersFiles, ...files })
    await editor.paste(formatProductionStatus())
    await editor.run('simulate', 'cass4')
    expect(editor.read().badge).toBe('OK')
    return editor
  }

  test('does not hide a node that later output shows as down', async () => {
    const editor = await pasteAndAsk({})
    await editor.write(down)
    expect(editor.read()).toMatchObject({ badge: 'FAIL', subject: expect.stringContaining('hosts/cass2 already down') })
  })

  test('names the output that it replaces, until that is saved again', async () => {
    const editor = await pasteAndAsk(down)
    expect(editor.read().subject).toContain(`the pasted text (in place of ${productionStatusPath})`)
    expect(await editor.choose('Copy as command')).toBe(false)

    await editor.write(down)
    expect(editor.read().badge).toBe('FAIL')
  })

  test('does not become newer when the server restarts', async () => {
    const editor = await pasteAndAsk({})
    await editor.write(down)
    await editor.restartServer()
    expect(editor.read()).toMatchObject({ badge: 'FAIL', subject: expect.stringContaining('the pasted text and') })
  })
})

test('if only the tokens are unknown, the button asks for `nodetool ring`', async () => {
  const files = Object.entries(ordersFiles).map(([path, text]) => [
    path,
    text.replace('num_tokens: 16', 'num_tokens: 1'),
  ])
  const editor = await openEditor(Object.fromEntries(files))
  await editor.run('simulate', 'cass4 cass5')
  expect(editor.getPage().read('.step:has(.unknown)')).toEqual([expect.stringContaining('Paste nodetool ring')])
})

test('the search finds a node by its shortened label', async () => {
  const nodes = Array.from({ length: 26 }, (_, index) => `ingest-eu-west-1a-${index + 10}`)
  const editor = await openEditor({
    'foretell.yaml': `datacenters:\n  dc1:\n    racks:\n      a: [${nodes.join(', ')}]\n`,
    'schema.cql': ordersFiles['production/schema.cql']!,
  })
  await editor.run('simulate', {})
  await editor.click('Find a node')
  for (const text of ['ingest…1a-12', 'ingest...1a-12']) {
    await editor.getPage().set('Find a node or address on the map', text)
    expect(editor.getPage().readAttribute('.node.found', 'data-host')).toEqual(['ingest-eu-west-1a-12'])
  }
})
