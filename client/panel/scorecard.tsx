/** A button for each kind of single failure. It shows the worst result of that kind, and plays it. */

import type { JSX } from 'preact'
import type { FailureKind } from '../../server/src/core/analysis/network/failure-kinds.ts'
import { sumBy } from '../../server/src/core/collections/lists.ts'
import type { WhatIfScorecard } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import { useArrowKeys } from './parts/arrow-keys.ts'
import { joinClasses } from './parts/basics.tsx'
import { Sign, toneBySign } from './parts/icons.tsx'
import { isLeftOver } from './result-selection.ts'
import { useView } from './view.ts'

type Row = WhatIfScorecard['rows'][number]

const maxWideKinds = 5

const nameAction = (kind: FailureKind): string => `${kind === 'link' || kind === 'tunnel' ? 'Cut' : 'Lose'} a ${kind}`

/** In pixels, for the wide form. */
const estimateWidth = ({ kind, status, condition }: Row): number =>
  66 + 6.3 * `${nameAction(kind)}${status}${condition?.long ?? ''}`.length

const withdrawTick = (row: Row): Row =>
  row.status === 'OK' ? { ...row, status: 'UNKNOWN', says: `Previous result: ${row.says}` } : row

export function Scorecard(): JSX.Element {
  const { answer, state, ask, width, isNarrow, canToggle } = useView()
  const region = useArrowKeys()
  const { rows: all = [], blocked } = answer?.scorecard ?? {}
  const rows = (blocked ? [] : all).map(row => (isLeftOver(state) ? withdrawTick(row) : row))
  const isShort = isNarrow || rows.length > maxWideKinds || sumBy(rows, estimateWidth) > width - 40

  // The results are for one failure at a time, and promise nothing about several.
  const { lose } = state
  const isCombined = lose.length > 1
  const playedKind = lose.length === 1 ? lose[0]!.split(':')[0] : undefined

  // "Lose a node FAIL" must not light up below an OK for a node that is harmless.
  const isPlayed = ({ kind, target, status }: Row): boolean =>
    (lose.length === 1 && target === lose[0]) ||
    (playedKind === (kind === 'datacenter' ? 'dc' : kind) && (status === 'OK' || answer?.banner.status !== 'OK'))
  const canPlay = ({ target }: Row): boolean => target !== '' && canToggle(target)
  const play = (row: Row): void => {
    if (canPlay(row)) ask({ lose: String(lose) === row.target ? [] : [row.target] })
  }

  return (
    <div
      class={joinClasses('scorecard', isShort && 'short', isCombined && 'combined')}
      role="toolbar"
      aria-label="What this cluster survives"
      ref={region}
    >
      {blocked && <p class="blocked quiet">{blocked}</p>}
      {isShort && rows.length > 0 && <span class="quiet">Lose one</span>}
      {rows.map(row => (
        <button
          key={row.kind}
          type="button"
          class={`kind ${toneBySign[row.status]}`}
          aria-pressed={isPlayed(row)}
          aria-disabled={!canPlay(row) || undefined}
          data-kind={row.kind}
          data-tip={row.says}
          onClick={() => play(row)}
        >
          {isShort ? <ShortLabel {...row} /> : <LongLabel {...row} />}
        </button>
      ))}
    </div>
  )
}

const ShortLabel = ({ kind, status, condition }: Row): JSX.Element => (
  <>
    <Sign name={status} />
    {condition ? `${kind}, ${condition.short}` : kind}
  </>
)

const LongLabel = ({ kind, status, condition }: Row): JSX.Element => (
  <>
    {nameAction(kind)}{' '}
    <span class="result">
      <Sign name={status} label="Result:" />
      <b>{status}</b> {condition?.long}
    </span>
  </>
)
