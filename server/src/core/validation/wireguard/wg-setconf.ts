/** The verdict of `wg-quick strip FILE | wg setconf` for given tools, from what the parser noted. */
import type { ParsedWireGuard, WireGuardError, WireGuardWarning } from '../../syntax/wireguard/file.ts'

/** What is assumed when nobody says: Debian 12 and OpenWrt 24.10 ship it. */
export const defaultWgToolsVersion = '1.0.20210914'

export interface WgSetconfResult {
  readonly accepted: boolean
  /** In the order in which the tools would meet them, had they not stopped at the first. */
  readonly errors: readonly WireGuardError[]
  readonly warnings: readonly WireGuardWarning[]
}

/** `tools` is a version as wireguard-tools names its releases; undefined means the old ones. */
export function validateWgSetconf(parsed: ParsedWireGuard, toolsVersion: string | undefined): WgSetconfResult {
  const errors = parsed.errors.filter(
    ({ acceptedFrom }) => acceptedFrom === undefined || !isWgToolsAtLeast(toolsVersion, acceptedFrom),
  )
  const accepted = errors.length === 0 && parsed.amneziaKeys.length === 0
  return { accepted, errors, warnings: parsed.warnings }
}

/** Versions are `1.0.` and a date, so their numbers are compared in turn; unknown tools are the old ones. */
export function isWgToolsAtLeast(toolsVersion: string | undefined, minVersion: string): boolean {
  const actualParts = (toolsVersion ?? defaultWgToolsVersion).replace(/^v/, '').split('.')
  for (const [index, part] of minVersion.split('.').entries()) {
    const difference = Number.parseInt(actualParts[index] ?? '0', 10) - Number(part)
    if (difference !== 0) return difference > 0
  }
  return true
}
