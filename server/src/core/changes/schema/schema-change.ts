/** One effect of an edited CQL statement on the schema of a running cluster. */

import type { ScriptedOperation } from '../../model/keyspace/scripted-operations.ts'
import type { Span } from '../../source/span.ts'
import type { SchemaAttribute } from '../../syntax/cql/schema-operations.ts'
import type { SchemaRejection } from './find-rejection.ts'

export type SchemaEffect =
  | { readonly action: 'created' | 'dropped' | 'truncated' | 'rows-deleted' }
  | { readonly action: 'column-dropped'; readonly column: string }
  | { readonly action: 'column-renamed'; readonly column: string; readonly newName: string }
  /** A column, option or key gets another value. `before` is undefined if no statement has set it. */
  | {
      readonly action: 'changed'
      readonly attribute: Pick<SchemaAttribute, 'kind' | 'name'>
      readonly before: SchemaAttribute | undefined
      readonly after: SchemaAttribute | undefined
    }
  /** The schema that the cluster has makes Cassandra reject the statement. */
  | ({ readonly action: 'rejected' } & SchemaRejection)
  /** The statement is deleted from the files, which does not undo it. */
  | { readonly action: 'deleted' }
  /** The statement describes what the cluster already has, or it is part of a rollback script. */
  | { readonly action: 'none' }

export type AlterObstacle =
  /** A finding says that the new value is rejected. */
  | { readonly kind: 'rejected' }
  /** The edit removes an option that current versions do not have. */
  | { readonly kind: 'obsolete' }
  /** An index or a view, such as `index by_email`, has to be dropped before the column. */
  | { readonly kind: 'dependent'; readonly object: string }

export type SchemaChange = SchemaEffect & {
  /** The statement in the new revision, or in the old revision if it is deleted. */
  readonly operation: ScriptedOperation
  /** The name of the object, with its keyspace if that is known. */
  readonly name: string
  readonly span: Span
  /** The same edit creates the object, so it has no data yet. */
  readonly isNewObject: boolean
  /**
   * Why running the files will not apply the change to an existing cluster.
   * - `create`: it is written into the CREATE statement of an object that exists.
   * - `applied-migration`: it is written into a numbered script that has already run.
   */
  readonly skippedBecause?: 'create' | 'applied-migration'
  /** For a change in a CREATE statement: why Cassandra would reject the ALTER that makes it. */
  readonly obstacle?: AlterObstacle | undefined
}
