/**
 * Tests against recordings of real nodes with data that were stopped, edited and restarted. An edit must be rejected if
 * and only if the node did not start.
 */
import { expect, test } from 'vitest'
import { predictStartupErrors, restarts } from './recorded-edits.ts'

test.each(restarts.map(restart => [`${restart.release}: ${restart.name}`, restart] as const))('%s', (_, restart) => {
  const refused = predictStartupErrors(restart)
  expect({ isRefused: refused.length > 0, refused }).toEqual({ isRefused: restart.isRefused, refused })
})
