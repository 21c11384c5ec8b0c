/**
 * What the start-up validation says no to, as data: which settings, which bound, which other setting. Sentences are the
 * rules' matter; what would be taken is said by start-words.ts.
 */
import type { Span } from '../../../source/span.ts'
import type { Range } from './setting-range.ts'
import { isSet, nameOf, placeOf, type StartConfig } from './start-config.ts'

export type StartRefusalKind =
  /** A number beyond its bounds. */
  | 'out-of-range'
  /** Something that must be there is not. */
  | 'missing'
  /** Settings that cannot stand together. */
  | 'conflict'
  /** A class that the release does not bundle. */
  | 'unknown-class'
  /** A text that cannot be what it should be. */
  | 'bad-value'
  /** A token of another partitioner, or none at all. */
  | 'bad-token'

/** What would be taken in place of a value. */
export type WantedValue =
  | { readonly kind: 'range'; readonly range: Range }
  /** One of many names. */
  | { readonly kind: 'names'; readonly names: readonly string[] }
  /** One of a few words. */
  | { readonly kind: 'words'; readonly words: readonly string[] }
  | { readonly kind: 'token-of'; readonly partitioner: string }
  | { readonly kind: 'form'; readonly form: WantedForm }

export type WantedForm =
  | 'seed-list'
  | 'seed'
  | 'name-with-package'
  | 'back-pressure'
  | 'count-guardrail'
  | 'percentage-guardrail'
  | 'size-guardrail'
  | 'flush-writers'
  | 'version'
  | 'duration-from-seconds'

export interface StartRefusal {
  readonly kind: StartRefusalKind
  /** A stable word for the condition: `phi_convict_threshold`, `periodic-without-period` … */
  readonly check: string
  /** Settings concerned, by the names to show; the first one is the one to change. */
  readonly settings: readonly string[]
  readonly at: Span
  readonly others?: readonly { readonly name: string; readonly at: Span }[]
  /** As the file has it. */
  readonly found?: string
  readonly wanted?: WantedValue
  /** What the other setting of a conflict is, as the file or the default has it. */
  readonly against?: string
  /** The nearest value that is taken. */
  readonly nearest?: string
  /** A step of the start that the recorded answers of the jars end before; measured on started nodes. */
  readonly later?: true
}

/** A refusal of one setting, at its place. */
export function refusalOf(
  config: StartConfig,
  name: string,
  facts: Pick<StartRefusal, 'kind' | 'check'> & Partial<StartRefusal>,
): StartRefusal {
  return { settings: [name], at: placeOf(config, name), ...facts }
}

/** A conflict of settings of which at least one is set: put at the first one that is. */
export function conflict(
  config: StartConfig,
  check: string,
  names: readonly string[],
  more: Partial<StartRefusal> = {},
): StartRefusal {
  const set = names.filter(name => isSet(config, name))
  const [first, ...others] = set.length > 0 ? set : names
  return {
    kind: 'conflict',
    check,
    settings: names.map(name => nameOf(config, name)),
    at: placeOf(config, first!, ...names),
    ...(others.length > 0 && set.length > 0
      ? { others: others.map(name => ({ name: nameOf(config, name), at: placeOf(config, name) })) }
      : {}),
    ...more,
  }
}
