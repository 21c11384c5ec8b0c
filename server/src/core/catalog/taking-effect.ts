/** When a running node takes up an edited setting, and the command that changes it at once. */
import { liveSettings } from './live-settings-table.ts'
import { createSeriesLookup } from './release.ts'
import type { VersionSeries } from './releases/release-lines.ts'
import { getLatestSettingName } from './settings-catalogue.ts'
import { activationOverrides } from './taking-effect-table.ts'

export interface SettingActivation {
  readonly when: 'live' | 'restart' | 'saved' | 'ordered' | 'ignored' | 'loses-data'
  /** For what is live: `nodetool setmaxhintwindow`, `JMX: FailureDetectorMBean.setPhiConvictThreshold`. */
  readonly command?: string
}

/** Of a setting by any of its names, nested ones dotted. */
export function getSettingActivation(series: VersionSeries, name: string): SettingActivation {
  const [topLevelName = '', ...nested] = name.split('.')
  const latestName = getLatestSettingName(topLevelName)
  const dottedName = [latestName, ...nested].join('.')
  const generatedEntry = Object.hasOwn(liveSettings, dottedName) ? liveSettings[dottedName]! : {}
  const method =
    createSeriesLookup(
      Object.hasOwn(activationOverrides, latestName) ? activationOverrides[latestName]! : generatedEntry,
    )(series) ?? 'restart'
  switch (method) {
    case 'restart':
    case 'saved':
    case 'ordered':
    case 'ignored':
    case 'loses-data':
      return { when: method }
  }
  return { when: 'live', command: method.startsWith('nodetool') ? method : `JMX: ${method}` }
}
