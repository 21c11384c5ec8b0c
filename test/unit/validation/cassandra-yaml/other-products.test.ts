/**
 * Tests the detection of other products' files. One key or class identifies DataStax Enterprise. Scylla and old
 * Cassandra versions need two keys, because single keys are often copied.
 */
import { expect, test } from 'vitest'
import { parseCassandraYaml } from '../../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import { detectOtherProduct } from '../../../../server/src/core/validation/cassandra-yaml/other-products.ts'
import { checkOnly } from '../../../support/check.ts'

test.each([
  ['continuous_paging:\n  max_concurrent_sessions: 60\n', 'DataStax Enterprise'],
  ['endpoint_snitch: com.datastax.bdp.snitch.DseSimpleSnitch\n', 'DataStax Enterprise'],
  ['# endpoint_snitch: com.datastax.bdp.snitch.DseSimpleSnitch\n', undefined],
  ['multithreaded_compaction: false\n', undefined],
  ['multithreaded_compaction: false\npreheat_kernel_page_cache: false\n', 'Cassandra 2 or older'],
])('%s', (text, name) => {
  const yaml = parseCassandraYaml({ path: 'cassandra.yaml', text: `cluster_name: prod\nnum_tokens: 16\n${text}` })
  expect(detectOtherProduct(yaml)?.name).toBe(name)
})

test('placeholders in a parameters block satisfy any expected type', () => {
  checkOnly(
    'settings',
    `
#- cassandra: 3.11
#- cassandra.yaml.j2
cluster_name: {{ name }}
back_pressure_strategy:
  - class_name: {{ class | default('org.apache.cassandra.net.RateBasedBackPressure') }}
    parameters:
      - high_ratio: {{ ratio | default(0.90) }}
        factor: 5
        flow: FAST
`,
  )
})
