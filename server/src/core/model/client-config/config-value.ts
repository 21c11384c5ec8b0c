/** The values of a resolved driver configuration, and the environment that their variables come from. */
import type { ApplicationContainer, LaunchValue } from '../../deployments/applications/application-container.ts'
import type { Unknown } from '../../source/fact.ts'
import { unknown } from '../../source/fact.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'

export interface ConfigString {
  readonly kind: 'string'
  readonly text: string
  /** Undefined for a default. */
  readonly span: Span | undefined
  /** See `KnownSetting`. */
  readonly unlessVariable?: string | undefined
}

export interface ConfigList {
  readonly kind: 'list'
  readonly items: readonly ConfigValue[]
  readonly span: Span
}

export interface ConfigObject {
  readonly kind: 'object'
  readonly fields: ReadonlyMap<string, ConfigValue>
}

export type ConfigValue = ConfigString | ConfigList | ConfigObject | { readonly kind: 'null' } | ConfigUnknown

export interface ConfigUnknown extends Unknown {
  /** No environment can give it a value. */
  readonly isBroken?: true
}

export const brokenValue = (reason: string, span: Span): ConfigUnknown => ({ ...unknown(reason, span), isBroken: true })

export const emptyConfigObject: ConfigObject = { kind: 'object', fields: new Map() }

/** Returns the value at a path. Below an unknown value, every value is unknown. */
export function getConfigValue(root: ConfigValue | undefined, path: readonly string[]): ConfigValue | undefined {
  let value = root
  for (const key of path) {
    if (value?.kind === 'unknown') break
    value = value?.kind === 'object' ? value.fields.get(key) : undefined
  }
  return value
}

/** Merges objects recursively. Any other value hides the fallback. `onMerge` is called for each pair of objects. */
export function withFallback(value: ConfigValue, fallback: ConfigValue | undefined, onMerge?: () => void): ConfigValue {
  if (value.kind !== 'object' || fallback?.kind !== 'object' || value === fallback) return value
  const fields = new Map(value.fields)
  for (const [key, other] of fallback.fields) {
    onMerge?.()
    const own = fields.get(key)
    fields.set(key, own ? withFallback(own, other, onMerge) : other)
  }
  return { kind: 'object', fields }
}

/** Records that a variable may replace a value. */
export function markOverridable(value: ConfigValue, variable: string): ConfigValue {
  if (value.kind === 'list') return { ...value, items: value.items.map(item => markOverridable(item, variable)) }
  return value.kind === 'string' ? { ...value, unlessVariable: value.unlessVariable ?? variable } : value
}

/** Returns a part of a string. It has its own span if the string is written without escapes or variables. */
export function sliceConfigString(value: ConfigString, start: number, end: number): ConfigString {
  const { text, span } = value
  const isVerbatim = span !== undefined && getSpanText(span) === text
  const partSpan = isVerbatim ? createSpan(span.file, span.start + start, span.start + end) : span
  return { ...value, text: text.slice(start, end), span: partSpan }
}

export function readLaunchValue({ name, text, span }: LaunchValue): ConfigString | Unknown {
  return containsPlaceholder(text)
    ? unknown(`the files do not show the value of \`${name}\``, span)
    : { kind: 'string', text, span }
}

/** Checks whether a variable that the files do not set is certain to be unset. */
export const isEnvironmentComplete = (container: ApplicationContainer | undefined): boolean =>
  container !== undefined && container.unreadSource === undefined && !container.isFromValues
