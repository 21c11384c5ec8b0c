/** Code lenses in the configuration of a client. */

import type { Client } from '../../model/client/client.ts'
import { listLocalDatacenters } from '../../model/client/client-routing.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { listSimulatedClusters } from '../../model/cluster/complete-cluster.ts'
import { assessUnit, failsElsewhere, replaceRequests } from '../../reports/keyspace/weakest-failure.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import { prepareAssessment } from '../../simulation/verdict/assess-failure.ts'
import { isSentBy } from '../../simulation/verdict/moved-traffic.ts'
import { knownValue } from '../../source/fact.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CodeLens } from '../editor-types.ts'

export function getClientCodeLenses(snapshot: Snapshot, path: string): readonly CodeLens[] {
  const lenses = listSimulatedClusters(snapshot).flatMap(cluster => {
    const own =
      cluster.nodes.length < 2 ? [] : cluster.clients.flatMap(client => createLenses(snapshot, cluster, client, path))
    // Several containers and profiles often share a line.
    return [...new Map(own.map(lens => [`${lens.span.start} ${lens.title}`, lens])).values()]
  })
  return lenses.sort((a, b) => a.span.start - b.span.start)
}

function createLenses(snapshot: Snapshot, cluster: Cluster, client: Client, path: string): readonly CodeLens[] {
  const [profile] = client.profiles
  const levels = client.profiles.map(({ consistency }) => consistency).filter(({ kind }) => kind === 'known')
  const settings = [profile.loadBalancing.localDatacenter, client.keyspace, ...levels, client]
  const span = [...(client.format === 'code' ? levels : []), ...settings]
    .map(setting => ('span' in setting ? setting.span : undefined))
    .find(candidate => candidate?.file.path === path)
  if (!span) return []
  const keyspace = cluster.keyspaces.find(({ name }) => name === knownValue(client.keyspace))
  const createLens = (title: string, lose: readonly string[]): CodeLens => ({
    span,
    title,
    command: {
      name: 'foretell.simulate',
      arguments: [{ lose, cluster: cluster.name, ...(keyspace && { keyspace: keyspace.name }) }],
    },
  })
  const lost = cluster.datacenters.length > 1 ? chooseDatacenter(snapshot, cluster, client) : undefined
  return [
    createLens('Simulate failure…', []),
    ...(lost === undefined ? [] : [createLens(`Simulate outage of datacenter ${lost}…`, [`dc:${lost}`])]),
  ]
}

/** Chooses a remote datacenter that the client cannot do without, as at QUORUM, or else its own. */
function chooseDatacenter(snapshot: Snapshot, cluster: Cluster, client: Client): string | undefined {
  const [local, second] = listLocalDatacenters(cluster, client, client.profiles[0])
  if (local === undefined || second !== undefined) return undefined
  const all = prepareAssessment(buildScenario(cluster), {}, snapshot)
  const own = all.expected.requests.filter(
    request => request.client === local && isSentBy(all.scenario.cluster, request, client),
  )
  const isNeeded = (name: string): boolean =>
    name !== local && failsElsewhere(assessUnit(replaceRequests(all, own), { kind: 'datacenter', name }))
  return cluster.datacenters.find(({ name }) => isNeeded(name))?.name ?? local
}
