/** Which plans share a tab and its ticks, and how long a closed one is kept. */

import { expect, test } from 'vitest'
import { listTasks } from '../../../client/plan/checklist.ts'
import { createPlanStore, type PlanContent, type StoredPlan } from '../../../client/src/plan-store.ts'
import type { PlanParams, StepView } from '../../../server/src/lsp/protocol/plan-requests.ts'

const day = 24 * 60 * 60_000

const createStep = (title: string): StepView => ({
  title,
  key: title,
  isEditable: false,
  reason: '',
  lines: [{ label: 'Do', kind: 'text', text: 'Repair every node.' }],
})

const steps = [createStep('Raise the RF to 2'), createStep('Raise the RF to 3')]
const [first, second] = steps.map(step => listTasks(step)[0]!.id) as [string, string]

const createPlan = (title: string, params: PlanParams, isProcedure = true): PlanContent => ({
  params,
  markdown: '',
  page: {
    ...{ title, name: title, isProcedure, steps, outline: '', rationale: '', isVerbose: false },
    ...{ summary: [], notes: [], fields: [], privateKeys: [], coverage: { complete: true, notAnalyzed: [] } },
  },
})

function start() {
  const [saved, clock] = [new Map<string, readonly StoredPlan[]>(), { now: 0 }]
  const storage = { get: (key: string) => saved.get(key), update: saved.set.bind(saved) }
  const reload = () => createPlanStore(storage, () => clock.now)
  return { store: reload(), reload, clock }
}

test('equal items of two steps have ticks of their own', () => {
  expect(first).not.toBe(second)
})

test('the lens and the wizard share the tab of a procedure, and an edit keeps its tab as it changes', () => {
  const { store } = start()
  const { id } = store.open(createPlan('Raise the RF to 3', { name: 'edit', since: 'a' }))
  expect(store.open(createPlan('Raise the RF to 3', { name: 'change-factor', since: 'b' })).id).toBe(id)
  expect(store.open(createPlan('Raise the RF to 4', { name: 'edit', since: 'a' })).id).toBe(id)
  expect(store.open(createPlan('Raise the RF to 4', { name: 'change-factor', since: 'a' })).id).not.toBe(id)
})

test('an edit since another commit, or of another cluster, starts without ticks', () => {
  const { store } = start()
  const open = (params: PlanParams) => store.open(createPlan('Apply your edit', { name: 'edit', ...params }, false))
  store.update(open({ since: 'a' }).id, { ticked: [first] })
  const others = [open({ since: 'a' }), open({ since: 'b' }), open({ since: 'a', cluster: 'green' })]
  expect(others.map(({ ticked }) => ticked.length)).toEqual([1, 0, 0])
})

test('a closed plan keeps its ticks through a reload, unless it is finished, old, or starts elsewhere', () => {
  const { store, reload, clock } = start()
  const plan = createPlan('Restart the nodes', { name: 'rolling-restart', since: 'a' })
  const { id } = store.open(plan)
  store.update(id, { ticked: [first] })
  store.close(id)
  expect(reload().get(id)!.ticked).toEqual([first])
  expect(reload().open({ ...plan, params: { ...plan.params, since: 'b' } }).ticked).toEqual([])

  clock.now += 15 * day
  expect(reload().list()).toEqual([])

  const later = reload()
  const again = later.open(plan)
  later.update(again.id, { ticked: [first, second] })
  later.close(again.id)
  expect(later.open(plan).ticked).toEqual([])
})
