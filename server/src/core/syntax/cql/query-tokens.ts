/** The tokens of a query. Applications fill in queries with format strings, so these count as placeholders too. */
import { containsPlaceholder } from '../../source/placeholder.ts'
import { type CqlToken, tokenizeCql } from './lexer.ts'

/** `%s`, `%(name)s`, `%NAME%`, `{name}`, `{}.table`, `?0`, `$1` and `@name`. */
const formatPattern =
  /%(?:\w{1,99}%|(?:\(\w{1,99}\)|\d\$)?[sdfvq]\b)|\{(?!(?:true|false|null)\})[a-z_][\w.]{0,99}\}|\{\d?\}(?=\.)|[?$]\d{1,3}|@\w{1,99}@?/iy

/** Checks for a clause that no SQL dialect has. */
export const hasCqlOnlyClause = (text: string): boolean =>
  /\b(?:allow filtering|using ttl|using timestamp|apply batch|per partition limit)\b/i.test(text)

function findPlaceholderEnd(text: string, token: CqlToken): number | undefined {
  if (token.kind === 'placeholder' || (token.kind === 'quoted-name' && containsPlaceholder(token.text)))
    return token.end
  if (token.kind !== 'symbol' && token.kind !== 'refused') return undefined
  if (token.text === '#' && text[token.start + 1] === '{') return token.end
  if (!'%{?$@'.includes(token.text)) return undefined
  formatPattern.lastIndex = token.start
  return formatPattern.test(text) ? formatPattern.lastIndex : undefined
}

/** Tokenizes one statement. A placeholder and the name that it is part of, as in `shop_${env}`, become one token. */
export function tokenizeCqlQuery(text: string): readonly CqlToken[] {
  const tokens: CqlToken[] = []
  // The line break ends a comment on the last line.
  const source = text.endsWith(';') ? text : `${text}\n`
  for (const token of tokenizeCql(source, 0, source.length)) {
    const previous = tokens.at(-1)
    if (previous && token.end <= previous.end) continue
    const placeholderEnd = findPlaceholderEnd(text, token)
    const end = Math.min(placeholderEnd ?? token.end, text.length)
    const continuesName =
      previous !== undefined &&
      previous.end >= token.start &&
      (placeholderEnd ? previous.kind !== 'symbol' : previous.kind === 'placeholder' && token.kind !== 'symbol')
    const { start } = continuesName ? tokens.pop()! : token
    if (continuesName || placeholderEnd) tokens.push({ kind: 'placeholder', start, end, text: '' })
    else tokens.push(end === token.end ? token : { ...token, end })
  }
  return tokens
}
