/**
 * Procedure: rotates the WireGuard key of a host. An interface has only one key, so its tunnels are down during the
 * change.
 */

import { err, ok } from '../../control-flow/result.ts'
import { joinSentences } from '../../format/message-template.ts'
import { createUnknownNameError } from '../../help/unknown-name.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { createPlanFileDrafts } from '../file-drafts.ts'
import { formatHostPlaceholder } from '../new-tunnels.ts'
import { quoteShellWord } from '../operator-commands.ts'
import type { PlanClusterState, PlanStep, Procedure } from '../procedure.ts'
import { buildOutagePrecondition, listRecoveryActions } from '../step-outage.ts'
import { buildTunnelSyncActions, findPrivateKeyFile } from '../sync-tunnels.ts'

export const rotateKeyProcedure: Procedure = {
  name: 'rotate-key',
  summary: 'Rotate the WireGuard key of a host',
  usage: '--node db3',
  plan({ node: name }, state) {
    const hosts = state.cluster.mesh?.hosts ?? []
    if (name === undefined) return err('rotate-key needs --node NAME.')
    const host = hosts.find(candidate => candidate.name === name)
    if (!host) return createUnknownNameError('host', name, hosts)
    if (host.interfaces.length !== 1)
      return err(`Host ${name} has several interfaces, but this plan supports only one. Rotate their keys manually.`)
    return ok({
      title: `Rotate the WireGuard key of host ${name}`,
      rationale: joinSentences(
        'An interface has only one private key.',
        'After the key changes, each tunnel is down until its peer has the new public key.',
      ),
      steps: [createRotationStep(name, host.interfaces[0]!)],
    })
  },
}

const createRotationStep = (name: string, iface: MeshInterface): PlanStep => ({
  title: `Replace the key of host ${name} and update every peer`,
  guarantee: 'as before',
  preconditions: state => [
    ...(iface.node ? [buildOutagePrecondition(state, `node ${name}`, [`node:${name}`])] : []),
    { description: 'You can reach every host without using its tunnels.' },
  ],
  edit: state => writeKeyPlaceholders(state, name),
  actions: state => [
    {
      kind: 'run',
      on: `host ${name}`,
      command: `umask 077; wg genkey > ${getKeyPath(iface)}.new; wg pubkey < ${getKeyPath(iface)}.new`,
    },
    {
      kind: 'run',
      on: `host ${name}`,
      command: `wg set ${quoteShellWord(iface.interfaceName)} private-key ${getKeyPath(iface)}.new`,
    },
    ...buildTunnelSyncActions(
      (state.cluster.mesh?.interfaces ?? []).filter(({ host }) => host.name !== name),
      'all other hosts, immediately',
    ),
    findPrivateKeyFile(iface) === undefined
      ? { kind: 'do', instruction: `Write the new private key to ${iface.file.file.path} on host ${name}.` }
      : { kind: 'run', on: `host ${name}`, command: `mv ${getKeyPath(iface)}.new ${getKeyPath(iface)}` },
    ...(iface.node ? listRecoveryActions(state, [`node:${name}`]) : []),
  ],
  outOfOrder: joinSentences(
    `If a peer still has the old public key of host ${name}, their handshakes will fail.`,
    'The tunnel between them will go down within 3 minutes.',
  ),
})

const getKeyPath = (iface: MeshInterface) =>
  quoteShellWord(findPrivateKeyFile(iface) ?? `/etc/wireguard/${iface.interfaceName}.key`)

/**
 * Replaces both keys with placeholders: the public key in the files of the peers, and the private key if the host's
 * file contains it.
 */
function writeKeyPlaceholders({ cluster, snapshot }: PlanClusterState, name: string) {
  const drafts = createPlanFileDrafts({ cluster, snapshot })
  const interfaces = cluster.mesh?.interfaces ?? []
  const hostInterfaces = interfaces.filter(({ host }) => host.name === name)
  const addresses = new Set(
    hostInterfaces.flatMap(iface => iface.addresses.map(({ address }) => formatIpAddress(address))),
  )
  const publicKey = formatHostPlaceholder(name, 'PUBLIC_KEY')
  for (const { file } of hostInterfaces) {
    const keySpan = file.settings.findLast(({ key }) => key === 'PrivateKey')?.valueSpan
    if (!keySpan) continue
    const text = drafts.read(file.file.path)
    const privateKey = formatHostPlaceholder(name, 'PRIVATE_KEY')
    drafts.write(file.file.path, text.slice(0, keySpan.start) + privateKey + text.slice(keySpan.end))
  }
  for (const { file } of interfaces) {
    const peers = file.peers.filter(
      ({ allowedIps }) => allowedIps.length > 0 && allowedIps.some(prefix => addresses.has(formatIpAddress(prefix))),
    )
    let text = drafts.read(file.file.path)
    for (const { publicKeySpan: span } of peers.toReversed())
      if (span) text = text.slice(0, span.start) + publicKey + text.slice(span.end)
    if (peers.length > 0) drafts.write(file.file.path, text)
  }
  return drafts.contents
}
