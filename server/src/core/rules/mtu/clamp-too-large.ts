/** A TCP clamp that forgets the padding. */
import { safeSegmentSize } from '../../analysis/network/tunnel-mtu.ts'
import { say, sentences } from '../../format/say.ts'
import type { MeshEnd } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { type MtuBudget, tightestBudget, writtenMtu } from '../../model/mesh/mesh-mtu.ts'
import { hostOf, settingIn } from '../../model/thing.ts'
import { spanOf } from '../../source/span.ts'
import { replace } from '../line-edits.ts'
import { type Report, rule } from '../rule.ts'

export default rule({
  id: 'mtu/clamp-too-large',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'TCP segment clamp that leaves no room for padding',
  why: sentences(
    'Where the tunnel’s MTU is too large for the path, a clamp of the segment size can help.',
    'But WireGuard pads packets to 16 bytes: without room for that, full segments still do not fit.',
  ),
  remedy: 'Set the MTU right; else clamp to the path less the overhead, rounded down to 16, less 40 (IPv6: 60).',
  sources: [
    'wireguard-go: device/send.go, calculatePaddingSize',
    'Measured: 90 of 90 packet lengths; a clamp of 1280 on a path of 1400 bytes works',
  ],
  bad: `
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
  good: `
#- mesh: 2
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1500
PostUp = iptables -t mangle -A FORWARD -o %i -p tcp --tcp-flags SYN,RST SYN -j TCPMSS --set-mss 1380

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- foretell.yaml
network:
  underlayMtu: 1500
`,
  *check(mesh) {
    for (const end of mesh.ends) {
      const mtu = writtenMtu(end)
      const budget = tightestBudget(mesh, end)
      if (mtu !== undefined && budget && mtu > budget.largest) yield* clampsOf(end, budget)
    }
  },
})

/** What `iptables` and `ip6tables` clamp to, and where the number stands. */
function* segmentSizesIn(commands: string) {
  for (const { 0: command, index } of commands.matchAll(/[^;&|]+/g)) {
    const program = /\bip6?tables\b/.exec(command)?.[0]
    if (program === undefined) continue
    for (const { 0: option, 1: size = '', index: inside } of command.matchAll(/--set-mss[ =](\d{1,5})/g))
      yield { program, size, at: index + inside + option.length - size.length }
  }
}

function* clampsOf(end: MeshEnd, { underlay, outer, largest, declared: isDeclared }: MtuBudget): Generator<Report> {
  for (const { command, setting } of end.file.interface.hooks)
    for (const { program, size, at: offset } of segmentSizesIn(command)) {
      const most = safeSegmentSize(underlay, outer, program === 'ip6tables' ? 6 : 4)
      if (Number(size) <= most) continue
      const start = setting.valueSpan.start + offset
      const at = spanOf(setting.valueSpan.file, start, start + size.length)
      yield {
        at,
        message: sentences(
          say`Segments of ${size} bytes make packets of ${nameOfEnd(end)} larger than ${String(underlay)} bytes,`,
          'since WireGuard fills them up to 16.',
          isDeclared
            ? say`Clamp to ${String(most)}, or set MTU = ${String(largest)}.`
            : 'Set the MTU by the path instead.',
        ),
        about: [settingIn(end.file, 'MTU')],
        concerns: [hostOf(end)],
        fixes: () =>
          isDeclared ? [{ title: `Clamp to ${most}`, safe: true, edits: [replace(at, String(most))] }] : [],
      }
    }
}
