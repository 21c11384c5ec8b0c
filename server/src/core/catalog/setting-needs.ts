/** Looks up what an edit of a setting or a Java option needs, and the command that applies it without a restart. */

import { createSeriesLookup } from './cassandra-version.ts'
import { liveSettings } from './live-settings-table.ts'
import {
  javaOptionNeeds,
  type LiveCommand,
  type SettingNeed,
  settingNeeds,
  unknownPropertyNeed,
} from './setting-needs-table.ts'
import { getLatestSettingName } from './settings-catalog.ts'
import type { VersionSeries } from './versions/version-series.ts'

const findRow = <T>(table: Readonly<Record<string, T>>, key: string): T | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined

function toLatestNames(name: string): readonly [dotted: string, section: string] {
  const [first = '', ...nested] = name.split('.')
  const section = getLatestSettingName(first)
  return [[section, ...nested].join('.'), section]
}

/** Accepts any name of the setting, dotted for a nested one. */
export function getSettingNeed(name: string): SettingNeed {
  const [dotted, section] = toLatestNames(name)
  return findRow(settingNeeds, dotted) ?? findRow(settingNeeds, section) ?? {}
}

/** `option` has no value: `-Xmx`, `-Dcassandra.join_ring`, `--add-opens java.base/java.io`. */
export function getJavaOptionNeed(option: string): SettingNeed {
  const [name = ''] = option.split(' ')
  return findRow(javaOptionNeeds, name) ?? (name.startsWith('-Dcassandra.') ? unknownPropertyNeed : {})
}

export const isListedJavaOption = (option: string): boolean => Object.hasOwn(javaOptionNeeds, option)

export const findLiveCommand = (series: VersionSeries, name: string): LiveCommand | undefined =>
  createSeriesLookup(getSettingNeed(name).commands ?? {})(series)

/** Finds the command only if it leaves the node as a restart with the new value would. */
export function findCommandForEdit(series: VersionSeries, name: string): LiveCommand | undefined {
  const command = findLiveCommand(series, name)
  return command?.misses === undefined ? command : undefined
}

/** nodetool reads its argument as a Java int. */
const maxArgument = 2 ** 31 - 1

/** Returns undefined if the command cannot take the value. A number is in the base unit of its setting. */
export function formatLiveCommand({ set, off, unit, min = 0 }: LiveCommand, value: unknown): string | undefined {
  if (off !== undefined) return typeof value === 'boolean' ? `nodetool ${value ? set : off}` : undefined
  if (unit === undefined) return `nodetool ${set}`

  const argument = typeof value === 'number' ? value / unit : Number.NaN
  return Number.isInteger(argument) && argument >= min && argument <= maxArgument
    ? `nodetool ${set} ${argument}`
    : undefined
}

/** Checks whether someone can change the setting on a running node, with nodetool or over JMX. */
export const canChangeAtRuntime = (series: VersionSeries, name: string): boolean =>
  createSeriesLookup(findRow(liveSettings, toLatestNames(name)[0]) ?? {})(series) === true ||
  findLiveCommand(series, name) !== undefined
