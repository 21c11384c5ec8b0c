/**
 * JVM option files without a cassandra.yaml of theirs, as when one file is checked by itself: what java refuses of them
 * is known all the same.
 */

import { addTo } from '../../collections/groups.ts'
import { folderOf } from '../../source/source-file.ts'
import type { ParsedJvmOptions } from '../../syntax/jvm/jvm-options.ts'
import type { Declared } from '../project-config/declared.ts'
import type { NodeDraft, SideFile } from './node-draft.ts'
import { isTestResource } from './standing.ts'

/** For each folder a part of some node; no node is counted for it. */
export function draftsOfOptionFiles(unowned: readonly SideFile[], { file, java }: Declared): readonly NodeDraft[] {
  const base = folderOf(file?.path ?? '')
  const byFolder = new Map<string, ParsedJvmOptions[]>()
  for (const side of unowned) {
    if (side.kind !== 'jvm-options' || isTestResource(side.file.path, base) || !side.isCertain) continue
    const folder = folderOf(side.file.path)
    addTo(byFolder, folder, side)
  }
  return [...byFolder].map(([folder, jvmOptions]) => ({
    name: folder,
    home: folder,
    standing: 'fragment',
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
    declared: java === undefined ? {} : { java },
  }))
}
