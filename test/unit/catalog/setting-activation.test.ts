/**
 * Tests how a changed setting takes effect: the table rows that rules and plans depend on, and that each command sets
 * the right value.
 */
import { expect, test } from 'vitest'
import { liveSettings } from '../../../server/src/core/catalog/live-settings-table.ts'
import { formatLiveCommand, getSettingActivation } from '../../../server/src/core/catalog/setting-activation.ts'
import { settingActivationOverrides } from '../../../server/src/core/catalog/setting-activation-table.ts'
import { findSettingNameInSeries } from '../../../server/src/core/catalog/settings-catalog.ts'
import { allVersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import commands from '../../conformance/nodetool/commands.json' with { type: 'json' }

test.each([
  ['3.11', 'max_hint_window_in_ms', 'JMX: StorageProxyMBean.setMaxHintWindow'],
  ['5.0', 'max_hint_window', 'nodetool setmaxhintwindow'],
  ['5.0', 'phi_convict_threshold', 'JMX: FailureDetectorMBean.setPhiConvictThreshold'],
  ['5.0', 'write_request_timeout', 'nodetool settimeout write'],
  ['5.0', 'hinted_handoff_enabled', 'nodetool enablehandoff or disablehandoff'],
  ['5.0', 'entire_sstable_stream_throughput_outbound', 'nodetool setstreamthroughput -e'],
  [
    '5.0',
    'replica_filtering_protection.cached_rows_warn_threshold',
    'JMX: StorageServiceMBean.setCachedReplicaRowsWarnThreshold',
  ],
  ['5.0', 'diagnostic_events_enabled', 'restart'],
  ['5.0', 'server_encryption_options.optional', 'ordered'],
  ['5.0', 'paxos_variant', 'ordered'],
  ['3.11', 'seed_provider', 'restart'],
  ['4.0', 'seed_provider', 'nodetool reloadseeds'],
] as const)('%s %s: %s', (series, name, expected) => {
  const { when, command } = getSettingActivation(series, name)
  expect(command ? formatLiveCommand(command) : when).toBe(expected)
})

test.each(allVersionSeries)('nodetool %s has every command and option that the table mentions', series => {
  const optionsByCommand = (commands as Record<string, Record<string, string[]>>)[series]!
  for (const name of Object.keys({ ...liveSettings, ...settingActivationOverrides }).filter(setting =>
    findSettingNameInSeries(series, setting),
  )) {
    const [program, command, ...args] = getSettingActivation(series, name).command?.call.split(' ') ?? []
    if (program !== 'nodetool') continue
    expect(optionsByCommand, name).toHaveProperty(command!)
    expect(optionsByCommand[command!], name).toEqual(expect.arrayContaining(args.filter(arg => arg.startsWith('-'))))
  }
})
