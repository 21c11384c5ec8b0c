/** The calculations by name, and how typed-in numbers reach them: what cannot be used is said, never filled in. */
import { once } from '../cache/memo.ts'
import { unknownNameText } from '../help/unknown-name.ts'
import { nearestName } from '../strings/nearest-name.ts'
import type { Calculated, Calculation } from './calculation.ts'
import { load, repair, skew, staleness } from './cluster-calculations.ts'
import { batchlog, bytesOfHint, hints } from './hint-calculations.ts'
import { covered, detour, latency, notice } from './request-calculations.ts'
import { disk, sources, streaming, wan, wg } from './transfer-calculations.ts'

const calculations: { readonly [name: string]: Calculation } = {
  latency,
  covered,
  detour,
  notice,
  hints,
  hintBytes: bytesOfHint,
  batchlog,
  wan,
  wg,
  streaming,
  sources,
  disk,
  load,
  staleness,
  skew,
  repair,
}

export const calculationNames: readonly string[] = Object.keys(calculations)

/** Inputs of all calculations: a table of numbers may serve several. */
const inputNames = once(
  () => new Set(Object.values(calculations).flatMap(({ inputs }) => Object.keys(inputs().def.shape))),
)

/** The answer, or why there is none. */
export function calculate(name: string, text: string): Calculated | string {
  const chosen = Object.hasOwn(calculations, name) ? calculations[name]! : undefined
  if (!chosen) return unknownNameText('calculation', name, calculationNames)
  let typed: unknown
  try {
    typed = JSON.parse(text)
  } catch {
    return 'the input is no JSON'
  }
  if (typeof typed !== 'object' || typed === null || Array.isArray(typed)) return 'the input is no JSON object'
  const own = Object.keys(chosen.inputs().def.shape)
  const unknown = Object.keys(typed).find(key => !inputNames().has(key))
  if (unknown !== undefined) {
    const nearest = nearestName(unknown, own)
    return `${name} has no input "${unknown}"${nearest ? `: "${nearest}" is meant?` : `: it takes ${own.join(', ')}`}`
  }
  const read = chosen.inputs().safeParse(typed)
  if (read.success) return chosen.answer(read.data)
  const [issue] = read.error.issues
  const place = issue!.path.join('.')
  return `${name} needs ${place || 'its inputs'}: ${issue!.message}`
}
