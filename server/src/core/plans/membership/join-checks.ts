/**
 * How to tell that a new node has every write. A node that was silent for long enough while it joined still ends as UN,
 * but lacks what was written meanwhile. Only the logs show that, and each of the other nodes forgets it by itself.
 */

import { code, joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { adviseOnDownNodes } from '../../simulation/recovery/down-node-advice.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import type { PlanPrecondition } from '../procedure.ts'
import { forgetsJoiningNodes } from '../safety/stream-safety.ts'

export const mayHaveSingleReplicas = (cluster: Cluster): boolean =>
  adviseOnDownNodes(buildScenario(cluster)).copies !== 'elsewhere'

/** The shipped logback.xml zips system.log every midnight. */
const searchCommand = "zgrep -e 'previous bootstrap failure' -e FatClient system.log*"

/** Follows a sentence about the new node. `addAgain` says how it leaves and comes back. */
export function describeLogCheck(cluster: Cluster, addAgain: string): string | undefined {
  if (!forgetsJoiningNodes(cluster.version.series)) return undefined

  return joinSentences(
    `Search the logs since it started empty, including the zipped ones, with ${code(searchCommand)}.`,
    'Its own have no "previous bootstrap failure",',
    'and those of every other node, in all datacenters, have no "FatClient" with its address.',
    'If you find either, or a log is missing, it may lack writes: run `nodetool repair -full` on it before any cleanup.',
    mayHaveSingleReplicas(cluster) && `A repair cannot restore rows at RF 1. For those, ${addAgain}.`,
  )
}

export const listCleanupPreconditions = ({ version }: Cluster): readonly PlanPrecondition[] =>
  forgetsJoiningNodes(version.series)
    ? [{ description: 'Every new node has passed its Verify, including the logs.' }]
    : []
