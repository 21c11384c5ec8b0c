/**
 * Everything that has a name in a sample gets another one: then nothing is found that was not found before, and the old
 * name, given back, makes the very files of before. What keeps its name says why.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { withoutPause } from '../../../server/src/core/control-flow/in-slices.ts'
import { type Renaming, renameAt, renameableAt } from '../../../server/src/core/editor/rename/rename.ts'
import type { Renameable } from '../../../server/src/core/editor/rename/renaming.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'

const folder = join(import.meta.dirname, '../../../samples')

/** What is refused, sample by sample; all else gets its new name. */
const refusals: Readonly<Record<string, readonly RegExp[]>> = {
  'ansible-mesh': [
    // The template makes seeds of the hosts that are not in it.
    /^More depends on the name r3 than the places that spell it: node n1 would change/,
  ],
  'k8ssandra-two-datacenters': [
    / is declared in cluster.yaml to an operator, which makes pods and services by that name/,
  ],
  // Lesson 9 has two revisions of one cluster side by side.
  course: [/^system_auth is Cassandra's own keyspace/, /^More depends on .*: node before\//],
  'lost-quorum': [/^system_auth is Cassandra's own keyspace/],
  'two-datacenters': [/^system_auth is Cassandra's own keyspace/],
  'two-hours-apart': [/^system_auth is Cassandra's own keyspace/],
  'mtu-above-underlay': [/^This key follows from the PrivateKey in .*wg0.conf/],
  'one-sided-mesh': [/^This key follows from the PrivateKey in .*wg0.conf/],
}

/** Their folders are revisions of one cluster, which no workspace holds side by side. */
const revisions = new Set(['adding-a-datacenter', 'rolling-upgrade', 'upgrade'])

test.each(readdirSync(folder).filter(sample => !revisions.has(sample)))(
  'samples/%s',
  sample => {
    const snapshot = judged(filesOf(sample))
    const refused = new Set<string>()
    let renamed = 0
    for (const { what, path, offset } of everythingNamed(snapshot, refused)) {
      const newName = otherName(what)
      const answer = withoutPause(renameAt(snapshot, path, offset, newName))!
      if (!answer.ok) {
        refused.add(answer.error)
        continue
      }
      renamed++
      checkRenaming(snapshot, what, newName, answer.value)
    }
    expect(renamed).toBeGreaterThan(0)
    const allowed = refusals[sample] ?? []
    expect([...refused].filter(why => !allowed.some(pattern => pattern.test(why)))).toEqual([])
    expect(allowed.filter(pattern => ![...refused].some(why => pattern.test(why)))).toEqual([])
  },
  60_000,
)

function checkRenaming(before: Snapshot, what: Renameable, newName: string, { edits }: Renaming): void {
  const about = `${what.kind} ${what.name} → ${newName}`
  const after = withoutPause(before.withEdits(edits))
  expect(rulesOf(after), about).toEqual(rulesOf(before))
  // Nothing before it in its file moves it.
  const first = edits.reduce((a, b) => (a.at.start <= b.at.start ? a : b))
  const place = first.at.start + (first.newText.startsWith('"') ? 1 : 0)
  const back = withoutPause(renameAt(after, first.at.file.path, place, what.name))!
  if (!back.ok) throw new Error(`${about} and back: ${back.error}`)
  expect(textsOf(withoutPause(after.withEdits(back.value.edits))), `${about} and back`).toEqual(textsOf(before))
}

function textsOf({ parsed }: Snapshot): readonly string[] {
  return [...parsed.values()].map(({ file }) => `#- ${file.path}\n${file.text}`)
}

function filesOf(sample: string): readonly SourceFile[] {
  const root = join(folder, sample)
  return readdirSync(root, { withFileTypes: true, recursive: true })
    .filter(entry => entry.isFile() && !['expected.txt', 'README.md'].includes(entry.name))
    .map(entry => join(entry.parentPath, entry.name))
    .sort()
    .map(path => ({ path: relative(root, path).replaceAll('\\', '/'), text: readFileSync(path, 'utf8') }))
}

function judged(files: readonly SourceFile[]): Snapshot {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files })
  return workspace.snapshot()
}

/** Rule and file of every finding, of all severities. */
function rulesOf({ findings }: Snapshot): readonly string[] {
  return findings.map(({ rule, span }) => `${span.file.path} ${rule}`).sort()
}

/** Each thing once, at the first word that names it. */
function* everythingNamed(snapshot: Snapshot, refused: Set<string>) {
  const seen = new Map<object | undefined, Set<string>>()
  for (const [path, { file }] of snapshot.parsed)
    for (const { index } of file.text.matchAll(/[\w.-]+/g)) {
      const result = renameableAt(snapshot, path, index)
      if (!result) continue
      if (!result.ok) {
        refused.add(result.error)
        continue
      }
      const what = result.value
      const names = seen.get(what.within) ?? new Set()
      seen.set(what.within, names)
      const name = `${what.kind} ${what.name}`
      if (names.has(name)) continue
      names.add(name)
      yield { what, path, offset: index }
    }
}

/** Behind the old one in every order, so that nothing is found in another order. */
function otherName({ kind, name }: Renameable): string {
  if (kind === 'address') return name.replace(/\d+$/, last => String(Number(last) + 100))
  if (kind === 'key') return 'hSDwCYkwp1R0i33ctD73Wg2/Og0mOBr066SpjqqbTmo='
  return `${name}x`
}
