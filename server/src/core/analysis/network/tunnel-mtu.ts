/**
 * Packet size and MTU arithmetic for WireGuard tunnels.
 *
 * Each inner packet is first padded to a multiple of 16 bytes, but not beyond the sender's MTU. It then gains 32 bytes
 * for WireGuard, 8 for UDP, and 20 (IPv4) or 40 (IPv6) for the IP header.
 */

export type OuterIpVersion = 4 | 6

/** Returns the bytes that are added around the padded packet. */
export function getTunnelOverhead(outer: OuterIpVersion): number {
  return outer === 4 ? 60 : 80
}

const ceil16 = (length: number) => Math.ceil(length / 16) * 16
const floor16 = (length: number) => Math.floor(length / 16) * 16

/** Returns the length of the outer IP packet for an inner packet, given the sender's tunnel MTU. */
export function computeOuterPacketLength(innerLength: number, senderMtu: number, outer: OuterIpVersion): number {
  return Math.min(ceil16(innerLength), senderMtu) + getTunnelOverhead(outer)
}

/** Every IPv4 host must accept packets of this size (RFC 791). */
export const minIpv4Mtu = 576

/** Below this MTU, the kernel removes IPv6 from the interface. */
export const minIpv6Mtu = 1280

/**
 * Returns the largest TCP segment that fits the path, including padding, when the tunnel's MTU is too large for the
 * path.
 */
export function computeSafeTcpSegmentSize(underlayMtu: number, outer: OuterIpVersion, inner: 4 | 6): number {
  return floor16(underlayMtu - getTunnelOverhead(outer)) - (inner === 4 ? 40 : 60)
}

/**
 * Returns the smallest path MTU that carries traffic in both directions between two ends with different MTUs. The end
 * with the larger MTU pads the packets that the smaller MTU allows.
 */
export function computePathMtuForUnequalEnds(smaller: number, larger: number, outer: OuterIpVersion): number {
  return computeOuterPacketLength(smaller, larger, outer)
}

export interface AutomaticMtuInput {
  /**
   * The MTU toward each peer's numeric endpoint, from its route or else the local device. Undefined if no route is
   * known.
   */
  readonly endpoints: readonly (number | undefined)[]
  /** The MTU of the default route's device. */
  readonly defaultRoute: number | undefined
}

/**
 * Returns the MTU that wg-quick sets when the file has none: an endpoint's MTU minus 80. The 2021 tools use the largest
 * endpoint MTU, and versions since 1.0.20260223 use the smallest.
 */
export function computeAutomaticMtu(input: AutomaticMtuInput, usesSmallest: boolean): number {
  const knownMtus = input.endpoints.filter(mtu => mtu !== undefined)
  const pick = (a: number, b: number) => (usesSmallest ? Math.min(a, b) : Math.max(a, b))
  const underlayMtu = knownMtus.length > 0 ? knownMtus.reduce(pick) : (input.defaultRoute ?? 1500)
  return underlayMtu - 80
}

/** wg-quick uses the MTU of the loopback device for an endpoint on the same machine. */
export const loopbackDeviceMtu = 65536
