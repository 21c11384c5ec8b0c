/** Finds the settings and statements that a source file gives to a Cassandra driver. */

import { memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Located, located, type Span } from '../../source/span.ts'
import { type CodeArgument, createCode, joinTokens, listCodeArguments, type TokenRange } from './call-arguments.ts'
import { bindLevel, findStatements, listSchemaScripts, type StatementPlace } from './code-statements.ts'
import { type CodeFile, type CodeValue, isLevelSetting, readValues, toSpan } from './code-values.ts'
import { isConditional } from './conditions.ts'
import { readLineBefore, resolveValue } from './constants.ts'
import { describeStatement } from './describe-statement.ts'
import { type DiscardedSetter, listDiscardedSetters } from './discarded-setters.ts'
import type { DriverCall } from './driver-calls.ts'
import { hasSinglePolicy, sendsOnly, wrapsPolicy } from './driver-policies.ts'
import {
  type Driver,
  type DriverPolicy,
  type DriverSetting,
  driverDependencies,
  drivers,
  unreadDrivers,
} from './driver-table.ts'
import { listExtendingNames, type StringExtension } from './extended-strings.ts'
import { listFilledStrings } from './filled-strings.ts'
import { detectProgrammingLanguage, type ProgrammingLanguage } from './languages.ts'
import { listLooseLevels } from './level-names.ts'
import type { NamedFile } from './query-files.ts'
import { listNamedFiles } from './query-files.ts'
import { importsSqlLibrary, type QueryRecipient } from './query-recipient.ts'
import { hasSourceKeyword, mentionsRequests } from './request-mentions.ts'
import { tokenizeSourceCode } from './source-lexer.ts'

export interface CodeStatement extends Pick<StatementPlace, 'string' | 'form'> {
  readonly span: Span
  /** The spans of the values that set its levels. */
  readonly levels: readonly Span[]
  /** The program sends the string as it is written, apart from the values of its fields. */
  readonly isWhole: boolean
  /** The Python driver gets its `%s` as they are, so each is one value. */
  readonly hasBoundFields?: boolean
  /** It ends with a constant of another file that holds a condition. */
  readonly hasImportedCondition?: true
  /** Undefined if it is no query, or if a mapper writes it. */
  readonly extension?: StringExtension | undefined
  readonly driverCalls?: readonly DriverCall[]
  /** Its file imports the driver. */
  readonly isBesideDriver: boolean
  readonly recipient: QueryRecipient
}

export interface DriverUse {
  readonly name: string
  /** The import. */
  readonly span: Span
  /** The file imports no driver, so it may have nothing to do with one. It has only levels and statements. */
  readonly isIndirect?: true
  /** The file imports a driver, and no library for SQL. */
  readonly isOnlyForCassandra?: boolean
  /** Undefined if its settings are not read. */
  readonly driver: Driver | undefined
  readonly values: readonly CodeValue[]
  readonly statements: readonly CodeStatement[]
  /** The strings that create, change or drop something. They ask nothing of replicas. */
  readonly schemaStatements?: readonly CodeStatement[]
  /** The names under which a query of any file may get a further clause in this one. */
  readonly extendingNames?: readonly string[]
  /** The strings that have a schema statement after some other text, such as a `USE` or a cqlsh command. */
  readonly schemaScripts?: readonly string[]
  /** The files that it may load more statements from. */
  readonly namedFiles?: readonly NamedFile[]
  /** Where the file extends one of the driver's `baseClasses`. */
  readonly baseClass?: Span | undefined
  /** Each request that the file sends has a level of its own. */
  readonly setsEveryLevel?: boolean
  /** The file sends no statement but those that it spells out. */
  readonly showsEveryRequest?: boolean
  /** The setters that have no effect, each with the variable of its statement. */
  readonly discardedSetters?: readonly Located<string>[]
  /** Undefined if the file chooses none. */
  readonly policy: DriverPolicy | undefined
}

const listImported = (text: string, language: ProgrammingLanguage) =>
  [...drivers, ...unreadDrivers].filter(
    ({ languages, imports }) => languages.includes(language) && text.search(imports) >= 0,
  )

/** A text search, which a comment can satisfy. */
export const mentionsDriver = (text: string, language: ProgrammingLanguage): boolean =>
  listImported(text, language).length > 0

