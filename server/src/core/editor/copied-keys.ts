/** Finds the new hosts whose folders were copied with a key file. Git ignores such files, so no rule sees them. */

import { unique } from '../collections/lists.ts'
import { joinSentences } from '../format/message-template.ts'
import type { MeshInterface } from '../model/mesh/mesh.ts'
import { findPrivateKeyFile } from '../rules/shared/tunnel-reload.ts'
import { getOriginPath } from '../source/rendered-file.ts'
import { baseName } from '../source/source-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { listInterfaces } from './plan-fields.ts'

/** Compares two files without handing their texts over. */
export type FileComparer = (a: string, b: string) => boolean

export function describeCopiedKeys(start: Snapshot, files: Snapshot, areEqual: FileComparer): readonly string[] {
  const all = listInterfaces(files)
  const added = all.filter(({ span }) => !start.parsed.has(getOriginPath(span)))

  return added.flatMap(own => {
    const deployed = findPrivateKeyFile(own)
    if (deployed === undefined) return []

    return unique([baseName(deployed), `${own.interfaceName}.key`]).flatMap(name => {
      const path = locateBeside(own, name)
      const original = all.find(
        other =>
          !added.includes(other) && locateBeside(other, name) !== path && areEqual(path, locateBeside(other, name)),
      )
      if (!original) return []
      return joinSentences(
        `${path} still has the private key of ${original.host.name}, so delete it.`,
        `If you have deployed it, also delete ${deployed} on ${own.host.name}, because this plan keeps a key that exists.`,
      )
    })
  })
}

function locateBeside({ span }: MeshInterface, name: string): string {
  const path = getOriginPath(span)
  return path.slice(0, path.lastIndexOf('/') + 1) + name
}
