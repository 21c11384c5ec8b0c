/** The steppers that try other nodes, racks and RFs. */

import type { JSX } from 'preact'
import type { ClusterMapDatacenter } from '../../server/src/core/reports/map/cluster-map.ts'
import type { TrialAnswer } from '../../server/src/core/reports/what-if/trial-answer.ts'
import type { TriedDatacenter } from '../../server/src/core/reports/what-if/tried-values.ts'
import { inputLimits } from '../../server/src/core/source/limits.ts'
import { changeDatacenter, changeFactor } from './change-values.ts'
import { Stepper, type StepperProps } from './parts/stepper.tsx'
import { type PanelView, useView } from './view.ts'

const maxFactor = 99

export const isTriedValue = (
  { answer, selected }: PanelView,
  value: TrialAnswer['marks'][number]['value'],
  datacenter?: string,
): boolean =>
  !!answer?.tried?.marks.some(
    mark =>
      mark.value === value &&
      (mark.datacenter ?? datacenter) === datacenter &&
      (mark.keyspace ?? selected?.name) === selected?.name,
  )

/** Checks whether the verdict says that it depends on this value. */
export const isAskedValue = ({ answer }: PanelView, control: StepperProps['control'], dc: string): boolean =>
  !!answer?.banner.sentences
    .flat()
    .some(({ style, subject, datacenter = dc }) => style === 'question' && subject === control && datacenter === dc)

/** `datacenter` is named as in the factors of the keyspace's settings. */
export function FactorStepper({
  datacenter,
  label,
}: {
  readonly datacenter: string
  readonly label: string
}): JSX.Element {
  const view = useView()
  const { keyspace } = view.selected!
  const { factors, isAssumed, triedIn, isPerDatacenter } = keyspace.settings!
  const set = (rf: number): void => view.ask(changeFactor(view.getQuestion(), keyspace, datacenter, rf))
  const isTried = isTriedValue(view, 'rf', datacenter)
  return (
    <Stepper
      label={label}
      name={isPerDatacenter ? `RF in ${datacenter}` : 'RF'}
      control="replication"
      value={factors.find(([name]) => name === datacenter)?.[1] ?? 0}
      min={factors.some(([name, rf]) => name !== datacenter && rf > 0) ? 0 : 1}
      max={maxFactor}
      isAssumed={isAssumed && !isTried}
      isTried={isTried}
      isAsked={isAskedValue(view, 'replication', datacenter)}
      set={triedIn && view.canTry ? set : undefined}
    />
  )
}

/** Returns the name of the factor that a card shows. One that belongs to no card is in the menu of levels. */
export function findCardFactor({ selected, map }: PanelView, { name, size }: ClusterMapDatacenter): string | undefined {
  const settings = selected?.keyspace.settings
  if (!settings || !size) return undefined
  if (settings.isPerDatacenter) return name
  return map.sites.length === 1 ? settings.factors[0]?.[0] : undefined
}

export function toTriedDatacenter({ name, size }: ClusterMapDatacenter): TriedDatacenter {
  const { nodes, racks, assumedName } = size!
  return { name: assumedName ?? name, nodes, racks }
}

export function SizeSteppers({ datacenter }: { readonly datacenter: ClusterMapDatacenter }): JSX.Element {
  const view = useView()
  const size = datacenter.size!
  const canChange = size.source !== 'files' && view.canTry

  const renderStepper = (key: 'nodes' | 'racks', label: string): JSX.Element => (
    <Stepper
      label={label}
      name={`${label} in ${datacenter.name}`}
      control={key}
      value={size[key]}
      min={key === 'nodes' ? size.minNodes : 1}
      max={Math.max(inputLimits.designNodes.max, size.nodes)}
      isAssumed={key === 'nodes' ? size.source === 'assumed' : size.racks === undefined}
      isTried={isTriedValue(view, key, datacenter.name)}
      isAsked={
        isAskedValue(view, key, datacenter.name) && (key === 'nodes' || !isAskedValue(view, 'nodes', datacenter.name))
      }
      set={
        canChange
          ? value => view.ask(changeDatacenter(view.getQuestion(), toTriedDatacenter(datacenter), { [key]: value }))
          : undefined
      }
    />
  )
  return (
    <>
      {renderStepper('nodes', 'Nodes')}
      {renderStepper('racks', 'Racks')}
    </>
  )
}
