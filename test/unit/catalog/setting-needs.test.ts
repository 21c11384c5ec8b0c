/** Tests the table of what an edit needs: its commands with their units, and that each row names a real setting. */
import { expect, test } from 'vitest'
import {
  canChangeAtRuntime,
  findCommandForEdit,
  findLiveCommand,
  formatLiveCommand,
  getJavaOptionNeed,
} from '../../../server/src/core/catalog/setting-needs.ts'
import { settingNeeds } from '../../../server/src/core/catalog/setting-needs-table.ts'
import { findSettingNameInSeries } from '../../../server/src/core/catalog/settings-catalog.ts'
import { allVersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import commands from '../../conformance/nodetool/commands.json' with { type: 'json' }

test.each([
  ['3.11', 'max_hint_window_in_ms', 3_600_000, undefined],
  ['5.0', 'max_hint_window', 3_600_000, 'nodetool setmaxhintwindow 3600000'],
  ['5.0', 'max_hint_window', 30 * 86_400_000, undefined],
  ['5.0', 'phi_convict_threshold', 12, undefined],
  ['5.0', 'write_request_timeout', 4000, 'nodetool settimeout write 4000'],
  ['5.0', 'write_request_timeout', 0, undefined],
  ['5.0', 'default_keyspace_rf', 0, undefined],
  ['3.11', 'concurrent_compactors', 4, 'nodetool setconcurrentcompactors 4'],
  ['4.0', 'concurrent_compactors', 4, undefined],
  ['4.0', 'concurrent_writes', 64, 'nodetool setconcurrency MutationStage 64'],
  ['4.1', 'concurrent_writes', 64, undefined],
  ['5.0', 'hinted_handoff_enabled', false, 'nodetool disablehandoff'],
  ['5.0', 'compaction_throughput', 128 * 2 ** 20, 'nodetool setcompactionthroughput 128'],
  ['5.0', 'compaction_throughput', 512 * 2 ** 10, undefined],
  ['3.11', 'concurrent_compactors', undefined, undefined],
  ['4.0', 'stream_throughput_outbound_megabits_per_sec', 25_000_000, 'nodetool setstreamthroughput 200'],
  ['4.1', 'stream_throughput_outbound', 24 * 2 ** 20, 'nodetool setstreamthroughput -m 24'],
  ['3.11', 'seed_provider', [], undefined],
  ['4.0', 'seed_provider', [], 'nodetool reloadseeds'],
] as const)('%s %s at %j: %s', (series, name, value, expected) => {
  const command = findCommandForEdit(series, name)
  expect(command && formatLiveCommand(command, value)).toBe(expected)
})

test('JMX can change more settings than nodetool', () => {
  const names = ['phi_convict_threshold', 'concurrent_writes', 'memtable_allocation_type']
  expect(names.map(name => canChangeAtRuntime('5.0', name))).toEqual([true, true, false])
})

test('only a property of Cassandra can be unknown', () => {
  const options = ['-javaagent:/opt/agent.jar', '-Djna.tmpdir', '-Dcassandra.logdir', '-Dcassandra.something_new']
  expect(options.map(option => getJavaOptionNeed(option).unsafe !== undefined)).toEqual([false, false, false, true])
})

test('each row is for a setting of some version', () => {
  const isKnown = (name: string) =>
    allVersionSeries.some(series => findSettingNameInSeries(series, name.split('.')[0]!))
  expect(Object.keys(settingNeeds).filter(name => !isKnown(name))).toEqual([])
})

test.each(allVersionSeries)('nodetool %s has every command and option that the table mentions', series => {
  const optionsByCommand = (commands as Record<string, Record<string, string[]>>)[series]!
  for (const name of Object.keys(settingNeeds).filter(setting => findSettingNameInSeries(series, setting))) {
    const { set, off, get } = findLiveCommand(series, name) ?? {}
    for (const [command, ...args] of [set, off, get].flatMap(call => (call ? [call.split(' ')] : []))) {
      expect(optionsByCommand, name).toHaveProperty(command!)
      expect(optionsByCommand[command!], name).toEqual(expect.arrayContaining(args.filter(arg => arg.startsWith('-'))))
    }
  }
})
