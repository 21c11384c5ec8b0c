/** The stored answer that a cluster has never run ends after a week, also while the window stays open. */
import { afterEach, expect, test, vi } from 'vitest'
import { createUndeployedAnswer } from '../../../client/src/undeployed-answer.ts'

vi.mock('vscode', () => ({
  window: {
    createStatusBarItem: () => ({ show() {}, hide() {}, dispose() {} }),
    showWarningMessage: async () => 'It Has Never Run',
  },
  StatusBarAlignment: { Left: 1 },
  ThemeColor: class {},
  Disposable: { from: () => ({ dispose() {} }) },
}))

afterEach(() => {
  vi.useRealTimers()
})

const day = 24 * 3_600_000
const statement = { name: 'shop' }

test('the server is told when the week is over', async () => {
  vi.useFakeTimers()
  const stored = new Map<string, unknown>()
  const storage = {
    get: (key: string) => stored.get(key),
    update: async (key: string, value: unknown) => void stored.set(key, value),
  }
  const sendRequest = vi.fn(async (_method: string, _params: unknown) => ({ statement }))
  const server = { client: { isRunning: () => true, sendRequest }, onDidChangeState: () => ({ dispose() {} }) }
  const answer = createUndeployedAnswer(server as never, storage as never)
  const getLastSent = () => sendRequest.mock.lastCall![1]

  await answer.ask()
  await vi.advanceTimersByTimeAsync(7 * day - 120_000)
  expect(getLastSent()).toEqual({ statement })

  await vi.advanceTimersByTimeAsync(240_000)
  expect(getLastSent()).toEqual({ statement: undefined })
  expect([...stored.values()]).toEqual([undefined])
  answer.dispose()
})
