/** System properties that disable a safety check of Cassandra, and the values that activate them. */

export interface DangerousJvmProperty {
  /** The property name without the `cassandra.` prefix. */
  readonly name: string
  /** Matches the values that disable the check. */
  readonly unsafeValue: RegExp
  readonly consequence: string
  /** The node serves no requests, which matters in a development cluster too. */
  readonly keepsNodeOffline?: true
}

export const dangerousJvmProperties: readonly DangerousJvmProperty[] = [
  {
    name: 'ignore_dc',
    unsafeValue: /^true$/i,
    consequence: 'The node will start even if its datacenter no longer matches its stored data.',
  },
  {
    name: 'ignore_rack',
    unsafeValue: /^true$/i,
    consequence: 'The node will start even if its rack no longer matches its stored data.',
  },
  {
    name: 'allow_unsafe_replace',
    unsafeValue: /^true$/i,
    consequence: 'The node can replace another node without streaming its data.',
  },
  {
    name: 'allow_unsafe_join',
    unsafeValue: /^true$/i,
    consequence: 'The node can take over token ranges without their data.',
  },
  {
    name: 'override_decommission',
    unsafeValue: /^true$/i,
    consequence: 'A decommissioned node will rejoin the cluster with its old data.',
  },
  {
    name: 'join_ring',
    unsafeValue: /^(?!true$)/i,
    consequence: 'The node will not join the ring.',
    keepsNodeOffline: true,
  },
  {
    name: 'consistent.rangemovement',
    unsafeValue: /^(?!true$)/i,
    consequence: 'Several nodes may bootstrap at the same time and stream from replicas that are missing writes.',
  },
  {
    name: 'start_gossip',
    unsafeValue: /^(?!true$)/i,
    consequence: 'The node will not gossip with the other nodes.',
    keepsNodeOffline: true,
  },
]
