/** Applies the fixes and suppressions of the rule examples in each form of deployment that can express them. */

import { describe, expect, test } from 'vitest'
import { getSuppressionAction } from '../../../server/src/core/editor/quick-fix.ts'
import { expandOccurrences, listFixes } from '../../../server/src/core/findings/finding.ts'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'
import { applyEdits, type TextEdit } from '../../../server/src/core/source/text-edit.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { summarizeRenderedFile } from '../../../server/src/core/workspace/source-fixes/rendered-settings.ts'
import { findFixProblems } from '../../properties/fix-checks.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { isFullSize, share } from '../../support/test-size.ts'
import { exampleForms } from './example-forms.ts'

const examples = allRules
  .filter(({ scope, invalid }) => scope !== 'change' && invalid.includes('💡'))
  .map(({ id, invalid }) => ({ id, fixture: parseFixture(invalid) }))

/** These numbers only guard against a form that silently stops producing findings or fixes. */
const minFixedRules: Readonly<Record<string, number>> = {
  'Compose with an anchor': 30,
  'Compose with an env file': 30,
  Ansible: 60,
  K8ssandra: 18,
  ConfigMap: 20,
  'shell script': 12,
  Python: 10,
}

function applyToSnapshot(snapshot: Snapshot, edits: readonly TextEdit[]): Snapshot {
  const files = edits.map(({ span }) => snapshot.parsed.get(span.file.path)!.file)
  return snapshot.withTexts(new Map(files.map(file => [file.path, applyEdits(file, edits)])))
}

const listOccurrences = ({ findings }: Snapshot, id: string) =>
  findings.filter(({ rule }) => rule === id).flatMap(expandOccurrences)
const summarize = ({ renderedFiles }: Snapshot) => renderedFiles.map(({ file }) => summarizeRenderedFile(file))

describe.each(Object.entries(exampleForms))('%s', (name, toForm) => {
  const cases = share(examples).flatMap(({ id, fixture }) => {
    const files = toForm(fixture.files, fixture.version?.series ?? '5.0')
    const converted = { ...fixture, files, isolated: false }
    return files.length === 0 ? [] : [{ id, fixture: converted, snapshot: buildSnapshot(converted) }]
  })

  test('each fix removes its finding and causes no new problem', () => {
    const fixedRules = new Set<string>()
    const problems = cases.flatMap(({ id, fixture, snapshot }) => {
      const findings = snapshot.findings.filter(({ rule }) => rule === id)
      const fixes = findings.flatMap(finding => listFixes(finding))
      if (fixes.length === 0) return []
      fixedRules.add(id)
      const count = listOccurrences(snapshot, id).length
      const ineffective = fixes.filter(
        ({ edits }) => listOccurrences(applyToSnapshot(snapshot, edits), id).length >= count,
      )
      return [
        ...ineffective.map(({ title }) => `${id} "${title}": the finding remains`),
        ...findFixProblems(fixture, id),
      ]
    })
    expect(problems).toEqual([])
    expect(fixedRules.size).toBeGreaterThanOrEqual(isFullSize ? minFixedRules[name]! : 1)
  }, 120_000)

  test('the Suppress action hides its finding and changes no configuration', () => {
    const problems = cases.flatMap(({ id, fixture, snapshot }) => {
      const [finding] = id.startsWith('suppressions/') ? [] : listOccurrences(snapshot, id)
      if (!finding) return []
      const action = getSuppressionAction(snapshot, finding.span.file.path, [finding])
      if (!action) return [`${id}: no action`]
      // A fork does not trace causes, so it would have no suspected cause to suppress.
      const files = fixture.files.map(file => ({ ...file, text: applyEdits(file, action.edits) }))
      const after = buildSnapshot({ ...fixture, files })
      expect(summarize(after), id).toEqual(summarize(snapshot))
      return after.suppressed.some(({ finding }) => finding.rule === id) ? [] : [`${id}: not suppressed`]
    })
    expect(problems).toEqual([])
  }, 120_000)
})
