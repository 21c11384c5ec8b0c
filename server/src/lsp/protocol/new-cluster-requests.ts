/** The additions to the protocol of custom-requests.ts for a cluster that has no files yet. */

import type { DesignOutline, DesignRequest } from '../../core/new-cluster/design.ts'
import type { WhatIfQuestion } from '../../core/reports/what-if/what-if-question.ts'

export const newClusterRequest = 'foretell/newCluster'

/** Accepted by `foretell/clusterMaps`, `foretell/whatIf`, `foretell/simulate` and `foretell/smallestLoss`. */
export interface SketchParams {
  /** The nodes per datacenter, such as `east:3,west:3`. The request then sees that sketch instead of the workspace. */
  readonly sketch?: string | undefined
}

/** The request writes what `foretell new` writes. */
export interface NewClusterParams extends Omit<DesignRequest, 'network' | 'keyspace'> {
  /** The URI of a new or empty folder. Not needed with `dryRun`. */
  readonly folder?: string
  readonly network?: DesignRequest['network']
  /** A remedy that was tried on the sketch of `datacenters`. The files get its nodes and its replication. */
  readonly trial?: WhatIfQuestion['trial']
  /** Only validates the design, and returns it. */
  readonly dryRun?: boolean
}

export interface NewClusterResponse {
  /** Set if nothing was written. */
  readonly problem?: string
  /** Set for a valid `dryRun`. */
  readonly design?: DesignOutline
}
