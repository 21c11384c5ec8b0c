/** A baseline knows findings by their identities: each once, those that say the same by their numbers. */
import { expect, test } from 'vitest'
import { applyBaseline, serializeBaseline, validateBaseline } from '../../server/src/core/findings/baseline.ts'

const withIds = (...ids: readonly string[]) => ids.map(id => ({ id }))
const baselineFile = (text: string) => ({ path: 'known.json', text })
const twoFindings = withIds('seeds/too-few datacenter:prod/dc1', 'seeds/too-few datacenter:prod/dc1 2')

test('is sorted, an identity a line', () => {
  expect(serializeBaseline(withIds('b/b x:y', 'a/a x:y', 'b/b x:y'))).toBe(
    '{\n  "version": 2,\n  "findings": [\n    "a/a x:y",\n    "b/b x:y"\n  ]\n}\n',
  )
  expect(serializeBaseline([])).toBe('{\n  "version": 2,\n  "findings": []\n}\n')
})

test('hides as many as it knows, and shows one more of the same', () => {
  const baseline = baselineFile(serializeBaseline(twoFindings))
  const threeFindings = [...twoFindings, { id: 'seeds/too-few datacenter:prod/dc1 3' }]
  expect(applyBaseline(threeFindings, baseline)).toEqual({ shown: threeFindings.slice(2), unused: [] })
})

test('names what it knows in vain, at its line', () => {
  const baseline = baselineFile(serializeBaseline(twoFindings))
  const { shown, unused } = applyBaseline(twoFindings.slice(0, 1), baseline)
  expect(shown).toEqual([])
  expect(unused.map(({ rule, span }) => [rule, baseline.text.slice(span.start, span.end)])).toEqual([
    ['seeds/too-few', '"seeds/too-few datacenter:prod/dc1 2"'],
  ])
})

test('of another version is refused, and knows nothing', () => {
  expect(validateBaseline('{"version":1,"findings":[]}')).toContain('earlier version')
  expect(validateBaseline('{"version":3,"findings":[]}')).toBe('is no baseline of version 2')
  expect(validateBaseline('{')).toBe('is no JSON')
  expect(applyBaseline(twoFindings, baselineFile('{}')).shown).toEqual(twoFindings)
})
