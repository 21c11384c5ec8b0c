/** One tab of a plan. It follows the files, writes the values of its fields, and previews the edits of its steps. */

import * as vscode from 'vscode'
import type { PlanField, PlanParams } from '../../server/src/lsp/protocol/plan-requests.ts'
import { findTask, listTasks } from '../plan/checklist.ts'
import { describeLateEdits } from '../plan/first-start.ts'
import type { FieldRefusal, MessageFromPlanPage, MessageToPlanPage, ShownPlan } from '../plan/messages.ts'
import { applyEdit } from './apply-edit.ts'
import type { PlanStore, StoredPlan } from './plan-store.ts'
import type { LanguageServerController } from './server-lifecycle.ts'
import { askServer } from './server-requests.ts'

export interface PlanTab {
  reveal(): void
  /** Plans again from the present files. A hidden tab does so when it is shown. */
  refresh(): void
}

interface TabContext {
  readonly id: string
  readonly store: PlanStore
  readonly server: LanguageServerController
}

interface Tab extends TabContext {
  readonly panel: vscode.WebviewPanel
  /** The files that its previews have edited. */
  readonly edited: Set<string>
  notes: Pick<ShownPlan, 'problem' | 'refusals' | 'outcome'>
  /** One request waits for the other, so that the page never goes back to an earlier answer. */
  queue: Promise<unknown>
  isRefreshQueued: boolean
  refusalCount: number
  /** The refused values that are no secret, by placeholder. */
  readonly refused: Map<string, string>
}

export function attachPlanTab(panel: vscode.WebviewPanel, context: TabContext): PlanTab {
  const tab: Tab = {
    ...context,
    panel,
    edited: new Set(),
    notes: { refusals: {} },
    queue: Promise.resolve(),
    isRefreshQueued: false,
    refusalCount: 0,
    refused: new Map(),
  }
  panel.title = formatTabTitle(getPlan(tab))
  panel.webview.onDidReceiveMessage((message: MessageFromPlanPage) => handleMessage(tab, message))
  panel.onDidChangeViewState(() => queueRefresh(tab))

  return {
    reveal() {
      panel.reveal()
      queueRefresh(tab)
    },
    refresh: () => queueRefresh(tab),
  }
}

const getPlan = ({ store, id }: Tab): StoredPlan => store.get(id)!

const getParams = ({ params, values }: StoredPlan): PlanParams => ({ ...params, values })

const maxTitleLength = 44

function formatTabTitle({ page }: StoredPlan): string {
  const name = page.name.replaceAll('`', '')
  return `Plan: ${name.length > maxTitleLength ? `${name.slice(0, maxTitleLength - 1).trimEnd()}…` : name}`
}

function show(tab: Tab, notes: Partial<Tab['notes']> = {}): void {
  const plan = tab.store.get(tab.id)
  if (!plan?.isOpen) return
  tab.notes = { ...tab.notes, ...notes }
  tab.panel.title = formatTabTitle(plan)

  const { id, ticked, tickedValues } = plan
  const page = { ...plan.page, summary: [...describeLateEdits(plan.page, tickedValues), ...plan.page.summary] }
  void tab.panel.webview.postMessage({
    kind: 'plan',
    plan: { id, page, ticked, ...tab.notes },
  } satisfies MessageToPlanPage)
}

function enqueue<A>(tab: Tab, run: () => Promise<A>): Promise<A | undefined> {
  const result = tab.queue
    .then(async () => {
      await tab.server.whenAnalyzed()
      // The preview saves and closes its files, and the server may hear of their new texts only a moment later.
      await Promise.allSettled([...tab.edited].map(uri => vscode.workspace.openTextDocument(vscode.Uri.parse(uri))))
      tab.edited.clear()
      return tab.store.get(tab.id)?.isOpen ? run() : undefined
    })
    .catch(error => {
      tab.server.client.error('A request of a plan failed', error, false)
      return void show(tab, { problem: 'A request failed. See the Foretell log for details.' })
    })
  tab.queue = result
  return result
}

function handleMessage(tab: Tab, message: MessageFromPlanPage): unknown {
  switch (message.kind) {
    case 'ready':
      show(tab)
      return queueRefresh(tab)
    case 'copy':
      return vscode.env.clipboard.writeText(message.text)
    case 'copy-plan':
      return vscode.env.clipboard.writeText(getPlan(tab).markdown)
    case 'tick':
      return tick(tab, message.id, message.isTicked)
    case 'fill':
      return fill(tab, message.field, message.value)
    case 'preview':
      return preview(tab, message.step)
    case 'start-anew':
      return enqueue(tab, () => startAnew(tab))
  }
}

