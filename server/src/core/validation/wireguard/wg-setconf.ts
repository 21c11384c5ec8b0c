/**
 * Predicts the result of `wg-quick strip FILE | wg setconf` for a version of wireguard-tools, from the errors that the
 * parser recorded.
 */
import type { ParsedWireGuard, WireGuardError, WireGuardWarning } from '../../syntax/wireguard/syntax-tree.ts'

/** The version of wireguard-tools that is assumed if none is specified. Debian 12 and OpenWrt 24.10 ship it. */
export const defaultWgToolsVersion = '1.0.20210914'

export interface WgSetconfResult {
  readonly accepted: boolean
  /** All errors, in the order in which the tools would find them if they did not stop at the first. */
  readonly errors: readonly WireGuardError[]
  readonly warnings: readonly WireGuardWarning[]
}

/** Validates a file for a wireguard-tools version such as `1.0.20210914`. Undefined means `defaultWgToolsVersion`. */
export function validateWgSetconf(parsed: ParsedWireGuard, toolsVersion: string | undefined): WgSetconfResult {
  const errors = parsed.errors.filter(
    ({ acceptedFrom }) => acceptedFrom === undefined || !isWgToolsAtLeast(toolsVersion, acceptedFrom),
  )
  const accepted = errors.length === 0 && parsed.amneziaKeys.length === 0
  return { accepted, errors, warnings: parsed.warnings }
}

/**
 * Checks for a minimum version of wireguard-tools. Versions are `1.0.` plus a date, and are compared number by number.
 * An unknown version counts as `defaultWgToolsVersion`.
 */
export function isWgToolsAtLeast(toolsVersion: string | undefined, minVersion: string): boolean {
  const actualParts = (toolsVersion ?? defaultWgToolsVersion).replace(/^v/, '').split('.')
  for (const [index, part] of minVersion.split('.').entries()) {
    const difference = Number.parseInt(actualParts[index] ?? '0', 10) - Number(part)
    if (difference !== 0) return difference > 0
  }
  return true
}
