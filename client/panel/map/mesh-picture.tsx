/** The map of a WireGuard mesh without Cassandra: its hosts on an ellipse, with a hub in the center. */

import type { JSX } from 'preact'
import { listMapNodes } from '../../../server/src/core/reports/map/map-nodes.ts'
import { compareNaturally } from '../../../server/src/core/strings/compare-strings.ts'
import { useArrowKeys } from '../parts/arrow-keys.ts'
import { joinClasses } from '../parts/basics.tsx'
import { useView } from '../view.ts'
import { mapInstructions } from './cluster-picture.tsx'
import { abbreviateNodes, countTunnels, maxDrawnTunnels, maxNamedNodes } from './map-layout.ts'
import { NodeButton } from './node.tsx'
import { collectNodeMarks } from './node-marks.ts'
import { TunnelLines } from './tunnel-lines.tsx'

export function MeshPicture(): JSX.Element {
  const view = useView()
  const { map, query, isNarrow } = view
  const region = useArrowKeys<HTMLElement>()
  const marks = collectNodeMarks(view)
  const hosts = listMapNodes(map).toSorted((a, b) => compareNaturally(a.name, b.name))

  if (hosts.length > maxNamedNodes) {
    const labels = abbreviateNodes(hosts, 9)
    return (
      <section class={joinClasses('map', 'mesh-cells', query && 'searched')} aria-label={mapInstructions} ref={region}>
        <div class="nodes" style={{ '--letters': Math.max(...[...labels.values()].map(({ length }) => length)) }}>
          {hosts.map(host => (
            <NodeButton key={host.name} node={host} style="number" label={labels.get(host.name)} marks={marks} />
          ))}
        </div>
        <TunnelLines drawsAll={false} shape="sagging" />
      </section>
    )
  }

  // Without a hub, the first host is at the upper left and the others follow counterclockwise.
  const hubs = hosts.filter(({ isGateway }) => isGateway)
  const center = hubs.length === 1 && hosts.length > 2 ? hubs[0] : undefined
  const outer = hosts.filter(host => host !== center)
  const locate = (index: number): { readonly '--x': string; readonly '--y': string } => {
    const turn = center ? index / outer.length : -(index + 0.5) / outer.length
    const radius = index < 0 ? 0 : 0.5
    const [x, y] = [Math.sin(2 * Math.PI * turn), -Math.cos(2 * Math.PI * turn)]
    return { '--x': (0.5 + radius * x).toFixed(3), '--y': (0.5 + radius * y).toFixed(3) }
  }
  const labels = abbreviateNodes(hosts, isNarrow ? 10 : 16)

  return (
    <section class="map mesh" aria-label={mapInstructions} ref={region}>
      {hosts.map(host => (
        <div key={host.name} class="place" style={locate(outer.indexOf(host))}>
          <NodeButton node={host} style="box" label={labels.get(host.name)} marks={marks} />
        </div>
      ))}
      <TunnelLines drawsAll={countTunnels(map) <= maxDrawnTunnels} shape="straight" />
    </section>
  )
}
