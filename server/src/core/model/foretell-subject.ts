/** What a rule about a foretell.yaml is shown: what it declares, and every cluster that it speaks of. */
import type { Cluster } from './cluster/cluster.ts'
import type { ProjectConfig } from './project-config/declared.ts'

export interface ProjectSubject {
  readonly config: ProjectConfig
  readonly clusters: readonly Cluster[]
}
