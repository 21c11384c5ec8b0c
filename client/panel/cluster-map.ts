/**
 * The map: datacenters, their racks and nodes, and the tunnels between them. Every thing is a toggle button: pressed is
 * lost. It is drawn once for a cluster; a press changes only what it changes.
 */

import { count } from '../../server/src/core/format/words.ts'
import type { ClusterMap, MapLink, MapSite } from '../../server/src/core/reports/cluster-map.ts'
import { moveByArrows } from './arrow-keys.ts'
import { drawing, element } from './element.ts'
import type { CellSize, MapLayout, PlacedRack, PlacedSite } from './map-layout.ts'

export interface DrawnMap {
  readonly stage: HTMLElement
  readonly layout: MapLayout
  /** Shows what is lost now. */
  show(lose: readonly string[]): void
  /** Marks the nodes whose name or address holds a text; how many there are, and the first. */
  search(text: string): { readonly found: number; readonly first: HTMLElement | undefined }
}

export interface MapEvents {
  /** A thing was pressed, by the id that `simulate` takes. */
  toggle(id: string): void
  /** Tunnels were pressed: of two sites, or inside of one. */
  openLink(link: MapLink): void
}

export function drawMap(map: ClusterMap, layout: MapLayout, events: MapEvents): DrawnMap {
  const inside = (site: MapSite) =>
    map.links.find(({ between }) => between[0] === site.name && between[1] === site.name)
  const lines = layout.links.map(({ link, path }) =>
    drawing('path', { d: path, 'data-link': linkId(link), 'stroke-width': 1 + Math.log2(1 + link.count) / 2 }),
  )
  const stage = element(
    'div',
    {
      class: `stage ${layout.cell.name} columns-${layout.columns}`,
      style: `width:${layout.width}px;height:${layout.height}px`,
    },
    drawing('svg', { width: layout.width, height: layout.height, class: 'lines', 'aria-hidden': 'true' }, ...lines),
    ...layout.sites.map(site => siteBox(site, layout.cell, inside(site.site), events)),
    ...layout.links.flatMap(({ link, x, y }) => {
      const style = `left:${x}px;top:${y}px`
      const use = element('div', { class: 'use', style, 'data-one': link.between[0], 'data-other': link.between[1] })
      return link.count > 0 ? [linkButton(link, events, style), use] : [use]
    }),
  )
  stage.addEventListener('click', ({ target }) => {
    const id = (target as HTMLElement).closest<HTMLElement>('[data-lose]')?.dataset.lose
    if (id !== undefined) events.toggle(id)
  })
  moveByArrows(stage, 'button')
  return { stage, layout, show: lose => showLost(stage, map, new Set(lose)), search: text => search(stage, text) }
}

const linkId = ({ between }: MapLink) => between.join(' – ')
const place = ({ x, y, width, height }: PlacedRack | PlacedSite) =>
  `left:${x}px;top:${y}px;width:${width}px;height:${height}px`

function siteBox(placed: PlacedSite, cell: CellSize, inside: MapLink | undefined, events: MapEvents): HTMLElement {
  const { site, racks } = placed
  const nodes = racks.reduce((sum, { rack }) => sum + rack.nodes.length, 0)
  const name = site.name || 'unknown DC'
  const canBeLost = site.name !== '' && nodes > 0
  return element(
    'div',
    { class: 'site', style: place(placed), role: 'group', 'aria-label': `datacenter ${name}` },
    element(
      'div',
      { class: 'head' },
      thing(
        canBeLost ? `dc:${site.name}` : undefined,
        'datacenter',
        name,
        `datacenter ${name}, ${count(nodes, 'node')}`,
      ),
      inside ? linkButton(inside, events) : undefined,
    ),
    ...racks.map(rack => rackBox(rack, site, cell)),
    site.gateways.length > 0
      ? element(
          'div',
          { class: 'gateways' },
          ...site.gateways.map(host => thing(`gateway:${host}`, 'gateway', `⇄ ${host}`, `gateway ${host}`)),
        )
      : undefined,
  )
}

