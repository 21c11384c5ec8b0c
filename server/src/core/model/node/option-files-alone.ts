/**
 * JVM option files without a cassandra.yaml of theirs, as when one file is checked by itself: what java refuses of them
 * is known all the same.
 */

import { addToGroup } from '../../collections/groups.ts'
import { dirName } from '../../source/source-file.ts'
import type { ParsedJvmOptions } from '../../syntax/jvm/jvm-options.ts'
import type { ProjectConfig } from '../project-config/declared.ts'
import type { CompanionFile, NodeDraft } from './node-draft.ts'
import { isTestResource } from './standing.ts'

/** For each folder a part of some node; no node is counted for it. */
export function createJvmOptionDrafts(
  unowned: readonly CompanionFile[],
  { file, java }: ProjectConfig,
): readonly NodeDraft[] {
  const configFolder = dirName(file?.path ?? '')
  const byFolder = new Map<string, ParsedJvmOptions[]>()
  for (const companion of unowned) {
    if (
      companion.kind !== 'jvm-options' ||
      isTestResource(companion.file.path, configFolder) ||
      !companion.belongsToCassandra
    )
      continue
    const folder = dirName(companion.file.path)
    addToGroup(byFolder, folder, companion)
  }
  return [...byFolder].map(([folder, jvmOptions]) => ({
    name: folder,
    hostFolder: folder,
    role: 'fragment',
    yaml: undefined,
    // Whoever reads the files is meant.
    yamlIsShared: true,
    rackdc: undefined,
    topology: undefined,
    jvmOptions,
    environmentScript: undefined,
    wireguard: [],
    deployed: undefined,
    deployment: undefined,
    tokenFile: undefined,
    config: java === undefined ? {} : { java },
  }))
}
