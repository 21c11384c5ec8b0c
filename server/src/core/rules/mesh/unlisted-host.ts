/** Blames one host for its many one-sided peers. A copied host lists the others, and none of them lists it. */

import { lazy } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import type { Mesh, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import {
  findLikelyPublicKey,
  formatInterfaceName,
  hasUnknownAllowedIps,
  ownsOrRoutesAddress,
} from '../../model/mesh/mesh-queries.ts'
import { draftPeerSection } from '../../model/mesh/peer-draft.ts'
import { areInSameCluster } from '../../model/mesh/plausible-peers.ts'
import { getSpanKey } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { Violation } from '../rule.ts'
import { appendLines } from '../shared/line-edits.ts'
import { addBothPeers, addReversePeer } from '../shared/peer-edits.ts'

/** `peers` are the one-sided sections of one interface. */
export function describeUnlistedHost(
  mesh: Mesh,
  peers: readonly MeshPeer[],
  isConfirmed: boolean,
): Pick<Violation, 'root' | 'fixes'> {
  const { iface } = peers[0]!
  const name = formatInterfaceName(iface)
  const twins = listTwins(mesh, iface).slice(0, 1)
  const hosts = unique([...peers.map(({ remote }) => remote!), ...twins]).map(formatInterfaceName)
  const isListed = mesh.interfaces.some(other => lists(other, iface))

  const title = msg`Add ${name} as a peer to ${hosts}`
  const help = findLikelyPublicKey(mesh, iface) === undefined ? `${title}, and fill in its public key` : title
  const problem = isListed ? `${hosts.length} hosts do not list ${name}` : `No host lists ${name}`
  const headline = msg`${problem} as a peer, so ${isListed ? 'these' : 'its'} tunnels will never come up${!isConfirmed && ' (unconfirmed)'}`

  return {
    root: {
      key: iface.file.file.path + iface.interfaceName,
      span: iface.addresses[0]?.span ?? iface.span,
      wording: { headline, help },
    },
    fixes: lazy(() => {
      const parts = [
        ...peers.flatMap(peer => addCounterpart(mesh, peer)),
        ...twins.flatMap(twin => linkHosts(mesh, iface, twin)),
      ]
      // A keepalive for the last section and a new section are inserted at the same place, in this order.
      const edits = [...groupBy(parts, ({ span }) => getSpanKey(span)).values()].map(same => ({
        span: same[0]!.span,
        newText: same.map(({ newText }) => newText).join(''),
      }))

      const isDraft = edits.some(({ newText }) => newText.includes('<'))
      return [
        isDraft
          ? { title: `${title}, with placeholders to fill in`, safe: false, caution: 'guess', edits }
          : { title, safe: false, edits },
      ]
    }),
  }
}

const draftPeer = (mesh: Mesh, from: MeshInterface, to: MeshInterface): TextEdit =>
  appendLines(from.span, ...draftPeerSection(mesh, from, to))

/** A preshared key is never copied, so it gets a placeholder. */
function addCounterpart(mesh: Mesh, peer: MeshPeer): readonly TextEdit[] {
  const exact = peer.section.presharedKey.kind === 'absent' ? addReversePeer(mesh, peer) : []
  return exact.length > 0 ? exact : [draftPeer(mesh, peer.remote!, peer.iface)]
}

function linkHosts(mesh: Mesh, a: MeshInterface, b: MeshInterface): readonly TextEdit[] {
  const exact = addBothPeers(mesh, a, b)
  return exact.length > 0 ? exact : [draftPeer(mesh, a, b), draftPeer(mesh, b, a)]
}

const lists = ({ peers }: MeshInterface, other: MeshInterface): boolean => peers.some(({ remote }) => remote === other)

/**
 * Finds the host that the file was copied from: both have the same peers, and no route to each other. Two spokes of the
 * same hubs are no twins, because they have one.
 */
function listTwins(mesh: Mesh, iface: MeshInterface): readonly MeshInterface[] {
  return mesh.interfaces.filter(
    other =>
      other.host !== iface.host &&
      other.peers.length === iface.peers.length &&
      other.peers.every(({ remote, reverse }) => remote && reverse && lists(iface, remote)) &&
      iface.node !== undefined &&
      other.node !== undefined &&
      areInSameCluster(iface.node, other.node) &&
      !hasUnknownAllowedIps([iface, other]) &&
      !other.addresses.some(({ address }) => ownsOrRoutesAddress(iface.host.interfaces, address)),
  )
}
