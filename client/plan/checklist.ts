/** Groups the lines of a plan's step into checklist items. This file does not use the DOM. */

import { computeChecksum } from '../../server/src/core/strings/checksum.ts'
import type { PlanView, StepView } from '../../server/src/lsp/protocol/plan-requests.ts'

type PlanLine = StepView['lines'][number]

export interface ChecklistItem extends Pick<PlanLine, 'topic' | 'key'> {
  /** Stays the same as long as the step asks for the same thing, so a tick never moves to another item. */
  readonly id: string
  readonly label: PlanLine['label']
  /** Only a `task` has a checkbox. */
  readonly status: 'task' | 'fails' | 'holds' | 'uncertain' | 'note'
  /** The checks before a step are one item, with a text for each. So are the lines of a restart. */
  readonly texts: string[]
  readonly commands: string[]
  readonly diff: NonNullable<PlanLine['diff']>[number][]
}

/** Lists the items of a step, in the order in which to carry them out. Its undo comes last. */
export function buildChecklist({ key, lines }: Pick<StepView, 'key' | 'lines'>): readonly ChecklistItem[] {
  const items: Omit<ChecklistItem, 'id'>[] = []
  for (const [index, line] of lines.entries()) {
    const { label, kind, text, diff = [{ kind: 'context', text }], ...identity } = line
    if (label === 'CQL' && lines[index - 1]?.label !== 'CQL')
      items.push({ label: 'Run', status: 'task', texts: ['In cqlsh:'], commands: [], diff: [] })

    const [last, status] = [items.at(-1), getStatus(line)]
    if (kind === 'command') last!.commands.push(text)
    else if (kind === 'change') last!.diff.push(...diff)
    else if (last?.label === label && last.status === status && isOpenEnded(last)) last.texts.push(text)
    else items.push({ ...identity, label, status, texts: [text], commands: [], diff: [] })
  }

  const counts = new Map<number, number>()
  return items.map((item, index) => {
    // A check has the same words for any nodes, so its tick also rests on the work that it checks.
    const work = items.slice(0, index).filter(({ label }) => label === 'Run' || label === 'Restart')
    const basis = item.label === 'Verify' ? [...work, item] : [item]
    const words = basis.flatMap(({ label, texts, commands }) => [label, ...texts, ...commands])
    const sum = computeChecksum(item.key ?? [key, ...words].join('\n'))
    counts.set(sum, (counts.get(sum) ?? 0) + 1)
    return { ...item, id: `item-${sum}-${counts.get(sum)}` }
  })
}

/** The lines of a restart, such as its nodes and how to stop them, are one piece of work up to its command. */
const isOpenEnded = ({ label, commands }: Omit<ChecklistItem, 'id'>): boolean =>
  label === 'Before' || label === 'After' || (label === 'Restart' && commands.length === 0)

function getStatus({ label, kind }: PlanLine): ChecklistItem['status'] {
  if (kind === 'fails' || kind === 'holds') return kind
  if (label === 'After') return kind === 'to check' ? 'uncertain' : 'note'
  return label === 'Undo' || label === 'Retry' || label === 'Risk' ? 'note' : 'task'
}

export const listTasks = (step: StepView): readonly ChecklistItem[] =>
  buildChecklist(step).filter(({ status }) => status === 'task')

export const findTask = ({ steps }: PlanView, isMeant: (item: ChecklistItem) => boolean): ChecklistItem | undefined =>
  steps.flatMap(listTasks).find(isMeant)

/** Returns the index of the first step that has an item without a tick, or -1. */
export const findOpenStep = ({ steps }: PlanView, ticked: readonly string[]): number =>
  steps.findIndex(step => listTasks(step).some(({ id }) => !ticked.includes(id)))
