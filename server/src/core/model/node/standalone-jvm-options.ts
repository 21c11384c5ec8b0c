/**
 * Creates drafts for JVM option files that have no cassandra.yaml, as when a single file is checked. The options that
 * Java rejects can still be detected.
 */

import { addToGroup } from '../../collections/group-by.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { dirName } from '../../source/source-file.ts'
import type { ParsedJvmOptions } from '../../syntax/jvm/jvm-options.ts'
import type { CompanionFile, NodeDraft } from './node-draft.ts'
import { createDraft } from './node-draft.ts'

/** Creates one fragment for each folder. Fragments are not counted as nodes. */
export function createJvmOnlyNodeDrafts(
  unowned: readonly CompanionFile[],
  { java }: ProjectConfig,
): readonly NodeDraft[] {
  const byFolder = new Map<string, ParsedJvmOptions[]>()
  for (const companion of unowned) {
    if (companion.kind !== 'jvm-options' || !companion.belongsToCassandra) continue
    const folder = dirName(companion.file.path)
    addToGroup(byFolder, folder, companion)
  }
  return [...byFolder].map(([folder, jvmOptions]) =>
    createDraft({
      name: folder,
      hostFolder: folder,
      role: 'fragment',
      // The draft represents any node that reads these files.
      yamlIsShared: true,
      jvmOptions,
      config: java === undefined ? {} : { java },
    }),
  )
}
