/** The consistency levels of the selected keyspace, and its RFs that belong to no card. */

import type { JSX } from 'preact'
import { unique } from '../../../server/src/core/collections/lists.ts'
import type { LevelSetting } from '../../../server/src/core/reports/what-if/keyspace-settings.ts'
import { changeKeyspace } from '../change-values.ts'
import { Button, joinClasses } from '../parts/basics.tsx'
import { Icon } from '../parts/icons.tsx'
import { Menu } from '../parts/menu.tsx'
import { FactorStepper, findCardFactor, isTriedValue } from '../value-steppers.tsx'
import { useView } from '../view.ts'

const kindLabels = { read: 'Read', write: 'Write' } as const

export function LevelMenu(): JSX.Element | null {
  const view = useView()
  const { selected, map, host, isEditor, isNarrow, state } = view
  if (!selected?.keyspace.settings) return null
  const { levels, factors, isPerDatacenter, overlap } = selected.keyspace.settings

  const onCards = map.sites.map(datacenter => findCardFactor(view, datacenter))
  const otherFactors = factors.filter(([datacenter]) => !onCards.includes(datacenter))
  const isAssumed = levels.some(level => level.isAssumed)
  const isTried =
    levels.some(({ kind }) => isTriedValue(view, kind)) ||
    otherFactors.some(([datacenter]) => isTriedValue(view, 'rf', datacenter))
  const canState = isEditor && state.sketch === undefined && levels.length > 0 && (isAssumed || isTried)
  const nameFactor = (datacenter: string): string => (isPerDatacenter ? `RF in ${datacenter}` : 'RF')

  if (!view.canTry)
    return (
      <span class={joinClasses('levels-text name', isAssumed && 'assumed')} data-tip={overlap}>
        <Summary levels={levels} isNarrow={isNarrow} />
        {otherFactors.map(([datacenter, rf]) => `, ${nameFactor(datacenter)} ${rf}`)}
      </span>
    )

  return (
    <Menu
      name="Consistency levels"
      class={joinClasses('levels-menu', isAssumed && 'assumed', isTried && 'tried')}
      controls={otherFactors.length > 0 ? 'level replication' : 'level'}
      label={[<Summary key="levels" levels={levels} isNarrow={isNarrow} />, <Icon key="icon" name="down" />]}
    >
      {() => (
        <div class="form">
          {levels.map(level => (
            <LevelChoice key={level.kind} {...level} />
          ))}
          {otherFactors.map(([datacenter]) => (
            <FactorStepper key={datacenter} datacenter={datacenter} label={nameFactor(datacenter)} />
          ))}
          {overlap && <p class="overlap">{overlap}</p>}
          {canState && (
            <Button
              look="link"
              onClick={() => host.send({ kind: 'state', subject: 'levels', keyspace: selected.name })}
            >
              Enter the real levels…
            </Button>
          )}
        </div>
      )}
    </Menu>
  )
}

function Summary(props: { readonly levels: readonly LevelSetting[]; readonly isNarrow: boolean }): JSX.Element {
  const { levels, isNarrow } = props
  const texts = unique(levels.map(({ used }) => used.join(', ')))
  const named = levels.map(({ kind, used }) => (
    <span key={kind} class="level">
      <span class="quiet">{kindLabels[kind]}</span> {used.join(', ')}{' '}
    </span>
  ))
  return <span class="name">{texts.length > 1 && !isNarrow ? named : texts.join(' / ') || 'No requests'}</span>
}

function LevelChoice({ kind, used, isAssumed, choices }: LevelSetting): JSX.Element {
  const view = useView()

  // An assumed level is an entry of its own, so that choosing the same level confirms it.
  const current = `${used.join(', ')}${isAssumed ? ' (assumed)' : ''}`
  const values = unique([...(choices.some(level => level === current) ? [] : [current]), ...choices])
  const choose = (value: string): void => {
    const level = choices.find(other => other === value)
    if (level) view.ask(changeKeyspace(view.getQuestion(), view.selected!.keyspace, { [kind]: level }))
  }

  return (
    <label class={joinClasses('choice', isAssumed && 'assumed', isTriedValue(view, kind) && 'tried')}>
      {kindLabels[kind]}
      <select
        aria-label={`${kindLabels[kind]} level`}
        value={current}
        onChange={({ currentTarget }) => choose(currentTarget.value)}
      >
        {values.map(value => (
          <option key={value} value={value}>
            {value}
          </option>
        ))}
      </select>
    </label>
  )
}
