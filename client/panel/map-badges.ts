/** Numbers on the map: more reads on the nodes that are left, and what writes take of each link. */
import type { ClusterFailure } from '../../server/src/core/reports/failure-report.ts'
import { element } from './element.ts'

export type MapNumbers = Pick<ClusterFailure, 'numbers' | 'links'>

/** Without numbers, as while an answer is awaited, all badges go. */
export function showBadges(stage: HTMLElement, told: MapNumbers | undefined): void {
  // Of several workloads a node shows the one that grows most.
  const loads = (told?.numbers ?? []).filter(({ nodes }) => nodes).sort((a, b) => a.value - b.value)
  const loadOf = new Map(loads.flatMap(load => load.nodes!.map(name => [`node:${name}`, load])))
  for (const node of stage.querySelectorAll<HTMLElement>(loads.length > 0 ? '.node' : '.loaded')) {
    const load = loadOf.get(node.dataset.lose!)
    node.classList.toggle('loaded', load !== undefined)
    node.dataset.badge = load ? `${load.told.replace(/\d/, '+$&')} reads` : ''
    node.title = load ? `${load.title}: ${load.told}` : node.dataset.label!
  }
  for (const label of stage.querySelectorAll<HTMLElement>('.use')) {
    const ends = [label.dataset.one, label.dataset.other]
    const uses = (told?.links ?? []).filter(({ from, to }) => ends.includes(from) && ends.includes(to))
    label.replaceChildren(
      ...uses.map(({ to, title, told, unit }) =>
        element('div', { title }, `writes to ${to}: `, element('b', {}, told), unit === 'share' ? ' of the link' : ''),
      ),
    )
  }
}
