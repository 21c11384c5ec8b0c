/**
 * Cheap tests for the files around an application: those that help to read its settings, and those that look like the
 * settings of a client wherever they are.
 */
import { memoize } from '../cache/memoize.ts'
import { baseName, type SourceFile } from '../source/source-file.ts'
import { createSpan, type Span } from '../source/span.ts'
import { isHelmFileName } from './deployment-candidates.ts'
import { mayBeImageScript } from './image-script.ts'

/** Checks for a file of Maven or Gradle that may state the version of Spring Boot. */
export const isBuildFile = (path: string): boolean =>
  /^(?:pom\.xml|(?:build|settings)\.gradle(?:\.kts)?|gradle\.properties|libs\.versions\.toml)$/.test(baseName(path))

/** Checks for a name that may be the profile variant of an imported file, which need not mention Cassandra. */
export const mayBeImportVariant = (path: string): boolean =>
  path.includes('src/main/resources/') && /^[\w.]{1,99}-[\w.-]{1,99}\.(?:ya?ml|properties)$/.test(baseName(path))

/** Checks for a name that only clients make worth reading. Translations are left out, because there are many. */
export const isClientFileCandidate = (path: string): boolean =>
  /\.(?:properties|service)$|^application\.json$/.test(baseName(path)) &&
  !/_[a-z]{2}(?:_[A-Z]{2})?\.properties$/.test(path)

export const isNotebook = (path: string): boolean => path.endsWith('.ipynb')

const notebookSigns: readonly string[] = [
  'cassandra.cluster',
  'cassandra.cqlengine',
  'spark.sql.cassandra',
  'spark.cassandra',
  'com.datastax',
]

/** The code of a notebook is not read. It only shows that the cluster has a further client. */
export const isClientNotebook = ({ path, text }: SourceFile): boolean =>
  isNotebook(path) && notebookSigns.some(sign => text.includes(sign))

const configPathPattern = /\.(?:ya?ml|properties|conf|json|service|ini|env|tf|j2|tpl)$|(?:^|\/)\.env\b/
const frameworkPattern =
  /(?:spring[._](?:data[._])?|quarkus[._])cassandra[._](?!repositories)|datastax-java-driver|(?:akka|pekko)\.persistence\.cassandra|spark\.cassandra\.connection\.host/gi
/** The classes of Kafka Connect that write to Cassandra. */
const sinkPattern = /(?:Cassandra(?:sink)?|Cql|Dse)SinkConnector/g

export const isKafkaSink = (file: SourceFile): boolean =>
  file.path.endsWith('.json') && file.text.search(sinkPattern) >= 0

const contactPointsPattern = /contact[-_]?points?/gi
/** The variables through which applications commonly find a cluster. Nodes and scripts use some of them too. */
const variablePattern =
  /CASSANDRA_(?:[A-Z]{1,20}_)?(?:HOST(?:NAME)?S?|SERVERS?|NODES|ENDPOINTS?|UR[IL]|KEYSPACE|LOCAL_(?:DC|DATACENTER)|CONSISTENCY)|CONTACT_?POINT/g
/** Tools that operate a cluster. Their own requests are not what an outage check is about. */
export const operatorToolPattern = /reaper|medusa|exporter|cqlsh|cassandra-web|migrat/i

/** Checks for a line such as `ENV CL=ALL`. It may replace a level in code, although its file never names Cassandra. */
export const setsLevelVariable = (text: string): boolean =>
  /(?:[A-Z]{2}|value)["']?[=: ] ?["']?(?:ALL|all|TWO|two|THREE|three|\w{0,6}(?:QUORUM|[qQ]uorum))\b/.test(text)

export const hasClientVariable = (text: string): boolean => text.search(variablePattern) >= 0

/** Lists the names in a file that look like the settings of a client. */
export const listClientMentions: (file: SourceFile) => readonly Span[] = memoize(file => {
  const { path } = file
  const isScript = mayBeImageScript(baseName(path))
  if (!(isScript || configPathPattern.test(path)) || !/cassandra|datastax/i.test(file.text)) return []

  // Comments become spaces, so that the offsets still fit the file.
  const text = file.text.replace(/^[ \t]*(?:#|\/\/).*/gm, comment => ' '.repeat(comment.length))
  if (/^kind: CustomResourceDefinition/m.test(text)) return []

  const find = (pattern: RegExp) => [...text.matchAll(pattern)].map(({ index }) => index)
  const isAboutCassandra = (offset: number) => /cassandra/i.test(path + text.slice(Math.max(0, offset - 300), offset))
  const isTool = operatorToolPattern.test(path) || /reaper/i.test(text)
  const startsProgram =
    /\.service$|(?:docker|container)file/i.test(baseName(path)) ||
    isHelmFileName(path) ||
    /(?:^|\/)templates\/[^/]{1,99}\.ya?ml$/.test(path)

  // In an operator's tool such as Reaper, contact points and variables are not those of an application. A variable such
  // as `CASSANDRA_HOST` counts only in a file that starts a program, such as a Dockerfile.
  const offsets = [
    ...find(frameworkPattern),
    ...find(sinkPattern),
    ...(isTool || isScript ? [] : find(contactPointsPattern).filter(isAboutCassandra)),
    ...(isTool || !startsProgram ? [] : find(variablePattern).filter(offset => text.startsWith('CASSANDRA', offset))),
  ]

  const isNamePart = (offset: number) => /[\w.-]/.test(text.charAt(offset))
  // Each match is widened to the whole name, such as `spring.cassandra.contact-points`.
  return offsets
    .sort((a, b) => a - b)
    .flatMap(offset => {
      let [start, end] = [offset, offset]
      while (isNamePart(start - 1) && offset - start < 99) start--
      while (isNamePart(end) && end - offset < 99) end++
      // A reference to a variable sets nothing.
      return /\$\{?\??$/.test(text.slice(Math.max(0, start - 3), start)) ? [] : createSpan(file, start, end)
    })
})

const keyInCodePattern = /["{]((?:spring\.(?:data\.)?cassandra|datastax-java-driver\.)[\w.-]{0,99})/g

/** Lists the keys of clients, and their prefixes, that strings in source code name. */
export const listKeysInCode = ({ text }: Pick<SourceFile, 'text'>): readonly string[] =>
  [...text.matchAll(keyInCodePattern)].map(match => match[1]!)