export const findDriverUse: (file: SourceFile) => DriverUse | undefined = memoize(file => {
  const language = detectProgrammingLanguage(file.path)
  if (!language) return findDriverDependency(file)
  const mentioned = listImported(file.text, language)
  if (mentioned.length === 0 && !mentionsRequests(file, hasSourceKeyword(file.text, language))) return undefined
  const tokens = tokenizeSourceCode(file.text, language)
  const code = { ...createCode(file.text, tokens), file, language }
  const starts = new Set(tokens.map(({ start }) => start))
  for (const { name, imports } of mentioned) {
    const match = [...file.text.matchAll(imports)].find(({ index }) => starts.has(index))
    if (!match) continue
    const driver = drivers.find(candidate => candidate.imports === imports)
    const span = createSpan(file, match.index, match.index + match[0].length)
    return { name, span, driver, isOnlyForCassandra: !importsSqlLibrary(code), ...readCode(code, driver, true) }
  }
  const speaks = ({ languages }: Pick<Driver, 'languages'>) => languages.includes(language)
  const driver = drivers.find(speaks)
  const read = readCode(code, driver, false)
  const [first] = [
    ...read.values,
    ...read.statements,
    ...(read.namedFiles ?? []).filter(({ name }) => name.endsWith('.cql')),
  ]
  return (
    first && { name: (driver ?? unreadDrivers.find(speaks)!).name, span: first.span, driver, isIndirect: true, ...read }
  )
})

type CodeContents = Omit<DriverUse, 'name' | 'span' | 'driver'>

const nothingRead: CodeContents = { values: [], statements: [], policy: undefined }

export const isDependencyList = (path: string): boolean => driverDependencies.has(baseName(path))

export function findDriverDependency(file: SourceFile): DriverUse | undefined {
  const { name, pattern } = driverDependencies.get(baseName(file.path)) ?? {}
  const start = pattern ? file.text.search(pattern) : -1
  if (name === undefined || start < 0) return undefined
  return { name, span: createSpan(file, start, start), driver: undefined, ...nothingRead }
}

const splitPlaces = (places: string): readonly string[] => places.split(/\s+/)

/** The key of the Python driver's default execution profile. */
const defaultProfilePlace = 'EXEC_PROFILE_DEFAULT='

/**
 * Reads the settings and statements of a file. Without `driver`, it reads only the statements that are strings. Without
 * `importsDriver`, the only settings that count are levels that are written out. A level that is not the default of the
 * session, such as one under an `if`, becomes a level of single statements (`narrow`). A failover option of that kind
 * is listed without its value, because it may not apply.
 */
function readCode(code: CodeFile, driver: Driver | undefined, importsDriver: boolean): CodeContents {
  if (!driver) {
    const { statements, namedFiles: _, ...others } = readRequests(code, [], importsDriver)
    return { ...nothingRead, statements: statements.filter(({ string }) => string), ...others }
  }

  const { places, policies = [], baseClasses = [] } = driver
  const settings = new Map(
    Object.entries(places).flatMap(([setting, list]) =>
      splitPlaces(list).map(place => [place, setting as DriverSetting]),
    ),
  )
  const requested = new Set([
    ...settings.keys(),
    ...policies.flatMap(([, list]) => splitPlaces(list)),
    defaultProfilePlace,
  ])

  const isSet = (range: CodeArgument): boolean =>
    settings.get(range.place) === 'remoteNodes' ||
    !/^(?:None|null|nil|undefined|0|""|'')$/.test(getSpanText(toSpan(code, range)))
  const found = listCodeArguments(code, requested).filter(range => range.end > range.first && isSet(range))

  const session = found.find(({ place }) => settings.get(place) === 'session')
  const profile = found.find(({ place }) => place === defaultProfilePlace)
  const placed = found.flatMap(range => {
    const setting = settings.get(range.place)
    if (!setting) return []
    const narrow = statementSettings[setting]
    // Without a session in the file, any condition makes a failover option uncertain.
    const start = narrow ? session : (session ?? { first: 0, end: 0 })
    const isOptional = (narrow || isFailoverSetting(setting)) && !isSessionDefault(code, range, start, profile)
    const values =
      isOptional && !narrow
        ? [{ setting, span: toSpan(code, range) }]
        : readValues(code, isOptional ? narrow! : setting, range)
    return values
      .filter(value => importsDriver || (isLevelSetting(value) && value.literal))
      .map(value => ({ value, range }))
  })

  const all = [...placed, ...readLooseLevels(code, placed, importsDriver)]
  const values = all.map(({ value }) => value)

  const used = new Set(found.map(({ place }) => place))
  const isWrapped = all.some(({ value, range }) => value.setting === 'policy' && wrapsPolicy(code, range, driver))
  const named = policies.find(([, list]) => !isWrapped && splitPlaces(list).some(place => used.has(place)))?.[0]
  const base = code.tokens.find(
    ({ text }, index) => baseClasses.includes(text) && /(?:extends|:)$/.test(readLineBefore(code, index)),
  )

  const setters = driver.hasImmutableStatements ? listDiscardedSetters(code) : []
  const requests = readRequests(code, all, importsDriver, setters)
  const hasLevel = ({ levels, span }: CodeStatement): boolean =>
    levels.some(({ start }) => !isConditional(code.source, start, span.start))

  return {
    ...requests,
    setsEveryLevel: sendsOnly(code, requests.statements.filter(hasLevel).length),
    discardedSetters: setters.flatMap(({ first, statement }) =>
      statement === undefined ? [] : located(statement, toSpan(code, { first, end: first + 1 })),
    ),
    policy: named ?? (values.some(({ setting }) => setting === 'policy') ? 'custom' : undefined),
    baseClass: base && createSpan(code.file, base.start, base.end),
  }
}

