/** One pasted line can change the inferred version, so no bulk fix may rest on it. */

import { expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../support/check.ts'

const yaml = `#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
max_hint_window: 6h
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`

test.each([
  ['inferred', '', false],
  ['stated', '#- cassandra: 4.1\n', true],
])('the new name of a setting, for a version that is %s', (_, header, isSafe) => {
  const [finding] = getFindings('settings/renamed-key', header + yaml)
  expect(listFixes(finding!)).toMatchObject([{ title: 'Rename to commitlog_sync_period', safe: isSafe }])
})
