/** The list of all tunnels, which also serves the keyboard. */

import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { pluralize } from '../../../server/src/core/format/text-format.ts'
import { createHostNamer } from '../../../server/src/core/reports/map/map-nodes.ts'
import { Button, joinClasses } from '../parts/basics.tsx'
import { Icon, Sign } from '../parts/icons.tsx'
import { Menu } from '../parts/menu.tsx'
import { useView } from '../view.ts'
import { countTunnels } from './map-layout.ts'
import {
  activateTunnel,
  canActivateTunnel,
  compareByUrgency,
  describeTunnel,
  getPairKey,
  listTunnels,
  type Tunnel,
} from './tunnels.ts'

/** More would be unreadable. The user finds the others by a host's name. */
const maxListedTunnels = 60

export function TunnelMenu(): JSX.Element {
  const view = useView()
  const { map, state, isNarrow } = view
  const cutCount = state.lose.filter(id => id.startsWith('tunnel:')).length
  const brokenCount = map.brokenTunnels?.length ?? 0
  const label = [
    brokenCount > 0 && <Sign key="broken" name="WARN" label={`${brokenCount} broken,`} />,
    brokenCount === 0 && cutCount > 0 && <Sign key="cut" name="FAIL" label={`${cutCount} cut,`} />,
    pluralize(countTunnels(map), isNarrow ? 'tunnel' : 'WireGuard tunnel'),
  ]
  if (!view.canTry && !listTunnels(view).some(tunnel => canActivateTunnel(view, tunnel)))
    return (
      <div class="tunnel-menu">
        <span>{label}</span>
      </div>
    )

  return (
    <Menu name="Tunnels" class="tunnel-menu" controls="network" label={[label, <Icon key="icon" name="down" />]}>
      {() => <TunnelList />}
    </Menu>
  )
}

const signs = { broken: 'WARN', cut: 'FAIL', idle: 'UNUSED', up: 'OK' } as const
const words = { broken: 'broken', cut: 'cut', idle: 'no contact', up: '' } as const

export function TunnelList(): JSX.Element {
  const view = useView()
  const { map, state, toggle, canTry } = view
  const [query, setQuery] = useState('')
  const tunnels = listTunnels(view)
  const nameHost = createHostNamer(map)

  // Those that were broken or cut when the list opened are first. A later click moves no row.
  const [urgent] = useState(() => new Set(tunnels.filter(({ state }) => state === 'cut').map(({ id }) => id)))
  const rank = (tunnel: Tunnel): Tunnel =>
    tunnel.state === 'broken' ? tunnel : { ...tunnel, state: urgent.has(tunnel.id) ? 'cut' : 'up' }
  const matching = tunnels
    .filter(({ ends }) => ends.some(host => host.toLowerCase().includes(query)))
    .sort((a, b) => compareByUrgency(rank(a), rank(b)))
  const omitted = (query === '' ? Math.max(countTunnels(map), tunnels.length) : matching.length) - maxListedTunnels

  const wholeLinks = map.links.filter(
    ({ between: [a, b], count, tunnels: names }) =>
      canTry && !map.isMesh && a !== b && a && b && count > 1 && count === names.length,
  )

  return (
    <div class="tunnel-list">
      <input
        aria-label="Find a host"
        placeholder="Find a host"
        spellcheck={false}
        onInput={({ currentTarget }) => setQuery(currentTarget.value.trim().toLowerCase())}
      />
      {matching.slice(0, maxListedTunnels).map(tunnel => (
        <button
          key={getPairKey(tunnel.ends)}
          type="button"
          class={joinClasses('button item', tunnel.state)}
          aria-label={describeTunnel(view, tunnel)}
          aria-pressed={tunnel.state === 'broken' ? undefined : tunnel.state === 'cut'}
          aria-disabled={!canActivateTunnel(view, tunnel) || undefined}
          data-tip={tunnel.ends.join(' – ')}
          onClick={() => activateTunnel(view, tunnel)}
        >
          <Sign name={signs[tunnel.state]} />
          {tunnel.ends.map(nameHost).join(' – ')} <span class="aside quiet">{words[tunnel.state]}</span>
        </button>
      ))}
      {omitted > 0 && <p class="quiet">and {omitted} more. Type a host's name to find them.</p>}
      {wholeLinks.length > 0 && <hr />}
      {wholeLinks.map(({ between: [a, b], tunnels: names }) => {
        const ids = names.map(name => `tunnel:${name}`)
        return (
          <Button key={`${a} ${b}`} look="item" onClick={() => toggle(...ids)}>
            {ids.every(id => state.lose.includes(id)) ? 'Restore' : 'Cut'} all between {a} and {b}
          </Button>
        )
      })}
    </div>
  )
}
