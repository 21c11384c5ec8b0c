/** Groups the lines of a plan's step into checklist items. This file does not use the DOM. */
import type { PlanPage } from '../../server/src/lsp/plan-requests.ts'

type PlanLine = PlanPage['steps'][number]['lines'][number]

export interface ChecklistItem {
  readonly label: PlanLine['label']
  /** Only a `task` has a checkbox. */
  readonly status: 'task' | 'fails' | 'holds' | 'uncertain' | 'note'
  readonly text: string
  readonly commands: string[]
  readonly diff: NonNullable<PlanLine['diff']>[number][]
}

/** Lists the items of a step, in the order in which to carry them out. */
export function buildChecklist(lines: readonly PlanLine[]): readonly ChecklistItem[] {
  const items: ChecklistItem[] = []
  for (const [index, line] of lines.entries()) {
    const { label, kind, text, diff = [{ kind: 'context', text }] } = line
    if (label === 'CQL' && lines[index - 1]?.label !== 'CQL')
      items.push({ label: 'Run', status: 'task', text: 'In cqlsh:', commands: [], diff: [] })
    if (kind === 'command') items.at(-1)!.commands.push(text)
    else if (kind === 'change') items.at(-1)!.diff.push(...diff)
    else items.push({ label, status: getStatus(line), text, commands: [], diff: [] })
  }
  return items
}

function getStatus({ label, kind }: PlanLine): ChecklistItem['status'] {
  if (kind === 'fails' || kind === 'holds') return kind
  if (label === 'After') return kind === 'to check' ? 'uncertain' : 'note'
  return label === 'Undo' || label === 'Retry' || label === 'Risk' ? 'note' : 'task'
}
