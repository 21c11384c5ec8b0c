/** A number with − and +, which can also be typed. */

import type { JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import type { WhatIfState } from '../messages.ts'
import { useView } from '../view.ts'
import { joinClasses } from './basics.tsx'
import { Icon } from './icons.tsx'

export interface StepperProps {
  readonly label: string
  /** Its name for screen readers, such as `RF in oslo`. */
  readonly name: string
  /** What the verdict calls this value, as `findControl` looks for it. */
  readonly control: 'nodes' | 'racks' | 'replication'
  readonly value: number | undefined
  readonly min: number
  readonly max: number
  readonly isAssumed: boolean
  readonly isTried: boolean
  /** An unknown result depends on this value. */
  readonly isAsked: boolean
  /** Without it, the value is plain text. */
  readonly set: ((value: number) => void) | undefined
}

export function Stepper(props: StepperProps): JSX.Element {
  const { label, name, control, min, max, isAssumed, isTried, isAsked, set } = props
  const { state } = useView()
  const [typed, setTyped] = useState<string>()

  // A second click may come before the answer to the first, and must go on from the value that was sent.
  const sent = useRef<{ readonly value: number; readonly during: WhatIfState }>(undefined)
  if (state.phase !== 'asking' && state !== sent.current?.during) sent.current = undefined
  const getValue = (): number | undefined => sent.current?.value ?? props.value
  const value = getValue()
  if (!set) return <PlainValue label={label} value={value} isAssumed={isAssumed} />

  // Sending an assumed value unchanged confirms it.
  const commit = (wanted: number): void => {
    const next = Math.max(min, Math.min(max, Math.round(wanted)))
    if (Number.isNaN(next) || (next === getValue() && !isAssumed)) return
    sent.current = { value: next, during: state }
    set(next)
  }
  const commitTyped = (text: string | undefined): void => {
    setTyped(undefined)
    if (text?.trim()) commit(Number(text))
  }
  const step = (delta: number): void => {
    const next = (getValue() ?? min - delta) + delta
    if (next >= min && next <= max) commit(next)
  }

  return (
    <span class="field">
      {label}
      <span class={joinClasses('stepper', isAssumed && 'assumed', isTried && 'tried', isAsked && 'asked')}>
        <button type="button" aria-label={`Lower ${name}`} aria-disabled={value === min} onClick={() => step(-1)}>
          <Icon name="remove" />
        </button>
        <input
          inputMode="numeric"
          aria-label={`${name}${isAssumed && value !== undefined ? ', assumed' : ''}${isTried ? ', trial' : ''}`}
          data-control={control}
          placeholder="?"
          value={typed ?? value ?? ''}
          onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          onBlur={() => commitTyped(typed)}
          onKeyDown={({ key, currentTarget }) => key === 'Enter' && commitTyped(currentTarget.value)}
        />
        <button type="button" aria-label={`Raise ${name}`} aria-disabled={value === max} onClick={() => step(1)}>
          <Icon name="add" />
        </button>
        {isAsked && (
          <span class="callout">{control === 'replication' ? 'What is the RF?' : 'How many are there?'}</span>
        )}
      </span>
    </span>
  )
}

const PlainValue = ({ label, value, isAssumed }: Pick<StepperProps, 'label' | 'value' | 'isAssumed'>): JSX.Element => (
  <span class="field">
    {label} <b>{value ?? '?'}</b>
    {isAssumed && value !== undefined && <i>assumed</i>}
  </span>
)
