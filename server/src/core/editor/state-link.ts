/** The link from a hover that rests on an assumption to the lines of foretell.yaml that replace it. */
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { needsAssumedNodes } from '../model/cluster/complete-cluster.ts'
import { takesStatedFacts } from '../model/cluster/single-node.ts'
import type { StateRequest } from '../reports/what-if/state-facts.ts'
import { listKeyspaceRequests } from '../simulation/requests/workload-requests.ts'
import type { LayeredHover } from './editor-types.ts'

const titles = { missing: 'List your nodes…', levels: 'List your levels…', memory: 'Enter the memory…' } as const

export const linkToFacts = (
  cluster: Cluster,
  subject: keyof typeof titles,
  keyspace?: string,
): NonNullable<LayeredHover['links']>[number] => ({
  title: titles[subject],
  command: {
    name: 'foretell.stateFacts',
    arguments: [{ cluster: cluster.name, subject, keyspace } satisfies StateRequest],
  },
})

/** Links to the nodes while they are assumed, and then to the levels. */
export function linkToAssumption(keyspace: Keyspace): NonNullable<LayeredHover['links']> {
  const { cluster, name } = keyspace
  if (!cluster || !takesStatedFacts(cluster)) return []
  if (needsAssumedNodes(cluster)) return [linkToFacts(cluster, 'missing')]
  return listKeyspaceRequests(keyspace).some(({ source }) => source === 'default')
    ? [linkToFacts(cluster, 'levels', name)]
    : []
}
