/** What a node saved when it joined cannot be edited: it is compared at each start. */
import type { Pair } from '../../changes/pair-up.ts'
import { type SavedStateConflict, savedStateConflicts } from '../../changes/saved-state.ts'
import { sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { datacenterOfPlace, rackOfPlace, settingOf, type Thing } from '../../model/thing.ts'
import { appendLines } from '../line-edits.ts'
import { type Fix, type Report, rule } from '../rule.ts'
import { nodeFirst, restored } from './change-words.ts'

export default rule({
  id: 'change/immutable-setting',
  scope: 'change',
  effects: ['refuses', 'loses-data'],
  certainty: 'proven',
  releases: 'all',
  title: 'edit of what a node has saved for good',
  why: sentences(
    'A node saves the name of its cluster, its partitioner, the number of its tokens, its datacenter and its rack when',
    'it joins, and compares them at each start. It refuses to start when the files say something else; 5.0 with another',
    'partitioner skips all of its tables and joins as an empty node.',
  ),
  remedy: sentences(
    'Write the old value again. To change it for real, take the nodes out one by one and let them join anew, or add a',
    'new datacenter that has the new value.',
  ),
  sources: [
    'Cassandra: SystemKeyspace.checkHealth (Saved cluster name)',
    'Cassandra: StorageService (Cannot change the number of tokens)',
    'Cassandra: StartupChecks (Cannot start node if snitch)',
    'Measured: restarts of nodes with data, 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  bad: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=row7
#    ^^^^ 💡 error[change/immutable-setting]: r3
`,
  alsoBad: [
    `
#- cluster: 1x1
#- edit
#- dc1/db1/cassandra.yaml (patch)
partitioner: RandomPartitioner
#            ^^^^^^^^^^^^^^^^^ 💡 error[change/immutable-setting]: starts empty
`,
  ],
  good: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
partitioner: Murmur3Partitioner
`,
  *check({ nodes }) {
    for (const pair of nodes) yield* reportsOf(pair)
  },
  checkTemplateEdit: reportsOf,
})

function* reportsOf(pair: Pair<Node>): Iterable<Report> {
  for (const conflict of savedStateConflicts(pair)) {
    if (conflict.answer !== 'refuses' && conflict.answer !== 'starts-empty') continue
    // One line that moves both datacenter and rack is one fault.
    if (conflict.fact === 'rack' && isSaidWithDatacenter(pair, conflict)) continue
    yield {
      at: conflict.at ?? pair.after.span,
      effect: conflict.answer === 'refuses' ? 'refuses' : 'loses-data',
      message: wordsOf(pair.after, conflict),
      about: [thingOf(pair.after, conflict)],
      concerns: [pair.after],
      fixes: () => fixesOf(pair.after, conflict),
    }
  }
}

function isSaidWithDatacenter(pair: Pair<Node>, rack: SavedStateConflict): boolean {
  return savedStateConflicts(pair).some(
    ({ fact, at }) => fact === 'datacenter' && at?.file === rack.at?.file && at?.start === rack.at?.start,
  )
}

function thingOf(node: Node, { fact }: SavedStateConflict): Thing {
  if (fact === 'datacenter') return datacenterOfPlace(node)
  return fact === 'rack' ? rackOfPlace(node) : settingOf(node, fact)
}

function wordsOf(node: Node, { fact, saved, written, at, answer }: SavedStateConflict): string {
  const refuses = `${nodeFirst(node)} refuses to start`
  switch (fact) {
    case 'cluster_name':
      return sentences(
        `${refuses}: its data are of cluster "${saved}", not "${written}".`,
        `A cluster keeps its name: write ${saved} again.`,
      )
    case 'partitioner':
      return answer === 'refuses'
        ? `${refuses}: its data are placed by ${saved}, not ${written}. Write ${saved} again.`
        : sentences(
            `${nodeFirst(node)} starts empty: it skips every table that ${saved} has placed, and joins as a new node.`,
            `Write ${saved} again.`,
          )
    case 'num_tokens':
      return sentences(
        at
          ? `${refuses}: it has ${saved} tokens, and num_tokens says ${written}.`
          : `${refuses}: it has ${saved} tokens, and without num_tokens it is to have ${written}.`,
        `Write num_tokens: ${saved}; another number is for nodes that join anew.`,
      )
    case 'datacenter':
    case 'rack':
      return sentences(
        `${refuses}: its data say ${fact} ${saved}, its files ${written}.`,
        `Write ${saved} again; to move it, decommission it and let it join anew.`,
      )
  }
}

function fixesOf(node: Node, { fact, saved, at, wasAt }: SavedStateConflict): readonly Fix[] {
  if (at) return restored(at, wasAt)
  if (fact !== 'num_tokens' || !node.yaml?.root) return []
  const line = `num_tokens: ${saved}`
  return [{ title: `Write ${line}`, safe: false, edits: [appendLines(node.yaml.root.span, line)] }]
}
