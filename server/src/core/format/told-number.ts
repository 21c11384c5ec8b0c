/**
 * Numbers that are foretold, as people read them: always with the relation that holds, in a unit that a person would
 * choose, with two digits that count. A bound is never rounded past the truth.
 */

/** `atLeast`: no machine does better. `about`: it may be a little more or less. `exact`: it is so. */
export type Relation = 'atLeast' | 'about' | 'exact'
export type ToldUnit = 'ms' | 's' | 'B' | 'B/s' | 'share'

export interface ToldAmount {
  readonly value: number
  readonly unit: ToldUnit
  readonly relation: Relation
}

const relations: { readonly [R in Relation]: string } = { atLeast: 'at least', about: 'about', exact: 'exactly' }

/** `at least 11 h`, `about 7.6 GB`, `exactly 50 ms`. */
export function sayTold({ value, unit, relation }: ToldAmount): string {
  return `${relations[relation]} ${sayAmount(value, unit, relation)}`
}

/** The amount alone, for tables whose head says the relation. */
export function sayAmount(value: number, unit: ToldUnit, relation: Relation = 'about'): string {
  const round = relation === 'atLeast' ? roundedDown : rounded
  if (unit === 'share') return `${round(value * 100)} %`
  const [name, size] = unitOf(value, scales[unit])
  return `${round(value / size)} ${name}`
}

type Scale = readonly (readonly [name: string, size: number, from: number])[]

/** Units with what one of them is, and the amount from which it is used; the greatest first. */
const seconds: Scale = [
  ['d', 86_400, 172_800],
  ['h', 3600, 7200],
  ['min', 60, 120],
  ['s', 1, 1],
  ['ms', 0.001, 0],
]
const bytes: Scale = [
  ['TB', 1e12, 1e12],
  ['GB', 1e9, 1e9],
  ['MB', 1e6, 1e6],
  ['kB', 1e3, 1e3],
  ['bytes', 1, 0],
]
const scales: { readonly [U in Exclude<ToldUnit, 'share'>]: Scale } = {
  s: seconds,
  ms: seconds.map(([name, size, from]) => [name, size * 1000, from * 1000] as const),
  B: bytes,
  'B/s': bytes.map(([name, size, from]) => [`${name}/s`, size, from] as const),
}

function unitOf(value: number, scale: Scale): readonly [name: string, size: number] {
  const [name, size] = scale.find(([, , from]) => value >= from) ?? scale.at(-1)!
  return [name, size]
}

const digits = 2

function rounded(value: number): string {
  return String(Number(value.toPrecision(digits)))
}

function roundedDown(value: number): string {
  if (value <= 0) return '0'
  const step = 10 ** (Math.floor(Math.log10(value)) - digits + 1)
  // What lies a rounding error below a step is the step.
  return String(Number((Math.floor(value / step + 1e-9) * step).toPrecision(digits)))
}
