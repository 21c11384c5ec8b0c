/** Estimates the write traffic on each link that foretell.yaml declares, in each direction, during a failure. */

import { computeWriteTraffic } from '../../analysis/estimates/streaming-time.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import { sumBy } from '../../collections/lists.ts'
import { formatEstimateAmount } from '../../format/estimate.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { createEstimate, type DerivedEstimate, formulaSources } from './cluster-estimate.ts'
import { isDatacenterUnreachable } from './min-latency.ts'
import { findLinkPayloadRate } from './streaming-forecast.ts'
import { computeWriteRates, type KeyspaceWriteRates } from './write-rates.ts'

/** The traffic as a share of the link's capacity if its rate is declared, and in bytes per second otherwise. */
export interface LinkUtilization extends DerivedEstimate {
  readonly from: string
  readonly to: string
}

/**
 * Estimates the traffic on each link. Empty if some of the writes cannot be estimated, because their workload is only
 * partly declared or their keyspace uses SimpleStrategy.
 */
export function estimateLinkUtilization(cluster: Cluster, failure: Failure): readonly LinkUtilization[] {
  const { links } = cluster.config
  if (links.length === 0) return []
  const { writes, missing, assuming } = computeWriteRates(cluster, failure)
  if (missing.length > 0 || writes.some(({ replication }) => replication.kind === 'simple')) return []

  const names = cluster.datacenters.map(({ name }) => name as string)
  const isLinked = (a: string, b: string) =>
    a !== b && links.some(({ between }) => [a, b].every(name => between.some(end => end === name)))
  const directions = names.flatMap(from => names.filter(to => isLinked(from, to)).map(to => ({ from, to })))

  return directions.flatMap(({ from, to }): readonly LinkUtilization[] => {
    const sent = writes.filter(write => hasReplicasIn(write, to) && write.perSecond.has(from))
    const writesPerSecond = sumBy(sent, ({ perSecond }) => perSecond.get(from)!)
    const bytes = sumBy(sent, write => computeWriteTraffic(write.perSecond.get(from)!, write.meanWriteBytes, 1))
    if (bytes === 0 || isDatacenterUnreachable(cluster, failure, from, to)) return []

    const rate = findLinkPayloadRate(cluster, from, to)
    return [
      {
        from,
        to,
        title: `Write traffic on the link from ${from} to ${to}`,
        ...(rate ? createEstimate(bytes / rate, 'share', 'about') : createEstimate(bytes, 'B/s', 'about')),
        limitedBy: 'the write rate (each write is sent once to each remote datacenter with replicas)',
        formula: `writes × mean size${rate ? ' ÷ payload rate of the link' : ''}`,
        inputs: {
          writes: `${Number(writesPerSecond.toPrecision(3))}/s`,
          'mean size': formatEstimateAmount(bytes / writesPerSecond, 'B'),
          ...(rate ? { 'payload rate of the link': formatEstimateAmount(rate, 'B/s') } : {}),
        },
        source: formulaSources.remoteWrites,
        assuming: [
          ...assuming,
          'Savings from internode_compression are not counted.',
          'Headers, reads, hints and streaming are not counted.',
        ],
      },
    ]
  })
}

const hasReplicasIn = ({ replication }: KeyspaceWriteRates, datacenter: string) =>
  replication.kind === 'networkTopology' && (replication.rfByDatacenter.get(datacenter)?.total ?? 0) > 0
