/**
 * The plans that the user is working through, with their ticks and values. They outlast their tabs and the window, and
 * hold no secret. This file does not use the editor's API.
 */

import type { FilledValues } from '../../server/src/core/format/fill-values.ts'
import { editPlanName } from '../../server/src/core/format/plan-link.ts'
import type { PlanParams, PlanView } from '../../server/src/lsp/protocol/plan-requests.ts'
import { findOpenStep } from '../plan/checklist.ts'
import type { TickedValues } from '../plan/first-start.ts'

export interface PlanContent {
  readonly params: PlanParams
  readonly page: PlanView
  readonly markdown: string
}

export interface StoredPlan extends PlanContent {
  readonly id: string
  readonly ticked: readonly string[]
  readonly tickedValues?: TickedValues
  readonly values: FilledValues
  /** When it was last shown, in milliseconds since 1970. */
  readonly time: number
  /** It has a tab. */
  readonly isOpen: boolean
}

export interface PlanStore {
  /** The latest comes first. */
  list(): readonly StoredPlan[]
  get(id: string): StoredPlan | undefined
  /** Returns the stored plan that this one continues, or else stores it as a new one. */
  open(content: PlanContent): StoredPlan
  update(id: string, parts: Partial<StoredPlan>): void
  /** Keeps the plan only if it has steps left. */
  close(id: string): void
}

interface Storage {
  get(key: string): readonly StoredPlan[] | undefined
  update(key: string, plans: readonly StoredPlan[]): unknown
}

const storageKey = 'plans'
const maxClosedPlans = 8
/** Older ticks may be those of another run of the same procedure. */
const maxAge = 14 * 24 * 60 * 60_000

/** The plan of an edit changes its title as the user types on. */
function isSamePlan(stored: StoredPlan, { params, page }: PlanContent): boolean {
  const has = (key: keyof PlanParams) => stored.params[key] === params[key]
  if (!has('document')) return false
  if (page.isProcedure && stored.page.title === page.title) return stored.isOpen || has('since')
  return params.name === editPlanName && has('name') && has('cluster') && has('since')
}

export function createPlanStore(storage: Storage, now: () => number): PlanStore {
  // A tab that VS Code restores says so itself.
  let plans = (storage.get(storageKey) ?? []).map(plan => ({ ...plan, isOpen: false }))

  const list = (): readonly StoredPlan[] => {
    const closed = plans.filter(({ isOpen, time }) => !isOpen && now() - time < maxAge).slice(0, maxClosedPlans)
    return plans.filter(plan => plan.isOpen || closed.includes(plan))
  }
  const get = (id: string) => list().find(plan => plan.id === id)

  const save = (id: string, plan: StoredPlan | undefined): void => {
    plans = [...(plan ? [{ ...plan, time: now() }] : []), ...list().filter(other => other.id !== id)]
    void storage.update(storageKey, plans)
  }

  let count = 0
  return {
    list,
    get,
    open(content) {
      const known = list().find(stored => isSamePlan(stored, content))
      const plan = known ?? { ...content, id: `${now()}-${count++}`, ticked: [], values: {}, time: 0 }
      save(plan.id, { ...plan, values: { ...plan.values, ...content.params.values }, isOpen: true })
      return get(plan.id)!
    },
    update(id, parts) {
      const plan = get(id)
      if (plan) save(id, { ...plan, ...parts })
    },
    close(id) {
      const plan = get(id)
      save(id, plan && findOpenStep(plan.page, plan.ticked) >= 0 ? { ...plan, isOpen: false } : undefined)
    },
  }
}
