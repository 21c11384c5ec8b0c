/** Section with latency, load and recovery time estimates. Each one expands to its formula, inputs and source. */
import type { ClusterFailureReport } from '../../server/src/core/reports/failure-report.ts'
import type { DerivedEstimate } from '../../server/src/core/simulation/estimates/cluster-estimate.ts'
import { createElement, renderInlineCode } from './create-element.ts'

/** The titles of the expanded estimates, which are kept when the page is redrawn. */
const expandedTitles = new Set<string>()

export function renderEstimates({ numbers, links }: ClusterFailureReport): readonly HTMLElement[] {
  const estimates = [...numbers, ...links]
  if (estimates.length === 0) return []
  const title = 'Latency, load and recovery time'
  return [
    createElement(
      'section',
      { class: 'numbers', 'aria-label': title },
      createElement('h2', {}, title),
      ...estimates.map(renderEstimate),
    ),
  ]
}

/** Display labels for input names. The names are keys of the JSON output, so they cannot be changed there. */
const inputLabels: Readonly<Record<string, string>> = {
  'lost nodes': 'down nodes',
  'hints for each': 'hints per node',
  'most hints for one node': 'highest hint rate per node',
  'time hinted': 'time that hints are stored',
  'share of all reads now': 'share of reads during the outage',
  'share before': 'share with all nodes up',
  cap: 'max_hints_size_per_host',
  threads: 'max_hints_delivery_threads',
  throttle: 'hinted_handoff_throttle',
  window: 'max_hint_window',
  phi: 'phi_convict_threshold',
}
const inputNamePattern = new RegExp(Object.keys(inputLabels).join('|'), 'g')
const relabelFormula = (formula: string): string => formula.replace(inputNamePattern, name => inputLabels[name]!)

function renderEstimate({
  title,
  told: estimate,
  formula,
  inputs,
  limitedBy,
  assuming,
  source,
}: DerivedEstimate): HTMLElement {
  const rows = Object.entries({ ...inputs, 'limited by': limitedBy, assumptions: assuming.join(' '), source })
  const details: HTMLDetailsElement = createElement(
    'details',
    {
      open: expandedTitles.has(title),
      ontoggle: () => (details.open ? expandedTitles.add(title) : expandedTitles.delete(title)),
    },
    createElement('summary', { 'data-id': title }, `${title}: `, createElement('strong', {}, estimate)),
    createElement('p', { class: 'formula' }, relabelFormula(formula)),
    createElement(
      'dl',
      {},
      ...rows.flatMap(([name, value]) =>
        value
          ? [createElement('dt', {}, inputLabels[name] ?? name), createElement('dd', {}, ...renderInlineCode(value))]
          : [],
      ),
    ),
  )
  return details
}
