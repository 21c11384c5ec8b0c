/** The clusters that the tests of remedies share, and the editor's actions for their findings. */

import { getRemedyActions } from '../../../server/src/core/editor/remedy-actions.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { type ClusterSpec, threeRacks } from './cluster-spec.ts'

export const use = (level: string, ...clients: readonly string[]) => ({ read: level, write: level, clients })
export const rfTwo: ClusterSpec = {
  nodes: { east: threeRacks },
  replication: { east: 2 },
  workload: use('QUORUM', 'east'),
}
export const twoSites = { nodes: { east: threeRacks, west: threeRacks }, replication: { east: 3, west: 3 } }
export const twoRacks: ClusterSpec = {
  nodes: { east: ['r1', 'r2', 'r1', 'r2'] },
  replication: { east: 3 },
  workload: use('LOCAL_QUORUM', 'east'),
}
export const oneNode = 'failure/lost-with-one-node'

export function load(files: Iterable<readonly [string, string]>): Snapshot {
  const workspace = createWorkspace()
  workspace.apply({ set: [...files].map(([path, text]) => ({ path, text })) })
  return workspace.snapshot()
}

export function listActions(files: Iterable<readonly [string, string]>, rule: string) {
  const snapshot = load(files)
  return getRemedyActions(
    snapshot,
    snapshot.findings.filter(finding => finding.rule === rule),
  )
}
