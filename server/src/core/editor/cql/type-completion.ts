/** Completion for the type of a column or a field. */

import { hasCqlConstruct } from '../../catalog/cql-grammar-changes.ts'
import { formatCqlIdentifier, getCqlKeywords } from '../../catalog/cql-keywords.ts'
import { unique } from '../../collections/lists.ts'
import { mayBeIn, type ScriptedOperation } from '../../model/keyspace/scripted-operations.ts'
import { isMultiCell } from '../../syntax/cql/column-type.ts'
import { isCqlSymbol } from '../../syntax/cql/cursor.ts'
import { parseColumnDefinitions } from '../../syntax/cql/definitions.ts'
import { listHistories } from './name-completion.ts'
import { findNameAt, findQualifier, type StatementContext, type Suggestion } from './suggestion.ts'

const usualTypes = ['text', 'int', 'uuid', 'timestamp', 'bigint', 'boolean']
const collectionTypes = ['list', 'set', 'map']

export function suggestTypes(context: StatementContext): readonly Suggestion[] {
  const { series } = context
  const enclosing = listEnclosingTypes(context)
  const userTypes = suggestUserTypes(context, enclosing)
  if (findQualifier(context) !== undefined) return userTypes

  // A native type cannot be frozen, and a counter is always a whole column.
  const isFrozen = enclosing.at(-1) === 'frozen'
  const isColumn = enclosing.length === 0 && context.trace.objectKind === 'table'
  const nativeTypes = [...getCqlKeywords(series)].flatMap(([word, wordClass]) =>
    wordClass === 'native-type' && (isColumn || word !== 'counter') ? word : [],
  )
  const plain = (isFrozen ? [] : unique([...usualTypes, ...nativeTypes])).map(
    (label): Suggestion => ({ label, kind: 'value', detail: 'type', insertText: label }),
  )

  const wrappers = isFrozen ? [] : ['frozen', ...(hasCqlConstruct('vector-type', series) ? ['vector'] : [])]
  const parameterized = [...collectionTypes, 'tuple', ...wrappers].map((label): Suggestion => {
    const type = label === 'vector' ? 'vector<${1:float}, $2>' : `${label}<$1>`
    const text = collectionTypes.includes(label) && needsFreezing(enclosing) ? `frozen<${type}>` : type
    return { label, kind: 'value', detail: 'parameterized type', insertText: `${text}$0`, snippet: true }
  })

  const ordered = [
    ...plain.slice(0, usualTypes.length),
    ...userTypes,
    ...plain.slice(usualTypes.length),
    ...parameterized,
  ]
  return ordered.map((type, rank) => ({ ...type, rank }))
}

/** Lists `map` and `frozen` for `map<int, frozen<`. */
function listEnclosingTypes({ tokens, trace }: StatementContext): readonly string[] {
  const open: string[] = []
  for (const [index, token] of tokens.entries()) {
    if (isCqlSymbol(token, '<') && trace.slots.get(index - 1) === 'type') open.push(tokens[index - 1]!.text)
    else if (isCqlSymbol(token, '>')) open.pop()
  }
  return open
}

/** A collection can hold another one or a user-defined type only if that is frozen, as everything in a tuple is. */
const needsFreezing = (enclosing: readonly string[]): boolean =>
  enclosing.length > 0 && enclosing.every(name => collectionTypes.includes(name))

/** A statement can use only the types of its own keyspace. */
function suggestUserTypes(context: StatementContext, enclosing: readonly string[]): readonly Suggestion[] {
  const qualifier = findQualifier(context)
  const keyspace = qualifier ?? findNameAt(context, 'new-name', 'table', 'user-type').keyspace
  const histories = listHistories(context, 'type').filter(([first]) => mayBeIn(first!, keyspace))

  // A field is always frozen, and so is a column whose type has a collection that is not.
  const isField = context.trace.objectKind === 'type'
  const hasCollection = (history: readonly ScriptedOperation[]) =>
    history.some(operation => parseColumnDefinitions(operation)?.some(({ type }) => isMultiCell(type)))
  const types = histories.map((history): Suggestion => {
    const label = formatCqlIdentifier(history[0]!.name.value)
    const freezes = enclosing.length === 0 ? isField || hasCollection(history) : needsFreezing(enclosing)
    const insertText = freezes && qualifier === undefined ? `frozen<${label}>` : label
    return { label, kind: 'value', detail: 'user-defined type', insertText }
  })
  return [...new Map(types.map(type => [type.label, type])).values()]
}
