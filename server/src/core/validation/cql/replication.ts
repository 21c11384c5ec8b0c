/** What a replication map says, as the CQL server takes it. */
import type { Fact } from '../../source/fact.ts'
import type { Located, Span } from '../../source/span.ts'

export interface ReplicationFactor {
  readonly total: number
  readonly transient: number
}

/**
 * Replication as the statement states it; expansion over datacenters is a question to a cluster (keyspace/factors.ts).
 */
export type Replication =
  | { readonly kind: 'simple'; readonly rf: Fact<ReplicationFactor>; readonly span: Span }
  | {
      readonly kind: 'network-topology'
      /** In the order written. */
      readonly factors: readonly { readonly datacenter: Located<string>; readonly rf: Fact<ReplicationFactor> }[]
      /** The `replication_factor` option: expands to the datacenters known when the statement runs (4.0+). */
      readonly otherDatacenters: Fact<ReplicationFactor>
      readonly span: Span
    }
  | { readonly kind: 'local'; readonly span: Span }
  | { readonly kind: 'unrecognised'; readonly className: string; readonly span: Span }
