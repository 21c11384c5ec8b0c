/**
 * Fields that are computed when they are first read. Spreading an object reads them, which is always right but may be
 * slow. `mergeFields` copies them unread.
 */

import { lazy } from './memoize.ts'

export function deferFields<T extends object>(names: readonly (keyof T)[], compute: () => T): T {
  const getFields = lazy(compute)
  const deferred = {} as T
  for (const name of names)
    Object.defineProperty(deferred, name, { get: () => getFields()[name], enumerable: true, configurable: true })
  return deferred
}

type Merged<T extends readonly object[]> = T extends readonly [infer First, ...infer Rest extends readonly object[]]
  ? First & Merged<Rest>
  : unknown

/** Like `{ ...a, ...b }`, for objects whose fields of the same name have the same type. */
export function mergeFields<T extends readonly object[]>(...objects: T): Merged<T> {
  const fields = Object.assign({}, ...objects.map(object => Object.getOwnPropertyDescriptors(object)))
  return Object.defineProperties({}, fields) as Merged<T>
}
