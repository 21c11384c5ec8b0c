import { groupBy } from '../../collections/group-by.ts'
import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'live/schema-disagreement',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'nodes with different schema versions',
  description: joinSentences(
    'Reports reachable nodes that have different schema versions in saved `nodetool describecluster` output.',
    'If Foretell knows the Cassandra version of every node, it compares only nodes with the same Cassandra version.',
  ),
  rationale: joinParagraphs(
    'Requests for a new table or column fail on a replica that still has the old schema.',
    'A difference is normal for a few seconds after a schema change, and between Cassandra versions during an upgrade.',
  ),
  remedy: joinParagraphs(
    numberedList(
      'Stop making schema changes.',
      'Run `nodetool describecluster` again.',
      'If some nodes still differ from the majority, restart those nodes one at a time.',
    ),
  ),
  sources: ['Measured: nodetool describecluster with one node of 5.0.9 among nodes of 4.1.10'],
  invalid: `
#- describecluster.txt
Cluster Information:
  Name: prod
  Schema versions:
    0a1b2c3d-0000-3000-8000-000000000001: [10.20.1.11, 10.20.1.12]
    0a1b2c3d-0000-3000-8000-000000000002: [10.20.1.13]
#   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[live/schema-disagreement]: 10.20.1.13
`,
  valid: { replace: '0a1b2c3d-0000-3000-8000-000000000002: [10.20.1.13]', with: 'UNREACHABLE: [10.20.1.13]' },
  *check(cluster) {
    // Gossip and system.peers keep the last schema version of a dead node, so only describecluster counts.
    const output = cluster.observed?.outputs.findLast(({ kind }) => kind === 'describecluster')
    if (!output) return
    const members = listObservedNodes(cluster).flatMap(node => {
      const schema = node.observed?.views.find(view => view.output === output)?.record.schemaVersion
      return schema ? { node, schema, version: node.observed?.version?.value } : []
    })
    const hasAllVersions = members.every(({ version }) => version !== undefined)
    for (const sameVersion of groupBy(members, ({ version }) => hasAllVersions && version).values()) {
      const groups = [...groupBy(sameVersion, ({ schema }) => schema.value).values()]
      const [majority, ...others] = groups.sort((a, b) => b.length - a.length)
      const minority = others.flat()
      if (!majority || !minority[0]) continue
      const nodes = minority.map(({ node }) => node)
      yield {
        span: minority[0].schema.span,
        headline: text`[Node|Nodes] ${nodes} [has|have] a different schema version than ${majority.map(({ node }) => node)}`,
        detail: joinSentences(
          'Requests for recently changed tables may fail.',
          !hasAllVersions && 'During an upgrade, the difference is expected, but schema changes must still wait.',
        ),
        help: 'Do not change the schema until `nodetool describecluster` shows one version',
        entities: [cluster],
        relatedEntities: nodes,
      }
    }
  },
})
