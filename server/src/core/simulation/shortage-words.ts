/** Why a request is not served, in the words of copies: how many must answer, and how many are left. */
import type { Shortage } from '../analysis/failure/single-loss.ts'
import type { Requirement } from '../analysis/requests/verdict-of-ranges.ts'
import type { Outcome } from './simulated-loss.ts'

export type JudgedRequest = Pick<Outcome, 'operation' | 'verdict' | 'required' | 'because'>

/** The requirement that is missed most; undefined when it is not about copies. */
export function tightestOf({ operation, required }: Pick<Outcome, 'operation' | 'required'>): Requirement | undefined {
  const short = required.filter(({ alive, needed }) => alive < needed)
  if (operation === 'batch' || operation === 'truncate' || short.length === 0) return undefined
  return short.reduce((a, b) => (b.alive - b.needed < a.alive - a.needed ? b : a))
}

export interface ShortageContext {
  /** Copies live, and the way to them is gone. */
  readonly isCut: boolean
  /** A datacenter that the sentence has named already. */
  readonly named?: string
}

/** `2 copies in dc1 must answer, and only 1 is left`. */
export function whyNotServed(judged: JudgedRequest, { isCut, named }: ShortageContext): string {
  const tight = tightestOf(judged)
  if (!tight) return judged.because
  const { needed, alive, datacenter, joining } = tight
  if (joining) return `${datacenter} is joining and holds no data yet`
  const place = datacenter === named ? ' there' : ` in ${datacenter}`
  const where = datacenter === null ? '' : place
  const left = isCut ? 'can be reached' : 'is left'
  if (needed === 1) return `no copy${where} ${left}`
  const many = isCut ? 'can be reached' : 'are left'
  return `${needed} copies${where} must answer, and ${leftOf(alive, left, many)}`
}

function leftOf(alive: number, one: string, many: string): string {
  if (alive === 0) return `none ${one}`
  return `only ${alive} ${alive === 1 ? one : many}`
}

/** `2 copies in dc2 must answer, and only 1 is left`, `no copy is left`. */
export function shortageText({ needed, left, datacenter, joining }: Shortage, isCut = false): string {
  if (joining) return `${datacenter} is joining and holds no data yet`
  const where = datacenter === null ? '' : ` in ${datacenter}`
  const one = isCut ? 'can be reached' : 'is left'
  if (needed === 1) return `no copy${where} ${one}`
  return `${needed} copies${where} must answer, and ${leftOf(left, one, isCut ? one : 'are left')}`
}
