import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { defineRule } from '../rule.ts'
import { listCmsReplicationFactors } from '../shared/upgrade-requirements.ts'

export default defineRule({
  id: 'live/single-metadata-member',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'cluster metadata service with one member',
  description: joinSentences(
    'Reports a cluster whose metadata service has only one member in saved `nodetool cms describe` output.',
    'The rule checks clusters of three or more nodes.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'If the only member is down, schema changes and topology changes fail,',
      'and you cannot replace that node in the usual way.',
      'Reads and writes continue.',
    ),
    joinSentences(
      'From Cassandra 6.0, the cluster metadata service (CMS) commits all such changes.',
      'It starts with one member and does not grow when nodes join.',
    ),
  ),
  remedy: 'Run `nodetool cms reconfigure` with a replication factor of at least 3.',
  sources: ['Measured: nodetool cms describe after five nodes of 6.0-alpha2 had joined'],
  invalid: `
#- cluster.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      r2
UN  10.20.1.13  12 GiB  16      100.0%            ...      r3

Cluster Metadata Service:
Members: /10.20.1.11:7000
#        ^^^^^^^^^^^^^^^^ warning[live/single-metadata-member]: nodetool cms reconfigure dc1:3
Needs reconfiguration: false
`,
  valid: { replace: 'Members: /10.20.1.11:7000', with: 'Members: /10.20.1.11:7000,/10.20.1.12:7000,/10.20.1.13:7000' },
  *check(cluster) {
    const output = cluster.observed?.outputs.findLast(({ kind }) => kind === 'cms-describe')
    const [member, ...others] = output?.kind === 'cms-describe' ? output.nodes : []
    if (!member || others.length > 0 || cluster.nodes.length < 3) return
    const factors = isClusterComplete(cluster) ? listCmsReplicationFactors(cluster) : []
    yield {
      span: member.span,
      headline: `The cluster metadata service has only one member, ${member.address?.value}`,
      detail: 'If that node is down, schema changes and topology changes will fail.',
      help: `Add members with ${code(['nodetool cms reconfigure', ...factors].join(' '))}`,
      entities: [cluster],
    }
  },
})
