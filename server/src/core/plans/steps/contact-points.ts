/** The clients that can start only through one node, and the step that gives them another before that node leaves. */

import { unique } from '../../collections/lists.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Client } from '../../model/client/client.ts'
import { listContactNodes } from '../../model/client/contact-nodes.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { draftContactPointMove } from '../edits/client-edits.ts'
import { createPlanFileDrafts } from '../edits/file-drafts.ts'
import { formatNodes } from '../output/name-lists.ts'
import type { PlanClusterState, PlanPrecondition, PlanStep } from '../procedure.ts'

/** Lists the clients whose contact points lead to no other node. */
function listDependentClients({ clients, nodes }: Pick<Cluster, 'clients' | 'nodes'>, node: string): readonly Client[] {
  return clients.filter(client => {
    const [first, second] = listContactNodes(nodes, client)
    return first?.name === node && !second && !client.hasUnknownContactPoints
  })
}

const formatClients = (clients: readonly Client[]): string =>
  formatNodes(unique(clients.map(({ name }) => name)), 'client')

/** Warns of the clients that cannot start while one of these nodes is out of service. */
export function listContactPointWarnings(cluster: Cluster, nodes: readonly Node[]): readonly PlanPrecondition[] {
  return nodes.flatMap(({ name }) => {
    const clients = listDependentClients(cluster, name)
    if (clients.length === 0) return []
    const description = joinSentences(
      `Node ${name} is the only contact point of ${formatClients(clients)}.`,
      'A client cannot start while its contact points are down, so give it a second one first.',
    )
    return { description }
  })
}

/** Creates the step that replaces a leaving node as a contact point, or no step if every client has another one. */
export function listContactPointSteps({ cluster }: PlanClusterState, { name }: Node): readonly PlanStep[] {
  const clients = listDependentClients(cluster, name)
  if (clients.length === 0) return []

  return [
    {
      title: `Give ${formatClients(clients)} another contact point`,
      purpose: 'clients',
      guarantee: 'as before',
      edit(state) {
        // After an edit that removes the node and skips this step, the client no longer belongs to the cluster.
        const current = state.snapshot.clients.filter(({ id }) => clients.some(client => client.id === id))
        const pending = listDependentClients({ clients: current, nodes: cluster.nodes }, name)

        const drafts = createPlanFileDrafts(state)
        draftContactPointMove(drafts, cluster, pending, name)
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
