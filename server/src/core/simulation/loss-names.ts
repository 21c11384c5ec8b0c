/**
 * Things that are lost, as they are written on the command line and in the editor: `node:db1`, `rack:dc1/r1`, `dc:dc1`,
 * `tunnel:a/b`, `gateway:gw1`.
 */

import { hostNames, type Loss, type LossUnit, lossOf, tunnelName, tunnelsOf } from '../analysis/network/reachability.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import { listFirst } from '../format/words.ts'
import { nearestName } from '../strings/nearest-name.ts'
import type { ClusterProjection } from './cluster-projection.ts'

const kinds = ['node', 'rack', 'dc', 'tunnel', 'gateway'] as const
type Kind = (typeof kinds)[number]

export interface NamedLoss {
  readonly loss: Loss
  /** Names of what is lost, sorted; a gateway's node is among the nodes, too. */
  readonly nodes: readonly string[]
  readonly tunnels: readonly string[]
  readonly gateways: readonly string[]
  /** Of the tunnels those that no traffic between nodes uses. */
  readonly idleTunnels: readonly string[]
}

const hasKind = (word: string): boolean => kinds.some(kind => word.startsWith(`${kind}:`))

/**
 * Spells out a bare name such as `db1` or `east`, and checks that the target exists. `known` are the `losableWords` of
 * all clusters. A tunnel is left to `readLoss`, because its ends may be written in either order.
 */
export function resolveTarget(word: string, known: () => readonly string[]): Result<string> {
  if (word.startsWith('rack:') && !word.includes('/'))
    return err(`"${word}" is missing the datacenter. Use rack:DC/RACK.`)
  if (word.startsWith('tunnel:') && !word.includes('/'))
    return err(`"${word}" is missing the other end of the tunnel. Use tunnel:A/B.`)
  if (hasKind(word)) return ok(word)
  const all = new Set(known())
  const matches = [...all].filter(
    target => targetName(target) === word || (target.startsWith('rack:') && target.endsWith(`/${word}`)),
  )
  // Every node is also a host that can fail as a gateway, with the same effect.
  const distinct = matches.filter(target => target !== `gateway:${word}` || !all.has(`node:${word}`))
  if (distinct.length === 1) return ok(distinct[0]!)
  if (distinct.length > 1) return err(`"${word}" is ambiguous. Use one of ${listFirst(distinct, 10)}.`)
  const nearest = nearestName(word, [...all].map(targetName))
  const help =
    nearest === undefined
      ? 'Use a name, or node:NAME, rack:DC/RACK, dc:NAME, tunnel:A/B or gateway:NAME.'
      : `Did you mean "${nearest}"?`
  return err(`Unknown node, rack or datacenter "${word}". ${help}`)
}

const targetName = (target: string): string => target.slice(target.indexOf(':') + 1)

const kindNouns: { readonly [K in Kind]: string } = {
  node: 'node',
  rack: 'rack',
  dc: 'datacenter',
  tunnel: 'tunnel',
  gateway: 'gateway',
}

const kindOf = (target: string): Kind => target.slice(0, target.indexOf(':')) as Kind

/** Everything of a cluster that can be lost, by the word that names it. */
export function losableWords({ shape, network }: ClusterProjection): string[] {
  const words = new Set<string>()
  for (const name of shape.datacenters) words.add(`dc:${name}`)
  for (const rack of shape.racks)
    if (rack.name !== '') words.add(`rack:${shape.datacenters[rack.datacenter]}/${rack.name}`)
  for (const node of shape.nodes) words.add(`node:${node.name}`)
  for (const host of hostNames(shape, network)) words.add(`gateway:${host}`)
  if (network) for (const key of tunnelsOf(network)) words.add(`tunnel:${tunnelName(network.hosts, key)}`)
  return [...words]
}

/** What the words mean in a cluster, and those that mean nothing there. */
export function readLoss(
  words: readonly string[],
  projection: ClusterProjection,
): { readonly named: NamedLoss; readonly unknownWords: readonly string[] } {
  const { shape, network } = projection
  const units: LossUnit[] = []
  const unknownWords: string[] = []
  for (const word of words) {
    const unit = unitOf(word, projection)
    if (unit && lossOf(shape, network, [unit]).unknownUnits.length === 0) units.push(unit)
    else unknownWords.push(word)
  }
  const { loss, idleTunnels } = lossOf(shape, network, units)
  const names = hostNames(shape, network)
  const idle = idleTunnels.map(key => tunnelName(names, key))
  const sorted = (list: readonly string[]) => [...new Set(list)].sort()
  return {
    named: {
      loss,
      nodes: sorted([...loss.hosts].filter(host => host < shape.nodes.length).map(host => names[host]!)),
      tunnels: sorted([...[...loss.tunnels].map(key => tunnelName(names, key)), ...idle]),
      gateways: sorted(units.flatMap(unit => (unit.kind === 'gateway' ? [unit.name] : []))),
      idleTunnels: sorted(idle),
    },
    unknownWords,
  }
}

function unitOf(word: string, { shape, network }: ClusterProjection): LossUnit | undefined {
  const name = targetName(word)
  switch (kindOf(word)) {
    case 'node':
      return { kind: 'node', name }
    case 'gateway':
      return { kind: 'gateway', name }
    case 'dc':
      return { kind: 'datacenter', name }
    case 'rack':
      // Both names may hold a slash: the split that exists is meant.
      return splits(name)
        .map(([datacenter, rack]): LossUnit => ({ kind: 'rack', datacenter, rack }))
        .find(unit => lossOf(shape, network, [unit]).unknownUnits.length === 0)
    case 'tunnel':
      return splits(name)
        .map((between): LossUnit => ({ kind: 'tunnel', between }))
        .find(unit => lossOf(shape, network, [unit]).unknownUnits.length === 0)
  }
}

function splits(text: string): [string, string][] {
  const found: [string, string][] = []
  for (let slash = text.indexOf('/'); slash >= 0; slash = text.indexOf('/', slash + 1))
    found.push([text.slice(0, slash), text.slice(slash + 1)])
  return found
}

/** `Unknown node "db9". Did you mean "db1"?` */
export function describeUnknownTarget(target: string, known: readonly string[]): string {
  const noun = kindNouns[kindOf(target)]
  const names = known.filter(each => kindOf(each) === kindOf(target)).map(targetName)
  const nearest = nearestName(targetName(target), names)
  const start = `Unknown ${noun} "${targetName(target)}".`
  if (nearest !== undefined) return `${start} Did you mean "${nearest}"?`
  return names.length === 0 ? `${start} No ${noun} was found.` : `${start} Known ${noun}s: ${listFirst(names, 10)}.`
}
