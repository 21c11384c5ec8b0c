/** The part of the page that the map lies on: it zooms, scrolls, and draws the map as it fits best. */

import type { ClusterMap } from '../../server/src/core/reports/cluster-map.ts'
import { type DrawnMap, drawMap, type MapEvents } from './cluster-map.ts'
import { element } from './element.ts'
import { type MapNumbers, showBadges } from './map-badges.ts'
import { bestLayout, scaleOf } from './map-layout.ts'

const [smallest, biggest] = [0.15, 8]

export interface MapCanvas {
  readonly view: HTMLElement
  /** `map` is drawn anew only when it is another one. */
  show(map: ClusterMap, lose: readonly string[], numbers: MapNumbers | undefined): void
  zoomBy(factor: number): void
  showAll(): void
  search(text: string): ReturnType<DrawnMap['search']>
}

interface Drawn {
  readonly map: ClusterMap
  readonly picture: DrawnMap
}

export function mapCanvas(events: MapEvents): MapCanvas {
  const view = element('div', { class: 'view' })
  let drawn: Drawn | undefined
  let [lost, wanted, zoom]: [readonly string[], string, number] = [[], '', 1]
  let badges: MapNumbers | undefined
  const room = () => ({ width: Math.max(1, view.clientWidth - 24), height: Math.max(1, view.clientHeight - 24) })
  const draw = (map: ClusterMap): Drawn => {
    drawn = { map, picture: drawMap(map, bestLayout(map, room()), events) }
    view.replaceChildren(drawn.picture.stage)
    drawn.picture.show(lost)
    showBadges(drawn.picture.stage, badges)
    drawn.picture.search(wanted)
    return drawn
  }
  const zoomTo = (factor: number) => {
    zoom = Math.min(biggest, Math.max(smallest, factor))
    if (!drawn) return
    const { stage, layout } = drawn.picture
    stage.style.zoom = String(zoom)
    // Names that nobody can read only blur the dots.
    stage.classList.toggle('far', layout.cell.name === 'dot' && zoom < 2.2)
  }
  const showAll = () => {
    if (!drawn || view.clientWidth === 0) return
    const isShaped = bestLayout(drawn.map, room()).width === drawn.picture.layout.width
    const { layout } = (isShaped ? drawn : draw(drawn.map)).picture
    zoomTo(Math.min(1.25, Math.max(scaleOf(layout, room()), 0.35)))
  }
  const wheel = (event: WheelEvent) => {
    if (!event.ctrlKey && !event.metaKey) return
    event.preventDefault()
    zoomTo(zoom * (event.deltaY < 0 ? 1.15 : 1 / 1.15))
  }
  view.addEventListener('wheel', wheel, { passive: false })
  new ResizeObserver(showAll).observe(view)
  return {
    view,
    show(map, lose, numbers) {
      lost = lose
      badges = numbers
      if (drawn?.map === map) {
        drawn.picture.show(lose)
        showBadges(drawn.picture.stage, badges)
        return
      }
      const isOther = drawn?.map.cluster !== map.cluster
      draw(map)
      if (isOther) showAll()
      else zoomTo(zoom)
    },
    zoomBy: factor => zoomTo(zoom * factor),
    showAll,
    search(text) {
      wanted = text
      return drawn?.picture.search(text) ?? { found: 0, first: undefined }
    },
  }
}
