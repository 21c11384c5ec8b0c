/** The status bar, the tree and the map count the same nodes. */

import { expect, test } from 'vitest'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import { buildClusterMaps } from '../../../../server/src/core/reports/map/cluster-map.ts'
import { listMapNodes } from '../../../../server/src/core/reports/map/map-nodes.ts'
import { buildClusterTree } from '../../../../server/src/lsp/commands/cluster-tree-handler.ts'
import { computeWorkspaceStatus } from '../../../../server/src/lsp/commands/simulate-handler.ts'
import type { ClusterTreeNode } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { load } from '../../../support/ask-panel.ts'
import { listOrdersFiles } from '../../../support/orders-cluster.ts'

const countNodes = ({ kind, children }: ClusterTreeNode): number =>
  children.reduce((sum, child) => sum + countNodes(child), Number(kind === 'node'))

test.each([
  ['10.8.1.2', '10.8.1.1,10.8.1.2,10.8.1.3', 3],
  ['cass-02.shop.internal', 'cass-01.shop.internal,cass-02.shop.internal,cass-03.shop.internal', 3],
  ['10.8.1.4', '10.8.1.1,10.8.1.2,10.8.1.3', 4],
])('one file of host %s with the seeds %s', (address, seeds, count) => {
  const text = listOrdersFiles()
    ['hosts/fra-db1/cassandra.yaml']!.replaceAll('10.8.1.1', address)
    .replace(/seeds: .*/, `seeds: "${seeds}"`)
  const snapshot = load([{ path: 'cassandra.yaml', text }])

  const { clusters } = runToCompletion(buildClusterTree(snapshot, path => path))
  expect([
    computeWorkspaceStatus(snapshot).atLeast?.nodes,
    countNodes(clusters[0]!),
    listMapNodes(buildClusterMaps(snapshot)[0]!).length,
  ]).toEqual([count, count, count])
})
