/** Handlers for a cluster that has no files yet: the sketch that a request names, and `foretell/newCluster`. */

import { LruCache } from '../../core/cache/lru-cache.ts'
import { err, ok, type Result } from '../../core/control-flow/result.ts'
import { runToCompletion } from '../../core/control-flow/task.ts'
import { createCluster } from '../../core/new-cluster/create-cluster.ts'
import type { DesignRequest } from '../../core/new-cluster/design.ts'
import { networkKinds, outlineDesign, resolveDesign } from '../../core/new-cluster/design.ts'
import { sketchCluster } from '../../core/new-cluster/sketch.ts'
import { findFactors } from '../../core/remedies/remedy-change.ts'
import { applyTrial } from '../../core/reports/what-if/apply-trial.ts'
import { getTriedCluster } from '../../core/reports/what-if/tried-values.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { createWorkspace } from '../../core/workspace/workspace.ts'
import type { LanguageServerHost } from '../host.ts'
import { findJsonStringProperty, isRecord, parseWhatIfParams } from '../protocol/from-lsp.ts'
import type { NewClusterResponse } from '../protocol/new-cluster-requests.ts'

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
  const request = readDesignRequest(params)
  if (!request.ok) return { problem: request.error }
  if (isRecord(params) && params.dryRun === true) {
    const design = resolveDesign(request.value)
    return design.ok ? { design: outlineDesign(design.value) } : { problem: design.error }
  }
  const folder = host.toDiskPath?.(findJsonStringProperty(params, 'folder') ?? '')
  if (folder === undefined || !host.clusterWriter)
    return { problem: 'Private keys need a folder on a disk. Run `foretell new` in a terminal instead.' }
  const result = createCluster(request.value, folder, host.clusterWriter, host.today())
  return result.ok ? {} : { problem: result.error }
}

function readDesignRequest(params: unknown): Result<DesignRequest> {
  const read = (name: string) => findJsonStringProperty(params, name)
  const network = networkKinds.find(kind => kind === (read('network') ?? networkKinds[0]))
  if (!network) return err(`The network must be one of ${networkKinds.join(', ')}.`)
  const readList = (name: string) => [(isRecord(params) && params[name]) || []].flat().map(String)
  const datacenters = read('datacenters') ?? ''
  return ok({
    datacenters,
    network,
    cassandra: read('cassandra'),
    cluster: read('cluster'),
    replication: read('replication'),
    subnets: readList('subnets'),
    endpoints: readList('endpoints'),
    ...findTriedDesign(datacenters, params),
  })
}

function findTriedDesign(
  sketch: string,
  params: unknown,
): Pick<DesignRequest, 'datacenters' | 'replication'> | undefined {
  const { trial, replication } = parseWhatIfParams(params)
  const snapshot = trial && getSketchSnapshot(sketch)
  if (!snapshot?.ok) return undefined

  const tried = runToCompletion(applyTrial(snapshot.value, { cluster: snapshot.value.clusters[0]!.name, trial }))
  if (!tried.ok || tried.value.steps.length === 0) return undefined

  const { datacenters, keyspaces } = getTriedCluster(tried.value)
  const keyspace = keyspaces.find(({ isSystem }) => !isSystem)!
  return {
    datacenters: datacenters.map(({ name, nodes }) => `${name}:${nodes.length}`).join(),
    replication: replication ?? [...findFactors(keyspace)!].map(([name, rf]) => `${name}:${rf}`).join(),
  }
}
