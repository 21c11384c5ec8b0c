/** Types for the replication settings of a keyspace, as the CQL server interprets them. */
import type { Fact } from '../../source/fact.ts'
import type { Located, Span } from '../../source/span.ts'

export interface CqlReplicationFactor {
  readonly total: number
  readonly transient: number
}

/**
 * The replication that a statement specifies. Expanding it to datacenters requires a cluster (see
 * `getEffectiveReplicationFactors`).
 */
export type CqlReplication =
  | { readonly kind: 'simple'; readonly rf: Fact<CqlReplicationFactor>; readonly span: Span }
  | {
      readonly kind: 'network-topology'
      /** In source order. */
      readonly factors: readonly { readonly datacenter: Located<string>; readonly rf: Fact<CqlReplicationFactor> }[]
      /** The `replication_factor` option: expands to the datacenters known when the statement runs (4.0+). */
      readonly otherDatacenters: Fact<CqlReplicationFactor>
      readonly span: Span
    }
  | { readonly kind: 'local'; readonly span: Span }
  | { readonly kind: 'unrecognised'; readonly className: string; readonly span: Span }
