/** Flattens a HOCON file and the files that it includes into assignments, in the order in which they apply. */
import type { SkippedInput } from '../../deployments/skipped-input.ts'
import { unknown } from '../../source/fact.ts'
import { inputLimits, throwIfOverLimit } from '../../source/limits.ts'
import { dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type {
  HoconExpression,
  HoconField,
  HoconInclude,
  HoconMember,
  HoconPart,
} from '../../syntax/hocon/hocon-tree.ts'
import { parseHocon } from '../../syntax/hocon/parse-hocon.ts'
import { parseSpringFile } from '../../syntax/spring/spring-documents.ts'
import { type ConfigValue, emptyConfigObject } from './config-value.ts'

export type HoconAssignment = { readonly path: readonly string[] } & (
  | { readonly value: ConfigValue }
  /** `scope` is the path at which the expression's file is included. Substitutions are tried there first. */
  | { readonly expression: HoconExpression; readonly scope: readonly string[] }
)

export interface FlatHocon {
  readonly assignments: readonly HoconAssignment[]
  /** The keys as they are written, each with its whole path. An object comes before its fields. */
  readonly fields: readonly { readonly path: readonly string[]; readonly keySpan: Span }[]
  /** The files themselves and all that they include. */
  readonly files: ReadonlySet<SourceFile>
  readonly skipped: readonly SkippedInput[]
  /** The number of assignments before the last include that was not read, which may replace them. */
  readonly overridableCount: number
}

export interface HoconFiles {
  readonly byPath: Pick<ReadonlyMap<string, SourceFile>, 'get'>
  /** The root of the classpath. */
  readonly folder: string
}

export const startsWith = (path: readonly string[], prefix: readonly string[]): boolean =>
  prefix.length <= path.length && prefix.every((key, index) => key === path[index])

/** A properties file has only strings, and no substitutions. */
function listMembers(file: SourceFile): readonly HoconMember[] {
  if (!file.path.endsWith('.properties')) return parseHocon(file).members
  return parseSpringFile(file)
    .documents.flat()
    .map(({ name, text, span, keySpan = span }) => {
      const value: HoconExpression = { parts: [{ kind: 'text', text, style: 'quoted', span }], span }
      return { kind: 'field', path: name.split('.'), keySpan, value, isAppended: false }
    })
}

/**
 * Later files take precedence. An include of `file()` or `url()` makes the values at `replaceablePaths` unknown, until
 * they are set again.
 */
export function flattenHocon(
  roots: readonly SourceFile[],
  sources: HoconFiles,
  replaceablePaths: readonly (readonly string[])[] = [],
): FlatHocon {
  const assignments: HoconAssignment[] = []
  const files = new Set(roots)
  const fields: FlatHocon['fields'][number][] = []
  const skipped: SkippedInput[] = []
  const assignedPaths = new Set<string>()
  let memberCount = 0
  let overridableCount = 0

  const addMembers = (members: readonly HoconMember[], prefix: readonly string[], includes: IncludeChain): void => {
    for (const member of members) {
      const span = member.kind === 'field' ? member.keySpan : member.span
      throwIfOverLimit(inputLimits.clientConfigEntries, ++memberCount, span)
      throwIfOverLimit(inputLimits.clientConfigDepth, prefix.length + includes.files.length, span)
      if (member.kind === 'include') addInclude(member, prefix, includes)
      else addField(member, [...prefix, ...member.path], includes)
    }
  }

  const addInclude = (include: HoconInclude, prefix: readonly string[], includes: IncludeChain): void => {
    const file = findIncludedFile(include, sources)
    if (file && !includes.files.includes(file) && !parseHocon(file).errorSpan) {
      files.add(file)
      addMembers(parseHocon(file).members, prefix, { files: [...includes.files, file], scope: prefix })
      return
    }

    skipped.push({
      span: include.span,
      reason: 'The included file was not read. It may change the settings of a client.',
    })
    overridableCount = assignments.length
    if (!isExternal(include)) return
    for (const path of replaceablePaths.filter(candidate => startsWith(candidate, prefix))) {
      // Only a value that the file has set gets its own entry in the list of what was not analyzed.
      const span = assignedPaths.has(path.join('.')) ? include.span : undefined
      assignments.push({ path, value: unknown('the included file may replace it', span) })
    }
  }

  const addField = (
    { value, isAppended, keySpan }: HoconField,
    path: readonly string[],
    includes: IncludeChain,
  ): void => {
    const { scope } = includes
    assignedPaths.add(path.join('.'))
    fields.push({ path, keySpan })
    const assign = (parts: readonly HoconPart[], span = value.span) =>
      assignments.push({ path, scope, expression: { parts, span } })
    // `a += b` is short for `a = ${?a} [b]`.
    if (isAppended)
      assign([
        { kind: 'substitution', path: path.slice(scope.length), isOptional: true, span: keySpan },
        ...value.parts,
      ])
    else if (!value.parts.some(({ kind }) => kind === 'object')) assign(value.parts)
    // Concatenating objects is the same as assigning them one after another.
    else
      for (const part of value.parts)
        if (part.kind === 'object') {
          assignments.push({ path, value: emptyConfigObject })
          addMembers(part.members, path, includes)
        } else if (part.kind === 'substitution') assign([part], part.span)
  }

  for (const root of roots) addMembers(listMembers(root), [], { files: [root], scope: [] })
  return { assignments, fields, files, skipped, overridableCount }
}

interface IncludeChain {
  readonly files: readonly SourceFile[]
  readonly scope: readonly string[]
}

/** `file()` and `url()` depend on the machine that runs the application. */
const isExternal = ({ source }: HoconInclude): boolean => source === 'file' || source === 'url'

function findIncludedFile(include: HoconInclude, { byPath, folder }: HoconFiles): SourceFile | undefined {
  if (isExternal(include)) return undefined
  const { name, source, span } = include
  const base = source === 'classpath' || name.startsWith('/') ? folder : dirName(span.file.path)
  const path = joinPath(base, name.replace(/^\//, ''))
  const file = byPath.get(path.endsWith('.conf') ? path : `${path}.conf`)
  return file?.readError === undefined ? file : undefined
}
