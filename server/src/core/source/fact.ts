/**
 * Facts: values that are known, absent or unknown. Unknown is distinct from absent, and rules report nothing about an
 * unknown value.
 */
import { redactMessage } from './redact-secrets.ts'
import type { Span } from './span.ts'

export interface Known<T> {
  readonly kind: 'known'
  readonly value: T
  /** The span that the value was read from. Not set for a default of the Cassandra version. */
  readonly span?: Span
}
export interface Absent {
  readonly kind: 'absent'
}
export interface Unknown {
  readonly kind: 'unknown'
  /** Tells the user what is missing: `no rackdc file for db3`. */
  readonly reason: string
  readonly span?: Span
}
export type Fact<T> = Known<T> | Absent | Unknown

export const absent: Absent = { kind: 'absent' }

export function known<T>(value: T, span?: Span): Known<T> {
  return span ? { kind: 'known', value, span } : { kind: 'known', value }
}

/** Creates an unknown fact. The reason is redacted, because it may quote a key that was pasted into the wrong field. */
export function unknown(rawReason: string, span?: Span): Unknown {
  const reason = redactMessage(rawReason)
  return span ? { kind: 'unknown', reason, span } : { kind: 'unknown', reason }
}

/** Returns the value if it is known, and undefined otherwise. */
export function knownValue<T>(fact: Fact<T>): T | undefined {
  return fact.kind === 'known' ? fact.value : undefined
}
