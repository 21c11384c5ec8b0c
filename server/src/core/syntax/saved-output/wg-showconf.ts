/** Parser for `wg showconf`. It looks like a configuration file, so its command line or file name must identify it. */
import { baseName } from '../../source/source-file.ts'
import { createSpan, type Located, located } from '../../source/span.ts'
import { derivePublicKey } from '../wireguard/keys.ts'
import { type LineReader, splitPair, splitText, type Text } from './line-reader.ts'
import type { WireGuardOutput, WireGuardPeerRecord } from './saved-output.ts'

export function readWgShowconf(reader: LineReader): WireGuardOutput | undefined {
  const { text, start } = reader.line!
  if (text !== '[Interface]') return undefined

  const lineAbove = reader.file.text
    .slice(Math.max(0, start - 300), start)
    .trimEnd()
    .split('\n')
    .at(-1)!
  const [, interfaceName] = lineAbove.split('wg showconf ')
  if (interfaceName === undefined && !baseName(reader.file.path).includes('showconf')) return undefined

  const settings = readSection(reader)
  const peers: WireGuardPeerRecord[] = []
  let isIncomplete = false
  while (reader.skipBlankLines()?.text === '[Peer]') {
    const peer = readPeer(reader)
    if (peer) peers.push(peer)
    else isIncomplete = true
  }

  const span = reader.getSpan()
  const publicKey = derivePublicKey(settings.get('PrivateKey')?.text ?? '')
  return {
    kind: 'wg-show',
    span,
    isIncomplete,
    interfaceName: interfaceName?.split(' ')[0],
    // The span must not be that of the private key.
    publicKey: publicKey === undefined ? undefined : located(publicKey, reader.toSpan({ text, start })),
    listenPort: locateInteger(reader, settings.get('ListenPort')),
    peers,
  }
}

/** Consumes a section header and its settings. */
function readSection(reader: LineReader): ReadonlyMap<string, Text> {
  const settings = new Map<string, Text>()
  for (reader.advance(); reader.line; reader.advance()) {
    const [key, value] = splitPair(reader.line, ' = ') ?? []
    if (!key || !value) break
    settings.set(key.text, value)
  }
  return settings
}

function locateInteger(reader: LineReader, part: Text | undefined): Located<number> | undefined {
  return part && Number.isInteger(Number(part.text)) ? located(Number(part.text), reader.toSpan(part)) : undefined
}

function readPeer(reader: LineReader): WireGuardPeerRecord | undefined {
  const header = reader.line!
  const settings = readSection(reader)
  const [publicKey, endpoint, allowedIps] = ['PublicKey', 'Endpoint', 'AllowedIPs'].map(key => settings.get(key))
  if (!publicKey) return undefined
  const prefixes = allowedIps ? splitText(allowedIps, ',').map(({ text }) => text) : []
  return {
    span: createSpan(reader.file, header.start, reader.end),
    publicKey: reader.locate(publicKey),
    hasPresharedKey: settings.has('PresharedKey'),
    endpoint: endpoint && reader.locate(endpoint),
    allowedIps: located(prefixes, reader.toSpan(allowedIps ?? header)),
    receivedBytes: 0,
    sentBytes: 0,
    keepaliveSeconds: locateInteger(reader, settings.get('PersistentKeepalive')),
  }
}
