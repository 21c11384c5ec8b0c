/**
 * The picture of a cluster: its datacenters with their racks and nodes, and the network between them.
 *
 * Every failure target is a toggle button, and pressed means down. The picture is drawn once for each map, and an
 * answer only changes its marks.
 */

import { pluralize } from '../../server/src/core/format/text-format.ts'
import type {
  ClusterMap,
  ClusterMapDatacenter,
  ClusterMapNode,
  ClusterMapRack,
} from '../../server/src/core/reports/cluster-map.ts'
import { enableArrowKeyNavigation } from './arrow-keys.ts'
import { createElement } from './create-element.ts'
import { toggleTargets } from './failure-targets.ts'
import type { QuestionEvents } from './messages.ts'
import { createNetworkPicture, renderTargetButton } from './network-picture.ts'
import { abbreviateNodeNames } from './node-labels.ts'
import { markTargets, type PictureState, renderLegend } from './picture-marks.ts'
import { renderQuorum } from './quorum-picture.ts'
import { enableFolding } from './site-folding.ts'
import { updateChildren } from './update-children.ts'
import { renderSiteControls } from './value-controls.ts'

export interface ClusterPicture {
  readonly map: ClusterMap
  readonly element: HTMLElement
  show(state: PictureState): void
}

export interface PictureEvents extends QuestionEvents {
  /** Not set if the host cannot open a plan. */
  readonly planReplacement: ((node: string) => void) | undefined
}

/** Small nodes are labeled rack by rack, because the rack already shows what their names share. */
const nodeSizes = [
  { name: 'card', maxNodes: 4, maxLabelLength: 24 },
  { name: 'card', maxNodes: 24, maxLabelLength: 14 },
  { name: 'compact', maxNodes: 200, maxLabelLength: 7 },
  { name: 'dot', maxNodes: Number.POSITIVE_INFINITY, maxLabelLength: 7 },
] as const

export function createClusterPicture(map: ClusterMap, events: PictureEvents): ClusterPicture {
  const names = map.sites.map(({ racks }) => racks.map(({ nodes }) => nodes.map(node => node.shownName ?? node.name)))
  const size = nodeSizes.find(({ maxNodes }) => names.flat(2).length <= maxNodes)!
  const groups = size.name === 'card' ? names.map(racks => racks.flat()) : names.flat()
  const labels = abbreviateNodeNames(groups, size.maxLabelLength)
  let shown: PictureState
  const toggle = (ids: readonly string[]) => events.ask({ lose: toggleTargets(shown.lose, ids) })
  const stage = createElement('div', { class: `stage ${size.name}` })
  stage.style.setProperty('--label', `${Math.max(...[...labels.values()].map(({ length }) => length))}ch`)
  stage.style.setProperty('--sites', String(map.sites.length))
  const network = createNetworkPicture(map, stage, toggle)
  const sites = map.sites.map(site => renderSite(site, { map, labels, tunnels: network.inside(site.name), events }))
  const [first, ...others] = sites
  stage.append(
    createElement('div', { class: `sites ${network.layout}` }, first, network.between, ...others),
    ...network.below,
  )
  stage.addEventListener('click', ({ target }) => {
    const id = (target as Element).closest<HTMLElement>('[data-lose]')?.dataset.lose
    if (id === undefined) refold()
    else toggle([id])
  })
  enableArrowKeyNavigation(stage, '.thing')
  const legend = createElement('p', { class: 'legend' })
  const label = 'Map: click to take something down; use the arrow keys to move'
  const folds = size.name === 'card' || map.isMesh || sites.length === 1 ? [] : sites.map(enableFolding)
  const refold = (): void => {
    for (const update of folds) update()
    updateChildren(legend, renderLegend(stage, map, shown))
  }
  const onSearch = (query: string): void => {
    network.filterTunnels(query)
    refold()
  }
  const search = size.name === 'card' ? undefined : renderSearch(stage, onSearch)
  return {
    map,
    element: createElement(
      'section',
      { class: 'map', 'aria-label': label },
      stage,
      network.tray,
      createElement('div', { class: 'key' }, legend, search),
    ),
    show(state) {
      shown = state
      for (const [index, site] of map.sites.entries())
        updateChildren(sites[index]!.querySelector('.quorum')!, [
          renderSiteControls(site, state.selected?.keyspace, events),
          ...renderQuorum(site, state),
        ])
      markTargets(stage, map, state)
      network.show(state)
      refold()
    },
  }
}

interface SiteContext {
  readonly map: ClusterMap
  readonly labels: ReadonlyMap<string, string>
  /** The button for the tunnels inside the site. */
  readonly tunnels: HTMLElement | undefined
  readonly events: PictureEvents
}

