/**
 * Types and input schemas shared by the calculations of `foretell calculate`.
 *
 * A calculation takes named inputs from the user, and returns raw values for programs and explanatory steps for people.
 * The arithmetic is in the analysis module. Defaults are those of the given Cassandra version.
 */

import * as z from 'zod/mini'
import { consistencyLevels } from '../analysis/requests/consistency-level.ts'
import { lazy } from '../cache/memoize.ts'
import { allVersionSeries, latestStableSeries, type VersionSeries } from '../catalog/versions/version-series.ts'
import { knownValue } from '../source/fact.ts'
import { getDefaultSetting } from '../validation/cassandra-yaml/settings/effective-setting.ts'

/** A raw result value. Null means that there is no value or no limit. */
export type CalculationValue = number | string | boolean | null | { readonly [name: string]: CalculationValue }

/** One line of explanation for people: a label, and an amount with its precision, limiting factor and reason. */
export interface CalculationStep {
  readonly label: string
  readonly text: string
}

export interface CalculationResult {
  readonly values: { readonly [name: string]: CalculationValue }
  readonly steps: readonly CalculationStep[]
  /** Assumptions behind the result, such as the defaults used for omitted settings. */
  readonly assumptions: readonly string[]
}

export interface Calculation {
  /** Returns the schema of the named inputs. The schema ignores inputs that belong to another calculation. */
  readonly getInputSchema: () => z.ZodMiniObject
  readonly run: (inputs: unknown) => CalculationResult
}

/**
 * Defines a calculation from its input schema and its function. The schema is built lazily, because most runs of the
 * program calculate nothing.
 */
export function defineCalculation<Shape extends z.core.$ZodLooseShape>(
  createShape: () => Shape,
  run: (inputs: z.output<z.ZodMiniObject<Shape, z.core.$strip>>) => CalculationResult,
): Calculation {
  return {
    getInputSchema: lazy(() => z.object(createShape()) as unknown as z.ZodMiniObject),
    run: inputs => run(inputs as never),
  }
}

export const nonNegativeNumberSchema = z.number('a number').check(z.minimum(0, 'a number that is 0 or greater'))
export const positiveNumberSchema = z.number('a number').check(z.positive('a number greater than 0'))
export const nonNegativeIntegerSchema = z
  .number('an integer')
  .check(z.int('an integer'), z.minimum(0, 'a number that is 0 or greater'))
export const positiveIntegerSchema = nonNegativeIntegerSchema.check(z.positive('a number greater than 0'))
export const fractionInputSchema = nonNegativeNumberSchema.check(z.maximum(1, 'a fraction from 0 to 1'))
export const booleanInputSchema = z.boolean('true or false')
export const nameInputSchema = z.string('a name')
export const countByDatacenterSchema = z.record(
  z.string(),
  nonNegativeIntegerSchema,
  'an object with a number for each datacenter, such as {"dc1": 3}',
)
export const versionInputSchema = z._default(
  z.enum(allVersionSeries as unknown as [VersionSeries, ...VersionSeries[]], `one of ${allVersionSeries.join(', ')}`),
  latestStableSeries,
)
export const consistencyLevelInputSchema = z.enum(consistencyLevels, `one of ${consistencyLevels.join(', ')}`)

/** Creates the schema of the Cassandra settings that the user may override. Each key includes its unit. */
export const createSettingOverridesSchema = () =>
  z._default(
    z.strictObject(
      {
        hintThrottleKiB: z.optional(nonNegativeNumberSchema),
        hintThreads: z.optional(positiveIntegerSchema),
        hintWindowS: z.optional(nonNegativeNumberSchema),
        hintsPerHostBytes: z.optional(nonNegativeNumberSchema),
        hintsEnabled: z.optional(booleanInputSchema),
        phi: z.optional(positiveNumberSchema),
        compactionMiBps: z.optional(nonNegativeNumberSchema),
        streamOutBps: z.optional(nonNegativeNumberSchema),
        interDcBps: z.optional(nonNegativeNumberSchema),
        entireBps: z.optional(nonNegativeNumberSchema),
        entireInterDcBps: z.optional(nonNegativeNumberSchema),
        writeTimeoutMs: z.optional(nonNegativeNumberSchema),
      },
      'an object',
    ),
    {},
  )

/** Falls back to the defaults of a Cassandra version for omitted settings, and records the numeric defaults it used. */
export class SettingDefaults {
  readonly #series: VersionSeries
  readonly #usedDefaults: string[] = []

  constructor(series: VersionSeries) {
    this.#series = series
  }

  /**
   * Returns `override` if given, otherwise the default, or 0 if the version has no such setting. Both are in
   * milliseconds, bytes or bytes per second.
   */
  getNumber(override: number | undefined, name: string): number {
    if (override !== undefined) return override
    const value = knownValue(getDefaultSetting(this.#series, name))
    if (typeof value !== 'number') return 0
    this.#usedDefaults.push(name)
    return value
  }

  /** Returns the default of a boolean setting, or false if the version has no such setting. */
  getBoolean(name: string): boolean {
    return knownValue(getDefaultSetting(this.#series, name)) === true
  }

  /** Describes the defaults that were used. */
  get assumptions(): readonly string[] {
    const usedDefaults = this.#usedDefaults
    return usedDefaults.length === 0 ? [] : [`Cassandra ${this.#series} defaults for ${usedDefaults.join(', ')}`]
  }
}
