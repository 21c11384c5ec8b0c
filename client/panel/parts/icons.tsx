/** Icons, most of them from the editor's own set, and the signs of results. */

import add from '@vscode/codicons/src/icons/add.svg' with { type: 'text' }
import gateway from '@vscode/codicons/src/icons/arrow-swap.svg' with { type: 'text' }
import check from '@vscode/codicons/src/icons/check.svg' with { type: 'text' }
import down from '@vscode/codicons/src/icons/chevron-down.svg' with { type: 'text' }
import left from '@vscode/codicons/src/icons/chevron-left.svg' with { type: 'text' }
import right from '@vscode/codicons/src/icons/chevron-right.svg' with { type: 'text' }
import isolated from '@vscode/codicons/src/icons/circle-slash.svg' with { type: 'text' }
import close from '@vscode/codicons/src/icons/close.svg' with { type: 'text' }
import database from '@vscode/codicons/src/icons/database.svg' with { type: 'text' }
import ellipsis from '@vscode/codicons/src/icons/ellipsis.svg' with { type: 'text' }
import info from '@vscode/codicons/src/icons/info.svg' with { type: 'text' }
import lightbulb from '@vscode/codicons/src/icons/lightbulb.svg' with { type: 'text' }
import link from '@vscode/codicons/src/icons/link.svg' with { type: 'text' }
import lock from '@vscode/codicons/src/icons/lock.svg' with { type: 'text' }
import remove from '@vscode/codicons/src/icons/remove.svg' with { type: 'text' }
import search from '@vscode/codicons/src/icons/search.svg' with { type: 'text' }
import host from '@vscode/codicons/src/icons/vm.svg' with { type: 'text' }
import type { JSX } from 'preact'
import type { ReportStatus } from '../../../server/src/core/simulation/wording/summary-lines.ts'

const codicons = {
  add,
  check,
  down,
  left,
  right,
  close,
  database,
  ellipsis,
  gateway,
  host,
  info,
  isolated,
  lightbulb,
  link,
  lock,
  remove,
  search,
}

/** The set has neither of these. */
const outlines = {
  power: 'M8 1.5v6M4.7 3.8a5.5 5.5 0 1 0 6.6 0',
  pointer: 'M3.5 2v11.5l3.2-3.6 5.3-.4z',
}

export type IconName = keyof typeof codicons | keyof typeof outlines

/** A file of the set consists of paths, such as `<svg …><path d="M8 1…"/></svg>`. */
const listPaths = (file: string): readonly string[] =>
  file
    .split(' d="')
    .slice(1)
    .map(rest => rest.slice(0, rest.indexOf('"')))

export function Icon({ name }: { readonly name: IconName }): JSX.Element {
  const isOutline = name === 'power' || name === 'pointer'
  const paths = isOutline ? [outlines[name]] : listPaths(codicons[name])
  return (
    <svg class={`glyph ${isOutline ? 'outline' : 'solid'}`} viewBox="0 0 16 16" aria-hidden="true">
      {paths.map(d => (
        <path key={d} d={d} />
      ))}
    </svg>
  )
}

/** `UNUSED` is a failure that no client meets, or that only the clients in a lost datacenter do. */
export type SignName = ReportStatus | 'AT RISK' | 'UNUSED'

export const toneBySign: { readonly [S in SignName]: string } = {
  OK: 'ok',
  NOTE: 'note',
  UNUSED: 'unused',
  'AT RISK': 'warn',
  WARN: 'warn',
  UNKNOWN: 'unknown',
  FAIL: 'fail',
}

/** The keys of `toneBySign` go from good to bad. */
export const findWorstSign = (signs: readonly (SignName | undefined)[]): SignName | undefined =>
  (Object.keys(toneBySign) as SignName[]).findLast(sign => signs.includes(sign))

const iconBySign: { readonly [S in SignName]?: IconName } = {
  OK: 'check',
  NOTE: 'info',
  UNUSED: 'close',
  FAIL: 'close',
}

/** Each result has its own shape, so that color only repeats it. The style sheet draws those without an icon. */
export function Sign({ name, label }: { readonly name: SignName; readonly label?: string }): JSX.Element {
  const icon = iconBySign[name]
  return (
    <span class={`sign ${toneBySign[name]}`} role="img" aria-label={label ?? `${name === 'UNUSED' ? 'fails' : name}:`}>
      {icon && <Icon name={icon} />}
    </span>
  )
}

/** Marks the node, tunnel or keyspace whose file is wrong. Without `label`, its control names the fault. */
export const FaultMark = ({ label }: { readonly label?: string }): JSX.Element =>
  label ? <span class="fault-mark" role="img" aria-label={label} /> : <span class="fault-mark" aria-hidden="true" />
