/** Viewport of the cluster map. It handles zooming and scrolling, and picks the layout that fits best. */

import type { ClusterMap } from '../../server/src/core/reports/cluster-map.ts'
import { type ClusterMapEvents, type RenderedClusterMap, renderClusterMap } from './cluster-map.ts'
import { createElement } from './create-element.ts'
import { type ClusterMapEstimates, showClusterMapBadges } from './map-badges.ts'
import { showMapClients } from './map-clients.ts'
import { chooseBestMapLayout, computeFitScale } from './map-layout.ts'

const [minZoom, maxZoom] = [0.15, 8]

export interface MapCanvas {
  readonly view: HTMLElement
  /** Shows a map with a failure. The map is redrawn only if `map` is a different object than before. */
  show(map: ClusterMap, lose: readonly string[], estimates: ClusterMapEstimates | undefined): void
  zoomBy(factor: number): void
  zoomToFit(): void
  search(text: string): ReturnType<RenderedClusterMap['search']>
}

interface CurrentMap {
  readonly map: ClusterMap
  readonly rendered: RenderedClusterMap
}

export function createClusterMapCanvas(events: ClusterMapEvents): MapCanvas {
  const view = createElement('div', { class: 'view' })
  let current: CurrentMap | undefined
  let [downIds, query, zoom]: [readonly string[], string, number] = [[], '', 1]
  let badges: ClusterMapEstimates | undefined
  const getAvailableSize = () => ({
    width: Math.max(1, view.clientWidth - 24),
    height: Math.max(1, view.clientHeight - 24),
  })
  const draw = (map: ClusterMap): CurrentMap => {
    current = { map, rendered: renderClusterMap(map, chooseBestMapLayout(map, getAvailableSize()), events) }
    view.replaceChildren(current.rendered.stage)
    current.rendered.show(downIds)
    showClusterMapBadges(current.rendered.stage, badges)
    showMapClients(current.rendered.stage, map, badges?.workloads ?? [])
    current.rendered.search(query)
    return current
  }
  const zoomTo = (factor: number) => {
    zoom = Math.min(maxZoom, Math.max(minZoom, factor))
    if (!current) return
    const { stage, layout } = current.rendered
    stage.style.zoom = String(zoom)
    // Unreadably small names would only blur the dots.
    stage.classList.toggle('far', layout.cell.name === 'dot' && zoom < 2.2)
  }
  const zoomToFit = () => {
    if (!current || view.clientWidth === 0) return
    const isBestLayout = chooseBestMapLayout(current.map, getAvailableSize()).width === current.rendered.layout.width
    const { layout } = (isBestLayout ? current : draw(current.map)).rendered
    zoomTo(Math.min(1.25, Math.max(computeFitScale(layout, getAvailableSize()), 0.35)))
  }
  const onWheel = (event: WheelEvent) => {
    if (!event.ctrlKey && !event.metaKey) return
    event.preventDefault()
    zoomTo(zoom * (event.deltaY < 0 ? 1.15 : 1 / 1.15))
  }
  view.addEventListener('wheel', onWheel, { passive: false })
  new ResizeObserver(zoomToFit).observe(view)
  return {
    view,
    show(map, lose, estimates) {
      downIds = lose
      badges = estimates
      if (current?.map === map) {
        current.rendered.show(lose)
        showClusterMapBadges(current.rendered.stage, badges)
        showMapClients(current.rendered.stage, map, badges?.workloads ?? [])
        return
      }
      const isNewCluster = current?.map.cluster !== map.cluster
      draw(map)
      if (isNewCluster) zoomToFit()
      else zoomTo(zoom)
    },
    zoomBy: factor => zoomTo(zoom * factor),
    zoomToFit,
    search(text) {
      query = text
      return current?.rendered.search(text) ?? { matchCount: 0, firstMatch: undefined }
    },
  }
}
