/** The quorum of the selected result: its replicas and clients in one datacenter, and its ranges on the ring. */
import type { ClusterMapDatacenter } from '../../server/src/core/reports/cluster-map.ts'
import type { LevelRow, ReplicaCount } from '../../server/src/core/reports/what-if/keyspace-answers.ts'
import { renderStatusMark } from './controls.ts'
import { createElement, createSvgElement } from './create-element.ts'
import type { PictureState } from './picture-marks.ts'

/** More replicas than this are only counted, because nobody can read the number from a row of dots. */
const maxDots = 12

export function renderQuorum(site: ClusterMapDatacenter, { selected, answer }: PictureState): readonly HTMLElement[] {
  if (!selected) return []
  const findCell = ({ cells }: LevelRow) => cells.find(({ client }) => client === site.name)
  // The dots stay with the levels of the verdict, whichever result is selected in the table.
  const rows = [selected.row, ...selected.keyspace.rows]
  const used = rows.filter(({ cells }) => cells.some(({ isExpected }) => isExpected))
  const row = used.find(candidate => findCell(candidate)?.isExpected) ?? used[0] ?? selected.row
  const cell = findCell(row)
  if (!cell) return []
  const named = new Set(answer!.keyspaces.flatMap(({ clients }) => clients.flatMap(client => client.applications)))
  const clients = [
    ...selected.keyspace.clients
      .filter(({ datacenter }) => datacenter === site.name)
      .map(({ label, status, text }) =>
        createElement(
          'li',
          { class: status.toLowerCase() },
          renderStatusMark(status),
          createElement('span', {}, `${label}: `, createElement('b', {}, text)),
        ),
      ),
    ...(site.clients ?? [])
      .filter(({ name }) => !named.has(name))
      .map(({ name }) => createElement('li', { class: 'quiet' }, `Client ${name}: not simulated`)),
  ]
  // Clients in a datacenter without replicas may still use those of the others.
  const counts = selected.keyspace.datacentersWithoutReplicas.includes(site.name)
    ? [
        createElement('p', { class: 'count quiet' }, 'No replicas'),
        ...cell.counts
          .filter(({ needed }) => cell.isExpected && needed > 0)
          .map(count => renderCount(count, row.level, false)),
      ]
    : cell.counts.map(count => renderCount(count, row.level, count.total <= maxDots))
  return [...counts, createElement('ul', { class: 'clients', 'aria-label': `clients in ${site.name}` }, ...clients)]
}

function renderCount({ alive, total, needed, text }: ReplicaCount, level: string, hasDots: boolean): HTMLElement {
  const dots = hasDots ? ['●'.repeat(alive), createElement('span', {}, '○'.repeat(total - alive))] : []
  return createElement(
    'p',
    { class: 'count' },
    createElement('span', { class: 'dots', 'aria-hidden': 'true' }, ...dots),
    ' ',
    createElement('b', {}, text),
    needed > 0 ? createElement('span', { class: 'quiet' }, ` for ${level}`) : undefined,
  )
}

/** Draws each slice of the ring as thick as the share of it that is unavailable. */
export function renderRing(slices: string, isExpected: boolean): HTMLElement {
  const circle = { cx: 0, cy: 0, r: 22, pathLength: slices.length }
  const arcs = [...slices].flatMap((ninths, index) =>
    ninths === '0'
      ? []
      : createSvgElement('circle', {
          ...circle,
          class: 'gap',
          'stroke-width': 2 + Number(ninths),
          'stroke-dasharray': `0 ${index} 1.05 ${slices.length}`,
        }),
  )
  return createElement(
    'figure',
    { class: `ring${isExpected ? ' fail' : ''}` },
    createSvgElement(
      'svg',
      { viewBox: '-30 -30 60 60', role: 'img', 'aria-label': 'The token ring' },
      createSvgElement('circle', circle),
      ...arcs,
    ),
    createElement('figcaption', { class: 'quiet' }, 'Unavailable ranges'),
  )
}
