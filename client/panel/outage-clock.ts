/** The clock of a loss: a slider for how long it lasts, what has happened by then, and what to do afterwards. */
import { formatDuration } from '../../server/src/core/format/duration.ts'
import type { OutageAdvice } from '../../server/src/core/reports/outage-advice.ts'
import type { TimelineEntry } from '../../server/src/core/simulation/loss-timeline.ts'
import type { ForetoldNumber } from '../../server/src/core/simulation/time/foretold-number.ts'
import { element, withCode } from './element.ts'

/** Seconds at the ends of the slider; between them each step is a few percent more. */
const [shortest, longest] = [10, 30 * 86_400]
const steps = 400
const secondsAt = (step: number) => shortest * (longest / shortest) ** (step / steps)
const stepAt = (seconds: number) =>
  Math.round((steps * Math.log(Math.max(shortest, seconds) / shortest)) / Math.log(longest / shortest))

/** What the slider stands at, kept while the page is drawn anew. */
let chosen = stepAt(3600)

export function outageClock(
  timeline: readonly TimelineEntry[],
  advice: readonly OutageAdvice[],
  numbers: readonly ForetoldNumber[],
): HTMLElement {
  const wayBack = deliveryAfter(timeline, numbers)
  const back = element('div', { class: 'lanes', 'aria-live': 'polite' })
  const lasts = element('output', { class: 'lasts' })
  const todo = element('ul', { class: 'todo', 'aria-live': 'polite' })
  const moments = timeline.map(({ after, event, text }) =>
    element('li', { class: event }, element('time', {}, formatElapsed(after)), element('span', {}, text)),
  )
  const show = () => {
    const seconds = secondsAt(chosen)
    lasts.textContent = formatElapsed(seconds)
    slider.setAttribute('aria-valuetext', formatElapsed(seconds))
    for (const [i, moment] of moments.entries()) moment.classList.toggle('passed', timeline[i]!.after <= seconds)
    const delivery = wayBack?.(seconds)
    back.replaceChildren(...(delivery ? lanes(seconds, delivery) : []))
    const says = advice.filter(({ after }) => after <= seconds).at(-1)?.says ?? []
    if (todo.textContent !== says.join('').replaceAll('`', ''))
      todo.replaceChildren(...says.map(text => element('li', {}, ...withCode(text))))
  }
  const slider = element('input', {
    type: 'range',
    min: 0,
    max: steps,
    value: chosen,
    'data-id': 'duration',
    'aria-label': 'Duration of the outage',
    oninput: () => {
      chosen = Number(slider.value)
      show()
    },
  })
  show()
  return element(
    'section',
    { class: 'clock', 'aria-label': 'Timeline' },
    element('h2', {}, 'If the outage lasts ', lasts),
    slider,
    ...(wayBack ? [back] : []),
    todo,
    element('ol', {}, ...moments),
  )
}

/** The loss, and below it the way back, on one scale. */
function lanes(away: number, delivery: number): readonly HTMLElement[] {
  const percent = (seconds: number) => `${(100 * seconds) / (away + delivery)}%`
  const lane = (name: string, from: number, seconds: number, says: string) => [
    element('span', { class: 'quiet' }, name === 'away' ? 'Outage' : 'Hint delivery'),
    element(
      'span',
      {},
      element('span', { class: `bar ${name}`, style: `margin-left:${percent(from)};width:${percent(seconds)}` }),
    ),
    element('span', {}, says),
  ]
  return [
    ...lane('away', 0, away, formatElapsed(away)),
    ...lane('back', away, delivery, `at least ${formatDuration(delivery * 1000, 'lowerBound')}`),
  ]
}

/**
 * Seconds that hints take at least to deliver after a loss of so many seconds: in proportion to what an hour takes,
 * up to when hints are no longer stored. Undefined where foretell.yaml declares no writes.
 */
function deliveryAfter(
  timeline: readonly TimelineEntry[],
  numbers: readonly ForetoldNumber[],
): ((seconds: number) => number) | undefined {
  const hour = numbers.find(
    ({ what, assuming }) => what === 'hintDelivery' && assuming.includes('The outage lasts 1 h.'),
  )
  if (!hour) return undefined
  const ends = timeline
    .filter(({ event }) => event === 'hints-stop' || event === 'hints-full')
    .map(({ after }) => after)
  return seconds => (hour.value * Math.min(seconds, ...ends)) / 3600
}

function formatElapsed(seconds: number): string {
  return seconds === 0 ? 'at once' : formatDuration(Math.round(seconds) * 1000, 'rounded')
}
