/**
 * What the start-up validation says no to, as data: which settings, which bound, which other setting. Sentences are the
 * rules' matter; what would be taken is said by start-words.ts.
 */
import type { Span } from '../../../source/span.ts'
import type { SettingRange } from './setting-range.ts'
import { getConfigKeyName, getConfigSpan, isSetInFile, type StartupConfig } from './start-config.ts'

export type StartupErrorKind =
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
export type ExpectedSettingValue =
  | { readonly kind: 'range'; readonly range: SettingRange }
  /** One of many names. */
  | { readonly kind: 'names'; readonly names: readonly string[] }
  /** One of a few words. */
  | { readonly kind: 'words'; readonly words: readonly string[] }
  | { readonly kind: 'token-of'; readonly partitioner: string }
  | { readonly kind: 'form'; readonly format: SettingFormat }

export type SettingFormat =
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

export interface StartupError {
  readonly kind: StartupErrorKind
  /** A stable word for the condition: `phi_convict_threshold`, `periodic-without-period` … */
  readonly check: string
  /** Settings concerned, by the names to show; the first one is the one to change. */
  readonly settings: readonly string[]
  readonly span: Span
  readonly otherSettings?: readonly { readonly name: string; readonly at: Span }[]
  /** As the file has it. */
  readonly actual?: string
  readonly expected?: ExpectedSettingValue
  /** What the other setting of a conflict is, as the file or the default has it. */
  readonly conflictingValue?: string
  /** The nearest value that is taken. */
  readonly nearest?: string
  /** A step of the start that the recorded answers of the jars end before; measured on started nodes. */
  readonly isLateCheck?: true
}

/** A refusal of one setting, at its place. */
export function createStartupError(
  config: StartupConfig,
  name: string,
  details: Pick<StartupError, 'kind' | 'check'> & Partial<StartupError>,
): StartupError {
  return { settings: [name], span: getConfigSpan(config, name), ...details }
}

/** A conflict of settings of which at least one is set: put at the first one that is. */
export function createConflictError(
  config: StartupConfig,
  check: string,
  names: readonly string[],
  details: Partial<StartupError> = {},
): StartupError {
  const setNames = names.filter(name => isSetInFile(config, name))
  const [first, ...rest] = setNames.length > 0 ? setNames : names
  return {
    kind: 'conflict',
    check,
    settings: names.map(name => getConfigKeyName(config, name)),
    span: getConfigSpan(config, first!, ...names),
    ...(rest.length > 0 && setNames.length > 0
      ? { otherSettings: rest.map(name => ({ name: getConfigKeyName(config, name), at: getConfigSpan(config, name) })) }
      : {}),
    ...details,
  }
}
