/** The top of the what-if page: the verdict on the selected failure in two lines or, without one, the scorecard. */

import { formatTruncatedList } from '../../server/src/core/format/text-format.ts'
import type { ClusterMap } from '../../server/src/core/reports/cluster-map.ts'
import type { WhatIfAnswer, WhatIfScorecard } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import { renderCollapsed, renderStatusMark } from './controls.ts'
import { createElement, renderInlineCode } from './create-element.ts'

export function renderVerdictSection(
  answer: WhatIfAnswer,
  map: ClusterMap,
  play: (target: string) => void,
): readonly HTMLElement[] {
  return [
    ...(showsVerdict(answer) ? [renderVerdict(answer, map)] : []),
    ...(answer.scorecard ? [renderScorecard(answer.scorecard, play)] : []),
  ]
}

/** With all nodes up and nothing failing, the scorecard takes the place of the verdict and its lines. */
export const showsVerdict = ({ scorecard, result, down }: WhatIfAnswer): boolean =>
  !scorecard || result !== 'ok' || down.length > 0

export function renderLine({ status, says }: WhatIfAnswer['lines'][number]): HTMLElement {
  const label = createElement('b', { class: 'status' }, status)
  return createElement('p', { class: `line ${status.toLowerCase()}` }, label, ' ', ...renderInlineCode(says))
}

function renderVerdict(answer: WhatIfAnswer, { isMesh }: ClusterMap): HTMLElement {
  const { status, headline, caveat, closing, lose, missing, result } = answer
  const hosts = formatTruncatedList(
    lose.map(id => id.replace(/^node:/, 'host:').replace(':', ' ')),
    6,
  )
  return createElement(
    'div',
    { class: `sentence ${status.toLowerCase()}` },
    createElement(
      'p',
      { class: 'headline' },
      createElement('b', { class: 'status' }, status),
      ' ',
      createElement('span', {}, ...renderInlineCode(headline)),
    ),
    caveat && renderLine(caveat),
    createElement('p', {}, isMesh && lose.length > 0 ? `Down: ${hosts}. ` : '', ...renderInlineCode(closing)),
    missing && result === 'unknown' ? renderMissingFacts(missing, 'What would decide this') : undefined,
  )
}

export const renderMissingFacts = ({ lines }: NonNullable<WhatIfAnswer['missing']>, title: string): HTMLElement =>
  renderCollapsed(
    'missing-facts',
    [`${title}: lines to complete in foretell.yaml`],
    createElement('pre', {}, lines.join('\n')),
  )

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
    ...rows.map(({ status, says, target }) =>
      createElement(
        'button',
        { type: 'button', class: 'row', 'data-id': target, onclick: () => play(target) },
        renderStatusMark(status),
        createElement('span', {}, ...renderInlineCode(says)),
        createElement('span', { class: 'play' }, 'Show'),
      ),
    ),
    ...notes.map(note => createElement('p', { class: 'quiet' }, ...renderInlineCode(note))),
  )
}
