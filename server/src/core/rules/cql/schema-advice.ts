/** Runs a check on the final schema of a keyspace, and on that of a script or history whose keyspace is unknown. */

import { memoizeWithKey } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { statementEntity } from '../../model/entity.ts'
import { findUnqualifiedSchema, getKeyspaceSchema } from '../../model/keyspace/keyspace-schema.ts'
import type { ReplayedHistory } from '../../model/keyspace/replay-history.ts'
import { findHistory } from '../../model/keyspace/replay-history.ts'
import type { SchemaState, ScriptOperation } from '../../validation/cql/schema/schema-state.ts'
import type { Rule, Violation } from '../rule.ts'

export interface SchemaContext {
  readonly version: CassandraVersion
  readonly cluster: Cluster | undefined
}

export interface SchemaAdvice extends Omit<Violation, 'entities' | 'cause'> {
  /** Names the problem. All objects that have it are one finding, with an occurrence for each. */
  readonly cause: string
  /** The statement that created the table, view or index. */
  readonly creation: ScriptOperation
}

export function createSchemaChecks(
  advise: (schema: SchemaState, context: SchemaContext) => Iterable<SchemaAdvice>,
): Required<Pick<Rule<'keyspace'>, 'check' | 'checkFile'>> {
  const adviseOnHistory = memoizeWithKey(
    ({ schemas }: ReplayedHistory, version: CassandraVersion) =>
      groupBy(
        schemas.flatMap(schema => [...advise(schema, { version, cluster: undefined })]),
        ({ span }) => span.file,
      ),
    (history, version) => [history, version],
  )
  return {
    *check(keyspace) {
      for (const advice of advise(getKeyspaceSchema(keyspace), keyspace))
        yield { ...toViolation(advice), relatedEntities: [keyspace, ...(advice.relatedEntities ?? [])] }
    },
    checkFile({ parsed, version, tables, isInKeyspace }) {
      if (parsed.kind !== 'cql' || isInKeyspace) return []
      const history = tables && findHistory(tables, parsed.file.path)
      // A later migration may change what this one creates.
      if (history)
        return tables.isPartial ? [] : (adviseOnHistory(history, version).get(parsed.file) ?? []).map(toViolation)
      const schema = findUnqualifiedSchema(parsed)
      return schema ? [...advise(schema, { version, cluster: undefined })].map(toViolation) : []
    },
  }
}

function toViolation({ creation, ...violation }: SchemaAdvice): Violation {
  const { script, objectKind, name } = creation
  return { ...violation, entities: [statementEntity(script, `${objectKind} ${name.value} ${violation.cause}`)] }
}
