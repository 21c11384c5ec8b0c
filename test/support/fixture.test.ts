/** Tests the fixture notation: patches, globs, meshes, and the check that keeps carets visible. */
import { describe, expect, test } from 'vitest'
import { healthyCluster, parseFixture } from './fixture.ts'
import { findHiddenMarks } from './hidden-marks.ts'

function expand(fixture: string): Record<string, string> {
  return Object.fromEntries(parseFixture(fixture).files.map(({ path, text }) => [path, text]))
}

describe('patches', () => {
  test('replace whole keys in place, append new keys and remove the named key', () => {
    const fixture = `
#- a.yaml
first:
  nested: 1
second: 2
third: 3
#- a.yaml (patch, without second)
fourth: 4
first: 0
`
    expect(expand(fixture)).toEqual({ 'a.yaml': 'first: 0\nthird: 3\nfourth: 4\n' })
  })

  test('with a glob change every matching file and mark only the first', () => {
    const fixture = `
#- cluster: 2x2
#- dc2/*/cassandra.yaml (patch)
num_tokens: 256
#           ^^^ info[tokens/many-tokens]
`
    const healthy = healthyCluster(2, 2)
    const { files, marks } = parseFixture(fixture)
    const changed = files.filter(({ path, text }) => text !== healthy.get(path))
    expect(changed.map(({ path }) => path)).toEqual(['dc2/db3/cassandra.yaml', 'dc2/db4/cassandra.yaml'])
    expect(changed.map(({ text }) => text.split('\n')[1])).toEqual(['num_tokens: 256', 'num_tokens: 256'])
    expect(marks).toMatchObject([{ path: 'dc2/db3/cassandra.yaml', line: 1, column: 12, length: 3 }])
  })

  test.each([
    ['#- dc1/db2/cassandra.yaml (patch)', 'No earlier file'],
    ['#- dc2/*/cassandra.yaml', 'No earlier file'],
    ['#- dc1/db1/cassandra.yaml (patch, without num_token)', 'Cannot remove num_token'],
    ['num_tokens: 4', 'Expected "#- path"'],
  ])('reject a line that would have no effect: %s', (line, message) => {
    expect(() => parseFixture(`#- cluster: 1x1\n${line}`)).toThrow(message)
  })
})

test('a mesh puts its files in the folders of the nodes, if there are any', () => {
  const meshFiles = (fixture: string) => Object.keys(expand(fixture)).filter(path => path.endsWith('.conf'))
  expect(meshFiles('#- mesh: 2')).toEqual(['db1/wg0.conf', 'db2/wg0.conf'])
  expect(meshFiles('#- cluster: 2x1\n#- mesh: 2')).toEqual(['dc1/db1/wg0.conf', 'dc2/db2/wg0.conf'])
})

test('three dots extend a mark to the end of the line', () => {
  const { marks } = parseFixture(`
#- a.yaml
key: 0123456789
#    ^^... info[a/b]
`)
  expect(marks).toMatchObject([{ line: 0, column: 5, length: 10 }])
})

describe('hidden marks', () => {
  const mark = '#    ^^^ info[a/b]'
  const fixture = `#- a.yaml\nkey: 256 # why\n${mark}\n`

  test.each([
    ['plain text', fixture],
    ['an interpolation after the carets', `key: 256 # \${reason}\n${mark}\n`],
  ])('%s is visible', (_, source) => {
    expect(findHiddenMarks(fixture, source)).toEqual([])
  })

  test.each([
    ['an escaped newline', `'key: 256 # why\\n${mark}'`],
    ['repeated carets', "key: 256 # why\n#    ${'^'.repeat(3)} info[a/b]\n"],
    ['an interpolation before the carets', `\${key}: 256 # why\n${mark}\n`],
    ['code before the marked text', `bad: \`key: 256 # why\n${mark}\n`],
  ])('%s hides the mark', (_, source) => {
    expect(findHiddenMarks(fixture, source)).toEqual([mark])
  })
})
