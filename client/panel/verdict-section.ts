/** The top of the what-if page: the verdict on the selected failure in two lines or, without one, the scorecard. */

import { formatTruncatedList } from '../../server/src/core/format/text-format.ts'
import type { ClusterMap } from '../../server/src/core/reports/cluster-map.ts'
import type { WhatIfAnswer, WhatIfScorecard } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import { renderButton, renderCollapsed, renderStatusMark } from './controls.ts'
import { createElement, renderInlineCode } from './create-element.ts'
import type { QuestionEvents, WhatIfHost } from './messages.ts'

export function renderVerdictSection(
  answer: WhatIfAnswer,
  map: ClusterMap,
  { host, ask }: QuestionEvents,
): readonly HTMLElement[] {
  const play = (target: string): void => ask({ lose: [target] })
  return [
    ...(showsVerdict(answer) ? [renderVerdict(answer, map, host)] : []),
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

function renderVerdict(answer: WhatIfAnswer, map: ClusterMap, host: WhatIfHost): HTMLElement {
  const { isMesh } = map
  const { status, headline, details, caveat, closing, lose, result } = answer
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
    details.length > 0 ? createElement('p', { class: 'details' }, ...renderInlineCode(details.join(' '))) : undefined,
    caveat && renderLine(caveat),
    createElement('p', {}, isMesh && lose.length > 0 ? `Down: ${hosts}. ` : '', ...renderInlineCode(closing)),
    ...(result === 'unknown' && !isMesh ? renderWaysToDecide(answer, map, host) : []),
  )
}

function renderWaysToDecide(
  { missing, down, keyspaces }: WhatIfAnswer,
  map: ClusterMap,
  host: WhatIfHost,
): readonly HTMLElement[] {
  if (!missing) return []
  const asked = missing.facts.flatMap(fact => (fact.fact === 'nodes' ? fact.datacenters : []))
  const unsizedSites = map.sites.filter(
    ({ name, size }) => size?.source === 'assumed' || (size?.source === 'counted' && asked.includes(name)),
  )
  const site =
    unsizedSites.find(({ racks }) => racks.some(({ nodes }) => nodes.some(({ name }) => down.includes(name)))) ??
    unsizedSites[0]
  const pointTo = (text: string, id: string): HTMLElement =>
    renderButton(text, () =>
      [...document.querySelectorAll('input')].find(({ dataset }) => dataset.id?.startsWith(id))?.focus(),
    )
  const subject = site?.size?.source === 'assumed' ? 'Nodes' : 'Racks'
  const buttons = [
    site && pointTo(`Set the ${subject.toLowerCase()} of ${site.name}`, `${subject} in ${site.name}`),
    keyspaces[0]?.settings?.isAssumed ? pointTo('Set the RF', 'RF') : undefined,
    ...(host.kind === 'editor'
      ? [
          renderButton('Complete foretell.yaml…', () => host.send({ kind: 'state', subject: 'missing' })),
          map.snapshot ? undefined : renderButton('Paste nodetool status', () => host.send({ kind: 'paste' })),
        ]
      : []),
  ]
  return [
    ...(host.kind === 'saved' ? [] : [createElement('p', { class: 'controls' }, ...buttons)]),
    ...(host.kind === 'editor' ? [] : [renderMissingFacts(missing, 'What would decide this')]),
  ]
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
