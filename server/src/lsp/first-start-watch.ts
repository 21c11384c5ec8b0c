/** What the ticks of a first start rest on: the files that were copied, and the values that started nodes store. */

import { unique } from '../core/collections/lists.ts'
import type { Cluster } from '../core/model/cluster/cluster.ts'
import { storedValueReaders } from '../core/model/node/stored-values.ts'
import { knownValue } from '../core/source/fact.ts'
import { getOriginPath } from '../core/source/rendered-file.ts'
import type { SourceFile } from '../core/source/source-file.ts'
import { createSpan } from '../core/source/span.ts'
import { computeChecksum } from '../core/strings/checksum.ts'
import type { PlanView, WatchedValue } from './plan-requests.ts'

const watchFiles = (files: readonly SourceFile[]): readonly WatchedValue[] =>
  unique(files).map(file => ({ name: getOriginPath(createSpan(file, 0, 0)), sum: computeChecksum(file.text) }))

export function watchFirstStart({ mesh, nodes }: Cluster): NonNullable<PlanView['watched']> {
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
