/** The subject of a project config rule: a foretell.yaml and every cluster that it applies to. */

import type { ProjectConfig } from '../project-config/project-config.ts'
import type { Cluster } from './cluster/cluster.ts'

export interface ProjectSubject {
  readonly config: ProjectConfig
  readonly clusters: readonly Cluster[]
}

/** Lists the top level of a foretell.yaml with all clusters, and the entry of each cluster with that cluster alone. */
export function listProjectScopes(project: ProjectSubject): readonly ProjectSubject[] {
  const { config, clusters } = project
  const scoped = [...config.clusters.values()].flatMap(own => {
    const members = clusters.filter(cluster => cluster.config.own === own)
    const { datacenters, workloads, assertions } = own
    const entries = {
      own,
      datacenters,
      workloads,
      assertions,
      clusters: new Map(),
      links: [],
      repairWindows: new Map(),
    }
    return members.length === 0 ? [] : { config: { ...config, ...entries }, clusters: members }
  })
  return [project, ...scoped]
}
