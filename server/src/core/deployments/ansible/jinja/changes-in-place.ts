/** Calls that change a list or a dictionary where it lies: `{% set _ = seeds.append(host) %}`. */
import { memo } from '../../../cache/memo.ts'
import type { Expression } from './expression-tree.ts'
import { changesInPlace } from './methods.ts'

export interface ChangeInPlace {
  /** The variable that holds what is changed. */
  readonly name: string
  /** What is added at the end of the list that the variable is; missing for all other changes. */
  readonly added: Expression | undefined
}

/** Without recursion: hostile expressions are deep. */
export const changesIn = memo((expression: Expression): readonly ChangeInPlace[] => {
  const all = [expression]
  // What is found is looked through in its turn.
  for (const one of all) for (const part of partsOf(one)) all.push(part)
  return all.flatMap(one => changeOf(one) ?? [])
})

function changeOf(expression: Expression): ChangeInPlace | undefined {
  if (expression.kind !== 'call' || expression.of.kind !== 'attribute') return undefined
  const { of, name } = expression.of
  let holder = of
  while (holder.kind === 'attribute' || holder.kind === 'item') holder = holder.of
  if (!changesInPlace.has(name) || holder.kind !== 'name') return undefined
  const [first, ...others] = expression.arguments
  const isAppended = name === 'append' && of === holder && others.length === 0
  return { name: holder.name, added: isAppended ? first?.value : undefined }
}

function partsOf(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    case 'constant':
    case 'name':
      return []
    case 'list':
      return expression.items
    case 'dictionary':
      return expression.entries.flat()
    case 'call':
    case 'filter':
    case 'test':
      return [expression.of, ...expression.arguments.map(({ value }) => value)]
    case 'binary':
      return [expression.left, expression.right]
    case 'comparison':
      return [expression.first, ...expression.others.map(([, other]) => other)]
    case 'condition':
      return [expression.test, expression.then, ...(expression.otherwise ? [expression.otherwise] : [])]
    case 'item':
      return [expression.of, expression.key]
    default:
      return [expression.of]
  }
}
