/**
 * A seeded walk through the extension's what-if host. It mixes every way in with clicks, trials, edits, renames, pastes,
 * hiding and reloading, and checks that the answer is always about the question that the user asked.
 */

import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { CodeLens } from 'vscode-languageserver'
import type { WhatIfResponse } from '../../server/src/core/reports/what-if/ask-what-if.ts'
import type { FailureTargetItem } from '../../server/src/lsp/protocol/custom-requests.ts'
import {
  formatProductionStatus,
  ordersFiles,
  paymentsFiles,
  productionStatusPath,
} from '../support/question-workspaces.ts'
import { shareOfRuns } from '../support/test-size.ts'
import {
  type Editor,
  openEditor,
  openWindow,
  readAnswer,
  typeQuestion,
  type Window,
} from '../unit/client/open-editor.ts'
import { openSavedPage } from '../unit/client/open-page.ts'
import { expectAssertionsToAgree, expectCommandToAgree, expectRowToAgree } from '../unit/client/question-laws.ts'

interface Walk {
  readonly editor: Editor
  readonly texts: readonly string[]
  readonly hasProduction: boolean
  pick<T>(items: readonly T[]): T
  hasPaste: boolean
  /** The number of the node that is down in output written after the last paste. */
  downSincePaste: number | undefined
}

const listTargets = ({ editor }: Walk) => editor.getServer().request<FailureTargetItem[]>('foretell/losableThings', {})
const listPaths = ({ editor }: Walk): readonly string[] => [...editor.getServer().disk.keys()]

/** After a way in, the panel shows what it would in a window that has asked nothing before. */
async function enter({ editor }: Walk, way: (window: Window) => Promise<unknown>): Promise<void> {
  const fresh = openWindow(editor.getServer, { ...editor.machine })
  await way(fresh)
  await way(editor.getWindow())
  expect(editor.read()).toEqual(readAnswer(fresh.screen.panel!.getPage()))
  expect(editor.getPage().read('.trial')).toEqual([])
}

function expectDownOrNoResult({ editor }: Walk, nodes: readonly (string | null)[]): void {
  const { badge, headline, down } = editor.read()
  if (badge === 'NO RESULT') expect(headline).toMatch(/Unknown (?:node|rack|cluster)|cannot be matched|does not list/)
  else expect(down).toEqual(expect.arrayContaining([...nodes]))
}

/** A change of the files keeps every node down that the user has taken down, or says why it cannot. */
async function changeFiles(walk: Walk, texts: Readonly<Record<string, string | undefined>>): Promise<void> {
  const taken = walk.editor.getPage().readAttribute('.node[aria-pressed="true"]', 'data-host')
  const { question } = walk.editor.machine.stored as { question?: { weakest?: object } }
  await walk.editor.write(texts)
  // The lens of a keyspace asks for its weakest failure, which an edit may move.
  if (!question?.weakest) expectDownOrNoResult(walk, taken)
}

async function clickAny({ editor, pick }: Walk, selector: string, name = /./): Promise<void> {
  const buttons = editor.getPage().findAll(`${selector}:not([aria-disabled="true"])`)
  const named = buttons.filter(({ textContent }) => name.test(textContent))
  if (named.length > 0) await editor.click(pick(named))
}

async function expectToKeep({ editor }: Walk, action: () => Promise<void>): Promise<void> {
  const read = () => ({ ...editor.read(), trial: editor.getPage().read('.trial') })
  const before = read()
  await action()
  expect(read()).toEqual(before)
}

