/** The network in the cluster picture: the links between datacenters, and their tunnels. */
import { pluralize } from '../../server/src/core/format/text-format.ts'
import type { ClusterMap, ClusterMapLink } from '../../server/src/core/reports/cluster-map.ts'
import { renderButton, renderCollapsed } from './controls.ts'
import { createElement, createSvgElement } from './create-element.ts'
import { isTargetDown } from './failure-targets.ts'
import type { PictureState } from './picture-marks.ts'
import { updateChildren } from './update-children.ts'

/** More would be unreadable. The user finds further tunnels by searching. */
const [maxListedTunnels, maxDrawnPaths, maxOpenLinks] = [60, 12, 10]

/** This many datacenters fit in one row, with their links drawn below them. */
const maxSitesInRow = 4

export interface NetworkPicture {
  readonly layout: 'pair' | 'row' | 'grid'
  /** The link that stands between the sites, if there are exactly two. */
  readonly between: HTMLElement | undefined
  readonly below: readonly Element[]
  /** The list of tunnels that a click on their number opens. */
  readonly tray: HTMLElement
  inside(site: string): HTMLElement | undefined
  filterTunnels(query: string): void
  show(state: PictureState): void
}

type Toggle = (ids: readonly string[]) => void

export function renderTargetButton(id: string, kind: string, name: string, label: string): HTMLButtonElement {
  const attributes = { type: 'button', tabindex: -1, 'aria-pressed': 'false', 'aria-label': label }
  return createElement('button', { ...attributes, class: `thing ${kind}`, 'data-lose': id, 'data-label': label }, name)
}

export function createNetworkPicture(map: ClusterMap, stage: HTMLElement, toggle: Toggle): NetworkPicture {
  let [lose, query, opened]: [readonly string[], string, ClusterMapLink | undefined] = [[], '', undefined]
  const tray = createElement('div', { class: 'tray', hidden: true })
  const open = (link: ClusterMapLink | undefined) => {
    opened = link
    tray.hidden = !link
    updateChildren(tray, link ? renderTunnelList(link, { lose, query, toggle, close: () => open(undefined) }) : [])
  }
  const tunnelButtons = new Map(
    map.links
      .filter(({ count }) => count > 0)
      .map(link => {
        const onclick = () =>
          link.count === 1 ? toggle([`tunnel:${link.tunnels[0]}`]) : open(opened === link ? undefined : link)
        return [link, createElement('button', { type: 'button', class: 'thing tunnels', tabindex: -1, onclick })]
      }),
  )
  const findTunnelButton = (a: string, b: string) =>
    [...tunnelButtons].find(([{ between }]) => String(between) === `${a},${b}` || String(between) === `${b},${a}`)?.[1]
  const links = map.sites
    .flatMap((a, index) => map.sites.slice(index + 1).map(b => [a.name, b.name] as const))
    .flatMap(pair => renderLink(map, pair, findTunnelButton(...pair)) ?? [])
  const isPair = map.sites.length === 2 && links.length === 1
  const linkRow = createElement('div', { class: 'links' }, ...(isPair ? [] : links))
  const lines = createSvgElement('svg', { class: 'lines', 'aria-hidden': 'true' })
  const drawLines = () => updateChildren(lines, drawFailedPaths(stage, lose))
  new ResizeObserver(drawLines).observe(stage)
  const gateways = map.sites.flatMap(site => [
    ...site.gateways,
    ...site.racks.flatMap(({ nodes }) => nodes.flatMap(({ name, isGateway }) => (isGateway ? name : []))),
  ])
  const layout = links.length > 0 && map.sites.length <= maxSitesInRow ? 'row' : 'grid'
  return {
    layout: isPair ? 'pair' : layout,
    between: isPair ? links[0] : undefined,
    below: [
      links.length > maxOpenLinks ? renderCollapsed('links', [pluralize(links.length, 'link')], linkRow) : linkRow,
      lines,
    ],
    tray,
    inside: site => findTunnelButton(site, site),
    filterTunnels(text) {
      query = text
      open(opened)
    },
    show(state) {
      lose = state.lose
      const lostGateways = gateways.filter(
        name => state.answer?.down.includes(name) || lose.includes(`gateway:${name}`),
      )
      for (const [link, button] of tunnelButtons) markTunnels(button, link, lose, lostGateways)
      for (const link of links) showLinkState(link, state)
      if (linkRow.querySelector('.lost')) linkRow.closest('details')?.setAttribute('open', '')
      open(opened)
      drawLines()
    },
  }
}

/** Returns undefined if the sites have no tunnels, and are not datacenters that can be cut off from each other. */
function renderLink(
  map: ClusterMap,
  [a, b]: readonly [string, string],
  tunnels?: HTMLElement,
): HTMLElement | undefined {
  const isDatacenter = (name: string) => name !== '' && map.sites.some(site => site.name === name && site.racks[0])
  const canFail = !map.isMesh && isDatacenter(a) && isDatacenter(b)
  if (!canFail && !tunnels) return undefined
  const name = map.sites.length === 2 ? 'link' : `${map.isMesh ? '' : 'link '}${a} – ${b}`
  const [from, to] = [a, b].map(end => map.sites.findIndex(site => site.name === end)) as [number, number]
  return createElement(
    'div',
    { class: 'link', 'data-one': a, 'data-other': b, style: `--from: ${from}; --span: ${to - from}` },
    canFail
      ? renderTargetButton(`link:${a}/${b}`, 'wire', name, `link ${a} – ${b}`)
      : createElement('span', { class: 'wire' }, name),
    tunnels,
    createElement('div', { class: 'use' }),
  )
}

