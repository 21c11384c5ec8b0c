/** The CQL statement that an error message quotes. Its values may be secrets, so they are never shown. */

export interface QuotedStatement {
  readonly verb: 'select' | 'insert' | 'update' | 'delete' | 'begin' | 'truncate'
  /** With its values, so it must never be shown. */
  readonly text: string
  /** From the statement, or else from the prompt of cqlsh. */
  readonly keyspace: string | undefined
  /** Undefined for a batch, which may have several. */
  readonly table: string | undefined
}

const verbPattern = /\b(?:select|insert|update|delete|begin|truncate)(?= )/gi
/** What follows each verb up to the name of the table. */
const headPatterns: { readonly [V in QuotedStatement['verb']]: RegExp } = {
  select: /^select [^;]{1,2000}? from (["\w.]{1,200})/i,
  insert: /^insert into (["\w.]{1,200})/i,
  update: /^update (["\w.]{1,200}) (?:set|using) /i,
  delete: /^delete [^;]{0,2000}?from (["\w.]{1,200})/i,
  begin: /^begin (?:unlogged |counter )?batch /i,
  truncate: /^truncate (?:table )?(["\w.]{1,200})/i,
}
const maxVerbs = 20

/** Cassandra stores a name in lower case, unless it is in double quotes. */
const toStoredName = (name: string): string => (name.startsWith('"') ? name.replaceAll('"', '') : name.toLowerCase())

export function findQuotedStatement(message: string): QuotedStatement | undefined {
  for (const { 0: word, index } of [...message.matchAll(verbPattern)].slice(0, maxVerbs)) {
    const verb = word.toLowerCase() as QuotedStatement['verb']
    // cqlsh continues a statement after `...`.
    const text = cutStatement(message.slice(index), message[index - 1], verb).replaceAll(' ... ', ' ')
    const head = headPatterns[verb].exec(text)
    // "Cannot select a node from the pool" is no statement.
    const isProse = (verb === 'select' || verb === 'delete') && word !== word.toUpperCase() && !/ where |\*/i.test(text)
    if (!head || isProse) continue
    const [table, keyspace] = head[1]?.split('.').filter(Boolean).map(toStoredName).reverse() ?? []
    return { verb, text, table, keyspace: keyspace ?? /cqlsh:(\w{1,48})> /.exec(message)?.[1] }
  }
  return undefined
}

/** A statement ends at a semicolon, at the bracket or quote around it, or at a colon before the reason. */
function cutStatement(text: string, opener: string | undefined, verb: QuotedStatement['verb']): string {
  let depth = 0
  let isInString = false
  for (const { 0: mark, index } of text.matchAll(/['"`;()[\]{}]|: /g)) {
    if (mark === "'") isInString = !isInString
    if (isInString) continue
    depth += Number('([{'.includes(mark)) - Number(')]}'.includes(mark))
    const isEnd = mark === ': ' || (mark === ';' && verb !== 'begin') || (mark === opener && mark !== "'")
    if (depth < 0 || (depth === 0 && isEnd)) return text.slice(0, index)
  }
  return opener === "'" && isInString ? text.slice(0, text.lastIndexOf("'")) : text
}

/** Where the values of a statement start, even in a part of one. A syntax error quotes such a part after `(...`. */
const valuesPattern =
  /\bvalues(?= ?\()|\bjson(?= ?['$])|\b(?:where|set)(?= ["(\w][\w"(),]{0,80} ?(?:[=<>[]|in\b|contains\b))|\((?=\.\.\.|\[)/i
const clausePattern = /\b(?:values|json|where|set|using)\b|(?<= )(?=['$\d])/i
/** The errors of a coordinator repeat a value even if they do not quote its statement. */
const rejectionPattern = /Invalid(?:Request|Query)|Invalid query|Syntax(?:Error|Exception)|MarshalException| at input /

const hidden = '•••'

/**
 * Removes the values from the messages of one entry. Everything after the first value goes, because Cassandra logs text
 * without its quotes, so that nothing shows where a statement ends.
 */
export function hideStatementValues(messages: readonly string[]): readonly string[] {
  const starts = messages.map(findValuesStart)
  if (starts.every(start => start === undefined) && !messages.some(text => rejectionPattern.test(text))) return messages
  // A value that contains "Caused by:" looks like the start of another message.
  const open = messages.findIndex((text, index) => text.slice(starts[index] ?? text.length).split("'").length % 2 === 0)
  return messages.slice(0, open < 0 ? undefined : open + 1).map((text, index) => {
    const start = starts[index]
    return start === undefined ? hideLiterals(text) : `${hideLiterals(text.slice(0, start)).trimEnd()} ${hidden}`
  })
}

function findValuesStart(message: string): number | undefined {
  const statement = findQuotedStatement(message)
  const offset = statement ? message.indexOf(statement.text.split(' ', 2).join(' ')) : 0
  const starts = [
    findEnd(valuesPattern, message, 0),
    statement && findEnd(clausePattern, message, Math.max(0, offset)),
  ].filter(start => start !== undefined)
  return starts.length > 0 ? Math.min(...starts) : undefined
}

function findEnd(pattern: RegExp, text: string, offset: number): number | undefined {
  const match = pattern.exec(text.slice(offset))
  return match ? offset + match.index + match[0].length : undefined
}

/** Hides from the first quote to the last, and the value in `Invalid STRING constant (x) for "id"`. */
function hideLiterals(text: string): string {
  const hide = (whole: string, start: number, closer: string): string => {
    const end = whole.lastIndexOf(closer)
    return whole.slice(0, start) + hidden + (end >= start ? whole.slice(end) : '')
  }
  const quote = findEnd(/(?<!\w)'/, text, 0)
  const unquoted = quote === undefined ? text : hide(text, quote, "'")
  const constant = findEnd(/ constant \(/, unquoted, 0)
  return constant === undefined ? unquoted : hide(unquoted, constant, ')')
}

/** Empties the strings of the quoted statement, so that their words are not taken for those of the error. */
export function emptyStatementStrings(message: string): string {
  const text = findQuotedStatement(message)?.text
  return text === undefined ? message : message.replace(text, () => text.replace(/'[^']*'/g, "''"))
}
