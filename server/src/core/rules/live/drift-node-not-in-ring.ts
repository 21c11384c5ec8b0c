import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { findReplacement } from '../../model/node/replacement.ts'
import { isOnlyObserved, listNonMembers, listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { listOutputDifferences } from '../../model/observed/differences.ts'
import { type Fact, knownValue } from '../../source/fact.ts'
import { defineRule, type ViolationText } from '../rule.ts'
import { reportDifference } from '../shared/output-differences.ts'

export default defineRule({
  id: 'live/drift-node-not-in-ring',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  affects: 'its-nodes',
  warnsOfOutage: false,
  title: 'configured node that is not a member of the running cluster',
  description: joinSentences(
    'Reports a node that has configuration files, but is not in the running cluster.',
    'The rule needs saved output that lists all nodes, such as `nodetool status`.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'The cluster tolerates fewer failures than your files suggest, because the missing node holds no replicas.',
      'If it is a seed, other nodes cannot find the cluster through it.',
    ),
    'The node may be new, may have been removed, or may have formed its own cluster.',
  ),
  remedy: joinParagraphs(
    'The fix depends on the node:',
    bulletList(
      'If it has joined since you saved the output, save that again.',
      'If it was removed, delete its configuration files from this project.',
      'If it has yet to join, give it `state: new` in foretell.yaml until then.',
      'If it is running, compare `nodetool status` on this node and on the other nodes.',
    ),
  ),
  sources: ['Measured: nodetool status lists every member, up or down, 3.11.19 to 6.0-alpha2'],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
listen_address: 10.20.1.13
#               ^^^^^^^^^^ warning[live/drift-node-not-in-ring]: db3
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      r2
`,
  valid: `
#- cluster: 1x2
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
DN  10.20.1.12  12 GiB  16      100.0%            ...      r2
`,
  *check(cluster) {
    const seeds = new Set(
      cluster.nodes.flatMap(node => knownValue(node.seeds)?.map(({ value }) => value.address) ?? []),
    )
    for (const difference of listOutputDifferences(cluster, 'only-in-files', 'moved')) {
      const { node, kind } = difference
      const address = node.addresses.effectiveBroadcast
      // A new address takes effect at the next restart, so only a doubt about the output's age is news.
      if (kind === 'moved' && !difference.isFound) continue

      yield reportDifference(cluster, difference, {
        span: (address.kind === 'known' && address.span) || node.span,
        ...describeAbsence(node, address.kind === 'known' && seeds.has(address.value)),
        warnsOfOutage: !difference.isFound && mayBeMistyped(cluster, node),
        entities: [node],
      })
    }
  },
})

/** Checks whether these may be the files of a member in the same rack, which would restart with the wrong address. */
function mayBeMistyped(cluster: Cluster, node: Node): boolean {
  const withoutFiles = listObservedNodes(cluster).filter(isOnlyObserved)
  // With more such members, the files show only some of the hosts.
  if (withoutFiles.length > listNonMembers(cluster).length || findReplacement(node)?.stage === 'pending') return false

  const mayEqual = (own: Fact<string>, saved: Fact<string>): boolean =>
    own.kind !== 'known' || own.value === knownValue(saved)
  return withoutFiles.some(
    ({ location, observed }) =>
      observed!.state === 'up' &&
      mayEqual(node.location.datacenter, location.datacenter) &&
      mayEqual(node.location.rack, location.rack),
  )
}

function describeAbsence(node: Node, isSeed: boolean): ViolationText {
  const { target, stage } = findReplacement(node) ?? {}
  if (stage === 'pending')
    return {
      headline: text`Node ${node} has not replaced ${target ?? 'the dead node'} yet`,
      help: 'When it has joined, save the output again',
    }

  return {
    headline: text`Node ${node} is not a member of the running cluster, so it holds no replicas`,
    detail: isSeed ? 'It is listed as a seed, so it would join without receiving its share of the data.' : undefined,
    help: msg`If it has joined since, save the output again. If it was removed, delete its files from this project. If it has yet to join, ${isSeed && 'remove it from the seed lists and '}give it \`state: new\` in foretell.yaml until then`,
  }
}
