/** All that rules report of a model, and what is shown of it: in slices, as many nodes take long. */

import type { GenerationalCache } from '../cache/generational-cache.ts'
import type { Slices } from '../control-flow/in-slices.ts'
import type { UnnamedFinding } from '../findings/finding.ts'
import { mergeClusterFindings } from '../findings/schema-findings.ts'
import { namesOfModel, type ThingNames } from '../findings/thing-names.ts'
import type { Model } from '../model/build-model.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { FileSubject } from '../model/file-subject.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import {
  checkCluster,
  checkFile,
  checkForetell,
  checkKeyspace,
  checkMesh,
  checkNode,
  checkTemplate,
} from './ask-rules.ts'
import { conclude, type Judgement } from './conclude.ts'
import { failedDeployments, failedReaders } from './failed-rule.ts'
import { createFileSubjects } from './file-subjects.ts'
import type { WorkspaceOptions } from './workspace-options.ts'

export interface JudgedModel extends Judgement {
  readonly names: ThingNames
  readonly subjects: ReadonlyMap<ParsedFile, FileSubject>
  /** What was reported of more than one file or node. */
  readonly ofMany: readonly UnnamedFinding[]
}

/** Files and nodes that are judged between two slices. */
const inOneSlice = 100

/** All findings of a model. What did not change since the last time is not judged again. */
export function* judgeModel(
  model: Model,
  files: readonly ParsedFile[],
  options: WorkspaceOptions,
  subjectCache: GenerationalCache,
): Slices<JudgedModel> {
  const isolated = options.isolated === true
  const found: UnnamedFinding[] = []
  let judged = 0
  // One by one: a hostile file has more findings than a call takes arguments.
  const add = (some: readonly UnnamedFinding[]) => {
    for (const finding of some) found.push(finding)
    return ++judged % inOneSlice === 0
  }
  const all = model.rendered.length === 0 ? files : [...files, ...model.rendered]
  add([...failedReaders(files), ...failedDeployments(model.deployments)])
  const subjects = createFileSubjects(model, all, isolated, subjectCache)
  for (const subject of subjects.values()) if (add(checkFile(subject))) yield 'judging files'
  for (const node of model.nodes) if (add(checkNode(node))) yield 'judging nodes'
  for (const node of model.templates) add([...checkNode(node), ...checkTemplate(node)])
  const ofOne = found.length
  const findingsByCluster: [Cluster, readonly UnnamedFinding[]][] = []
  if (!isolated) for (const cluster of model.clusters) findingsByCluster.push([cluster, yield* checkCluster(cluster)])
  add(mergeClusterFindings(findingsByCluster, model.reportingClusters))
  for (const keyspace of model.keyspaces) if (isolated || !keyspace.cluster) add(checkKeyspace(keyspace))
  if (!isolated) {
    for (const mesh of model.meshes) add(checkMesh(mesh))
    for (const foretell of model.foretells) add(checkForetell(foretell))
  }
  const names = namesOfModel(model)
  const { declared, rendered } = model
  const circumstances = {
    files,
    declared,
    names,
    today: options.today,
    isolated,
    hasRendered: rendered.length > 0,
    assumedFiles: assumedFilesOf(model),
  }
  return {
    ...conclude(found, circumstances),
    names,
    subjects,
    ofMany: found.slice(ofOne),
  }
}

function assumedFilesOf({ nodes }: Model): ReadonlySet<string> {
  const assumed = nodes.filter(({ deployed }) => deployed?.isAssumed)
  return new Set(
    assumed.flatMap(({ deployed }) => [deployed?.cassandraYaml, deployed?.rackdc].flatMap(file => file?.path ?? [])),
  )
}
