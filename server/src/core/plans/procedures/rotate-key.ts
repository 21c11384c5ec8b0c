/** A new WireGuard key for a host: an interface has one key, so its tunnels are down while the change is made. */

import { err, ok } from '../../control-flow/result.ts'
import { noneNamed } from '../../help/unknown-name.ts'
import { showAddress } from '../../ip/ip-network.ts'
import type { MeshEnd } from '../../model/mesh/mesh.ts'
import { draftsOf } from '../file-drafts.ts'
import { conditionWithout, owedAfter } from '../lost-meanwhile.ts'
import { toFillIn } from '../new-tunnels.ts'
import { shellWord } from '../operator-commands.ts'
import type { ProcedureKind, Situation, Step } from '../procedure.ts'
import { keyFileOf, syncTunnels } from '../sync-tunnels.ts'

export const rotateKey: ProcedureKind = {
  name: 'rotate-key',
  summary: 'give a host another WireGuard key',
  usage: '--node db3',
  plan({ node: name }, now) {
    const hosts = now.cluster.mesh?.hosts ?? []
    if (name === undefined) return err('rotate-key needs --node NAME')
    const host = hosts.find(one => one.name === name)
    if (!host) return noneNamed('host', name, hosts)
    if (host.ends.length !== 1) return err(`${name} has several interfaces: plan for one at a time by hand`)
    return ok({
      title: `Give ${name} another WireGuard key`,
      why: 'An interface has one private key. From the moment it changes until a peer knows the new one, that tunnel is down.',
      steps: [change(name, host.ends[0]!)],
    })
  },
}

const change = (name: string, end: MeshEnd): Step => ({
  do: `Change the key of ${name}, and tell every peer`,
  promise: 'as before',
  holds: now => [
    ...(end.node ? [conditionWithout(now, name, [`node:${name}`])] : []),
    { says: 'you reach every host on another way than through its tunnels' },
  ],
  edit: now => withNewKey(now, name),
  actions: now => [
    { kind: 'run', on: name, command: `umask 077; wg genkey > ${keyPath(end)}.new; wg pubkey < ${keyPath(end)}.new` },
    {
      kind: 'run',
      on: name,
      command: `wg set ${shellWord(end.interfaceName)} private-key ${keyPath(end)}.new`,
    },
    ...syncTunnels(
      (now.cluster.mesh?.ends ?? []).filter(({ host }) => host.name !== name),
      'each other host, at once',
    ),
    keyFileOf(end) === undefined
      ? { kind: 'do', says: `Write the new private key into ${end.file.file.path} on ${name}.` }
      : { kind: 'run', on: name, command: `mv ${keyPath(end)}.new ${keyPath(end)}` },
    ...(end.node ? owedAfter(now, [`node:${name}`]) : []),
  ],
  outOfOrder:
    'A peer that still has the old key ignores the host: its handshakes fail, and the tunnel ends within 3 minutes.',
})

const keyPath = (end: MeshEnd) => shellWord(keyFileOf(end) ?? `/etc/wireguard/${end.interfaceName}.key`)

/** Both halves as placeholders: the public one in the files of the peers, the private one where a file has it. */
function withNewKey({ cluster, snapshot }: Situation, name: string) {
  const drafts = draftsOf({ cluster, snapshot })
  const ends = cluster.mesh?.ends ?? []
  const own = ends.filter(({ host }) => host.name === name)
  const addresses = new Set(own.flatMap(end => end.addresses.map(({ address }) => showAddress(address))))
  const newKey = toFillIn(name, 'PUBLIC_KEY')
  for (const { file } of own) {
    const written = file.settings.findLast(({ key }) => key === 'PrivateKey')?.valueSpan
    if (!written) continue
    const text = drafts.textOf(file.file.path)
    const privateKey = toFillIn(name, 'PRIVATE_KEY')
    drafts.write(file.file.path, text.slice(0, written.start) + privateKey + text.slice(written.end))
  }
  for (const { file } of ends) {
    const blocks = file.peers.filter(
      ({ allowedIps }) => allowedIps.length > 0 && allowedIps.some(prefix => addresses.has(showAddress(prefix))),
    )
    let text = drafts.textOf(file.file.path)
    for (const { publicKeySpan: span } of blocks.toReversed())
      if (span) text = text.slice(0, span.start) + newKey + text.slice(span.end)
    if (blocks.length > 0) drafts.write(file.file.path, text)
  }
  return drafts.texts
}
