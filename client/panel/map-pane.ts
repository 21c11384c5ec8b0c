/** The map with what is beside it: search, zoom, and the list of the tunnels between two sites. */
import type { MapLink } from '../../server/src/core/reports/cluster-map.ts'
import { element } from './element.ts'
import { type MapCanvas, mapCanvas } from './map-canvas.ts'

/** More tunnels than these are no list to read: searching finds the others. */
const mostListed = 60

export interface MapPane {
  readonly pane: HTMLElement
  readonly show: MapCanvas['show']
}

/** `choose` is called with the ids to lose from now on. */
export function mapPane(choose: (lose: readonly string[]) => void): MapPane {
  let lost: readonly string[] = []
  let opened: MapLink | undefined
  const toggle = (ids: readonly string[]) => {
    const isAll = ids.every(id => lost.includes(id))
    choose(isAll ? lost.filter(id => !ids.includes(id)) : [...new Set([...lost, ...ids])])
  }
  const tray = element('div', { class: 'tray', hidden: true })
  const openLink = (link: MapLink | undefined) => {
    opened = link
    tray.hidden = !link
    const close = () => openLink(undefined)
    if (link) tray.replaceChildren(...tunnelList(link, { lost, search: search.value, toggle, close }))
  }
  const canvas = mapCanvas({
    toggle: id => toggle([id]),
    openLink(link) {
      if (link.count === 1 && link.tunnels[0] !== undefined) toggle([`tunnel:${link.tunnels[0]}`])
      else openLink(opened === link ? undefined : link)
    },
  })
  const found = element('output', { class: 'found' })
  const find = () => {
    const answer = canvas.search(search.value)
    const number = answer.found > 0 ? `${answer.found} found` : 'none found'
    found.textContent = search.value.trim() === '' ? '' : number
    answer.first?.scrollIntoView({ block: 'center', inline: 'center' })
    openLink(opened)
  }
  const search = element('input', {
    type: 'search',
    placeholder: 'Find a node or address',
    'aria-label': 'Find a node or address on the map',
    oninput: find,
    onkeydown: event => {
      if ((event as KeyboardEvent).key === 'Enter') canvas.search(search.value).first?.focus()
    },
  })
  const tools = element(
    'div',
    { class: 'tools' },
    search,
    found,
    tool('−', 'Zoom out', () => canvas.zoomBy(1 / 1.4)),
    tool('Fit', 'Fit: show the whole map', canvas.showAll),
    tool('+', 'Zoom in', () => canvas.zoomBy(1.4)),
  )
  const label = 'Map: click to take something down; use the arrow keys to move'
  return {
    pane: element('section', { class: 'map', 'aria-label': label }, tools, canvas.view, tray),
    show(map, lose, numbers) {
      lost = lose
      canvas.show(map, lose, numbers)
      openLink(opened && map.links.find(({ between }) => String(between) === String(opened?.between)))
    },
  }
}

function tool(text: string, name: string, onclick: () => void): HTMLElement {
  return element('button', { type: 'button', class: 'plain', title: name, 'aria-label': name, onclick }, text)
}

interface TrayState {
  readonly lost: readonly string[]
  readonly search: string
  toggle(ids: readonly string[]): void
  close(): void
}

function tunnelList(link: MapLink, { lost, search, toggle, close }: TrayState): readonly HTMLElement[] {
  const [a, b] = link.between
  const ids = link.tunnels.map(name => `tunnel:${name}`)
  const wanted = search.trim().toLowerCase()
  const matching = link.tunnels.filter(name => name.toLowerCase().includes(wanted))
  const isLost = (name: string) => lost.includes(`tunnel:${name}`)
  const shown = [...matching.filter(isLost), ...matching.filter(name => !isLost(name))].slice(0, mostListed)
  const isAll = ids.every(id => lost.includes(id))
  const rest = matching.length - shown.length
  return [
    element(
      'div',
      { class: 'tray-head' },
      element('strong', {}, a === b ? `Tunnels inside ${a}` : `Tunnels between ${a} and ${b}`),
      link.tunnels.length === link.count
        ? element(
            'button',
            { type: 'button', class: 'plain', 'data-id': 'all tunnels', onclick: () => toggle(ids) },
            isAll ? 'Restore all' : `Take down all ${link.count}`,
          )
        : undefined,
      element('button', { type: 'button', class: 'plain', onclick: close }, 'Close'),
    ),
    element(
      'div',
      { class: 'chips' },
      ...shown.map(name =>
        element(
          'button',
          {
            type: 'button',
            class: `chip${isLost(name) ? ' lost' : ''}`,
            'data-id': name,
            'aria-pressed': String(isLost(name)),
            onclick: () => toggle([`tunnel:${name}`]),
          },
          name.replace('/', ' ⇄ '),
        ),
      ),
      rest > 0 ? element('span', { class: 'quiet' }, `and ${rest} more. Search for a node to find them.`) : undefined,
    ),
  ]
}
