/** The links between datacenters: a line between two, brackets for three or four, and a table for more. */

import type { JSX } from 'preact'
import { pluralize } from '../../../server/src/core/format/text-format.ts'
import { isTargetDown } from '../failure-targets.ts'
import { joinClasses } from '../parts/basics.tsx'
import { Icon } from '../parts/icons.tsx'
import { Menu } from '../parts/menu.tsx'
import { type PanelView, useView } from '../view.ts'
import type { MapLayout } from './map-layout.ts'
import { offerFailure } from './offer-failure.ts'

type Pair = readonly [string, string]

/** A link has no route if its datacenters have lost contact although it is not cut, as without a gateway. */
function getLinkState({ state, answer }: PanelView, [a, b]: Pair): 'cut' | 'no route' | undefined {
  if (isTargetDown(state.lose, `link:${a}/${b}`)) return 'cut'
  return answer?.cutLinks?.some(pair => pair.includes(a) && pair.includes(b)) ? 'no route' : undefined
}

const listPairs = (datacenters: readonly string[]): readonly Pair[] =>
  datacenters.flatMap((a, index) => datacenters.slice(index + 1).map(b => [a, b] as const))

interface LinkProps {
  readonly between: Pair
  readonly isIconOnly?: boolean
  readonly class?: string
  readonly style?: Readonly<Record<string, number>>
}

/** Nodes whose datacenter is unknown have no link that could be cut. */
export function LinkButton({ between, isIconOnly, style, ...rest }: LinkProps): JSX.Element | null {
  const view = useView()
  if (between.includes('')) return null
  const [a, b] = between
  const state = getLinkState(view, between)
  const uses = (view.answer?.links ?? []).filter(({ from, to }) => between.includes(from) && between.includes(to))
  const title = [`link ${a} – ${b}`, state, ...uses.map(use => `${use.title}: ${use.told}`)].filter(Boolean).join(', ')

  return (
    <div
      class={joinClasses('link', rest.class, state === 'cut' && 'cut', state === 'no route' && 'unrouted')}
      style={style}
    >
      <button
        type="button"
        aria-label={title}
        aria-pressed={state === 'cut'}
        {...offerFailure(view, `link:${a}/${b}`, title)}
      >
        {(isIconOnly || state) && <Icon name={state ? 'close' : 'link'} />}
        {!isIconOnly && <span class="name">{state === 'no route' ? state : 'link'}</span>}
      </button>
    </div>
  )
}

/** Neighbors are joined directly. Each other link gets a lane of its own, the longest one outside. */
export function LinkBrackets({ layout }: { readonly layout: MapLayout }): JSX.Element {
  const names = layout.cards.map(({ name }) => name)
  const links = listPairs(names)
    .map(between => ({ between, from: names.indexOf(between[0]), to: names.indexOf(between[1]) }))
    .sort((a, b) => a.to - a.from - (b.to - b.from))
  return (
    <>
      {links.map(({ between, from, to }, index) => (
        <LinkButton
          key={String(between)}
          between={between}
          isIconOnly={layout.arrangement === 'stack'}
          class={to - from > 1 ? 'far' : 'near'}
          style={{ '--from': from, '--to': to, '--lane': Math.max(0, index - names.length + 2) }}
        />
      ))}
    </>
  )
}

export function LinkMenu({ datacenters }: { readonly datacenters: readonly string[] }): JSX.Element {
  const view = useView()
  const pairs = listPairs(datacenters)
  const cutCount = pairs.filter(pair => getLinkState(view, pair)).length
  const text = `${cutCount > 0 ? `${cutCount} of ` : ''}${pluralize(pairs.length, 'link')}${cutCount > 0 ? ' down' : ''}`

  return (
    <Menu
      name="Links"
      class={joinClasses('link-menu', cutCount > 0 && 'down')}
      label={[text, <Icon key="icon" name="down" />]}
    >
      {() => (
        <table class="link-table">
          <tbody>
            {datacenters.slice(1).map((b, row) => (
              <tr key={b}>
                <th scope="row">{b}</th>
                {datacenters.slice(0, row + 1).map(a => (
                  <td key={a}>
                    <LinkButton between={[a, b]} isIconOnly />
                  </td>
                ))}
              </tr>
            ))}
            <tr>
              <td />
              {datacenters.slice(0, -1).map(a => (
                <th key={a} scope="col">
                  {a}
                </th>
              ))}
            </tr>
          </tbody>
        </table>
      )}
    </Menu>
  )
}
