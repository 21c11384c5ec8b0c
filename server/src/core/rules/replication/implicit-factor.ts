/**
 * Reports NetworkTopologyStrategy without an explicit replication factor for each datacenter.
 *
 * Cassandra expands an implicit factor only to the datacenters that exist when the statement runs, and
 * that have no replicas yet.
 */

import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { hasReplicationBehavior } from '../../catalog/cql-replication.ts'
import { groupBy } from '../../collections/group-by.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { type Keyspace, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { countAllNodes } from '../../model/cluster/exact-counts.ts'
import { findKeptFactors } from '../../model/keyspace/kept-factors.ts'
import { getKeyspaceRelatedSettings } from '../../model/keyspace/keyspace-settings.ts'
import {
  findReplicationStatement,
  isReplicationStatementAccepted,
  listKnownDatacenterNames,
} from '../../model/keyspace/keyspace-validation.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { knownValue } from '../../source/fact.ts'
import type { CqlMap, CqlMapEntry } from '../../syntax/cql/syntax-tree.ts'
import { findCqlMapValue, readFactorFact } from '../../validation/cql/replication-map.ts'
import { defineRule, type Violation } from '../rule.ts'
import { adviseOnFactors, toAdvised } from '../shared/replication-advice.ts'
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
      'It is a warning if an ALTER uses that option for another replication factor than the datacenters have,',
      'and reaches no new datacenter.',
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
    joinSentences(
      'In an ALTER, a datacenter that already has replicas keeps its replication factor unless the statement names it.',
      'Cassandra reports no error.',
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
    `
#- cluster: 2x3
#- cassandra: 4.1
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2, 'dc2': 2};
ALTER KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'replication_factor': 3};
--                                       ^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[replication/implicit-factor]: keeps RF 2 in dc1 and dc2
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
    const statement = findReplicationStatement(keyspace)!
    const kept = findKeptFactors(keyspace, statement)
    const reached = names.filter(datacenter => !kept.has(datacenter) && !findCqlMapValue(map, datacenter))
    const scopeText =
      names.length > 0
        ? `in ${formatDatacenters(reached, 6)}`
        : `in the ${kept.size > 0 ? 'other ' : ''}datacenters that exist when the statement runs`

    if (entry) {
      const ignored = reached.length === 0 && reportIgnoredFactor(keyspace, map, entry, kept)
      yield ignored || {
        span: entry.span,
        effect: 'informs',
        headline: `Keyspace ${name} will get no replicas in a datacenter that is added later`,
        detail: joinSentences(
          (reached.length > 0 || names.length === 0) &&
            `It will get ${entry.value ? `RF ${entry.value.text}` : 'replicas'} ${scopeText}.`,
          kept.size > 0 && `It keeps ${formatKeptFactors(kept)}.`,
        ),
        help: 'List each datacenter with its replication factor',
        entities: [keyspace],
        fixes,
      }
      return
    }

    const hasOnlyClass = map.entries.length === 1
    const isCreate = statement.kind === 'create-keyspace'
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

type KeptFactors = ReturnType<typeof findKeptFactors>

function formatKeptFactors(kept: KeptFactors): string {
  const parts = [...groupBy(kept, ([, rf]) => rf)].map(([rf, group]) => {
    const names = group.map(([name]) => (name === unnamedDatacenter ? 'each datacenter that it has' : name))
    return `${rf === undefined ? 'its RF' : `RF ${rf}`} in ${formatList(names, 6)}`
  })
  return parts.join(', and ')
}

/** Returns undefined unless some datacenter is known to keep another factor than the entry asks for. */
function reportIgnoredFactor(
  keyspace: Keyspace,
  map: CqlMap,
  { span, value }: CqlMapEntry,
  kept: KeptFactors,
): Violation | undefined {
  const typed = knownValue(readFactorFact(value, keyspace.version.series))?.total
  const differing = new Map([...kept].filter(([, rf]) => rf !== undefined && rf !== typed))
  if (!typed || differing.size === 0) return undefined

  // The new map replaces the old one, so it must name every datacenter, and a shortage is mended with nodes first.
  const canList =
    listKnownDatacenterNames(keyspace).length > 0 &&
    [...kept.keys()].every(name => countAllNodes(keyspace.cluster, name)! >= typed)
  const factors = [...kept.keys()].map(name => [name, value!.text] as const)
  const title = `Name each datacenter, with RF ${typed}`

  return {
    span,
    effect: 'breaks-later',
    appliesTo: typed > 1 ? 'all' : 'multi-node',
    headline: `Keyspace ${keyspace.name} keeps ${formatKeptFactors(differing)}, although this ALTER asks for RF ${typed}`,
    detail: 'Cassandra applies replication_factor only to datacenters that have no replicas yet, and reports no error.',
    help: adviseOnFactors(toAdvised(keyspace), new Map([...differing.keys()].map(name => [name, typed]))),
    helpNote: 'The new ALTER must name each datacenter',
    entities: [keyspace],
    fixes: () => (canList ? [{ title, safe: false, edits: setDatacenterFactors(map, factors) }] : []),
  }
}
