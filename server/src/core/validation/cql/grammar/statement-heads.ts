/** Finds a statement that starts with CREATE, ALTER or DROP, but goes on like none that CQL has. */

import { containsPlaceholder } from '../../../source/placeholder.ts'
import { findClosestName } from '../../../strings/closest-name.ts'
import { tokenizeCql } from '../../../syntax/cql/lexer.ts'
import { findOtherDatabase, outlineStatement } from '../../../syntax/cql/other-languages.ts'
import type { CqlStatement } from '../../../syntax/cql/syntax-tree.ts'
import type { CqlSyntaxResult } from './validate-syntax.ts'

const common = 'keyspace, schema, table, columnfamily, type, materialized view, role, user'
const headsByVerb: ReadonlyMap<string, string> = new Map([
  ['create', `${common}, index, custom index, function, aggregate, or replace function, or replace aggregate, trigger`],
  ['alter', common],
  ['drop', `${common}, index, function, aggregate, trigger, identity`],
])

/** Outside a history of migrations, such a text may be prose. */
export function validateStatementHead({ kind, span: { file, start, end } }: CqlStatement): CqlSyntaxResult | undefined {
  const [verb, ...tokens] = kind === 'other' ? tokenizeCql(file.text, start, Math.min(end, start + 200)) : []
  let heads = (headsByVerb.get(verb?.text ?? '')?.split(', ') ?? []).map(head => head.split(' '))
  for (const [index, token] of tokens.entries()) {
    if (heads.length === 0 || heads.some(({ length }) => length === index) || token.kind !== 'word') return undefined
    const words = heads.map(head => head[index]!)
    heads = heads.filter(head => head[index] === token.text)
    if (heads.length > 0) continue
    if (containsPlaceholder(token.text) || findOtherDatabase(outlineStatement(file.text, start, end))) return undefined
    const word = findClosestName(token.text, words) ?? (words.length === 1 ? words[0] : undefined)
    const expected = word ? `\`${word.toUpperCase()}\`` : 'a kind of object that CQL has, such as `TABLE`'
    return { accepted: false, reason: 'grammar', start: token.start, end: token.end, expected }
  }
  return undefined
}
