/** Map pane: the cluster map with its search field, zoom buttons and the list of tunnels between two sites. */
import type { ClusterMapLink } from '../../server/src/core/reports/cluster-map.ts'
import { createElement } from './create-element.ts'
import { createClusterMapCanvas, type MapCanvas } from './map-canvas.ts'

/** A longer list of tunnels would be unreadable. The user finds the others by searching. */
const maxListedTunnels = 60

export interface MapPane {
  readonly pane: HTMLElement
  readonly show: MapCanvas['show']
}

/** Creates the pane. `onChange` is called with the ids of all targets that are now down. */
export function createClusterMapPane(onChange: (lose: readonly string[]) => void): MapPane {
  let downIds: readonly string[] = []
  let openedLink: ClusterMapLink | undefined
  const toggle = (ids: readonly string[]) => {
    const areAllDown = ids.every(id => downIds.includes(id))
    onChange(areAllDown ? downIds.filter(id => !ids.includes(id)) : [...new Set([...downIds, ...ids])])
  }
  const tray = createElement('div', { class: 'tray', hidden: true })
  const openLink = (link: ClusterMapLink | undefined) => {
    openedLink = link
    tray.hidden = !link
    const close = () => openLink(undefined)
    if (link) tray.replaceChildren(...renderTunnelList(link, { downIds, search: search.value, toggle, close }))
  }
  const canvas = createClusterMapCanvas({
    toggle: id => toggle([id]),
    openLink(link) {
      if (link.count === 1 && link.tunnels[0] !== undefined) toggle([`tunnel:${link.tunnels[0]}`])
      else openLink(openedLink === link ? undefined : link)
    },
  })
  const searchStatus = createElement('output', { class: 'found' })
  const onSearch = () => {
    const result = canvas.search(search.value)
    const statusText = result.matchCount > 0 ? `${result.matchCount} found` : 'none found'
    searchStatus.textContent = search.value.trim() === '' ? '' : statusText
    result.firstMatch?.scrollIntoView({ block: 'center', inline: 'center' })
    openLink(openedLink)
  }
  const search = createElement('input', {
    type: 'search',
    placeholder: 'Find a node or address',
    'aria-label': 'Find a node or address on the map',
    oninput: onSearch,
    onkeydown: event => {
      if ((event as KeyboardEvent).key === 'Enter') canvas.search(search.value).firstMatch?.focus()
    },
  })
  const toolbar = createElement(
    'div',
    { class: 'tools' },
    search,
    searchStatus,
    renderToolButton('−', 'Zoom out', () => canvas.zoomBy(1 / 1.4)),
    renderToolButton('Fit', 'Fit: show the whole map', canvas.zoomToFit),
    renderToolButton('+', 'Zoom in', () => canvas.zoomBy(1.4)),
  )
  const label = 'Map: click to take something down; use the arrow keys to move'
  return {
    pane: createElement('section', { class: 'map', 'aria-label': label }, toolbar, canvas.view, tray),
    show(map, lose, estimates) {
      downIds = lose
      canvas.show(map, lose, estimates)
      openLink(openedLink && map.links.find(({ between }) => String(between) === String(openedLink?.between)))
    },
  }
}

function renderToolButton(text: string, name: string, onclick: () => void): HTMLElement {
  return createElement('button', { type: 'button', class: 'plain', title: name, 'aria-label': name, onclick }, text)
}

interface TrayState {
  readonly downIds: readonly string[]
  readonly search: string
  toggle(ids: readonly string[]): void
  close(): void
}

function renderTunnelList(link: ClusterMapLink, { downIds, search, toggle, close }: TrayState): readonly HTMLElement[] {
  const [a, b] = link.between
  const ids = link.tunnels.map(name => `tunnel:${name}`)
  const query = search.trim().toLowerCase()
  const matching = link.tunnels.filter(name => name.toLowerCase().includes(query))
  const isDown = (name: string) => downIds.includes(`tunnel:${name}`)
  const listed = [...matching.filter(isDown), ...matching.filter(name => !isDown(name))].slice(0, maxListedTunnels)
  const areAllDown = ids.every(id => downIds.includes(id))
  const omittedCount = matching.length - listed.length
  return [
    createElement(
      'div',
      { class: 'tray-head' },
      createElement('strong', {}, a === b ? `Tunnels inside ${a}` : `Tunnels between ${a} and ${b}`),
      link.tunnels.length === link.count
        ? createElement(
            'button',
            { type: 'button', class: 'plain', 'data-id': 'all tunnels', onclick: () => toggle(ids) },
            areAllDown ? 'Restore all' : `Take down all ${link.count}`,
          )
        : undefined,
      createElement('button', { type: 'button', class: 'plain', onclick: close }, 'Close'),
    ),
    createElement(
      'div',
      { class: 'chips' },
      ...listed.map(name =>
        createElement(
          'button',
          {
            type: 'button',
            class: `chip${isDown(name) ? ' lost' : ''}`,
            'data-id': name,
            'aria-pressed': String(isDown(name)),
            onclick: () => toggle([`tunnel:${name}`]),
          },
          name.replace('/', ' ⇄ '),
        ),
      ),
      omittedCount > 0
        ? createElement('span', { class: 'quiet' }, `and ${omittedCount} more. Search for a node to find them.`)
        : undefined,
    ),
  ]
}
