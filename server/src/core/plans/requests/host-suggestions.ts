/** Guesses the name and the address of a new host from those of its neighbors. The user confirms each guess. */

import { unique } from '../../collections/lists.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import type { NewHost } from '../procedure.ts'

export interface HostContext {
  readonly datacenter: string | undefined
  /** The hosts that the user has already described. */
  readonly earlier: readonly NewHost[]
}

const listNeighbors = ({ datacenters }: Cluster, { datacenter }: HostContext): readonly Node[] =>
  datacenters.find(({ name }) => name === datacenter)?.nodes ?? []

export function suggestHostName(cluster: Cluster, context: HostContext): string | undefined {
  const hosts = [...cluster.nodes, ...(cluster.mesh?.hosts ?? []), ...context.earlier]
  const model = context.earlier.at(-1) ?? listNeighbors(cluster, context).at(-1)
  return (
    model &&
    continueSeries(
      model.name,
      hosts.map(({ name }) => name),
    )
  )
}

export function suggestHostAddress(cluster: Cluster, context: HostContext): string | undefined {
  const taken = [
    ...cluster.nodes.flatMap(({ knownAddresses }) => knownAddresses),
    ...(cluster.mesh?.interfaces ?? []).flatMap(({ addresses, peers }) => [
      ...addresses.map(({ address }) => formatIpAddress(address)),
      ...peers.flatMap(({ section }) => section.allowedIps.map(({ text }) => text.split('/')[0]!)),
    ]),
    ...context.earlier.map(({ address }) => address),
  ]
  const broadcast = listNeighbors(cluster, context).at(-1)?.addresses.effectiveBroadcast
  const model = context.earlier.at(-1)?.address ?? (broadcast?.kind === 'known' ? broadcast.value : undefined)
  const next = model?.includes('.') ? continueSeries(model, unique(taken)) : undefined
  return next !== undefined && Number(next.split('.').at(-1)) < 255 ? next : undefined
}

/** With `db03` as the model and `db06` taken, returns `db07`. A gap may be a host that was removed, so it stays. */
function continueSeries(model: string, taken: readonly string[]): string | undefined {
  const split = (text: string) => {
    const start = [...text].findLastIndex(character => character < '0' || character > '9') + 1
    return { prefix: text.slice(0, start), digits: text.slice(start) }
  }
  const { prefix, digits } = split(model)
  if (digits === '') return undefined

  const numbers = taken.map(split).flatMap(other => (other.prefix === prefix ? Number(other.digits) : []))
  const width = digits.startsWith('0') ? digits.length : 0
  return prefix + String(Math.max(Number(digits), ...numbers) + 1).padStart(width, '0')
}
