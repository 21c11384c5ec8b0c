/**
 * The classes that Spring Data Cassandra or the mapper of a Java driver stores in a table. Only for Spring Data
 * does a field without a name in an annotation stand for a column.
 */

import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Located, located, type Span } from '../../source/span.ts'
import { type Code, createCode, findPlainString, getText, listItems } from './call-arguments.ts'
import { type Annotation, listMembers, type Member, readAnnotation } from './class-members.ts'
import { resolveValue } from './constants.ts'
import { detectProgrammingLanguage } from './languages.ts'
import { tokenizeSourceCode } from './source-lexer.ts'

export interface MappedEntity {
  readonly className: string
  /** The name of the class. */
  readonly span: Span
  readonly path: string
  /** Undefined for a key class. Unless an annotation states the name, it is that of the class. */
  readonly table: { readonly name: string; readonly isStated: boolean } | undefined
  readonly keyspace: string | undefined
  /** In the Java driver 4, the same annotations also map a user-defined type. */
  readonly mayBeType: boolean
  readonly fields: readonly EntityField[]
}

export interface EntityField {
  /** Empty for a getter. */
  readonly name: string
  readonly type: string
  /** Undefined if its name is computed, or if the field stands for several columns. */
  readonly column?: Located<string> | undefined
  /** An annotation names the column. Otherwise it is the name of the field. */
  readonly isStated: boolean
}

interface Mapper {
  readonly imports: RegExp
  /** The annotations that mark a class, name its table, and name a column. */
  readonly marker: string
  readonly table: string
  readonly columns: readonly string[]
  /** Without a name in an annotation, that of the class or field applies. */
  readonly usesJavaNames?: true
}

