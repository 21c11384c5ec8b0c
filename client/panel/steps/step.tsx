/** One row below the map: a sign, a title, a note and its buttons. */

import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Button, Prose } from '../parts/basics.tsx'
import { FaultMark, Icon, Sign, type SignName } from '../parts/icons.tsx'
import { useView } from '../view.ts'

interface StepProps {
  readonly sign: SignName | 'remedy' | 'fault'
  readonly title?: string | undefined
  /** Goes on after the title, on the same line. */
  readonly text?: string | undefined
  readonly note?: string | JSX.Element | undefined
  /** Opens on request. */
  readonly details?: ComponentChildren
  /** The buttons. */
  readonly children?: ComponentChildren
}

export function Step({ sign, title, text, note, details, children }: StepProps): JSX.Element {
  const { isNarrow, isPrinted } = useView()
  const [isOpen, setOpen] = useState(false)
  const word = isOpen ? 'Hide' : 'Details'

  return (
    <div class={sign === 'remedy' || sign === 'fault' ? `step ${sign}` : 'step'}>
      <StepSign sign={sign} />
      <div class="step-text">
        <p class="title">
          {title && (
            <b>
              <Prose text={title} />
            </b>
          )}{' '}
          {text && <Prose text={text} />}
        </p>
        {note && <p class="note">{typeof note === 'string' ? <Prose text={note} /> : note}</p>}
      </div>
      <div class="actions">
        {details && (
          <Button look={isNarrow ? 'icon' : 'link'} label={word} isExpanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {isNarrow ? <Icon name="down" /> : word}
          </Button>
        )}
        {children}
      </div>
      {(isOpen || isPrinted) && details && <div class="details">{details}</div>}
    </div>
  )
}

function StepSign({ sign }: Pick<StepProps, 'sign'>): JSX.Element {
  if (sign === 'fault') return <FaultMark label="Mistake:" />
  return sign === 'remedy' ? <Icon name="lightbulb" /> : <Sign name={sign} />
}
