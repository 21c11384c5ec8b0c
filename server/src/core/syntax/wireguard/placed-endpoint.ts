/** The value of an Endpoint with the places of its parts: a mesh of 200 hosts has 40,000 of them, and few are asked. */
import { type Span, spanOf } from '../../source/span.ts'
import type { WireGuardEndpoint, WireGuardSetting } from './file.ts'
import { isWhiteSpace } from './lines.ts'
import type { HostAndPort } from './values.ts'

/** An endpoint whose places are made when somebody asks. */
export class PlacedEndpoint implements WireGuardEndpoint {
  readonly host: string
  readonly address: WireGuardEndpoint['address']
  readonly form: WireGuardEndpoint['form']
  readonly port: number
  readonly portText: string
  readonly portKind: WireGuardEndpoint['portKind']
  readonly #setting: WireGuardSetting
  readonly #hostStart: number
  readonly #portStart: number

  constructor(setting: WireGuardSetting, read: HostAndPort) {
    this.host = read.host
    this.address = read.address
    this.form = read.form
    this.port = read.port
    this.portText = read.portText
    this.portKind = read.portKind
    this.#setting = setting
    this.#hostStart = read.hostStart
    this.#portStart = read.portStart
  }

  get span(): Span {
    return this.#setting.valueSpan
  }
  get hostSpan(): Span {
    return placeOf(this.#setting, this.#hostStart, this.host.length)
  }
  get portSpan(): Span {
    return placeOf(this.#setting, this.#portStart, this.portText.length)
  }
}

/** The place of a part of the value, counted without white space. */
function placeOf(setting: WireGuardSetting, from: number, length: number): Span {
  const { file, start, end } = setting.valueSpan
  if (end - start === setting.value.length) return spanOf(file, start + from, start + from + length)
  let at = start
  const skip = () => {
    while (at < end && isWhiteSpace(file.text.charCodeAt(at))) at++
  }
  for (let i = 0; i < from; i++, at++) skip()
  skip()
  const begin = at
  for (let i = 0; i < length; i++, at++) skip()
  return spanOf(file, begin, Math.min(at, end))
}
