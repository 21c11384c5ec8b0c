/** An MTU that fits the network can be too small for an interface's IPv6 addresses, which `mtu/loses-ipv6` reports. */

import { minIpv6Mtu } from '../../analysis/network/tunnel-mtu.ts'
import { losesIpv6 } from '../../model/mesh/interface-doubts.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'

/** Returns a sentence for the end of a help that advises `mtu`. Such a help gets no fix, because it takes two edits. */
export const warnAboutIpv6 = (interfaces: readonly MeshInterface[], mtu: number): string | false =>
  interfaces.some(({ file }) => losesIpv6(file, mtu)) &&
  `IPv6 needs an MTU of at least ${minIpv6Mtu}, so also take IPv6 out of the tunnel`
