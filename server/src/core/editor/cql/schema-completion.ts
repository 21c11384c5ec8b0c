/**
 * Completion in statements about the schema and about roles. The grammar reads the statement up to the cursor, and
 * tells which keywords may follow, and what a name or a value would stand for there.
 */

import { hasCqlConstruct } from '../../catalog/cql-grammar-changes.ts'
import { getSpanText } from '../../source/span.ts'
import { isCqlSymbol } from '../../syntax/cql/cursor.ts'
import type { CqlSlot } from '../../validation/cql/grammar/parser-primitives.ts'
import {
  suggestAnyColumns,
  suggestDroppedColumns,
  suggestIndexTargets,
  suggestKeyColumns,
  suggestOrderedColumns,
  suggestRenamedColumns,
} from './column-completion.ts'
import { findMapLiteralContext } from './cursor-context.ts'
import {
  suggestFields,
  suggestKeyspaces,
  suggestObjects,
  suggestQualifiers,
  suggestRoles,
  suggestTables,
} from './name-completion.ts'
import {
  suggestDatacenters,
  suggestIndexClasses,
  suggestInMap,
  suggestOptions,
  suggestOptionValues,
} from './option-completion.ts'
import { findQualifier, type StatementContext, type Suggestion, suggestKeywords, suggestValues } from './suggestion.ts'
import { suggestTypes } from './type-completion.ts'

type Suggester = (context: StatementContext) => readonly Suggestion[]

/** These names may follow `keyspace.`. */
const qualifiedSuggesters: { readonly [Slot in CqlSlot]?: Suggester } = {
  table: context => suggestTables(context.snapshot, findQualifier(context), context.keyspace, 'table'),
  view: context => suggestTables(context.snapshot, findQualifier(context), context.keyspace, 'view'),
  'user-type': context => suggestObjects(context, 'type'),
  index: context => suggestObjects(context, 'index'),
  type: suggestTypes,
}

/** These may stand in a string. */
const stringSuggesters: { readonly [Slot in CqlSlot]?: Suggester } = {
  'option-value': suggestOptionValues,
  'index-class': suggestIndexClasses,
  datacenter: suggestDatacenters,
}

const suggesters: { readonly [Slot in CqlSlot]?: Suggester } = {
  ...qualifiedSuggesters,
  ...stringSuggesters,
  keyspace: suggestKeyspaces,
  'new-name': suggestQualifiers,
  role: suggestRoles,
  field: suggestFields,
  column: suggestAnyColumns,
  'added-column': suggestNewColumn,
  'key-column': suggestKeyColumns,
  'ordered-column': suggestOrderedColumns,
  'dropped-column': suggestDroppedColumns,
  'renamed-column': suggestRenamedColumns,
  'indexed-column': suggestIndexTargets,
  option: suggestOptions,
  boolean: () => suggestValues(['true', 'false']),
}

export function suggestInStatement(context: StatementContext): readonly Suggestion[] {
  const { tokens, trace, word, inString } = context
  const map = findMapLiteralContext(tokens)
  if (map) return suggestInMap(context, map)

  // A slot is what the grammar expects at a token. After `shop.`, the qualified name began two tokens earlier.
  if (findQualifier(context) !== undefined) {
    const slot = trace.slots.get(tokens.length - 2)
    return (slot && qualifiedSuggesters[slot]?.(context)) ?? []
  }

  const slot = trace.slots.get(tokens.length)
  if (!slot) return inString ? [] : suggestPhrases(context)
  if (word.file.text[word.start - 1] === '"') return suggestQuotedNames(suggesters[slot]?.(context) ?? [])
  if (inString) return stringSuggesters[slot]?.(context) ?? []

  // A list that opens by itself would be in the way of a new name, and would take the Enter key.
  const typed = getSpanText(word).toUpperCase()
  const isNewName = slot === 'new-name' || slot === 'added-column'
  if (isNewName && typed === '' && (context.isTriggered || word.file.text[word.start - 1] === ',')) return []

  // Editors match loosely, so they would take the name `notes` for IF NOT EXISTS.
  // An index needs no name, so ON may stand in place of a new one. It waits for its first letter.
  const phrases = suggestPhrases(context).filter(
    ({ label }) => label.startsWith(typed) && !(isNewName && typed === '' && label === 'ON'),
  )
  return [...phrases, ...(suggesters[slot]?.(context) ?? [])]
}

const suggestQuotedNames = (names: readonly Suggestion[]): readonly Suggestion[] =>
  names.flatMap(name =>
    name.label[0] === '"' && name.label.at(-1) === '"' ? { ...name, insertText: name.label.slice(1, -1) } : [],
  )

/** Keywords come before any names. */
const firstPhraseRank = -100

function suggestPhrases(context: StatementContext): readonly Suggestion[] {
  const { tokens, trace } = context
  const phrases = [...trace.nextPhrases]
    .filter(phrase => isWorthOffering(phrase, context))
    .sort((a, b) => Number(b === 'primary key') - Number(a === 'primary key'))
  const hasKeyList = isCqlSymbol(tokens.at(-1), ',') || trace.objectKind === 'view'

  return suggestKeywords(phrases.map(phrase => phrase.toUpperCase())).map((keyword, index) => {
    const { label } = keyword
    const rank = firstPhraseRank + index
    const hasList = label === 'CLUSTERING ORDER BY' || (label === 'PRIMARY KEY' && hasKeyList)
    return hasList ? { label, kind: 'snippet', insertText: `${label} ($1)`, snippet: true, rank } : { ...keyword, rank }
  })
}

/** Old spellings, and what only the output of DESCRIBE needs. */
const obsoletePhrases: ReadonlySet<string> = new Set(['columnfamily', 'schema', 'compact storage'])

/** The grammar allows some phrases that a node then rejects, or that nobody should write today. */
function isWorthOffering(phrase: string, { tokens, trace, series }: StatementContext): boolean {
  const hasKeyword = (word: string) => [...trace.keywords].some(index => tokens[index]!.text === word)
  const isInTable = trace.objectKind === 'table'
  switch (phrase) {
    case 'primary key':
      return !hasKeyword('primary') && !isCqlSymbol(tokens.at(-1), '(')
    case 'clustering order by':
      return !hasKeyword('clustering')
    // No version can change the type of a column, so only masks and constraints are left to alter.
    case 'alter':
      return !isInTable || hasCqlConstruct('masked-column', series)
    // In a table, USING only gives the time at which a column was dropped.
    case 'type':
    case 'using':
      return !isInTable
    default:
      return !obsoletePhrases.has(phrase)
  }
}

function suggestNewColumn({ word }: StatementContext): readonly Suggestion[] {
  if (word.end > word.start) return []
  const insertText = '${1:name} ${2:text}'
  return [
    {
      label: 'name type',
      kind: 'snippet',
      detail: 'a new column',
      insertText,
      snippet: true,
      rank: firstPhraseRank - 1,
    },
  ]
}
