/** The rule behind the id that a finding or a suppression names. */
import { allRules } from '../rules/all-rules.ts'
import type { AnyRule } from '../rules/rule.ts'

export const ruleById: ReadonlyMap<string, AnyRule> = new Map(allRules.map(rule => [rule.id, rule]))
