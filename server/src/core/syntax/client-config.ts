/** Recognizes the files in which an application configures the Java driver, directly or through a framework. */
import type { InputLimit } from '../source/limits.ts'
import { baseName, type SourceFile } from '../source/source-file.ts'
import type { Span } from '../source/span.ts'
import { parseHocon } from './hocon/parse-hocon.ts'
import { parseSpringFile, type SpringFile, toUniformName } from './spring/spring-documents.ts'

/**
 * A file with Cassandra settings. Its tree contains passwords, so it is not kept here: `parseHocon` and
 * `parseSpringFile` return it.
 */
export interface ParsedClientConfig {
  readonly kind: 'client-config'
  readonly format: 'hocon' | 'spring'
  readonly file: SourceFile
  readonly problems: readonly (
    | { readonly kind: 'client-syntax'; readonly span: Span }
    | { readonly kind: 'over-limit'; readonly limit: InputLimit; readonly span: Span }
  )[]
}

export const driverConfigRoot = 'datastax-java-driver'

/** Checks for `application.yml` or `application-PROFILE.yml`, in any format that Spring Boot loads. */
export const isSpringConfigName = (path: string): boolean =>
  /^application(?:-[\w.-]{1,99})?\.(?:ya?ml|properties)$/.test(baseName(path))

export const isJanusGraphConfigName = (path: string): boolean =>
  path.endsWith('.properties') && baseName(path).includes('janusgraph')

/** Checks a name in uniform form. `repositories` configures Spring Data, not the connection. */
export const isSpringCassandraName = (name: string): boolean =>
  /^spring\.(?:data\.)?cassandra\.(?!repositories\.)/.test(name)

/** Checks a name in uniform form for Quarkus, where it may start with a profile. */
export const isQuarkusCassandraName = (name: string): boolean => /^(?:%[^.]{1,99}\.)?quarkus\.cassandra\./.test(name)

/** Checks a name in uniform form for Micronaut, where it has the name of a session before the driver's option. */
export const isMicronautCassandraName = (name: string): boolean =>
  /^cassandra\.[^.]{1,99}\.(?:basic|advanced|profiles)\./.test(name)

export const isFrameworkCassandraName = (name: string): boolean =>
  isSpringCassandraName(name) || isQuarkusCassandraName(name) || isMicronautCassandraName(name)

/** Checks for `application.properties` or `application.json` with options of the driver, which loads both. */
export const isOtherDriverFile = ({ path, text }: SourceFile): boolean =>
  /^application\.(?:properties|json)$/.test(baseName(path)) && driverRootPattern.test(text)

const driverRootPattern = /^[ \t{]*"?datastax-java-driver["\s.{:=]/m

/** Returns undefined for any file without Cassandra settings. */
export function parseClientConfig(file: SourceFile): ParsedClientConfig | undefined {
  const create = (
    format: ParsedClientConfig['format'],
    { errorSpan: span, exceededLimit: limit }: Pick<SpringFile, 'errorSpan' | 'exceededLimit'>,
  ): ParsedClientConfig => ({
    kind: 'client-config',
    format,
    file,
    problems: span ? [limit ? { kind: 'over-limit', limit, span } : { kind: 'client-syntax', span }] : [],
  })
  if (file.path.endsWith('.conf'))
    return driverRootPattern.test(file.text) ? create('hocon', parseHocon(file)) : undefined
  if (isOtherDriverFile(file))
    return file.path.endsWith('.json') ? create('hocon', parseHocon(file)) : create('spring', parseSpringFile(file))
  if (!isSpringConfigName(file.path) || !/cassandra/i.test(file.text)) return undefined
  const spring = parseSpringFile(file)
  const hasSettings = spring.errorSpan
    ? /^[ \t]{1,99}(?:data\.)?cassandra[.:]|^(?:(?:spring|quarkus)\.(?:data\.)?)?cassandra[.:]/m.test(file.text)
    : spring.documents.some(properties => properties.some(({ name }) => isFrameworkCassandraName(toUniformName(name))))
  return hasSettings ? create('spring', spring) : undefined
}

/** Lists the values of `spring.config.import`, without `optional:`. */
export function listSpringImports(file: SourceFile): readonly string[] {
  if (!file.text.includes('import')) return []
  return parseSpringFile(file)
    .documents.flat()
    .filter(({ name }) => /^spring\.config\.import(?:\.\d{1,9})?$/.test(toUniformName(name)))
    .flatMap(({ text }) => text.split(',').map(toImportPath))
}

/** Converts a location such as `optional:classpath:/db.yml` to a path. Other prefixes are kept. */
export const toImportPath = (location: string): string =>
  location.trim().replace(/^(?:optional:)?(?:classpath:\/?|file:(?:\.\/)?)?/, '')

/** Returns `spring.cassandra.local.datacenter` for `SPRING_CASSANDRA_LOCAL_DATACENTER`. */
export const toUniformVariableName = (name: string): string => toUniformName(name.replaceAll('_', '.'))
