/** Whether a text is taken as the value of an option inside of a table's map, as the validators read it. */
import type { MapOptionValue } from '../../catalog/cql-table-maps.ts'
import { parseQuantity, quantityType } from '../../catalog/quantity.ts'
import { javaDouble, javaInteger } from '../../strings/java-number.ts'

const largestInteger = 2_147_483_647

export function takesMapOption(text: string, wants: MapOptionValue): boolean {
  switch (wants.kind) {
    case 'integer':
      return takesInteger(text, wants)
    case 'power-of-two': {
      const number = javaInteger(text, 32)
      return number !== undefined && number > 0 && number <= wants.most && Number.isInteger(Math.log2(number))
    }
    case 'number':
    case 'compress-ratio':
      return isWithin(javaDouble(text), wants.kind === 'number' ? wants : {})
    case 'boolean':
      return /^(?:true|false)$/i.test(text)
    case 'words':
      return wants.words.includes(wants.anyCase ? text.toUpperCase() : text)
    case 'size': {
      const bytes = bytesOf(text)
      return bytes !== undefined && bytes >= wants.least
    }
    case 'share':
      return isWithin(shareOf(text), { least: 0, most: 1 })
    case 'scaling':
      return takesScaling(text)
    case 'quantity':
      return parseQuantity(text, quantityType(wants.type)!).ok
    case 'datacenters':
      return takesDatacenters(text)
    case 'any':
      return true
  }
}

function takesInteger(text: string, wants: MapOptionValue & { readonly kind: 'integer' }): boolean {
  if (wants.words?.includes(text.toUpperCase())) return true
  if (wants.unsigned && !/^\d+$/.test(text)) return false
  const number = javaInteger(text, wants.long ? 64 : 32)
  return number !== undefined && number >= wants.least && number <= (wants.most ?? Number.POSITIVE_INFINITY)
}

/** As Java compares: what is no number lies within any bounds, a text that is not read in none. */
function isWithin(
  number: number | undefined,
  { least, most }: { readonly least?: number; readonly most?: number },
): boolean {
  if (number === undefined) return false
  return !(least !== undefined && number < least) && !(most !== undefined && number > most)
}

const prefixes = 'qryzafpnum KMGTPEZYRQ'

/**
 * `1GiB`, `100 MB`, `1.5e9B`: whole bytes, as UnifiedCompactionStrategy reads sizes. Undefined when it refuses them.
 */
export function bytesOf(text: string): number | undefined {
  const match =
    /^(NaN|[+-]?(?:Infinity|\d+(?:\.\d+)?(?:[eE][+-]?\d+)?))(?:\*2\^([+-]?\d+))?\s*([qryzafpnumKMGTPEZYRQ])?(i)?B$/.exec(
      text,
    )
  if (!match) return undefined
  const [, number, power, prefix, binary] = match
  if (binary && !prefix) return undefined
  const exponent = prefix ? prefixes.indexOf(prefix) - prefixes.indexOf(' ') : 0
  const bytes = Number(number) * 2 ** Number(power ?? 0) * (binary ? 1024 : 1000) ** exponent
  return Number.isNaN(bytes) ? 0 : Math.trunc(bytes)
}

/** `0.1` and `10%`. */
function shareOf(text: string): number | undefined {
  const trimmed = text.trim()
  if (!trimmed.endsWith('%')) return javaDouble(trimmed)
  const percentage = javaDouble(trimmed.slice(0, -1))
  return percentage === undefined ? undefined : percentage / 100
}

/** `T4, L10, N, -2`: tiers and levels have a fan factor of 2 or more. */
function takesScaling(text: string): boolean {
  const all = text.split(',')
  // As Java splits: what is empty at the end is dropped.
  while (text !== '' && all.at(-1) === '') all.pop()
  return all.every(one => {
    const match = /^(?:N|[LT](\d+)|([+-]?\d+))$/.exec(one.trim())
    if (!match) return false
    const [, fan, number] = match
    if (fan !== undefined) return Number(fan) >= 2 && Number(fan) <= largestInteger
    return number === undefined || javaInteger(number, 32) !== undefined
  })
}

/** Each once, and all of them with a weight or none. */
function takesDatacenters(text: string): boolean {
  if (text === '') return true
  const parts = text.split(',').map(part => part.trim().split(':'))
  const weighted = parts.filter(part => part.length === 2)
  return (
    parts.every(([name, weight, ...rest]) => name!.trim() !== '' && rest.length === 0 && takesWeight(weight)) &&
    (weighted.length === 0 || weighted.length === parts.length) &&
    new Set(parts.map(([name]) => name!.trim())).size === parts.length
  )
}

const takesWeight = (text: string | undefined): boolean => text === undefined || (javaInteger(text, 32) ?? -1) >= 0
