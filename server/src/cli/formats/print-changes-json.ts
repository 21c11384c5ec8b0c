/** JSON output of `foretell diff`, version 1. Scripts rely on this format, so any change to it needs a new version. */

import { getCommand, type ReviewedChange } from '../../core/change-review/change-actions.ts'
import { getEffect } from '../../core/change-review/change-effect.ts'
import type { ChangeReport } from '../../core/change-review/change-report.ts'
import { omitUndefined } from '../../core/collections/omit-undefined.ts'
import { mapCoveragePaths } from '../../core/source/not-analyzed.ts'
import { toOneBasedRange } from '../../core/source/one-based-range.ts'
import type { FileAccessError } from '../host.ts'
import { findingsToJson } from './print-json.ts'

export interface DiffOutputContext {
  /** The base as the user specified it. */
  readonly base: string
  /** Files of the base that cannot be read. */
  readonly missing: readonly FileAccessError[]
  formatPath(path: string): string
}

export function changeReportToJson(report: ChangeReport, { base, missing, formatPath }: DiffOutputContext) {
  const toJson = (findings: ChangeReport['added']) => findingsToJson(findings, formatPath)
  return {
    version: 1,
    base,
    changes: report.changes.map(change => changeToJson(change, formatPath)),
    findings: { new: toJson(report.added), fixed: toJson(report.fixed) },
    resilience: report.resilience.flatMap(({ isExact, ...row }) => (isExact ? [row] : [])),
    moved: report.moved,
    procedures: report.procedures.map(({ name, title, explanation, isOutOfOrder, steps }) => ({
      name,
      title,
      why: explanation,
      isOutOfOrder,
      steps: steps.map(({ title, state, files, preconditions, tolerance }) => ({
        do: title,
        state,
        files: files.map(formatPath),
        holds: preconditions,
        // Set only for completed steps. `foretell plan` reports it for the others.
        // biome-ignore lint/suspicious/noThenProperty: the stable JSON has this name, and nobody awaits it.
        then: tolerance,
      })),
    })),
    unknown: [...report.unknown, ...missing.map(({ path, reason }) => ({ fact: path, why: reason }))],
    coverage: mapCoveragePaths(report.coverage, formatPath),
    ...(report.withoutBase.length > 0 && {
      notCompared: report.withoutBase.map(({ path, cause }) => ({ file: formatPath(path), cause })),
    }),
    ...(report.unread.length > 0 && { notRead: report.unread.map(formatPath) }),
    ...(report.savedOutputs.length > 0 && { snapshot: { files: report.savedOutputs.map(formatPath) } }),
  }
}

const publicVersionName = 'release'

function changeToJson(change: ReviewedChange, formatPath: DiffOutputContext['formatPath']) {
  const { kind, nodes, key, before = null, after = null, action, override, steps, span, side } = change
  return {
    kind: kind === 'version' ? publicVersionName : kind,
    nodes: nodes.map(({ name }) => name),
    key: kind === 'version' ? publicVersionName : key,
    before,
    after,
    takesEffect: getEffect(change),
    action: action.kind,
    ...omitUndefined({ command: getCommand(change), procedure: action.kind === 'procedure' ? action.name : undefined }),
    ...(override === undefined ? {} : { override }),
    ...(steps === undefined ? {} : { steps }),
    file: formatPath(span.file.path),
    range: toOneBasedRange(span),
    ...(side === 'before' ? { side: 'base' } : {}),
  }
}
