/**
 * Reports NetworkTopologyStrategy without an explicit replication factor for each datacenter.
 *
 * Cassandra expands an implicit factor only to the datacenters that exist when the statement runs.
 */

import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { hasReplicationBehavior } from '../../catalog/cql-replication.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { getKeyspaceSettings } from '../../model/keyspace/keyspace-settings.ts'
import {
  findReplicationStatement,
  isReplicationApplied,
  listKnownDatacenterNames,
} from '../../model/keyspace/keyspace-validation.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { findReplicationMap, formatNetworkTopologyMap } from './replication-messages.ts'

export default defineRule({
  id: 'replication/implicit-factor',
  scope: 'keyspace',
  effects: ['informs', 'breaks-later'],
  certainty: 'proven',
  versions: listSeriesSince('4.0'),
  appliesTo: 'multi-node',
  title: 'factor that expands to the datacenters of today',
  rationale:
    '`replication_factor` with NetworkTopologyStrategy is written out for the datacenters that are known when the statement runs. One that joins later gets no copy until somebody alters the keyspace, and the file does not show it.',
  remedy: 'Write every datacenter with its factor.',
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
  valid: `
#- cluster: 2x3
#- cassandra: 4.1
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  *check(keyspace) {
    const { name, replication, version } = keyspace
    const map = findReplicationMap(keyspace)
    if (replication.kind !== 'network-topology' || !map || !isReplicationApplied(keyspace)) return
    const names = listKnownDatacenterNames(keyspace)
    const factors = getReplicationFactors(keyspace)
    const fixes = () => {
      if (names.length === 0 || !factors || factors.size === 0) return []
      const newText = formatNetworkTopologyMap(
        [...factors].map(([datacenter, { total, transient }]) => [
          datacenter,
          transient > 0 ? `${total}/${transient}` : total,
        ]),
      )
      return [{ title: 'Write the datacenters out', safe: false, edits: [{ span: map.span, newText }] }]
    }
    const entry = map.entries.findLast(({ key }) => key.text === 'replication_factor')
    const scopeText =
      names.length > 0
        ? `in ${formatList(names, 6)}, the datacenters of today`
        : 'in the datacenters that are known when this runs'
    if (entry) {
      yield {
        span: entry.span,
        effect: 'informs',
        message: joinSentences(
          msg`${name} gets ${entry.value?.text ?? 'its'} copies ${scopeText}. A datacenter that is added later gets none.`,
          'Write each datacenter with its factor.',
        ),
        entities: [keyspace],
        fixes,
      }
      return
    }
    const hasOnlyClass = map.entries.length === 1
    const isCreate = findReplicationStatement(keyspace)?.kind === 'create-keyspace'
    const defaultRf = knownValue(getKeyspaceSettings(keyspace.cluster).defaultRf)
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
      message: joinSentences(
        msg`${name} names no datacenter, so it gets default_keyspace_rf, which is 1: one copy ${scopeText}.`,
        'Write each datacenter with its factor.',
      ),
      entities: [keyspace],
      fixes,
    }
  },
})
