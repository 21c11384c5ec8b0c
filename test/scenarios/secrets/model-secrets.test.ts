/**
 * Tests that the model stores only the location and fingerprint of a secret, so that no report can reveal its value.
 */
import { expect, test } from 'vitest'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const privateKey = 'foretellExampleKeyOfDb1///////////////////A='
const password = 'hunter2-of-the-keystore'
const fixture = `
#- db1/cassandra.yaml
cluster_name: prod
listen_address: 10.20.1.11
server_encryption_options:
  internode_encryption: all
  keystore_password: ${password}
#- db1/wg0.conf
[Interface]
PrivateKey = ${privateKey}
Address = 10.20.1.11/24
`

/** Collects every string that is reachable from `root`, except through source files and parse results. */
function collectStrings(root: unknown): readonly string[] {
  const strings: string[] = []
  const visited = new Set<unknown>()
  const stack = [root]
  while (stack.length > 0) {
    const value = stack.pop()
    if (typeof value === 'string') strings.push(value)
    if (typeof value !== 'object' || value === null || visited.has(value)) continue
    visited.add(value)
    const isFile = ('path' in value && 'text' in value) || ('file' in value && 'problems' in value)
    if (value instanceof Map) stack.push(...value.keys(), ...value.values())
    else if (value instanceof Set) stack.push(...value)
    else if (!isFile) stack.push(...Object.values(value))
  }
  return strings
}

test('the model contains no private key and no password', () => {
  const { nodes, meshes, clusters } = buildSnapshot(parseFixture(fixture))
  const strings = collectStrings([nodes, meshes, clusters])
  expect(strings).toContain('10.20.1.11')
  expect(strings.filter(text => text.includes(privateKey) || text.includes(password))).toEqual([])
})
