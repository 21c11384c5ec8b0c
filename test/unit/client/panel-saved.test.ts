/** The what-if page as a file, which the editor saves or `foretell report` writes. */

import { runInNewContext } from 'node:vm'
import { buildSync } from 'esbuild'
import { expect, test } from 'vitest'
import type { SavedWhatIfPage } from '../../../client/panel/messages.ts'
import { exampleMesh } from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'
import { createKeyspace } from '../simulation/simulation-fixtures.ts'
import { openPage, openSavedPage } from './open-page.ts'

/** Runs the editor's command with a stand-in for VS Code, and returns the file that it writes. */
async function save({ clusters, now }: Omit<SavedWhatIfPage, 'answers'>): Promise<string> {
  let html = ''
  const vscode = {
    Uri: { joinPath: () => 'asset' },
    window: { showSaveDialog: () => 'page.html', showInformationMessage: () => undefined },
    workspace: {
      fs: {
        readFile: () => new Uint8Array(),
        writeFile: (_: string, bytes: Uint8Array) => {
          html = new TextDecoder().decode(bytes)
        },
      },
    },
  }

  const entryPoints = ['client/src/saved-page.ts']
  const { outputFiles } = buildSync({ entryPoints, bundle: true, write: false, format: 'cjs', external: ['vscode'] })
  const module = { exports: {} as { saveWhatIfPage(...values: unknown[]): Promise<void> } }
  runInNewContext(outputFiles[0]!.text, { module, require: () => vscode, TextDecoder, TextEncoder })
  await module.exports.saveWhatIfPage('extension', clusters, now)
  return html
}

const schema = `#- schema.cql\n${createKeyspace('shop', { dc1: 2 })}`

test('a saved page names the file of a broken tunnel, but no URI of this machine', async () => {
  const { files } = parseFixture(exampleMesh(3, { 3: { peers: { 2: undefined } } }, true) + schema)
  const { clusters, now } = (await openPage(files, { lose: ['node:db1'] })).getMessage()

  // The language server adds the URIs.
  const uri = 'file:///home/anna/cluster/file'
  const statements = [{ file: 'store.py', line: 3, says: 'fails', result: 'fails', uri }] as never
  const html = await save({
    clusters: clusters.map(map => ({ ...map, brokenTunnels: map.brokenTunnels!.map(tunnel => ({ ...tunnel, uri })) })),
    now: { ...now, answer: { ...now.answer!, statements }, ...{ document: uri } },
  })
  expect(html).toContain('store.py')
  expect(html).not.toContain('file:///')

  const { read } = await openSavedPage(html)
  expect(read('.tunnel-mark.broken')).toHaveLength(1)
  expect(read('.place-list')[0]).toMatch(/^dc1\/db3\/wg0.conf:\d+$/)
  expect(read('.saved-on')).toHaveLength(1)
  expect(read('input')).toEqual([])
  expect(read('.actions button')).not.toContain('Try it')
  expect(read('.step.fault button')).toEqual([])
})

test('a target for which a saved page has no result is disabled, and its tooltip names the command', async () => {
  const live = await openPage(parseFixture(`#- cluster: 1x3\n${schema}`).files, { lose: ['node:db1'] })
  const { read, click, find } = await openSavedPage(await save(live.getMessage()))
  expect(read('.stage button:not([aria-disabled], .clients), .invitation')).toEqual([])
  expect(find('db2').dataset.tip).toContain('foretell simulate --lose node:db2')

  await click('db2')
  expect(read('.headline')).toEqual(live.read('.headline'))
  expect(read('.node.down')).toEqual(['db1'])
})

test('in a report, a click replaces the failure', async () => {
  const files = parseFixture(exampleMesh(3, {}, true) + schema).files.map(({ path, text }) => [path, text] as const)
  const html = (await runCommand(['report', '-o', 'page.html', '.'], files)).files.get('page.html')!
  const { read, click } = await openSavedPage(html)
  await click('db1')
  await click('db2')
  expect(read('.node.down')).toEqual(['db2'])
  expect(read('.headline')[0]).toMatch(/^FAIL With db2 down/)
})
