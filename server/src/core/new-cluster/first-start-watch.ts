/** What the ticks of a first start rest on: the files that were copied, and the values that started nodes store. */

import { unique } from '../collections/lists.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { storedValueReaders } from '../model/node/stored-values.ts'
import { knownValue } from '../source/fact.ts'
import { getOriginPath } from '../source/rendered-file.ts'
import type { SourceFile } from '../source/source-file.ts'
import { createSpan } from '../source/span.ts'
import { computeChecksum } from '../strings/checksum.ts'
import type { StartTopic } from './first-start-steps.ts'

/** A file, or a value of one host. */
export interface WatchedValue {
  readonly name: string
  readonly host?: string
  readonly sum: number
}

export type WatchedValues = { readonly [T in StartTopic]?: readonly WatchedValue[] }

const watchFiles = (files: readonly SourceFile[]): readonly WatchedValue[] =>
  unique(files).map(file => ({ name: getOriginPath(createSpan(file, 0, 0)), sum: computeChecksum(file.text) }))

export function watchFirstStart({ mesh, nodes }: Cluster): WatchedValues {
  const tunnelFiles = mesh?.interfaces.map(({ file }) => file.file) ?? []
  const tunnels = watchFiles(tunnelFiles)
  const stored = nodes.flatMap(node =>
    Object.entries(storedValueReaders).map(([name, read]) => ({
      name,
      host: node.name,
      sum: computeChecksum(`${knownValue(read(node))}`),
    })),
  )

  return {
    'tunnel-files': tunnels,
    'tunnel-check': tunnels,
    'node-files': watchFiles(nodes.flatMap(({ files }) => files).filter(file => !tunnelFiles.includes(file))),
    start: stored,
  }
}
