/**
 * Detects CQL statements that use a feature that must be enabled in cassandra.yaml. The server checks the setting when
 * the statement runs.
 */

import { createSpan, type Span } from '../../source/span.ts'
import type { CqlStatement } from '../../syntax/cql/syntax-tree.ts'
import { findCqlProperty } from './replication-map.ts'

/** A feature, identified by the newest name of the setting that enables it. */
export type GatedFeature =
  | 'materialized_views_enabled'
  | 'user_defined_functions_enabled'
  | 'sasi_indexes_enabled'
  | 'drop_compact_storage_enabled'
  | 'cdc_enabled'

export interface GatedFeatureUse {
  readonly feature: GatedFeature
  readonly span: Span
  /** Undefined if the keyspace comes from a USE statement. */
  readonly keyspace: string | undefined
  /** The language of a function, in lowercase. */
  readonly language?: string
}

export function findGatedFeatureUse(statement: CqlStatement): GatedFeatureUse | undefined {
  const { file, start, end } = statement.span
  const text = file.text.slice(start, end)
  switch (statement.kind) {
    case 'create-view':
      return createUse('materialized_views_enabled', statement.name?.span ?? statement.span, statement.keyspace?.text)
    case 'create-table':
    case 'alter-table': {
      const cdc = findCqlProperty(statement.properties, 'cdc')?.value
      const isEnabled = cdc?.kind === 'constant' && /^true$/i.test(cdc.text)
      if (isEnabled) return createUse('cdc_enabled', cdc.span, statement.keyspace?.text)
      const drop = statement.kind === 'alter-table' ? /\bdrop\s+compact\s+storage\b/i.exec(text) : null
      if (!drop) return undefined
      const span = createSpan(file, start + drop.index, start + drop.index + drop[0].length)
      return createUse('drop_compact_storage_enabled', span, statement.keyspace?.text)
    }
    case 'other':
      return statement.placeholder ? undefined : findFeatureInText(text, statement.span)
    default:
      return undefined
  }
}

const createUse = (feature: GatedFeature, span: Span, keyspace: string | undefined): GatedFeatureUse => ({
  feature,
  span,
  keyspace,
})

const sasiIndexClass = 'org.apache.cassandra.index.sasi.SASIIndex'

function findFeatureInText(text: string, { file, start }: Span): GatedFeatureUse | undefined {
  const functionMatch =
    /^create\s+(?:or\s+replace\s+)?function\s+(?:if\s+not\s+exists\s+)?((?:("\w+"|\w+)\s*\.\s*)?"?\w+"?)/i.exec(text)
  if (functionMatch) {
    const span = createSpan(
      file,
      start + functionMatch[0].length - functionMatch[1]!.length,
      start + functionMatch[0].length,
    )
    const language = /\blanguage\s+(\w+)/i.exec(text.slice(functionMatch[0].length))?.[1]?.toLowerCase()
    const use = createUse('user_defined_functions_enabled', span, normalizeIdentifier(functionMatch[2]))
    return language === undefined ? use : { ...use, language }
  }
  const quoteIndex = text.indexOf("'")
  const head = text.slice(0, Math.max(0, quoteIndex))
  const isIndex = /^create\s+custom\s+index\b/i.test(head) && !head.includes(';') && /\busing$/i.test(head.trimEnd())
  if (!isIndex || !text.startsWith(`${sasiIndexClass}'`, quoteIndex + 1)) return undefined
  const keyspace = /\bon\s+("\w+"|\w+)\s*\./i.exec(head)?.[1]
  return createUse(
    'sasi_indexes_enabled',
    createSpan(file, start + quoteIndex, start + quoteIndex + sasiIndexClass.length + 2),
    normalizeIdentifier(keyspace),
  )
}

/** Converts an identifier to lowercase unless it is quoted. */
function normalizeIdentifier(identifier: string | undefined): string | undefined {
  return identifier?.startsWith('"') ? identifier.slice(1, -1) : identifier?.toLowerCase()
}
