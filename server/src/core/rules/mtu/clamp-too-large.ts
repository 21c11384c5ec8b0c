/** A TCP clamp that forgets the padding. */
import { safeSegmentSize } from '../../analysis/network/tunnel-mtu.ts'
import { say, sentences } from '../../format/say.ts'
import type { MeshEnd } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { type MtuBudget, tightestBudget, writtenMtu } from '../../model/mesh/mesh-mtu.ts'
import { hostOf, settingIn } from '../../model/thing.ts'
import { spanOf } from '../../source/span.ts'
import { exampleMesh } from '../example-mesh.ts'
import { replace } from '../line-edits.ts'
import { type Report, rule } from '../rule.ts'

const clamp = (size: number, mark = '') =>
  `iptables -t mangle -A FORWARD -o %i -p tcp --tcp-flags SYN,RST SYN -j TCPMSS --set-mss ${size}${mark}`
const declared = '#- foretell.yaml\nnetwork:\n  underlayMtu: 1500\n'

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
  bad: () =>
    exampleMesh(2, {
      1: {
        interface: {
          MTU: '1500',
          PostUp: clamp(1420, `\n#${' '.repeat(95)}^^^^ 💡 warning[mtu/clamp-too-large]: 1400`),
        },
      },
    }) + declared,
  good: () => exampleMesh(2, { 1: { interface: { MTU: '1500', PostUp: clamp(1380) } } }) + declared,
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