function rackBox(placed: PlacedRack, site: MapSite, cell: CellSize): HTMLElement {
  const { rack, columns } = placed
  const name = rack.name || 'rack unknown'
  const canBeLost = rack.name !== '' && site.name !== ''
  const nodes = rack.nodes.map(node => {
    const label = `node ${node.name}${node.isGateway ? ', a gateway' : ''}${node.address ? `, ${node.address}` : ''}`
    const button = thing(`node:${node.name}`, `node${node.isGateway ? ' passes-on' : ''}`, node.name, label)
    button.dataset.search = `${node.name} ${node.address}`.toLowerCase()
    return button
  })
  return element(
    'div',
    { class: 'rack', style: place(placed), role: 'group', 'aria-label': `rack ${name}` },
    thing(canBeLost ? `rack:${site.name}/${rack.name}` : undefined, 'rack-name', name, `rack ${name} of ${site.name}`),
    element(
      'div',
      {
        class: 'nodes',
        style: `grid-template-columns:repeat(${columns},${cell.width}px);grid-auto-rows:${cell.height}px`,
      },
      ...nodes,
    ),
  )
}

/** Without an id it cannot be lost by itself. */
function thing(id: string | undefined, kind: string, name: string, label: string): HTMLButtonElement {
  return element(
    'button',
    {
      class: `thing ${kind}`,
      type: 'button',
      tabindex: -1,
      'data-lose': id,
      'data-label': label,
      'aria-label': label,
      'aria-pressed': 'false',
      title: label,
      disabled: id === undefined,
    },
    element('span', { class: 'name' }, name),
  )
}

function linkButton(link: MapLink, events: MapEvents, style?: string): HTMLElement {
  const [a, b] = link.between
  const where = a === b ? `inside ${a}` : `between ${a} and ${b}`
  const label = `${count(link.count, 'tunnel')} ${where}`
  return element(
    'button',
    {
      class: 'link',
      type: 'button',
      tabindex: -1,
      style,
      'data-link': linkId(link),
      'data-label': label,
      'aria-label': label,
      title: label,
      onclick: () => events.openLink(link),
    },
    element('span', { 'aria-hidden': 'true' }, '⇄ '),
    String(link.count),
  )
}

function showLost(stage: HTMLElement, map: ClusterMap, lost: ReadonlySet<string>): void {
  for (const button of stage.querySelectorAll<HTMLElement>('[data-lose]')) {
    const id = button.dataset.lose!
    const isPressed = lost.has(id) || (id.startsWith('node:') && lost.has(`gateway:${id.slice(5)}`))
    const isGone = isPressed || isLostAbove(button, lost)
    if (button.classList.contains('lost') === isGone && button.ariaPressed === String(isPressed)) continue
    button.classList.toggle('lost', isGone)
    button.ariaPressed = String(isPressed)
    const how = isPressed ? ', down' : ', down with its rack or datacenter'
    button.setAttribute('aria-label', `${button.dataset.label}${isGone ? how : ''}`)
  }
  for (const link of map.links) showLostTunnels(stage, link, lost)
}

function showLostTunnels(stage: HTMLElement, link: MapLink, lost: ReadonlySet<string>): void {
  const gone = link.tunnels.filter(name => lost.has(`tunnel:${name}`)).length
  for (const shown of stage.querySelectorAll(`[data-link="${CSS.escape(linkId(link))}"]`)) {
    shown.classList.toggle('lost', gone > 0 && gone === link.count)
    shown.classList.toggle('partly', gone > 0 && gone < link.count)
    if (shown instanceof HTMLElement)
      shown.setAttribute('aria-label', `${shown.dataset.label}${gone > 0 ? `, ${gone} down` : ''}`)
  }
}

function isLostAbove(button: HTMLElement, lost: ReadonlySet<string>): boolean {
  const above = [
    button.closest('.rack')?.querySelector('.rack-name'),
    button.closest('.site')?.querySelector('.datacenter'),
  ]
  return above.some(other => other instanceof HTMLElement && other !== button && lost.has(other.dataset.lose ?? ''))
}

function search(stage: HTMLElement, text: string): ReturnType<DrawnMap['search']> {
  const wanted = text.trim().toLowerCase()
  stage.classList.toggle('searched', wanted !== '')
  const found: HTMLElement[] = []
  for (const node of stage.querySelectorAll<HTMLElement>('[data-search]')) {
    const isFound = wanted !== '' && node.dataset.search!.includes(wanted)
    node.classList.toggle('found', isFound)
    if (isFound) found.push(node)
  }
  return { found: found.length, first: found[0] }
}
