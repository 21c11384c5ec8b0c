/** What a finding of the files means for a node that runs already, and will be started again with them. */
import type { Effect } from './rule.ts'

/** Settings that are read, and with which a node does not come up: one that runs is refused its next start. */
export function getEffectOnRunningNode(finding: { readonly rule: string; readonly effect: Effect }): Effect {
  return finding.effect === 'never-works' && finding.rule.startsWith('settings/') ? 'refuses' : finding.effect
}