const steps: Readonly<Record<string, (walk: Walk) => Promise<void>>> = {
  async palette(walk) {
    const text = walk.pick(walk.texts)
    let [row = ''] = await walk.editor.type(text)
    if (row.startsWith('No result')) return walk.editor.getWindow().screen.picker!.hide()

    await enter(walk, async window => {
      row = (await typeQuestion(window, text))[0]!
      window.screen.picker!.pressEnter()
      await window.waitUntilIdle()
    })
    expectRowToAgree(walk.editor, row)
  },
  async lens(walk) {
    const lsp = walk.editor.getServer()
    const path = walk.pick(listPaths(walk).filter(other => /(?:\.cql|compose\.yaml|status\.txt)$/.test(other)))
    const listed = await lsp.request<CodeLens[]>('textDocument/codeLens', { textDocument: { uri: lsp.uri(path) } })
    const lenses = await Promise.all(listed.map(lens => lsp.request<CodeLens>('codeLens/resolve', lens)))
    const commands = lenses.flatMap(({ command }) => (command?.command === 'foretell.simulate' ? command : []))
    if (commands.length === 0) return

    const [argument] = walk.pick(commands).arguments as [{ keyspace?: string; lose?: readonly string[] }]
    await enter(walk, window => window.run('simulate', argument))
    const nodes = (argument.lose ?? []).flatMap(id => (id.startsWith('node:') ? id.slice('node:'.length) : []))
    if (argument.keyspace) expect(walk.editor.read().keyspace).toBe(argument.keyspace)
    else expectDownOrNoResult(walk, nodes)
  },
  async tree(walk) {
    const { kind, name, cluster, id } = walk.pick(await listTargets(walk))
    await enter(walk, window => window.run('simulate', { kind, name, cluster, loseId: id }))
    expectDownOrNoResult(walk, kind === 'node' ? [name] : [])
  },
  keyBinding: walk => enter(walk, window => window.run('simulate', { lose: [] })),
  node: walk => clickAny(walk, 'button.node'),
  keyspace: walk => clickAny(walk, 'button.keyspace'),
  scorecard: walk => clickAny(walk, 'button.kind'),
  trial: walk => clickAny(walk, 'button', /^(?:Try it|End trial)$/),
  async edit(walk) {
    const path = walk.pick(listPaths(walk).filter(other => other.endsWith('.cql')))
    const text = walk.editor.getServer().disk.get(path)!
    await changeFiles(walk, { [path]: text.replace(/\d\};\n$/, `${walk.pick([2, 3])}};\n`) })
  },
  async rename(walk) {
    const [taken] = walk.editor.getPage().readAttribute('.node[aria-pressed="true"]', 'data-host')
    const paths = listPaths(walk).filter(path => taken && path.includes(`${taken}/`))
    const { disk } = walk.editor.getServer()
    const moves = paths.flatMap(path => [
      [path, undefined],
      [path.replace(`${taken}/`, `${taken}x/`), disk.get(path)],
    ])
    await changeFiles(walk, Object.fromEntries(moves))
  },
  async paste(walk) {
    if (!walk.hasProduction) return
    await walk.editor.paste(formatProductionStatus())
    Object.assign(walk, { hasPaste: true, downSincePaste: undefined })
  },
  async saveOutput(walk) {
    if (!walk.hasProduction) return
    walk.downSincePaste = walk.pick([2, 6])
    await changeFiles(walk, { [productionStatusPath]: formatProductionStatus(walk.downSincePaste) })
  },
  hide: walk => expectToKeep(walk, walk.editor.hideAndShow),
  async resize({ editor, pick }) {
    editor.machine.width = pick([360, 700, 1024, 1400])
    await editor.hideAndShow()
  },
  async reload(walk) {
    if (walk.hasPaste) await walk.editor.run('discardPastedOutput')
    walk.hasPaste = false
    await walk.editor.write({})
    await expectToKeep(walk, walk.editor.reload)
  },
  async savePage({ editor }) {
    if (editor.read().badge === 'NO RESULT' || !(await editor.choose('Save as HTML…'))) return
    const { subject, ...answer } = editor.read()
    const saved = await openSavedPage(editor.getWindow().screen.savedHtml)
    expect(readAnswer(saved)).toMatchObject({ ...answer, subject: expect.stringContaining(subject) })
  },
  async command({ editor }) {
    if (editor.read().badge !== 'NO RESULT') await expectCommandToAgree(editor)
  },
  async keep({ editor }) {
    if (editor.read().badge !== 'NO RESULT') await expectAssertionsToAgree(editor, [productionStatusPath])
  },
}

