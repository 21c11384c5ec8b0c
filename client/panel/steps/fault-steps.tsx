/** The steps for the faults in the files: the first, and one folded row for the others. Each has its own fix. */

import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { formatList, pluralize } from '../../../server/src/core/format/text-format.ts'
import type { FaultAdvice, FaultAnswer } from '../../../server/src/core/reports/what-if/fault-answers.ts'
import { Button, Prose } from '../parts/basics.tsx'
import { FaultMark, Icon } from '../parts/icons.tsx'
import { useView } from '../view.ts'
import { Step } from './step.tsx'

/** The map marks all of them, and the editor's Problems list them. */
const maxListedFaults = 20

export function listFaultSteps([first, ...others]: readonly FaultAnswer[] = []): readonly JSX.Element[] {
  const mayBeDraft = [first, ...others].some(fault => fault?.assumesDeployed)
  return [
    ...(first ? [<FaultStep key={`fault ${first.id}`} fault={first} mayBeDraft={mayBeDraft} />] : []),
    ...(others.length > 0 ? [<OtherFaults key="other faults" faults={others} />] : []),
  ]
}

/** With `mayBeDraft`, some advice or error holds only for a cluster that has run. */
function FaultStep({ fault, mayBeDraft }: { readonly fault: FaultAnswer; readonly mayBeDraft: boolean }): JSX.Element {
  const { host, isEditor } = useView()
  const { id, headline, places, placeCount, advice } = fault
  const { action = [], details, fix } = advice ?? {}
  const rest = placeCount - places.length
  const lines = [...places.map(({ file, line }) => `${file}:${line}`), ...(rest > 0 ? [`${rest} more`] : [])]

  const note = (
    <>
      <span class="place-list quiet">{formatList(lines)}</span> <Action phrases={action} />
      {isEditor && mayBeDraft && (
        <span class="place-list">
          <Button look="link" onClick={() => host.send({ kind: 'never-run' })}>
            This cluster has never run…
          </Button>
        </span>
      )}
    </>
  )

  // A condition must be read first, so Open is then the primary button.
  return (
    <Step sign="fault" title={headline} note={note} details={details && <Prose text={details} />}>
      {isEditor && places[0]?.uri && (
        <>
          <Button
            look={fix === 'plain' ? 'secondary' : 'primary'}
            onClick={() => host.send({ kind: 'open-fault', id })}
          >
            Open
          </Button>
          {fix && (
            <Button look={fix === 'plain' ? 'primary' : 'secondary'} onClick={() => host.send({ kind: 'fix', id })}>
              Apply fix
            </Button>
          )}
        </>
      )}
    </Step>
  )
}

function Action({ phrases }: { readonly phrases: FaultAdvice['action'] }): JSX.Element {
  return (
    <>
      {phrases.map(({ text, style }, index) => (style ? <b key={index}>{text}</b> : <Prose key={index} text={text} />))}
    </>
  )
}

function OtherFaults({ faults }: { readonly faults: readonly FaultAnswer[] }): JSX.Element {
  const { isPrinted } = useView()
  const [isOpen, setOpen] = useState(false)
  const title = `The files have ${pluralize(faults.length, 'more mistake')}`
  const rest = faults.length - maxListedFaults

  return (
    <div class="step other-faults">
      <FaultMark />
      <button type="button" class="fold" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <b>{title}</b>
        <Icon name="down" />
      </button>
      {(isOpen || isPrinted) && (
        <ul class="details statements">
          {faults.slice(0, maxListedFaults).map(fault => (
            <FaultLink key={fault.id} fault={fault} />
          ))}
          {rest > 0 && <li class="quiet">The map marks the other {rest}.</li>}
        </ul>
      )}
    </div>
  )
}

function FaultLink({ fault: { id, headline, places, advice } }: { readonly fault: FaultAnswer }): JSX.Element {
  const { host, isEditor } = useView()
  const { file, shortFile, line, uri } = places[0]!
  return (
    <li>
      {isEditor && uri ? (
        <Button look="link" tip={`${file}:${line}`} onClick={() => host.send({ kind: 'open-fault', id })}>
          {shortFile}:{line}
        </Button>
      ) : (
        <span class="quiet">
          {shortFile}:{line}
        </span>
      )}{' '}
      <Prose text={headline} />
      {isEditor && uri && advice && (
        <span class="place-list quiet">
          <Action phrases={advice.action} />{' '}
          <Button look="link" onClick={() => host.send({ kind: 'fix', id })}>
            Apply fix
          </Button>
        </span>
      )}
    </li>
  )
}
