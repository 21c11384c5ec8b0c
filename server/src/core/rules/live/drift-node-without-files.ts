import { mentionPlan } from '../../format/commands.ts'
import { joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { isOnlyObserved, listOnlyObservedNodes } from '../../model/observed/cluster-membership.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'live/drift-node-without-files',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  title: 'running node without configuration files',
  description: joinSentences(
    'Reports a node of the running cluster that has no configuration files in the checked folder.',
    'The rule applies only if that folder has files for another node of the same cluster.',
  ),
  rationale: joinSentences(
    'Changes that you roll out from your files will miss the node, and Foretell cannot check its settings.',
    'If the node is down, it may be a former member that nobody removed.',
  ),
  remedy: joinTexts(
    'Add the configuration files of the node.',
    text`If the node is permanently gone, use ${mentionPlan('remove-node', '--node NODE')}, which checks that live nodes have all its data.`,
  ),
  sources: ['Measured: nodetool status lists every member, up or down, 3.11.19 to 6.0-alpha2'],
  invalid: `
#- cluster: 1x2
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      r2
UN  10.20.1.13  12 GiB  16      100.0%            ...      r3
#   ^^^^^^^^^^ warning[live/drift-node-without-files]: 10.20.1.13
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      r2
#   ^^^^^^^^^^ info[live/drift-node-without-files]: 10.20.1.12
`,
  ],
  valid: { replace: 'UN  10.20.1.13  12 GiB  16      100.0%            ...      r3\n', with: '' },
  *check(cluster) {
    const declared = cluster.nodes.filter(node => !isOnlyObserved(node))
    // A template, or a node whose address is unknown, may stand for any member.
    const isEveryNodeIdentified = declared.every(node => node.observed || node.knownAddresses.length > 0)
    if (declared.length === 0 || cluster.templates.length > 0 || !isEveryNodeIdentified) return
    const nodes = listOnlyObservedNodes(cluster).filter(node => node.observed?.isMember)
    const [first] = nodes
    if (!first) return
    yield {
      span: first.observed?.views[0]?.record.address?.span ?? first.span,
      effect: nodes.length < declared.length ? 'breaks-later' : 'informs',
      headline: text`[Node|Nodes] ${nodes} [is|are] in the running cluster, but [has|have] no configuration files here`,
      detail: `Changes that you roll out from these files will miss ${nodes.length === 1 ? 'it' : 'them'}.`,
      help: 'Add the missing files',
      related: nodes.slice(1, 20).map(({ span }) => ({ span, message: 'another node without files' })),
      entities: [cluster],
      relatedEntities: nodes,
    }
  },
})
