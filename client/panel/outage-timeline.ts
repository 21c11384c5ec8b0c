/** Timeline of an outage: a slider for its duration, the events up to that time, and what to do afterward. */
import { formatDuration } from '../../server/src/core/format/duration.ts'
import type { WhatIfAnswer } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import type { ClusterEstimate } from '../../server/src/core/simulation/estimates/cluster-estimate.ts'
import type { ReportedTimelineEntry } from '../../server/src/core/simulation/recovery/failure-timeline.ts'
import { createElement, renderInlineCode } from './create-element.ts'

/** The range of the slider. Its scale is logarithmic, so each step adds a few percent. */
const [minSeconds, maxSeconds] = [10, 30 * 86_400]
const stepCount = 400
const stepToSeconds = (step: number) => minSeconds * (maxSeconds / minSeconds) ** (step / stepCount)
const secondsToStep = (seconds: number) =>
  Math.round((stepCount * Math.log(Math.max(minSeconds, seconds) / minSeconds)) / Math.log(maxSeconds / minSeconds))

/** The position of the slider, which is kept when the page is redrawn. */
let selectedStep = secondsToStep(3600)

export function renderOutageTimeline({ timeline, advice, numbers }: WhatIfAnswer, redraw: () => void): HTMLElement {
  const seconds = stepToSeconds(selectedStep)
  const deliverySeconds = createDeliveryEstimator(timeline, numbers)?.(seconds)
  const adviceItems = (advice.findLast(({ after }) => after <= seconds)?.says ?? []).map(text =>
    createElement('li', {}, ...renderInlineCode(text)),
  )
  const eventItems = timeline.map(({ after, event, text }) =>
    createElement(
      'li',
      { class: `${event}${after <= seconds ? ' passed' : ''}` },
      createElement('time', {}, formatElapsed(after)),
      createElement('span', {}, ...renderInlineCode(text)),
    ),
  )
  const slider = createElement('input', {
    type: 'range',
    min: 0,
    max: stepCount,
    value: selectedStep,
    'data-id': 'duration',
    'aria-label': 'Duration of the outage',
    'aria-valuetext': formatElapsed(seconds),
    oninput: ({ target }) => {
      selectedStep = Number((target as HTMLInputElement).value)
      redraw()
    },
  })
  return createElement(
    'div',
    { class: 'clock' },
    createElement(
      'h2',
      {},
      'If the outage lasts ',
      createElement('output', { class: 'lasts' }, formatElapsed(seconds)),
    ),
    slider,
    deliverySeconds
      ? createElement('div', { class: 'lanes', 'aria-live': 'polite' }, ...renderDurationBars(seconds, deliverySeconds))
      : undefined,
    createElement('ul', { class: 'todo', 'aria-live': 'polite' }, ...adviceItems),
    createElement('ol', {}, ...eventItems),
  )
}

/** Renders a bar for the outage and, below it, a bar for hint delivery on the same scale. */
function renderDurationBars(outageSeconds: number, deliverySeconds: number): readonly HTMLElement[] {
  const toPercent = (seconds: number) => `${(100 * seconds) / (outageSeconds + deliverySeconds)}%`
  const renderBar = (name: string, start: number, seconds: number, caption: string) => [
    createElement('span', { class: 'quiet' }, name === 'away' ? 'Outage' : 'Hint delivery'),
    createElement(
      'span',
      {},
      createElement('span', {
        class: `bar ${name}`,
        style: `margin-left:${toPercent(start)};width:${toPercent(seconds)}`,
      }),
    ),
    createElement('span', {}, caption),
  ]
  return [
    ...renderBar('away', 0, outageSeconds, formatElapsed(outageSeconds)),
    ...renderBar(
      'back',
      outageSeconds,
      deliverySeconds,
      `at least ${formatDuration(deliverySeconds * 1000, 'lowerBound')}`,
    ),
  ]
}

/**
 * Returns a function from the duration of an outage to the minimum time for delivering its hints, both in seconds. The
 * time is extrapolated from a one-hour outage, up to the point at which hints are no longer stored. Returns undefined
 * if foretell.yaml declares no writes.
 */
function createDeliveryEstimator(
  timeline: readonly ReportedTimelineEntry[],
  estimates: readonly ClusterEstimate[],
): ((seconds: number) => number) | undefined {
  const oneHourEstimate = estimates.find(({ what, outageSeconds }) => what === 'hintDelivery' && outageSeconds === 3600)
  if (!oneHourEstimate) return undefined
  const hintCutoffs = timeline
    .filter(({ event }) => event === 'hints-stop' || event === 'hints-full')
    .map(({ after }) => after)
  return seconds => (oneHourEstimate.value * Math.min(seconds, ...hintCutoffs)) / 3600
}

function formatElapsed(seconds: number): string {
  return seconds === 0 ? 'at once' : formatDuration(Math.round(seconds) * 1000, 'rounded')
}
