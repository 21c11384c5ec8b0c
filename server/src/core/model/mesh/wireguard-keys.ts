/**
 * The information about WireGuard keys that rules may access: public keys, whether preshared keys are equal, and an
 * abbreviated form for display.
 */

import type { Span } from '../../source/span.ts'
import * as keys from '../../syntax/wireguard/keys.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import { isWgToolsAtLeast } from '../../validation/wireguard/wg-setconf.ts'
import type { MeshPeer } from './mesh.ts'

/** Returns the base64 public key derived from a file's PrivateKey, or undefined if that is absent or unknown. */
export function findFilePublicKey(parsed: ParsedWireGuard): string | undefined {
  return keys.findPublicKey(parsed)
}

/**
 * Checks whether two sections have the same PresharedKey, where an absent key counts as a value. Returns undefined if
 * that is unknown.
 */
export function doPresharedKeysMatch(a: MeshPeer, b: MeshPeer): boolean | undefined {
  if ([a, b].some(mayGetKeyFromHook)) return undefined

  const areEqual = keys.haveSamePresharedKey(a.section, b.section)
  if (areEqual !== undefined || [a, b].some(({ iface }) => iface.file.linesMayBeElsewhere)) return areEqual

  // Whatever a stand-in is replaced with, it differs from no key at all.
  const isOneSided = [a, b].some(findPresharedKeySpan) && [a, b].some(lacksPresharedKey)
  return isOneSided ? false : undefined
}

/** A hook that names only other peers says nothing about this one. */
function mayGetKeyFromHook(peer: MeshPeer): boolean {
  const { peers, file } = peer.iface
  return file.interface.hooks.some(({ fullCommand }) => {
    if (!/\bpreshared-key\b/.test(fullCommand)) return false

    const isNamed = ({ section: { publicKey } }: MeshPeer): boolean =>
      publicKey.kind === 'known' && fullCommand.includes(publicKey.value)
    return isNamed(peer) || !peers.some(isNamed)
  })
}

const lacksPresharedKey = ({ section: { presharedKey, settings } }: MeshPeer): boolean =>
  presharedKey.kind === 'known'
    ? presharedKey.value.isZero
    : presharedKey.kind === 'absent' && !settings.some(({ key }) => key === 'PresharedKey')

/** Finds the preshared key of a section, or what stands in for it. */
export function findPresharedKeySpan({ section: { presharedKey, settings } }: MeshPeer): Span | undefined {
  if (presharedKey.kind === 'known') return presharedKey.value.isZero ? undefined : presharedKey.value.span

  const setting = settings.findLast(({ key }) => key === 'PresharedKey')
  if (setting) return setting.placeholder ? setting.valueSpan : undefined

  // systemd-networkd and netplan can read it from a file on the host.
  return presharedKey.kind === 'unknown' ? presharedKey.span : undefined
}

/** Abbreviates a public key for display, such as `dJz6fPSJ…`. */
export function formatPublicKey(publicKey: string): string {
  return keys.abbreviatePublicKey(publicKey)
}

/**
 * Checks whether wireguard-tools has at least the given version. If no version is configured, the 2021 tools are
 * assumed.
 */
export function hasWgToolsVersion(toolsVersion: string | undefined, minVersion: string): boolean {
  return isWgToolsAtLeast(toolsVersion, minVersion)
}
