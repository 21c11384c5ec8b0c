/**
 * A setting that the generated cassandra.yaml leaves out gets the default of the code, not that of the shipped file.
 */

import { expect, test } from 'vitest'
import { getDefaultYamlFiles } from '../../../server/src/core/catalog/default-config-files.ts'
import { getLatestSettingName, listTopLevelSettings } from '../../../server/src/core/catalog/settings-catalog.ts'
import { allVersionSeries, type VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { sketchCluster } from '../../../server/src/core/new-cluster/sketch.ts'
import { knownValue } from '../../../server/src/core/source/fact.ts'
import { parseFile } from '../../../server/src/core/syntax/file-kind.ts'
import { getEffectiveSetting } from '../../../server/src/core/validation/cassandra-yaml/settings/effective-setting.ts'

/** The settings that may differ, by reason. A name covers everything below it. */
const intended: Readonly<Record<string, string>> = {
  'The design decides it': `cluster_name listen_address rpc_address seed_provider endpoint_snitch phi_convict_threshold
    authenticator authorizer storage_compatibility_mode`,
  'The folders are those of the packages':
    'data_file_directories commitlog_directory hints_directory saved_caches_directory',
  'The shipped file has an example for a feature that is off in both': `back_pressure_strategy
    transparent_data_encryption_options.key_alias
    transparent_data_encryption_options.key_provider client_encryption_options.keystore_password
    server_encryption_options.keystore_password server_encryption_options.truststore_password`,
  'The shipped file names what Cassandra uses without the setting':
    'request_scheduler cidr_authorizer crypto_provider memtable network_authorizer role_manager client_encryption_options.enabled',
  'It applies only to Windows': 'windows_timer_interval',
  'A contended transaction may retry within the write timeout': 'cas_contention_timeout',
}

/** The shipped file of 6.0 is from a snapshot of its development, with timeouts for its tests. */
const intendedIn6 = ['write_request_timeout', 'counter_write_request_timeout']

function flatten(name: string, value: unknown): readonly (readonly [string, string])[] {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.entries(value).flatMap(([key, nested]) => flatten(`${name}.${key}`, nested))
    : [[name, String(value)]]
}

function listEffectiveSettings(series: VersionSeries, text: string): ReadonlyMap<string, string> {
  const yaml = parseFile({ path: 'cassandra.yaml', text })
  if (yaml.kind !== 'cassandra-yaml') throw new Error(text)
  return new Map(
    listTopLevelSettings(series).flatMap(name => {
      const fact = getEffectiveSetting(yaml, series, name)
      expect(fact.kind, name).not.toBe('unknown')
      return flatten(getLatestSettingName(name), knownValue(fact))
    }),
  )
}

function listDifferences(series: VersionSeries): readonly string[] {
  const files = sketchCluster({ sketch: 'east:3,west:3', cassandra: series })
  if (!files.ok) throw new Error(files.error)
  const generated = listEffectiveSettings(
    series,
    files.value.find(({ path }) => path.endsWith('/cassandra.yaml'))!.text,
  )
  const shipped = listEffectiveSettings(series, getDefaultYamlFiles(series).usual)
  // A nested key that the shipped file leaves out has the default of the code there too.
  return [...shipped].flatMap(([name, value]) => (generated.get(name) === value ? [] : name))
}

const intendedNames = Object.values(intended).flatMap(names => names.split(/\s+/))
const covers = (name: string, setting: string): boolean => `${setting}.`.startsWith(`${name}.`)

test.each(allVersionSeries)('every difference from the shipped cassandra.yaml of %s is intended', series => {
  const names = [...intendedNames, ...(series === '6.0' ? intendedIn6 : [])]
  expect(listDifferences(series).filter(setting => !names.some(name => covers(name, setting)))).toEqual([])
})

test('every intended difference exists in some version', () => {
  const differences = allVersionSeries.flatMap(listDifferences)
  expect(intendedNames.filter(name => !differences.some(setting => covers(name, setting)))).toEqual([])
})
