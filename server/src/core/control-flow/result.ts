/**
 * The return type of a function that can fail in an expected way, such as a parser of an option or a request that names
 * an unknown node. Exceptions are for bugs. The error is a message for the user unless its type says otherwise.
 */

export type Result<T, E = string> = Ok<T> | Err<E>

export interface Ok<T> {
  readonly ok: true
  readonly value: T
}

export interface Err<E = string> {
  readonly ok: false
  readonly error: E
  /** Further lines, to be shown as they are. */
  readonly details?: readonly string[]
}

export function ok<T>(value: T): Ok<T> {
  return { ok: true, value }
}

export function err<const E>(error: E): Err<E> {
  return { ok: false, error }
}
