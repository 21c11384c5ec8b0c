/** Findings as the diagnostics of their files. */

import type { Diagnostic } from 'vscode-languageserver'
import { addTo } from '../core/collections/groups.ts'
import { type Finding, type FindingHere, placeByPlace } from '../core/findings/finding.ts'
import { compareByPlace } from '../core/workspace/finding-order.ts'
import { toDiagnostic, type UriOf } from './to-lsp.ts'

export function diagnosticsByUri(
  findings: readonly Finding[],
  uriOf: UriOf,
  docsOf: (rule: string) => string,
): ReadonlyMap<string, readonly Diagnostic[]> {
  const byUri = new Map<string, FindingHere[]>()
  for (const finding of findings.flatMap(placeByPlace)) {
    const uri = uriOf(finding.span.file.path)
    if (uri === undefined) continue
    addTo(byUri, uri, finding)
  }
  return new Map([...byUri].map(([uri, there]) => [uri, diagnosticsOf(there, uriOf, docsOf)]))
}

/** Of one file, by place: in the same order whatever other files say. */
export function diagnosticsOf(
  findings: readonly FindingHere[],
  uriOf: UriOf,
  docsOf: (rule: string) => string,
): readonly Diagnostic[] {
  const inOrder = [...findings].sort((a, b) => compareByPlace(a, b))
  return inOrder.map(finding => toDiagnostic(finding, uriOf, docsOf))
}