function tick(tab: Tab, id: string, isTicked: boolean): void {
  const { page, tickedValues = {} } = getPlan(tab)
  const topic = findTask(page, item => item.id === id)?.topic
  if (topic) {
    // The hosts no longer have the files of an earlier tick, even if an undo brings those back.
    setTicks(tab, [tickedValues[topic]?.id ?? id], false)
    const now = isTicked ? { id, values: page.watched?.[topic] ?? [] } : undefined
    tab.store.update(tab.id, { tickedValues: { ...tickedValues, [topic]: now } })
  }
  setTicks(tab, [id], isTicked)
  show(tab)

  if (topic === 'end' && isTicked) void endFirstStart(tab, id)
}

async function endFirstStart(tab: Tab, id: string): Promise<void> {
  await vscode.commands.executeCommand('foretell.withdrawUndeployed')

  // An answer from before the withdrawal may have taken the tick away.
  await enqueue(tab, () => {
    setTicks(tab, [id], true)
    return refresh(tab)
  })
}

const endedSummary = {
  kind: 'good',
  text: 'The first start has ended, so Foretell treats the cluster as running. To mark it again, run "This Cluster Has Never Run…".',
} as const

function setTicks(tab: Tab, ids: readonly string[], isTicked: boolean): void {
  const others = getPlan(tab).ticked.filter(id => !ids.includes(id))
  tab.store.update(tab.id, { ticked: isTicked ? [...others, ...ids] : others })
}

function queueRefresh(tab: Tab): void {
  if (!tab.panel.visible || tab.isRefreshQueued) return
  tab.isRefreshQueued = true
  void enqueue(tab, () => {
    tab.isRefreshQueued = false
    return refresh(tab)
  })
}

/** If the files give no plan, the steps stay, because the operator may be halfway through them. */
async function refresh(tab: Tab): Promise<void> {
  const response = await askServer(tab.server.client, 'foretell/plan', getParams(getPlan(tab)))
  const { params, page, markdown, problem, question, fields = [] } = response
  const earlier = getPlan(tab).page

  // Only a cluster that is marked as never run has a first start, so a page means that it has not ended.
  const end = findTask(earlier, ({ topic }) => topic === 'end')
  if (end && (page || response.watched)) setTicks(tab, [end.id], false)
  if (end && getPlan(tab).ticked.includes(end.id)) {
    tab.store.update(tab.id, { page: { ...earlier, summary: [endedSummary], fields: [], watched: undefined } })
    return show(tab, { problem: undefined })
  }

  // Only the check of an entered value finds its warning, which holds as long as the value stays.
  const keepWarning = (field: PlanField): PlanField => ({
    ...field,
    warning: earlier.fields.find(other => isSameField(field, other) && other.value === field.value)?.warning,
  })
  const shown = page?.fields ?? earlier.fields.map(field => fields.find(other => isSameField(field, other)) ?? field)
  const content = params && page && { params, markdown }
  const latest = page ?? { ...earlier, watched: response.watched ?? earlier.watched }
  tab.store.update(tab.id, { ...content, page: { ...latest, fields: shown.map(keepWarning) } })
  show(tab, { problem: page ? undefined : (problem ?? question?.prompt) })
  await dropOldRefusals(tab)
}

/** A value may have been refused only because of what the files had then. */
async function dropOldRefusals(tab: Tab): Promise<void> {
  for (const field of getPlan(tab).page.fields) {
    const value = tab.refused.get(field.placeholder)
    if (value === undefined || (await checkValue(tab, field, value, false)).value === undefined) continue
    tab.refused.delete(field.placeholder)
    show(tab, { refusals: { ...tab.notes.refusals, [field.placeholder]: undefined } })
  }
}

function checkValue(tab: Tab, field: PlanField, value: string, isPublic: boolean) {
  const plan = getParams(getPlan(tab))
  const params = { field, value, isPublic, plan, ...(plan.document && { document: plan.document }) }
  return askServer(tab.server.client, 'foretell/fillValue', params)
}

const isSameField = (a: PlanField, b: PlanField): boolean => a.host === b.host && a.key === b.key

