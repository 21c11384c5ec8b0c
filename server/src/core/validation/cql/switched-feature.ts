/**
 * Statements that work only while a switch of cassandra.yaml is on: which switch, as the server asks for it when the
 * statement runs.
 */

import { type Span, spanOf } from '../../source/span.ts'
import type { CqlStatement } from '../../syntax/cql/file.ts'
import { propertyOf } from './replication-map.ts'

/** By the newest name of its switch. */
export type SwitchedFeature =
  | 'materialized_views_enabled'
  | 'user_defined_functions_enabled'
  | 'sasi_indexes_enabled'
  | 'drop_compact_storage_enabled'
  | 'cdc_enabled'

export interface FeatureUse {
  readonly feature: SwitchedFeature
  readonly at: Span
  /** Undefined where USE decides. */
  readonly keyspace: string | undefined
  /** Of a function, in small letters. */
  readonly language?: string
}

export function featureOf(statement: CqlStatement): FeatureUse | undefined {
  const { file, start, end } = statement.span
  const text = file.text.slice(start, Math.min(end, start + 2000))
  switch (statement.kind) {
    case 'create-view':
      return useOf('materialized_views_enabled', statement.name?.span ?? statement.span, statement.keyspace?.text)
    case 'create-table':
    case 'alter-table': {
      const cdc = propertyOf(statement.properties, 'cdc')?.value
      const isOn = cdc?.kind === 'constant' && /^true$/i.test(cdc.text)
      if (isOn) return useOf('cdc_enabled', cdc.span, statement.keyspace?.text)
      const drop = statement.kind === 'alter-table' ? /\bdrop\s+compact\s+storage\b/i.exec(text) : null
      if (!drop) return undefined
      const at = spanOf(file, start + drop.index, start + drop.index + drop[0].length)
      return useOf('drop_compact_storage_enabled', at, statement.keyspace?.text)
    }
    case 'other':
      return statement.placeholder ? undefined : featureOfText(text, statement.span)
    default:
      return undefined
  }
}

const useOf = (feature: SwitchedFeature, at: Span, keyspace: string | undefined): FeatureUse => ({
  feature,
  at,
  keyspace,
})

const sasi = 'org.apache.cassandra.index.sasi.SASIIndex'

function featureOfText(text: string, { file, start }: Span): FeatureUse | undefined {
  const made =
    /^create\s+(?:or\s+replace\s+)?function\s+(?:if\s+not\s+exists\s+)?((?:("\w+"|\w+)\s*\.\s*)?"?\w+"?)/i.exec(text)
  if (made) {
    const at = spanOf(file, start + made[0].length - made[1]!.length, start + made[0].length)
    const language = /\blanguage\s+(\w+)/i.exec(text.slice(made[0].length))?.[1]?.toLowerCase()
    const use = useOf('user_defined_functions_enabled', at, nameIn(made[2]))
    return language === undefined ? use : { ...use, language }
  }
  const quote = text.indexOf("'")
  const head = text.slice(0, Math.max(0, quote))
  const isIndex = /^create\s+custom\s+index\b/i.test(head) && !head.includes(';') && /\busing$/i.test(head.trimEnd())
  if (!isIndex || !text.startsWith(`${sasi}'`, quote + 1)) return undefined
  const keyspace = /\bon\s+("\w+"|\w+)\s*\./i.exec(head)?.[1]
  return useOf('sasi_indexes_enabled', spanOf(file, start + quote, start + quote + sasi.length + 2), nameIn(keyspace))
}

/** Lower case unless quoted. */
function nameIn(written: string | undefined): string | undefined {
  return written?.startsWith('"') ? written.slice(1, -1) : written?.toLowerCase()
}
