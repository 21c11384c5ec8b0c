/** What a rule about a foretell.yaml is shown: what it declares, and every cluster that it speaks of. */
import type { Cluster } from './cluster/cluster.ts'
import type { Declared } from './project-config/declared.ts'

export interface ForetellSubject {
  readonly declared: Declared
  readonly clusters: readonly Cluster[]
}
