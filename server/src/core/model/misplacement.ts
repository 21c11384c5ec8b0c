/** A mistake that puts a node, a client or replicas in the wrong place, so that no advice may be computed yet. */

import { getOriginPath } from '../source/rendered-file.ts'
import type { Span } from '../source/span.ts'
import type { Cluster } from './cluster/cluster.ts'

export interface Misplacement {
  /** The rule, the headline and the place of the finding to fix. */
  readonly rule: string
  readonly headline: string
  readonly span: Span
  readonly cluster: Cluster
  /** The keyspaces whose advice must wait. */
  readonly keyspaces: readonly string[] | 'all'
}

/** An imperative phrase without its period, for advice that has to wait for a finding. */
export const describeFirstStep = ({ span, headline }: Pick<Misplacement, 'span' | 'headline'>): string =>
  `First fix the problem in ${getOriginPath(span)}: ${headline}`

/** Without a keyspace, finds one that concerns the whole cluster. The cluster may be a copy. */
export function findMisplacement(
  all: readonly Misplacement[],
  { name }: Cluster,
  keyspace: string | undefined,
): Misplacement | undefined {
  return all.find(
    ({ cluster, keyspaces }) => cluster.name === name && (keyspaces === 'all' || keyspaces.includes(keyspace!)),
  )
}
