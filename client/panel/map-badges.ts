/** Badges on the map: the extra read load on the remaining nodes, and how much of each link writes use. */
import type { ClusterFailureReport } from '../../server/src/core/reports/failure-report.ts'
import { createElement } from './create-element.ts'

export type ClusterMapEstimates = Pick<ClusterFailureReport, 'numbers' | 'links' | 'workloads'>

/** Updates the badges. Without estimates, as while a simulation is running, all badges are removed. */
export function showClusterMapBadges(stage: HTMLElement, estimates: ClusterMapEstimates | undefined): void {
  // With several workloads, a node shows the one whose load grows most.
  const loads = (estimates?.numbers ?? []).filter(({ nodes }) => nodes).sort((a, b) => a.value - b.value)
  const loadByNodeId = new Map(loads.flatMap(load => load.nodes!.map(name => [`node:${name}`, load])))
  for (const node of stage.querySelectorAll<HTMLElement>(loads.length > 0 ? '.node' : '.loaded')) {
    const load = loadByNodeId.get(node.dataset.lose!)
    node.classList.toggle('loaded', load !== undefined)
    node.dataset.badge = load ? `${load.told.replace(/\d/, '+$&')} reads` : ''
    node.title = load ? `${load.title}: ${load.told}` : node.dataset.label!
  }
  for (const label of stage.querySelectorAll<HTMLElement>('.use')) {
    const sites = [label.dataset.one, label.dataset.other]
    const usages = (estimates?.links ?? []).filter(({ from, to }) => sites.includes(from) && sites.includes(to))
    label.replaceChildren(
      ...usages.map(({ to, title, told: estimate, unit }) =>
        createElement(
          'div',
          { title },
          `writes to ${to}: `,
          createElement('b', {}, estimate),
          unit === 'share' ? ' of the link' : '',
        ),
      ),
    )
  }
}
