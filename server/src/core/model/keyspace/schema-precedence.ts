/**
 * Decides which definition applies when several files create the same keyspace.
 *
 * Only the first CREATE KEYSPACE to run has an effect. A script is assumed to run before the application, whose `IF NOT
 * EXISTS` is then a fallback for development.
 */

import { memoize } from '../../cache/memoize.ts'
import { redactWireGuardKeysInName } from '../../source/redact-secrets.ts'
import { getEmbedding, listOriginFiles } from '../../source/rendered-file.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import type { CqlName, ParsedCql } from '../../syntax/cql/syntax-tree.ts'

export interface CqlSchemaCandidate {
  readonly schema: ParsedCql
  readonly evidence: SchemaEvidence
}

/** What ties a schema to a cluster, from the strongest to the weakest. */
export const schemaEvidence = ['stated', 'run', 'environment', 'identified', 'guess', 'misfit'] as const
export type SchemaEvidence = (typeof schemaEvidence)[number]

/** Lists the keyspaces that a file creates, excluding system keyspaces. */
export const listCreatedKeyspaces = memoize(({ statements }: ParsedCql): readonly CqlName[] =>
  statements.flatMap(statement =>
    statement.kind === 'create-keyspace' && statement.name && !isInternalKeyspace(statement.name.text)
      ? statement.name
      : [],
  ),
)

export function listAlteredKeyspaces({ statements }: ParsedCql): readonly CqlName[] {
  return statements.flatMap(statement => (statement.kind === 'alter-keyspace' && statement.name) || [])
}

/** Returns the path of the workspace file in which a schema is written. */
export function getCqlSchemaPath({ file }: ParsedCql): string {
  return listOriginFiles(file)[0]!.path
}

/** Ranks a schema by its source, lowest first: scripts, `.txt` scripts, programs, notes. */
export function rankSchemaSource({ file }: ParsedCql): number {
  const embedding = getEmbedding(file)
  if (embedding) return embedding === 'program' ? 2 : 3
  return file.path.toLowerCase().endsWith('.txt') ? 1 : 0
}

function rank({ schema, evidence }: CqlSchemaCandidate): number {
  if (evidence === 'stated') return -1
  const isEmbedded = getEmbedding(schema.file) !== undefined
  return schemaEvidence.length * rankSchemaSource(schema) + (isEmbedded ? 0 : schemaEvidence.indexOf(evidence))
}

/** Finds the schemas of one cluster that are superseded by another schema, each with the reason. */
export function findSupersededSchemas(candidates: readonly CqlSchemaCandidate[]): ReadonlyMap<ParsedCql, string> {
  const superseded = new Map<ParsedCql, string>()
  const creators = new Map<string, CqlSchemaCandidate>()
  const altersLast = (candidate: CqlSchemaCandidate) => Number(listCreatedKeyspaces(candidate.schema).length === 0)
  for (const candidate of candidates.toSorted((a, b) => rank(a) - rank(b) || altersLast(a) - altersLast(b))) {
    const reason = explainSupersession(candidate, creators)
    if (reason !== undefined) superseded.set(candidate.schema, reason)
    else
      for (const { text } of listCreatedKeyspaces(candidate.schema)) creators.set(text, creators.get(text) ?? candidate)
  }
  return superseded
}

function explainSupersession(
  candidate: CqlSchemaCandidate,
  creators: ReadonlyMap<string, CqlSchemaCandidate>,
): string | undefined {
  const { schema } = candidate
  const isEmbedded = getEmbedding(schema.file) !== undefined
  const outranks = (other: CqlSchemaCandidate | undefined): other is CqlSchemaCandidate =>
    other !== undefined && rank(other) < rank(candidate)
  for (const { text, placeholder } of listCreatedKeyspaces(schema)) {
    const creator = creators.get(text)
    if (outranks(creator))
      return `${getCqlSchemaPath(creator.schema)} also creates keyspace \`${redactWireGuardKeysInName(text)}\` and takes precedence`
    const [best] = creators.values()
    if (placeholder && isEmbedded && outranks(best))
      return `the keyspace name is not a literal, and is assumed to be one that ${getCqlSchemaPath(best.schema)} creates`
  }
  // A program's ALTER competes with the CREATE (see possible-replication.ts), unless foretell.yaml lists that script.
  const [altered] = isEmbedded ? listAlteredKeyspaces(schema) : []
  const creator = altered && creators.get(altered.text)
  const competes = getEmbedding(schema.file) === 'program' && creator?.evidence !== 'stated'
  if (!altered || (creator && (competes || !outranks(creator)))) return undefined
  return `ALTER KEYSPACE \`${redactWireGuardKeysInName(altered.text)}\` is not in a script, so it may never be executed`
}
