/** Completes the change of a seed list with the seeds that come and go. */

import type { ModelComparison } from '../changes/comparison.ts'
import { listSeedTexts } from '../changes/setting-changes.ts'
import { msg } from '../format/message-template.ts'
import { formatList } from '../format/text-format.ts'
import type { Node } from '../model/node/node.ts'
import type { ReviewedChange } from './change-actions.ts'

export function describeSeedChange(change: ReviewedChange, { clusters, templates }: ModelComparison): ReviewedChange {
  if (change.kind !== 'setting' || change.key !== 'seed_provider') return change
  const cluster = clusters.find(({ after }) => after.nodes.includes(change.nodes[0]!))
  const pair = (cluster?.nodes ?? templates).find(({ after }) => after === change.nodes[0])
  const seeds = pair && listSeedTexts(pair)
  // Values that are not shown may be secret.
  const { before, after, isPartial } = change
  if (!seeds || before === undefined || after === undefined || isPartial?.before || isPartial?.after) return change

  const describe = (verb: string, side: 'before' | 'after', other: readonly string[]): readonly string[] => {
    const names = seeds[side].filter(seed => !other.includes(seed)).map(seed => nameSeed(seed, cluster?.[side].nodes))
    return names.length > 0 ? [`${verb} ${formatList(names, names.length)}`] : []
  }
  const parts = [...describe('gains', 'after', seeds.before), ...describe('loses', 'before', seeds.after)]
  if (parts.length === 0) return change
  return { ...change, description: msg`The seed list of [node|nodes] ${change.nodes} ${parts.join(', and ')}.` }
}

function nameSeed(seed: string, nodes: readonly Node[] = []): string {
  const node = nodes.find(({ name, knownAddresses }) => name !== seed && knownAddresses.includes(seed))
  return node ? `${seed} (${node.name})` : seed
}
