/** What the declared writes put on the declared links, in each direction, with whatever is lost. */
import type { Loss } from '../../analysis/network/reachability.ts'
import { writeTraffic } from '../../analysis/time/streaming-time.ts'
import { sayAmount } from '../../format/told-number.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { type DeclaredWrites, writesAfterLoss } from './declared-writes.ts'
import { type DerivedAmount, sourcesOfNumbers, toldAmount } from './foretold-number.ts'
import { isCutOff } from './request-floors.ts'
import { linkRate } from './streaming-forecast.ts'

/** A share of the link where its rate is declared, else bytes a second. */
export interface LinkUse extends DerivedAmount {
  readonly from: string
  readonly to: string
}

/** None where a part of the writes cannot be told: half declared, or placed without regard to datacenters. */
export function linkUse(cluster: Cluster, loss: Loss): readonly LinkUse[] {
  const { links } = cluster.declared
  if (links.length === 0) return []
  const { writes, missing, assuming } = writesAfterLoss(cluster, loss)
  if (missing.length > 0 || writes.some(({ replication }) => replication.kind === 'simple')) return []
  const names = cluster.datacenters.map(({ name }) => name as string)
  const isLinked = (a: string, b: string) =>
    a !== b && links.some(({ between }) => [a, b].every(name => between.some(end => end === name)))
  const directions = names.flatMap(from => names.filter(to => isLinked(from, to)).map(to => ({ from, to })))
  return directions.flatMap(({ from, to }): readonly LinkUse[] => {
    const sent = writes.filter(each => hasCopies(each, to) && each.perSecond.has(from))
    const count = sent.reduce((sum, { perSecond }) => sum + perSecond.get(from)!, 0)
    const bytes = sent.reduce((sum, each) => sum + writeTraffic(each.perSecond.get(from)!, each.meanWriteBytes, 1), 0)
    if (bytes === 0 || isCutOff(cluster, loss, from, to)) return []
    const rate = linkRate(cluster, from, to)
    return [
      {
        from,
        to,
        title: `Write traffic on the link from ${from} to ${to}`,
        ...(rate ? toldAmount(bytes / rate, 'share', 'about') : toldAmount(bytes, 'B/s', 'about')),
        limitedBy: 'the write rate; each write crosses once to every other datacenter',
        formula: `writes × mean size${rate ? ' ÷ payload rate of the link' : ''}`,
        inputs: {
          writes: `${Number(count.toPrecision(3))}/s`,
          'mean size': sayAmount(bytes / count, 'B'),
          ...(rate ? { 'payload rate of the link': sayAmount(rate, 'B/s') } : {}),
        },
        source: sourcesOfNumbers.remoteWrites,
        assuming: [
          ...assuming,
          'internode_compression saves nothing.',
          'Headers, reads, hints and streaming are not counted.',
        ],
      },
    ]
  })
}

const hasCopies = ({ replication }: DeclaredWrites, datacenter: string) =>
  replication.kind === 'networkTopology' && (replication.factors.get(datacenter)?.all ?? 0) > 0
