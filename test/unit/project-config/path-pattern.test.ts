/** Tests the glob patterns of foretell.yaml: matching, named captures, and resistance to catastrophic backtracking. */
import { describe, expect, test } from 'vitest'
import { getProjectConfig } from '../../../server/src/core/project-config/foretell-yaml.ts'
import {
  matchConfigGlobPattern,
  matchesAnyPathPattern,
  parsePathPattern,
} from '../../../server/src/core/project-config/path-pattern.ts'
import { parseForetellYaml } from '../../../server/src/core/syntax/yaml/foretell-yaml.ts'

const getCaptures = (pattern: string, path: string) => {
  const captures = matchConfigGlobPattern(parsePathPattern(pattern), path)
  return captures && Object.fromEntries(captures)
}

test.each([
  ['attic/**', 'attic/db1/cassandra.yaml', true],
  ['attic', 'attic/db1/cassandra.yaml', true],
  ['./attic/', 'attic/db1/cassandra.yaml', true],
  ['attic', 'atticus/cassandra.yaml', false],
  ['**/old*/*.conf', 'a/b/older/wg0.conf', true],
  ['**/wg?.conf', 'wg0.conf', true],
  ['*/wg0.conf', 'a/b/wg0.conf', false],
  ['a.b', 'axb', false],
  ['{1}/x', 'a/x', true],
])('matching %s against %s gives %s', (pattern, path, matches) =>
  expect(matchesAnyPathPattern(path, [pattern], '')).toBe(matches),
)

describe('named captures', () => {
  test.each([
    ['{datacenter}/{node}/**', 'dc1/db1/conf/cassandra.yaml', { datacenter: 'dc1', node: 'db1' }],
    ['{datacenter}-{node}.yaml', 'us-east-db1.yaml', { datacenter: 'us-east', node: 'db1' }],
    ['**/{node}/*.yaml', 'sites/dc1/db1/cassandra.yaml', { node: 'db1' }],
    ['{node}/{node}.yaml', 'db1/db1.yaml', { node: 'db1' }],
    ['{node}/{node}.yaml', 'db1/db2.yaml', undefined],
    ['hosts/{node}', 'hosts/', undefined],
  ])('are extracted by %s from %s', (pattern, path, expected) => expect(getCaptures(pattern, path)).toEqual(expected))
})

test('matches patterns with many wildcards against a very long path without hanging', () => {
  const name = `${'a'.repeat(4000)}/${'a'.repeat(4000)}`
  for (const pattern of [`${'*a'.repeat(200)}b`, `${'**/'.repeat(200)}b`, `${'{n}a'.repeat(20)}b`])
    expect(matchesAnyPathPattern(name, [pattern], '')).toBe(false)
})

test.each([
  ['{1}/x', 'a pattern without braces'],
  ['{db1,db2}/**', 'a pattern without braces'],
  [String.raw`hosts\db1`, 'a pattern with / between folders'],
  ['../other/**', 'a relative pattern inside the folder of this file'],
  ['C:/conf/**', 'a relative pattern inside the folder of this file'],
  ['!db1', 'a pattern without a leading !'],
])('reports the invalid pattern %s at its span', (pattern, expectedForm) => {
  const text = `exclude: ['${pattern}', 'attic/**']\n`
  const { exclude, problems } = getProjectConfig(parseForetellYaml({ path: 'foretell.yaml', text }))
  expect(exclude).toEqual(['attic/**'])
  expect(problems).toEqual([
    expect.objectContaining({
      wording: {
        headline: expect.stringContaining('for exclude[0]'),
        help: expect.stringContaining(`Use ${expectedForm}`),
      },
      span: expect.objectContaining({ start: 10, end: 12 + pattern.length }),
    }),
  ])
})
