/**
 * Literal addresses in the text of files, whatever the format: `10.20.1.11`, `[fd00::1]:7000`, `10.20.1.11/32`. An
 * address means the same in a hook, a comment and a setting, so a rename goes by the text.
 */

import { normaliseAddress, readAddress, readPrefix } from '../../ip/ip-network.ts'
import { type Span, spanOf } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { ParsedProperties } from '../../syntax/properties/properties.ts'

export interface LiteralAddress {
  /** In its one spelling. */
  readonly address: string
  readonly span: Span
  /** The network that is written with it: `/24`. */
  readonly prefixLength: number | undefined
  /** In a `.properties` key, where colons are escaped. */
  readonly isKey: boolean
}

/** All of one family in a file, in order. */
export function literalAddresses(parsed: ParsedFile, family: 4 | 6): readonly LiteralAddress[] {
  const { file } = parsed
  const found: LiteralAddress[] = []
  for (const { 0: word, index } of file.text.matchAll(family === 4 ? fourBytes : eightWords)) {
    const literal = readAddress(word) ? word : word.slice(0, -1)
    const address = normaliseAddress(literal)
    const end = index + literal.length
    if (address === undefined || isPartOfWord(file.text, index, end)) continue
    found.push({
      address,
      span: spanOf(file, index, end),
      prefixLength: prefixLengthAt(file.text, end, family),
      isKey: false,
    })
  }
  return family === 6 && parsed.kind === 'topology' ? [...found, ...escapedKeys(parsed)] : found
}

const fourBytes = /(?:\d{1,3}\.){3}\d{1,3}/g
/** With what may follow it: a colon. */
const eightWords = /(?:[0-9A-Fa-f]{0,4}:){2,7}[0-9A-Fa-f]{0,4}/g

/** `fd00\:\:1=DC1:RAC1` */
function escapedKeys({ entries }: ParsedProperties): readonly LiteralAddress[] {
  return entries.flatMap(({ key, keySpan }): readonly LiteralAddress[] => {
    const address = key.includes(':') ? normaliseAddress(key) : undefined
    return address === undefined ? [] : [{ address, span: keySpan, prefixLength: undefined, isKey: true }]
  })
}

function isPartOfWord(text: string, start: number, end: number): boolean {
  return /[\w.]/.test(text.charAt(start - 1)) || /^(?:\w|\.\w)/.test(text.slice(end, end + 2))
}

function prefixLengthAt(text: string, end: number, family: 4 | 6): number | undefined {
  const length = /^\/(\d{1,3})(?!\d)/.exec(text.slice(end, end + 5))?.[1]
  const most = family === 4 ? 32 : 128
  return length === undefined || Number(length) > most ? undefined : Number(length)
}

/** The network that stands there, when it is more than one address. */
export function networkOf({ address, prefixLength }: LiteralAddress) {
  const network = prefixLength === undefined ? undefined : readPrefix(`${address}/${prefixLength}`)
  return network && network.length < (network.family === 4 ? 32 : 128) ? network : undefined
}
