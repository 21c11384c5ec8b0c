/** Tests diagnostics, hover and completion for Cassandra settings that are embedded in operator resources. */
import { describe, expect, test } from 'vitest'
import { getCompletions } from '../../../server/src/core/editor/completion.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { buildSnapshot, checkFix, checkOnly } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const k8ssandraFixture = (settings: string) => `#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata:
  name: orders
spec:
  cassandra:
    serverVersion: 4.1.8
    config:
      cassandraYaml:
${settings}
    datacenters:
      - metadata:
          name: dc1
        size: 3
        racks: [{name: r1}, {name: r2}, {name: r3}]
`

const datacenterFixture = (settings: string, version = '4.1.8') => `#- dc1.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata:
  name: dc1
spec:
  clusterName: orders
  serverType: cassandra
  serverVersion: ${version}
  size: 3
  racks: [{name: r1}, {name: r2}, {name: r3}]
  config:
    cassandra-yaml:
${settings}
`

function complete(text: string) {
  const fixture = parseFixture(text)
  const { file, offset } = fixture.cursor!
  return getCompletions(buildSnapshot(fixture), file.path, offset)
}

describe('validation errors in the resource', () => {
  test('reports a value of the wrong type', () => {
    checkOnly(
      'settings',
      k8ssandraFixture(`        concurrent_reads: many
#                         ^^^^ error[settings/wrong-type]: concurrent_reads`),
    )
  })
  test('reports a key that the version does not have', () => {
    checkOnly(
      'settings',
      datacenterFixture(`      start_rpc: false
#     ^^^^^^^^^ 💡 error[settings/key-from-another-version]: removed in 4.0`),
    )
    checkOnly('settings', datacenterFixture('      start_rpc: false', '3.11.17'))
  })
  test('the fix removes the line from the resource', () => {
    checkFix(
      'settings/key-from-another-version',
      datacenterFixture('      start_rpc: false\n      num_tokens: 16'),
      datacenterFixture('      num_tokens: 16'),
    )
  })
})

test('hover documents a setting', () => {
  const fixture = parseFixture(k8ssandraFixture('        hinted_handoff_en$0abled: true'))
  const { file, offset } = fixture.cursor!
  const hover = getHover(buildSnapshot(fixture), file.path, offset)
  expect(JSON.stringify(hover)).toContain('hint')
})

describe('completion of a partial key', () => {
  test.each([
    ['alone', k8ssandraFixture('        hinted_h$0')],
    ['before others', k8ssandraFixture('        hinted_h$0\n        num_tokens: 16')],
    ['behind others', datacenterFixture('      num_tokens: 16\n      hinted_h$0')],
  ])('%s', (_, text) => {
    const item = complete(text).find(({ label }) => label === 'hinted_handoff_enabled')
    expect(item && getSpanText(item.replace)).toBe('hinted_h')
  })
  test('uses the version of the resource', () => {
    expect(complete(datacenterFixture('      start_r$0', '3.11.17')).map(({ label }) => label)).toContain('start_rpc')
  })
})
