/**
 * Decides what the workspace is compared with, and when. The base is HEAD until the user selects another one or stops
 * the comparison. This file does not use the editor's API.
 */
import type { CompareParams, CompareResponse } from './server-requests.ts'

export type ComparisonBase = Pick<CompareParams, 'base' | 'folder'>

export interface ComparisonHost {
  /** Whether git may be run without being asked for, and there is something to compare. */
  mayCompareWithHead(): boolean
  request(params: CompareParams): Promise<CompareResponse>
  /** Shows the response to the last request. A base without a name ends the comparison. */
  show(base: ComparisonBase, response: CompareResponse): Promise<void>
  logError(error: unknown): void
}

export interface ComparisonScheduler {
  /** Compares with the user's choice from now on, unless the response has a problem. An empty base stops comparing. */
  select(base: ComparisonBase): Promise<CompareResponse>
  /** Compares again after a pause. `base` means that a commit, checkout or setting may also have changed the base. */
  refresh(cause: 'edit' | 'base'): void
  /** Delays a pending refresh while the user types. */
  postpone(): void
  dispose(): void
}

const head: ComparisonBase = { base: 'HEAD' }
/** The limits of the pause before a refresh, in milliseconds. */
const [minPause, maxPause] = [150, 3000]

export function createComparisonScheduler(host: ComparisonHost): ComparisonScheduler {
  let selected: ComparisonBase | undefined
  let shown: ComparisonBase = {}
  let mayHaveMoved = true
  let isQueued = false
  let timer: ReturnType<typeof setTimeout> | undefined
  // A comparison competes with other requests, so the longer it takes, the longer typing must have paused.
  let pause = minPause
  // Requests run one at a time, so that a late response cannot restore a stopped comparison.
  let queue: Promise<unknown> = Promise.resolve()

  const show = (base: ComparisonBase, response: CompareResponse) => {
    shown = base
    return host.show(base, response)
  }

  const update = async () => {
    isQueued = false
    const base = selected ?? (host.mayCompareWithHead() ? head : {})
    if (base.base === undefined) return shown.base === undefined ? undefined : show({}, await host.request({}))
    // Without a repository or a commit, typing does not make another attempt worthwhile.
    if (shown.base === undefined && !mayHaveMoved) return

    const [again, start] = [!mayHaveMoved, Date.now()]
    mayHaveMoved = false
    const response = await host.request({ ...base, again, ifMoved: true })
    if (again) pause = Math.min(Math.max(2 * (Date.now() - start), minPause), maxPause)

    if (selected || response.problem === undefined) return show(base, response)
    if (shown.base !== undefined) await show({}, await host.request({}))
  }

  const startTimer = () => {
    clearTimeout(timer)
    timer = setTimeout(() => {
      timer = undefined
      if (!isQueued) queue = queue.then(update).catch(host.logError)
      isQueued = true
    }, pause)
  }

  return {
    select(base) {
      const result = queue.then(async () => {
        const response = await host.request(base)
        if (response.problem !== undefined) return response
        selected = base
        await show(base, response)
        return response
      })
      queue = result.catch(() => undefined)
      return result
    },
    refresh(cause) {
      mayHaveMoved ||= cause === 'base'
      startTimer()
    },
    postpone: () => timer !== undefined && startTimer(),
    dispose: () => clearTimeout(timer),
  }
}
