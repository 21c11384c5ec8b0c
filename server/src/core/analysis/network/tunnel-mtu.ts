/**
 * Packet sizes of a WireGuard tunnel. Every packet inside gets 32 bytes of WireGuard, 8 of UDP and an IP header of 20
 * (IPv4) or 40 (IPv6) bytes; before that it is padded to 16 bytes, but not beyond the sender's MTU.
 */

export type OuterIpVersion = 4 | 6

/** Bytes around the padded packet. */
export function getTunnelOverhead(outer: OuterIpVersion): number {
  return outer === 4 ? 60 : 80
}

/** The largest tunnel MTU that needs no outer fragments. */
export function computeMaxTunnelMtu(underlayMtu: number, outer: OuterIpVersion): number {
  return underlayMtu - getTunnelOverhead(outer)
}

const ceil16 = (length: number) => Math.ceil(length / 16) * 16
const floor16 = (length: number) => Math.floor(length / 16) * 16

/** Length of the outer IP packet for an inner one, from a sender with this tunnel MTU. */
export function computeOuterPacketLength(innerLength: number, senderMtu: number, outer: OuterIpVersion): number {
  return Math.min(ceil16(innerLength), senderMtu) + getTunnelOverhead(outer)
}

/** IPv6 needs this much; below it the kernel removes IPv6 from the interface. */
export const minIpv6Mtu = 1280

/** The largest TCP segment that fits the path although the tunnel's MTU is too large for it: padding counts. */
export function computeSafeSegmentSize(underlayMtu: number, outer: OuterIpVersion, inner: 4 | 6): number {
  return floor16(underlayMtu - getTunnelOverhead(outer)) - (inner === 4 ? 40 : 60)
}

/**
 * The path from which packets of two ends with different MTUs get through both ways: the larger end pads what the
 * smaller one allows.
 */
export function computePathMtuForUnequalEnds(smaller: number, larger: number, outer: OuterIpVersion): number {
  return computeOuterPacketLength(smaller, larger, outer)
}

export interface AutomaticMtuInput {
  /**
   * MTU towards each peer's numeric endpoint: of its route, else of the local device; undefined when no route is known.
   */
  readonly endpoints: readonly (number | undefined)[]
  /** MTU of the default route's device. */
  readonly defaultRoute: number | undefined
}

/**
 * What wg-quick sets when there is no MTU: the largest towards an endpoint with the tools of 2021, the smallest since
 * 1.0.20260223, minus 80.
 */
export function computeAutomaticMtu(input: AutomaticMtuInput, usesSmallest: boolean): number {
  const knownMtus = input.endpoints.filter(mtu => mtu !== undefined)
  const pick = (a: number, b: number) => (usesSmallest ? Math.min(a, b) : Math.max(a, b))
  const underlayMtu = knownMtus.length > 0 ? knownMtus.reduce(pick) : (input.defaultRoute ?? 1500)
  return underlayMtu - 80
}

/** wg-quick takes the loopback device for an endpoint that is the machine itself. */
export const loopbackDeviceMtu = 65536