/** Marks a link that is down, and shows how much of it the writes use. */
function showLinkState(link: HTMLElement, { answer }: PictureState): void {
  const sites = [link.dataset.one, link.dataset.other]
  link.classList.toggle('cut', link.querySelector('.wire.lost') !== null)
  const usages = (answer?.links ?? []).filter(({ from, to }) => sites.includes(from) && sites.includes(to))
  link
    .querySelector('.use')!
    .replaceChildren(
      ...usages.map(({ to, title, told, unit }) =>
        createElement('div', { title }, `writes to ${to}: ${told}${unit === 'share' ? ' of the link' : ''}`),
      ),
    )
}

function markTunnels(
  button: HTMLElement,
  { between: [a, b], count, tunnels }: ClusterMapLink,
  lose: readonly string[],
  lostGateways: readonly string[],
) {
  const isDown = (name: string) =>
    lose.includes(`tunnel:${name}`) || name.split('/').some(end => lostGateways.includes(end))
  const isCut = a !== b && isTargetDown(lose, `link:${a}/${b}`)
  const downCount = isCut ? count : tunnels.filter(isDown).length
  const text = downCount > 0 ? `${downCount} of ${pluralize(count, 'tunnel')} down` : pluralize(count, 'tunnel')
  updateChildren(button, [document.createTextNode(text)])
  button.ariaLabel = `${text} ${a === b ? `inside ${a}` : `between ${a} and ${b}`}`
  button.classList.toggle('lost', downCount > 0)
}

/** Draws a line between the ends of each failed tunnel. A click on the line restores it. */
function drawFailedPaths(stage: HTMLElement, lose: readonly string[]): readonly SVGElement[] {
  for (const end of stage.querySelectorAll('.cut-end')) end.classList.remove('cut-end')
  const origin = stage.getBoundingClientRect()
  const findTarget = (id: string) => stage.querySelector(`button[data-lose="${CSS.escape(id)}"]`)
  const findHost = (name: string) =>
    stage.querySelector(`[data-node="${CSS.escape(name)}"]`) ?? findTarget(`gateway:${name}`)
  const failed = lose.filter(id => id.startsWith('tunnel:'))
  return failed.slice(0, maxDrawnPaths).flatMap(id => {
    const names = id.slice(id.indexOf(':') + 1).split('/')
    const ends = names.flatMap(name => findHost(name) ?? [])
    if (ends.length !== 2) return []
    const [from, to] = ends.map(end => {
      end.classList.add('cut-end')
      const { x, width, bottom } = end.getBoundingClientRect()
      return { x: x + width / 2 - origin.x, y: bottom - origin.y }
    }) as [{ x: number; y: number }, { x: number; y: number }]
    // The line sags below the nodes, so that it covers no name.
    const sag = 34
    const d = `M${from.x} ${from.y}C${from.x} ${from.y + sag} ${to.x} ${to.y + sag} ${to.x} ${to.y}`
    const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 + 0.75 * sag }
    return createSvgElement(
      'g',
      { 'data-lose': id },
      createSvgElement('path', { d, class: 'hit' }),
      createSvgElement('path', { d }),
      createSvgElement('text', middle, '✕'),
    )
  })
}

interface TrayState {
  readonly lose: readonly string[]
  readonly query: string
  readonly toggle: Toggle
  close(): void
}

function renderTunnelList(link: ClusterMapLink, { lose, query, toggle, close }: TrayState): readonly HTMLElement[] {
  const [a, b] = link.between
  const ids = link.tunnels.map(name => `tunnel:${name}`)
  const matching = link.tunnels.filter(name => name.toLowerCase().includes(query))
  const isDown = (name: string) => lose.includes(`tunnel:${name}`)
  const listed = matching.filter((name, index) => index < maxListedTunnels || isDown(name))
  const allLabel = ids.every(id => lose.includes(id)) ? 'Restore all' : `Take down all ${link.count}`
  const omittedCount = matching.length - listed.length
  const chips = listed.map(name => {
    const attributes = { type: 'button', 'data-id': name, 'aria-pressed': String(isDown(name)) }
    const onclick = () => toggle([`tunnel:${name}`])
    const kind = `chip${isDown(name) ? ' lost' : ''}`
    return createElement('button', { ...attributes, class: kind, onclick }, name.replace('/', ' ⇄ '))
  })
  return [
    createElement(
      'div',
      { class: 'tray-head' },
      createElement('strong', {}, a === b ? `Tunnels inside ${a}` : `Tunnels between ${a} and ${b}`),
      ids.length === link.count ? renderButton(allLabel, () => toggle(ids), { id: 'all tunnels' }) : undefined,
      renderButton('Close', close),
    ),
    createElement(
      'div',
      { class: 'chips' },
      ...chips,
      omittedCount > 0
        ? createElement('span', { class: 'quiet' }, `and ${omittedCount} more. Search for a node to find them.`)
        : undefined,
    ),
  ]
}
