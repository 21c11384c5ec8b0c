/** The subject of a project config rule: a foretell.yaml and every cluster that it applies to. */
import type { Cluster } from './cluster/cluster.ts'
import type { ProjectConfig } from './project-config/project-config.ts'

export interface ProjectSubject {
  readonly config: ProjectConfig
  readonly clusters: readonly Cluster[]
}
