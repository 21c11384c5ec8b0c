/** Checks the schema statements in a source file. The order in which a program runs them is unknown. */

import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { raisesSchemaError } from '../../catalog/cql-schema-errors.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { getSpanText } from '../../source/span.ts'
import { getTargetName } from '../../syntax/cql/definitions.ts'
import { getLanguageSigns } from '../../syntax/cql/detection.ts'
import {
  type CqlStatement,
  type CqlTableStatement,
  isTableStatement,
  type ParsedCql,
} from '../../syntax/cql/syntax-tree.ts'
import { type CodeStatement, findCodeStatements } from '../../syntax/source-code/driver-use.ts'
import type { CqlSyntaxError } from '../../validation/cql/grammar/parser-primitives.ts'
import { validateCqlSyntax } from '../../validation/cql/grammar/validate-syntax.ts'
import { isExpectedByProgram, type ReplayError, replaySchema } from '../../validation/cql/schema/replay-schema.ts'
import { type CqlTableError, validateTableStatement } from '../../validation/cql/validate-table.ts'
import type { FileSubject } from '../file-subject.ts'
import { findSchemaRecipient, hasProgramSchema, parseSchemaStatement } from '../keyspace/program-tables.ts'
import {
  getOperationKeyspace,
  listScriptedOperations,
  mayBeIn,
  removesSomething,
  type ScriptedOperation,
} from '../keyspace/scripted-operations.ts'
import { indexTableCatalog, type TableCatalog } from '../keyspace/table-catalog.ts'
import { classifySyntaxError } from './statement-gaps.ts'

/** The offsets of the errors are those of the text of `code`. */
export type SchemaRejection = { readonly code: CodeStatement; readonly statement: CqlStatement } & (
  | { readonly kind: 'syntax'; readonly error: CqlSyntaxError }
  | { readonly kind: 'table'; readonly error: CqlTableError; readonly statement: CqlTableStatement }
  | { readonly kind: 'schema'; readonly error: ReplayError }
)

/** "Create table failed (code 7)" is a message. */
const statementShapePattern =
  /primary\s{1,99}key|\s(?:text|varchar|int|bigint|uuid|timeuuid|timestamp|boolean)\s{0,99}[,)]|^alter\s{1,99}\w{1,20}\s{1,99}\S{1,200}\s{1,99}(?:add|drop|rename|with)\s/i

export function checkSchemaStatements({ parsed: { file }, version, tables }: FileSubject): readonly SchemaRejection[] {
  if (!tables || !hasProgramSchema(file)) return []
  return (findCodeStatements(file).schemaStatements ?? []).flatMap(code => {
    const recipient = findSchemaRecipient(code, tables.signs)
    const script = parseSchemaStatement(code)
    if (recipient === 'sql' || recipient === 'undecided' || getLanguageSigns(script.file).otherDatabase) return []
    return script.statements
      .filter(({ span }) =>
        /^(?:create|alter)\s{1,99}(?:table|columnfamily|type|index|custom|materialized)\s/i.test(getSpanText(span)),
      )
      .flatMap(statement => checkStatement({ code, statement }, script, version, tables))
  })
}

function checkStatement(
  subject: Pick<SchemaRejection, 'code' | 'statement'>,
  script: ParsedCql,
  { series, candidates }: CassandraVersion,
  catalog: TableCatalog,
): readonly SchemaRejection[] {
  const { code, statement } = subject

  const error = validateCqlSyntax(statement, series)
  if (error.accepted === false) {
    const isMistake =
      candidates.every(other => validateCqlSyntax(statement, other).accepted === false) &&
      (code.isWhole || statementShapePattern.test(getSpanText(statement.span))) &&
      classifySyntaxError(script.file.text, error, { isWhole: code.isWhole, mayBeSql: false }) === 'mistake'
    return isMistake ? [{ ...subject, kind: 'syntax', error }] : []
  }

  const operation = listScriptedOperations(script).find(({ span }) => span.start === statement.span.start)
  if (!operation) return []

  // A program often alters a table only after it has asked for the version.
  const versions = operation.verb === 'alter' ? allVersionSeries : candidates
  const tableErrors = isTableStatement(statement)
    ? validateTableStatement(statement, series)
        .filter(({ span }) =>
          versions.every(other =>
            validateTableStatement(statement, other).some(each => each.span.start === span.start),
          ),
        )
        .map(error => ({ code, statement, kind: 'table', error }) as const)
    : []
  if (tableErrors.length > 0) return tableErrors

  return listReplayErrors(operation, catalog)
    .filter(({ kind }) => versions.every(other => raisesSchemaError(kind, other)))
    .map(error => ({ ...subject, kind: 'schema', error }))
}

/** Replays an operation after the creation of its table, if that has one definition and only gains columns. */
function listReplayErrors(operation: ScriptedOperation, catalog: TableCatalog): readonly ReplayError[] {
  const { operationsByTable, unreplayedNames, looseColumns, hasTemplatedChange } = indexTableCatalog(catalog)
  const { verb, objectKind } = operation
  const table = getTargetName(operation).value
  const needsTable = objectKind !== 'type' && !(verb === 'create' && objectKind === 'table')
  const related = (needsTable ? (operationsByTable.get(table) ?? []) : []).filter(
    other => other.objectKind === 'table' && mayBeIn(other, getOperationKeyspace(operation)),
  )
  const creations = related.filter(other => other.verb === 'create')
  const isKnown =
    creations.length === 1 &&
    !unreplayedNames.has(table.toLowerCase()) &&
    !hasTemplatedChange &&
    looseColumns.size === 0 &&
    (verb === 'alter' || !related.some(removesSomething))
  const alterations = verb === 'alter' ? [] : related.filter(other => other.verb === 'alter')
  return replaySchema(isKnown ? [...creations, ...alterations, operation] : [operation], () => isKnown).errors.filter(
    error => error.operation === operation && error.kind !== 'missing-object' && !isExpectedByProgram(error),
  )
}
