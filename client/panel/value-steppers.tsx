/** The steppers that try other nodes, racks and RFs. */

import type { JSX } from 'preact'
import type { ClusterMapDatacenter } from '../../server/src/core/reports/cluster-map.ts'
import type { TrialAnswer } from '../../server/src/core/reports/what-if/trial-answer.ts'
import type { TriedSite } from '../../server/src/core/reports/what-if/tried-values.ts'
import { inputLimits } from '../../server/src/core/source/limits.ts'
import { changeFactor, changeSite } from './change-values.ts'
import { Stepper, type StepperProps } from './parts/stepper.tsx'
import { type PanelView, useView } from './view.ts'

const maxFactor = 99

export const isTriedValue = (
  { answer, selected }: PanelView,
  value: TrialAnswer['marks'][number]['value'],
  site?: string,
): boolean =>
  !!answer?.tried?.marks.some(
    mark =>
      mark.value === value &&
      (mark.datacenter ?? site) === site &&
      (mark.keyspace ?? selected?.name) === selected?.name,
  )

/** Checks whether the verdict says that it depends on this value. */
export const isAskedValue = ({ answer }: PanelView, control: StepperProps['control'], site: string): boolean =>
  !!answer?.banner.sentences
    .flat()
    .some(({ style, subject, datacenter = site }) => style === 'question' && subject === control && datacenter === site)

/** `site` is named as in the factors of the keyspace's settings. */
export function FactorStepper({ site, label }: { readonly site: string; readonly label: string }): JSX.Element {
  const view = useView()
  const { keyspace } = view.selected!
  const { factors, isAssumed, triedIn, isPerDatacenter } = keyspace.settings!
  const set = (rf: number): void => view.ask(changeFactor(view.getQuestion(), keyspace, site, rf))
  const isTried = isTriedValue(view, 'rf', site)
  return (
    <Stepper
      label={label}
      name={isPerDatacenter ? `RF in ${site}` : 'RF'}
      control="replication"
      value={factors.find(([name]) => name === site)?.[1] ?? 0}
      min={factors.some(([name, rf]) => name !== site && rf > 0) ? 0 : 1}
      max={maxFactor}
      isAssumed={isAssumed && !isTried}
      isTried={isTried}
      isAsked={isAskedValue(view, 'replication', site)}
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

export function toTriedSite({ name, size }: ClusterMapDatacenter): TriedSite {
  const { nodes, racks, assumedName } = size!
  return { name: assumedName ?? name, nodes, racks, ...(assumedName && { isNameAssumed: true }) }
}

export function SizeSteppers({ site }: { readonly site: ClusterMapDatacenter }): JSX.Element {
  const view = useView()
  const size = site.size!
  const canChange = size.source !== 'files' && view.canTry

  const renderStepper = (key: 'nodes' | 'racks', label: string): JSX.Element => (
    <Stepper
      label={label}
      name={`${label} in ${site.name}`}
      control={key}
      value={size[key]}
      min={key === 'nodes' ? size.minNodes : 1}
      max={Math.max(inputLimits.designNodes.max, size.nodes)}
      isAssumed={key === 'nodes' ? size.source === 'assumed' : size.racks === undefined}
      isTried={isTriedValue(view, key, site.name)}
      isAsked={isAskedValue(view, key, site.name) && (key === 'nodes' || !isAskedValue(view, 'nodes', site.name))}
      set={
        canChange ? value => view.ask(changeSite(view.getQuestion(), toTriedSite(site), { [key]: value })) : undefined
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
