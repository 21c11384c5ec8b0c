/**
 * Applies the first fix of every rule's examples, and tests that it leads to no further finding of any severity about
 * the same setting. Unlike in `fixes.test.ts`, a finding that the fixed one had superseded counts too.
 */

import { expect, test } from 'vitest'
import type { FindingOccurrence } from '../../server/src/core/findings/finding.ts'
import { listFixes } from '../../server/src/core/findings/finding.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { applyEdits, type TextEdit } from '../../server/src/core/source/text-edit.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { type Fixture, parseFixture } from '../support/fixture.ts'

/** By rule, the rules that may report its setting after the fix, with the reason. */
const exceptions: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'assertions/names-nothing': {
    'consistency/non-local-level': 'Once a workload names a keyspace that exists, its own levels are judged',
    'consistency/read-may-miss-write': 'The same',
  },
  'consistency/local-serial-in-two-datacenters': {
    'consistency/non-local-level': 'Only SERIAL is safe there, and it does cross datacenters',
  },
  'hints/unknown-datacenter': {
    'hints/switched-off': 'With the name corrected, the setting does what it was meant to',
  },
  'jvm/compressed-oops-lost': { 'jvm/large-heap': 'Who has chosen G1 keeps a large heap, which is only an info' },
  'seeds/empty-entry': { 'seeds/lists-differ': 'The list in the example also lacks a seed of the others' },
  'suppressions/unknown-rule': { 'suppressions/needless': 'The example has no finding for the corrected id' },
}

function listOccurrences(fixture: Fixture, files: readonly SourceFile[]): readonly FindingOccurrence[] {
  const workspace = createWorkspace({
    today: fixture.today ?? '2026-06-01',
    isolated: fixture.isolated,
    // Tracing withdraws some of the fixes that this is to try.
    skipsCauses: true,
    ...(fixture.version ? { versionOverride: fixture.version } : {}),
  })
  workspace.apply({ set: files })
  return workspace.snapshot().findings.flatMap(({ occurrences }) => occurrences)
}

const listSettings = ({ entities }: FindingOccurrence): readonly string[] =>
  entities.flatMap(entity => (entity.kind === 'setting' ? entity.name : []))

/** Checks whether a finding in the edited files is on a line that an edit wrote. */
function isOnWrittenLine({ span }: FindingOccurrence, edits: readonly TextEdit[]): boolean {
  const own = edits.filter(edit => edit.span.file.path === span.file.path).sort((a, b) => a.span.start - b.span.start)
  const lineStart = span.file.text.lastIndexOf('\n', span.start - 1) + 1
  const lineEnd = `${span.file.text}\n`.indexOf('\n', span.start)

  let shift = 0
  return own.some(({ span: { start, end }, newText }) => {
    const from = start + shift + newText.length - newText.trimStart().length
    shift += newText.length - (end - start)
    return !span.isAnchor && newText.trim() !== '' && from <= lineEnd && lineStart < from + newText.trim().length
  })
}

function listFurtherFindings(rule: string, example: string): readonly FindingOccurrence[] {
  const fixture = parseFixture(example)
  const before = listOccurrences(fixture, fixture.files)

  return before.flatMap(fixed => {
    const edits = fixed.rule === rule ? listFixes(fixed)[0]?.edits : undefined
    if (!edits) return []

    const files = new Map(fixture.files.map(file => [file.path, file]))
    for (const { file } of edits.map(({ span }) => span))
      files.set(file.path, { path: file.path, text: applyEdits(file, edits) })

    const isOld = (finding: FindingOccurrence): boolean =>
      before.some(other => other !== fixed && other.rule === finding.rule && other.headline === finding.headline)
    const isAboutSetting = (finding: FindingOccurrence): boolean =>
      isOnWrittenLine(finding, edits) || listSettings(finding).some(name => listSettings(fixed).includes(name))
    return listOccurrences(fixture, [...files.values()]).filter(finding => !isOld(finding) && isAboutSetting(finding))
  })
}

const rulesWithFixes = allRules.flatMap(({ id, scope, invalid, moreInvalid = [] }) => {
  const examples = [invalid, ...moreInvalid].filter(example => example.includes('💡'))
  return scope !== 'change' && examples.length > 0 ? { id, examples } : []
})

test.each(rulesWithFixes)('$id', ({ id, examples }) => {
  const further = examples.flatMap(example => listFurtherFindings(id, example))
  const excused = Object.keys(exceptions[id] ?? {})

  expect(further.flatMap(({ rule, headline }) => (excused.includes(rule) ? [] : `${rule}: ${headline}`))).toEqual([])
  expect(excused.filter(rule => !further.some(finding => finding.rule === rule))).toEqual([])
})
