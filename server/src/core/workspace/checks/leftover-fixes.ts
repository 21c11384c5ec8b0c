/** Withdraws the fixes that are right only if a leftover section and file are the two ends of one tunnel. */

import type { RawFinding } from '../../findings/finding.ts'
import { noFixes } from '../../findings/revise-finding.ts'
import { interfaceTunnelEntity } from '../../model/entity.ts'
import type { Mesh } from '../../model/mesh/mesh.ts'
import { isLeftoverPair } from '../../model/mesh/mesh-queries.ts'

export function dropLeftoverFixes(findings: readonly RawFinding[], mesh: Mesh | undefined): readonly RawFinding[] {
  const peers = mesh?.tunnels.flatMap(({ a, b }) => (isLeftoverPair(a) ? [a, b] : [])) ?? []
  const comparesEnds = ({ span, related, entities, relatedEntities }: RawFinding): boolean =>
    peers.some(
      ({ iface, remote }) =>
        [...entities, ...relatedEntities].includes(interfaceTunnelEntity(iface, remote!)) ||
        (span.file === iface.file.file && related.some(other => other.span.file === remote!.file.file)),
    )
  return findings.map(finding => (comparesEnds(finding) ? { ...finding, fixes: noFixes } : finding))
}
