import { formatKeyspaceReplication } from '../../changes/changed-factors.ts'
import { mentionPlan, nameRulePage } from '../../format/commands.ts'
import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTextParagraphs, joinTexts, text } from '../../format/text.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { listDeclaredKeyspaces, listOutputDifferences } from '../../model/observed/differences.ts'
import { listDifferingDatacenters } from '../../simulation/wording/difference-messages.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { reportDifference } from '../shared/output-differences.ts'
import { findReplicationMap } from '../shared/replication-maps.ts'

export default defineRule({
  id: 'live/drift-keyspace',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'keyspace that differs between your CQL files and the running cluster',
  description: joinParagraphs(
    joinSentences(
      'Reports a keyspace whose replication in your CQL files differs from output that you saved',
      'from the running cluster.',
    ),
    'Also reports a keyspace that exists only in the CQL files, or only in the cluster.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'The running cluster may tolerate fewer failures than your CQL files suggest.',
      'A new cluster created from these files would have different keyspaces.',
    ),
    'Editing a `CREATE KEYSPACE IF NOT EXISTS` statement never changes an existing keyspace.',
  ),
  remedy: joinTextParagraphs(
    'If the output is older than your last change, save it again.',
    'If the running cluster is right, copy its replication into the CQL file.',
    joinTexts(
      text`If the CQL file is right, follow the steps of ${mentionPlan('change-factor', '--keyspace KEYSPACE --dc DATACENTER --to RF')} or ${mentionPlan('change-strategy')}.`,
      'Changing the replication is not enough, because new replicas are empty until you repair them.',
    ),
  ),
  sources: ['Measured: system_schema.keyspaces and nodetool describecluster, 3.11.19 to 6.0-alpha2'],
  invalid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[live/drift-keyspace]: dc1: 2
#- keyspaces.txt (just saved)
 keyspace_name | replication
---------------+--------------------------------------------------
          shop | {'class': 'NetworkTopologyStrategy', 'dc1': '2'}

(1 rows)
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- keyspaces.txt (just saved)
 keyspace_name | replication
---------------+--------------------------------------------------
          shop | {'class': 'NetworkTopologyStrategy', 'dc1': '3'}
         audit | {'class': 'NetworkTopologyStrategy', 'dc1': '3'}
#        ^^^^^ info[live/drift-keyspace]: no CQL file

(2 rows)
`,
  ],
  valid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- keyspaces.txt (just saved)
 keyspace_name | replication
---------------+--------------------------------------------------
          shop | {'class': 'NetworkTopologyStrategy', 'dc1': '3'}

(1 rows)
`,
  fixed: { replace: "'dc1': 3", with: "'dc1': 2" },
  *check(cluster) {
    if (!cluster.observed) return
    const declared = listDeclaredKeyspaces(cluster)
    for (const difference of listOutputDifferences(cluster, 'replication', 'absent-keyspace')) {
      const keyspace = declared.find(({ name }) => name === difference.keyspace.name)!
      const drift =
        difference.kind === 'replication' ? describeDrift(keyspace, difference.saved) : describeAbsence(keyspace)
      yield reportDifference(cluster, difference, drift)
    }

    if (declared.every(({ isSystem }) => isSystem)) return
    const undeclared = cluster.keyspaces.filter(({ isObserved, isSystem }) => isObserved && !isSystem)
    for (const keyspace of undeclared)
      yield {
        span: keyspace.nameSpan,
        effect: 'informs',
        headline: `Keyspace ${keyspace.name} exists in the running cluster, but no CQL file creates it`,
        detail: 'A new cluster created from these files will not have this keyspace.',
        help: 'If the keyspace is still in use, add its CREATE KEYSPACE statement to a CQL file',
        entities: [keyspace],
      }
  },
})

const describeAbsence = (keyspace: Keyspace): Violation => ({
  span: keyspace.nameSpan,
  effect: 'informs',
  headline: `Keyspace ${keyspace.name} does not exist in the running cluster`,
  help: 'Run this statement, or remove it if the keyspace was dropped. If it has run since, save the output again',
  entities: [keyspace],
})

function describeDrift(keyspace: Keyspace, running: Keyspace): Violation {
  const [inFile, inCluster] = [keyspace, running].map(formatKeyspaceReplication)
  const datacenters = listDifferingDatacenters(keyspace, running).map(name => datacenterEntity(keyspace.cluster!, name))
  return {
    span: keyspace.replication.span,
    effect: 'breaks-later',
    headline: `Keyspace ${keyspace.name} has another replication in the running cluster than in this file`,
    detail: joinSentences(
      `It has ${code(inCluster || 0)} in the running cluster, but ${code(inFile || 0)} in this file.`,
      "Foretell simulates with the cluster's replication.",
    ),
    help: text`If the cluster is right, update the file; if not, follow ${nameRulePage('live/drift-keyspace')}. If the cluster has changed since, save the output again`,
    related: [{ span: running.statement, message: 'replication in the running cluster' }],
    entities: [keyspace, ...datacenters],
    formerFindings: [{ rule: 'live/drift-keyspace', entity: keyspace }],
    fixes: () => createFixes(keyspace),
  }
}

function createFixes(keyspace: Keyspace): readonly Fix[] {
  const map = findReplicationMap(keyspace)
  const record = keyspace.cluster?.observed?.keyspaces.find(({ name }) => name.value === keyspace.name)
  if (!map || !record) return []
  const quote = (text: string) => `'${text.replaceAll("'", "''")}'`
  const options = record.options.map(
    ({ key, value }) => `${quote(key.value)}: ${/^\d+$/.test(value.value) ? value.value : quote(value.value)}`,
  )
  const text = `{${[`'class': ${quote(record.strategy.value)}`, ...options].join(', ')}}`
  return [
    {
      title: "Copy the running cluster's replication into this file",
      safe: false,
      edits: [replaceSpan(map.span, text)],
    },
  ]
}
