/** Restarts that clients do not notice: which nodes may be down together, and how it is done. */

import { list } from '../format/words.ts'
import type { Node } from '../model/node/node.ts'
import { restartPlanOf } from '../reports/restart-plan.ts'
import { type Drafts, draftsOf } from './file-drafts.ts'
import { nodetool } from './operator-commands.ts'
import type { Action, Condition, Situation, Step } from './procedure.ts'

/** Batches of the cluster as it is in this situation, with these nodes alone; none without any. */
export function batchesOf({ cluster }: Situation, nodes: readonly Node[]): readonly (readonly string[])[] {
  const names = new Set<string>(nodes.map(({ name }) => name))
  return restartPlanOf(cluster)
    .batches.map(batch => batch.filter(name => names.has(name)))
    .filter(batch => batch.length > 0)
}

export function restartOf(now: Situation, nodes: readonly Node[], says?: string): readonly Action[] {
  const batches = batchesOf(now, nodes)
  return batches.length === 0 ? [] : [{ kind: 'restart', batches, ...(says === undefined ? {} : { says }) }]
}

/** What must be so before nodes go down one after another. */
export function restartConditions({ cluster }: Situation): readonly Condition[] {
  const { unserved } = restartPlanOf(cluster)
  const stated = unserved.filter(({ login }) => login !== 'assumed')
  const hit = [...new Set(stated.map(({ keyspace, level, login }) => (login ? 'logins' : `${keyspace} at ${level}`)))]
  const logins = { says: 'system_auth has enough replicas for logins while a node is down; no file states them' }
  return [
    { says: 'every node is up: UN in the first column', ask: nodetool.status },
    hit.length === 0
      ? { says: 'clients go on while any one batch is down', holds: true }
      : { says: `clients go on while a node is down, but for ${list(hit, 4)}`, holds: false },
    ...(stated.length < unserved.length ? [logins] : []),
  ]
}

/** What differs between steps that write settings of nodes and restart them batch by batch. */
export interface RollingChange extends Pick<Step, 'do' | 'outOfOrder' | 'isPart'> {
  readonly holds?: readonly Condition[]
  readonly write: (drafts: Drafts, now: Situation) => void
  /** After the restarts. */
  readonly afterwards?: readonly Action[]
}

export const rollingStep = ({ holds = [], write, afterwards = [], ...step }: RollingChange): Step => ({
  ...step,
  promise: 'as before',
  restarts: true,
  holds: () => holds,
  edit(now) {
    const drafts = draftsOf(now)
    write(drafts, now)
    return drafts.texts
  },
  actions: now => [...restartOf(now, now.cluster.nodes), ...afterwards],
})
