/**
 * `--isolated`: each file judged as if it were alone in an empty folder. No clusters, no meshes; facts of other files
 * are unknown.
 */

import { getEmbedding } from '../source/rendered-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import { buildModel, createModelCaches, type Model, type StatedRelease, unstatedRelease } from './build-model.ts'
import { gatherKeyspaces } from './keyspace/gather-keyspaces.ts'
import type { Declared } from './project-config/declared.ts'
import { declaredEverywhere } from './project-config/declared-folders.ts'

export function isolatedModel(files: readonly ParsedFile[], declared: Declared, stated: StatedRelease): Model {
  const folders = declaredEverywhere(declared)
  const alone = files.map(file => buildModel([file], folders, stated, createModelCaches()))
  const releaseOfOthers = (path: string) => stated(path) ?? declared.release ?? unstatedRelease
  const rendered = alone.flatMap(model => model.rendered)
  return {
    clusters: [],
    nodes: alone.flatMap(model => model.nodes),
    templates: alone.flatMap(model => model.templates),
    unusedFiles: [],
    keyspaces: [...files, ...rendered.filter(({ file }) => getEmbedding(file))].flatMap(file =>
      file.kind === 'cql' ? gatherKeyspaces([file], undefined, releaseOfOthers(file.file.path)) : [],
    ),
    unassignedKeyspaces: [],
    leftOutSchemas: [],
    reportingClusters: new Map(),
    meshes: [],
    declared: folders,
    deployments: [],
    rendered,
    foretells: [],
    releaseOfOthers,
  }
}
