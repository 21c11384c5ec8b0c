/**
 * Startup validation errors as plain data: the settings, the violated bound, and any conflicting setting. The rules
 * write the messages, and startup-messages.ts describes the expected values.
 */
import { isDeploymentDefault } from '../../../source/rendered-file.ts'
import type { Span } from '../../../source/span.ts'
import type { SettingRange } from './setting-range.ts'
import {
  getStartupSettingName,
  getStartupSettingSpan,
  isSettingSetInFile,
  type StartupConfig,
} from './startup-config.ts'

export type StartupErrorKind =
  /** A number is outside its valid range. */
  | 'out-of-range'
  /** A required setting is missing. */
  | 'missing'
  /** The settings are incompatible with each other. */
  | 'conflict'
  /** The version does not bundle the class. */
  | 'unknown-class'
  /** A string is not valid for the setting. */
  | 'bad-value'
  /** An address is neither an IP address nor a possible host name. */
  | 'bad-address'
  /** A token belongs to another partitioner or is not a token at all. */
  | 'bad-token'

/** The values that Cassandra would accept instead of the rejected one. */
export type ExpectedSettingValue =
  | { readonly kind: 'range'; readonly range: SettingRange }
  /** One of a long list of names. */
  | { readonly kind: 'names'; readonly names: readonly string[] }
  /** One of a few keywords. */
  | { readonly kind: 'words'; readonly words: readonly string[] }
  | { readonly kind: 'token-of'; readonly partitioner: string }
  | { readonly kind: 'form'; readonly format: ExpectedSettingFormat }

export type ExpectedSettingFormat =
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
  /** A stable identifier of the check, such as `phi_convict_threshold` or `periodic-without-period`. */
  readonly check: string
  /** The display names of the settings involved. The first is the one to change. */
  readonly settings: readonly string[]
  /** The span to report. */
  readonly span: Span
  readonly otherSettings?: readonly { readonly name: string; readonly at: Span }[]
  /** The value in the file. */
  readonly actual?: string
  readonly expected?: ExpectedSettingValue
  /** The value of the other setting in a conflict, from the file or the default. */
  readonly conflictingValue?: string
  /** The nearest valid value. */
  readonly nearest?: string
  /**
   * The check runs later in startup than the results recorded from Cassandra's jars cover. It was verified by starting
   * real nodes.
   */
  readonly isLateCheck?: true
}

/** Creates an error for one setting, at the span of that setting. */
export function createStartupError(
  config: StartupConfig,
  name: string,
  details: Pick<StartupError, 'kind' | 'check'> & Partial<StartupError>,
): StartupError {
  return { settings: [name], span: getStartupSettingSpan(config, name), ...details }
}

/**
 * Creates an error for conflicting settings, of which at least one is set. The error is reported at the first one that
 * is set.
 */
export function createSettingConflictError(
  config: StartupConfig,
  check: string,
  names: readonly string[],
  details: Partial<StartupError> = {},
): StartupError {
  const setNames = names.filter(name => isSettingSetInFile(config, name))
  // A conflict with the default of an image is reported at the setting that the user wrote.
  const rank = (name: string) => Number(isDeploymentDefault(getStartupSettingSpan(config, name)))
  const [first, ...rest] = setNames.length > 0 ? setNames.sort((a, b) => rank(a) - rank(b)) : names
  return {
    kind: 'conflict',
    check,
    settings: names.map(name => getStartupSettingName(config, name)),
    span: getStartupSettingSpan(config, first!, ...names),
    ...(rest.length > 0 && setNames.length > 0
      ? {
          otherSettings: rest.map(name => ({
            name: getStartupSettingName(config, name),
            at: getStartupSettingSpan(config, name),
          })),
        }
      : {}),
    ...details,
  }
}
