/** Validates the value of an option in a table's map, such as `compaction`, as Cassandra's validators parse it. */
import type { CqlMapOptionType } from '../../catalog/cql-table-map-options.ts'
import { findQuantityType, parseQuantity } from '../../catalog/quantity.ts'
import { parseJavaDouble, parseJavaInteger } from '../../strings/java-number.ts'

const maxInt = 2_147_483_647

export function isValidCqlMapOption(text: string, spec: CqlMapOptionType): boolean {
  switch (spec.kind) {
    case 'integer':
      return isValidInteger(text, spec)
    case 'power-of-two': {
      const number = parseJavaInteger(text, 32)
      return number !== undefined && number > 0 && number <= spec.max && Number.isInteger(Math.log2(number))
    }
    case 'number':
    case 'compress-ratio':
      // The range of a compression ratio depends on the chunk length, so it is checked with the whole map.
      return isInRange(parseJavaDouble(text), spec.kind === 'number' ? spec : {})
    case 'boolean':
      return /^(?:true|false)$/i.test(text)
    case 'words':
      return spec.words.includes(spec.ignoreCase ? text.toUpperCase() : text)
    case 'size': {
      const bytes = parseCompactionSize(text)
      return bytes !== undefined && bytes >= spec.min
    }
    case 'share':
      return isInRange(parseFraction(text), { min: 0, max: 1 })
    case 'scaling':
      return isValidScaling(text)
    case 'quantity':
      return parseQuantity(text, findQuantityType(spec.type)!).ok
    case 'datacenters':
      return isValidDatacenterList(text)
    case 'any':
      return true
  }
}

function isValidInteger(text: string, spec: CqlMapOptionType & { readonly kind: 'integer' }): boolean {
  if (spec.words?.includes(text.toUpperCase())) return true
  if (spec.unsigned && !/^\d+$/.test(text)) return false
  const number = parseJavaInteger(text, spec.long ? 64 : 32)
  return number !== undefined && number >= spec.min && number <= (spec.max ?? Number.POSITIVE_INFINITY)
}

/** Checks bounds as Java does, so NaN is within any bounds. A value that could not be parsed is never within bounds. */
function isInRange(
  number: number | undefined,
  { min, max }: { readonly min?: number; readonly max?: number },
): boolean {
  if (number === undefined) return false
  return !(min !== undefined && number < min) && !(max !== undefined && number > max)
}

const siPrefixes = 'qryzafpnum KMGTPEZYRQ'

/**
 * Parses a size such as `1GiB`, `100 MB` or `1.5e9B` into whole bytes, as UnifiedCompactionStrategy does. Returns
 * undefined if Cassandra rejects it.
 */
export function parseCompactionSize(text: string): number | undefined {
  const match =
    /^(NaN|[+-]?(?:Infinity|\d+(?:\.\d+)?(?:[eE][+-]?\d+)?))(?:\*2\^([+-]?\d+))?\s*([qryzafpnumKMGTPEZYRQ])?(i)?B$/.exec(
      text,
    )
  if (!match) return undefined
  const [, number, power, prefix, binary] = match
  if (binary && !prefix) return undefined
  const exponent = prefix ? siPrefixes.indexOf(prefix) - siPrefixes.indexOf(' ') : 0
  const bytes = Number(number) * 2 ** Number(power ?? 0) * (binary ? 1024 : 1000) ** exponent
  return Number.isNaN(bytes) ? 0 : Math.trunc(bytes)
}

/** Parses a fraction such as `0.1` or `10%`. */
function parseFraction(text: string): number | undefined {
  const trimmed = text.trim()
  if (!trimmed.endsWith('%')) return parseJavaDouble(trimmed)
  const percentage = parseJavaDouble(trimmed.slice(0, -1))
  return percentage === undefined ? undefined : percentage / 100
}

/** Validates scaling parameters such as `T4, L10, N, -2`. The fan factor after `T` or `L` must be at least 2. */
function isValidScaling(text: string): boolean {
  const parameters = text.split(',')
  // Java's `split` drops trailing empty strings.
  while (text !== '' && parameters.at(-1) === '') parameters.pop()
  return parameters.every(parameter => {
    const match = /^(?:N|[LT](\d+)|([+-]?\d+))$/.exec(parameter.trim())
    if (!match) return false
    const [, fanFactor, number] = match
    if (fanFactor !== undefined) return Number(fanFactor) >= 2 && Number(fanFactor) <= maxInt
    return number === undefined || parseJavaInteger(number, 32) !== undefined
  })
}

/** Validates a datacenter list. Names must be unique, and either all or none of them have a weight. */
function isValidDatacenterList(text: string): boolean {
  if (text === '') return true
  const parts = text.split(',').map(part => part.trim().split(':'))
  const weighted = parts.filter(part => part.length === 2)
  return (
    parts.every(([name, weight, ...rest]) => name!.trim() !== '' && rest.length === 0 && isValidWeight(weight)) &&
    (weighted.length === 0 || weighted.length === parts.length) &&
    new Set(parts.map(([name]) => name!.trim())).size === parts.length
  )
}

const isValidWeight = (text: string | undefined): boolean =>
  text === undefined || (parseJavaInteger(text, 32) ?? -1) >= 0
