/**
 * Skips the startup checks that another file has passed with the same settings. Hosts differ in a few settings, and
 * each check reads only a few. The result is the same as running every check, in whatever order files are validated.
 *
 * Without this cache the first pass over 1,000 nodes takes about 15% more CPU time and reaches the cold start limit.
 */

import { LruCache } from '../../../cache/lru-cache.ts'
import { getLatestSettingName } from '../../../catalog/settings-catalog.ts'
import { allVersionSeries, type VersionSeries } from '../../../catalog/versions/version-series.ts'
import { isDeepEqual } from '../../../collections/deep-equal.ts'
import type { YamlEntry } from '../../../syntax/yaml/yaml-tree.ts'
import { maxCachedYamlEntries } from '../../../syntax/yaml/yaml-tree.ts'
import { getTopLevelSettingName, type StartupConfig } from './startup-config.ts'
import type { StartupError } from './startup-error.ts'

/** A startup check. It must read settings only through the accessors in startup-config.ts, which record the reads. */
export type StartupCheck = (config: StartupConfig) => Iterable<StartupError>

interface ValidationRun {
  readonly entries: readonly YamlEntry[]
  /** Everything other than the entries that a result depends on, as plain data. */
  readonly otherInputs: unknown
  /** The checks that passed, each with the newest names of the settings that it read. */
  readonly passed: ReadonlyMap<StartupCheck, ReadonlySet<string>>
}

const lastRuns = new LruCache<VersionSeries, ValidationRun>(allVersionSeries.length)

/** Runs the checks and returns their errors in order. */
export function runStartupChecks(checks: readonly StartupCheck[], config: StartupConfig): readonly StartupError[] {
  const { series, yaml, lookup, environment, rejectedKeys } = config
  const entries = lookup.table.sharedEntries
  const otherInputs = [
    environment,
    lookup.mayBeIncomplete,
    yaml.template,
    yaml.keysMayBeElsewhere,
    yaml.keysSetByImage,
    rejectedKeys,
  ]
  const lastRun = lastRuns.get(series)
  const previous = isDeepEqual(lastRun?.otherInputs, otherInputs) ? lastRun : undefined
  const changed = previous ? findChangedSettings(previous.entries, entries) : []
  const passed = new Map<StartupCheck, ReadonlySet<string>>()
  const errors: StartupError[] = []
  for (const check of checks) {
    const dependencies = previous?.passed.get(check)
    if (dependencies && !changed.some(name => dependencies.has(name))) passed.set(check, dependencies)
    else {
      const [accessedSettings, errorCount] = [new Set<string>(), errors.length]
      for (const error of check({ series, yaml, environment, lookup, rejectedKeys, accessedSettings }))
        errors.push(error)
      if (errors.length === errorCount) passed.set(check, accessedSettings)
    }
  }
  if (entries.length <= maxCachedYamlEntries) lastRuns.set(series, { entries, otherInputs, passed })
  return errors
}

/**
 * Returns the newest names of the settings that differ. A setting that only moved is included, because the later of two
 * duplicate entries wins.
 */
function findChangedSettings(previous: readonly YamlEntry[], current: readonly YamlEntry[]): readonly string[] {
  const changed = [
    ...previous.filter((entry, index) => entry !== current[index]),
    ...current.filter((entry, index) => entry !== previous[index]),
  ]
  return changed.map(({ key }) => getLatestSettingName(getTopLevelSettingName(key.text)))
}
