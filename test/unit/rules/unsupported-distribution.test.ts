/**
 * Tests files from unsupported distributions. Only findings that also apply to them are reported: their settings are
 * not checked, as the migration/unsupported-distribution finding states.
 */
import { test } from 'vitest'
import { check } from '../../support/check.ts'

test('does not check the settings of Cassandra 1.1', () => {
  check(`
#- cassandra.yaml
cluster_name: prod
hinted_handoff_enabled: false
authority: org.apache.cassandra.auth.AllowAllAuthority
#^^^^^^^^ info[migration/unsupported-distribution]: Cassandra 2 or older
flush_largest_memtables_at: 0.75
rpc_timeout_in_ms: 10000
num_tokens: 256
`)
})

test('checks the same settings if a supported version is specified', () => {
  check(`
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
hinted_handoff_enabled: false
#                       ^^^^^ info[hints/switched-off]
disk_failure_policy: stop
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
authority: org.apache.cassandra.auth.AllowAllAuthority
#^^^^^^^^ error[settings/unknown-key]
flush_largest_memtables_at: 0.75
#^^^^^^^^^^^^^^^^^^^^^^^^^ error[settings/unknown-key]
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 127.0.0.1
`)
})
