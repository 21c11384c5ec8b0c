/** The statements of a script in one list, each with what is needed to resolve its names. */

import { memoize } from '../../../cache/memoize.ts'
import { countLeading } from '../../../collections/lists.ts'
import { listScriptedOperations, type ScriptedOperation } from '../../../model/keyspace/scripted-operations.ts'
import type { Span } from '../../../source/span.ts'
import { createSpan } from '../../../source/span.ts'
import { listQueryRanges } from '../../../syntax/cql/query-ranges.ts'
import type { CqlStatement, ParsedCql } from '../../../syntax/cql/syntax-tree.ts'

export interface ScriptStatement {
  readonly span: Span
  /** Undefined for a query. */
  readonly parsed: CqlStatement | undefined
  readonly operation: ScriptedOperation | undefined
  /** The keyspace of the last USE. */
  readonly keyspace: string | undefined
  /** Its names mean what they do in the schema at this offset. */
  readonly schemaOffset: number
}

/** Returns the statements in source order. */
export const listScriptStatements = memoize((script: ParsedCql): readonly ScriptStatement[] => {
  const operations = new Map(listScriptedOperations(script).map(operation => [operation.span.start, operation]))
  const statements = listQueryRanges(script).map(
    ({ start, end, session }): ScriptStatement => ({
      span: createSpan(script.file, start, end),
      parsed: undefined,
      operation: operations.get(start),
      keyspace: session.keyspace,
      schemaOffset: session.offset,
    }),
  )

  // A batch is among both the queries and the parsed statements.
  const queryStarts = new Set(statements.map(({ span }) => span.start))
  let keyspace: string | undefined
  for (const parsed of script.statements.filter(({ span }) => !queryStarts.has(span.start))) {
    if (parsed.kind === 'use') keyspace = parsed.name?.placeholder ? undefined : parsed.name?.text
    const { span } = parsed
    const operation = operations.get(span.start)
    const schemaOffset = operation?.verb === 'drop' ? span.start : span.end
    statements.push({ span, parsed, operation, keyspace, schemaOffset })
  }

  return statements.sort((a, b) => a.span.start - b.span.start)
})

/** Finds the last statement that starts at an offset or before it. */
export function findScriptStatement(script: ParsedCql, offset: number): ScriptStatement | undefined {
  const statements = listScriptStatements(script)
  return statements[countLeading(statements, ({ span }) => span.start <= offset) - 1]
}
