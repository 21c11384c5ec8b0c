/** Parser for host entries of an inventory, which may have ranges and a port: `db[01:10].example:2222`. */

import { inputLimits, throwIfOverLimit } from '../../../source/limits.ts'
import type { Span } from '../../../source/span.ts'

export interface InventoryHostRange {
  /** Empty if Ansible rejects a range. */
  readonly names: readonly string[]
  readonly port: number | undefined
}

const bracketedHostPortPattern = /^\[(.+)\]:(\d+)$/

export function parseHostRange(text: string, span: Span): InventoryHostRange {
  const [, name = text, port] = bracketedHostPortPattern.exec(text) ?? splitPort(text) ?? []
  return { names: expandHostRanges(name, span), port: port === undefined ? undefined : Number(port) }
}

/** Splits off the port, which follows the only colon outside brackets. */
function splitPort(text: string): readonly [string, string, string] | undefined {
  const colon = text.lastIndexOf(':')
  const [name, port] = [text.slice(0, Math.max(0, colon)), text.slice(colon + 1)]
  return name !== '' && /^\d+$/.test(port) && !name.replace(/\[[^\][]*\]/g, '').includes(':')
    ? [text, name, port]
    : undefined
}

/** Expands ranges to their Cartesian product, with the first range varying slowest. */
function expandHostRanges(text: string, span: Span): readonly string[] {
  let names = ['']
  let offset = 0
  for (const match of text.matchAll(/\[([^\][]*)\]/g)) {
    const values = expandRange(match[1]!, span)
    if (!values) return []
    throwIfOverLimit(inputLimits.ansibleHosts, values.length * names.length, span)
    const prefix = text.slice(offset, match.index)
    names = names.flatMap(name => values.map(value => name + prefix + value))
    offset = match.index + match[0].length
  }
  return names.map(name => name + text.slice(offset))
}

const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'

function expandRange(range: string, span: Span): readonly string[] | undefined {
  const [from = '', to = '', step = '1', ...extra] = range.split(':')
  if (!range.includes(':') || extra.length > 0 || !/^[1-9]\d{0,5}$/.test(step)) return undefined
  const stride = Number(step)
  if (/^[a-zA-Z]$/.test(from) && /^[a-zA-Z]$/.test(to))
    return [...letters.slice(letters.indexOf(from), letters.indexOf(to) + 1)].filter((_, i) => i % stride === 0)
  const first = from === '' ? '0' : from
  if (!/^\d+$/.test(first) || !/^\d+$/.test(to)) return undefined
  const width = first.length > 1 && first.startsWith('0') ? first.length : 0
  if (width > 0 && to.length !== width) return undefined
  const count = Math.floor((Number(to) - Number(first)) / stride) + 1
  throwIfOverLimit(inputLimits.ansibleHosts, count, span)
  return Array.from({ length: Math.max(0, count) }, (_, i) => String(Number(first) + i * stride).padStart(width, '0'))
}
