/** The clients that can start only through one node, and the step that gives them another before that node leaves. */

import { unique } from '../collections/lists.ts'
import type { Client } from '../model/client/client.ts'
import { listContactNodes } from '../model/client/contact-nodes.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { Node } from '../model/node/node.ts'
import { draftContactPointMove } from './client-edits.ts'
import { createPlanFileDrafts } from './file-drafts.ts'
import { formatNodes } from './name-lists.ts'
import type { PlanClusterState, PlanStep } from './procedure.ts'

/** Lists the clients whose contact points lead to no other node. */
export function listDependentClients({ clients, nodes }: Cluster, node: string): readonly Client[] {
  return clients.filter(client => {
    const [first, second] = listContactNodes(nodes, client)
    return first?.name === node && !second && !client.hasUnknownContactPoints
  })
}

export const formatClients = (clients: readonly Client[]): string =>
  formatNodes(unique(clients.map(({ name }) => name)), 'client')

/** Creates the step that replaces a leaving node as a contact point, or no step if every client has another one. */
export function listContactPointSteps({ cluster }: PlanClusterState, { name }: Node): readonly PlanStep[] {
  const clients = listDependentClients(cluster, name)
  if (clients.length === 0) return []

  return [
    {
      title: `Give ${formatClients(clients)} another contact point`,
      guarantee: 'as before',
      edit(state) {
        const drafts = createPlanFileDrafts(state)
        draftContactPointMove(drafts, state.cluster, listDependentClients(state.cluster, name), name)
        return drafts.contents
      },
      actions: () => [
        {
          kind: 'do',
          instruction: `Deploy ${formatClients(clients)} with a contact point other than node ${name}.`,
          verify: 'A newly started instance must connect.',
          undo: 'Restore the previous contact point.',
        },
      ],
      outOfOrder: `A client whose only contact point is node ${name} keeps running, but cannot start again.`,
    },
  ]
}
