/** Sharing parsed blocks and passed checks with other hosts changes no validation result. */

import { expect, test } from 'vitest'
import { listTopLevelSettings } from '../../../../server/src/core/catalog/settings-catalog.ts'
import { allVersionSeries, type VersionSeries } from '../../../../server/src/core/catalog/versions/version-series.ts'
import { createYamlBlockCache, type YamlBlockCache } from '../../../../server/src/core/syntax/yaml/block-cache.ts'
import { parseCassandraYaml } from '../../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import { findSettingLoadErrors } from '../../../../server/src/core/validation/cassandra-yaml/load/load-settings.ts'
import { share } from '../../../support/test-size.ts'
import { validateStartup } from '../validators.ts'

const validYaml = `commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
partitioner: Murmur3Partitioner
endpoint_snitch: SimpleSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`

function listErrors(text: string, series: VersionSeries, cache?: YamlBlockCache): string[] {
  const yaml = parseCassandraYaml({ path: 'cassandra.yaml', text }, cache)
  return [...findSettingLoadErrors(yaml, series), ...validateStartup(yaml, series)].map(
    ({ kind, span }) => `${kind} ${span.start}`,
  )
}

test.each(allVersionSeries)('%s reports the same errors for a setting with and without cached results', series => {
  const cache = createYamlBlockCache(2)
  expect(listErrors(validYaml, series)).toEqual([])
  for (const key of share([...listTopLevelSettings(series)]))
    for (const value of ['-7', 'true', '0ms']) {
      const text = `${validYaml}${key}: ${value}\n`
      // A file that cannot be parsed resets the cache of passed checks.
      listErrors(`${validYaml}a: b: c`, series)
      const uncached = listErrors(text, series)
      listErrors(validYaml, series, cache)
      expect([listErrors(text, series, cache), listErrors(text, series, cache)], `${key}: ${value}`).toEqual([
        uncached,
        uncached,
      ])
    }
})
