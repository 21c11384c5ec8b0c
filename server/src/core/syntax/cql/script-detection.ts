/**
 * Detects whether a `.sql` or `.txt` file is a CQL script.
 *
 * The test is stricter than for `.cql` files, because most of these files contain another SQL dialect or prose. At
 * least one statement must be possible only in CQL, and everything must look like a statement.
 */
import { computeLanguageSigns } from './detection.ts'
import { hasCqlTableOption } from './schema-candidates.ts'
import { type CqlStatementRange, splitCqlStatements } from './statement-splitter.ts'

const statementStartPatterns: readonly RegExp[] = [
  /^(?:create|alter)\s+keyspace\s+(?:if\s+(?:not\s+)?exists\s+)?(?:\{\{[^{}]{1,99}\}\}|\S{1,99})\s+(?:with|replication)\b/i,
  /^create\s+(?:table|columnfamily|type)\s+(?:if\s+not\s+exists\s+)?[^\s(]{1,200}\s*\(/i,
  /^alter\s+(?:table|columnfamily|type)\s+(?:if\s+exists\s+)?\S{1,200}\s+(?:with|add|drop|rename|alter)\b/i,
  /^(?:create|alter|drop)\s+(?:custom\s+|or\s+replace\s+)?(?:index|materialized|role|user|function|aggregate|trigger)\b/i,
  /^drop\s+(?:keyspace|table|columnfamily|type)\s+(?:if\s+exists\s+)?[^\s;]{1,200}\s*(?:;|$)/i,
  /^use\s+[^\s;]{1,99}\s*(?:;|$)/i,
  /^(?:grant|revoke|list|desc|describe|begin\s+(?:unlogged\s+|counter\s+)?batch)\b/i,
]

/**
 * Matches signs of prose inside a statement: a heading, a prompt, or another statement (which can also mean a missing
 * semicolon).
 */
const proseLinePattern = /^[ \t]*(?:#|cqlsh\b|```|(?:create|alter)[ \t]+(?:keyspace|table)\b)/im

export function isCqlScript(text: string): boolean {
  const { statements, dataExtents } = splitCqlStatements(text)
  const isProvenCql = statements.some(range => provesCql(text, range))
  if (!isProvenCql || !statements.every(range => looksLikeStatement(text, range))) return false
  // Prose that starts with "Update" or "Select" is split off as a data statement and hides the statement that follows
  // it.
  for (let i = 0; i < dataExtents.length; i += 3)
    if (/^[ \t]*create[ \t]+keyspace\b/im.test(text.slice(dataExtents[i + 1], dataExtents[i + 2]))) return false
  return computeLanguageSigns(text).sqlSigns === 0
}

function provesCql(text: string, { kind, start, end }: CqlStatementRange): boolean {
  const statement = text.slice(start, end)
  if (kind === 'create-table' || kind === 'alter-table') return hasCqlTableOption(statement)
  const isKeyspaceDefinition = kind === 'create-keyspace' || kind === 'alter-keyspace'
  return isKeyspaceDefinition && /\b(?:replication|durable_writes)\b/i.test(statement)
}

function looksLikeStatement(text: string, { kind, from, start, end }: CqlStatementRange): boolean {
  if (/^[ \t]*#/m.test(text.slice(from, start))) return false
  if (kind === 'cqlsh') return true
  const statement = text.slice(start, end)
  const prefix = statement.slice(0, 400)
  return statementStartPatterns.some(pattern => pattern.test(prefix)) && !proseLinePattern.test(statement.slice(1))
}
