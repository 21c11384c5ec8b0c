/** The caches from which a model build reuses the objects of the previous build. */
import { GenerationalCache } from '../cache/generational-cache.ts'

/** Objects from the previous build, which are reused if their inputs have not changed. */
export interface ModelCaches {
  readonly nodes: GenerationalCache
  readonly clusters: GenerationalCache
  readonly meshes: GenerationalCache
  readonly projects: GenerationalCache
  readonly deployments: GenerationalCache
  readonly nodeLists: GenerationalCache
  readonly observations: GenerationalCache
}

export function createModelCaches(): ModelCaches {
  return {
    nodes: new GenerationalCache(),
    clusters: new GenerationalCache(),
    meshes: new GenerationalCache(),
    projects: new GenerationalCache(),
    deployments: new GenerationalCache(),
    nodeLists: new GenerationalCache(),
    observations: new GenerationalCache(),
  }
}

/** Independent caches for a hypothetical snapshot. */
export function forkModelCaches({
  nodes,
  clusters,
  meshes,
  projects,
  deployments,
  nodeLists,
  observations,
}: ModelCaches): ModelCaches {
  return {
    nodes: nodes.fork(),
    clusters: clusters.fork(),
    meshes: meshes.fork(),
    projects: projects.fork(),
    deployments: deployments.fork(),
    nodeLists: nodeLists.fork(),
    observations: observations.fork(),
  }
}
