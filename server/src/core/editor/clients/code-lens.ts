/** Code lenses in the configuration of a client. */

import type { Client } from '../../model/client/client.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { listSimulatedClusters } from '../../model/cluster/complete-cluster.ts'
import { knownValue } from '../../source/fact.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CodeLens } from '../editor-types.ts'

export function getClientCodeLenses(snapshot: Snapshot, path: string): readonly CodeLens[] {
  const lenses = listSimulatedClusters(snapshot).flatMap(cluster => {
    const own = cluster.nodes.length < 2 ? [] : cluster.clients.flatMap(client => createLenses(cluster, client, path))
    // Several containers and profiles often share a line.
    return [...new Map(own.map(lens => [`${lens.span.start} ${lens.title}`, lens])).values()]
  })
  return lenses.sort((a, b) => a.span.start - b.span.start)
}

function createLenses(cluster: Cluster, client: Client, path: string): readonly CodeLens[] {
  const [profile] = client.profiles
  const levels = client.profiles.map(({ consistency }) => consistency).filter(({ kind }) => kind === 'known')
  const settings = [profile.loadBalancing.localDatacenter, client.keyspace, ...levels, client]
  const span = [...(client.format === 'code' ? levels : []), ...settings]
    .map(setting => ('span' in setting ? setting.span : undefined))
    .find(candidate => candidate?.file.path === path)
  if (!span) return []
  const keyspace = cluster.keyspaces.find(({ name }) => name === knownValue(client.keyspace))
  const target = { lose: [], cluster: cluster.name, ...(keyspace && { keyspace: keyspace.name }) }
  return [{ span, title: 'Simulate failure…', command: { name: 'foretell.simulate', arguments: [target] } }]
}
