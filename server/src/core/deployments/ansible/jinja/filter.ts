/** What a filter of templates is, and what it is worked out with. */
import { type CallArguments, isIndeterminate, type JinjaValue, maxStringLength, unknownValue } from './value.ts'

/** What an expression is worked out with. */
export interface EvaluationContext {
  /** A variable by its name, filled in; what nobody sets is undefined. */
  readonly lookup: (name: string) => JinjaValue
  /** Steps that are left for everything of one host. */
  readonly budget: EvaluationBudget
}

export interface EvaluationBudget {
  steps: number
  /** How many are being worked out inside of each other. */
  depth: number
}

export type JinjaFilter = (value: JinjaValue, args: CallArguments, context: EvaluationContext) => JinjaValue

/** An argument by its position or its name. */
export const getArgument = (
  { positional, named }: CallArguments,
  index: number,
  name: string,
): JinjaValue | undefined => positional[index] ?? named.get(name)

/** A filter of values that are known. */
export const defineFilter =
  (filter: JinjaFilter): JinjaFilter =>
  (value, args, context) =>
    isIndeterminate(value) ? unknownValue : filter(value, args, context)

/** A large value costs steps by its size, as working with it takes that long; a text that is too long is unknown. */
export function chargeForSize(value: JinjaValue, budget: EvaluationBudget): JinjaValue {
  if (value.kind === 'list' || value.kind === 'dictionary') budget.steps -= value.size >> 6
  if (value.kind !== 'text') return value
  budget.steps -= (value.text.length >> 6) + ((value.parts?.length ?? 0) >> 3)
  return value.text.length > maxStringLength ? unknownValue : value
}
