/** Lists the statements that are not analyzed, because they are hidden or their keyspace is unknown. */

import { memoize } from '../../cache/memoize.ts'
import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Aspect, NotAnalyzed } from '../../source/not-analyzed.ts'
import { notAnalyzedAt } from '../../source/not-analyzed.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { findDriverUse } from '../../syntax/source-code/driver-use.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { isApplicationFile, type PurposeLookup } from '../joins/file-purpose.ts'
import { getKeyspaceSchema } from './keyspace-schema.ts'
import type { ScriptedOperation } from './scripted-operations.ts'
import { getOperationKeyspace } from './scripted-operations.ts'

/** The text decides, because a keyword may be misspelled, and a statement without `;` includes the next one. */
export function listStatementAspects(span: Span): readonly Aspect[] {
  const text = getSpanText(span)
  if (/\b(?:keyspace|schema|replication)\b/i.test(text)) return ['replication', 'settings']
  if (/\b(?:create|alter)\s{1,99}(?:role|user)\b/i.test(text)) return ['authentication']
  // A view adds to what the writes of clients need.
  return /\bmaterialized\b/i.test(text) ? ['clients', 'settings'] : ['settings']
}

export function describeHiddenStatement(span: Span): NotAnalyzed {
  const reason =
    'The statement was not read, because no semicolon ends the text before it. Remove that text, or add the semicolon.'
  return notAnalyzedAt(span, reason, listStatementAspects(span))
}

/**
 * Lists what needs the replication or the repairs of a keyspace, in scripts that leave the keyspace to someone else. A
 * statement that names an unknown keyspace concerns none of the known ones.
 */
export function listUnplacedStatements(clusters: readonly Cluster[]): readonly NotAnalyzed[] {
  const unplaced = clusters.flatMap(({ unplacedContents = [] }) => unplacedContents)
  if (unplaced.length === 0) return []
  const placed = new Set(clusters.flatMap(({ keyspaces }) => keyspaces).flatMap(({ operations }) => operations))
  const isOpen = (operation: ScriptedOperation) =>
    !placed.has(operation) && (operation.isPlaced || getOperationKeyspace(operation) === undefined)
  return unplaced.flatMap(contents => {
    const { tables } = getKeyspaceSchema(contents)
    const graces = new Map(contents.tables.map(({ name, gcGraceSeconds }) => [name.value, gcGraceSeconds]))
    return contents.operations.filter(isOpen).flatMap(operation => {
      const { name, span, keyspace, isPlaced } = operation
      const advice =
        keyspace === undefined
          ? 'Name its folder after the keyspace.'
          : isPlaced && 'No script creates the one that is selected.'
      const describe = (subject: string, effect: string) =>
        joinSentences(`The keyspace of this ${subject} is unknown, so ${effect} not checked.`, advice)
      const table = tables.get(name.value)
      if (table?.isView && table.creation === operation)
        return notAnalyzedAt(span, describe('view', 'the nodes that its writes need are'), ['clients', 'settings'])
      const grace = graces.get(name.value)
      if (grace?.kind !== 'known' || grace.value >= defaultGcGraceSeconds || grace.span?.file !== span.file) return []
      const isSetHere = grace.span.start > span.start && grace.span.start < span.end
      return isSetHere
        ? notAnalyzedAt(grace.span, describe('table', 'its short gc_grace_seconds is'), ['settings'])
        : []
    })
  })
}

/** Tables in source code are not simulated, but a view there would change a verdict. */
export const listViewsInCode = (file: SourceFile, getPurpose: PurposeLookup): readonly NotAnalyzed[] =>
  listViews(file).filter(() => isApplicationFile(file, getPurpose))

const listViews = memoize((file: SourceFile): readonly NotAnalyzed[] => {
  const offset = findDriverUse(file) ? file.text.search(/["'`]\s{0,99}create\s{1,99}materialized\s{1,99}view\s/i) : -1
  if (offset < 0) return []
  const reason = 'It creates a materialized view, which Foretell simulates only from a CQL script.'
  return [notAnalyzedAt(createSpan(file, offset, offset), reason, ['clients'])]
})
