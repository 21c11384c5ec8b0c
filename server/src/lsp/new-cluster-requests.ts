/** The additions to the protocol of custom-requests.ts for a cluster that has no files yet. */
import type { DesignRequest } from '../core/new-cluster/design.ts'

export const newClusterRequest = 'foretell/newCluster'

/** Accepted by `foretell/clusterMaps`, `foretell/whatIf`, `foretell/simulate` and `foretell/smallestLoss`. */
export interface SketchParams {
  /** The nodes per datacenter, such as `east:3,west:3`. The request then sees that sketch instead of the workspace. */
  readonly sketch?: string | undefined
}

/** The request writes what `foretell new` writes. */
export interface NewClusterParams extends Pick<DesignRequest, 'datacenters' | 'cassandra' | 'cluster'> {
  /** The URI of a new or empty folder. */
  readonly folder: string
  readonly network?: DesignRequest['network']
}

export interface NewClusterResponse {
  /** Set if nothing was written. */
  readonly problem?: string
}
