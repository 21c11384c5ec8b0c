/**
 * The classes that Spring Data Cassandra or the mapper of a Java driver stores in a table. Only names in annotations
 * are read: how a field's name becomes a column depends on settings in code.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Located, located } from '../../source/span.ts'
import { type Code, createCode, findPlainString, getText, joinTokens, listItems } from './call-arguments.ts'
import { resolveValue } from './constants.ts'
import { detectProgrammingLanguage } from './languages.ts'
import { tokenizeSourceCode } from './source-lexer.ts'

export interface MappedEntity {
  readonly className: string
  readonly table: Located<string>
  readonly keyspace: string | undefined
  /** In the Java driver 4, the same annotations also map a user-defined type. */
  readonly mayBeType: boolean
  readonly columns: readonly Located<string>[]
}

interface Mapper {
  readonly imports: RegExp
  /** The annotations that mark a class, name its table, and name a column. */
  readonly marker: string
  readonly table: string
  readonly columns: readonly string[]
}

const mappers: readonly Mapper[] = [
  {
    imports: /import org\.springframework\.data\.cassandra\.(?:core\.)?mapping\./,
    marker: 'Table',
    table: 'Table',
    columns: ['Column', 'PrimaryKey', 'PrimaryKeyColumn'],
  },
  {
    imports: /import com\.datastax\.driver\.mapping\.annotations\./,
    marker: 'Table',
    table: 'Table',
    columns: ['Column'],
  },
  {
    imports: /import com\.datastax\.oss\.driver\.api\.mapper\.annotations\./,
    marker: 'Entity',
    table: 'CqlName',
    columns: ['CqlName'],
  },
]

/** JPA and Spring Data JDBC have annotations of the same names. */
const otherMapperPattern = /import [\w.]{1,99}\.(?:persistence|relational\.core\.mapping)\.(?:Table|Column|Entity|\*)/
/** Such a member is not stored, or its name is only an alias. */
const unstoredAnnotations = ['Transient', 'Computed', 'ReadOnlyProperty']
/** The name in `@PrimaryKey` means nothing if the key is a class with several columns. */
const simpleTypePattern = /\b(?:UUID|String|[lL]ong|[iI]nt|Integer|Instant|Date|LocalDate|BigInteger)\b/

interface Annotation {
  readonly name: string
  /** The index of its name. Its arguments follow. */
  readonly index: number
}

/** The annotations of a class or a member. */
interface Declaration {
  readonly annotations: readonly Annotation[]
  /** The index of the token after the last annotation. */
  readonly next: number
}

function listDeclarations(code: Code): readonly Declaration[] {
  const declarations: { annotations: Annotation[]; next: number }[] = []
  for (const [start, { text }] of code.tokens.entries()) {
    const last = declarations.at(-1)
    if (!text.startsWith('@') || (last && start < last.next)) continue
    // Kotlin names a target, as in `@field:Column`.
    const index = getText(code, start + 1) === ':' ? start + 2 : start
    const annotation = { name: getText(code, index).replace('@', ''), index }
    const next = (getText(code, index + 1) === '(' ? (code.closing.get(index + 1) ?? index) : index) + 1
    const annotations = last?.next === start ? declarations.pop()!.annotations : []
    annotations.push(annotation)
    declarations.push({ annotations, next })
  }
  return declarations
}

/** Reads the argument with one of these keys, where `value` may be left out. */
function readName(
  code: Code,
  file: SourceFile,
  { index }: Annotation,
  keys: readonly string[],
): Located<string> | undefined {
  for (const { first, end } of getText(code, index + 1) === '(' ? listItems(code, index + 1) : []) {
    const hasKey = getText(code, first + 1) === '='
    if (!keys.includes(hasKey ? getText(code, first) : 'value')) continue
    const value = resolveValue(code, { first: first + (hasKey ? 2 : 0), end })
    const contents = value.end - value.first === 1 ? findPlainString(code.tokens[value.first]) : undefined
    const span = contents && createSpan(file, contents.start, contents.end)
    if (span && /^\w+$/.test(getSpanText(span))) return located(getSpanText(span), span)
  }
  return undefined
}

/** Returns the name of a declared class, and the brackets around its members: its body and its constructor. */
function readClass(
  { next }: Declaration,
  code: Code,
): { readonly name: string; readonly brackets: readonly number[] } | undefined {
  let keyword = next
  while (/^(?:public|private|internal|static|final|abstract|open|data|case)$/.test(getText(code, keyword))) keyword++
  if (!/^(?:class|record)$/.test(getText(code, keyword))) return undefined
  const brackets: number[] = []
  for (let index = keyword + 2; index < code.tokens.length; index = (code.closing.get(index) ?? index) + 1) {
    const text = getText(code, index)
    if (text === '(' || text === '{') brackets.push(index)
    // A class of Kotlin or Scala may have no body.
    if (text === '{' || /^(?:class|record|interface|object|\})$/.test(text)) break
  }
  return { name: getText(code, keyword + 1), brackets }
}

export const findMappedEntities = memoize((file: SourceFile): readonly MappedEntity[] => {
  const language = detectProgrammingLanguage(file.path)
  const mapper = language && mappers.find(({ imports }) => imports.test(file.text))
  if (!mapper || otherMapperPattern.test(file.text)) return []
  const code = createCode(file.text, tokenizeSourceCode(file.text, language))
  const declarations = listDeclarations(code)
  const membersByBracket = groupBy(declarations, ({ annotations }) => code.enclosing[annotations[0]!.index])
  const listColumns = ({ annotations, next }: Declaration): readonly Located<string>[] => {
    if (annotations.some(({ name }) => unstoredAnnotations.includes(name))) return []
    const member = joinTokens(code, { first: next, end: next + 5 }, ' ').split(/[;,)]/, 1)[0]!
    if (/\b(?:class|record|enum|transient)\b/.test(member)) return []
    return annotations
      .filter(({ name }) => mapper.columns.includes(name) && (name !== 'PrimaryKey' || simpleTypePattern.test(member)))
      .flatMap(annotation => readName(code, file, annotation, ['value', 'name']) ?? [])
  }
  return declarations.flatMap(declaration => {
    const [marker, naming] = [mapper.marker, mapper.table].map(wanted =>
      declaration.annotations.find(({ name }) => name === wanted),
    )
    const table = naming && readName(code, file, naming, ['value', 'name'])
    const declared = marker && table && readClass(declaration, code)
    if (!declared) return []
    return {
      className: declared.name,
      table,
      keyspace: readName(code, file, marker, ['keyspace', 'defaultKeyspace'])?.value,
      mayBeType: marker !== naming,
      columns: declared.brackets.flatMap(open => membersByBracket.get(open) ?? []).flatMap(listColumns),
    }
  })
})
