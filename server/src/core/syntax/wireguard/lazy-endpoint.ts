/**
 * An Endpoint value that computes the spans of its parts on demand. A mesh of 200 hosts has 40,000 endpoints, and few
 * of their spans are needed.
 */
import { createSpan, type Span } from '../../source/span.ts'
import { isWhitespace } from './line-parser.ts'
import type { WireGuardEndpoint, WireGuardSetting } from './syntax-tree.ts'
import type { WireGuardHostAndPort } from './value-parsers.ts'

export class LazyWireGuardEndpoint implements WireGuardEndpoint {
  readonly host: string
  readonly address: WireGuardEndpoint['address']
  readonly form: WireGuardEndpoint['form']
  readonly port: number
  readonly portText: string
  readonly portKind: WireGuardEndpoint['portKind']
  readonly #setting: WireGuardSetting
  readonly #hostStart: number
  readonly #portStart: number

  constructor(setting: WireGuardSetting, parsed: WireGuardHostAndPort) {
    this.host = parsed.host
    this.address = parsed.address
    this.form = parsed.form
    this.port = parsed.port
    this.portText = parsed.portText
    this.portKind = parsed.portKind
    this.#setting = setting
    this.#hostStart = parsed.hostStart
    this.#portStart = parsed.portStart
  }

  get span(): Span {
    return this.#setting.valueSpan
  }
  get hostSpan(): Span {
    return getPartSpan(this.#setting, this.#hostStart, this.host.length)
  }
  get portSpan(): Span {
    return getPartSpan(this.#setting, this.#portStart, this.portText.length)
  }
}

/** Returns the span of a part of the value. `from` and `length` do not count whitespace. */
function getPartSpan(setting: WireGuardSetting, from: number, length: number): Span {
  const { file, start, end } = setting.valueSpan
  if (end - start === setting.value.length) return createSpan(file, start + from, start + from + length)
  let offset = start
  const skipWhitespace = () => {
    while (offset < end && isWhitespace(file.text.charCodeAt(offset))) offset++
  }
  for (let i = 0; i < from; i++, offset++) skipWhitespace()
  skipWhitespace()
  const partStart = offset
  for (let i = 0; i < length; i++, offset++) skipWhitespace()
  return createSpan(file, partStart, Math.min(offset, end))
}
