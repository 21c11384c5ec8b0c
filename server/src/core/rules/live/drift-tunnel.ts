import { unique } from '../../collections/lists.ts'
import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatTruncatedList } from '../../format/text-format.ts'
import { formatIpPrefix, parseIpPrefix } from '../../ip/ip-network.ts'
import { peerEntity, settingEntity } from '../../model/entity.ts'
import type { MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { knownValue } from '../../source/fact.ts'
import { wireguardKeyPattern } from '../../source/redact-secrets.ts'
import type { Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { WireGuardOutput, WireGuardPeerRecord } from '../../syntax/saved-output/saved-output.ts'
import type { WireGuardSettingName } from '../../syntax/wireguard/syntax-tree.ts'
import { defineRule, type Fix, type Violation, type ViolationText } from '../rule.ts'
import { appendLines, deleteLines, insertLinesBelow, replaceSpan } from '../shared/line-edits.ts'
import { hookReloadWarning } from '../shared/tunnel-reload.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'
import { describeRunningPeer } from './running-peers.ts'

export default defineRule({
  id: 'live/drift-tunnel',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'running WireGuard interface that differs from its file',
  description: joinParagraphs(
    joinSentences(
      'Reports a WireGuard file that differs from the running interface in saved `wg show` output.',
      'The rule compares the peers, AllowedIPs, ListenPort, PersistentKeepalive,',
      'and whether a peer has a preshared key.',
    ),
    'Endpoints are not compared, because WireGuard follows a peer to its current address.',
  ),
  rationale: joinSentences(
    'The next restart of the interface will load its WireGuard file, and may break a working tunnel.',
    'Either someone changed the interface with `wg set`, or someone edited the file and did not apply it.',
  ),
  remedy: joinParagraphs(
    'If the running interface is right, change the WireGuard file to match it.',
    joinSentences(
      'If the file is right, restart the interface.',
      'This briefly interrupts its tunnels, but a reload skips some changes, such as new routes.',
    ),
    hookReloadWarning,
  ),
  sources: ['wireguard-tools: src/man/wg-quick.8, strip', 'Measured with three hosts: allowed IPs moved with wg set'],
  invalid: `
#- db1/wg0.conf
[Interface]
Address = 10.20.1.11/24
ListenPort = 51820
PostUp = wg set %i private-key /etc/wireguard/private.key

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
Endpoint = 192.0.2.2:51820
AllowedIPs = 10.20.1.12/32
#            ^^^^^^^^^^^^^ 💡 warning[live/drift-tunnel]: 10.30.0.0/24
#- db1/wg-show.txt
interface: wg0
  listening port: 51820

peer: kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
  allowed ips: 10.20.1.12/32, 10.30.0.0/24
`,
  valid: `
#- mesh: 2
#- db1/wg-show.txt
interface: wg0
  listening port: 51820

peer: kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
  endpoint: 198.51.100.7:40122
  allowed ips: 10.20.1.12/32
  persistent keepalive: every 25 seconds
`,
  fixed: { replace: 'AllowedIPs = 10.20.1.12/32', with: 'AllowedIPs = 10.20.1.12/32, 10.30.0.0/24' },
  *check({ observed }) {
    for (const [iface, output] of observed) {
      const { file } = iface
      // With SaveConfig, the running state overwrites the file. Hooks can change anything after the file is loaded.
      const isChangedAtRuntime =
        knownValue(file.interface.saveConfig) === true ||
        hasHook(iface, /\b(?:addconf|setconf|syncconf|allowed-ips|listen-port|persistent-keepalive)\b/)
      if (isChangedAtRuntime || file.errors.length > 0 || file.linesMayBeElsewhere) continue
      yield* checkListenPort(iface, output)
      // Someone may have masked the keys before sharing the output.
      if (output.peers.every(({ publicKey }) => wireguardKeyPattern.test(publicKey.value)))
        yield* checkPeers(iface, output)
    }
  },
})

const hasHook = ({ file }: MeshInterface, pattern: RegExp) =>
  file.interface.hooks.some(({ fullCommand }) => pattern.test(fullCommand))

const describeInterface = ({ interfaceName, host }: MeshInterface) =>
  `the running interface ${interfaceName} on ${host.name}`

const advice = 'Change the file to match the interface, or restart the interface to apply the file'

const consequence = "The interface will use the file's value after its next restart."

const adopt = (title: string, ...edits: readonly TextEdit[]): readonly Fix[] => [{ title, safe: false, edits }]

function* checkListenPort(iface: MeshInterface, { listenPort: running }: WireGuardOutput): Iterable<Violation> {
  const port = iface.file.interface.listenPort
  if (!running || port.kind !== 'known' || !port.span || port.value === 0 || port.value === running.value) return
  const { span } = port
  const terms = getWireGuardTerms(iface.file)
  yield {
    span,
    headline: `This file sets ${terms.key('ListenPort')} to ${port.value}, but ${describeInterface(iface)} listens on port ${running.value}`,
    detail: consequence,
    help: advice,
    related: [{ span: running.span, message: 'value on the running interface' }],
    entities: [settingEntity(iface.file, 'ListenPort')],
    fixes: () => adopt(`Set ${terms.key('ListenPort')} to ${running.value}`, replaceSpan(span, String(running.value))),
  }
}

function* checkPeers(iface: MeshInterface, output: WireGuardOutput): Iterable<Violation> {
  const runningByKey = new Map(output.peers.map(peer => [peer.publicKey.value, peer]))
  const keys = iface.peers.map(({ section }) => knownValue(section.publicKey))
  // wg merges the sections of a repeated peer, which another rule reports.
  if (new Set(keys.filter(Boolean)).size < keys.filter(Boolean).length) return
  for (const [index, peer] of iface.peers.entries()) {
    const key = keys[index]
    // wg ignores a peer with the interface's own key.
    if (key === undefined || key === output.publicKey?.value) continue
    const running = runningByKey.get(key)
    if (running) yield* comparePeer(peer, running, output)
    else if (!output.isIncomplete)
      yield {
        span: peer.section.header,
        headline: `This file has ${describePeer(peer)}, but ${describeInterface(iface)} does not`,
        detail: 'No traffic reaches that peer.',
        help: `Restart the interface to apply the file, or remove this ${getWireGuardTerms(iface.file).peerSection}`,
        related: [{ span: output.span, message: 'peers of the running interface' }],
        entities: [peerEntity(iface.file, peer.section)],
      }
  }
  if (keys.includes(undefined)) return
  const declared = new Set(keys)
  for (const running of output.peers)
    if (!declared.has(running.publicKey.value)) yield reportUndeclaredPeer(iface, running)
}

function describePeer({ remote, section }: MeshPeer): string {
  const name = remote?.host.name ?? section.name ?? section.allowedIps[0]?.text
  return name === undefined ? 'a peer' : `peer ${name}`
}

function reportUndeclaredPeer(iface: MeshInterface, running: WireGuardPeerRecord): Violation {
  const { publicKey, allowedIps, endpoint, keepaliveSeconds, hasPresharedKey } = running
  const lines = [
    '',
    '[Peer]',
    `PublicKey = ${publicKey.value}`,
    ...(allowedIps.value.length > 0 ? [`AllowedIPs = ${allowedIps.value.join(', ')}`] : []),
    ...(endpoint ? [`Endpoint = ${endpoint.value}`] : []),
    ...(keepaliveSeconds ? [`PersistentKeepalive = ${keepaliveSeconds.value}`] : []),
  ]
  return {
    span: iface.span,
    headline: `This file lacks ${describeRunningPeer(running)}, which ${describeInterface(iface)} has`,
    detail: 'The next restart of the interface will remove the tunnel.',
    help: `Add a ${getWireGuardTerms(iface.file).peerSection} to keep the tunnel after a restart`,
    related: [{ span: running.span, message: 'peer of the running interface' }],
    entities: [settingEntity(iface.file, describeRunningPeer({ ...running, endpoint: undefined }))],
    fixes: () =>
      hasPresharedKey ? [] : adopt('Copy the running peer into this file', appendLines(iface.span, ...lines)),
  }
}

function* comparePeer(peer: MeshPeer, running: WireGuardPeerRecord, output: WireGuardOutput): Iterable<Violation> {
  const { iface, section } = peer
  const terms = getWireGuardTerms(iface.file)

  const report = (
    key: WireGuardSettingName,
    problem: Omit<ViolationText, 'help'>,
    runningSpan: Span,
    runningValue?: string,
  ): Violation => {
    const [first, ...others] = section.settings.filter(setting => setting.key === key)
    const createEdit = (value: string) =>
      first
        ? replaceSpan(first.valueSpan, value)
        : insertLinesBelow(section.settings.at(-1)?.lineSpan ?? section.header, `${key} = ${value}`)
    return {
      span: first?.valueSpan ?? section.header,
      ...problem,
      help: advice,
      related: [{ span: runningSpan, message: 'value on the running interface' }],
      entities: [peerEntity(iface.file, section), settingEntity(iface.file, key)],
      fixes: () =>
        runningValue
          ? adopt(
              `Copy the running ${terms.noun(key)} into this file`,
              createEdit(runningValue),
              ...others.map(other => deleteLines(other.lineSpan)),
            )
          : [],
    }
  }

  const describeDifference = (setting: string, inInterface: string, inFile: string) => ({
    headline: `This file and ${describeInterface(iface)} differ in the ${setting} of ${describePeer(peer)}`,
    detail: joinSentences(`The running peer has ${inInterface}, but this file sets ${inFile}.`, consequence),
  })

  const difference = comparePrefixes(peer, running)
  if (difference)
    yield report(
      'AllowedIPs',
      {
        headline: `This file and ${describeInterface(iface)} have different ${terms.key('AllowedIPs')} for ${describePeer(peer)}`,
        detail: `The next restart of ${iface.interfaceName} will ${difference}.`,
      },
      running.allowedIps.span,
      running.allowedIps.value.join(', '),
    )

  // The keepalive is the last line of a peer, so it is the first to be cut off.
  const isLastLineMissing = running.span.end === running.span.file.text.length || output.isIncomplete
  const [keepalive, runningKeepalive] = [knownValue(section.keepalive) ?? 0, running.keepaliveSeconds?.value ?? 0]
  if (
    section.keepalive.kind !== 'unknown' &&
    keepalive !== runningKeepalive &&
    (runningKeepalive > 0 || !isLastLineMissing)
  )
    yield report(
      'PersistentKeepalive',
      describeDifference('keepalive', describeKeepalive(runningKeepalive), describeKeepalive(keepalive)),
      running.keepaliveSeconds?.span ?? running.span,
      String(runningKeepalive),
    )

  // The output shows only whether the peer has a preshared key. A hook may set one that the file does not have.
  const hasKey = section.presharedKey.kind === 'known' && !section.presharedKey.value.isZero
  if (section.presharedKey.kind !== 'unknown' && hasKey !== running.hasPresharedKey && !hasHook(iface, /preshared-key/))
    yield report(
      'PresharedKey',
      describeDifference('preshared key', `${hasKey ? 'no' : 'a'} preshared key`, hasKey ? 'one' : 'none'),
      running.span,
    )
}

const describeKeepalive = (seconds: number) => (seconds === 0 ? 'no keepalive' : `a keepalive of ${seconds} s`)

/** Describes how a restart will change the allowed IPs. Returns undefined if no difference is known. */
function comparePrefixes({ section, prefixes }: MeshPeer, { allowedIps }: WireGuardPeerRecord): string | undefined {
  const running = allowedIps.value.flatMap(text => parseIpPrefix(text) ?? []).map(formatIpPrefix)
  if (
    section.allowedIpsUnknown ||
    running.length < allowedIps.value.length ||
    section.allowedIps.some(({ sign }) => sign)
  )
    return undefined
  const declared = prefixes.flatMap(({ prefix, isOverridden }) => (isOverridden ? [] : formatIpPrefix(prefix)))
  const [missing, extra] = [subtract(declared, running), subtract(running, declared)]
  const parts = [
    ...(extra.length > 0 ? [`remove ${formatPrefixes(extra)}`] : []),
    ...(missing.length > 0 ? [`add ${formatPrefixes(missing)}`] : []),
  ]
  return parts.length > 0 ? parts.join(' and ') : undefined
}

const formatPrefixes = (prefixes: readonly string[]) => code(formatTruncatedList(prefixes, 4))

function subtract(items: readonly string[], removed: readonly string[]): readonly string[] {
  const removedSet = new Set(removed)
  return unique(items).filter(item => !removedSet.has(item))
}
