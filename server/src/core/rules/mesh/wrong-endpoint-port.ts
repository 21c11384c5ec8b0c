/** Reports an endpoint port on which the peer does not listen. */

import { code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { interfaceTunnelEntity } from '../../model/entity.ts'
import type { Mesh, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { getInventoryHost, listOwnAddresses } from '../../model/mesh/mesh-interfaces.ts'
import { findEndpointHost, formatInterfaceName, indexPeersByEndpointHost } from '../../model/mesh/mesh-queries.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { hasUnresolvedBranches, isInUnresolvedBranch } from '../../source/unresolved-branches.ts'
import { defineRule, type Violation } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { supersededByUnmatchedPeer } from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'mesh/wrong-endpoint-port',
  scope: 'mesh',
  effects: ['breaks-later', 'never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard endpoint port that the peer does not listen on',
  description: joinParagraphs(
    joinSentences(
      "Reports an Endpoint port that differs from the peer's ListenPort and is probably a mistake.",
      'For example, one host uses port 51821 for a peer, but all other hosts use 51820.',
    ),
    joinSentences(
      'Also reports an Endpoint for a peer that has no fixed ListenPort.',
      'The rule skips cases that look like port forwarding.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'The tunnel fails when the host with the wrong Endpoint port restarts.',
      'Until then, the mistake may stay hidden, because the tunnel works if the peer connects first.',
    ),
    'A peer without ListenPort picks a new random port at every start.',
  ),
  remedy: 'Use the ListenPort of the peer in Endpoint. If the peer has no ListenPort, set one.',
  sources: [
    'Measured with two nodes: with a wrong port on one side, the tunnel comes up when the other side connects',
    'wg(8): ListenPort, chosen randomly if not given',
  ],
  supersededBy: [...supersededByUnmatchedPeer, { rule: 'mesh/endpoint-out-of-reach', sharing: 'tunnel' }],
  invalid: `
#- mesh: 4
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51821
#                    ^^^^^ 💡 warning[mesh/wrong-endpoint-port]: 51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
AllowedIPs = 10.20.1.14/32
Endpoint = 192.0.2.4:51820
PersistentKeepalive = 25
`,
  moreInvalid: [
    `
#- mesh: 4
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51821
#                    ^^^^^ 💡 error[mesh/wrong-endpoint-port]: will never come up
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
AllowedIPs = 10.20.1.14/32
Endpoint = 192.0.2.4:51820
PersistentKeepalive = 25
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
AllowedIPs = 10.20.1.14/32
Endpoint = 192.0.2.4:51820
PersistentKeepalive = 25
`,
  ],
  valid: '#- mesh: 4',
  *check(mesh) {
    for (const iface of mesh.interfaces)
      for (const peer of iface.peers) {
        const port = peer.remote && findListenPort(peer.remote)
        if (port === undefined || !peer.endpoint || peer.endpoint.portKind === 'any') continue
        if (port !== peer.endpoint.port && isLikelyMistake(mesh, peer, port)) yield createViolation(peer, port)
      }
  },
})

/**
 * Returns the listen port of an interface: 0 if it is chosen randomly at every start, and undefined if it is unknown.
 */
function findListenPort({ file }: MeshInterface): number | undefined {
  const { listenPort, hooks } = file.interface
  if (listenPort.kind === 'unknown' || (file.linesMayBeElsewhere && !hasUnconditionalPort(file))) return undefined
  if (hooks.some(({ fullCommand }) => /\blisten-port\b/.test(fullCommand))) return undefined
  return listenPort.kind === 'known' ? listenPort.value : 0
}

/** Checks whether a rendered file has unresolved conditions, and its only ListenPort is outside them. */
function hasUnconditionalPort({ interface: { settings } }: MeshInterface['file']): boolean {
  const [setting, ...others] = settings.filter(({ key }) => key === 'ListenPort')
  if (!setting || others.length > 0) return false
  const { file, start } = setting.lineSpan
  return hasUnresolvedBranches(file) && !isInUnresolvedBranch(file)(start)
}

function createViolation({ iface, endpoint, remote, reverse, matchedBy }: MeshPeer, port: number): Violation {
  const [localName, remoteName] = [nameInterface(iface), nameInterface(remote!)]
  const [terms, remoteTerms] = [getWireGuardTerms(iface.file), getWireGuardTerms(remote!.file)]
  const { portText, portSpan } = endpoint!
  const isRemotePassive =
    reverse?.section.endpoint.kind === 'absent' && matchedBy === 'key' && !remote!.file.linesMayBeElsewhere
  return {
    span: portSpan,
    effect: isRemotePassive ? 'never-works' : 'breaks-later',
    headline:
      port === 0
        ? joinTexts(
            text`Host ${localName} connects to port ${portText},`,
            text`but host ${remoteName} picks a random port at every start`,
          )
        : text`Host ${localName} connects to port ${portText}, but host ${remoteName} listens on port ${port}`,
    detail: isRemotePassive
      ? text`The tunnel will never come up, because ${remoteName} has no ${terms.key('Endpoint')} for ${localName}.`
      : text`The tunnel will stay down until ${remoteName} connects from its side.`,
    help:
      port === 0
        ? text`Set ${code(remoteTerms.assign('ListenPort', portText))} on ${remoteName}`
        : text`Change the port to ${code(port)}, unless port ${portText} is forwarded to port ${port}`,
    related: [
      {
        span: findFactSpan(remote!.file.interface.listenPort) ?? remote!.span,
        message:
          port === 0
            ? `no fixed ${remoteTerms.key('ListenPort')}`
            : msg`the ${remoteTerms.key('ListenPort')} of host ${formatInterfaceName(remote!)}`,
      },
    ],
    entities: [interfaceTunnelEntity(iface, remote!)],
    fixes: () =>
      port === 0
        ? []
        : [
            {
              title: `Change the ${terms.key('Endpoint')} port to ${port}`,
              safe: false,
              edits: [replaceSpan(portSpan, String(port))],
            },
          ],
  }
}

/** Checks whether a port other than the listen port is more likely wrong than forwarded. */
function isLikelyMistake(mesh: Mesh, peer: MeshPeer, listenPort: number): boolean {
  const [remote, host, { port }] = [peer.remote!, findEndpointHost(peer)!, peer.endpoint!]
  if (mayRedirectPort(remote, port)) return false
  const peersByRemote = indexPeersByEndpointHost(mesh)
  const peersUsingHost = peersByRemote.get(remote)!.get(host)!
  const agreeing = countPeersUsingPort(peersUsingHost, port)
  if (countPeersUsingPort(peersUsingHost, listenPort) >= agreeing) return true
  // No router can forward to a random port.
  if (listenPort === 0 && agreeing >= 3) return true
  if (!isOwnAddress(remote, host) && !(agreeing >= 3 && isUsualPort(peer.iface, port))) return false
  // An address that leads to several hosts is a router's.
  return ![...peersByRemote].some(([other, peersByHost]) => other.host !== remote.host && peersByHost.has(host))
}

function countPeersUsingPort(peers: readonly MeshPeer[], port: number): number {
  return peers.filter(({ endpoint }) => endpoint?.port === port).length
}

function mayRedirectPort({ file }: MeshInterface, port: number): boolean {
  return file.interface.hooks.some(
    ({ fullCommand }) => /\b(?:redirect|dnat)\b/i.test(fullCommand) && fullCommand.split(/\D/).includes(String(port)),
  )
}

function isOwnAddress(iface: MeshInterface, host: string): boolean {
  const inventoryHost = getInventoryHost(iface)
  const names = [inventoryHost?.name, inventoryHost?.address]
  return names.some(name => name?.toLowerCase() === host) || listOwnAddresses(iface).includes(host)
}

/** Checks whether an interface listens on a port itself, or uses it for most of its peers. */
function isUsualPort({ file, peers }: MeshInterface, port: number): boolean {
  return (
    knownValue(file.interface.listenPort) === port || countPeersUsingPort(peers, port) > Math.max(1, peers.length / 2)
  )
}
