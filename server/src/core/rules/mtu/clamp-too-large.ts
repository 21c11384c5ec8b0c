import { computeSafeTcpSegmentSize } from '../../analysis/network/tunnel-mtu.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { hostEntity, settingEntity } from '../../model/entity.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { findExplicitMtu, findTightestMtuBudget, type MtuBudget } from '../../model/mesh/mesh-mtu.ts'
import { createSpan } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { replaceSpan } from '../shared/line-edits.ts'

export default defineRule({
  id: 'mtu/clamp-too-large',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'tuning',
  title: 'TCP MSS clamp that is too large for the network',
  description: joinParagraphs(
    'Reports an iptables `--set-mss` value that is too large, in a WireGuard hook such as PostUp.',
    joinSentences(
      'This value (the MSS clamp) limits the size of TCP packets.',
      'After encryption, the packets must fit the MTU of the network between the hosts.',
    ),
  ),
  rationale: joinSentences(
    'The largest TCP packets exceed the network MTU, because `--set-mss` is too high.',
    'WireGuard adds its headers, and also pads each packet to a multiple of 16 bytes.',
  ),
  remedy: joinParagraphs(
    'Set the MTU of the WireGuard interface to the path MTU minus 60, or minus 80 with IPv6 endpoints.',
    joinSentences(
      'Alternatively, lower the `--set-mss` value.',
      'Foretell calculates the correct value if you set `network.underlayMtu` in foretell.yaml to the path MTU.',
    ),
  ),
  sources: [
    'wireguard-go: device/send.go, calculatePaddingSize',
    'Measured: 90 of 90 packet lengths; a clamp of 1280 on a path of 1400 bytes works',
  ],
  invalid: `
#- mesh: 2
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1500
PostUp = iptables -t mangle -A FORWARD -o %i -p tcp --tcp-flags SYN,RST SYN -j TCPMSS --set-mss 1420
#                                                                                               ^^^^ 💡 warning[mtu/clamp-too-large]: 1400

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- foretell.yaml
network:
  underlayMtu: 1500
`,
  valid: { replace: '--set-mss 1420', with: '--set-mss 1380' },
  fixed: { replace: '--set-mss 1420', with: '--set-mss 1400' },
  *check(mesh) {
    for (const iface of mesh.interfaces) {
      const mtu = findExplicitMtu(iface)
      const budget = findTightestMtuBudget(mesh, iface)
      if (mtu !== undefined && budget && mtu > budget.maxMtu) yield* checkClamps(iface, budget)
    }
  },
})

/** Finds the `--set-mss` values of `iptables` and `ip6tables` commands, with the offset of each value. */
function* findMssClamps(commands: string) {
  for (const { 0: command, index } of commands.matchAll(/[^;&|]+/g)) {
    const program = /\bip6?tables\b/.exec(command)?.[0]
    if (program === undefined) continue
    for (const { 0: option, 1: size = '', index: optionIndex } of command.matchAll(/--set-mss[ =](\d{1,5})/g))
      yield { program, size, offset: index + optionIndex + option.length - size.length }
  }
}

function* checkClamps(
  iface: MeshInterface,
  { underlayMtu, outerFamily, maxMtu, isConfigured }: MtuBudget,
): Generator<Violation> {
  for (const { command, setting } of iface.file.interface.hooks)
    for (const { program, size, offset } of findMssClamps(command)) {
      const maxMss = computeSafeTcpSegmentSize(underlayMtu, outerFamily, program === 'ip6tables' ? 6 : 4)
      if (Number(size) <= maxMss) continue
      const start = setting.valueSpan.start + offset
      const span = createSpan(setting.valueSpan.file, start, start + size.length)
      yield {
        span,
        headline: joinTexts(
          text`With an MSS of ${size}, TCP packets from host ${nameInterface(iface)}`,
          text`will exceed the network MTU of ${underlayMtu}`,
        ),
        detail: text`\`--set-mss ${size}\` leaves too little room for headers and padding.`,
        help: isConfigured
          ? `Lower \`--set-mss\` to ${maxMss}, or lower the MTU of the WireGuard interface to ${maxMtu}`
          : 'Instead of using `--set-mss`, lower the MTU of the WireGuard interface to fit the path',
        entities: [settingEntity(iface.file, 'MTU')],
        relatedEntities: [hostEntity(iface)],
        fixes: () =>
          isConfigured
            ? [{ title: `Lower --set-mss to ${maxMss}`, safe: true, edits: [replaceSpan(span, String(maxMss))] }]
            : [],
      }
    }
}