/** The sites of a mesh only group its hosts, and cannot be taken down. */
function renderSite(site: ClusterMapDatacenter, context: SiteContext): HTMLElement {
  const { map, tunnels, events } = context
  const nodes = site.racks.flatMap(rack => rack.nodes)
  const name = site.name || 'unknown datacenter'
  const label = `datacenter ${name}, ${pluralize(nodes.length, 'node')}`
  const title =
    map.isMesh || site.name === '' || nodes.length === 0
      ? createElement('strong', { class: 'datacenter' }, name)
      : renderTargetButton(`dc:${name}`, 'datacenter', name, label)
  const mixedZones = new Set(
    site.racks.flatMap(rack => (findRackZone(rack) === undefined ? rack.nodes.flatMap(({ zone }) => zone ?? []) : [])),
  )
  const dead = nodes.filter(node => map.snapshot?.down.includes(node.name))
  return createElement(
    'div',
    { class: 'site', role: 'group', 'aria-label': map.isMesh ? name : `datacenter ${name}` },
    createElement('div', { class: 'head' }, title, tunnels),
    createElement('div', { class: 'quorum' }),
    createElement('div', { class: 'racks' }, ...site.racks.map(rack => renderRack(rack, site, context))),
    createElement(
      'div',
      { class: 'foot' },
      ...[...mixedZones].sort().map(zone => renderZone(zone, `zone ${zone}`)),
      ...site.gateways.map(host => renderTargetButton(`gateway:${host}`, 'gateway', `⇄ ${host}`, `gateway ${host}`)),
      ...(dead.length < nodes.length ? dead : []).map((node, index) =>
        renderDeadNode(
          node.name,
          index === 0 ? map.snapshot!.startAdvice : undefined,
          map.snapshot!.isReplaceable ? events.planReplacement : undefined,
        ),
      ),
    ),
  )
}

function renderDeadNode(
  name: string,
  advice: string | undefined,
  planReplacement: PictureEvents['planReplacement'],
): HTMLElement {
  const attributes = { type: 'button', class: 'plain', 'aria-label': `Plan replacement of ${name}` }
  return createElement(
    'p',
    { class: 'down-now' },
    `${name} is down now. `,
    advice && `${advice} `,
    planReplacement && 'If it cannot come back: ',
    planReplacement &&
      createElement('button', { ...attributes, onclick: () => planReplacement(name) }, 'Plan replacement'),
  )
}

function renderRack(rack: ClusterMapRack, site: ClusterMapDatacenter, context: SiteContext): HTMLElement {
  const nodes = createElement('div', { class: 'nodes' }, ...rack.nodes.map(node => renderNode(node, context)))
  const { name } = rack
  const zone = findRackZone(rack)
  if (context.map.isMesh || (name === '' && zone === undefined)) return nodes
  const title =
    rack.name !== '' && site.name !== '' && site.racks.length > 1
      ? renderTargetButton(`rack:${site.name}/${name}`, 'rack-name', name, `rack ${name} of ${site.name}`)
      : createElement('span', { class: 'rack-name' }, name)
  const head = createElement(
    'div',
    { class: 'rack-head' },
    title,
    zone && renderZone(zone, zone === name ? 'zone' : zone),
  )
  return createElement('div', { class: 'rack', role: 'group', 'aria-label': `rack ${name}` }, head, nodes)
}

/** Returns the zone that all nodes of the rack are in. */
function findRackZone({ nodes }: ClusterMapRack): string | undefined {
  return nodes.every(({ zone }) => zone === nodes[0]!.zone) ? nodes[0]?.zone : undefined
}

/** A zone has a button wherever it has nodes. */
const renderZone = (zone: string, text: string): HTMLElement =>
  renderTargetButton(`zone:${zone}`, 'zone', text, `zone ${zone}`)

/** A node that saved output shows as down is no failure target, but can still be focused. */
function renderNode(
  { name, shownName = name, address, isGateway, isAssumed }: ClusterMapNode,
  { map, labels }: SiteContext,
): HTMLElement {
  const isDead = map.snapshot?.down.includes(name) ?? false
  const label = [
    `${map.isMesh ? 'host' : 'node'} ${shownName}`,
    isAssumed && 'assumed',
    isGateway && 'a gateway',
    address !== name && address,
  ]
  const kind = `node${isGateway ? ' passes-on' : ''}${isAssumed ? ' assumed' : ''}`
  const button = renderTargetButton(
    `node:${name}`,
    kind,
    labels.get(shownName) ?? shownName,
    label.filter(Boolean).join(', '),
  )
  Object.assign(button.dataset, { node: name, search: `${shownName} ${address}`.toLowerCase() })
  if (isDead) {
    button.removeAttribute('data-lose')
    button.removeAttribute('aria-pressed')
    button.ariaDisabled = 'true'
  }
  return button
}

/** Renders the field that marks the nodes whose name or address contains its text. Enter moves to the first. */
function renderSearch(stage: HTMLElement, onSearch: (query: string) => void): HTMLElement {
  const status = createElement('output', { class: 'quiet' })
  const search = (): HTMLElement | undefined => {
    const query = input.value.trim().toLowerCase()
    const nodes = [...stage.querySelectorAll<HTMLElement>('[data-search]')]
    const matches = nodes.filter(node => node.classList.toggle('found', node.dataset.search!.includes(query)))
    stage.classList.toggle('searched', query !== '')
    status.textContent = query === '' ? '' : `${matches.length || 'none'} found`
    onSearch(query)
    return matches[0]
  }
  const input = createElement('input', {
    type: 'search',
    placeholder: 'Find a node or address',
    'aria-label': 'Find a node or address on the map',
    oninput: search,
    onkeydown: event => (event as KeyboardEvent).key === 'Enter' && search()?.focus(),
  })
  return createElement('div', { class: 'search' }, status, input)
}
