/** Tests when the extension compares with HEAD by itself, and that the user's choice overrides it. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createComparisonScheduler } from '../../../client/src/comparison-scheduler.ts'
import { emptyCompareResponse } from '../../../server/src/lsp/commands/compare-handler.ts'
import type { CompareParams } from '../../../server/src/lsp/protocol/custom-requests.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function createEditor({ isAllowed = true, revisions = ['HEAD', 'main'] } = {}) {
  const editor = { isAllowed, revisions, requests: [] as CompareParams[], shown: [] as (string | undefined)[] }
  const scheduler = createComparisonScheduler({
    mayCompareWithHead: () => editor.isAllowed,
    async request(params) {
      editor.requests.push(params)
      const isKnown = params.base === undefined || editor.revisions.includes(params.base)
      return isKnown ? emptyCompareResponse : { ...emptyCompareResponse, problem: 'no such revision' }
    },
    show: async ({ base }) => void editor.shown.push(base),
    logError: error => expect.unreachable(String(error)),
  })
  const refresh = async (cause: 'edit' | 'base') => {
    scheduler.refresh(cause)
    await vi.runAllTimersAsync()
  }
  return { editor, scheduler, refresh }
}

test('compares with HEAD, and checks whether it has moved only when that is possible', async () => {
  const { editor, refresh } = createEditor()
  for (const cause of ['base', 'edit', 'base'] as const) await refresh(cause)
  expect(editor.requests).toEqual([false, true, false].map(again => ({ base: 'HEAD', again, ifMoved: true })))
})

test('sends no request until it is allowed to, and stops when it no longer is', async () => {
  const { editor, refresh } = createEditor({ isAllowed: false })
  await refresh('base')
  await refresh('edit')
  expect(editor.requests).toEqual([])
  for (const isAllowed of [true, false]) {
    editor.isAllowed = isAllowed
    await refresh('base')
  }
  expect(editor.shown).toEqual(['HEAD', undefined])
  expect(editor.requests.at(-1)).toEqual({})
})

test('shows nothing without a commit, and does not try again for each edit', async () => {
  const { editor, refresh } = createEditor({ revisions: [] })
  for (const cause of ['base', 'edit', 'edit'] as const) await refresh(cause)
  expect([editor.requests.length, editor.shown]).toEqual([1, []])
  for (const revisions of [['HEAD'], []]) {
    editor.revisions = revisions
    await refresh('base')
  }
  expect(editor.shown).toEqual(['HEAD', undefined])
})

test('keeps the base that the user selected, also where HEAD is not the default', async () => {
  const { editor, scheduler, refresh } = createEditor({ isAllowed: false })
  await scheduler.select({ base: 'main' })
  await refresh('base')
  editor.isAllowed = true
  await refresh('base')
  expect(editor.shown).toEqual(['main', 'main', 'main'])
})

test('stays stopped, even if a refresh was pending', async () => {
  const { editor, scheduler, refresh } = createEditor()
  await refresh('base')
  scheduler.refresh('edit')
  await scheduler.select({})
  await refresh('base')
  expect(editor.shown).toEqual(['HEAD', undefined])
})

test('continues with HEAD if the selected base does not exist', async () => {
  const { editor, scheduler, refresh } = createEditor()
  await refresh('base')
  expect((await scheduler.select({ base: 'mian' })).problem).toBe('no such revision')
  await refresh('edit')
  expect(editor.shown).toEqual(['HEAD', 'HEAD'])
})

test('waits until typing pauses', async () => {
  const { editor, scheduler } = createEditor()
  scheduler.refresh('base')
  for (let key = 0; key < 10; key++) {
    await vi.advanceTimersByTimeAsync(100)
    scheduler.postpone()
  }
  expect(editor.requests).toEqual([])
  await vi.runAllTimersAsync()
  expect(editor.shown).toEqual(['HEAD'])
})
