/**
 * Types for the values that Cassandra loads from cassandra.yaml, and for load errors. The errors are plain data, and
 * the rules turn them into messages.
 */
import type { Quantity, QuantityError } from '../../../catalog/quantity.ts'
import type { Span } from '../../../source/span.ts'
import type { YamlNode } from '../../../syntax/yaml/yaml-tree.ts'

/** The value of a template placeholder. It satisfies every type and range. */
export const unknownLoadedValue = { kind: 'unknown' } as const
export type UnknownLoadedValue = typeof unknownLoadedValue

export interface LoadedSettingField {
  readonly value: LoadedSettingValue
  /** The key as written in the file. Omitted for defaults. */
  readonly key?: string
  readonly keySpan?: Span
  readonly node?: YamlNode
  /** The span of the value, or of the key if there is no value. */
  readonly span?: Span
}

export interface LoadedYamlBean {
  readonly kind: 'bean'
  readonly className: string
  readonly fields: ReadonlyMap<string, LoadedSettingField>
}

export interface LoadedYamlMap {
  readonly kind: 'map'
  readonly entries: ReadonlyMap<string, LoadedSettingValue>
}

export interface LoadedYamlDate {
  readonly kind: 'date'
  readonly text: string
}

export interface LoadedQuantity extends Omit<Quantity, 'kind'> {
  readonly kind: 'quantity'
}

export type LoadedSettingValue =
  | null
  | boolean
  | number
  | string
  | LoadedQuantity
  | LoadedYamlBean
  | LoadedYamlMap
  | LoadedYamlDate
  | readonly LoadedSettingValue[]
  | UnknownLoadedValue

export function toLoadedQuantity({ quantity, unit, amount }: Quantity): LoadedQuantity {
  return { kind: 'quantity', quantity, unit, amount }
}

export function isLoadedQuantity(value: LoadedSettingValue | undefined): value is LoadedQuantity {
  return typeof value === 'object' && value !== null && 'kind' in value && value.kind === 'quantity'
}
export function isLoadedYamlBean(value: LoadedSettingValue | undefined): value is LoadedYamlBean {
  return typeof value === 'object' && value !== null && 'kind' in value && value.kind === 'bean'
}
export function isLoadedYamlMap(value: LoadedSettingValue | undefined): value is LoadedYamlMap {
  return typeof value === 'object' && value !== null && 'kind' in value && value.kind === 'map'
}
export function isLoadedYamlDate(value: LoadedSettingValue | undefined): value is LoadedYamlDate {
  return typeof value === 'object' && value !== null && 'kind' in value && value.kind === 'date'
}

export type SettingLoadErrorKind =
  /** This version series has no such key. */
  | 'unknown-key'
  /** A required value is missing. */
  | 'null-value'
  /** The value has the wrong type. */
  | 'wrong-type'
  /** The value is not a constant of the enum. */
  | 'wrong-word'
  /** The value is not a quantity of the expected kind, has a unit that is too small, or is too large. */
  | 'wrong-unit'
  /** A number is outside the range of its Java type. */
  | 'too-large'
  /** The key is an old name whose value this version can never convert. */
  | 'never-converted'
  /** Both the old and the new name of a setting are present. */
  | 'old-and-new-name'

export interface SettingLoadError {
  readonly kind: SettingLoadErrorKind
  /** The dotted key path, as written in the file. */
  readonly path: string
  /** The Java class that holds the key (`Config` at the top level). */
  readonly owner: string
  /** The span to report. */
  readonly span: Span
  readonly keySpan: Span
  /** The value as written, if it is a scalar. */
  readonly text?: string
  /** The expected Java type. */
  readonly type?: string
  readonly typeArguments?: readonly (string | null)[]
  readonly quantityProblem?: QuantityError
  /** The new name, if both names of a setting are present. */
  readonly newKey?: { readonly name: string; readonly span: Span }
  readonly node?: YamlNode
}
