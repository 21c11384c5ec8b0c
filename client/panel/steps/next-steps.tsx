/** The rows below the map: faults in the files, remedies, warnings and doubts, in this order. */

import type { JSX } from 'preact'
import { pluralize } from '../../../server/src/core/format/text-format.ts'
import { listMapDatacenterNodes } from '../../../server/src/core/reports/map/map-nodes.ts'
import type { Remark } from '../../../server/src/core/reports/what-if/banner.ts'
import type { WhatIfAnswer } from '../../../server/src/core/reports/what-if/what-if-answer.ts'
import { changeDatacenter } from '../change-values.ts'
import { useArrowKeys } from '../parts/arrow-keys.ts'
import { Button } from '../parts/basics.tsx'
import { isAskedValue, toTriedDatacenter } from '../value-steppers.tsx'
import { type PanelView, useView } from '../view.ts'
import { listFaultSteps } from './fault-steps.tsx'
import { listRemedySteps, PlanButton } from './remedy-steps.tsx'
import { Step } from './step.tsx'

/** The map has every node that is down. */
const maxStepsOfAKind = 3

export function NextSteps(): JSX.Element | null {
  const view = useView()
  const region = useArrowKeys<HTMLElement>()
  const { answer } = view
  if (!answer) return null

  const remarks = answer.remarks.map(remark => ({ remark, step: <RemarkStep key={remark.title} remark={remark} /> }))
  const takeRemarks = (test: (remark: Remark) => boolean): readonly JSX.Element[] =>
    remarks.flatMap(({ remark, step }) => (test(remark) ? step : []))
  const steps = [
    ...listFaultSteps(answer.faults),
    ...listRemedySteps(answer),
    ...listTrialPlan(answer),
    ...listDeadNodes(view),
    ...listOtherProblems(view, answer),
    ...takeRemarks(({ kind, hasEstimates }) => kind !== 'question' && !hasEstimates),
    ...takeRemarks(({ kind }) => kind === 'question'),
  ]

  // An estimate has its own tab, and only gets a row if nothing else needs one.
  const shown = steps.length > 0 ? steps : takeRemarks(({ hasEstimates }) => hasEstimates === true)
  return shown.length === 0 ? null : (
    <section class="steps" aria-label="Next steps" aria-live="polite" ref={region}>
      {shown}
    </section>
  )
}

/** An RF that was set with a stepper has a plan too. */
function listTrialPlan({ trialPlan, triedRemedy, tried }: WhatIfAnswer): readonly JSX.Element[] {
  if (!trialPlan || triedRemedy) return []
  return [
    <Step
      key="trial"
      sign="NOTE"
      title={`Trying ${tried?.changes.join('; ')}`}
      note="A running cluster needs a plan for this change."
    >
      <PlanButton plan={trialPlan} />
    </Step>,
  ]
}

/** A datacenter that is down as a whole is brought back in another way than by replacing its nodes. */
function listDeadNodes({ map: { snapshot, sites: datacenters }, host, isEditor }: PanelView): readonly JSX.Element[] {
  const dead = datacenters.flatMap(datacenter => {
    const names = listMapDatacenterNodes(datacenter).map(({ name }) => name)
    const down = names.filter(name => snapshot?.down.includes(name))
    return down.length < names.length ? down : []
  })
  const renderStep = (node: string, index: number): JSX.Element => (
    <Step
      key={`dead ${node}`}
      sign="WARN"
      title={`${node} is down now`}
      note={index === 0 ? snapshot!.startAdvice : undefined}
    >
      {isEditor && snapshot!.isReplaceable && (
        <Button
          label={`Plan replacement of ${node}`}
          tip="If it cannot come back"
          onClick={() => host.send({ kind: 'replace', node })}
        >
          Plan replacement
        </Button>
      )}
    </Step>
  )

  const steps = dead.map(renderStep)
  const rest = steps.slice(maxStepsOfAKind)
  const more = <Step key="more dead" sign="WARN" title={`${pluralize(rest.length, 'more node')} down`} details={rest} />
  return rest.length > 1 ? [...steps.slice(0, maxStepsOfAKind), more] : steps
}

/** With all nodes up and nothing failing, the scorecard says what these lines would. An OK is under Assumptions. */
function listOtherProblems({ map }: PanelView, answer: WhatIfAnswer): readonly JSX.Element[] {
  const { lines, ownSite: ownDatacenter, result, down, lose } = answer
  if (map.isMesh || (result === 'ok' && down.length + lose.length === 0)) return []
  return [
    ...lines.flatMap(({ status, says }) => (status === 'OK' ? [] : <Step key={says} sign={status} text={says} />)),
    ...(ownDatacenter === undefined ? [] : [<Step key="own datacenter" sign="UNUSED" text={ownDatacenter} />]),
  ]
}

const signByKind = { info: 'NOTE', warning: 'WARN', question: 'UNKNOWN' } as const

function RemarkStep({ remark }: { readonly remark: Remark }): JSX.Element {
  const { ask, select, state, isNarrow, canShow } = useView()
  const { kind, title, note, target, hasEstimates } = remark
  return (
    <Step sign={signByKind[kind]} title={title} note={hasEstimates && isNarrow ? undefined : note}>
      {kind === 'question' && <WaysToDecide {...remark} />}
      {target !== undefined && canShow(target) && (
        <Button isDisabled={String(state.lose) === target} onClick={() => ask({ lose: [target] })}>
          Show
        </Button>
      )}
      {hasEstimates && (
        <Button look="link" onClick={() => select({ tab: 'Estimates' })}>
          Estimates
        </Button>
      )}
    </Step>
  )
}

function WaysToDecide({ asksForLogins, asksForTokens }: Remark): JSX.Element {
  const view = useView()
  const { map, answer, host, ask, getQuestion, select, isEditor, canTry } = view
  const datacenter = map.sites.find(({ name, size }) => size?.source === 'assumed' && isAskedValue(view, 'nodes', name))
  const canConfirm = canTry && datacenter !== undefined
  const complete = (): void =>
    isEditor
      ? host.send({ kind: 'state', subject: asksForLogins ? 'logins' : 'missing' })
      : select({ tab: 'Assumptions' })
  return (
    <>
      {isEditor && (asksForTokens || !map.snapshot) && !map.isMesh && (
        <Button onClick={() => host.send({ kind: 'paste' })}>Paste nodetool {asksForTokens ? 'ring' : 'status'}</Button>
      )}
      {canConfirm && (
        <Button onClick={() => ask(changeDatacenter(getQuestion(), toTriedDatacenter(datacenter), {}))}>
          Confirm {pluralize(datacenter.size!.nodes, 'node')}
        </Button>
      )}
      {!canConfirm && answer!.missing && (
        <Button onClick={complete}>{isEditor ? 'Complete foretell.yaml…' : 'Show the missing facts'}</Button>
      )}
    </>
  )
}
