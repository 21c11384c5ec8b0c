/** Lists the statements of a CQL file that may be queries, each with the USE and the levels that apply to it. */
import { memoize } from '../../cache/memoize.ts'
import type { CqlRange } from './query-tree.ts'
import type { CqlStatement, ParsedCql } from './syntax-tree.ts'

/** What the earlier statements of a script have set. */
export interface ScriptSession {
  readonly keyspace?: string | undefined
  readonly level?: string
  readonly serialLevel?: string
  /** The end of the last statement that may change the schema. */
  readonly offset: number
}

export interface QueryRange extends CqlRange {
  readonly session: ScriptSession
}

/** A broken statement may be a query with a misspelled verb. */
const mayBeQuery = ({ kind, span }: CqlStatement) =>
  kind === 'broken' || (kind === 'other' && span.file.text[span.start]!.toLowerCase() === 'b')

export const mayHaveQueries = ({ dataExtents, statements }: ParsedCql): boolean =>
  dataExtents.length > 0 || statements.some(mayBeQuery)

export const listQueryRanges: (script: ParsedCql) => readonly QueryRange[] = memoize(({ statements, dataExtents }) => {
  const ranges: QueryRange[] = []
  let session: ScriptSession = { offset: 0 }
  let next = 0
  const addDataBefore = (offset: number) => {
    for (; next < dataExtents.length && dataExtents[next + 1]! < offset; next += 3)
      ranges.push({ start: dataExtents[next + 1]!, end: dataExtents[next + 2]!, session })
  }
  for (const statement of statements) {
    const { start, end } = statement.span
    addDataBefore(start)
    if (mayBeQuery(statement)) ranges.push({ start, end, session })
    else session = { ...session, ...readSessionChange(statement) }
  }
  addDataBefore(Number.POSITIVE_INFINITY)
  return ranges
})

function readSessionChange(statement: CqlStatement): Partial<ScriptSession> {
  if (statement.kind === 'use') return { keyspace: statement.name?.placeholder ? undefined : statement.name?.text }
  if (statement.kind !== 'cqlsh') return { offset: statement.span.end }
  if (!statement.level) return {}
  return statement.command === 'consistency' ? { level: statement.level.value } : { serialLevel: statement.level.value }
}
