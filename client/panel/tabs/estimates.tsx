/** Latency, load and recovery time. Each estimate opens its formula, its inputs and its source. */

import { Fragment, type JSX } from 'preact'
import { useState } from 'preact/hooks'
import { formatDuration } from '../../../server/src/core/format/duration.ts'
import type { WhatIfAnswer } from '../../../server/src/core/reports/what-if/what-if-answer.ts'
import type { DerivedEstimate } from '../../../server/src/core/simulation/estimates/cluster-estimate.ts'
import { Prose } from '../parts/basics.tsx'
import { useView } from '../view.ts'

export function Estimates(): JSX.Element {
  const answer = useView().answer!
  const estimates = [...answer.numbers, ...answer.links]
  return (
    <div class="estimates">
      {estimates.length === 0 && <p class="quiet">There are no estimates for this failure.</p>}
      {estimates.map(estimate => (
        <Estimate key={estimate.title} {...estimate} />
      ))}
      {answer.advice.length > 0 && <Duration answer={answer} />}
    </div>
  )
}

function Estimate({ title, told, formula, inputs, limitedBy, assuming, source }: DerivedEstimate): JSX.Element {
  const rows = Object.entries({ ...inputs, 'limited by': limitedBy, assumptions: assuming.join(' '), source })
  return (
    <details>
      <summary>
        {title}: <b>{told}</b>
      </summary>
      <p class="formula">{formula}</p>
      <dl>
        {rows.map(
          ([name, value]) =>
            value && (
              <Fragment key={name}>
                <dt>{name}</dt>
                <dd>
                  <Prose text={value} />
                </dd>
              </Fragment>
            ),
        )}
      </dl>
    </details>
  )
}

/** The range of the slider. Its scale is logarithmic, so each step adds a few percent. */
const [minSeconds, maxSeconds, stepCount] = [10, 30 * 86_400, 400]
const toSeconds = (step: number): number => minSeconds * (maxSeconds / minSeconds) ** (step / stepCount)
const oneHourStep = Math.round((stepCount * Math.log(3600 / minSeconds)) / Math.log(maxSeconds / minSeconds))

/** Gives the advice for an outage of an exact duration, and how long its hints take. */
function Duration({ answer }: { readonly answer: WhatIfAnswer }): JSX.Element {
  const [step, setStep] = useState(oneHourStep)
  const seconds = toSeconds(step)
  const text = formatDuration(Math.round(seconds) * 1000, 'rounded', true)
  const delivery = estimateDelivery(answer, seconds)

  return (
    <div class="duration">
      <h2>If the outage lasts {text}</h2>
      <input
        type="range"
        min={0}
        max={stepCount}
        value={step}
        aria-label="Duration of the outage"
        aria-valuetext={text}
        onInput={({ currentTarget }) => setStep(Number(currentTarget.value))}
      />
      <ul>
        {delivery > 0 && (
          <li class="delivery">Hint delivery takes at least {formatDuration(delivery * 1000, 'lowerBound')}.</li>
        )}
        {answer.advice
          .findLast(({ after }) => after <= seconds)
          ?.says.map(sentence => (
            <li key={sentence}>
              <Prose text={sentence} />
            </li>
          ))}
      </ul>
    </div>
  )
}

/**
 * Returns the minimum time for delivering the hints of an outage, in seconds. It is extrapolated from a one-hour
 * outage, up to the point at which hints are no longer stored. It is 0 if foretell.yaml declares no writes.
 */
function estimateDelivery({ timeline, numbers }: WhatIfAnswer, seconds: number): number {
  const oneHour = numbers.find(({ what, outageSeconds }) => what === 'hintDelivery' && outageSeconds === 3600)
  const cutoffs = timeline.flatMap(({ event, after }) =>
    event === 'hints-stop' || event === 'hints-full' ? after : [],
  )
  return ((oneHour?.value ?? 0) * Math.min(seconds, ...cutoffs)) / 3600
}
