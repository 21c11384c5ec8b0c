/**
 * The time at which a driver leaves a datacenter that has gone silent. It ignores gossip about a node while it has a
 * connection to it, and so waits until its own heartbeat fails.
 *
 * For the Java driver 4.19, that takes the heartbeat interval plus its timeout, or 35 s by default. Other drivers get
 * no time. If the nodes close their connections, as killed processes do, the failover is immediate.
 */

import type { Failure } from '../../analysis/network/reachability.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Client, Heartbeat } from '../../model/client/client.ts'
import { canFailOver, listLocalDatacenters } from '../../model/client/client-routing.ts'
import { listWorkloadConfigs } from '../../model/client/client-workloads.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'

interface HeartbeatEntry {
  readonly after: number
  readonly event: 'driver-failover'
  readonly text: string
}

/** Lists one entry for each heartbeat among the clients that fail over from a datacenter without live nodes. */
export function listHeartbeatEvents(
  cluster: Cluster,
  failure: Failure,
  keyspaces: readonly string[] | undefined,
): readonly HeartbeatEntry[] {
  const { datacenters, nodesByDatacenter } = getClusterAnalysisInput(cluster).topology
  const down = datacenters.filter((_, index) => nodesByDatacenter[index]!.every(node => failure.hosts.has(node)))
  if (down.length === 0 || down.length === datacenters.length) return []
  // A workload can give a client another level or datacenter than its files do. An undecided datacenter can be any.
  const switching = listWorkloadConfigs(cluster)
    .filter(
      ({ clients, failover }) =>
        failover.length > 0 && (clients.length === 0 || clients.some(name => down.includes(name))),
    )
    .map(({ failoverFrom }) => failoverFrom?.client)
  const failsOver = (client: Client): boolean =>
    switching.includes(client) ||
    client.profiles.some(
      profile =>
        canFailOver(profile) && listLocalDatacenters(cluster, client, profile).some(name => down.includes(name)),
    )
  const isSelected = ({ keyspace }: Client): boolean =>
    !keyspaces || keyspace.kind !== 'known' || keyspaces.includes(keyspace.value)
  const clients = cluster.clients.filter(client => !client.isSetupJob && isSelected(client) && failsOver(client))
  return [...groupBy(clients, ({ heartbeat }) => JSON.stringify(heartbeat)).values()].map(group => ({
    ...describeHeartbeat(msg`[client|clients] ${unique(group.map(({ name }) => name))}`, group[0]!.heartbeat),
    event: 'driver-failover',
  }))
}

function describeHeartbeat(clients: string, heartbeat: Heartbeat | undefined): Omit<HeartbeatEntry, 'event'> {
  const timeouts = `If the nodes go silent, requests of ${clients} time out until`
  if (!heartbeat) return { after: 0, text: `${timeouts} the driver's heartbeat fails. Its timing is unknown` }
  const [interval, timeout] = [heartbeat.intervalMillis / 1000, heartbeat.timeoutMillis / 1000]
  if (interval <= 0) return { after: 0, text: `${timeouts} the connections close, because the heartbeat is disabled` }
  return {
    after: interval + timeout,
    text: joinSentences(
      `Failover of ${clients} (heartbeat interval ${interval} s + timeout ${timeout} s).`,
      'Until then, requests time out, unless the nodes closed their connections',
    ),
  }
}
