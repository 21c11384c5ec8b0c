/** Finds WireGuard interfaces that are certainly on one host, and listen on the same port. */

import { groupBy } from '../../collections/group-by.ts'
import { dirName } from '../../source/source-file.ts'
import type { Node } from '../node/node.ts'
import { findListenPort } from './endpoint-ports.ts'
import type { MeshInterface } from './mesh.ts'
import { getInventoryHost, isInHostFolder } from './mesh-interfaces.ts'
import { isLinkLocal, isSameAddress } from './mesh-queries.ts'
import { haveCommonPeer, isFullTunnel, shareSubnet } from './plausible-peers.ts'

/** Maps each such interface to the first of the others. */
export function findPortConflicts(interfaces: readonly MeshInterface[]): ReadonlyMap<MeshInterface, MeshInterface> {
  const listening = interfaces.filter(
    iface => findListenPort(iface) && identifyMachine(iface) && !mayUseNamespace(iface),
  )
  const groups = [...groupBy(listening, identifyMachine).values()].flatMap(own => [
    ...groupBy(own, findListenPort).values(),
  ])
  return new Map(
    groups.flatMap(group =>
      group.flatMap(iface => {
        const rival = group.find(other => areUpTogether(iface, other))
        return rival ? [[iface, rival] as const] : []
      }),
    ),
  )
}

/** Any other folder may hold the files of several hosts. */
const systemFolderPattern = /(?:^|\/)etc\/(?:wireguard|netplan|systemd\/network)$/

function identifyMachine(iface: MeshInterface): Node | string | undefined {
  const { file, managed } = iface.file
  const host = getInventoryHost(iface)
  if (iface.node) return iface.node
  if (host) return `${host.inventory} ${host.name}`
  // One netplan file can have several interfaces.
  return systemFolderPattern.test(dirName(file.path)) ? dirName(file.path) : managed && file.path
}

const mayUseNamespace = ({ file }: MeshInterface): boolean =>
  file.interface.hooks.some(({ fullCommand }) => fullCommand.includes('netns'))

/** A host also keeps old copies, profiles to choose from, and the files that it hands out to its clients. */
function areUpTogether(a: MeshInterface, b: MeshInterface): boolean {
  const lists = ({ peers }: MeshInterface, other: MeshInterface): boolean =>
    peers.some(({ remote }) => remote === other)
  const sharesAddress = a.addresses.some(
    ({ address }) => !isLinkLocal(address) && b.addresses.some(other => isSameAddress(address, other.address)),
  )
  if (a.interfaceName === b.interfaceName || sharesAddress || lists(a, b) || lists(b, a)) return false
  if ([a, b].every(({ peers }) => peers.some(isFullTunnel))) return false
  return [a, b].every(isInHostFolder) || !(shareSubnet(a, b) || haveCommonPeer(a, b))
}
