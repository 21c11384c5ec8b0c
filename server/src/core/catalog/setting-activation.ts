/** Looks up when a changed setting takes effect on a running node, and the command that applies it immediately. */

import { createSeriesLookup } from './cassandra-version.ts'
import { liveSettings } from './live-settings-table.ts'
import { settingActivationOverrides } from './setting-activation-table.ts'
import { getLatestSettingName } from './settings-catalog.ts'
import type { VersionSeries } from './versions/version-series.ts'

export interface SettingActivation {
  readonly when: 'live' | 'restart' | 'saved' | 'ordered' | 'ignored' | 'loses-data'
  /** The command for a `live` setting. */
  readonly command?: LiveCommand
}

export interface LiveCommand {
  readonly tool: 'nodetool' | 'jmx' | 'cql'
  /** Such as `nodetool setmaxhintwindow` or `FailureDetectorMBean.setPhiConvictThreshold`. */
  readonly call: string
  /** The unit of its argument, where that is easily mistaken. */
  readonly unit?: string
}

export const formatLiveCommand = ({ tool, call, unit }: LiveCommand): string =>
  `${tool === 'jmx' ? 'JMX: ' : ''}${call}${unit ? ` (in ${unit})` : ''}`

/** Returns when a change to a setting takes effect. Accepts any name of the setting, dotted for a nested one. */
export function getSettingActivation(series: VersionSeries, name: string): SettingActivation {
  const [topLevelName = '', ...nested] = name.split('.')
  const latestName = getLatestSettingName(topLevelName)
  const dottedName = [latestName, ...nested].join('.')
  const generatedEntry = Object.hasOwn(liveSettings, dottedName) ? liveSettings[dottedName]! : {}
  const method =
    createSeriesLookup(
      Object.hasOwn(settingActivationOverrides, latestName) ? settingActivationOverrides[latestName]! : generatedEntry,
    )(series) ?? 'restart'
  switch (method) {
    case 'restart':
    case 'saved':
    case 'ordered':
    case 'ignored':
    case 'loses-data':
      return { when: method }
  }
  if (typeof method === 'object') return { when: 'live', command: { tool: 'nodetool', ...method } }
  return { when: 'live', command: { tool: method.includes('MBean') ? 'jmx' : 'nodetool', call: method } }
}
