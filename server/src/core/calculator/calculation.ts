/**
 * What a calculation on typed-in numbers is: named inputs with their forms, bare answers for programs, and the same in
 * steps for people. The arithmetic itself is the analysis room's; defaults are those of the stated release.
 */

import * as z from 'zod/mini'
import { consistencyLevels } from '../analysis/requests/consistency-level.ts'
import { once } from '../cache/memo.ts'
import { newestStableLine, type ReleaseLine, releaseLines } from '../catalog/releases/release-lines.ts'
import { knownValue } from '../source/fact.ts'
import { defaultSetting } from '../validation/cassandra-yaml/setting/as-started.ts'

/** A bare answer: null where there is none, or no limit. */
export type Answer = number | string | boolean | null | { readonly [name: string]: Answer }

/** One line for people: what it is, and the amount with its relation, its limit and its reason. */
export interface Step {
  readonly what: string
  readonly says: string
}

export interface Calculated {
  readonly answers: { readonly [name: string]: Answer }
  readonly steps: readonly Step[]
  /** What was not typed in and taken from the release. */
  readonly assuming: readonly string[]
}

export interface Calculation {
  /** The inputs by name; what belongs to another calculation is passed over. */
  readonly inputs: () => z.ZodMiniObject
  readonly answer: (inputs: unknown) => Calculated
}

/** Ties a calculation to the form of its inputs, which is made when it is needed: most runs calculate nothing. */
export function calculation<Shape extends z.core.$ZodLooseShape>(
  shape: () => Shape,
  answer: (inputs: z.output<z.ZodMiniObject<Shape, z.core.$strip>>) => Calculated,
): Calculation {
  return {
    inputs: once(() => z.object(shape()) as unknown as z.ZodMiniObject),
    answer: typed => answer(typed as never),
  }
}

export const amount = z.number('a number').check(z.minimum(0, 'a number from 0 on'))
export const positive = z.number('a number').check(z.positive('a number above 0'))
export const wholeNumber = z.number('a whole number').check(z.int('a whole number'), z.minimum(0, 'a number from 0 on'))
export const atLeastOne = wholeNumber.check(z.positive('a number above 0'))
export const share = amount.check(z.maximum(1, 'a share from 0 to 1'))
export const truth = z.boolean('true or false')
export const word = z.string('a name')
export const numberByDatacenter = z.record(z.string(), wholeNumber, 'datacenters, each with a number')
export const release = z._default(
  z.enum(releaseLines as unknown as [ReleaseLine, ...ReleaseLine[]], `one of ${releaseLines.join(', ')}`),
  newestStableLine,
)
export const level = z.enum(consistencyLevels, `one of ${consistencyLevels.join(', ')}`)

/** Settings that may be typed in, in the units of their names. */
export const settings = () =>
  z._default(
    z.strictObject({
      hintThrottleKiB: z.optional(amount),
      hintThreads: z.optional(atLeastOne),
      hintWindowS: z.optional(amount),
      hintsPerHostBytes: z.optional(amount),
      hintsEnabled: z.optional(truth),
      phi: z.optional(positive),
      compactionMiBps: z.optional(amount),
      streamOutBps: z.optional(amount),
      interDcBps: z.optional(amount),
      entireBps: z.optional(amount),
      entireInterDcBps: z.optional(amount),
      writeTimeoutMs: z.optional(amount),
    }),
    {},
  )

/** Settings as typed in, else as the release has them. */
export class ReleaseDefaults {
  readonly #line: ReleaseLine
  readonly #taken: string[] = []

  constructor(line: ReleaseLine) {
    this.#line = line
  }

  /** In milliseconds, bytes or bytes a second; 0 where the release has no such setting. `typed` in the same unit. */
  number(typed: number | undefined, name: string): number {
    if (typed !== undefined) return typed
    const value = knownValue(defaultSetting(this.#line, name))
    if (typeof value !== 'number') return 0
    this.#taken.push(name)
    return value
  }

  /** False where the release has no such setting. */
  truth(name: string): boolean {
    return knownValue(defaultSetting(this.#line, name)) === true
  }

  /** What was not typed in, in words. */
  get assuming(): readonly string[] {
    const taken = this.#taken
    return taken.length === 0 ? [] : [`the defaults of Cassandra ${this.#line}: ${taken.join(', ')}`]
  }
}
