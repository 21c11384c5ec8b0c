/** Parsers for `wg show` and `wg show all dump`. */
import { sumBy } from '../../collections/lists.ts'
import { createSpan, type Located, located } from '../../source/span.ts'
import { isEllipsis, type LineReader, splitPair, splitText, splitWords, type Text } from './line-reader.ts'
import type { WireGuardOutput, WireGuardPeerRecord } from './saved-output.ts'
import { parseSize } from './values.ts'

const labelPattern =
  /^(?:public key|private key|listening port|fwmark|preshared key|endpoint|allowed ips|latest handshake|transfer|persistent keepalive):/
const secondsPerUnit = { year: 365 * 86_400, day: 86_400, hour: 3600, minute: 60, second: 1 }
/** boringtun reports the age of a handshake where `wg` expects its date, so that it seems to be from 1970. */
const implausibleAgeSeconds = 30 * secondsPerUnit.year
const wrongClockReason = 'The handshake times of this WireGuard interface count from 1970, so its state is unknown.'

export function readWgShow(reader: LineReader): WireGuardOutput | undefined {
  const first = reader.line!
  if (!/^interface: [\w=+.-]{1,40}$/.test(first.text) || !labelPattern.test(reader.peek(1)[0]?.text ?? ''))
    return undefined
  const properties = readProperties(reader)
  const peers: WireGuardPeerRecord[] = []
  let isIncomplete = false
  while (reader.skipBlankLines()?.text.startsWith('peer: ')) {
    const peer = readPeer(reader)
    if (peer) peers.push(peer)
    else isIncomplete = true
  }
  if (peers.some(peer => (peer.handshakeAgeSeconds?.value ?? 0) > implausibleAgeSeconds)) {
    reader.skip(first, wrongClockReason)
    return undefined
  }
  isIncomplete ||= reader.line !== undefined && isEllipsis(reader.line)
  if (isIncomplete) reader.skip(first, 'The output of `wg show` is cut off or damaged, so it may lack peers.')
  const publicKey = properties.get('public key')
  return {
    kind: 'wg-show',
    span: reader.getSpan(),
    isIncomplete,
    interfaceName: splitPair(first, ':')![1].text,
    publicKey: publicKey && reader.locate(publicKey),
    listenPort: locateInteger(reader, properties.get('listening port')),
    peers,
  }
}

/** Consumes a heading and the labeled lines below it. */
function readProperties(reader: LineReader): ReadonlyMap<string, Text> {
  const properties = new Map<string, Text>()
  for (reader.advance(); reader.line && labelPattern.test(reader.line.text); reader.advance()) {
    const [label, value] = splitPair(reader.line, ':')!
    properties.set(label.text, value)
  }
  return properties
}

function locateInteger(reader: LineReader, part: Text | undefined): Located<number> | undefined {
  const digits = part && /^(?:every )?(\d{1,5})\b/.exec(part.text)?.[1]
  return part && digits ? located(Number(digits), reader.toSpan(part)) : undefined
}

function locateAllowedIps(reader: LineReader, list: Text): Located<readonly string[]> {
  return located(list.text === '(none)' ? [] : splitText(list, ',').map(({ text }) => text), reader.toSpan(list))
}

function readPeer(reader: LineReader): WireGuardPeerRecord | undefined {
  const heading = reader.line!
  const properties = readProperties(reader)
  const [endpoint, allowedIps, handshake] = ['endpoint', 'allowed ips', 'latest handshake'].map(key =>
    properties.get(key),
  )
  const transfer = properties.get('transfer')?.text ?? '0 B received, 0 B sent'
  const [, received = '', sent = ''] = /^([^r]{1,30}) received, ([^s]{1,30}) sent$/.exec(transfer) ?? []
  const [receivedBytes, sentBytes] = [parseSize(received), parseSize(sent)]
  const age = handshake && parseAge(handshake.text)
  const isListWhole = allowedIps !== undefined && !allowedIps.text.endsWith(',')
  if (!isListWhole || receivedBytes === undefined || sentBytes === undefined || (handshake && age === undefined))
    return undefined
  return {
    span: createSpan(reader.file, heading.start, reader.end),
    publicKey: reader.locate(splitPair(heading, ':')![1]),
    hasPresharedKey: properties.has('preshared key'),
    endpoint: endpoint && reader.locate(endpoint),
    allowedIps: locateAllowedIps(reader, allowedIps),
    handshakeAgeSeconds: handshake && located(age!, reader.toSpan(handshake)),
    receivedBytes,
    sentBytes,
    keepaliveSeconds: locateInteger(reader, properties.get('persistent keepalive')),
  }
}

