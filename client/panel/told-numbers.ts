/** How slow, how long, how much: each number opens its formula, what went into it, and where it is read. */
import type { ClusterFailure } from '../../server/src/core/reports/failure-report.ts'
import type { DerivedAmount } from '../../server/src/core/simulation/time/foretold-number.ts'
import { element } from './element.ts'

/** Titles of what stands open, kept while the page is drawn anew. */
const opened = new Set<string>()

export function toldNumbers({ numbers, links }: ClusterFailure): readonly HTMLElement[] {
  const all = [...numbers, ...links]
  if (all.length === 0) return []
  const title = 'Latency, load and recovery time'
  return [
    element('section', { class: 'numbers', 'aria-label': title }, element('h2', {}, title), ...all.map(derivation)),
  ]
}

/** The names of the inputs are keys of the JSON output, so they cannot change there. */
const labels = Object.entries({
  'lost nodes': 'down nodes',
  'hints for each': 'hints per node',
  'most hints for one node': 'highest hint rate per node',
})
const relabel = (text: string): string => labels.reduce((all, [key, label]) => all.replaceAll(key, label), text)

function derivation({ title, told, formula, inputs, limitedBy, assuming, source }: DerivedAmount): HTMLElement {
  const rows = Object.entries({ ...inputs, 'limited by': limitedBy, assumptions: assuming.join(' '), source })
  const details: HTMLDetailsElement = element(
    'details',
    { open: opened.has(title), ontoggle: () => (details.open ? opened.add(title) : opened.delete(title)) },
    element('summary', { 'data-id': title }, `${title}: `, element('strong', {}, told)),
    element('p', { class: 'formula' }, relabel(formula)),
    element(
      'dl',
      {},
      ...rows.flatMap(([name, value]) => (value ? [element('dt', {}, relabel(name)), element('dd', {}, value)] : [])),
    ),
  )
  return details
}
