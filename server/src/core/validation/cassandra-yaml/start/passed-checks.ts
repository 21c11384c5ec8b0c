/**
 * Skips the startup checks that another file has passed with the same settings. Hosts differ in a few settings, and
 * each check reads only a few. The result is the same as running every check, in whatever order files are validated.
 *
 * Without this cache the first pass over 1,000 nodes takes about 15% more CPU time and reaches the cold start limit.
 */

import { LruCache } from '../../../cache/lru-cache.ts'
import { type ReleaseLine, releaseLines } from '../../../catalog/releases/release-lines.ts'
import { newestName } from '../../../catalog/settings-catalogue.ts'
import { isDeepEqual } from '../../../collections/deep-equal.ts'
import type { YamlEntry } from '../../../syntax/yaml/yaml-tree.ts'
import { mostEntriesKept } from '../../../syntax/yaml/yaml-tree.ts'
import { type StartConfig, topOf } from './start-config.ts'
import type { StartRefusal } from './start-refusal.ts'

/** It asks for settings through start-config.ts alone. */
export type StartCheck = (config: StartConfig) => Iterable<StartRefusal>

interface ValidationRun {
  readonly entries: readonly YamlEntry[]
  /** All beside the entries that an answer depends on, as plain data. */
  readonly circumstances: unknown
  /** With the newest names of the settings that each has looked at. */
  readonly passed: ReadonlyMap<StartCheck, ReadonlySet<string>>
}

const lastRuns = new LruCache<ReleaseLine, ValidationRun>(releaseLines.length)

/** What the checks refuse, in their order. */
export function refusalsOfChecks(checks: readonly StartCheck[], config: StartConfig): readonly StartRefusal[] {
  const { line, yaml, file, surroundings, refusedKeys } = config
  const entries = file.table.unplaced
  const circumstances = [
    surroundings,
    file.mayHoldMore,
    yaml.template,
    yaml.keysMayBeElsewhere,
    yaml.keysElsewhere,
    refusedKeys,
  ]
  const last = lastRuns.get(line)
  const before = isDeepEqual(last?.circumstances, circumstances) ? last : undefined
  const differing = before ? differingSettings(before.entries, entries) : []
  const passed = new Map<StartCheck, ReadonlySet<string>>()
  const refusals: StartRefusal[] = []
  for (const check of checks) {
    const lookedAt = before?.passed.get(check)
    if (lookedAt && !differing.some(name => lookedAt.has(name))) passed.set(check, lookedAt)
    else {
      const [asked, count] = [new Set<string>(), refusals.length]
      for (const refusal of check({ line, yaml, surroundings, file, refusedKeys, asked })) refusals.push(refusal)
      if (refusals.length === count) passed.set(check, asked)
    }
  }
  if (entries.length <= mostEntriesKept) lastRuns.set(line, { entries, circumstances, passed })
  return refusals
}

/** By newest name. One that has only moved is among them: of two lines the later counts. */
function differingSettings(before: readonly YamlEntry[], now: readonly YamlEntry[]): readonly string[] {
  const differing = [...before.filter((one, at) => one !== now[at]), ...now.filter((one, at) => one !== before[at])]
  return differing.map(({ key }) => newestName(topOf(key.text)))
}
