/** Tests setting and removing values in YAML text without changing the surrounding text. */

import { expect, test } from 'vitest'
import { formatYamlScalar } from '../../../../server/src/core/format/escape.ts'
import { removeYamlKey, setYamlValue } from '../../../../server/src/core/syntax/yaml/yaml-edits.ts'

const yaml = `# kept
cluster_name: shop   # the name
server_encryption_options:
  # who dials how
  internode_encryption: none
  keystore: conf/.keystore

datacenters: { ams: { state: joining }, fra: { role: search } }
last:
  - 1
`

test.each([
  ['an existing value', ['cluster_name'], 'orders', 'cluster_name: orders   # the name'],
  ['a nested one', ['server_encryption_options', 'internode_encryption'], 'all', '  internode_encryption: all\n'],
  [
    'a new nested one, below its neighbours',
    ['server_encryption_options', 'optional'],
    'true',
    'keystore: conf/.keystore\n  optional: true\n',
  ],
  ['one in braces', ['datacenters', 'fra', 'state'], 'new', 'fra: { role: search, state: new } }'],
  ['several keys that are missing', ['nodes', 'db1', 'state'], 'new', '  - 1\nnodes:\n  db1:\n    state: new\n'],
])('writes %s', (_, keys, value, expected) => {
  const edited = setYamlValue(yaml, keys, value)
  expect(edited).toContain(expected)
  expect(setYamlValue(edited, keys, value)).toBe(edited)
})

test('removes a key and any block that becomes empty', () => {
  for (const keys of [
    ['nodes', 'db1', 'state'],
    ['server_encryption_options', 'optional'],
    ['datacenters', 'fra', 'state'],
  ])
    expect(removeYamlKey(setYamlValue(yaml, keys, 'new'), keys)).toBe(yaml)
  expect(removeYamlKey(yaml, ['datacenters', 'ams', 'state'])).toContain('datacenters: { fra: { role: search } }')
  expect(removeYamlKey(yaml, ['nobody'])).toBe(yaml)
})

test('preserves Windows line endings and handles an empty file', () => {
  expect(setYamlValue('a: 1\r\nb:\r\n  c: 1\r\n', ['b', 'd'], '2')).toBe('a: 1\r\nb:\r\n  c: 1\r\n  d: 2\r\n')
  expect(setYamlValue('', ['datacenters', 'ams'], '{ state: joining }')).toBe(
    'datacenters:\n  ams: { state: joining }\n',
  )
})

test('quotes strings that a YAML parser could read as numbers or booleans', () => {
  expect(['ams', '5.0', 'yes', 'a"b'].map(formatYamlScalar)).toEqual(['ams', '"5.0"', '"yes"', '"a\\"b"'])
})
