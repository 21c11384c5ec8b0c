/**
 * Reports NetworkTopologyStrategy without an explicit replication factor for each datacenter.
 *
 * Cassandra expands an implicit factor only to the datacenters that exist when the statement runs.
 */

import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { hasReplicationBehavior } from '../../catalog/cql-replication.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { getKeyspaceRelatedSettings } from '../../model/keyspace/keyspace-settings.ts'
import {
  findReplicationStatement,
  isReplicationStatementAccepted,
  listKnownDatacenterNames,
} from '../../model/keyspace/keyspace-validation.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { findReplicationMap, setDatacenterFactors } from '../shared/replication-maps.ts'
import { formatDatacenters } from '../shared/workload-findings.ts'

export default defineRule({
  id: 'replication/implicit-factor',
  scope: 'keyspace',
  effects: ['informs', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  versions: listSeriesSince('4.0'),
  appliesTo: 'multi-node',
  fixGround: 'tuning',
  title: 'replication factor that is not set per datacenter',
  description: joinParagraphs(
    joinSentences(
      'Reports a NetworkTopologyStrategy keyspace that uses the `replication_factor`',
      'option instead of listing its datacenters.',
    ),
    joinSentences(
      'From Cassandra 4.1, the rule also reports a keyspace that is created without any replication factor,',
      'if it gets RF 1 from default_keyspace_rf in cassandra.yaml.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'A datacenter that you add later gets no replicas until you alter the keyspace.',
      'Cassandra applies replication_factor or default_keyspace_rf only to the datacenters',
      'that exist when the statement runs.',
    ),
    'The schema file also does not show which datacenters have replicas.',
  ),
  remedy: "List every datacenter with its replication factor, for example `'dc1': 3, 'dc2': 3`.",
  sources: ['Cassandra: NetworkTopologyStrategy.prepareOptions', 'NEWS.txt of 4.0 and 4.1'],
  invalid: `
#- cluster: 2x3
#- cassandra: 4.1
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'replication_factor': 3};
--                                       ^^^^^^^^^^^^^^^^^^^^^^^ 💡 info[replication/implicit-factor]: dc1 and dc2
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- cassandra: 4.1
#- schema.cql
CREATE KEYSPACE shop WITH replication =
{'class': 'NetworkTopologyStrategy'};
--^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[replication/implicit-factor]: default_keyspace_rf
`,
  ],
  valid: { replace: "'replication_factor':", with: "'dc1': 3, 'dc2':" },
  *check(keyspace) {
    const { name, replication, version } = keyspace
    const map = findReplicationMap(keyspace)
    if (replication.kind !== 'network-topology' || !map || !isReplicationStatementAccepted(keyspace)) return

    const names = listKnownDatacenterNames(keyspace)
    const factors = getReplicationFactors(keyspace)
    const fixes = () => {
      if (names.length === 0 || !factors || factors.size === 0) return []
      const edits = setDatacenterFactors(
        map,
        [...factors].map(([datacenter, { total, transient }]) => [
          datacenter,
          transient > 0 ? `${total}/${transient}` : total,
        ]),
      )
      return [{ title: 'List each datacenter in the replication map', safe: false, edits }]
    }

    const entry = map.entries.findLast(({ key }) => key.text === 'replication_factor')
    const scopeText =
      names.length > 0 ? `in ${formatDatacenters(names, 6)}` : 'in the datacenters that exist when the statement runs'
    if (entry) {
      yield {
        span: entry.span,
        effect: 'informs',
        headline: `Keyspace ${name} will get no replicas in a datacenter that is added later`,
        detail: `It will get ${entry.value ? `RF ${entry.value.text}` : 'replicas'} ${scopeText}.`,
        help: 'List each datacenter with its replication factor',
        entities: [keyspace],
        fixes,
      }
      return
    }

    const hasOnlyClass = map.entries.length === 1
    const isCreate = findReplicationStatement(keyspace)?.kind === 'create-keyspace'
    const defaultRf = knownValue(getKeyspaceRelatedSettings(keyspace.cluster).defaultRf)
    if (
      !hasOnlyClass ||
      !isCreate ||
      defaultRf !== 1 ||
      !version.candidates.every(series => hasReplicationBehavior('default-keyspace-factor', series))
    )
      return

    yield {
      span: map.span,
      effect: 'breaks-later',
      headline: `Keyspace ${name} lists no datacenters, so it will get only RF 1`,
      detail: `Cassandra will use the default_keyspace_rf setting ${scopeText}.`,
      help: 'List each datacenter with its replication factor',
      entities: [keyspace],
      fixes,
    }
  },
})
