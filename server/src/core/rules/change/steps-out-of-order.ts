/** Reports an edit that skips or combines steps of a procedure, unless a more specific rule reports the harm. */
import { code, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/steps-out-of-order',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  appliesTo: 'multi-node',
  title: 'multi-step change, such as adding a datacenter, with steps skipped or combined',
  description: joinSentences(
    'Reports an edit that does not follow the order of a `foretell plan` procedure.',
    'Either it skips a step, or it combines steps that must be rolled out separately.',
  ),
  rationale: joinSentences(
    'Each step of a procedure is safe only once the previous step is finished on all nodes.',
    'If one edit contains several steps, a node applies them all at once, before the other nodes have finished the',
    'first step.',
  ),
  remedy: 'Run `foretell plan` on the files as they were before this edit. Then make one edit for each step.',
  sources: ['Foretell: comparison of the edit with the steps of each procedure'],
  supersededBy: [
    { rule: 'change/*', sharing: 'node', minSeverity: 'warning' },
    { rule: 'change/*', sharing: 'keyspace', minSeverity: 'warning' },
  ],
  invalid: `
#- cluster: 2x3
#- removed: dc2
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- cluster: 2x3
#- shop_dc2.cql
ALTER KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[change/steps-out-of-order]: add-datacenter
`,
  valid: `
#- cluster: 1x3
#- edit
#- dc1/*/cassandra.yaml (patch)
client_encryption_options: { enabled: true, optional: true, keystore: /etc/cassandra/keystore.jks }
`,
  *check({ after: cluster, removed, misorderedProcedures = [] }) {
    for (const { name, title, explanation, span } of misorderedProcedures)
      yield {
        span,
        message: joinSentences(
          `The procedure "${title}" must be done in order, one step at a time.`,
          explanation,
          `Revert the edit, and then run ${code(`foretell plan ${name}`)} and follow its steps.`,
        ),
        entities: [cluster],
        relatedEntities: [...cluster.nodes, ...removed, ...cluster.keyspaces],
        cause: name,
      }
  },
})
