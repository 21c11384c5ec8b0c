/** Groups the lines of a plan's step into checklist items. This file does not use the DOM. */
import type { PlanPage } from '../../server/src/lsp/custom-requests.ts'

type PlanLine = PlanPage['steps'][number]['lines'][number]

export interface DiffLine {
  readonly kind: 'removed' | 'added' | 'context'
  readonly text: string
}

export interface ChecklistItem {
  readonly label: PlanLine['label']
  /** Only a `task` has a checkbox. */
  readonly status: 'task' | 'fails' | 'holds' | 'uncertain' | 'note'
  readonly text: string
  readonly commands: string[]
  readonly diff: DiffLine[]
}

/** Lists the items of a step. Failures come first, and the other items keep the order in which to carry them out. */
export function buildChecklist(lines: readonly PlanLine[]): readonly ChecklistItem[] {
  const items: ChecklistItem[] = []
  for (const line of lines) {
    const { label, kind, text } = line
    if (label === 'CQL') items.push({ label: 'Run', status: 'task', text: 'In cqlsh:', commands: [text], diff: [] })
    else if (kind === 'command') items.at(-1)!.commands.push(text)
    else if (kind === 'change') items.at(-1)!.diff.push(...toDiffLines(text, items.at(-1)!.text.startsWith('Create ')))
    else items.push({ label, status: getStatus(line), text, commands: [], diff: [] })
  }
  return items.sort((a, b) => Number(b.status === 'fails') - Number(a.status === 'fails'))
}

function getStatus({ label, kind }: PlanLine): ChecklistItem['status'] {
  if (kind === 'fails' || kind === 'holds') return kind
  if (label === 'After') return kind === 'to check' ? 'uncertain' : 'note'
  return label === 'Undo' || label === 'Risk' ? 'note' : 'task'
}

/** Converts a line of a diff, a change of the form `key: old → new`, or a line of a new file. */
function toDiffLines(text: string, isNewFile: boolean): readonly DiffLine[] {
  if (text.startsWith('- ') || text.startsWith('+ '))
    return [{ kind: text.startsWith('-') ? 'removed' : 'added', text }]
  const [colon, arrow] = [text.indexOf(': '), text.indexOf(' → ')]
  if (colon < 0 || arrow < colon) return [isNewFile ? { kind: 'added', text: `+ ${text}` } : { kind: 'context', text }]
  const [key, from, to] = [text.slice(0, colon), text.slice(colon + 2, arrow), text.slice(arrow + 3)]
  return [
    ...(from === '(not set)' ? [] : [{ kind: 'removed', text: `- ${key}: ${from}` } as const]),
    ...(to === '(remove)' ? [] : [{ kind: 'added', text: `+ ${key}: ${to}` } as const]),
  ]
}