/** Parses `Now` or `1 minute, 39 seconds ago`. */
function parseAge(text: string): number | undefined {
  if (text === 'Now') return 0
  if (!text.endsWith(' ago')) return undefined
  const parts = [...text.matchAll(/\b(\d{1,4}) (year|day|hour|minute|second)/g)]
  const toSeconds = ([, count, unit]: RegExpMatchArray) =>
    Number(count) * secondsPerUnit[unit as keyof typeof secondsPerUnit]
  return parts.length === 0 ? undefined : sumBy(parts, part => toSeconds(part))
}

const isKeyField = (field: Text | undefined) => field !== undefined && /^(?:\S{43}=|\(none\))$/.test(field.text)

/** Returns the last fields of a line of a dump if it describes an interface. Its name may come before them. */
export function matchDumpInterface(words: readonly Text[]): readonly Text[] | undefined {
  const fields = words.slice(-4)
  const [, publicKey, port, fwmark] = fields
  const isInterface = isKeyField(publicKey) && /^\d{1,5} (?:off|0x[\da-f]{1,8})$/.test(`${port?.text} ${fwmark?.text}`)
  return isInterface ? fields : undefined
}

/** Returns the last fields of a line of a dump if it describes a peer. */
export function matchDumpPeer(words: readonly Text[]): readonly Text[] | undefined {
  const fields = words.slice(-8)
  const counters = fields.slice(4).map(({ text }) => text)
  const isPeer = isKeyField(fields[0]) && /^(?:\d{1,20} ){3}(?:off|\d{1,5})$/.test(counters.join(' '))
  return isPeer ? fields : undefined
}

export function readWgDump(reader: LineReader): WireGuardOutput | undefined {
  const first = reader.line!
  const words = splitWords(first)
  const [, publicKey, port] = matchDumpInterface(words) ?? []
  if (!publicKey) return undefined

  const rows: { readonly line: Text; readonly fields: readonly Text[] }[] = []
  let isIncomplete = false
  for (reader.advance(); reader.line; reader.advance()) {
    const peerWords = splitWords(reader.line)
    const fields = matchDumpPeer(peerWords)
    if (fields) rows.push({ line: reader.line, fields })
    else if (isEllipsis(reader.line) || (peerWords.some(isKeyField) && !matchDumpInterface(peerWords)))
      isIncomplete = true
    else break
  }

  const handshakes = rows.map(({ fields }) => Number(fields[4]!.text))
  if (handshakes.some(time => time > 0 && time < implausibleAgeSeconds)) {
    reader.skip(first, wrongClockReason)
    return undefined
  }

  if (isIncomplete) reader.skip(first, 'The output of `wg show dump` is cut off or damaged, so it may lack peers.')
  const newestHandshake = handshakes.reduce((a, b) => Math.max(a, b), 0)
  return {
    kind: 'wg-show',
    span: reader.getSpan(),
    isIncomplete,
    interfaceName: /^[\w=+.-]{1,15}$/.exec(words.at(-5)?.text ?? '')?.[0],
    publicKey: publicKey.text === '(none)' ? undefined : reader.locate(publicKey),
    listenPort: locateInteger(reader, port),
    peers: rows.map(({ line, fields }) => toDumpPeer(reader, line, fields, newestHandshake)),
  }
}

function toDumpPeer(reader: LineReader, line: Text, fields: readonly Text[], now: number): WireGuardPeerRecord {
  const [publicKey, presharedKey, endpoint, allowedIps, handshake, received, sent, keepalive] = fields
  const handshakeTime = Number(handshake!.text)
  return {
    span: reader.toSpan(line),
    publicKey: reader.locate(publicKey!),
    hasPresharedKey: presharedKey!.text !== '(none)',
    endpoint: endpoint!.text === '(none)' ? undefined : reader.locate(endpoint!),
    allowedIps: locateAllowedIps(reader, allowedIps!),
    handshakeAgeSeconds: handshakeTime === 0 ? undefined : located(now - handshakeTime, reader.toSpan(handshake!)),
    receivedBytes: Number(received!.text),
    sentBytes: Number(sent!.text),
    keepaliveSeconds: locateInteger(reader, keepalive),
  }
}
