/** Compares the errors that Foretell reports for a script with the responses of running nodes. See README.md. */
import { expect, test } from 'vitest'
import { allVersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { expandOccurrences } from '../../../server/src/core/findings/finding.ts'
import { findAll } from '../../unit/rules/rule-results.ts'
import type { SchemaRecording } from './ask-nodes.ts'
import schemas from './schemas.json' with { type: 'json' }

const recordings = schemas as unknown as readonly SchemaRecording[]
const replication = "{'class': 'NetworkTopologyStrategy', 'dc1': 1}"

test.each(allVersionSeries.map((series, i) => [series, i] as const))(
  'rejects the same schemas as a node of Cassandra %s',
  (series, i) => {
    const hasOldNames = series === '3.11' || series === '4.0'
    const fixture = [
      '#- cluster: 1x1',
      `#- cassandra: ${series}`,
      '#- dc1/db1/cassandra.yaml (patch)',
      hasOldNames ? 'enable_materialized_views: true' : 'materialized_views_enabled: true',
      '#- schema.cql',
      ...recordings.map(
        ([, script], n) => `CREATE KEYSPACE k${n} WITH replication = ${replication}; USE k${n}; ${script}`,
      ),
    ]
    const rejectedLines = new Set(
      findAll(fixture.join('\n'))
        .flatMap(expandOccurrences)
        .filter(({ severity, span }) => severity === 'error' && span.file.path.endsWith('schema.cql'))
        .map(({ span }) => span.file.text.slice(0, span.start).split('\n').length - 1),
    )
    const mismatches = recordings.filter(([results], n) => rejectedLines.has(n) !== (results[i] === 'r'))
    expect(mismatches).toEqual([])
  },
)