async function startAnew(tab: Tab): Promise<void> {
  const plan = getPlan(tab)
  const request = { ...plan.params, since: plan.page.newStart, files: undefined, values: undefined }
  const { params, page, markdown, problem = '' } = await askServer(tab.server.client, 'foretell/plan', request)
  if (!params || !page) return void vscode.window.showWarningMessage(problem.replaceAll('`', ''))

  tab.store.update(tab.id, { params, page, markdown, ticked: [], values: {} })
  show(tab, { problem: undefined, refusals: {}, outcome: undefined })
}

async function fill(tab: Tab, field: PlanField, value: string): Promise<void> {
  tab.refused.delete(field.placeholder)
  let refusal = value === '' ? undefined : await enqueue(tab, () => writeValue(tab, field, value, false))
  if (refusal?.isQuestion && (await askIfPublic(field)))
    refusal = await enqueue(tab, () => writeValue(tab, field, value, true))

  const { problem, mayBeSecret } = refusal ?? {}
  if (problem !== undefined && !mayBeSecret) tab.refused.set(field.placeholder, value)
  const shown: FieldRefusal | undefined =
    problem === undefined ? undefined : { problem, mayBeSecret, number: tab.refusalCount++ }
  show(tab, { refusals: { ...tab.notes.refusals, [field.placeholder]: shown } })
}

async function askIfPublic({ host }: PlanField): Promise<boolean> {
  const confirmation = 'It Is the Public Key'
  const detail = `Every private key has this form, and only a few public keys do. It would go into the file of each peer. Answer only if "wg pubkey" printed it on ${host}.`
  const answer = await vscode.window.showWarningMessage('Is this a private key?', { modal: true, detail }, confirmation)
  return answer === confirmation
}

/** Returns the refusal, if there is one. A value is stored only once it is accepted. */
async function writeValue(tab: Tab, entered: PlanField, input: string, isPublic: boolean) {
  const { client } = tab.server
  const plan = getPlan(tab)
  // The field may have got a value while this request waited.
  const field = plan.page.fields.find(other => isSameField(entered, other))
  if (!field) return undefined

  const { value, edit, files = 0, warning, ...refusal } = await checkValue(tab, field, input, isPublic)
  if (value === undefined) return refusal
  if (edit && !(await applyEdit(client, edit))) return { ...refusal, problem: 'The files could not be edited.' }

  // The page must know the value even if it cannot be planned again.
  const written = { ...field, value, files, warning, problem: undefined, isExample: false }
  const fields = plan.page.fields.map(other => (other === field ? written : other))
  const values = { ...plan.values, [entered.placeholder]: value }
  tab.store.update(tab.id, { values, page: { ...plan.page, fields } })
  await refresh(tab)
  return undefined
}

/** Shows the edits of a step in the refactor preview, and says what happened. */
async function preview(tab: Tab, step: number): Promise<void> {
  const { client } = tab.server
  const report = (text: string) => show(tab, { outcome: { step, text } })
  const shown = getPlan(tab).page.steps[step - 1]!

  const { next, noEdit, problem } =
    (await enqueue(tab, () => askServer(client, 'foretell/plan', getParams(getPlan(tab))))) ?? {}
  if (!next) return report(noEdit ?? problem ?? '')
  if (next.title !== shown.title)
    return report(
      next.number < step
        ? `Finish step ${next.number} first. The files do not have its edits yet.`
        : 'The files have these edits already.',
    )

  report('Review the edits in the Refactor Preview panel, and select Apply.')
  const before = getPlan(tab).values
  if (!(await applyEdit(client, next.edit))) return report('The edits were not applied.')
  if (!tab.store.get(tab.id)) return

  const edit = await client.protocol2CodeConverter.asWorkspaceEdit(next.edit)
  for (const [uri] of edit?.entries() ?? []) tab.edited.add(uri.toString())
  const edits = listTasks(shown).flatMap(({ id, label }) => (label === 'Edit' ? id : []))
  setTicks(tab, edits, true)
  await enqueue(tab, () => refresh(tab))

  // A value that was entered while the preview was open is not in those edits.
  const { page, values } = getPlan(tab)
  for (const field of page.fields) {
    const value = values[field.placeholder]
    if (value !== undefined && value !== before[field.placeholder])
      await enqueue(tab, () => writeValue(tab, field, value, true))
  }
  report('The edits were applied to the workspace. Deploy them as this step describes.')
}
