/**
 * Hosts differ in a few settings, and a check of the start looks at a few. One that the host before has passed is
 * passed again where nothing differs that it looked at.
 */

import { isSameData } from '../../../cache/lasting-answers.ts'
import { catalogueOf, newestName, type ReleaseCatalogue } from '../../../catalog/settings-catalogue.ts'
import type { YamlEntry } from '../../../syntax/yaml/yaml-tree.ts'
import { mostEntriesKept } from '../../../syntax/yaml/yaml-tree.ts'
import { type StartConfig, topOf } from './start-config.ts'
import type { StartRefusal } from './start-refusal.ts'

/** It asks for settings through start-config.ts alone. */
export type StartCheck = (config: StartConfig) => Iterable<StartRefusal>

interface HostBefore {
  readonly entries: readonly YamlEntry[]
  /** All beside the entries that an answer depends on, as plain data. */
  readonly circumstances: unknown
  /** With the newest names of the settings that each has looked at. */
  readonly passed: ReadonlyMap<StartCheck, ReadonlySet<string>>
}

const hostsBefore = new WeakMap<ReleaseCatalogue, HostBefore>()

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
  const last = hostsBefore.get(catalogueOf(line))
  const before = isSameData(last?.circumstances, circumstances) ? last : undefined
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
  if (entries.length <= mostEntriesKept) hostsBefore.set(catalogueOf(line), { entries, circumstances, passed })
  return refusals
}

/** By newest name. One that has only moved is among them: of two lines the later counts. */
function differingSettings(before: readonly YamlEntry[], now: readonly YamlEntry[]): readonly string[] {
  const differing = [...before.filter((one, at) => one !== now[at]), ...now.filter((one, at) => one !== before[at])]
  return differing.map(({ key }) => newestName(topOf(key.text)))
}
