/** Checks the statement that an error quotes against the schema, as `check` would in a script of its own. */
import type { FindingOccurrence } from '../../findings/finding.ts'
import type { ErrorReading } from '../../help/errors/recognize-error.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

const statementPath = '<statement>.cql'

export function checkQuotedStatement(snapshot: Snapshot, error: ErrorReading): readonly FindingOccurrence[] {
  const { statement, keyspace } = error.facts
  // A statement that has timed out was accepted, and a log prints its values in a form that is not CQL.
  if (!statement || (error.kind !== 'query' && error.kind !== 'unknown' && error.source === 'table')) return []
  const use = keyspace !== undefined && /^\w+$/.test(keyspace) ? `USE "${keyspace}";\n` : ''
  // The Python driver fills in its own markers.
  const text = `${use}${statement.text.replace(/%(?:\(\w{1,80}\))?s/g, '?')};\n`
  const causeRules = error.causes.flatMap(({ rules }) => rules)
  // The end of the statement is a guess, so a syntax error counts only if the node has reported one.
  return snapshot
    .withTexts(new Map([[statementPath, text]]))
    .getFileFindings(statementPath)
    .filter(({ query, rule }) => query !== undefined || causeRules.includes(rule))
}
