/** Types for the replication settings of a keyspace, as the CQL server interprets them. */
import type { Fact } from '../../source/fact.ts'
import type { Located, Span } from '../../source/span.ts'

export interface ReplicationFactor {
  readonly total: number
  readonly transient: number
}

/**
 * The replication that a statement specifies. Expanding it to datacenters requires a cluster (see
 * `getEffectiveFactors`).
 */
export type Replication =
  | { readonly kind: 'simple'; readonly rf: Fact<ReplicationFactor>; readonly span: Span }
  | {
      readonly kind: 'network-topology'
      /** In source order. */
      readonly factors: readonly { readonly datacenter: Located<string>; readonly rf: Fact<ReplicationFactor> }[]
      /** The `replication_factor` option: expands to the datacenters known when the statement runs (4.0+). */
      readonly otherDatacenters: Fact<ReplicationFactor>
      readonly span: Span
    }
  | { readonly kind: 'local'; readonly span: Span }
  | { readonly kind: 'unrecognised'; readonly className: string; readonly span: Span }
