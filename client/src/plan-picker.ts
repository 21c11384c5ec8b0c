/** The *Plan a Change…* command, which asks the wizard's questions in quick picks and input boxes. */
import * as vscode from 'vscode'
import type { BaseLanguageClient } from 'vscode-languageclient'
import { findOpenStep } from '../plan/checklist.ts'
import type { PlanPanels } from './plan-panel.ts'
import { back, runPlanWizard, type WizardAnswers, type WizardHost, type WizardPrompt } from './plan-wizard.ts'
import { askServer, type ClusterTreeNode } from './server-requests.ts'

const questionIds: { readonly [K in ClusterTreeNode['kind']]?: string } = {
  datacenter: 'dc',
  node: 'node',
  keyspace: 'keyspace',
}

/** A tree item and the name of a procedure answer their questions in advance. */
export function toWizardPreset(item?: ClusterTreeNode, procedure?: string): WizardAnswers {
  const id = item && questionIds[item.kind]
  return {
    ...(item ? { cluster: item.cluster } : {}),
    ...(id ? { [id]: item.name } : {}),
    ...(procedure ? { procedure } : {}),
  }
}

/** Runs the wizard and shows the plan. */
export async function runPlanChangeCommand(
  client: BaseLanguageClient,
  plans: PlanPanels,
  preset: WizardAnswers,
): Promise<void> {
  // An input stays open and busy until the next one replaces it, so that the wizard does not flicker.
  let input: vscode.QuickInput | undefined
  let isDismissed = false
  const setInput = (next: vscode.QuickInput | undefined) => {
    const previous = input
    input = next
    previous?.dispose()
    // Escape also cancels while the server is working on an answer.
    next?.onDidHide(() => {
      isDismissed ||= input === next
    })
  }

  const host: WizardHost = {
    request: params => askServer(client, 'foretell/plan', params),
    ask: async prompt => (isDismissed ? undefined : new Promise(resolve => setInput(showPrompt(prompt, resolve)))),
    async showProblem(problem, buttons) {
      if (isDismissed) return undefined
      setInput(undefined)
      const detail = problem.replaceAll('`', '')
      return vscode.window.showWarningMessage('Cannot plan this change', { modal: true, detail }, ...buttons)
    },
    unfinished: plans.listUnfinished().map(({ id, page, ticked }) => ({
      id,
      title: page.name.replaceAll('`', ''),
      progress: `Step ${findOpenStep(page, ticked) + 1} of ${page.steps.length}`,
    })),
    continuePlan(id) {
      setInput(undefined)
      plans.reopen(id)
    },
    async migrateFiles() {
      setInput(undefined)
      await vscode.commands.executeCommand('foretell.migrateToRelease')
    },
  }

  const progress = { location: vscode.ProgressLocation.Window, title: 'Planning a change' }
  const result = await vscode.window.withProgress(progress, () =>
    runPlanWizard(host, preset).finally(() => setInput(undefined)),
  )
  if (result && !isDismissed) plans.show(result)
}

type Answer = Awaited<ReturnType<WizardHost['ask']>>

function showPrompt(prompt: WizardPrompt, resolve: (answer: Answer) => void): vscode.QuickInput {
  const submit = (answer: Answer) => {
    input.busy = true
    resolve(answer)
  }
  const input = prompt.question.choices ? createChoiceList(prompt, submit) : createTextBox(prompt, submit)
  input.title = prompt.title
  // Addresses are often copied from another window.
  input.ignoreFocusOut = true
  input.buttons = prompt.canGoBack ? [vscode.QuickInputButtons.Back] : []
  input.onDidTriggerButton(() => submit(back))
  input.onDidHide(() => resolve(undefined))
  input.show()
  return input
}

function createTextBox({ question, value = '', error }: WizardPrompt, submit: (answer: string) => void) {
  const box = vscode.window.createInputBox()
  box.prompt = question.prompt
  box.placeholder = question.example && `For example, ${question.example}`
  box.value = value
  box.validationMessage = error?.replaceAll('`', '')
  box.onDidChangeValue(text => {
    if (text !== value) box.validationMessage = undefined
  })
  box.onDidAccept(() => submit(box.value))
  return box
}

interface ChoiceItem extends vscode.QuickPickItem {
  readonly value: string
}

function createChoiceList({ question, details, value: earlier }: WizardPrompt, submit: (answer: string) => void) {
  const { choices = [], isMultiple = false, example } = question
  const items = choices.map(({ value, label = value, description = '', isSelected = false }): ChoiceItem => {
    const detail = details?.get(value)
    const picked = earlier === undefined ? isSelected : earlier.split(',').includes(value)
    return { value, label, description, picked, ...(detail === undefined ? {} : { detail }) }
  })
  const list = vscode.window.createQuickPick<ChoiceItem>()
  list.placeholder = question.prompt
  list.matchOnDescription = example === undefined
  list.matchOnDetail = true
  list.canSelectMany = isMultiple
  list.items = items
  if (isMultiple) list.selectedItems = items.filter(({ picked }) => picked)
  else if (items.some(({ value }) => value === earlier))
    list.activeItems = items.filter(({ value }) => value === earlier)
  else if (earlier && example !== undefined)
    list.items = [{ value: earlier, label: earlier, description: 'Use this value' }, ...items]
  if (example !== undefined)
    list.onDidChangeValue(text => {
      const value = text.trim()
      const isListed = value === '' || items.some(item => item.value === value)
      list.items = isListed ? items : [{ value, label: value, description: 'Use this value' }, ...items]
    })
  list.onDidAccept(() => {
    // Enter with nothing ticked means the highlighted row, and never an empty selection.
    const selected = list.selectedItems.length > 0 ? list.selectedItems : list.activeItems
    if (selected.length > 0) submit(selected.map(({ value }) => value).join(','))
  })
  return list
}
