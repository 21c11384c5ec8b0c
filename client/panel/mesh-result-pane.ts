/** Result pane beside the map of a WireGuard mesh: the hosts without a tunnel, and the assumptions. */

import type { MeshFailureSummary } from '../../server/src/core/reports/mesh/mesh-failure-report.ts'
import { createElement } from './create-element.ts'

export function renderMeshResultPane({ isolated, assuming }: MeshFailureSummary): readonly HTMLElement[] {
  const heading = 'Hosts without a tunnel'
  const hostList = createElement(
    'section',
    { 'aria-label': heading },
    createElement('h2', {}, heading),
    createElement('p', {}, isolated.join(', ')),
  )
  const notes = assuming.map(text => createElement('p', { class: 'note' }, `Assumption: ${text}`))
  return [...(isolated.length > 0 ? [hostList] : []), createElement('footer', {}, ...notes)]
}
