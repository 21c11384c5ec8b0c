/** Keeps baselines and suppressions valid where earlier releases reported the other side of a disagreement. */

import type { Cluster } from '../../model/cluster/cluster.ts'
import { leadsByEvidence, type Side } from '../../model/cluster/rank-sides.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { NodeValueGroup } from '../../model/node/value-groups.ts'
import type { FormerFinding } from '../rule.ts'

type Group = NodeValueGroup<string> & Side

/** They let a shipped placeholder win like any other value, and then reported the nodes with the chosen one. */
export function listFormerlyBlamed(
  cluster: Cluster,
  { rule, key }: { readonly rule: string; readonly key: string },
  sides: readonly Group[],
  wrong: Group,
): readonly FormerFinding[] {
  if (!wrong.isPlaceholder || !leadsByEvidence(cluster, sides, wrong)) return []
  return sides[0]!.nodes.map(({ node, span }) => ({
    rule,
    entity: nodeSettingEntity(node, key),
    span: span ?? node.span,
  }))
}
