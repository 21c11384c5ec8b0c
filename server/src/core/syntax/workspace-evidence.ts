/**
 * Decides whether a file shows that its workspace has to do with Cassandra or WireGuard. The extension asks this before
 * it starts a server, so the tests are text searches among the files that hosts read, and use no parser.
 */

import { groupBy } from '../collections/group-by.ts'
import { findFileKey } from '../source/key-file.ts'
import { baseName, type SourceFile } from '../source/source-file.ts'
import { isSpringConfigName } from './client-config.ts'
import { hasCqlTableOption, isSqlOrText, mentionsKeyspaceStatement } from './cql/schema-candidates.ts'
import {
  detectFileKindByName,
  isContentCandidate,
  isReadOnlyForClients,
  isSchemaCandidate,
  shouldReadFile,
} from './file-kind.ts'
import { isCassandraJvmOptions } from './jvm/detection.ts'
import { isSavedOutputCandidate, outputMarkers } from './saved-output/detection.ts'
import { isDependencyList, mentionsDriver } from './source-code/driver-use.ts'
import { detectProgrammingLanguage } from './source-code/languages.ts'
import { mayHaveStartCommand } from './start-commands.ts'
import { hasSeedProvider } from './yaml/seed-provider.ts'

export { hasSeedProvider, shouldReadFile }

const conclusiveNamePattern =
  /^(?:foretell\.ya?ml|wg\d{1,3}\.conf|cassandra(?:\.yaml|-env\.sh|-(?:rackdc|topology)\.properties))$/
/** Lock files, pipelines and documentation name the products that a project uses. They configure no cluster. */
const incidentalPathPattern = /lock\.(?:ya?ml|json)$|\.(?:md|rst|adoc)$|(?:^|\/)readme[^/]{0,9}$|(?:^|\/)\.github\//i
const productPattern =
  /cassandra|k8ssandra|scylla|datastax|cqlsh|wireguard|wg-quick|^[ \t]{0,99}\[(?:Interface|Peer)\]/im
/** Cypher and Clinical Quality Language also use the extension `.cql`, but have none of these statements. */
const cqlStatementPattern =
  /^[ \t]{0,99}(?:create|alter|drop)\s{1,99}(?:keyspace|table|type|materialized)\b|\bwith password\b/im

/** An application may only mention Cassandra, as in its name or in a class that it excludes. */
const springSettingPattern =
  /(?:^[ \t]{1,99}|[{,] ?|^[ \t]{0,99}spring\.|quarkus\.)(?:data\.)?cassandra(?::|\.(?!repositories))/im
const driverSettingPattern = /^[ \t{]{0,99}"?datastax-java-driver["\s.{:=]/m

/** Saved output of nodetool and wg, and the header of a system table in cqlsh. */
const outputPatterns = [...outputMarkers.map(({ pattern }) => pattern), /\| (?:data_center|release_version)\b/]

/** Any database may have `.ddl` files. */
const mayBeOtherSchema = ({ path, text }: SourceFile): boolean =>
  /\.ddl(?:\.\w+)?$/i.test(path) &&
  !(mentionsKeyspaceStatement(text) || hasCqlTableOption(text) || productPattern.test(`${path} ${text}`))

/** Checks for a jvm.options or a schema that `check` reads, although it may as well belong to another program. */
export const showsNoSign = (file: SourceFile): boolean =>
  detectFileKindByName(file.path) === 'jvm-options' ? !isCassandraJvmOptions(file) : mayBeOtherSchema(file)

/** `path` is relative to the workspace folder. */
export function isEvidenceOfClusterOrMesh({ path, text }: SourceFile): boolean {
  // Some files only mention the products, or are read only to complete a cluster that other files show.
  if (!shouldReadFile(path) || incidentalPathPattern.test(path)) return false
  if (mayHaveStartCommand(path) || isReadOnlyForClients(path) || isDependencyList(path)) return false

  // A name such as cassandra.yaml or wg0.conf is enough. Other known formats need their typical content.
  if (conclusiveNamePattern.test(baseName(path))) return true
  if (isSpringConfigName(path)) return /^\W{0,2}(?:spring|quarkus)\b/im.test(text) && springSettingPattern.test(text)
  if (/^(?:application|reference)[\w.-]{0,99}\.conf$/.test(baseName(path))) return driverSettingPattern.test(text)
  if (isSavedOutputCandidate(path) && outputPatterns.some(pattern => text.search(pattern) >= 0)) return true
  if (detectFileKindByName(path) === 'cql') return cqlStatementPattern.test(text) && !mayBeOtherSchema({ path, text })

  // Any other configuration file counts if it names a product outside its comments. Source code, SQL and plain text
  // need CQL that defines a keyspace or a table.
  if (!isContentCandidate(path)) return productPattern.test(text.replace(/^[ \t]{0,99}#.*/gm, ''))
  return isSchemaCandidate(path) && (mentionsKeyspaceStatement(text) || (isSqlOrText(path) && hasCqlTableOption(text)))
}

/**
 * A file that the user opens needs less, such as the import of a driver. In a search, one optional adapter would start
 * the server for everybody who works on a large project.
 */
export function isEvidenceWhenOpened(file: SourceFile): boolean {
  const { path, text } = file
  if (isEvidenceOfClusterOrMesh(file) || findFileKey(file)) return true
  if (detectFileKindByName(path) === 'jvm-options') return isCassandraJvmOptions(file)
  if (isSavedOutputCandidate(path) && text.includes('nodetool ')) return true
  const language = detectProgrammingLanguage(path)
  return language !== undefined && mentionsDriver(text, language)
}

const likelyPathPattern =
  /ssandra|scylla|cql|keyspace|schema|nodetool|status|wireguard|netdev|netplan|foretell|compose|inventor|_vars\/|\b(?:wg|db|hosts|ring|cluster)/i
/** Every workspace is searched, so the cost for an unrelated one is bounded. */
const maxSearchedFiles = { configuration: 1000, content: 100 }

/** Selects the files that are worth reading in search of evidence, most promising first. */
export function selectEvidenceCandidates(paths: readonly string[]): readonly string[] {
  const byRank = groupBy(
    paths.filter(path => shouldReadFile(path) && !isReadOnlyForClients(path)),
    path => (conclusiveNamePattern.test(baseName(path)) ? 0 : 2 - Number(likelyPathPattern.test(path))),
  )
  const sorted = [0, 1, 2].flatMap(rank => byRank.get(rank) ?? [])
  return [
    ...sorted.filter(path => !isContentCandidate(path)).slice(0, maxSearchedFiles.configuration),
    ...sorted.filter(isContentCandidate).slice(0, maxSearchedFiles.content),
  ]
}
