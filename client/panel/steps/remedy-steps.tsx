/** The steps for what fails: each service, its remedy, and the statements that it sends. */

import type { JSX } from 'preact'
import { pluralize } from '../../../server/src/core/format/text-format.ts'
import type { OfferedRemedy, WhatIfAnswer } from '../../../server/src/core/reports/what-if/what-if-answer.ts'
import { tryRemedy, undoRemedy } from '../change-values.ts'
import { Button, Prose } from '../parts/basics.tsx'
import { useView } from '../view.ts'
import { Step } from './step.tsx'

/** The steps are siblings with keys, so that the button of a remedy is the same element before and during its trial. */
export function listRemedySteps(answer: WhatIfAnswer): readonly JSX.Element[] {
  const { services, remedies = [], remedyLimits = [], statements = [], triedRemedy, earlierRemedies = [] } = answer
  const offered = remedies.filter(({ id }) => id !== triedRemedy?.id)
  const unused = new Set<OfferedRemedy | number>([...offered, ...remedyLimits.keys()])

  // What several services share is shown once, with the first of them. A later one goes on with its other remedies.
  const listAdvice = (ids: readonly string[], limits: readonly number[], lines: readonly number[]): JSX.Element[] => {
    const own = ids.flatMap(id => offered.find(remedy => remedy.id === id) ?? [])
    const [first, ...others] = own.filter(remedy => unused.has(remedy))
    for (const remedy of own) unused.delete(remedy)
    return [
      ...(first ? [<RemedyStep key={first.id} remedy={first} others={others} lines={lines} />] : []),
      ...limits.flatMap(index =>
        unused.delete(index) ? <Step key={`limit ${index}`} sign="NOTE" text={remedyLimits[index]} /> : [],
      ),
    ]
  }

  // The verdict already says what fails, if that is one thing and no named application.
  const ofServices = services.flatMap(({ name, isClient, says, remedyIds = [], limits = [], statements: lines }) => {
    const isShared = offered.some(remedy => remedy.id === remedyIds[0] && !unused.has(remedy))
    const advice = listAdvice(remedyIds, limits, lines)
    const hasRemedy = advice[0]?.type === RemedyStep
    const details = !hasRemedy && lines.length > 0 && <Statements indexes={lines} />
    const note = isShared ? 'A remedy for this is above.' : undefined
    const row = (
      <Step
        key={`service ${name}`}
        sign="FAIL"
        title={isClient ? `${name}:` : ''}
        text={says}
        note={note}
        details={details}
      />
    )
    return isClient || services.length > 1 || details ? [row, ...advice] : advice
  })

  const leftIds = offered.flatMap(remedy => (unused.has(remedy) ? remedy.id : []))
  const otherLines = [...statements.keys()].filter(index => !services.some(row => row.statements.includes(index)))
  const isCertain = otherLines.every(index => statements[index]!.result === 'fails')
  const verb = isCertain ? `fail${otherLines.length === 1 ? 's' : ''}` : 'may fail'
  return [
    // They are still part of the trial, and so are their conditions. Undo only takes back the last one.
    ...earlierRemedies.map(({ id, title, condition }) => (
      <Step key={`earlier ${id}`} sign="remedy" title={title} note={condition} />
    )),
    ...(triedRemedy ? [<RemedyStep key={triedRemedy.id} remedy={triedRemedy} others={[]} lines={[]} />] : []),
    ...ofServices,
    ...listAdvice(leftIds, [...remedyLimits.keys()], []),
    ...(otherLines.length > 0
      ? [
          <Step
            key="statements"
            sign={isCertain ? 'FAIL' : 'UNKNOWN'}
            title={`${pluralize(otherLines.length, 'statement')} ${verb}`}
            details={<Statements indexes={otherLines} />}
          />,
        ]
      : []),
  ]
}

interface RemedyProps {
  readonly remedy: OfferedRemedy
  readonly others: readonly OfferedRemedy[]
  /** Positions in the statements of the answer. */
  readonly lines: readonly number[]
}

function RemedyStep({ remedy, others, lines }: RemedyProps): JSX.Element {
  const { answer, ask, getQuestion, canTry } = useView()
  const { title, condition, effort, plan } = remedy
  const isTried = answer!.triedRemedy?.id === remedy.id
  const toggle = (): void => ask(isTried ? undoRemedy(getQuestion()) : tryRemedy(getQuestion(), remedy, answer!.lose))

  const details = (effort || (plan && !isTried) || lines.length + others.length > 0) && (
    <>
      <p class="effort">
        <Prose text={effort ?? ''} /> {!isTried && <PlanButton plan={plan} remedy={remedy.id} look="link" />}
      </p>
      <Statements indexes={lines} />
      {others.length > 0 && (
        <details>
          <summary>Other remedies</summary>
          {others.map(other => (
            <RemedyStep key={other.id} remedy={other} others={[]} lines={[]} />
          ))}
        </details>
      )}
    </>
  )

  const note = [condition, isTried && answer!.trialLeaves].filter(Boolean).join(' ')
  return (
    <Step sign="remedy" title={title} note={note} details={details}>
      {isTried && <PlanButton plan={answer!.trialPlan} />}
      {canTry && (
        <Button key="try" look={isTried ? 'secondary' : 'primary'} onClick={toggle}>
          {isTried ? 'Undo' : 'Try it'}
        </Button>
      )}
    </Step>
  )
}

interface PlanProps {
  readonly plan: WhatIfAnswer['trialPlan']
  /** Not set for the plan of the trial. */
  readonly remedy?: string
  readonly look?: 'link' | 'secondary'
}

/** Only the editor can open a plan. The other pages give its command. */
export function PlanButton({ plan, remedy, look = 'secondary' }: PlanProps): JSX.Element | null {
  const { host, isEditor } = useView()
  if (!plan) return null
  if (!isEditor) return <code>{plan.command}</code>
  return (
    <Button look={look} onClick={() => host.send({ kind: 'plan', ...(remedy !== undefined && { remedy }) })}>
      Open the plan
    </Button>
  )
}

/** The lines of an application that fail. In the editor, each opens its file. */
function Statements({ indexes }: { readonly indexes: readonly number[] }): JSX.Element {
  const { answer, host, isEditor } = useView()
  return (
    <ul class="statements">
      {indexes.map(index => {
        const { file, line, says, uri } = answer!.statements![index]!
        return (
          <li key={index}>
            {isEditor && uri ? (
              <Button look="link" onClick={() => host.send({ kind: 'open', index })}>
                {file}:{line}
              </Button>
            ) : (
              <code>
                {file}:{line}
              </code>
            )}{' '}
            {says}
          </li>
        )
      })}
    </ul>
  )
}
