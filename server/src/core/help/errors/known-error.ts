/** The rows of the tables of error messages. */

import { isSince } from '../../catalog/cassandra-version.ts'
import { allVersionSeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import { text, type Wording } from '../../format/text.ts'
import type { Mesh } from '../../model/mesh/mesh.ts'
import { describeReload } from '../../rules/shared/tunnel-reload.ts'
import type { ErrorFacts } from './error-facts.ts'

/** What failed. It decides which part of a workspace can explain the error. */
export type ErrorKind =
  /** A node, its JVM or its container does not start. */
  | 'startup'
  | 'unavailable'
  | 'timeout'
  | 'replica-failure'
  /** A login or a permission check could not read keyspace `system_auth`. */
  | 'auth-unavailable'
  /** A client cannot connect or log in, or has no node to send to. */
  | 'client'
  | 'query'
  /** A repair, a change of topology or another command of nodetool. */
  | 'operation'
  /** A running node. */
  | 'node'
  | 'wireguard'
  | 'unknown'

/** The causes that the members of a cluster, their names, their snitch or their tunnels bear on. */
export type MembershipTag =
  | 'datacenter-not-joined'
  | 'datacenter-misnamed'
  | 'snitch-ignores-name'
  | 'public-broadcast'
  | 'address-is-member'
  | 'address-is-no-member'
  | 'address-not-on-host'
  | 'tunnel-not-up'
  | 'topology-changing'
  | 'no-source-replicas'
  | 'source-replicas-down'
  | 'auth-replication-changed'
  | 'mixed-versions'
  | 'schemas-differ'
  /** With the files of all nodes, the rules of the cause would report every form of it. */
  | 'visible-in-files'

/** The causes that a workspace can prove or disprove. */
export type CauseTag =
  | MembershipTag
  /** The other nodes show that a node has stored a mistake. `explain` adds how the node starts over. */
  | 'stored-mistake'
  /** Another entry of the same log shows it. */
  | 'shown-in-log'
  | 'nodes-down'
  | 'pending-replica'
  | 'no-local-replicas'
  | 'remote-coordinators'
  | 'factor-exceeds-nodes'
  | 'simple-strategy'
  | 'single-replica'
  | 'factor-too-low'
  | 'level-needs-all'
  | 'level-spans-datacenters'
  | 'serial-spans-datacenters'
  | 'auth-replication'
  | 'default-superuser'
  | 'view-replica-down'
  | 'wrong-local-datacenter'
  | 'missing-keyspace'
  | 'missing-table'
  | 'tls-mismatch'
  | 'wrong-port'

export interface KnownCause {
  readonly text: string
  /** How to confirm or remove the cause. If a step can lose data, it says so. */
  readonly next: Wording
  /** Replaces `next` in the versions before this one. */
  readonly before?: readonly [series: VersionSeries, next: string]
  /** Adds to `next` how to reload a tunnel, which depends on where the files have its key. */
  readonly reloadsTunnel?: true
  /** The rules that report the cause, with the most typical one first. */
  readonly rules: readonly string[]
  readonly tag?: CauseTag
  /** The mistakes in a query that give this error, by the start of their kind. */
  readonly queryErrors?: readonly string[]
  /** Adds to `next` when a node that is down may be started. */
  readonly startsNode?: true
  /** Adds to `next` whether the node can be replaced, which depends on who else has its data. */
  readonly losesNode?: true
  /** Returns false if the values in the message rule the cause out. */
  readonly when?: (facts: ErrorFacts) => boolean
}

/** Which row explains an entry that several rows match, from the strongest to the weakest. */
export const precedences = [
  /** The message says more than the errors that it wraps, as a failed login does. */
  'outer',
  'normal',
  /** The message has many causes, and a normal row may tell which. */
  'broad',
  /** The message only carries another error. If that one is unknown, the row's causes do not apply. */
  'wrapper',
  /** Nothing has failed. */
  'notice',
] as const

export interface KnownError {
  readonly kind: ErrorKind
  /** The texts as the programs print them, as phrases of `phrases.ts`. */
  readonly messages: readonly string[]
  /** For messages that many programs print: the entry must also contain one of these phrases. */
  readonly within?: readonly string[]
  readonly precedence?: (typeof precedences)[number]
  /** A failed handshake is the likely cause of a later error in the log that only says that no peer answered. */
  readonly connection?: 'handshake-failed' | 'no-answer'
  readonly meaning: string | ((facts: ErrorFacts) => string)
  /** The most frequent cause comes first. */
  readonly causes: readonly KnownCause[]
}

export const cause = (text: string, next: Wording, ...rules: readonly string[]): KnownCause => ({ text, next, rules })

/** Says how to confirm or remove a cause. `meshes` and `versions` are those of the workspace, if there is one. */
export function describeCauseStep(
  { next, before, reloadsTunnel }: KnownCause,
  meshes: readonly Mesh[] = [],
  versions: readonly VersionSeries[] = allVersionSeries,
): Wording {
  const older = before ? versions.filter(series => !isSince(series, before[0])).length : 0
  if (before && older > 0)
    return older === versions.length
      ? before[1]
      : text`From Cassandra ${before[0]} on: ${next} Before that: ${before[1]}`
  return reloadsTunnel ? text`${next} ${describeReload(meshes.flatMap(({ interfaces }) => interfaces))}` : next
}

export const tagged = (tag: CauseTag, base: KnownCause): KnownCause => ({ ...base, tag })

/** Formats `keyspace shop`, or `the keyspace` if the message does not name it. */
export const nameOrThe = (noun: string, name: string | undefined): string =>
  name === undefined ? `the ${noun}` : `${noun} \`${name}\``
