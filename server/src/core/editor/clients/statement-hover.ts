/** The hover of a statement in source code: that of a CQL script, for the requests of the statement's clients. */

import { parseStatement } from '../../model/client/statement-text.ts'
import { completeKeyspace } from '../../model/cluster/complete-cluster.ts'
import { getTableCatalog } from '../../model/keyspace/table-catalog.ts'
import { createTableLookup } from '../../model/keyspace/table-lookup.ts'
import { listKeyspaceRequests } from '../../simulation/requests/workload-requests.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { type CodeStatement, findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { mayBeSql } from '../../syntax/source-code/query-recipient.ts'
import { classifyQuery } from '../../validation/cql/query/classify-query.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { listCheckedStatements } from '../cql/placed-queries.ts'
import { type DescribedStatement, describeStatement } from '../cql/statement-hover.ts'
import type { Hover } from '../editor-types.ts'

export function getCodeStatementHover(snapshot: Snapshot, parsed: ParsedFile, offset: number): Hover | undefined {
  const { file } = parsed
  const code = findDriverUse(file)?.statements.find(({ span }) => span.start <= offset && offset < span.end)
  if (!code || code.form === 'truncate') return undefined
  // A rejected query asks nothing of the cluster.
  if (listCheckedStatements(snapshot, parsed).some(({ statement, rejection }) => statement === code && rejection))
    return undefined
  const simulated = findRequests(snapshot, code)
  if (simulated) return { span: code.span, ...describeStatement(snapshot, simulated) }
  const { query, error } = parseStatement(code) ?? {}
  if (!query || error || !code.isBesideDriver || mayBeSql(code.recipient)) return undefined
  const queryClass = classifyQuery(query, createTableLookup(getTableCatalog(snapshot)))
  const summary =
    queryClass.writeKind === 'transaction'
      ? '**Lightweight transaction.**'
      : describeStatement(snapshot, { queryClass, keyspace: undefined }).markdown
  return {
    span: code.span,
    markdown: `${summary}\n\nIt is not simulated, because its cluster, keyspace or level is unknown.`,
  }
}

function findRequests(snapshot: Snapshot, code: CodeStatement): DescribedStatement | undefined {
  for (const keyspace of snapshot.keyspaces.map(completeKeyspace)) {
    const matches = listKeyspaceRequests(keyspace).flatMap(request => {
      const use = request.statements?.find(({ statement }) => statement?.code === code)
      return use ? { request, use } : []
    })
    if (matches.length === 0) continue
    const { statement, operation, level, hasDefaultSerialLevel } = matches[0]!.use
    const levels = operation === 'lwt' ? { serialLevel: hasDefaultSerialLevel ? undefined : level } : { level }
    return { queryClass: statement!.queryClass, keyspace, requests: matches.map(({ request }) => request), ...levels }
  }
  return undefined
}
