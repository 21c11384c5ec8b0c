/** Nodes with data that were stopped, edited and started: an edit is refused if and only if the node did not start. */
import { expect, test } from 'vitest'
import { refusalsOf, restarts } from './recorded.ts'

test.each(restarts.map(one => [`${one.release}: ${one.name}`, one] as const))('%s', (_, one) => {
  const refused = refusalsOf(one)
  expect({ isRefused: refused.length > 0, refused }).toEqual({ isRefused: one.isRefused, refused })
})
