/** Words that a statement may go on with: what is created or dropped, tables of the workspace, types of columns. */
import { cqlWords, nameInCql } from '../../catalog/cql-words.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import type { CqlToken } from '../../syntax/cql/lexer.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'

type Offer = Omit<CompletionItem, 'replace'>

const things = ['KEYSPACE', 'TABLE', 'TYPE', 'INDEX', 'MATERIALIZED VIEW', 'ROLE', 'FUNCTION', 'AGGREGATE', 'TRIGGER']
/** ALTER changes the others not at all. */
const changeable = new Set(['KEYSPACE', 'TABLE', 'TYPE', 'MATERIALIZED VIEW', 'ROLE'])
const collections = ['list', 'set', 'map', 'tuple', 'frozen']

/** `tokens`: the statement before the word at the cursor. */
export function namesToWrite(snapshot: Snapshot, line: ReleaseLine, tokens: readonly CqlToken[]): readonly Offer[] {
  const last = tokens.at(-1)
  if (!last) return []
  const verb = tokens[0]!.text
  if (tokens.length === 1 && /^(?:create|alter|drop)$/.test(verb))
    return things
      .filter(thing => verb !== 'alter' || changeable.has(thing))
      .map((thing, rank) => ({ label: thing, kind: 'keyword', insertText: `${thing} `, rank }))
  if (last.text === '.') return tablesOf(snapshot, tokens.at(-2)?.text)
  if (namesTable(tokens)) return tablesOf(snapshot, undefined)
  return verb === 'create' && /^(?:table|columnfamily)$/.test(tokens[1]?.text ?? '') && awaitsType(tokens)
    ? typesOf(line)
    : []
}

function namesTable(tokens: readonly CqlToken[]): boolean {
  const words = tokens
    .slice(0, 4)
    .map(({ text }) => text)
    .join(' ')
  if (/^(?:alter table|drop table)(?: if exists)?$/.test(words) || /^(?:truncate(?: table)?|update)$/.test(words))
    return true
  const last = tokens.at(-1)!
  return last.kind === 'word' && /^(?:from|into)$/.test(last.text) && /^(?:select|delete|insert)$/.test(tokens[0]!.text)
}

/** Of one keyspace, or of all with its name before them. */
function tablesOf({ keyspaces }: Snapshot, keyspace: string | undefined): readonly Offer[] {
  const names = keyspaces
    .filter(({ name }) => keyspace === undefined || name === keyspace)
    .flatMap(({ name, tables }) =>
      tables.map(table => (keyspace === undefined ? `${nameInCql(name)}.` : '') + nameInCql(table.name.value)),
    )
  return [...new Set(names)].map(label => ({ label, kind: 'name', detail: 'table', insertText: label }))
}

/** Behind the name of a column, or inside of a collection. */
function awaitsType(tokens: readonly CqlToken[]): boolean {
  const count = (text: string) => tokens.filter(token => token.kind === 'symbol' && token.text === text).length
  if (count('(') !== count(')') + 1) return false
  if (count('<') > count('>')) return /^[<,]$/.test(tokens.at(-1)!.text)
  const [before, name] = tokens.slice(-2)
  return (
    /^[(,]$/.test(before?.text ?? '') &&
    (name?.kind === 'word' || name?.kind === 'quoted-name') &&
    name.text !== 'primary'
  )
}

function typesOf(line: ReleaseLine): readonly Offer[] {
  const native = [...cqlWords(line)].flatMap(([word, wordClass]) => (wordClass === 'native-type' ? word : []))
  return [
    ...native.map((label): Offer => ({ label, kind: 'value', detail: 'type', insertText: label, rank: 0 })),
    ...collections.map(
      (label): Offer => ({
        label,
        kind: 'snippet',
        detail: 'of types',
        insertText: `${label}<$1>$0`,
        snippet: true,
        rank: 1,
      }),
    ),
  ]
}
