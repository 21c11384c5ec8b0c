import { checkSavedFact, type SavedStateConflict } from '../../changes/saved-state.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { claimedDatacenterEntity, claimedRackEntity, type Entity, nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { readObservedValues } from '../../model/node/stored-values.ts'
import { generalDecommissionAdvice } from '../../simulation/recovery/leaving-nodes.ts'
import { getSpanText } from '../../source/span.ts'
import { defineRule, type FindingEffect, type Fix, type Violation } from '../rule.ts'
import { addSetting, replaceSpan } from '../shared/line-edits.ts'

export default defineRule({
  id: 'live/drift-identity',
  scope: 'cluster',
  effects: ['refuses', 'loses-data', 'breaks-later'],
  certainty: 'proven',
  affects: 'its-nodes',
  warnsOfOutage: false,
  title: 'running node that will fail its next restart',
  description: joinParagraphs(
    joinSentences(
      'Reports a running node whose cluster name, partitioner, number of tokens,',
      'datacenter or rack differs from its configuration files.',
    ),
    'The running values come from output that you saved, such as `nodetool status`.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'The next restart of the node usually fails, maybe months later.',
      'A node saves its cluster name, partitioner, number of tokens, datacenter and rack when it joins,',
      'and checks them at startup.',
    ),
    'On Cassandra 5.0, a changed partitioner is worse: the node starts, but cannot read its data.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Change cassandra.yaml or the snitch file (such as cassandra-rackdc.properties)',
      'back to the value that the running node uses.',
    ),
    joinSentences(
      'If you need another datacenter, rack or number of tokens, decommission the node.',
      'Then add it again as a new, empty node.',
    ),
    generalDecommissionAdvice,
    'Do not force a node to start in another rack or datacenter, because Cassandra will not move the data.',
  ),
  errorMessages: [
    'Saved cluster name … != configured name …',
    'Cannot change the number of tokens from … to …',
    "Cannot start node if snitch's rack (…) differs from previous rack (…)",
  ],
  sources: [
    'Cassandra: SystemKeyspace.checkHealth (Saved cluster name)',
    'Cassandra: StorageService (Cannot change the number of tokens)',
    'Cassandra: StartupChecks (Cannot start node if snitch)',
  ],
  invalid: `
#- cluster: 1x2
#- dc1/db2/cassandra-rackdc.properties
dc=dc1
rack=r2
#    ^^ 💡 error[live/drift-identity]: row7
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      row7
`,
  moreInvalid: [
    `
#- cassandra: 5.0
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
partitioner: RandomPartitioner
#            ^^^^^^^^^^^^^^^^^ 💡 error[live/drift-identity]: unable to read its data
#- local.txt
 broadcast_address | partitioner                                 | release_version
-------------------+---------------------------------------------+-----------------
        10.20.1.11 | org.apache.cassandra.dht.Murmur3Partitioner |           5.0.9

(1 rows)
`,
    `
#- cassandra: 6.0
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
num_tokens: 16
#           ^^ 💡 warning[live/drift-identity]: ignores
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  4       100.0%            ...      r1
`,
  ],
  valid: `
#- cluster: 1x2
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      r2
`,
  fixed: { replace: 'rack=r2', with: 'rack=row7' },
  *check(cluster) {
    for (const node of cluster.nodes)
      for (const conflict of node.observed ? listConflicts(cluster, node) : [])
        yield {
          span: conflict.span ?? node.span,
          effect: effects[conflict.reaction],
          ...describeConflict(node, conflict),
          help: text`Set ${conflict.fact} to \`${conflict.saved}\``,
          related: conflict.previousSpan ? [{ span: conflict.previousSpan, message: 'value on the running node' }] : [],
          entities: [getEntity(node, conflict)],
          relatedEntities: [node],
          fixes: () => createFixes(node, conflict),
        }
  },
})

const effects: { readonly [R in SavedStateConflict['reaction']]: FindingEffect } = {
  refuses: 'refuses',
  'starts-empty': 'loses-data',
  keeps: 'breaks-later',
  accepted: 'breaks-later',
}

function listConflicts(cluster: Cluster, node: Node): readonly SavedStateConflict[] {
  const running = readObservedValues(cluster, node)
  const hasOwnLocation = ['rackdc', 'topology', 'simple-snitch'].includes(node.location.source)
  const settings = node.yaml?.root
    ? [
        ...checkSavedFact('cluster_name', node, running.cluster_name, node.clusterName),
        ...checkSavedFact('partitioner', node, running.partitioner, node.partitioner),
        // With initial_token and without num_tokens, the node has as many tokens as it lists.
        ...checkSavedFact('num_tokens', node, running.num_tokens, getNumberSetting(node, 'num_tokens')).filter(
          ({ saved }) => node.tokenCount.kind !== 'known' || String(node.tokenCount.value) !== saved,
        ),
      ]
    : []
  if (!hasOwnLocation) return settings
  return [
    ...settings,
    ...checkSavedFact('datacenter', node, running.datacenter, node.location.datacenter),
    ...checkSavedFact('rack', node, running.rack, node.location.rack),
  ]
}

function getEntity(node: Node, { fact }: SavedStateConflict): Entity {
  if (fact === 'datacenter') return claimedDatacenterEntity(node)
  return fact === 'rack' ? claimedRackEntity(node) : nodeSettingEntity(node, fact)
}

function describeConflict(
  node: Node,
  { fact, saved, configured, reaction }: SavedStateConflict,
): Pick<Violation, 'headline' | 'detail' | 'warnsOfOutage'> {
  const difference = text`It runs with ${fact} \`${saved}\`, but its configuration files have \`${configured}\`.`
  switch (reaction) {
    case 'refuses':
      return {
        headline: text`Node ${node} will fail its next restart, because its files have another ${fact}`,
        detail: difference,
      }
    case 'starts-empty':
      return {
        headline: text`Node ${node} will be unable to read its data after a restart, because its files have another ${fact}`,
        detail: joinTexts(difference, 'It will start as a new node.'),
      }
    case 'keeps':
      return {
        headline: text`Node ${node} ignores the ${fact} in its files, because it has already joined`,
        detail: joinTexts(difference, 'This Cassandra version keeps the value that a node joined with.'),
      }
    case 'accepted':
      return {
        warnsOfOutage: true,
        headline: text`Node ${node} will change its ${fact} at its next restart without moving any data`,
        detail: joinTexts(difference, 'The startup check that prevents this is disabled.'),
      }
  }
}

function createFixes({ yaml }: Node, { fact, saved, configured, span }: SavedStateConflict): readonly Fix[] {
  const title = `Set ${fact} to ${saved}`
  if (!span && fact === 'num_tokens' && yaml?.root)
    return [{ title, safe: false, edits: [addSetting(yaml.root.span, `num_tokens: ${saved}`)] }]
  // The span may include quotes, a package name, or both the datacenter and the rack.
  const [before, after, ...rest] = span ? getSpanText(span).split(configured) : []
  if (!span || after === undefined || rest.length > 0 || !/^[\w .-]{1,200}$/.test(saved)) return []
  return [{ title, safe: false, edits: [replaceSpan(span, before + saved + after)] }]
}
