/** The tunnels of the map with their state, for its lines and its menu. */

import { isTargetDown } from '../failure-targets.ts'
import type { PanelView } from '../view.ts'

export interface Tunnel {
  /** The failure target. A broken tunnel has none. */
  readonly id?: string
  /** Of a broken tunnel, the host whose file is at fault is first. */
  readonly ends: readonly [string, string]
  /** It is `idle` if one of its hosts is down, or if the link that it crosses is cut. */
  readonly state: 'broken' | 'cut' | 'idle' | 'up'
  /** Its position in the broken tunnels of the map. */
  readonly brokenIndex?: number
}

const stateOrder: readonly Tunnel['state'][] = ['broken', 'cut', 'idle', 'up']

export const getPairKey = (ends: readonly string[]): string => ends.toSorted().join('\n')

/** The broken ones come first, and the others keep their order whatever is down. */
export function listTunnels({ map, state: { lose }, answer }: PanelView): readonly Tunnel[] {
  const broken = (map.brokenTunnels ?? []).map(
    ({ ends }, brokenIndex): Tunnel => ({ ends, state: 'broken', brokenIndex }),
  )
  const brokenPairs = new Set(broken.map(({ ends }) => getPairKey(ends)))
  const lost = new Set(lose)
  const down = new Set([...(answer?.down ?? []), ...(map.snapshot?.down ?? [])])
  const isDown = (host: string): boolean => down.has(host) || lost.has(`gateway:${host}`)

  const others = map.links.flatMap(({ between: [a, b], tunnels, ends: allEnds }) => {
    const isLinkCut = a !== b && isTargetDown(lose, `link:${a}/${b}`)
    return tunnels.flatMap((name, index): readonly Tunnel[] => {
      const [id, ends] = [`tunnel:${name}`, allEnds[index]!]
      if (brokenPairs.size > 0 && brokenPairs.has(getPairKey(ends))) return []
      if (lost.has(id)) return [{ id, ends, state: 'cut' }]
      return [{ id, ends, state: isLinkCut || ends.some(isDown) ? 'idle' : 'up' }]
    })
  })
  return [...broken, ...others]
}

export const compareByUrgency = (a: Tunnel, b: Tunnel): number =>
  stateOrder.indexOf(a.state) - stateOrder.indexOf(b.state)

/** A click on a broken tunnel opens its file. Without an editor, it leads to the step that names the file. */
export function activateTunnel({ host, isEditor, toggle }: PanelView, { id, brokenIndex }: Tunnel): void {
  if (id !== undefined) toggle(id)
  else if (isEditor) host.send({ kind: 'open-tunnel', index: brokenIndex! })
  else document.querySelector('.steps')?.scrollIntoView({ block: 'nearest' })
}

export function describeTunnel({ map }: PanelView, { ends, state, brokenIndex = -1 }: Tunnel): string {
  const broken = map.brokenTunnels?.[brokenIndex]
  const suffix = {
    broken: `, broken: ${broken?.title} (${broken?.shortFile})`,
    cut: ', cut',
    idle: ', no contact',
    up: '',
  }
  return `tunnel ${ends.join(' – ')}${suffix[state]}`
}
