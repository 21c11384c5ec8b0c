/** Sharing parsed blocks and passed checks with other hosts changes no validation result. */
import { expect, test } from 'vitest'
import { type ReleaseLine, releaseLines } from '../../../server/src/core/catalog/releases/release-lines.ts'
import { topKeys } from '../../../server/src/core/catalog/settings-catalogue.ts'
import { parseCassandraYaml } from '../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import { type BlockCache, createBlockCache } from '../../../server/src/core/syntax/yaml/known-blocks.ts'
import { refusalsOfLoading } from '../../../server/src/core/validation/cassandra-yaml/load/load-settings.ts'
import { validateStart } from '../../../server/src/core/validation/cassandra-yaml/start/start-validation.ts'

const healthy = `commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
partitioner: Murmur3Partitioner
endpoint_snitch: SimpleSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`

function refusals(text: string, line: ReleaseLine, known?: BlockCache): string[] {
  const yaml = parseCassandraYaml({ path: 'cassandra.yaml', text }, known)
  return [...refusalsOfLoading(yaml, line), ...validateStart(yaml, line)].map(({ kind, at }) => `${kind} ${at.start}`)
}

test.each(releaseLines)('%s refuses a setting behind a healthy host as it refuses it alone', line => {
  const known = createBlockCache(2)
  expect(refusals(healthy, line)).toEqual([])
  for (const key of topKeys(line))
    for (const value of ['-7', 'true', '0ms']) {
      const text = `${healthy}${key}: ${value}\n`
      // A file that cannot be parsed resets the cache of passed checks.
      refusals(`${healthy}a: b: c`, line)
      const alone = refusals(text, line)
      refusals(healthy, line, known)
      expect([refusals(text, line, known), refusals(text, line, known)], `${key}: ${value}`).toEqual([alone, alone])
    }
})
