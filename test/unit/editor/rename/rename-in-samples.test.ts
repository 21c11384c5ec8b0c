/**
 * Round-trip test of rename on every named entity in the samples.
 *
 * A rename must not change the findings, and renaming back must restore the original files exactly. A rejected rename
 * must give a reason.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import { computeRename, prepareRename, type RenameResult } from '../../../../server/src/core/editor/rename/rename.ts'
import type { RenameTarget } from '../../../../server/src/core/refactorings/rename-target.ts'
import type { SourceFile } from '../../../../server/src/core/source/source-file.ts'
import type { Snapshot } from '../../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { sampleNames } from '../../../support/sample-names.ts'
import { share, sparse } from '../../../support/test-size.ts'

const samplesFolder = join(import.meta.dirname, '../../../../samples')

/** The expected rejections for each sample. Every other rename must succeed. */
const expectedRejections: Readonly<Record<string, readonly RegExp[]>> = {
  'ansible-mesh': [
    // The template selects as seeds the hosts that are not in this rack.
    /^Cannot rename r3 safely\. Replacing the name would also change node n1/,
  ],
  'k8ssandra-two-datacenters': [/because a Kubernetes operator manages this \w+ \(cluster.yaml\)/],
  // Lesson 9 has two revisions of one cluster side by side.
  course: [/^Keyspace `system_auth` is a system keyspace/, /would also change node before\//],
  failover: [/^Keyspace `system_auth` is a system keyspace/],
  'lost-quorum': [/^Keyspace `system_auth` is a system keyspace/],
  'two-clusters': [/^Keyspace `system_auth` is a system keyspace/],
  'site-gateways': [/^Keyspace `system_auth` is a system keyspace/],
  'two-datacenters': [/^Keyspace `system_auth` is a system keyspace/],
  'two-hours-apart': [/^Keyspace `system_auth` is a system keyspace/],
  'mtu-above-underlay': [/^This public key is derived from the PrivateKey in .*wg0.conf/],
  'one-sided-mesh': [/^This public key is derived from the PrivateKey in .*wg0.conf/],
  residency: [/^Keyspace `system_auth` is a system keyspace/],
}

/** Samples whose folders are revisions of one cluster, which would never be in the same workspace. */
const revisionSamples = new Set(['adding-a-datacenter', 'rolling-upgrade', 'upgrade'])

/** This sample has only saved output, which is never edited. */
const savedOutputSample = 'running-cluster'

test.each(sampleNames.filter(sample => !revisionSamples.has(sample) && sample !== savedOutputSample))(
  'samples/%s',
  sample => {
    const snapshot = analyzeFiles(readSample(sample))
    const rejections = new Set<string>()
    const renames = []
    for (const { what: target, path, offset } of listRenameTargets(snapshot, rejections)) {
      const newName = createNewName(target)
      const result = runToCompletion(computeRename(snapshot, path, offset, newName))!
      if (result.ok) renames.push({ target, newName, result: result.value })
      else rejections.add(result.error)
    }
    expect(renames.length).toBeGreaterThan(0)
    for (const { target, newName, result } of share(renames, sparse)) expectRoundTrip(snapshot, target, newName, result)
    const allowed = expectedRejections[sample] ?? []
    expect([...rejections].filter(reason => !allowed.some(pattern => pattern.test(reason)))).toEqual([])
    expect(allowed.filter(pattern => ![...rejections].some(reason => pattern.test(reason)))).toEqual([])
  },
  180_000,
)

function expectRoundTrip(before: Snapshot, target: RenameTarget, newName: string, { edits }: RenameResult): void {
  const label = `${target.kind} ${target.name} → ${newName}`
  const after = runToCompletion(before.withEdits(edits))
  expect(listFindings(after), label).toEqual(listFindings(before))
  // The earliest edit keeps its offset, because no other edit precedes it in its file.
  // A rename changes the keyspace of a query, but cannot start there.
  const first = edits
    .filter(({ span }) => !span.file.path.endsWith('/queries.cql'))
    .reduce((a, b) => (a.span.start <= b.span.start ? a : b))
  const offset = first.span.start + (first.newText.startsWith('"') ? 1 : 0)
  const reverted = runToCompletion(computeRename(after, first.span.file.path, offset, target.name))!
  if (!reverted.ok) throw new Error(`${label} and back: ${reverted.error}`)
  expect(listFileTexts(runToCompletion(after.withEdits(reverted.value.edits))), `${label} and back`).toEqual(
    listFileTexts(before),
  )
}

function listFileTexts({ parsed }: Snapshot): readonly string[] {
  return [...parsed.values()].map(({ file }) => `#- ${file.path}\n${file.text}`)
}

function readSample(sample: string): readonly SourceFile[] {
  const root = join(samplesFolder, sample)
  return readdirSync(root, { withFileTypes: true, recursive: true })
    .filter(entry => entry.isFile() && !['expected.txt', 'README.md'].includes(entry.name))
    .map(entry => join(entry.parentPath, entry.name))
    .sort()
    .map(path => ({ path: relative(root, path).replaceAll('\\', '/'), text: readFileSync(path, 'utf8') }))
}

function analyzeFiles(files: readonly SourceFile[]): Snapshot {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files })
  return workspace.snapshot()
}

/** Lists the file and rule of every finding, at all severities. */
function listFindings({ findings }: Snapshot): readonly string[] {
  return findings.map(({ rule, span }) => `${span.file.path} ${rule}`).sort()
}

/** Yields each renameable entity once, at the first word that names it. */
function* listRenameTargets(snapshot: Snapshot, rejections: Set<string>) {
  const seen = new Map<object | undefined, Set<string>>()
  for (const [path, { file }] of snapshot.parsed)
    for (const { index } of file.text.matchAll(/[\w.-]+/g)) {
      const result = prepareRename(snapshot, path, index)
      if (!result) continue
      if (!result.ok) {
        rejections.add(result.error)
        continue
      }
      const target = result.value
      const names = seen.get(target.scope) ?? new Set()
      seen.set(target.scope, names)
      const name = `${target.kind} ${target.name}`
      if (names.has(name)) continue
      names.add(name)
      yield { what: target, path, offset: index }
    }
}

/** Returns a new name that sorts after the old one in every ordering, so that the order of findings does not change. */
function createNewName({ kind, name }: RenameTarget): string {
  if (kind === 'address') return name.replace(/\d+$/, lastOctet => String(Number(lastOctet) + 100))
  if (kind === 'key') return 'hSDwCYkwp1R0i33ctD73Wg2/Og0mOBr066SpjqqbTmo='
  return `${name}x`
}
