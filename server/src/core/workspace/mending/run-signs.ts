/** Finds what shows that a cluster has run. Beside such a sign, nobody can say that it is not deployed. */

import type { Cluster } from '../../model/cluster/cluster.ts'
import { findReplacement } from '../../model/node/replacement.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import { isTableStatement } from '../../syntax/cql/syntax-tree.ts'

export interface RunSign {
  /** Only a ring that exists has a node to replace, and only a running cluster gives a table its ID. */
  readonly kind: 'saved-output' | 'replacement' | 'table-id'
  /** It is in a file of the workspace. */
  readonly span: Span
}

export function findRunSign(cluster: Cluster): RunSign | undefined {
  const toSign = (kind: RunSign['kind'], span: Span | undefined) => span && { kind, span: resolveOrigin(span) }
  return (
    toSign('saved-output', findSavedOutput(cluster)) ??
    toSign('replacement', findReplaceOption(cluster)) ??
    toSign('table-id', findTableId(cluster))
  )
}

const findSavedOutput = ({ observed, schemas }: Cluster): Span | undefined =>
  observed?.outputs[0]?.span ?? schemas.find(({ isSchemaDump }) => isSchemaDump)?.statements[0]?.span

function findReplaceOption({ nodes, templates }: Cluster): Span | undefined {
  const flags = [...nodes, ...templates].flatMap(node => findReplacement(node) ?? [])
  // A template may only be prepared for a later replacement.
  return flags.find(({ target }) => target !== undefined)?.span
}

function findTableId({ schemas }: Cluster): Span | undefined {
  const tables = schemas.flatMap(({ statements }) => statements.filter(isTableStatement))
  return tables.flatMap(({ properties }) => properties).find(({ name }) => name.value === 'id')?.span
}
