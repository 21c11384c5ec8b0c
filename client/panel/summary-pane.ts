/** The summary above the map: what is down, and which workloads fail or succeed, failures first. */
import { count, listFirst } from '../../server/src/core/format/words.ts'
import { element, withCode } from './element.ts'
import type { WhatIfAnswer } from './messages.ts'

/** A screen reader announces these after every change, and the map must not move. The rest opens on request. */
const maxLines = 4

/** A saved page has room for every line. */
export function summaryPane({ lose, failure: { says } }: WhatIfAnswer, isSaved: boolean): HTMLElement {
  const worst = says.find(({ status }) => status !== 'NOTE')?.status ?? 'UNKNOWN'
  const shownCount = isSaved || says.length <= maxLines ? says.length : maxLines - 1
  const hidden = says.slice(shownCount)
  const hiddenFailures = hidden.filter(({ status }) => status === 'FAIL').length
  const list = (lines: typeof says) =>
    element(
      'ul',
      {},
      ...lines.map(({ status, says }) =>
        element(
          'li',
          { class: status.toLowerCase() },
          element('b', { class: 'status' }, status),
          ' ',
          element('span', {}, ...withCode(says)),
        ),
      ),
    )
  const more = `${hidden.length} more${hiddenFailures > 0 ? `, including ${count(hiddenFailures, 'failure')}` : ''}`
  return element(
    'div',
    {
      class: `sentence ${worst.toLowerCase()}${lose.length === 0 ? ' whole' : ''}`,
      tabindex: 0,
      'aria-live': 'polite',
      'aria-atomic': 'true',
    },
    element(
      'strong',
      {},
      lose.length === 0 ? 'No failure selected. Click a node, rack or datacenter.' : `Down: ${describeTargets(lose)}`,
    ),
    list(says.slice(0, shownCount)),
    hidden.length > 0 ? element('details', {}, element('summary', {}, more), list(hidden)) : undefined,
  )
}

/** In the order in which they were selected. Many tunnels are only counted. */
function describeTargets(targets: readonly string[]): string {
  const tunnels = targets.filter(id => id.startsWith('tunnel:'))
  const listed = tunnels.length > 3 ? targets.filter(id => !tunnels.includes(id)) : targets
  const names = listed.map(id => {
    const [kind, name] = [id.slice(0, id.indexOf(':')), id.slice(id.indexOf(':') + 1)]
    if (kind === 'tunnel') return `tunnel ${name.replace('/', ' ⇄ ')}`
    return `${kind === 'dc' ? 'datacenter' : kind} ${name}`
  })
  return listFirst(tunnels.length > 3 ? [...names, count(tunnels.length, 'tunnel')] : names, 6)
}
