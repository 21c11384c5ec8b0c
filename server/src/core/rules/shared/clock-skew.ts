/** What the `clockSkew` of foretell.yaml does to a cluster. */

import { formatDuration } from '../../format/duration.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'

/** The timeouts after which a replica drops a request, each with the requests that it applies to. */
const timeouts = [
  ['write_request_timeout', 'writes'],
  ['read_request_timeout', 'reads'],
  ['counter_write_request_timeout', 'counter writes'],
  ['range_request_timeout', 'range reads'],
] as const

export interface ReachedTimeout {
  readonly node: Node
  readonly setting: string
  readonly millis: number
  /** A sentence without its period. */
  readonly effect: string
}

/** Finds the shortest timeout that the skew reaches, on a node that takes the age of a request from its sender. */
export function findTimeoutWithinSkew({ config, nodes }: Cluster): ReachedTimeout | undefined {
  const skew = config.clockSkewMillis?.value
  if (skew === undefined || nodes.length < 2) return undefined
  const [shortest] = nodes
    .filter(node => knownValue(getBooleanSetting(node, 'internode_timeout')))
    .flatMap(node =>
      timeouts.flatMap(([setting, requests]) => {
        const millis = knownValue(getNumberSetting(node, setting))
        return millis !== undefined && millis <= skew ? { node, setting, millis, requests } : []
      }),
    )
    .sort((a, b) => a.millis - b.millis)
  return (
    shortest && {
      ...shortest,
      effect: `A node whose clock is ${formatDuration(skew)} behind has its ${shortest.requests} dropped, while every node is up`,
    }
  )
}

export const describeWriteOrder = (skewMillis: number): string =>
  `Of two writes to one cell less than ${formatDuration(skewMillis)} apart, the earlier can win.`
