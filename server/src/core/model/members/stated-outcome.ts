/** How the statements of foretell.yaml compare with the files. */
import type { Span } from '../../source/span.ts'

/** A statement that the files contradict. The files count. */
export type StatedConflict = { readonly span: Span } & (
  | { readonly kind: 'nodes' | 'racks'; readonly datacenter: string; readonly stated: number; readonly found: number }
  | { readonly kind: 'place'; readonly node: string; readonly stated: string; readonly found: string }
  | { readonly kind: 'unlisted'; readonly node: string; readonly datacenter: string }
  | { readonly kind: 'leftover'; readonly node: string }
  | { readonly kind: 'replication'; readonly keyspace: string; readonly source: Span }
  | { readonly kind: 'keyspace'; readonly keyspace: string; readonly similar: string | undefined }
  | { readonly kind: 'authentication'; readonly isEnabled: boolean }
)

/** What became of the statements about one cluster's members. */
export interface StatedOutcome {
  /** The datacenters whose size is stated and not contradicted. */
  readonly sizes: ReadonlyMap<string, number>
  readonly conflicts: readonly StatedConflict[]
  /** Without the statement, the files would show all members. */
  readonly filesShowAll: boolean
}
