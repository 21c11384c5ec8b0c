/** Tests how a review shows a setting that is a class with parameters, or a list. */
import { expect, test } from 'vitest'
import { reviewFixture } from './review-fixture.ts'

const patch = (text: string): string => `#- dc1/*/cassandra.yaml (patch)\n${text}\n`
const review = (before: string, after: string) =>
  reviewFixture(`#- cluster: 1x3\n${patch(before)}#- edit\n${patch(after)}`)
const formatSeeds = (seeds: string): string =>
  `seed_provider: [{ class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{ seeds: "${seeds}" }] }]`

test('a seed edit names the seeds that come and go, however long the list is', () => {
  const kept = [1, 2, 3, 4, 5, 6].map(number => `10.20.0.10${number}`).join(',')
  const { text, report } = review(formatSeeds(`${kept},10.20.1.12`), formatSeeds(`${kept},10.20.1.13`))
  expect(text).toContain('The seed list of nodes db1, db2 and db3 gains 10.20.1.13 (db3), and loses 10.20.1.12 (db2).')
  expect(report.changes).toMatchObject([{ before: `${kept},10.20.1.12`, after: `${kept},10.20.1.13` }])
})

test('the parameters of a class are shown without JSON', () => {
  const format = (level: number) =>
    `commitlog_compression: [{ class_name: ZstdCompressor, parameters: [{ compression_level: ${level} }] }]`
  expect(review(format(1), format(2)).text).toContain(
    'ZstdCompressor {compression_level: 1} → ZstdCompressor {compression_level: 2}',
  )
})

test('a secret among the parameters hides them', () => {
  const format = (password: string) =>
    `authenticator: { class_name: com.example.Ldap, parameters: { password: ${password} } }`
  const { text, changes } = review(format('first-word'), format('second-word'))
  expect(changes).toEqual(['setting authenticator'])
  expect(text).not.toContain('-word')
})
