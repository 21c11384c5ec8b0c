/** What a filter of templates is, and what it is worked out with. */
import { type Given, isOpen, longestText, unknownValue, type Value } from './value.ts'

/** What an expression is worked out with. */
export interface Evaluation {
  /** A variable by its name, filled in; what nobody sets is undefined. */
  readonly lookup: (name: string) => Value
  /** Steps that are left for everything of one host. */
  readonly budget: Budget
}

export interface Budget {
  steps: number
  /** How many are being worked out inside of each other. */
  depth: number
}

export type Filter = (value: Value, given: Given, evaluation: Evaluation) => Value

/** An argument by its position or its name. */
export const argument = ({ positional, named }: Given, at: number, name: string): Value | undefined =>
  positional[at] ?? named.get(name)

/** A filter of values that are known. */
export const known =
  (filter: Filter): Filter =>
  (value, given, evaluation) =>
    isOpen(value) ? unknownValue : filter(value, given, evaluation)

/** A large value costs steps by its size, as working with it takes that long; a text that is too long is unknown. */
export function paidFor(value: Value, budget: Budget): Value {
  if (value.kind === 'list' || value.kind === 'dictionary') budget.steps -= value.size >> 6
  if (value.kind !== 'text') return value
  budget.steps -= (value.text.length >> 6) + ((value.parts?.length ?? 0) >> 3)
  return value.text.length > longestText ? unknownValue : value
}
