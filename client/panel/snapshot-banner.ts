/** The banner that names the saved output behind the results, and the nodes that are already down in it. */
import { formatTruncatedList } from '../../server/src/core/format/text-format.ts'
import type { ClusterMapSnapshot } from '../../server/src/core/reports/cluster-map.ts'
import { createElement } from './create-element.ts'

export function renderSnapshotBanner(
  { source, down, isPasted }: ClusterMapSnapshot,
  discardButton: HTMLElement | undefined,
): HTMLElement {
  return createElement(
    'div',
    { class: 'snapshot', role: 'note' },
    createElement(
      'span',
      {},
      down.length > 0 ? createElement('strong', {}, `Already down: ${formatTruncatedList(down, 6)}. `) : undefined,
      source,
    ),
    isPasted ? discardButton : undefined,
  )
}
