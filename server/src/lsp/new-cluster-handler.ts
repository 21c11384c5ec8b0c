/** Handlers for a cluster that has no files yet: the sketch that a request names, and `foretell/newCluster`. */

import { LruCache } from '../core/cache/lru-cache.ts'
import { ok, type Result } from '../core/control-flow/result.ts'
import { createCluster } from '../core/new-cluster/create-cluster.ts'
import { networkKinds } from '../core/new-cluster/design.ts'
import { sketchCluster } from '../core/new-cluster/sketch.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import { createWorkspace } from '../core/workspace/workspace.ts'
import { findJsonStringProperty } from './from-lsp.ts'
import type { LanguageServerHost } from './host.ts'
import type { NewClusterResponse } from './new-cluster-requests.ts'

/** The what-if panel asks about the same sketch on every click. */
const recentSketch = new LruCache<string, Snapshot>(1)

export function getSketchSnapshot(sketch: string): Result<Snapshot> {
  const cached = recentSketch.get(sketch)
  if (cached) return ok(cached)
  const files = sketchCluster({ sketch })
  if (!files.ok) return files
  const workspace = createWorkspace()
  workspace.apply({ set: files.value })
  recentSketch.set(sketch, workspace.snapshot())
  return ok(workspace.snapshot())
}

export function handleNewCluster(host: LanguageServerHost, params: unknown): NewClusterResponse {
  const read = (name: string) => findJsonStringProperty(params, name)
  const network = networkKinds.find(kind => kind === (read('network') ?? networkKinds[0]))
  if (!network) return { problem: `The network must be one of ${networkKinds.join(', ')}.` }
  const folder = host.toDiskPath?.(read('folder') ?? '')
  if (folder === undefined || !host.clusterWriter)
    return { problem: 'Private keys need a folder on a disk. Run `foretell new` in a terminal instead.' }
  const request = {
    datacenters: read('datacenters') ?? '',
    network,
    cassandra: read('cassandra'),
    cluster: read('cluster'),
  }
  const result = createCluster(request, folder, host.clusterWriter, host.today())
  return result.ok ? {} : { problem: result.error }
}
