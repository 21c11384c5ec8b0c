/**
 * Adapts the fixes of a violation to the format of the WireGuard files that they edit. Rules write edits in the syntax
 * of wg-quick, which this translates for systemd-networkd and netplan.
 */

import type { Fix, Violation } from '../../rules/rule.ts'
import { detectNetworkTool } from '../../syntax/network-config/detection.ts'
import { translateWireGuardEdit } from '../../syntax/network-config/translate-edit.ts'

export function translateFixes(violation: Violation): Violation {
  const { fixes } = violation
  return fixes ? { ...violation, fixes: context => fixes(context).flatMap(translateFix) } : violation
}

/** Drops a fix that has no equivalent. */
function translateFix(fix: Fix): readonly Fix[] {
  if (!fix.edits.some(({ span }) => detectNetworkTool(span.file))) return [fix]
  const edits = fix.edits.map(translateWireGuardEdit)
  return edits.includes(undefined) ? [] : [{ ...fix, edits: edits.flatMap(group => group!) }]
}
