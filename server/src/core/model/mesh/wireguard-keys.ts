/**
 * The information about WireGuard keys that rules may access: public keys, whether preshared keys are equal, and an
 * abbreviated form for display.
 */

import * as keys from '../../syntax/wireguard/keys.ts'
import type { ParsedWireGuard, WireGuardPeer } from '../../syntax/wireguard/syntax-tree.ts'
import { isWgToolsAtLeast } from '../../validation/wireguard/wg-setconf.ts'

/** Returns the base64 public key derived from a file's PrivateKey, or undefined if that is absent or unknown. */
export function findFilePublicKey(parsed: ParsedWireGuard): string | undefined {
  return keys.findPublicKey(parsed)
}

/**
 * Checks whether two sections have the same PresharedKey, where an absent key counts as a value. Returns undefined if
 * that is unknown.
 */
export function doPresharedKeysMatch(a: WireGuardPeer, b: WireGuardPeer): boolean | undefined {
  return keys.haveSamePresharedKey(a, b)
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
