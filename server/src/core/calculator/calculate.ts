/** The calculations by name, and how typed-in numbers reach them: what cannot be used is said, never filled in. */

import * as z from 'zod/mini'
import { once } from '../cache/memo.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import { unknownNameText } from '../help/unknown-name.ts'
import { nearestName } from '../strings/nearest-name.ts'
import type { Calculated, Calculation } from './calculation.ts'
import { load, repair, skew, staleness } from './cluster-calculations.ts'
import { batchlog, bytesOfHint, hints } from './hint-calculations.ts'
import { covered, detour, latency, notice } from './request-calculations.ts'
import { disk, sources, streaming, wan, wg } from './transfer-calculations.ts'

const calculations: { readonly [name: string]: Calculation & { readonly summary: string } } = {
  latency: { ...latency, summary: 'Minimum latency of a request' },
  covered: { ...covered, summary: 'Whether a timeout covers the minimum latency of a request' },
  detour: { ...detour, summary: 'Round-trip time over several links' },
  notice: { ...notice, summary: 'Time until a failed node is marked down' },
  hints: { ...hints, summary: 'Hints stored during an outage, and the time to deliver them' },
  hintBytes: { ...bytesOfHint, summary: 'Size of one hint on disk' },
  batchlog: { ...batchlog, summary: 'Rate and delay of batchlog replay' },
  wan: { ...wan, summary: 'Bandwidth that writes use between datacenters' },
  wg: { ...wg, summary: 'Overhead of a WireGuard tunnel' },
  streaming: { ...streaming, summary: 'Time to stream data to a node' },
  sources: { ...sources, summary: 'Maximum number of nodes that stream to a node' },
  disk: { ...disk, summary: 'Disk usage of the remaining nodes after one leaves' },
  load: { ...load, summary: 'Read load on the remaining nodes during an outage' },
  staleness: { ...staleness, summary: 'Whether a read can miss the latest write' },
  skew: { ...skew, summary: 'Writes that clock skew can put in the wrong order' },
  repair: { ...repair, summary: 'Whether a repair cycle finishes within gc_grace_seconds' },
}

export const calculationNames: readonly string[] = Object.keys(calculations)

export interface CalculationDescription {
  readonly name: string
  readonly summary: string
  readonly required: readonly string[]
  readonly optional: readonly string[]
}

/** Lists each calculation with the input names from its schema. */
export function describeCalculations(): readonly CalculationDescription[] {
  return Object.entries(calculations).map(([name, { summary, inputs }]) => {
    const { shape } = inputs().def
    const names = Object.keys(shape)
    const optional = names.filter(input => z.safeParse(shape[input]!, undefined).success)
    return { name, summary, required: names.filter(input => !optional.includes(input)), optional }
  })
}

/** Inputs of all calculations: a table of numbers may serve several. */
const inputNames = once(
  () => new Set(Object.values(calculations).flatMap(({ inputs }) => Object.keys(inputs().def.shape))),
)

/** Runs a calculation on its inputs, which `text` gives as a JSON object. */
export function calculate(name: string, text: string): Result<Calculated> {
  const chosen = Object.hasOwn(calculations, name) ? calculations[name]! : undefined
  if (!chosen) return err(unknownNameText('calculation', name, calculationNames))
  let typed: unknown
  try {
    typed = JSON.parse(text)
  } catch {
    return err('the input is no JSON')
  }
  if (typeof typed !== 'object' || typed === null || Array.isArray(typed)) return err('the input is no JSON object')
  const own = Object.keys(chosen.inputs().def.shape)
  const unknown = Object.keys(typed).find(key => !inputNames().has(key))
  if (unknown !== undefined) {
    const nearest = nearestName(unknown, own)
    return err(
      `${name} has no input "${unknown}"${nearest ? `: "${nearest}" is meant?` : `: it takes ${own.join(', ')}`}`,
    )
  }
  const read = chosen.inputs().safeParse(typed)
  if (read.success) return ok(chosen.answer(read.data))
  const [issue] = read.error.issues
  const place = issue!.path.join('.')
  return err(`${name} needs ${place || 'its inputs'}: ${issue!.message}`)
}
