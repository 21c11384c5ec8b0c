/** The tabs at the bottom of the page. They keep their order and their selection, whatever the answer. */

import type { JSX } from 'preact'
import { useLayoutEffect } from 'preact/hooks'
import { TunnelList } from '../map/tunnel-menu.tsx'
import type { TabName } from '../messages.ts'
import { useArrowKeys } from '../parts/arrow-keys.ts'
import { Prose } from '../parts/basics.tsx'
import { useReveal } from '../scrolling.ts'
import { type PanelView, useView } from '../view.ts'
import { Estimates } from './estimates.tsx'
import { Levels } from './levels.tsx'
import { Ring } from './ring.tsx'
import { Timeline } from './timeline.tsx'

const contents: { readonly [T in TabName]: () => JSX.Element } = {
  Timeline,
  Levels,
  Ring,
  Tunnels: TunnelList,
  Assumptions,
  Estimates,
}

/** The tabs that an answer may have nothing for are last, so that no other tab moves. */
function listTabNames({ map, answer, selected, tab, canTry }: PanelView): readonly TabName[] {
  if (map.isMesh) return ['Tunnels', 'Assumptions']
  const hasEstimates = tab === 'Estimates' || !!answer?.numbers.length || !!answer?.links.length
  const estimates = hasEstimates ? (['Estimates'] as const) : []
  if (canTry) return ['Timeline', 'Levels', 'Ring', 'Assumptions', ...estimates]

  const hasRing = !!selected && (answer?.ring?.keyspace === selected.name || !!selected.cell.ring)
  return ['Timeline', 'Levels', 'Assumptions', ...estimates, ...(hasRing ? (['Ring'] as const) : [])]
}

export function Tabs(): JSX.Element {
  const view = useView()
  const { answer, selected, state, select, ask, getQuestion, canTry, isPrinted } = view
  const region = useArrowKeys<HTMLElement>()
  const names = listTabNames(view)
  const tab = names.find(name => name === view.tab) ?? names.find(name => name === 'Timeline')

  // The ring takes time to compute, so it is only part of the question while its tab is open.
  const ringKeyspace = tab === 'Ring' ? selected?.name : undefined
  useLayoutEffect(() => {
    if (canTry && state.phase === 'ready' && getQuestion().ring?.keyspace !== ringKeyspace)
      ask({ ring: ringKeyspace === undefined ? undefined : { keyspace: ringKeyspace } })
  }, [ringKeyspace, state])

  const reveal = useReveal(region, tab !== 'Ring' || !canTry || answer?.ring !== undefined)
  const open = (name: TabName): void => {
    reveal()
    select({ tab: name })
  }

  const shown = names.filter(name => name === tab || (isPrinted && name === 'Assumptions'))
  return (
    <section class="tabs" aria-label="Details" ref={region}>
      <div role="tablist">
        {names.map(name => (
          <button key={name} type="button" role="tab" aria-selected={name === tab} onClick={() => open(name)}>
            {name}
          </button>
        ))}
      </div>
      {answer &&
        shown.map(name => {
          const Content = contents[name]
          return (
            <div key={name} role="tabpanel" aria-label={name}>
              {isPrinted && <h2>{name}</h2>}
              <Content />
            </div>
          )
        })}
    </section>
  )
}

function Assumptions(): JSX.Element {
  const { map, answer } = useView()
  const { assumptions, missing, lines, scorecard, lose } = answer!
  const texts = [
    ...[map.snapshot?.source, map.assumedNodes].flatMap(text => text ?? []),
    ...lines.flatMap(({ status, says }) => (map.isMesh || status === 'OK' ? says : [])),
    ...assumptions,
    ...(scorecard && lose.length === 0 ? [scorecard.summary, ...scorecard.notes] : []),
  ]
  return (
    <div class="assumptions">
      {texts.length === 0 && !missing && <p class="quiet">This result assumes nothing.</p>}
      <ul>
        {[...new Set(texts)].map(text => (
          <li key={text}>
            <Prose text={text} />
          </li>
        ))}
      </ul>
      {missing && (
        <>
          <h2>Missing facts: lines to complete in foretell.yaml</h2>
          <pre>{missing.lines.join('\n')}</pre>
        </>
      )}
    </div>
  )
}
