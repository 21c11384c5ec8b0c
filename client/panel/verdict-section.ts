/** The top of the what-if page: the verdict on the selected failure or, without one, the scorecard. */

import { formatTruncatedList, pluralize } from '../../server/src/core/format/text-format.ts'
import type { ClusterMap } from '../../server/src/core/reports/cluster-map.ts'
import type { WhatIfAnswer, WhatIfScorecard } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import { classByVerdict, renderCollapsed, renderMark } from './controls.ts'
import { createElement, renderInlineCode } from './create-element.ts'

/** A screen reader announces the section after every change, so further lines are collapsed. */
const maxLines = 2

const labelByVerdict = { ok: 'OK', fails: 'FAIL', unknown: 'UNKNOWN' }

export function renderVerdictSection(
  answer: WhatIfAnswer,
  map: ClusterMap,
  play: (target: string) => void,
): readonly HTMLElement[] {
  const { scorecard, result, down } = answer
  if (!scorecard) return [renderVerdict(answer, map)]
  const hasProblem = result !== 'ok' || down.length > 0
  return [...(hasProblem ? [renderVerdict(answer, map)] : []), renderScorecard(scorecard, play)]
}

function renderVerdict(answer: WhatIfAnswer, { isMesh }: ClusterMap): HTMLElement {
  const { result, headline, lines, ownSite, closing, lose } = answer
  const shownCount = lines.length <= maxLines + 1 ? lines.length : maxLines
  const collapsed = lines.slice(shownCount)
  const failureCount = collapsed.filter(({ status }) => status === 'FAIL').length
  const moreLabel = `${collapsed.length} more${failureCount > 0 ? `, including ${pluralize(failureCount, 'failure')}` : ''}`
  const hosts = formatTruncatedList(
    lose.map(id => id.replace(/^node:/, 'host:').replace(':', ' ')),
    6,
  )
  return createElement(
    'div',
    { class: `sentence ${classByVerdict[result]}` },
    createElement(
      'p',
      { class: 'headline' },
      createElement('b', { class: 'status' }, labelByVerdict[result]),
      ' ',
      createElement('span', {}, ...renderInlineCode(headline)),
    ),
    renderLines(lines.slice(0, shownCount)),
    collapsed.length > 0 ? renderCollapsed('more lines', [moreLabel], renderLines(collapsed)) : undefined,
    ownSite === undefined ? undefined : createElement('p', { class: 'quiet' }, ownSite),
    createElement('p', {}, isMesh && lose.length > 0 ? `Down: ${hosts}. ` : '', ...renderInlineCode(closing)),
  )
}

function renderLines(lines: WhatIfAnswer['lines']): HTMLElement {
  return createElement(
    'ul',
    {},
    ...lines.map(({ status, says }) =>
      createElement(
        'li',
        { class: status.toLowerCase() },
        createElement('b', { class: 'status' }, status),
        ' ',
        createElement('span', {}, ...renderInlineCode(says)),
      ),
    ),
  )
}

function renderScorecard({ summary, rows, notes }: WhatIfScorecard, play: (target: string) => void): HTMLElement {
  return createElement(
    'div',
    { class: 'scorecard' },
    createElement(
      'h2',
      {},
      'What this cluster survives: ',
      createElement('span', { class: 'quiet' }, ...renderInlineCode(summary)),
    ),
    ...rows.map(({ result, says, target }) =>
      createElement(
        'button',
        { type: 'button', class: 'row', 'data-id': target, onclick: () => play(target) },
        renderMark(result),
        createElement('span', {}, ...renderInlineCode(says)),
        createElement('span', { class: 'play' }, 'Show'),
      ),
    ),
    ...notes.map(note => createElement('p', { class: 'quiet' }, ...renderInlineCode(note))),
  )
}
