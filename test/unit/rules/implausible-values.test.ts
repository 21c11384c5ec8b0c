/** Tests the warnings on values that the programs accept, but that nobody would choose, and the version they rest on. */

import { describe, expect, test } from 'vitest'
import { getDefaultYamlFiles } from '../../../server/src/core/catalog/default-config-files.ts'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'

const patch = (version: string, lines: string) =>
  `#- cassandra: ${version}\n#- cluster: 1x1\n#- dc1/db1/cassandra.yaml (patch)\n${lines}\n`
const listRules = (text: string) => buildSnapshot(parseFixture(text)).findings.map(({ rule }) => rule)

describe('a quantity', () => {
  test.each([
    ['compaction_throughput: 64KiB/s', '64MiB/s'],
    ['key_cache_save_period: 4s', '4h'],
    ['memtable_heap_space: 2048GiB', '2048MiB'],
    ['roles_validity: 2000m', '2000ms'],
  ])('%s gets the unit of the shipped file', (line, intended) => {
    const [finding] = getFindings('settings/implausible-unit', patch('5.0', line))
    expect(listFixes(finding!)).toMatchObject([{ safe: false, edits: [{ newText: intended }] }])
  })

  test.each([
    'roles_validity: 1h',
    'roles_validity: 3600s',
    'permissions_validity: 24h',
    'min_free_space_per_drive: 50GiB',
    'compaction_throughput: 0MiB/s',
    'slow_query_log_timeout: 999999s',
  ])('%s may be meant', line => {
    expect(listRules(patch('5.0', line))).not.toContain('settings/implausible-unit')
  })
})

describe('a timeout above native_transport_timeout', () => {
  const rules = ['timeouts/above-native-limit', 'settings/safeguard-disabled']
  test.each([
    ['5.0', rules[0]],
    ['4.1.6', rules[0]],
    ['4.1.5', rules[1]],
    ['4.1', rules[1]],
    ['4.0', rules[1]],
  ])('in %s gets only %s', (version, rule) => {
    const text = patch(version, 'range_request_timeout_in_ms: 120000\nread_request_timeout_in_ms: 90000')
    expect(listRules(text).filter(each => rules.includes(each))).toEqual([rule])
  })

  test('is named in the plan of an upgrade', async () => {
    const { files } = parseFixture(patch('4.1.3', 'range_request_timeout: 60s'))
    const args = ['plan', 'upgrade', '--to', '4.1.10', '--cassandra', '4.1.3']
    const { output } = await runCommand(
      args,
      files.map(({ path, text }) => [path, text]),
    )
    expect(output).toContain('native_transport_timeout')
  })
})

describe('an inferred version', () => {
  const shipped = (series: '4.0' | '4.1' | '5.0', more = '') =>
    `#- cassandra.yaml\n${getDefaultYamlFiles(series).usual}${more}\n`

  test.each(['4.0', '4.1', '5.0'] as const)('is %s for the file of that release', series => {
    const { version } = buildSnapshot(parseFixture(shipped(series))).clusters[0]!
    expect(version.series).toBe(series)
    expect(version.candidates).toContain('5.0')
  })

  test.each([shipped('4.0', 'native_transport_idle_timeout: 60s'), shipped('4.1', 'storage_compatibility_mode: NONE')])(
    'is asked for if one key alone raises it (%#)',
    text => {
      const rules = listRules(text)
      expect(rules).toContain('settings/key-implies-upgrade')
      expect(rules).not.toContain('settings/renamed-key')
      expect(listRules(`#- cassandra: 5.0\n${text}`)).not.toContain('settings/key-implies-upgrade')
    },
  )

  test('is not asked for if an option file shows it', () => {
    const text = shipped('4.1', 'storage_compatibility_mode: NONE\n#- jvm17-server.options\n-XX:+UseG1GC')
    expect(listRules(text)).not.toContain('settings/key-implies-upgrade')
  })
})

test('a flag in the wrong case is reported although Java 8 may run', () => {
  const text = '#- cassandra: 4.0\n#- cluster: 1x1\n#- dc1/db1/jvm-server.options\n-XX:+AlwaysPretouch\n'
  expect(getFindings('jvm', text).flatMap(finding => listFixes(finding)[0]?.title ?? [])).toEqual([
    expect.stringContaining('AlwaysPreTouch'),
  ])
})
