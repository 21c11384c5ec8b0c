/** What became of one recognized file, or of one entry of foretell.yaml. */

import type { NotAnalyzed } from '../source/not-analyzed.ts'
import type { Cluster } from './cluster/cluster.ts'

export type InputState = {
  readonly file: string
  /** Set for an entry of foretell.yaml: its path, such as `datacenters.east`. */
  readonly key?: string
} & (
  | {
      /** It belongs to `clusters`, or else to a mesh. */
      readonly state: 'used'
      readonly clusters: readonly Cluster[]
    }
  | {
      /** It differs from another source of `clusters`. `listStatedConflicts` has the details. */
      readonly state: 'contradicts'
      readonly clusters: readonly Cluster[]
    }
  | {
      readonly state: 'unused'
      readonly why: string
      /** Set if it may be the file of a member that has no other of its kind. */
      readonly gap?: NotAnalyzed | undefined
    }
)
