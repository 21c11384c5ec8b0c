/** What is taken out of the files when nodes leave: their own files, their place in lists of seeds, their tunnels. */

import { normaliseAddress, showAddress } from '../ip/ip-network.ts'
import type { Node } from '../model/node/node.ts'
import { pathsOfNode } from '../model/node/node.ts'
import { knownValue } from '../source/fact.ts'
import { type Drafts, declare } from './file-drafts.ts'
import type { Situation } from './procedure.ts'
import { seedsAmong, writeSeeds } from './seed-lists.ts'

const isAmong = (nodes: readonly Node[]) => {
  const names = new Set<string>(nodes.map(({ name }) => name))
  return (node: Node | undefined) => node !== undefined && names.has(node.name)
}

/** Whether some list names one of the nodes. */
export function areSeeds({ cluster }: Situation, nodes: readonly Node[]): boolean {
  const addresses = new Set(nodes.flatMap(({ knownAs }) => knownAs))
  return cluster.nodes.some(({ seeds }) =>
    knownValue(seeds)?.some(({ value }) => value.address !== undefined && addresses.has(value.address)),
  )
}

/** Takes them out of every list; their datacenter gets a successor for each where it has other nodes. */
export function withoutSeeds(drafts: Drafts, now: Situation, leaving: readonly Node[]): void {
  const leaves = isAmong(leaving)
  const addresses = new Set(leaving.flatMap(({ knownAs }) => knownAs))
  const isLeaving = (seed: string) => addresses.has(normaliseAddress(seed) ?? seed)
  const homes = new Set(leaving.map(({ location }) => knownValue(location.datacenter)))
  writeSeeds(drafts, now, seeds => {
    const kept = seeds.filter(seed => !isLeaving(seed))
    if (kept.length === seeds.length) return seeds
    const free = now.cluster.nodes.filter(
      node =>
        homes.has(knownValue(node.location.datacenter)) &&
        !leaves(node) &&
        !kept.some(seed => node.knownAs.includes(normaliseAddress(seed) ?? seed)),
    )
    return [...kept, ...seedsAmong(free).slice(0, seeds.length - kept.length)]
  })
}

/** Takes away the files that are theirs alone, but for their ends of tunnels, and what foretell.yaml says of them. */
export function withoutNodeFiles(drafts: Drafts, now: Situation, leaving: readonly Node[]): void {
  const leaves = isAmong(leaving)
  const kept = new Set(now.cluster.nodes.flatMap(node => (leaves(node) ? [] : [...pathsOfNode(node)])))
  for (const node of leaving) {
    const tunnels = new Set(node.wireguard.map(({ file }) => file.path))
    for (const path of pathsOfNode(node)) {
      const kind = now.snapshot.parsed.get(path)?.kind
      if (kind && kind !== 'foretell-yaml' && !kept.has(path) && !tunnels.has(path)) drafts.remove(path)
    }
    declare(drafts, now, ['nodes', node.name], undefined)
  }
}

/** Takes away their ends of tunnels, and the blocks for them in the files of the other hosts. */
export function withoutTunnels(drafts: Drafts, now: Situation, names: ReadonlySet<string>): void {
  const ends = now.snapshot.meshes.flatMap(mesh => mesh.ends)
  const leaving = ends.filter(({ host }) => names.has(host.name))
  const addresses = new Set(leaving.flatMap(end => end.addresses.map(({ address }) => showAddress(address))))
  for (const { file } of leaving) drafts.remove(file.file.path)
  for (const { host, file, peers } of ends) {
    if (names.has(host.name)) continue
    // Which block is for whom, addresses tell also where keys do not.
    const gone = peers.filter(
      ({ peer }) => peer.allowedIps.length > 0 && peer.allowedIps.every(prefix => addresses.has(showAddress(prefix))),
    )
    const { path } = file.file
    let text = drafts.textOf(path)
    for (const { peer } of gone.toSorted((a, b) => b.peer.block.start - a.peer.block.start)) {
      const before = withoutHeadline(text.slice(0, peer.block.start), peer.name)
      text = `${before}${text.slice(peer.block.end).replace(/^\s*\n/, '')}`
    }
    if (gone.length > 0) drafts.write(path, `${text.trimEnd()}\n`)
  }
}

/** Without the comment above a block that only names it. */
function withoutHeadline(text: string, name: string | undefined): string {
  const lines = text.split('\n')
  const above = lines.at(-2)
  const names = above !== undefined && name !== undefined && above.replace(/^#\s*/, '').trim() === name
  return names && above.startsWith('#') ? `${lines.slice(0, -2).join('\n')}\n` : text
}
