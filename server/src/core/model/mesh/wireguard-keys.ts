/**
 * The information about WireGuard keys that rules may access: public keys, whether preshared keys are equal, and an
 * abbreviated form for display.
 */

import { memoize } from '../../cache/memoize.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import * as keys from '../../syntax/wireguard/keys.ts'
import type { ParsedWireGuard, WireGuardHook } from '../../syntax/wireguard/syntax-tree.ts'
import { isWgToolsAtLeast } from '../../validation/wireguard/wg-setconf.ts'
import type { MeshInterface, MeshPeer } from './mesh.ts'

/** Returns the base64 public key derived from a file's PrivateKey, or undefined if that is absent or unknown. */
export function findFilePublicKey(parsed: ParsedWireGuard): string | undefined {
  return keys.findPublicKey(parsed)
}

/**
 * Checks whether two sections have the same PresharedKey, where an absent key counts as a value. Returns undefined if
 * that is unknown.
 */
export function doPresharedKeysMatch(a: MeshPeer, b: MeshPeer): boolean | undefined {
  if ([a, b].some(mayGetKeyFromHook)) return [a, b].some(findKeyHook) && [a, b].some(hasNoKeyAtAll) ? false : undefined

  const areEqual = keys.haveSamePresharedKey(a.section, b.section)
  if (areEqual !== undefined || [a, b].some(({ iface }) => iface.file.linesMayBeElsewhere)) return areEqual

  // Whatever a stand-in is replaced with, it differs from no key at all.
  const isOneSided = [a, b].some(findPresharedKeySpan) && [a, b].some(lacksPresharedKey)
  return isOneSided ? false : undefined
}

/** A hook that names only other peers says nothing about this one. */
function mayGetKeyFromHook(peer: MeshPeer): boolean {
  const { peers } = peer.iface
  return listKeyHooks(peer.iface).some(
    ({ fullCommand }) => isNamedIn(fullCommand, peer) || !peers.some(other => isNamedIn(fullCommand, other)),
  )
}

const listKeyHooks = ({ file }: MeshInterface): readonly WireGuardHook[] =>
  file.interface.hooks.filter(({ fullCommand }) => /\bpreshared-key\b/.test(fullCommand))

const isNamedIn = (command: string, { section: { publicKey } }: MeshPeer): boolean =>
  publicKey.kind === 'known' && command.includes(publicKey.value)

/** Finds a hook that is certain to give a peer a key: `PostUp = wg set %i peer KEY preshared-key FILE`. */
function findKeyHook(peer: MeshPeer): WireGuardHook | undefined {
  const { peers } = peer.iface

  // One command may be about several peers, and `/dev/null` removes the key.
  const setsKey = (clause: string): boolean =>
    /\bpreshared-key (?!\/dev\/null)/.test(clause) && (isNamedIn(clause, peer) || namesPlaceholder(clause))
  const namesPlaceholder = (clause: string): boolean => {
    const [only, other] = peers.filter(({ section }) => {
      const text = section.publicKeySpan && getSpanText(section.publicKeySpan).trim()
      return text && clause.startsWith(`${text} `)
    })
    return only === peer && !other
  }
  return listKeyHooks(peer.iface).find(
    ({ key, fullCommand }) => key === 'PostUp' && fullCommand.split(/\bpeer |[;&|]/).some(setsKey),
  )
}

/** Checks that neither the section, nor a hook, nor a script that a hook runs may give the peer a preshared key. */
const hasNoKeyAtAll = (peer: MeshPeer): boolean =>
  lacksPresharedKey(peer) &&
  !mayGetKeyFromHook(peer) &&
  !peer.iface.file.linesMayBeElsewhere &&
  !peer.iface.file.interface.hooks.some(({ fullCommand }) =>
    /\b(?:set|add|sync)conf\b|\.sh\b|\bsource\b|\beval\b/.test(fullCommand),
  )

/**
 * Checks whether a hook sets a preshared key for peers that it does not name, as a loop does, while no other end has
 * one. Some tunnel of the interface then fails, but it is unknown which.
 */
export const hasUnansweredKeyHook = memoize(
  (iface: MeshInterface): boolean =>
    listKeyHooks(iface).some(
      ({ key, fullCommand }) => key === 'PostUp' && !/allowed-ips|\/dev\/null/.test(fullCommand),
    ) &&
    !iface.peers.some(findKeyHook) &&
    iface.peers.every(({ reverse }) => reverse && hasNoKeyAtAll(reverse)),
)

const lacksPresharedKey = ({ section: { presharedKey, settings } }: MeshPeer): boolean =>
  presharedKey.kind === 'known'
    ? presharedKey.value.isZero
    : presharedKey.kind === 'absent' && !settings.some(({ key }) => key === 'PresharedKey')

/** Finds the preshared key of a section, or what stands in for it. */
export function findPresharedKeySpan(peer: MeshPeer): Span | undefined {
  const { presharedKey, settings } = peer.section
  if (lacksPresharedKey(peer)) return findKeyHook(peer)?.setting.keySpan
  if (presharedKey.kind === 'known') return presharedKey.value.span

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
