import { formatKeyspaceReplication } from '../../changes/changed-factors.ts'
import { listResilienceChanges } from '../../changes/resilience-changes.ts'
import { unique } from '../../collections/lists.ts'
import { nameCommand } from '../../format/commands.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { capitalizeText, text } from '../../format/text.ts'
import { listConfiguredLevels } from '../../model/client/workload.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/tolerance-lost',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'replication change that reduces failure tolerance',
  description:
    'Reports a replication change after which a single failure makes requests fail, such as RF 3 to RF 2 with ' +
    'LOCAL_QUORUM. Foretell simulates one node, rack, datacenter, tunnel or gateway down, before and after the ' +
    'edit.',
  rationale:
    'A single failure, such as one node down, may now make some or all requests to the keyspace fail. With the old ' +
    'replication, the keyspace could tolerate such a failure.',
  remedy: text`Restore the old replication, unless your clients can accept that a single failure makes this keyspace unavailable. ${capitalizeText(nameCommand('resilience'))} shows which failures each keyspace tolerates.`,
  errorMessages: ['UnavailableException', 'Cannot achieve consistency level …'],
  sources: ['Foretell: simulation of every failure before and after the edit', 'Cassandra: ConsistencyLevel'],
  // Another new finding about the keyspace names the cause.
  supersededBy: [
    { rule: 'failure/*', sharing: 'keyspace', minSeverity: 'warning' },
    { rule: 'replication/*', sharing: 'keyspace', minSeverity: 'warning' },
    { rule: 'consistency/*', sharing: 'keyspace', minSeverity: 'warning' },
    { rule: 'change/datacenter-dropped', sharing: 'keyspace' },
    { rule: 'change/keyspace-moved', sharing: 'keyspace' },
  ],
  // The failure/* rules are turned off, and the edit is still reported.
  invalid: `
#- cluster: 1x3
#- foretell.yaml
rules: { failure: "off" }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};
--^^^^^^^^^^^^^^^^^^... warning[change/tolerance-lost]: LOCAL_QUORUM
`,
  valid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check(change) {
    const regressions = listResilienceChanges(change).filter(
      ({ before, after, isExpected }) => isExpected && toleratesOneFailure(before) && !toleratesOneFailure(after),
    )
    for (const { before, after: keyspace } of change.keyspaces.pairs) {
      // If the cause is a change to the mesh or to node locations, the rules for those changes report it.
      if (formatKeyspaceReplication(before) === formatKeyspaceReplication(keyspace)) continue
      const affected = regressions.filter(regression => regression.keyspace === keyspace.name)
      if (affected.length === 0) continue
      const levels = unique(affected.map(({ level }) => level))
      const units = unique(affected.map(({ unit }) => `one ${unit.slice(0, -1)}`))
      yield {
        span: keyspace.statement,
        headline: msg`${levels} on keyspace ${keyspace} will no longer tolerate ${units.join(' or ')} down`,
        detail: joinSentences(
          'With the old replication, the requests could tolerate such a failure.',
          listConfiguredLevels(keyspace).length === 0 &&
            'No workload or client names a level, so LOCAL_QUORUM is assumed.',
        ),
        help: 'Keep the old replication, unless clients can accept errors during such a failure',
        entities: [keyspace],
      }
    }
  },
})

const toleratesOneFailure = (minCutSize: number | null) => minCutSize === null || minCutSize > 1
