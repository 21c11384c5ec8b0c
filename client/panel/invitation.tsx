/** The row above the map: what to do with it, and the ways to keep or end what has been tried. */

import type { JSX } from 'preact'
import { endTrial } from './change-values.ts'
import { useArrowKeys } from './parts/arrow-keys.ts'
import { Button } from './parts/basics.tsx'
import { Icon } from './parts/icons.tsx'
import { isTrying } from './session.ts'
import { useView } from './view.ts'

export function Invitation(): JSX.Element | null {
  const { state, answer, map, host, ask, getQuestion, canTry, isEditor } = useView()
  const region = useArrowKeys()
  const saves = isTrying(state) && isEditor ? (answer?.tried?.saves ?? []) : []

  // The editor saves a page with one result only.
  if (state.savedOn) return null

  const subject = map.isMesh ? 'a host or tunnel' : 'anything'
  return (
    <div class="invitation" role="toolbar" aria-label="Trial and failures" ref={region}>
      <Icon name="pointer" />
      <span class="words">
        {canTry ? `Click ${subject} to take it down.` : 'Click to take down one thing at a time.'}
      </span>
      {saves.length > 0 && (
        <Button
          tip={`Writes the ${saves.join(' and the ')} to foretell.yaml`}
          onClick={() => host.send({ kind: 'state', subject: 'values' })}
        >
          This is my cluster
        </Button>
      )}
      {isEditor && state.sketch !== undefined && (
        <Button
          look="primary"
          tip="Writes the configuration files of this design"
          onClick={() => host.send({ kind: 'write-sketch' })}
        >
          Write the files…
        </Button>
      )}
      {isTrying(state) && canTry && (
        <Button look="link" onClick={() => ask(endTrial(getQuestion()))}>
          End trial
        </Button>
      )}
      <Button
        look="link"
        tip="Brings everything back up"
        isDisabled={state.lose.length === 0}
        onClick={() => ask({ lose: [] })}
      >
        Reset
      </Button>
    </div>
  )
}
