/** Lookup table from the rule id in a finding or a suppression to the rule. */
import { allRules } from '../rules/all-rules.ts'
import type { AnyRule, RuleTrait } from '../rules/rule.ts'

export const ruleById: ReadonlyMap<string, AnyRule> = new Map(allRules.map(rule => [rule.id, rule]))

/** Lists the ids under which a user may know a rule. */
export const listRuleIds = (rule: string): readonly string[] => [rule, ruleById.get(rule)?.formerId ?? []].flat()

/** Lists the groups of those ids, the present one first. */
export const listRuleGroups = (rule: string): readonly string[] => listRuleIds(rule).map(id => id.split('/', 1)[0]!)

/** Checks whether the related locations of a rule's findings are places of them too. */
export const marksRelated = (rule: string): boolean => ruleById.get(rule)?.marksRelated !== undefined

export const hasTrait = (rule: string, trait: RuleTrait): boolean =>
  ruleById.get(rule)?.traits?.includes(trait) === true
