/** The token rings beside the map. An unavailable range is thick as well as red, and a slider selects a range. */

import type { DrawnRing, RingAnswer, RingSpan } from '../../server/src/core/reports/what-if/ring-answer.ts'
import type { WhatIfAnswer } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import type { RingQuestion } from '../../server/src/core/reports/what-if/what-if-question.ts'
import { createElement, createSvgElement, renderInlineCode } from './create-element.ts'
import type { QuestionEvents, WhatIfState } from './messages.ts'
import { abbreviateNodeNames } from './node-labels.ts'

export function renderRingView(
  { ring: question, answer }: WhatIfState,
  events: QuestionEvents,
): readonly (HTMLElement | undefined)[] {
  if (!question || !answer) return []
  const { ring, down } = answer
  if (!ring) return [createElement('p', { class: 'quiet' }, 'No replicas to show.')]
  const select = (position: number): void => events.ask({ ring: { ...question, position, key: undefined } })
  const { position, title } = ring.selected
  const slider = createElement('input', {
    type: 'range',
    min: 0,
    max: ring.rangeCount - 1,
    value: question.position ?? position,
    'data-id': 'range',
    'aria-label': 'Token range',
    'aria-valuetext': title,
    disabled: events.host.kind === 'saved',
    oninput: ({ target }) => select(Number((target as HTMLInputElement).value)),
  })
  return [
    createElement(
      'h2',
      {},
      ring.isExample ? 'Example ring' : 'Token ring',
      ring.isExample
        ? createElement(
            'span',
            { class: 'quiet' },
            ...renderInlineCode(' The real ranges are unknown. Saved output of `nodetool ring` shows them.'),
          )
        : undefined,
    ),
    renderKeyspaceChoice(answer, ring, events),
    events.host.kind === 'saved' ? undefined : renderKeyFields(ring, question, events),
    createElement('p', { class: 'controls' }, slider, createElement('span', { class: 'range-title' }, title)),
    createElement(
      'div',
      { class: 'ring-list' },
      ...ring.rings.map(drawn => renderOneRing(drawn, ring.selected, down, select)),
    ),
  ]
}

/** Keyspaces that share a tab have the same ring, but other tables. */
function renderKeyspaceChoice(
  { keyspaces }: WhatIfAnswer,
  ring: RingAnswer,
  { ask }: QuestionEvents,
): HTMLElement | undefined {
  const names = keyspaces.find(other => other.names.includes(ring.keyspace))?.names ?? []
  if (ring.isExample || names.length < 2) return undefined
  const onchange = ({ target }: Event): void => ask({ ring: { keyspace: (target as HTMLSelectElement).value } })
  const options = names.map(value => createElement('option', { value, selected: value === ring.keyspace }, value))
  return createElement(
    'label',
    { class: 'field' },
    'Keyspace ',
    createElement('select', { 'data-id': 'ring keyspace', onchange }, ...options),
  )
}

function renderKeyFields(
  { tables, keyResult }: RingAnswer,
  question: RingQuestion,
  { ask, getQuestion }: QuestionEvents,
): HTMLElement | undefined {
  const table = tables.find(({ name }) => name === question.table) ?? tables[0]
  if (!table) return undefined
  const { keyspace } = question
  const onchange = ({ target }: Event): void => ask({ ring: { keyspace, table: (target as HTMLSelectElement).value } })
  const options = tables.map(({ name }) =>
    createElement('option', { value: name, selected: name === table.name }, name),
  )
  const fields = table.columns.map(({ name, type }, index) => {
    const setKey = ({ target }: Event): void => {
      const key = table.columns.map((_, other) =>
        other === index ? (target as HTMLInputElement).value : (getQuestion().ring?.key?.[other] ?? ''),
      )
      ask({ ring: { keyspace, table: table.name, key } })
    }
    const input = createElement('input', {
      type: 'text',
      'data-id': `key ${table.name} ${name}`,
      placeholder: type,
      value: question.key?.[index] ?? '',
      spellcheck: 'false',
      onchange: setKey,
    })
    return createElement('label', { class: 'field' }, `${name} `, input)
  })
  return createElement(
    'p',
    { class: 'controls', 'data-id': 'partition key' },
    createElement(
      'label',
      { class: 'field' },
      'Find a key of ',
      createElement('select', { 'data-id': 'table', onchange }, ...options),
    ),
    ...fields,
    createElement('output', {}, keyResult),
  )
}

const radius = 58

/** A fraction of 0 is at the top, and the ring runs clockwise. */
const locate = (fraction: number, distance: number): readonly [number, number] => [
  Number((distance * Math.sin(2 * Math.PI * fraction)).toFixed(2)),
  Number((-distance * Math.cos(2 * Math.PI * fraction)).toFixed(2)),
]

/** It has two halves, because one SVG arc cannot close a circle. */
function traceArc(start: number, share: number, distance = radius): string {
  const halves = [share / 2, share].map(part => `A${distance},${distance} 0 0 1 ${locate(start + part, distance)}`)
  return `M${locate(start, distance)}${halves.join('')}`
}

function renderOneRing(
  { title, caption, arcs, steps }: DrawnRing,
  selected: RingSpan,
  down: readonly string[],
  select: (position: number) => void,
): HTMLElement {
  const labels = abbreviateNodeNames(
    [[...new Set(arcs.flatMap(({ owner, shownOwner = owner }) => shownOwner ?? []))]],
    8,
  )
  const shapes = arcs.map(({ start, share, unavailable, position, owner, shownOwner = owner }) => {
    const [x, y] = locate(start + share, radius + 17)
    const isReplica = steps.some(({ replica }) => replica === owner)
    const label = {
      x,
      y,
      class: isReplica ? 'holds' : undefined,
      'text-anchor': ['end', 'middle', 'start'][Math.sign(Math.trunc(x / 12)) + 1],
    }
    return createSvgElement(
      'g',
      { onclick: () => select(position) },
      createSvgElement('path', { class: 'arc', d: traceArc(start, share) }),
      unavailable > 0 ? createSvgElement('path', { class: 'gap', d: traceArc(start, unavailable) }) : undefined,
      owner &&
        createSvgElement('path', {
          class: 'token',
          d: `M${locate(start + share, radius - 8)}L${locate(start + share, radius + 10)}`,
        }),
      owner &&
        createSvgElement('text', label, `${down.includes(owner) ? '✕' : ''}${labels.get(shownOwner!) ?? shownOwner}`),
    )
  })
  const pointer = `${traceArc(selected.start, selected.share, radius - 13)}L0,0Z`
  const items = steps.map(({ replica, says }) =>
    createElement(
      'li',
      { class: replica ? 'chosen' : 'quiet', 'data-replica': replica },
      says,
      replica && down.includes(replica) ? createElement('b', {}, ' ✕ down') : undefined,
    ),
  )
  return createElement(
    'div',
    { class: 'token-ring', 'data-id': `ring ${title}` },
    createSvgElement(
      'svg',
      { viewBox: '-130 -86 260 172', role: 'img', 'aria-label': `The ring of ${title}` },
      createSvgElement('circle', { r: radius }),
      createSvgElement('path', { class: 'pointer', d: pointer }),
      ...shapes,
    ),
    createElement(
      'div',
      {},
      createElement('h2', {}, title),
      createElement('p', { class: 'quiet' }, caption),
      createElement('ul', { 'aria-live': 'polite', 'aria-label': `Replicas in ${title}` }, ...items),
    ),
  )
}
