/** Reports an edit of a value that a node saved when it joined the cluster and checks at every start. */
import type { Pair } from '../../changes/match-by-keys.ts'
import { findSavedStateConflicts, type SavedStateConflict } from '../../changes/saved-state.ts'
import { joinSentences } from '../../format/message-template.ts'
import { datacenterLocationEntity, type Entity, nodeSettingEntity, rackLocationEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { appendLines } from '../line-edits.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { createRevertFixes, describeNodeCapitalized } from './change-messages.ts'

export default defineRule({
  id: 'change/immutable-setting',
  scope: 'change',
  effects: ['refuses', 'loses-data'],
  certainty: 'proven',
  versions: 'all',
  title: 'edit of what a node has saved for good',
  rationale: joinSentences(
    'A node saves the name of its cluster, its partitioner, the number of its tokens, its datacenter and its rack when',
    'it joins, and compares them at each start. It refuses to start when the files say something else; 5.0 with another',
    'partitioner skips all of its tables and joins as an empty node.',
  ),
  remedy: joinSentences(
    'Write the old value again. To change it for real, take the nodes out one by one and let them join anew, or add a',
    'new datacenter that has the new value.',
  ),
  sources: [
    'Cassandra: SystemKeyspace.checkHealth (Saved cluster name)',
    'Cassandra: StorageService (Cannot change the number of tokens)',
    'Cassandra: StartupChecks (Cannot start node if snitch)',
    'Measured: restarts of nodes with data, 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  invalid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=row7
#    ^^^^ 💡 error[change/immutable-setting]: r3
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- edit
#- dc1/db1/cassandra.yaml (patch)
partitioner: RandomPartitioner
#            ^^^^^^^^^^^^^^^^^ 💡 error[change/immutable-setting]: starts empty
`,
  ],
  valid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
partitioner: Murmur3Partitioner
`,
  *check({ nodes }) {
    for (const pair of nodes) yield* checkSavedState(pair)
  },
  checkTemplateEdit: checkSavedState,
})

function* checkSavedState(pair: Pair<Node>): Iterable<Violation> {
  for (const conflict of findSavedStateConflicts(pair)) {
    if (conflict.reaction !== 'refuses' && conflict.reaction !== 'starts-empty') continue
    // A single line that changes both the datacenter and the rack is reported once.
    if (conflict.fact === 'rack' && sharesSpanWithDatacenter(pair, conflict)) continue
    yield {
      span: conflict.span ?? pair.after.span,
      effect: conflict.reaction === 'refuses' ? 'refuses' : 'loses-data',
      message: describeConflict(pair.after, conflict),
      entities: [getConflictEntity(pair.after, conflict)],
      relatedEntities: [pair.after],
      fixes: () => createFixes(pair.after, conflict),
    }
  }
}

function sharesSpanWithDatacenter(pair: Pair<Node>, rackConflict: SavedStateConflict): boolean {
  return findSavedStateConflicts(pair).some(
    ({ fact, span }) =>
      fact === 'datacenter' && span?.file === rackConflict.span?.file && span?.start === rackConflict.span?.start,
  )
}

function getConflictEntity(node: Node, { fact }: SavedStateConflict): Entity {
  if (fact === 'datacenter') return datacenterLocationEntity(node)
  return fact === 'rack' ? rackLocationEntity(node) : nodeSettingEntity(node, fact)
}

function describeConflict(node: Node, { fact, saved, configured, span, reaction }: SavedStateConflict): string {
  const willNotStart = `${describeNodeCapitalized(node)} refuses to start`
  switch (fact) {
    case 'cluster_name':
      return joinSentences(
        `${willNotStart}: its data are of cluster "${saved}", not "${configured}".`,
        `A cluster keeps its name: write ${saved} again.`,
      )
    case 'partitioner':
      return reaction === 'refuses'
        ? `${willNotStart}: its data are placed by ${saved}, not ${configured}. Write ${saved} again.`
        : joinSentences(
            `${describeNodeCapitalized(node)} starts empty: it skips every table that ${saved} has placed, and joins as a new node.`,
            `Write ${saved} again.`,
          )
    case 'num_tokens':
      return joinSentences(
        span
          ? `${willNotStart}: it has ${saved} tokens, and num_tokens says ${configured}.`
          : `${willNotStart}: it has ${saved} tokens, and without num_tokens it is to have ${configured}.`,
        `Write num_tokens: ${saved}; another number is for nodes that join anew.`,
      )
    case 'datacenter':
    case 'rack':
      return joinSentences(
        `${willNotStart}: its data say ${fact} ${saved}, its files ${configured}.`,
        `Write ${saved} again; to move it, decommission it and let it join anew.`,
      )
  }
}

function createFixes(node: Node, { fact, saved, span, previousSpan }: SavedStateConflict): readonly Fix[] {
  if (span) return createRevertFixes(span, previousSpan)
  if (fact !== 'num_tokens' || !node.yaml?.root) return []
  const line = `num_tokens: ${saved}`
  return [{ title: `Write ${line}`, safe: false, edits: [appendLines(node.yaml.root.span, line)] }]
}
