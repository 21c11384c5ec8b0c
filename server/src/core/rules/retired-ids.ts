/**
 * The ids of removed rules. An id is never reused, because existing suppressions and links still refer to the old rule.
 */

export const retiredRuleIds: ReadonlySet<string> = new Set<string>([])
