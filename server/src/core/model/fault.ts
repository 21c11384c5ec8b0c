/** A finding that can keep requests from succeeding, as the layers below the rules see it. */

import type { Span } from '../source/span.ts'
import type { Client } from './client/client.ts'
import type { Cluster } from './cluster/cluster.ts'
import type { Entity } from './entity.ts'
import type { Node } from './node/node.ts'

/** What a fault is in. A file that no node reads has the reach of the clients and keyspaces that it defines. */
export type FaultReach =
  | { readonly kind: 'cluster' }
  | { readonly kind: 'nodes'; readonly nodes: readonly Node[] }
  /** `span` is in the WireGuard file that the host gets, which a deployment may render. */
  | {
      readonly kind: 'tunnel'
      readonly span: Span
      readonly entities: readonly Entity[]
      readonly isRejected: boolean
      /** `wg show` has it down now, so it needs no restart to take effect. */
      readonly isObserved?: true
    }
  | { readonly kind: 'requests'; readonly clients: readonly Client[]; readonly keyspaces: readonly string[] }

export interface Fault {
  /** The rule, the headline and the place of the finding that `check` shows. */
  readonly rule: string
  readonly headline: string
  readonly span: Span
  /** Undefined for a file that is in no cluster, such as that of a gateway. */
  readonly cluster: Cluster | undefined
  readonly reach: FaultReach
  /** Its nodes will not start with these files, so a node that is up does not have it yet. */
  readonly preventsStart: boolean
  /** That is proven, and rests on no guess. */
  readonly isStartupError: boolean
  /** It ends once the nodes have joined the ring. */
  readonly endsWithJoin: boolean
  /** Its rule compares nodes, and finds nothing among those that saved output shows as members. */
  readonly needsNonMember: boolean
  /** A baseline hides the finding from `check`. Unlike a suppression, it does not say that the finding is wrong. */
  readonly isBaselined: boolean
}

export interface WorkspaceFaults {
  /** The errors come first. */
  readonly standing: readonly Fault[]
  /** Those that the user has suppressed, or whose rule is lowered in foretell.yaml. */
  readonly overruled: readonly Fault[]
  /** The nodes whose cassandra.yaml is an excerpt. That is no fault, but nothing shows that they will start. */
  readonly excerpts: readonly { readonly node: Node; readonly path: string }[]
}

export const noFaults: WorkspaceFaults = { standing: [], overruled: [], excerpts: [] }
