/** The tunnels of the map with their state, for its lines and its menu. */

import type { FaultAnswer } from '../../../server/src/core/reports/what-if/fault-answers.ts'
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
  /** Set if it is broken by a fault of its own, and not as a consequence of one on a host. */
  readonly fault?: FaultAnswer | undefined
}

const stateOrder: readonly Tunnel['state'][] = ['broken', 'cut', 'idle', 'up']

export const getPairKey = (ends: readonly string[]): string => ends.toSorted().join('\n')

/** The broken ones come first, and the others keep their order whatever is down. */
export function listTunnels({ map, state: { lose }, answer }: PanelView): readonly Tunnel[] {
  const faults = new Map(
    (answer?.faults ?? []).toReversed().flatMap(fault => fault.tunnels.map(ends => [getPairKey(ends), fault] as const)),
  )
  const broken = (map.brokenTunnels ?? []).map(
    ({ ends }, brokenIndex): Tunnel => ({ ends, state: 'broken', brokenIndex, fault: faults.get(getPairKey(ends)) }),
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
  Number(!a.fault) - Number(!b.fault) || stateOrder.indexOf(a.state) - stateOrder.indexOf(b.state)

/** Finds the fault that breaks a tunnel: its own, or else one on a host at its ends. */
const findCause = ({ answer }: PanelView, { fault, ends }: Tunnel): FaultAnswer | undefined =>
  fault ?? answer?.faults?.find(({ hosts }) => ends.some(end => hosts.includes(end)))

/** A saved page may have no result for a tunnel. */
export const canActivateTunnel = ({ canToggle }: PanelView, { id }: Tunnel): boolean =>
  id === undefined || canToggle(id)

/** A click on a broken tunnel opens the file of its cause. Without an editor, it leads to the steps. */
export function activateTunnel(view: PanelView, tunnel: Tunnel): void {
  const { host, isEditor, toggle } = view
  const cause = findCause(view, tunnel)
  if (tunnel.id !== undefined) toggle(tunnel.id)
  else if (!isEditor) document.querySelector('.steps')?.scrollIntoView({ block: 'nearest' })
  else host.send(cause ? { kind: 'open-fault', id: cause.id } : { kind: 'open-tunnel', index: tunnel.brokenIndex! })
}

export function describeTunnel(view: PanelView, tunnel: Tunnel): string {
  const { ends, state, brokenIndex = -1 } = tunnel
  const broken = view.map.brokenTunnels?.[brokenIndex]
  const cause = broken && findCause(view, tunnel)
  const suffix = {
    broken: `, broken: ${cause?.headline ?? broken?.title} (${(cause?.places[0] ?? broken)?.shortFile})`,
    cut: ', cut',
    idle: ', no contact',
    up: '',
  }
  return `tunnel ${ends.join(' – ')}${suffix[state]}`
}
