import { nameCommand } from '../../format/commands.ts'
import { joinTextParagraphs, numberTexts, text } from '../../format/text.ts'
import { defineRule } from '../rule.ts'
import { referToPlan } from './change-advice.ts'

export default defineRule({
  id: 'change/steps-out-of-order',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  appliesTo: 'multi-node',
  title: 'skipped or combined steps of a procedure, such as adding a datacenter',
  description:
    "Reports an edit that skips a step of one of Foretell's plans, or combines steps that must be rolled out " +
    'separately. An example is one edit that adds a datacenter and also replicates a keyspace to it.',
  rationale:
    'Each step of a procedure is safe only after all nodes have finished the previous step. If one edit has several ' +
    'steps, a node applies them all before the other nodes have finished the first.',
  remedy: joinTextParagraphs(
    numberTexts(text`Run ${nameCommand('plan')} to get the steps.`, 'Deploy one edit for each step.'),
  ),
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
        headline: `This edit skips or combines steps of the procedure ${name}`,
        detail: `Procedure "${title}": ${explanation}`,
        help: referToPlan({ procedure: name, options: {} }),
        entities: [cluster],
        relatedEntities: [...cluster.nodes, ...removed, ...cluster.keyspaces],
        cause: name,
      }
  },
})
