/** Findings as JSON, version 1: the contract that scripts rely on. A change of it is a new version. */

import type { Finding } from '../core/findings/finding.ts'
import { jsonForPrograms } from '../core/format/names-as-data.ts'
import { count } from '../core/format/words.ts'
import { docsOf } from '../core/help/documentation-address.ts'
import type { Fix } from '../core/rules/rule.ts'
import { withoutSecrets } from '../core/source/hidden-secret.ts'
import { rangeOf } from '../core/source/range-from-one.ts'
import type { Span } from '../core/source/span.ts'

export interface Summary {
  /** Judged, and how many of them were named. */
  readonly files: number
  readonly named: number
  readonly nodes: number
  readonly clusters: number
}

type ShownPath = (path: string) => string

export function printJson(
  findings: readonly Finding[],
  summary: Summary,
  version: string,
  shownPath: ShownPath,
): string {
  return `${jsonForPrograms(checkReport(findings, summary, version, shownPath))}\n`
}

export type CheckReport = ReturnType<typeof checkReport>

/** What `foretell check --format json` prints, as an object. */
export function checkReport(
  findings: readonly Finding[],
  { files, nodes, clusters }: Omit<Summary, 'named'>,
  version: string,
  shownPath: ShownPath,
) {
  const countOf = (severity: string) => findings.filter(finding => finding.severity === severity).length
  return {
    version: 1 as const,
    tool: { name: 'foretell', version },
    summary: {
      files,
      nodes,
      clusters,
      errors: countOf('error'),
      warnings: countOf('warning'),
      infos: countOf('info'),
      hints: countOf('hint'),
    },
    findings: findings.map(finding => findingAsJson(finding, shownPath)),
  }
}

export function findingAsJson(finding: Finding, shownPath: ShownPath) {
  const placeIn = (span: Span) => ({ file: shownPath(span.file.path), range: rangeOf(span) })
  return {
    rule: finding.rule,
    severity: finding.severity,
    effect: finding.effect,
    certainty: finding.certainty,
    message: finding.message,
    ...placeIn(finding.span),
    ...(finding.places.length > 1 ? { places: finding.places.slice(1).map(({ span }) => placeIn(span)) } : {}),
    related: finding.related.map(({ at, message }) => ({
      ...placeIn(at),
      message,
    })),
    docs: docsOf(finding.rule),
    id: finding.id,
    about: finding.names(),
    fixes: fixesToShow(finding).map(({ title, safe, edits }) => ({
      title,
      safe,
      edits: edits.map(({ at, newText }) => ({ ...placeIn(at), newText })),
    })),
  }
}

/** Programs get the text of a fix; one that would write a secret again is applied by `--fix` and the editor alone. */
export function fixesToShow(finding: Finding): readonly Fix[] {
  const isOpen = (line: string) => /^\s*PublicKey\s*=/.test(line) || withoutSecrets(line) === line
  return finding.fixes().filter(({ edits }) => edits.every(({ newText }) => newText.split('\n').every(isOpen)))
}

/** `3 files, judged with 14 files, 6 nodes, 1 cluster`: what is shown may be a part of what was judged. */
export function judgedWords({ files, named, nodes, clusters }: Summary): string {
  const judged = [count(files, 'file'), nodes > 0 && count(nodes, 'node'), clusters > 0 && count(clusters, 'cluster')]
  const words = judged.filter(Boolean).join(', ')
  return named === files ? words : `${count(named, 'file')}, judged with ${words}`
}
