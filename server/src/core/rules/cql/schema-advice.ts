/** Runs a check on the final schema of a keyspace, and on that of a script that names no keyspace. */
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { statementEntity } from '../../model/entity.ts'
import { findUnqualifiedSchema, getKeyspaceSchema } from '../../model/keyspace/keyspace-schema.ts'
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
  return {
    *check(keyspace) {
      for (const advice of advise(getKeyspaceSchema(keyspace), keyspace))
        yield { ...toViolation(advice), relatedEntities: [keyspace, ...(advice.relatedEntities ?? [])] }
    },
    checkFile({ parsed, version }) {
      const schema = parsed.kind === 'cql' ? findUnqualifiedSchema(parsed) : undefined
      return schema ? [...advise(schema, { version, cluster: undefined })].map(toViolation) : []
    },
  }
}

function toViolation({ creation, ...violation }: SchemaAdvice): Violation {
  const { script, objectKind, name } = creation
  return { ...violation, entities: [statementEntity(script, `${objectKind} ${name.value} ${violation.cause}`)] }
}