function checkWhatIsSaid(walk: Walk): void {
  const { subject, badge, headline, keyspace } = walk.editor.read()
  if (badge === 'NO RESULT') return
  if (badge === 'FAIL') expect(headline).toMatch(/fail|no node/)

  const parts = subject.split(' · ')
  expect(parts).toContain(keyspace)
  if (!walk.hasProduction) return
  const isProduction = walk.editor.getPage().read('[data-host^="staging"]').length === 0
  expect(parts[0]).toBe(isProduction ? 'orders-production' : 'orders-staging')
  if (!isProduction) return

  if (walk.hasPaste) expect(subject).toContain('the pasted text')
  if (listPaths(walk).includes(productionStatusPath)) expect(subject).toContain(productionStatusPath)
  if (walk.downSincePaste === undefined) return
  expect(walk.editor.getPage().readAttribute('.node.dead', 'aria-label').join()).toContain(
    `10.50.1.1${walk.downSincePaste}`,
  )
  expect(subject).toContain('already down')
}

/** With nothing down, no node's loss fails the clients of a datacenter that has a tick. */
async function checkTicks(walk: Walk): Promise<void> {
  const { read, findAll } = walk.editor.getPage()
  if (read('.map [aria-pressed="true"], .trial').length > 0 || walk.editor.read().badge === 'NO RESULT') return
  const ticked = findAll('.card').flatMap(card =>
    card.querySelector('.clients .sign.ok') ? card.dataset.datacenter! : [],
  )
  if (ticked.length === 0 || walk.editor.read().subject.includes('other node')) return

  const shown = findAll('.node').map(({ dataset }) => `node:${dataset.host}`)
  for (const { cluster, id } of (await listTargets(walk)).filter(target => shown.includes(target.id))) {
    const { answer } = await walk.editor.getServer().request<WhatIfResponse>('foretell/whatIf', { cluster, lose: [id] })
    const failing = answer!.keyspaces.flatMap(({ clients }) => clients).filter(({ status }) => status === 'FAIL')
    expect(
      failing.filter(({ datacenter }) => ticked.includes(datacenter)),
      id,
    ).toEqual([])
  }
}

const workspaces = {
  payments: {
    files: paymentsFiles,
    texts: ['cass-fra-01 for 6h', 'dublin', 'frankfurt', 'rack b', 'cass-fra-02 and cass-dub-01', 'cass-dub for 2h'],
  },
  orders: {
    files: ordersFiles,
    texts: ['cass4', 'cass5 for 2h', 'production rack b', 'staging cass1', 'production/cass1 cass3', 'cass2', 'dc1'],
  },
}

const stepCount = 3 * Object.keys(steps).length
const seeds = fc.sample(fc.nat(), shareOfRuns(4))
const walks = Object.entries(workspaces).flatMap(([name, workspace]) =>
  seeds.map(seed => ({ name, seed, ...workspace })),
)

test.each(walks)('in $name, the answer follows the question (seed $seed)', async ({ files, texts, seed }) => {
  const numbers = fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 4 * stepCount })
  const pick = <T>(items: readonly T[]): T => items[numbers.pop()! % items.length]!
  const editor = await openEditor(files)
  const walk: Walk = {
    editor,
    texts,
    pick,
    hasProduction: files === ordersFiles,
    hasPaste: false,
    downSincePaste: undefined,
  }

  // Each step comes three times, in a random order.
  const names = Array.from({ length: stepCount }, (_, index) => Object.keys(steps)[index % Object.keys(steps).length]!)
  const [order] = fc.sample(fc.shuffledSubarray(names, { minLength: stepCount }), { seed, numRuns: 1 })
  const taken: string[] = []
  for (const name of ['keyBinding', ...order!]) {
    taken.push(name)
    try {
      await steps[name]!(walk)
      checkWhatIsSaid(walk)
      await checkTicks(walk)
    } catch (error) {
      throw Object.assign(error as Error, { message: `After ${taken.join(', ')}: ${(error as Error).message}` })
    }
  }
})
