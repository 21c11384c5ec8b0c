/** What rules may know of keys: public halves, whether preshared keys are the same, and a short form to show. */
import type { ParsedWireGuard, WireGuardPeer } from '../../syntax/wireguard/file.ts'
import * as keys from '../../syntax/wireguard/key.ts'
import { isWgToolsAtLeast } from '../../validation/wireguard/wg-setconf.ts'

/** The public half of a file's PrivateKey in base64; undefined when it has none that is known. */
export function findFilePublicKey(parsed: ParsedWireGuard): string | undefined {
  return keys.findPublicKey(parsed)
}

/** Whether two blocks have the same PresharedKey (none counts as a value); undefined when that is not known. */
export function doPresharedKeysMatch(a: WireGuardPeer, b: WireGuardPeer): boolean | undefined {
  return keys.haveSamePresharedKey(a, b)
}

/** `dJz6fPSJ…` */
export function formatPublicKey(publicKey: string): string {
  return keys.abbreviateKey(publicKey)
}

/** Whether tools are at least of a version; undeclared tools are those of 2021. */
export function hasToolsVersion(toolsVersion: string | undefined, minVersion: string): boolean {
  return isWgToolsAtLeast(toolsVersion, minVersion)
}
