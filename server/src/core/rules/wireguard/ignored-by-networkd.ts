import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { lacksPrivateKey } from '../../model/mesh/interface-doubts.ts'
import type { ManagedIssue, ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import { defineRule } from '../rule.ts'
import { createSuggestionFixes, describeManagedIssue } from './managed-issue-messages.ts'

const example = (lines: string) => `
#- 50-wg0.network
[Match]
Name=wg0

[Network]
Address=10.20.1.11/24
#- 50-wg0.netdev
[NetDev]
Name=wg0
Kind=wireguard

[WireGuard]
PrivateKeyFile=/etc/systemd/network/wg0.key

[WireGuardPeer]
PublicKey=kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs=10.20.1.12/32${lines}`

export default defineRule({
  id: 'wireguard/ignored-by-networkd',
  scope: 'file',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'WireGuard line that systemd-networkd ignores',
  description: joinSentences(
    'Reports a line that systemd-networkd ignores in the .netdev or .network file of a WireGuard interface.',
    'The line has an invalid value, an unknown setting or an unknown section.',
  ),
  rationale: joinParagraphs(
    'systemd-networkd logs a warning and starts without the invalid line. Some errors affect more than one line:',
    bulletList(
      'Invalid PublicKey, Endpoint or PersistentKeepalive: the whole peer is ignored.',
      'No valid private key: the interface is not created.',
    ),
    joinSentences(
      'Unlike in wg-quick, section and setting names are case-sensitive.',
      'A comment after a value becomes part of the value.',
    ),
  ),
  remedy: 'Correct the line. To see the warnings, run `journalctl -u systemd-networkd` on the host.',
  errorMessages: [
    'Failed to decode wireguard key provided by …, ignoring assignment',
    'WireGuardPeer section without PublicKey= configured. Ignoring [WireGuardPeer] section from line …',
    'Network address is invalid, ignoring assignment: …',
  ],
  sources: [
    'Measured with systemd-networkd 252: its log for invalid lines',
    'systemd: src/network/netdev/wireguard.c, wireguard_verify',
  ],
  invalid: example(`
PersistentKeepalive=25s
#                   ^^^ error[wireguard/ignored-by-networkd]: ignore this peer
`),
  moreInvalid: [
    example(`
endpoint=192.0.2.2:51820
#^^^^^^^ 💡 warning[wireguard/ignored-by-networkd]: probably to
`),
  ],
  valid: { replace: 'PersistentKeepalive=25s', with: 'PersistentKeepalive=25' },
  fixed: { replace: 'endpoint=192.0.2.2', with: 'Endpoint=192.0.2.2' },
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard') return
    for (const issue of parsed.managed?.issues ?? []) {
      const { ignores, kind, span, word } = issue
      if (ignores === 'configuration') continue
      const { cause, help } = describeManagedIssue(issue)
      const consequence = kind === 'no-port' ? 'not be able to use this endpoint' : consequences[ignores]
      yield {
        span,
        effect: ignores === 'line' || ignores === 'entry' || ignores === 'section' ? 'breaks-later' : 'never-works',
        headline: `systemd-networkd will ${consequence}, because ${cause}`,
        help,
        warnsOfOutage: isIndispensable(parsed, issue),
        ...(word === '' ? {} : { entities: [settingEntity(parsed, word)] }),
        fixes: () => createSuggestionFixes(issue),
      }
    }
  },
})

/**
 * Checks whether the line was the only source of the private key, or of a peer's AllowedIPs. What other lines leave
 * missing, such as an address or a preshared key, is reported by the rules that compare hosts.
 */
function isIndispensable(parsed: ParsedWireGuard, { ignores, span, word, suggestion }: ManagedIssue): boolean {
  if (['PrivateKey', 'PrivateKeyFile', 'WireGuard'].includes(suggestion ?? word)) return lacksPrivateKey(parsed)
  if (ignores !== 'entry' || parsed.linesMayBeElsewhere) return false
  const peer = parsed.peers.find(
    ({ block }) => block.file === span.file && block.start <= span.start && span.end <= block.end,
  )
  return peer?.allowedIps.length === 0 && !peer.allowedIpsUnknown
}

const consequences: { readonly [K in Exclude<ManagedIssue['ignores'], 'configuration'>]: string } = {
  entry: 'ignore this entry',
  line: 'ignore this line',
  section: 'ignore this section',
  peer: 'ignore this peer',
  file: 'ignore this file',
  interface: 'not create the interface',
}
