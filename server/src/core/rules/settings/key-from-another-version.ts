/** A key that some other release has: refused by this one. */

import { amountOf, unitsIn } from '../../catalog/quantity.ts'
import { isSince } from '../../catalog/release.ts'
import { type ReleaseLine, releaseLines } from '../../catalog/releases/release-lines.ts'
import { acceptsKey, namesOf, topClass } from '../../catalog/settings-catalogue.ts'
import { firstPatchOf } from '../../catalog/settings-since-patch.ts'
import { sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { judgementOf, loadRefusalsOf } from '../../model/node/settings-verdict.ts'
import { fileThing, settingOf } from '../../model/thing.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { entrySearch } from '../../syntax/yaml/yaml-tree.ts'
import { unitOfOldName } from '../../validation/cassandra-yaml/load/convert-old-name.ts'
import type { LoadRefusal } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { deleteEntry, replace } from '../line-edits.ts'
import { type Fix, type Report, rule } from '../rule.ts'
import { entryAt } from './entry-words.ts'
import { linesWithKey } from './meant-key-words.ts'

export default rule({
  id: 'settings/key-from-another-version',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'key of another release of Cassandra',
  why: 'Cassandra does not start with a key that it does not know, also when an older release had it or a newer one will.',
  remedy: "Take the line out, or use the release's own key for the same thing.",
  sources: [
    'Cassandra: Config of each release, YamlConfigurationLoader',
    'asked of the jars of 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  bad: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
start_rpc: true
#^^^^^^^^ 💡 error[settings/key-from-another-version]: removed in 4.0
storage_compatibility_mode: NONE
#^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[settings/key-from-another-version]: new in 5.0
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  good: '#- cluster: 1x1',
  *check(node) {
    const { line } = node.release
    for (const refusal of loadRefusalsOf(node)) {
      const lines = refusal.kind === 'unknown-key' ? linesWithKey(refusal) : []
      if (lines.length === 0) continue
      const successor = refusal.owner === topClass ? successorIn(line, refusal.path) : undefined
      yield {
        at: refusal.at,
        message: sentences(
          `Cassandra ${line} refuses \`${refusal.path}\`: ${historyOf(lines, line)}.`,
          successor ? `Here it is \`${successor}\`.` : 'Remove the line.',
          refusal.suffix.trim(),
        ),
        about: [settingOf(node, refusal.path)],
        concerns: [fileThing(refusal.at.file)],
        fixes: () => fixesOf(node, refusal, successor),
      }
    }
    if (judgementOf(node)) yield* keysOfLaterPatches(node)
  },
})

/** Keys that came with a later patch of the same line. */
function* keysOfLaterPatches(node: Node): Iterable<Report> {
  const { line, patch, stated } = node.release
  if (!stated || patch === undefined) return
  for (const entry of entriesOfPatches(node.yaml?.root, line)) {
    const key = entry.key.text
    const first = firstPatchOf(line, key)
    if (first === undefined || patch >= first || entry.key.placeholder || !acceptsKey(line, key)) continue
    yield {
      at: entry.key.span,
      message: sentences(
        `Cassandra ${line}.${patch} refuses \`${key}\`: it is new in ${line}.${first}.`,
        'Remove the line, or upgrade first.',
      ),
      about: [settingOf(node, key)],
      fixes: () => [{ title: `Remove ${key}`, safe: false, edits: [deleteEntry(entry)] }],
    }
  }
}

const entriesOfPatches = entrySearch(({ key }, line: ReleaseLine) => firstPatchOf(line, key.text) !== undefined)

/** Another name of a setting that the line takes. */
function successorIn(line: ReleaseLine, key: string): string | undefined {
  return namesOf(key).find(name => name !== key && acceptsKey(line, name))
}

function fixesOf(node: Node, refusal: LoadRefusal, successor: string | undefined): readonly Fix[] {
  const found = entryAt(node.yaml?.root, refusal.path, refusal.keySpan)
  if (!found) return []
  const removal: Fix = { title: `Remove ${refusal.path}`, safe: false, edits: [deleteEntry(found.entry)] }
  if (successor === undefined || found.siblings.includes(successor)) return [removal]
  const edits = successorEdits(successor, found.entry)
  // Without the line its default would count, or the start miss it.
  return edits ? [{ title: `Write ${successor}`, safe: false, edits }] : [removal]
}

/** `removed in 4.0`, `new in 5.0`. */
function historyOf(lines: readonly ReleaseLine[], line: ReleaseLine): string {
  const first = lines[0]!
  if (!isSince(line, first)) return `it is new in ${first}`
  const gone = releaseLines.find(one => isSince(one, first) && !lines.includes(one))
  return `it was removed in ${gone ?? line}`
}

/** A new name's value under the old name that this line still has: its unit goes into the name. */
function successorEdits(successor: string, { key, value }: YamlEntry): readonly TextEdit[] | undefined {
  const renamed = replace(key.span, successor)
  const unit = unitOfOldName(successor)
  const match = value?.kind === 'scalar' ? /^(\d{1,18})([a-zA-Zµ/]+)$/.exec(value.text) : undefined
  if (!value || !unit || !match) return [renamed]
  const amount = unitsIn(unit.kind).includes(match[2]!) ? amountOf(BigInt(match[1]!), match[2]!, unit.kind) : undefined
  if (amount === undefined || amount % unit.amount !== 0) return undefined
  return [renamed, replace(value.span, String(amount / unit.amount))]
}
