/** Assesses an edit that no rule has to propose, so that a test can vary one fact at a time. */

import { finishedTask } from '../../../../server/src/core/control-flow/task.ts'
import { createEntityResolver } from '../../../../server/src/core/findings/entity-names.ts'
import type { RawFinding } from '../../../../server/src/core/findings/finding.ts'
import { listAdviceHarms } from '../../../../server/src/core/findings/finding.ts'
import type { FixHarm } from '../../../../server/src/core/rules/fix-harm.ts'
import { createSpan, type Span } from '../../../../server/src/core/source/span.ts'
import type { TextEdit } from '../../../../server/src/core/source/text-edit.ts'
import {
  assessFixes,
  createHarmContext,
  type HarmContext,
} from '../../../../server/src/core/workspace/fix-harms/assess-fixes.ts'
import type { Snapshot } from '../../../../server/src/core/workspace/snapshot.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

/** Replaces a text in each file that has it, and whose path contains `place`. */
export type Edit = readonly [place: string, text: string, newText: string]

export const load = (fixture: string): Snapshot => buildSnapshot(parseFixture(fixture))

export function findSpans({ parsed }: Snapshot, place: string, text: string): readonly Span[] {
  const files = [...parsed.values()]
    .map(({ file }) => file)
    .filter(file => file.path.includes(place) && file.text.includes(text))
  if (files.length === 0) throw new Error(`no file in ${place} has ${text}`)
  return files.map(file => createSpan(file, file.text.indexOf(text), file.text.indexOf(text) + text.length))
}

export const toTextEdits = (snapshot: Snapshot, [place, text, newText]: Edit): readonly TextEdit[] =>
  findSpans(snapshot, place, text).map(span => ({ span, newText }))

export const createFinding = (
  { clusters }: Snapshot,
  edits: readonly TextEdit[],
  fields: Partial<RawFinding> = {},
): RawFinding => ({
  rule: 'test/edit',
  severity: 'warning',
  effect: 'loses-data',
  certainty: 'proven',
  headline: 'It is wrong',
  detail: '',
  advice: { actions: { rule: { text: 'Edit it' } } },
  renderWithout: () => '',
  span: edits[0]!.span,
  related: [],
  entities: clusters.slice(0, 1),
  relatedEntities: [],
  fixes: () => finishedTask([{ title: 'Edit', edits, safe: true }]),
  ...fields,
})

/** `base` is the revision that is deployed. */
export const createContext = (
  snapshot: Snapshot,
  findings: readonly RawFinding[] = [],
  base?: Snapshot,
): HarmContext => ({
  ...createHarmContext(snapshot, createEntityResolver(snapshot), findings),
  findDeployed: base && (node => base.nodes.find(({ name }) => name === node.name)),
})

export function assessEdit(snapshot: Snapshot, edits: readonly TextEdit[], base?: string): readonly FixHarm[] {
  const context = createContext(snapshot, [], base ? load(base) : undefined)
  return listAdviceHarms(assessFixes(createFinding(snapshot, edits), context))
}

export function listHarms(fixture: string, edit: Edit, base?: string): readonly FixHarm[] {
  const snapshot = load(fixture)
  return assessEdit(snapshot, toTextEdits(snapshot, edit), base)
}

function listDetails(harm: FixHarm): readonly unknown[] {
  if (harm.kind === 'changes-stored-value') return [`from ${harm.stored} to ${harm.value}`]
  if (harm.kind === 'joins-rings')
    return [`to ${harm.member.name}`, harm.staysSeed && 'as seed', !harm.isDecided && 'undecided']
  if (harm.kind === 'moves-replicas')
    return [harm.datacenter, harm.rf, harm.changesStrategy && 'new strategy', !harm.hasPlan && 'no plan']
  return harm.kind === 'deletes-data' ? harm.objects : []
}

/** Returns a line such as `certainly makes-seed db2, skips-bootstrap`. */
export const formatHarms = (harms: readonly FixHarm[]): string =>
  harms
    .map(harm =>
      [
        harm.isCertain && 'certainly',
        harm.kind,
        ...('nodes' in harm ? harm.nodes.map(({ name }) => name) : []),
        ...listDetails(harm),
      ]
        .filter(Boolean)
        .join(' '),
    )
    .join(', ')
