/** How the stated facts of foretell.yaml compare with the files. */
import type { Located, Span } from '../../source/span.ts'

/** A shared rack file that differs from a stated or saved place. Here the list counts, because it has each node. */
export interface RackFileConflict {
  readonly kind: 'rack-file'
  readonly unit: 'datacenter' | 'rack'
  readonly inFile: Located<string>
  /** Undefined for a rack that is only counted. */
  readonly inList: string | undefined
  readonly datacenter: string | undefined
  readonly isSaved: boolean
}

/** A stated fact that the files contradict. The files count. */
export type StatedConflict = { readonly span: Span } & (
  | { readonly kind: 'nodes' | 'racks'; readonly datacenter: string; readonly stated: number; readonly found: number }
  | { readonly kind: 'place'; readonly node: string; readonly stated: string; readonly found: string }
  | { readonly kind: 'unlisted'; readonly node: string; readonly datacenter: string }
  | { readonly kind: 'snitch'; readonly datacenter: string }
  | RackFileConflict
  | { readonly kind: 'leftover'; readonly node: string }
  | { readonly kind: 'replication'; readonly keyspace: string; readonly source: Span }
  | { readonly kind: 'keyspace'; readonly keyspace: string; readonly similar: string | undefined }
  | { readonly kind: 'authentication'; readonly isEnabled: boolean }
)

/** What became of the stated facts about one cluster's members. */
export interface StatedOutcome {
  /** The datacenters whose size is stated and not contradicted. */
  readonly sizes: ReadonlyMap<string, number>
  readonly conflicts: readonly StatedConflict[]
  /** Without foretell.yaml, the files would show all members. */
  readonly filesShowAll: boolean
}
