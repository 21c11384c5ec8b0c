/** Programs and notes have no execution order. If they disagree about a keyspace, its replication is unknown. */

import { list } from '../../format/words.ts'
import { unknown } from '../../source/fact.ts'
import { filesBehind, getEmbedding } from '../../source/rendered-file.ts'
import { type Span, textAt } from '../../source/span.ts'
import type { CqlKeyspaceStatement } from '../../syntax/cql/file.ts'
import type { Replication } from '../../validation/cql/replication.ts'
import { mapValue, propertyOf } from '../../validation/cql/replication-map.ts'
import type { RunStatement } from '../cluster/cluster.ts'

/** The files of the competing statements; none if they agree, or if a script (`deciding`) settles the replication. */
export function findCompetingFiles(runs: readonly RunStatement[], deciding: Span): readonly string[] {
  if (getEmbedding(deciding.file) === undefined) return []
  const statements = runs.map(({ statement }) => statement).filter(({ span }) => getEmbedding(span.file))
  if (new Set(statements.map(normalizeReplication)).size < 2) return []
  return [...new Set(statements.map(({ span }) => filesBehind(span.file)[0]!.path))]
}

export function resolveCompetition(
  replication: Replication,
  runs: readonly RunStatement[],
  deciding: Span,
): Replication {
  const files = findCompetingFiles(runs, deciding)
  if (files.length === 0) return replication
  const { span } = replication
  const factor = unknown(`statements in ${list(files, 3)} set different replication`, span)
  const strategies = new Set(runs.map(({ statement }) => readStrategy(statement)))
  if (strategies.size === 1 && replication.kind === 'simple') return { kind: 'simple', factor, span }
  if (strategies.size === 1 && replication.kind === 'network-topology')
    return { kind: 'network-topology', factors: [], otherDatacenters: factor, span }
  return { kind: 'unrecognised', className: [...strategies].join(' or '), span }
}

function readStrategy({ properties }: CqlKeyspaceStatement): string {
  const value = propertyOf(properties, 'replication')?.value
  const strategy = value?.kind === 'map' ? mapValue(value, 'class') : value
  return strategy?.text.split('.').at(-1) ?? 'unknown'
}

/** Equal for maps that differ only in order, quoting or the package of the class. */
function normalizeReplication(statement: CqlKeyspaceStatement): string {
  const value = propertyOf(statement.properties, 'replication')?.value
  if (value?.kind !== 'map') return value ? textAt(value.span) : ''
  const options = value.entries.filter(({ key }) => key.text !== 'class')
  return [readStrategy(statement), ...options.map(({ key, value }) => `${key.text}:${value?.text}`).sort()].join()
}