const mappers: readonly Mapper[] = [
  {
    imports: /import org\.springframework\.data\.cassandra\.(?:core\.)?mapping\./,
    marker: 'Table',
    table: 'Table',
    columns: ['Column', 'PrimaryKey', 'PrimaryKeyColumn'],
    usesJavaNames: true,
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
const unstoredAnnotations = ['Transient', 'Computed', 'ReadOnlyProperty', 'Value', 'Autowired', 'transient']
/** The name in `@PrimaryKey` means nothing if the key is a class with several columns. */
const simpleTypePattern = /\b(?:UUID|String|[lL]ong|[iI]nt|Integer|Instant|Date|LocalDate|BigInteger)\b/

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
    const { annotation, next } = readAnnotation(code, start)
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

/** Returns the index of a declared class's name, and the brackets around its members: its body and its constructor. */
function readClass(
  { next }: Declaration,
  code: Code,
): { readonly index: number; readonly brackets: readonly number[] } | undefined {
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
  return keyword + 1 < code.tokens.length ? { index: keyword + 1, brackets } : undefined
}

/** Returns the index of a field's name and the name of its type, or undefined for any other member. */
function findField(code: Code, { indexes }: Member, isJava: boolean): { index: number; type: string } | undefined {
  const words = indexes.map(index => getText(code, index))
  if (!isJava) {
    // A property with a getter or a delegate may have no field.
    const keyword = words.some(word => /^(?:get|by|lazy)$/.test(word))
      ? -1
      : words.findIndex(word => /^va[lr]$/.test(word))
    const index = keyword < 0 ? undefined : indexes[keyword + 1]
    return index === undefined ? undefined : { index, type: words[keyword + 3] ?? '' }
  }
  const head = words.includes('=') ? words.slice(0, words.indexOf('=')) : words
  const isField = head.length > 1 && /^\w/.test(head.at(-1)!) && /^\w/.test(head[0]!) && !head.includes('(')
  return isField ? { index: indexes[head.length - 1]!, type: head.at(-2)! } : undefined
}

const hasName = (code: Code, { index }: Annotation): boolean =>
  getText(code, index + 1) === '(' &&
  listItems(code, index + 1).some(
    ({ first }) => getText(code, first + 1) !== '=' || /^(?:value|name)$/.test(getText(code, first)),
  )

function listFields(code: Code, file: SourceFile, mapper: Mapper, brackets: readonly number[]): readonly EntityField[] {
  const isJava = file.path.endsWith('.java')
  const members = brackets.flatMap(open => listMembers(code, open, isJava))
  const has = ({ annotations }: Member, names: readonly string[]) =>
    annotations.some(({ name }) => names.includes(name))

  // An annotation on a getter applies to its field.
  const annotatedGetters = members
    .filter(
      member =>
        has(member, [...mapper.columns, ...unstoredAnnotations, 'Embedded']) && !findField(code, member, isJava),
    )
    .flatMap(({ indexes }) =>
      indexes.map(index =>
        getText(code, index)
          .replace(/^(?:get|set|is)/, '')
          .toLowerCase(),
      ),
    )

  return members.flatMap((member): EntityField | [] => {
    const words = member.indexes.map(index => getText(code, index)).join(' ')
    if (
      has(member, unstoredAnnotations) ||
      /(?<!\. |: )\b(?:class|record|enum|interface|transient|static) /.test(words)
    )
      return []

    const { index = -1, type = '' } = findField(code, member, isJava) ?? {}
    const name = getText(code, index)
    const naming = member.annotations.find(
      annotation => mapper.columns.includes(annotation.name) && hasName(code, annotation),
    )

    // An embedded object or a key class stands for several columns, so such a field gets no column name.
    const mayBeKey = has(member, ['PrimaryKey']) || (!naming && (has(member, ['Id']) || /(?:Key|Id|P[kK])$/.test(type)))
    if (has(member, ['Embedded']) || (mayBeKey && !simpleTypePattern.test(type || words)))
      return { name, type, isStated: false }

    // The name in an annotation wins. Otherwise the column is named after the field, unless its getter is annotated.
    if (naming) return { name, type, column: readName(code, file, naming, ['value', 'name']), isStated: true }
    if (
      index < 0 ||
      !mapper.usesJavaNames ||
      annotatedGetters.includes(name.replace(/^is/, '').toLowerCase()) ||
      annotatedGetters.includes(name.toLowerCase())
    )
      return []
    return { name, type, column: locateWord(code, file, index), isStated: false }
  })
}

const locateWord = ({ tokens }: Code, file: SourceFile, index: number): Located<string> =>
  located(tokens[index]!.text, createSpan(file, tokens[index]!.start, tokens[index]!.end))

export const findMappedEntities = memoize((file: SourceFile): readonly MappedEntity[] => {
  const language = detectProgrammingLanguage(file.path)
  const mapper = language && mappers.find(({ imports }) => imports.test(file.text))
  if (!mapper || otherMapperPattern.test(file.text)) return []
  const code = createCode(file.text, tokenizeSourceCode(file.text, language))
  return listDeclarations(code).flatMap(declaration => {
    const [marker, naming, keyMarker] = [mapper.marker, mapper.table, 'PrimaryKeyClass'].map(wanted =>
      declaration.annotations.find(({ name }) => name === wanted),
    )
    const declared = (marker ?? keyMarker) && readClass(declaration, code)
    if (!declared) return []
    const name = locateWord(code, file, declared.index)
    const isStated = !mapper.usesJavaNames || (naming !== undefined && hasName(code, naming))
    const table = naming && (isStated ? readName(code, file, naming, ['value', 'name'])?.value : name.value)
    if (!table && !keyMarker) return []
    return {
      path: file.path,
      className: name.value,
      span: name.span,
      table: table ? { name: table, isStated } : undefined,
      keyspace: marker && readName(code, file, marker, ['keyspace', 'defaultKeyspace'])?.value,
      mayBeType: marker !== naming,
      fields: listFields(code, file, mapper, declared.brackets),
    }
  })
})
