/** The errors of a running tunnel: from the kernel module, wireguard-go, and programs that send through it. */

import { mentionPlan } from '../../../format/commands.ts'
import { capitalizeText, text } from '../../../format/text.ts'
import { cause, type KnownError } from '../known-error.ts'

const wrongKey = cause(
  "A `PublicKey` does not match the other host's private key, or the other host does not list this one.",
  'Compare `wg show` on both.',
  'mesh/wrong-public-key',
  'mesh/one-sided-peer',
)

export const tunnelErrors: readonly KnownError[] = [
  {
    kind: 'wireguard',
    messages: ['Required key not available'],
    meaning: 'A packet was routed into the tunnel, but no peer has its destination in `AllowedIPs`.',
    causes: [
      cause(
        '`AllowedIPs` lacks the address.',
        'Check `wg show all allowed-ips`, and add it to the peer that leads there.',
        'mesh/address-not-allowed',
        'wireguard/peer-without-prefix',
      ),
      cause(
        "The peer is missing, has this host's own key, or has lost its range to another peer.",
        'Compare `wg show` with the file.',
        'wireguard/stolen-prefix',
        'wireguard/peer-is-self',
        'mesh/missing-pair',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: ['Packet has unallowed src IP', 'packet with disallowed source address'],
    meaning: "WireGuard dropped a packet, because its source address is not in the sending peer's `AllowedIPs`.",
    causes: [
      cause(
        "`AllowedIPs` on the receiving host lacks the sender's address.",
        'Add it to that peer, or make the sender use its tunnel address.',
        'mesh/address-not-allowed',
      ),
      cause(
        'Another peer has the same range, and the last one wins.',
        'Check `wg show all allowed-ips`.',
        'wireguard/stolen-prefix',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: ['Destination address required', 'No valid endpoint has been configured', 'no known endpoint for peer'],
    meaning: 'WireGuard does not know where to send the packets for a peer.',
    causes: [
      cause(
        'The peer has no `Endpoint` here, and has not connected from its side.',
        'Set `Endpoint`, or give the other side one and `PersistentKeepalive`.',
        'mesh/endpoint-on-neither-side',
        'mesh/passive-side-cut-off',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: [
      'Invalid handshake initiation from',
      'Invalid MAC of handshake',
      'Received packet with invalid mac1',
      'Received invalid initiation message',
    ],
    meaning: 'A handshake arrived, and WireGuard rejected it.',
    causes: [
      wrongKey,
      cause("The sender's clock has gone backward.", 'Correct it, and restart the interface on the receiver.'),
    ],
  },
  {
    kind: 'wireguard',
    messages: ['Invalid handshake response from', 'Received invalid response message'],
    meaning: 'The peer answered a handshake, and WireGuard rejected the answer.',
    causes: [
      cause(
        'The preshared keys differ, or only one side has one.',
        'Give both the same `PresharedKey`.',
        'mesh/preshared-key-mismatch',
      ),
    ],
  },
  {
    kind: 'wireguard',
    precedence: 'broad',
    messages: [
      'Handshake for peer … did not complete after',
      'Handshake did not complete after',
      'Retrying handshake … because we stopped hearing back',
    ],
    meaning: 'WireGuard sent packets to a peer and got no valid answer.',
    causes: [
      cause(
        'UDP packets do not reach the peer or do not come back.',
        'Watch `tcpdump -n udp port PORT` on the peer, and check `Endpoint`, the firewall and port forwarding.',
        'mesh/wrong-endpoint-port',
        'mesh/unusable-endpoint',
        'mesh/endpoint-out-of-reach',
      ),
      wrongKey,
      cause('The preshared keys differ.', 'Give both the same `PresharedKey`.', 'mesh/preshared-key-mismatch'),
    ],
  },
  {
    kind: 'wireguard',
    messages: ['local error: message too long, mtu', 'Frag needed and DF set'],
    meaning: 'The packet is larger than the MTU of the path.',
    causes: [
      cause(
        'A tunnel on the path has less room than the packet needs.',
        text`Set the MTU of WireGuard 80 bytes below that of the network, or 60 for IPv4. ${capitalizeText(mentionPlan('change-mtu', '--to MTU'))} gives the steps.`,
        'mtu/above-underlay',
        'mtu/differs',
      ),
    ],
  },
]
