/** What an edit does as JSON, version 1: the contract that scripts rely on. A change of it is a new version. */

import type { ChangeReport } from '../core/change-review/change-report.ts'
import type { Change } from '../core/changes/change.ts'
import { rangeOf } from '../core/source/range-from-one.ts'
import type { Unopened } from './host.ts'
import { findingAsJson } from './print-json.ts'

export interface ShownChanges {
  /** As it was asked for. */
  readonly base: string
  /** Files of the base that cannot be read. */
  readonly missing: readonly Unopened[]
  shownPath(path: string): string
}

export function changesAsJson(report: ChangeReport, { base, missing, shownPath }: ShownChanges) {
  const findings = (of: ChangeReport['added']) => of.map(finding => findingAsJson(finding, shownPath))
  return {
    version: 1,
    base,
    changes: report.changes.map(change => changeAsJson(change, shownPath)),
    findings: { new: findings(report.added), fixed: findings(report.fixed) },
    resilience: report.resilience.flatMap(({ isExact, ...row }) => (isExact ? [row] : [])),
    moved: report.moved,
    procedures: report.procedures.map(({ name, title, why, isOutOfOrder, steps }) => ({
      name,
      title,
      why,
      isOutOfOrder,
      steps: steps.map(({ do: title, state, files, holds, survives }) => ({
        do: title,
        state,
        files: files.map(shownPath),
        holds,
        // Of other steps `foretell plan` tells it.
        // biome-ignore lint/suspicious/noThenProperty: the stable JSON has this name, and nobody awaits it.
        then: survives,
      })),
    })),
    unknown: [...report.unknown, ...missing.map(({ path, why }) => ({ fact: path, why }))],
  }
}

function changeAsJson(change: Change, shownPath: ShownChanges['shownPath']) {
  const { kind, nodes, key, before = null, after = null, takesEffect, command, override, at, side } = change
  return {
    kind,
    nodes: nodes.map(({ name }) => name),
    key,
    before,
    after,
    takesEffect,
    ...(command === undefined ? {} : { command }),
    ...(override === undefined ? {} : { override }),
    file: shownPath(at.file.path),
    range: rangeOf(at),
    ...(side === 'before' ? { side: 'base' } : {}),
  }
}
