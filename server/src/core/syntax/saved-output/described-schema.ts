/**
 * Parser for the output of cqlsh's DESCRIBE. It is a record, not a script: `DESCRIBE FULL SCHEMA` prints statements for
 * the system keyspaces that Cassandra would reject.
 */
import { createSpan, type Span } from '../../source/span.ts'
import { isInternalKeyspace } from '../cql/schema-dump.ts'
import { type LineReader, sliceText, type Text } from './line-reader.ts'
import type { ClusterOutput, KeyspaceRecord } from './saved-output.ts'
import { parseReplication, unquote } from './values.ts'

const keyspacePattern =
  /^CREATE KEYSPACE ("?\w{1,222}"?) WITH replication = (\{[^{}]+\}) {1,2}AND durable_writes = (true|false)\b/
const statementStartPattern =
  /^(?:CREATE (?:TABLE|TYPE|INDEX|CUSTOM INDEX|MATERIALIZED VIEW|FUNCTION|AGGREGATE|TRIGGER)|ALTER TABLE) /

export interface DescribedSchema {
  readonly output: ClusterOutput
  /** The statements of the users' keyspaces. Empty if their lines have a prefix. */
  readonly statements: readonly Span[]
}

export function readDescribedSchema(reader: LineReader): DescribedSchema | undefined {
  const keyspaces: KeyspaceRecord[] = []
  const statements: Span[] = []
  let isIncomplete = false
  for (let line = reader.line; line; line = reader.skipBlankLines()) {
    const keyspace = parseKeyspace(reader, line)
    if (keyspace) keyspaces.push(keyspace)
    const current = keyspaces.at(-1)
    // Virtual tables are printed in comments.
    const isComment = line.text.startsWith('/*')
    if (!current || (!keyspace && !isComment && !statementStartPattern.test(line.text))) break
    if (!readThrough(reader, isComment ? '*/' : ';')) {
      isIncomplete = true
      reader.skip(line, 'The output of DESCRIBE is cut off, so it may lack keyspaces and tables.')
    } else if (!isComment && !isInternalKeyspace(current.name.value))
      statements.push(createSpan(reader.file, line.start, reader.end))
  }
  if (keyspaces.length === 0) return undefined
  const mayBeIncomplete = !keyspaces.some(({ name }) => name.value === 'system_traces')
  const span = reader.getSpan()
  return {
    output: { kind: 'keyspaces', span, isIncomplete, mayBeIncomplete, hasOpenEnd: true, nodes: [], keyspaces },
    statements: reader.hasPrefix() ? [] : statements,
  }
}

/** Consumes the lines of a statement or comment. Returns false if it has no end. */
function readThrough(reader: LineReader, ending: string): boolean {
  let isInFunctionBody = false
  while (reader.line) {
    const { text } = reader.line
    if (text.split('$$').length % 2 === 0) isInFunctionBody = !isInFunctionBody
    reader.advance()
    if (!isInFunctionBody && text.endsWith(ending)) return true
    if (ending === ';' && !isInFunctionBody && reader.line?.text === '') return false
  }
  return false
}

function parseKeyspace(reader: LineReader, line: Text): KeyspaceRecord | undefined {
  const [, name, map, durableWrites] = keyspacePattern.exec(line.text) ?? []
  if (!name || !map) return undefined
  const mapStart = line.text.indexOf('{')
  const replication = parseReplication(reader, sliceText(line, mapStart, mapStart + map.length))
  const nameStart = 'CREATE KEYSPACE '.length
  return (
    replication && {
      span: reader.toSpan(line),
      name: reader.locate(unquote(sliceText(line, nameStart, nameStart + name.length))),
      ...replication,
      durableWrites: durableWrites === 'true',
    }
  )
}
