/** System properties that disable a safety check of Cassandra, and the values that activate them. */

export interface DangerousProperty {
  /** The property name without the `cassandra.` prefix. */
  readonly name: string
  /** Matches the values that disable the check. */
  readonly unsafeValue: RegExp
  readonly consequence: string
  /** The node serves no requests, which matters in a development cluster too. */
  readonly keepsNodeOffline?: true
}

export const dangerousProperties: readonly DangerousProperty[] = [
  {
    name: 'ignore_dc',
    unsafeValue: /^true$/i,
    consequence: 'the node starts although its datacenter differs from that of its data',
  },
  {
    name: 'ignore_rack',
    unsafeValue: /^true$/i,
    consequence: 'the node starts although its rack differs from that of its data',
  },
  {
    name: 'allow_unsafe_replace',
    unsafeValue: /^true$/i,
    consequence: 'a node may replace another without streaming its data',
  },
  { name: 'allow_unsafe_join', unsafeValue: /^true$/i, consequence: 'a node may join ranges without their data' },
  {
    name: 'override_decommission',
    unsafeValue: /^true$/i,
    consequence: 'a decommissioned node joins again with its old data',
  },
  {
    name: 'join_ring',
    unsafeValue: /^(?!true$)/i,
    consequence: 'the node never takes its tokens',
    keepsNodeOffline: true,
  },
  {
    name: 'consistent.rangemovement',
    unsafeValue: /^(?!true$)/i,
    consequence: 'nodes may join at once and stream from replicas that miss writes',
  },
  {
    name: 'start_gossip',
    unsafeValue: /^(?!true$)/i,
    consequence: 'the node does not talk to the others',
    keepsNodeOffline: true,
  },
]
