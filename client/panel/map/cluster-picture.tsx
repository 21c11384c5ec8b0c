/** The map of a cluster: a card for each datacenter, with the links and tunnels between them. */

import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import type { ClusterMap } from '../../../server/src/core/reports/map/cluster-map.ts'
import { listMapDatacenterNodes } from '../../../server/src/core/reports/map/map-nodes.ts'
import { useArrowKeys } from '../parts/arrow-keys.ts'
import { joinClasses } from '../parts/basics.tsx'
import { useView } from '../view.ts'
import { DatacenterCard } from './datacenter-card.tsx'
import { LinkBrackets, LinkButton, LinkMenu } from './links.tsx'
import { chooseLayout, countTunnels } from './map-layout.ts'
import { Gateway } from './node.tsx'
import { collectNodeMarks } from './node-marks.ts'
import { TunnelLines } from './tunnel-lines.tsx'
import { TunnelMenu } from './tunnel-menu.tsx'

export const mapInstructions = 'Map: click to take something down; use the arrow keys to move'

export function ClusterPicture(): JSX.Element {
  const view = useView()
  const { map, width, isNarrow, query } = view
  const region = useArrowKeys<HTMLElement>()
  const layout = chooseLayout({ ...map, sites: useDatacenterOrder(map) }, width, isNarrow)
  const { arrangement, columns, gap, headWidth, cards, hubs, drawsAllTunnels } = layout
  const marks = collectNodeMarks(view)

  // In a row of cards, a straight line to a far gateway would cross the one between.
  const isWired = drawsAllTunnels && (arrangement === 'pair' || arrangement === 'stack')
  const hasTunnels = countTunnels(map) > 0 || !!map.brokenTunnels?.length
  const network = [
    hasTunnels && <TunnelMenu key="tunnels" />,
    ...hubs.map(name => <Gateway key={`gateway ${name}`} name={name} />),
  ]
  const classes = joinClasses(
    'map',
    arrangement,
    layout.hasRacksBeside && 'racks-beside',
    hasTunnels && 'meshed',
    drawsAllTunnels && 'wired',
    query && 'searched',
  )

  return (
    <section class={classes} aria-label={mapInstructions} ref={region}>
      <div class="cards" style={{ '--columns': columns, '--between': `${gap}px`, '--head': `${headWidth}px` }}>
        {cards.map((datacenter, index) => (
          // A datacenter gets its assumed name once its nodes are tried, and must keep its controls.
          <DatacenterCard
            key={datacenter.size?.assumedName ?? datacenter.name}
            datacenter={datacenter}
            index={index}
            layout={layout}
            marks={marks}
          />
        ))}
        {arrangement === 'pair' && (
          <div class="between">
            <LinkButton between={[cards[0]!.name, cards[1]!.name]} />
            {network}
          </div>
        )}
        {(arrangement === 'row' || arrangement === 'stack') && <LinkBrackets layout={layout} />}
      </div>
      {arrangement !== 'pair' && (
        <div class="network">
          {arrangement === 'grid' && <LinkMenu datacenters={cards.map(({ name }) => name).filter(Boolean)} />}
          {network}
        </div>
      )}
      {hasTunnels && (
        <TunnelLines
          drawsAll={drawsAllTunnels}
          shape={isWired ? 'wired' : 'sagging'}
          drawsRoutes={arrangement === 'pair'}
        />
      )}
    </section>
  )
}

/** Of three or more datacenters, the largest comes first. A trial that changes their sizes moves no card. */
function useDatacenterOrder({ cluster, sites: datacenters }: ClusterMap): ClusterMap['sites'] {
  const first = useRef<{ readonly cluster: string; readonly names: readonly string[] }>(undefined)
  if (first.current?.cluster !== cluster) {
    const bySize = datacenters.toSorted((a, b) => listMapDatacenterNodes(b).length - listMapDatacenterNodes(a).length)
    first.current = { cluster, names: (datacenters.length > 2 ? bySize : datacenters).map(({ name }) => name) }
  }

  const { names } = first.current
  const rank = (name: string): number => (names.includes(name) ? names.indexOf(name) : names.length)
  return datacenters.toSorted((a, b) => rank(a.name) - rank(b.name))
}
