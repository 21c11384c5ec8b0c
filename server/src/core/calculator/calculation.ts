/**
 * What a calculation on typed-in numbers is: named inputs with their forms, bare answers for programs, and the same in
 * steps for people. The arithmetic itself is the analysis room's; defaults are those of the stated release.
 */

import * as z from 'zod/mini'
import { consistencyLevels } from '../analysis/requests/consistency-level.ts'
import { lazy } from '../cache/memo.ts'
import { allVersionSeries, latestStableSeries, type VersionSeries } from '../catalog/releases/release-lines.ts'
import { knownValue } from '../source/fact.ts'
import { getDefaultSetting } from '../validation/cassandra-yaml/setting/as-started.ts'

/** A bare answer: null where there is none, or no limit. */
export type CalculationValue = number | string | boolean | null | { readonly [name: string]: CalculationValue }

/** One line for people: what it is, and the amount with its relation, its limit and its reason. */
export interface CalculationStep {
  readonly label: string
  readonly text: string
}

export interface CalculationResult {
  readonly values: { readonly [name: string]: CalculationValue }
  readonly steps: readonly CalculationStep[]
  /** What was not typed in and taken from the release. */
  readonly assumptions: readonly string[]
}

export interface Calculation {
  /** The inputs by name; what belongs to another calculation is passed over. */
  readonly getInputSchema: () => z.ZodMiniObject
  readonly run: (inputs: unknown) => CalculationResult
}

/** Ties a calculation to the form of its inputs, which is made when it is needed: most runs calculate nothing. */
export function defineCalculation<Shape extends z.core.$ZodLooseShape>(
  createShape: () => Shape,
  run: (inputs: z.output<z.ZodMiniObject<Shape, z.core.$strip>>) => CalculationResult,
): Calculation {
  return {
    getInputSchema: lazy(() => z.object(createShape()) as unknown as z.ZodMiniObject),
    run: inputs => run(inputs as never),
  }
}

export const nonNegativeNumber = z.number('a number').check(z.minimum(0, 'a number from 0 on'))
export const positiveNumber = z.number('a number').check(z.positive('a number above 0'))
export const nonNegativeInteger = z
  .number('a whole number')
  .check(z.int('a whole number'), z.minimum(0, 'a number from 0 on'))
export const positiveInteger = nonNegativeInteger.check(z.positive('a number above 0'))
export const fractionInput = nonNegativeNumber.check(z.maximum(1, 'a share from 0 to 1'))
export const booleanInput = z.boolean('true or false')
export const nameInput = z.string('a name')
export const countByDatacenter = z.record(z.string(), nonNegativeInteger, 'datacenters, each with a number')
export const versionInput = z._default(
  z.enum(allVersionSeries as unknown as [VersionSeries, ...VersionSeries[]], `one of ${allVersionSeries.join(', ')}`),
  latestStableSeries,
)
export const consistencyLevelInput = z.enum(consistencyLevels, `one of ${consistencyLevels.join(', ')}`)

/** Settings that may be typed in, in the units of their names. */
export const createSettingsInput = () =>
  z._default(
    z.strictObject({
      hintThrottleKiB: z.optional(nonNegativeNumber),
      hintThreads: z.optional(positiveInteger),
      hintWindowS: z.optional(nonNegativeNumber),
      hintsPerHostBytes: z.optional(nonNegativeNumber),
      hintsEnabled: z.optional(booleanInput),
      phi: z.optional(positiveNumber),
      compactionMiBps: z.optional(nonNegativeNumber),
      streamOutBps: z.optional(nonNegativeNumber),
      interDcBps: z.optional(nonNegativeNumber),
      entireBps: z.optional(nonNegativeNumber),
      entireInterDcBps: z.optional(nonNegativeNumber),
      writeTimeoutMs: z.optional(nonNegativeNumber),
    }),
    {},
  )

/** Settings as typed in, else as the release has them. */
export class SettingDefaults {
  readonly #line: VersionSeries
  readonly #taken: string[] = []

  constructor(series: VersionSeries) {
    this.#line = series
  }

  /** In milliseconds, bytes or bytes a second; 0 where the release has no such setting. `typed` in the same unit. */
  getNumber(override: number | undefined, name: string): number {
    if (override !== undefined) return override
    const value = knownValue(getDefaultSetting(this.#line, name))
    if (typeof value !== 'number') return 0
    this.#taken.push(name)
    return value
  }

  /** False where the release has no such setting. */
  getBoolean(name: string): boolean {
    return knownValue(getDefaultSetting(this.#line, name)) === true
  }

  /** What was not typed in, in words. */
  get assumptions(): readonly string[] {
    const usedDefaults = this.#taken
    return usedDefaults.length === 0 ? [] : [`the defaults of Cassandra ${this.#line}: ${usedDefaults.join(', ')}`]
  }
}