const statementSettings: Partial<Record<DriverSetting, DriverSetting>> = {
  level: 'statementLevel',
  serialLevel: 'statementSerialLevel',
}

const isFailoverSetting = (setting: DriverSetting): boolean => setting === 'remoteNodes' || setting === 'localLevels'

/** A value under a condition, or in a named execution profile, leaves the default in force. */
function isSessionDefault(
  code: CodeFile,
  level: CodeArgument,
  session: TokenRange | undefined,
  profile: TokenRange | undefined,
): boolean {
  const { source, tokens } = code
  if (session && isConditional(source, tokens[level.first]!.start, tokens[session.first]!.start)) return false
  const findLast = (call: string): number => source.lastIndexOf(call, tokens[level.first]!.start)
  if (level.place.startsWith('with')) return findLast('startProfile(') <= findLast('endProfile(')
  if (code.language === 'python' && /^(?:DCAware|used_hosts)/.test(level.place)) return hasSinglePolicy(code)
  if (!level.place.startsWith('ExecutionProfile(')) return true
  if (!profile) return source.includes(defaultProfilePlace.slice(0, -1))
  const call = resolveValue(code, profile)
  return !joinTokens(code, call).includes('ExecutionProfile(') || (call.first <= level.first && level.end <= call.end)
}

interface PlacedValue {
  readonly value: CodeValue
  readonly range: TokenRange
}

function readLooseLevels(
  code: CodeFile,
  placed: readonly PlacedValue[],
  importsDriver: boolean,
): readonly PlacedValue[] {
  const explained = placed
    .filter(({ value }) => isLevelSetting(value) && value.literal)
    .flatMap(({ range }) => [range, resolveValue(code, range)])
  return listLooseLevels(code, explained, importsDriver).map(({ level, isTable, ...range }) => {
    const span = toSpan(code, range)
    const setting = level?.endsWith('SERIAL') ? 'statementSerialLevel' : 'statementLevel'
    const literal = level === undefined ? undefined : located(level, span)
    return { range, value: { setting, span, literal, source: isTable && 'table' } }
  })
}

/** A level that is only for statements which read and write no rows says nothing about requests, and is left out. */
function readRequests(
  code: CodeFile,
  placed: readonly PlacedValue[],
  importsDriver: boolean,
  setters: readonly DiscardedSetter[] = [],
): Omit<CodeContents, 'policy'> {
  const strings = listFilledStrings(code)
  const places = findStatements(code, strings, importsDriver)
  const levels = new Map<StatementPlace, Span[]>()

  const values = placed.flatMap(({ value, range }): readonly CodeValue[] => {
    if (!Object.values(statementSettings).includes(value.setting)) return [value]
    const setter = setters.find(({ first, end }) => first < range.first && range.first < end)
    // A level that may be lost replaces that of no statement.
    if (setter) return setter.statement === undefined ? [value] : []

    const { statements, onlyFor } = bindLevel(code, places, range.first)
    if (onlyFor === 'nothing') return []
    for (const place of statements) addToGroup(levels, place, value.span)
    return [{ ...value, ...(onlyFor && { onlyFor }) }]
  })

  const all = [...places.values()].map(place => ({
    ...describeStatement(code, place, importsDriver),
    levels: levels.get(place) ?? [],
  }))
  return {
    values,
    statements: all.filter(({ form }) => form !== 'schema'),
    schemaStatements: all.filter(({ form, string }) => form === 'schema' && string),
    showsEveryRequest: all.every(({ isWhole, form }) => isWhole || form === 'schema') && sendsOnly(code, all.length),
    namedFiles: listNamedFiles(code.file, strings),
    extendingNames: listExtendingNames(code),
    schemaScripts: listSchemaScripts(code, strings),
  }
}

/** Finds the statements of any source file, even one without a sign of a driver. */
export const findCodeStatements = memoize(
  (file: SourceFile): Pick<DriverUse, 'statements' | 'schemaStatements' | 'extendingNames' | 'schemaScripts'> => {
    const use = findDriverUse(file)
    const language = detectProgrammingLanguage(file.path)
    if (use || !language) return use ?? nothingRead
    return readRequests(
      { ...createCode(file.text, tokenizeSourceCode(file.text, language)), file, language },
      [],
      false,
    )
  },
)
