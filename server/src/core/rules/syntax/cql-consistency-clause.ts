import { joinSentences } from '../../format/message-template.ts'
import { createSpan } from '../../source/span.ts'
import { findConsistencyClauses, mayContainConsistencyClause } from '../../syntax/cql/consistency-clauses.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'syntax/cql-consistency-clause',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  affects: 'nothing',
  traits: ['rejected-at-once'],
  title: 'consistency clause in a CQL statement',
  description: 'Reports a CQL statement that sets a consistency level in a clause such as `USING CONSISTENCY`.',
  rationale: joinSentences(
    'Cassandra rejects the whole statement, because CQL 3 has no consistency clause.',
    'USING accepts only TIMESTAMP and TTL.',
  ),
  remedy: joinSentences(
    'Remove the clause from the statement, and set the consistency level in the driver.',
    'In cqlsh, use a command such as `CONSISTENCY QUORUM` on its own line.',
  ),
  errorMessages: ["no viable alternative at input 'CONSISTENCY'"],
  sources: ['Measured with the CQL parsers of Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2'],
  invalid: `
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
INSERT INTO shop.carts (id) VALUES (1) USING CONSISTENCY QUORUM;
--                                     ^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[syntax/cql-consistency-clause]: CONSISTENCY
`,
  valid: {
    replace: 'INSERT INTO shop.carts (id) VALUES (1) USING CONSISTENCY QUORUM;',
    with: 'CONSISTENCY QUORUM\nINSERT INTO shop.carts (id) VALUES (1) USING TTL 60;',
  },
  fixed: { replace: ' USING CONSISTENCY QUORUM', with: '' },
  *check({ parsed }) {
    if (parsed.kind !== 'cql') return
    const { file, statements, dataExtents } = parsed

    const extents: (readonly [number, number])[] = statements
      .filter(({ kind }) => kind !== 'cqlsh' && kind !== 'broken')
      .map(({ span }) => [span.start, span.end])
    for (let i = 0; i < dataExtents.length; i += 3) {
      const start = dataExtents[i + 1]!
      const end = dataExtents[i + 2]!
      if (!endsWithValues(file.text, start, end)) extents.push([start, end])
    }
    if (extents.length === 0 || !needsClauseSearch(file.text, extents)) return

    for (const [start, end] of extents.sort((a, b) => a[0] - b[0])) {
      for (const clause of findConsistencyClauses(file.text, start, end)) {
        const level = clause.level || 'the consistency level'
        yield {
          span: createSpan(file, clause.start, clause.end),
          headline: 'Cassandra will reject this statement because CQL has no consistency clause',
          help: `Remove the clause, and set ${level} in the driver, or with \`CONSISTENCY ${clause.level || 'LOCAL_QUORUM'}\` in cqlsh`,
          fixes: () => {
            let deleteStart = clause.start
            while (deleteStart > start && /\s/.test(file.text[deleteStart - 1]!)) deleteStart--
            return [
              {
                title: 'Remove the consistency clause',
                safe: false,
                edits: [{ span: createSpan(file, deleteStart, clause.end), newText: '' }],
              },
            ]
          },
        }
      }
    }
  },
})

/**
 * Checks for an INSERT that ends with its VALUES list, so that no clause can follow. Dumps consist of such statements.
 */
function endsWithValues(text: string, start: number, end: number): boolean {
  if ((text.charCodeAt(start) | 32) !== 105) return false
  let last = end - 1
  if (text.charCodeAt(last) === 59) last--
  while (last > start && text.charCodeAt(last) <= 32) last--
  return text.charCodeAt(last) === 41
}

/** With few statements, each is searched separately. With many, one scan of the whole text first rules out a clause. */
function needsClauseSearch(text: string, extents: readonly (readonly [number, number])[]): boolean {
  return extents.length < 1000 || mayContainConsistencyClause(text)
}
