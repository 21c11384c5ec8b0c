/**
 * One difference between two models as a person would list it: what was, what is, on which nodes, and when a running
 * cluster takes it up. `foretell diff` prints these; procedures are recognised by them.
 */
import type { Node } from '../model/node/node.ts'
import type { Span } from '../source/span.ts'

/**
 * The worst first: the next start is refused; the node starts without its data; nodes, clients or datacenters have to
 * follow in an order; data has to stream; at the next start; at once by a command; never by a node that has joined.
 */
export const changeEffects = ['refused', 'loses-data', 'ordered', 'moves-data', 'restart', 'live', 'ignored'] as const
export type ChangeEffect = (typeof changeEffects)[number]

export type ChangeKind =
  /** Of cassandra.yaml; `key` is its newest name, dotted where it is nested. */
  | 'setting'
  /** `key` is `datacenter` or `rack`. */
  | 'place'
  /** `key` is the flag without its value: `-Xmx`, `-Dcassandra.join_ring`. */
  | 'java-option'
  /** `key` is `release`. */
  | 'release'
  | 'node-added'
  | 'node-removed'
  /** `key` is the keyspace's name. */
  | 'keyspace-added'
  | 'keyspace-removed'
  | 'replication'
  /** Of a table; `key` is `keyspace.table option`. */
  | 'table-option'
  /** Of an interface or a peer; `key` is `wg0 MTU`, `wg0 Endpoint of db2`, `wg0 peer db7`. */
  | 'wireguard'

export interface Change {
  readonly kind: ChangeKind
  /** Those of `after`, for what is removed those of `before`. */
  readonly nodes: readonly Node[]
  readonly key: string
  /** As a person would write it; undefined where there is none, or where it is a secret or unknown. */
  readonly before: string | undefined
  readonly after: string | undefined
  readonly takesEffect: ChangeEffect
  /** What makes it take effect without a restart: `nodetool setmaxhintwindow`. */
  readonly command?: string
  /** What would make a node start all the same. */
  readonly override?: string
  readonly span: Span
  /** Which of the two models has the place. */
  readonly side: 'before' | 'after'
}
