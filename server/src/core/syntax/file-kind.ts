/**
 * Selects the parser for a file, first by its name and then by its content. This is the only module that maps file
 * names to file kinds.
 */

import { memoize } from '../cache/memoize.ts'
import { findFileKey, isPrivateKeyName } from '../source/key-file.ts'
import { hasCustomDelimiters, stripTemplateSuffix } from '../source/placeholder.ts'
import { baseName, type SourceFile } from '../source/source-file.ts'
import { isJanusGraphConfigName, isSpringConfigName, parseClientConfig } from './client-config.ts'
import {
  isBuildFile,
  isClientFileCandidate,
  isClientNotebook,
  isKafkaSink,
  isNotebook,
  listClientMentions,
  listKeysInCode,
  mayBeImportVariant,
  setsLevelVariable,
} from './client-mentions.ts'
import { isCqlFile } from './cql/detection.ts'
import { listToolKeyspaceOptions, mayRunMigrations } from './cql/keyspace-options.ts'
import { parseCql } from './cql/parser.ts'
import {
  hasSchemaCandidateExtension,
  isNumberedSql,
  isOtherDatabaseDump,
  isSqlOrText,
  mentionsCqlSchema,
} from './cql/schema-candidates.ts'
import { isCqlScript } from './cql/script-detection.ts'
import { maySetUpSchema } from './cql/script-mentions.ts'
import { configuresTool } from './cql/tool-settings.ts'
import { mayConcernClusterOrMesh, mayDeclareNodes } from './deployment-candidates.ts'
import { detectFileEncryption, type FileEncryption, isFileKindCertainFromName } from './encrypted-file.ts'
import { mayBeImageScript, parseImageScript } from './image-script.ts'
import { mayBeInventory, mayHoldInventory } from './inventory-detection.ts'
import { isOtherProgramJvmOptions } from './jvm/detection.ts'
import { parseEnvironmentScript } from './jvm/environment-script.ts'
import { parseJvmOptions } from './jvm/jvm-options.ts'
import { detectNetworkTool, parseNetworkdPath } from './network-config/detection.ts'
import { parseNetworkConfig } from './network-config/network-config.ts'
import { detectNodeFileByContent, isCassandraYamlByContent, stripHostSuffix } from './node-file-detection.ts'
import type { ParsedFile } from './parsed-file.ts'
import { parseSnitchProperties } from './properties/properties.ts'
import { isSchedulerPath, mayConcernRepairs } from './repair-files.ts'
import { getOutputSearchLength, isSavedOutputCandidate, mentionsSavedOutput } from './saved-output/detection.ts'
import { recognizeSavedOutput } from './saved-output/recognize.ts'
import { mayBuildCassandraImage, mayScaleWorkloads } from './scaling-commands.ts'
import { findDriverDependency, isDependencyList, mentionsDriver } from './source-code/driver-use.ts'
import { detectProgrammingLanguage } from './source-code/languages.ts'
import { findDemandingStatements } from './source-code/query-files.ts'
import { hasSourceKeyword, mentionsRequests } from './source-code/request-mentions.ts'
import { isGeneratedCode, isMinified, isVendored, startsUnlikelyProgram } from './source-code/source-role.ts'
import { mayHaveStartCommand, passesExtraVariables, startsDeployment } from './start-commands.ts'
import { isServicePath } from './systemd-timer.ts'
import { mentionsTestNode } from './test-nodes.ts'
import { detectUnreadForm, isUnreadFormCandidate } from './unread-forms.ts'
import { looksLikeWireGuard } from './wireguard/detection.ts'
import { parseWireGuard } from './wireguard/parser.ts'
import type { YamlBlockCache } from './yaml/block-cache.ts'
import { parseCassandraYaml } from './yaml/cassandra-yaml.ts'
import { looksLikeCassandraYaml } from './yaml/cassandra-yaml-detection.ts'
import { parseForetellYaml } from './yaml/foretell-yaml.ts'

export { getOutputSearchLength, isCassandraYamlByContent, isKafkaSink, isSavedOutputCandidate, mentionsSavedOutput }

export type FileKind = ParsedFile['kind']

/**
 * Returns the kind that a file's name suggests, or undefined if no parser handles that name. Hosts read only files that
 * are needed.
 */
export function detectFileKindByName(path: string): FileKind | undefined {
  const name = baseName(stripHostSuffix(stripTemplateSuffix(path))).toLowerCase()
  if (parseNetworkdPath(path)) return 'network-config'
  if (name === 'foretell.yaml' || name === 'foretell.yml') return 'foretell-yaml'
  if (/(?:^|cassandra-)rackdc\.properties$/.test(name)) return 'rackdc'
  if (/cassandra-topology\.properties$/.test(name)) return 'topology'
  if (/cassandra-env\.sh$/.test(name)) return 'cassandra-env'
  if (/jvm\d*(?:-server|-clients)?\.options$/.test(name)) return 'jvm-options'
  if (/^(?:docker-)?compose[\w.-]*\.ya?ml$/.test(name)) return undefined
  if (/^cassandra[\w@.-]*\.ya?ml$/.test(name.slice(name.lastIndexOf('cassandra')))) return 'cassandra-yaml'
  if (/\.conf$/.test(name)) return 'wireguard'
  if (/\.(?:cql|cqlsh|ddl)$/.test(name)) return 'cql'
  if (mayBeImageScript(baseName(path))) return 'image-script'
  return undefined
}

const detectFileKind = (file: SourceFile): FileKind | undefined =>
  detectFileKindByName(file.path) ?? detectNodeFileByContent(file)

/** Returns whether a host must read a file, based on its path. */
export function shouldReadFile(path: string): boolean {
  return (
    hasSchemaCandidateExtension(path) ||
    isConfigCandidate(path) ||
    isSavedOutputCandidate(path) ||
    mayHoldInventory(path)
  )
}

function isConfigCandidate(path: string): boolean {
  return (
    detectFileKindByName(path) !== undefined ||
    mayDeclareNodes(path) ||
    isSpringConfigName(path) ||
    isDependencyList(path) ||
    mayHaveStartCommand(path) ||
    isUnreadFormCandidate(path) ||
    isSchedulerPath(path) ||
    baseName(path) === 'flyway.toml' ||
    isArchivingConfig(path) ||
    isPrivateKeyName(path) ||
    isReadOnlyForClients(path)
  )
}

/** Returns whether a file matters only beside a client, or if it turns out to configure one. */
export function isReadOnlyForClients(path: string): boolean {
  if (isBuildFile(path) || isNotebook(path)) return true
  if (!isClientFileCandidate(path)) return false
  return !detectFileKindByName(path) && !isSpringConfigName(path) && !isArchivingConfig(path)
}

/** No rule checks this file, but it can make a node replay old commit logs, so `diff` lists its edits. */
export const isArchivingConfig = (path: string): boolean => baseName(path) === 'commitlog_archiving.properties'

/** Returns whether a file is read only because it may contain a schema. Hosts discard it unless it mentions one. */
export function isSchemaCandidate(path: string): boolean {
  // `Dockerfile.txt` and `Dockerfile.py` are read in any case, as image scripts.
  return hasSchemaCandidateExtension(path) && !mayBeImageScript(baseName(path))
}

/**
 * Returns whether a file is read only because it may contain a schema, saved output or an inventory. Hosts search such
 * a file first, and discard it if it has none.
 */
export function isContentCandidate(path: string): boolean {
  return (isSchemaCandidate(path) && !isBuildFile(path)) || isSearchedOnlyForText(path)
}

/** Returns whether only saved output or an inventory can make a file relevant, as with `status` or `production`. */
function isSearchedOnlyForText(path: string): boolean {
  const mayHaveText = isSavedOutputCandidate(path) || mayHoldInventory(path)
  return mayHaveText && !hasSchemaCandidateExtension(path) && !isConfigCandidate(path)
}

/** The start of a schema candidate, which shows whether the rest is worth searching. */
export const candidateStartLength = 2 ** 20

/** Returns false for a dump of another database and for generated code, from which no schema or client is taken. */
export function isSearchedToEnd(path: string, start: string): boolean {
  return isSqlOrText(path) ? !isOtherDatabaseDump(start) : !isGeneratedCode({ path, text: start })
}

/** Returns whether a schema candidate has a schema, a driver or requests, or reads the keys of a client. */
export function isRelevantSource(path: string, text: string): boolean {
  if (isMinified({ path, text })) return false

  // A numbered SQL file may be a migration, which only its neighbors can show. A very long one is more likely to be a
  // dump, so it must pass the tests below.
  if (isNumberedSql(path) && text.length < candidateStartLength && !isOtherDatabaseDump(text)) return true

  const language = detectProgrammingLanguage(path)
  if (!language && findDemandingStatements({ path, text }).length > 0) return true
  if (!language) return isDependencyList(path) ? !!findDriverDependency({ path, text }) : mentionsCqlSchema(path, text)

  // The rest is for source code. A long file is searched past its start unless it is generated.
  const start = text.slice(0, candidateStartLength)
  const searched = start.length < text.length && isSearchedToEnd(path, start) ? text : start
  const hasKeyword = hasSourceKeyword(searched, language)
  if (mentionsRequests({ path, text: searched }, hasKeyword)) return true
  if (!hasKeyword) return false

  const namesClientKeys = /\.(?:java|kt|scala)$/.test(path) && listKeysInCode({ text }).length > 0
  return (
    namesClientKeys ||
    mentionsCqlSchema(path, searched) ||
    mentionsDriver(searched, language) ||
    maySetUpSchema(searched) ||
    mentionsTestNode(searched) ||
    configuresTool({ path, text: searched })
  )
}

/** A Spring file without Cassandra settings may still select a profile or define a placeholder. */
const isAlwaysKept = (path: string): boolean =>
  isSpringConfigName(path) || isBuildFile(path) || mayBeImportVariant(path) || isJanusGraphConfigName(path)

const mayConfigureClient = (file: SourceFile): boolean =>
  listClientMentions(file).length > 0 || setsLevelVariable(file.text)

/**
 * Returns whether a file that was read only because it might declare something turns out to be irrelevant. The mark
 * lets the extension's bundle leave it out.
 */
export const isIrrelevantFile = /* @__PURE__ */ memoize((file: SourceFile): boolean => {
  const { path } = file
  if (file.readError !== undefined || isAlwaysKept(path) || isKafkaSink(file)) return false
  if (isNotebook(path)) return !isClientNotebook(file)
  if (isDependencyList(path)) return !findDriverDependency(file)
  if (isPrivateKeyName(path)) return !findFileKey(file)
  if (isSavedOutputCandidate(path) && mentionsSavedOutput(file.text.slice(0, getOutputSearchLength(path)))) return false
  if (mayConcernRepairs(file) || mayBeInventory(file)) return false
  if (isServicePath(path)) return !mayConfigureClient(file)
  if (isContentCandidate(path)) return !isSchemaCandidate(path) || !isRelevantSource(path, file.text)
  // The other revision of a comparison may have its plain text.
  return !detectFileEncryption(file.text) && isIrrelevantConfig(file)
})

function isIrrelevantConfig(file: SourceFile): boolean {
  const { path } = file
  const kind = detectFileKindByName(path)
  const isUndecided = kind === 'image-script' || (kind === undefined && mayDeclareNodes(path))
  const isOnlySearched = isUnreadFormCandidate(path) || mayHaveStartCommand(path) || isReadOnlyForClients(path)
  // The path decides first, so that a thousand cassandra.yaml files are not searched for other tools.
  if ((!isUndecided && !isOnlySearched) || detectNodeFileByContent(file)) return false
  if (detectUnreadForm(file) || detectNetworkTool(file) || hasRelevantCommand(file)) return false
  if (mayConfigureClient(file) || findDemandingStatements(file).length > 0) return false
  return isOnlySearched || !mayConcernClusterOrMesh(path, file.text)
}

const hasRelevantCommand = (file: SourceFile): boolean =>
  passesExtraVariables(file.text) ||
  mayScaleWorkloads(file) ||
  startsDeployment(file) ||
  startsUnlikelyProgram(file.text) ||
  mayRunMigrations(file.text) ||
  configuresTool(file) ||
  listToolKeyspaceOptions(file).length > 0 ||
  (mayBeImageScript(baseName(file.path)) && maySetUpSchema(file.text)) ||
  mayBuildCassandraImage(file) ||
  (mayHaveStartCommand(file.path) && maySetUpSchema(file.text))

const wellKnownKinds: ReadonlySet<FileKind | undefined> = new Set<FileKind>([
  'foretell-yaml',
  'cassandra-yaml',
  'rackdc',
  'topology',
  'cassandra-env',
  'jvm-options',
])

/**
 * Returns whether a file has a name that Cassandra or WireGuard looks for.
 *
 * Such a file is analyzed even if git ignores it. Files with secrets are deliberately kept out of repositories, but the
 * host still runs with them.
 */
export function isWellKnownConfigName(path: string): boolean {
  return (
    wellKnownKinds.has(detectFileKindByName(path)) ||
    /^(?:wg\d+\.conf|\.env)$/i.test(baseName(stripTemplateSuffix(path)))
  )
}

const likelyDeploymentPathPattern = /(?:^|\/)(?:group_vars\/|host_vars\/|(?:docker-)?compose[\w.-]*\.ya?ml$)/i

/** Returns whether the path alone suggests that a file affects a cluster or a mesh. For files that cannot be read. */
export function isLikelyConfigPath(path: string): boolean {
  const kind = detectFileKindByName(path)
  if (isWellKnownConfigName(path) || kind === 'cql') return true
  if (kind === 'wireguard') return isFileKindCertainFromName(stripTemplateSuffix(path))
  return mayDeclareNodes(path) && (likelyDeploymentPathPattern.test(path) || /cassandra|wireguard/i.test(path))
}

/** Returns whether the name alone suggests that a folder holds configuration. For folders that cannot be read. */
export function isLikelyConfigFolder(path: string): boolean {
  const name = baseName(path)
  return (
    /^(?:group_vars|host_vars)$/.test(name) ||
    (/cassandra|wireguard/i.test(name) && !name.includes('.')) ||
    (/^conf(?:ig)?$/.test(name) && /cassandra/i.test(path))
  )
}

/** Parses a file with the parser for its kind. Never fails. */
export function parseFile(file: SourceFile, blockCache?: YamlBlockCache): ParsedFile {
  const encryption = detectFileEncryption(file.text)
  if (encryption) return parseUnavailable(file, { encryption })
  return file.readError === undefined && !hasCustomDelimiters(file.text)
    ? parsePlainText(file, blockCache)
    : parseUnavailable(file, {})
}

/**
 * Treats an encrypted or unreadable file, or a template with unknown placeholders, as an empty file of the kind that
 * its name suggests, in which any setting may be present.
 */
function parseUnavailable(file: SourceFile, cause: { readonly encryption?: FileEncryption }): ParsedFile {
  const kind = detectFileKindByName(file.path)
  const emptyFile = { path: file.path, text: '' }
  const isNameUnambiguous =
    kind === 'foretell-yaml' || kind === 'network-config' || isFileKindCertainFromName(stripTemplateSuffix(file.path))

  switch (isNameUnambiguous ? kind : undefined) {
    case 'cassandra-yaml':
      return { ...parseCassandraYaml(emptyFile), file, keysMayBeElsewhere: true, ...cause }
    case 'rackdc':
    case 'topology':
      return {
        ...parseSnitchProperties(emptyFile, kind as 'rackdc' | 'topology'),
        file,
        keysMayBeElsewhere: true,
        ...cause,
      }
    case 'wireguard': {
      const parsed = parseWireGuard(emptyFile)
      const iface = { ...parsed.interface, addressesUnknown: true }
      return { ...parsed, file, interface: iface, linesMayBeElsewhere: true, ...cause }
    }
    case 'network-config':
      return { ...parseNetworkConfig(emptyFile), file, ...cause }
    case 'jvm-options':
      return { ...parseJvmOptions(emptyFile), file, template: true, ...cause }
    case 'cassandra-env':
      return { ...parseEnvironmentScript(emptyFile), file, template: true, ...cause }
    case 'cql':
      return { ...parseCql(emptyFile), file, ...cause }
    case 'foretell-yaml':
      return parseForetellYaml(file)
    default:
      return { kind: 'unrecognised', file, problems: [] }
  }
}

function parsePlainText(file: SourceFile, blockCache: YamlBlockCache | undefined): ParsedFile {
  const parsed = parseClientConfig(file) ?? parseByName(file, blockCache)
  return (parsed.kind === 'unrecognised' && recognizeSavedOutput(file)) || parsed
}

function parseByName(file: SourceFile, blockCache: YamlBlockCache | undefined): ParsedFile {
  // The name only suggests a kind. Elasticsearch has a jvm.options too, and Cypher also uses `.cql`, so the content
  // must confirm such names.
  switch (detectFileKind(file)) {
    case 'foretell-yaml':
      return parseForetellYaml(file)
    case 'rackdc':
      return parseSnitchProperties(file, 'rackdc')
    case 'topology':
      return parseSnitchProperties(file, 'topology')
    case 'cassandra-env':
      return parseEnvironmentScript(file)
    case 'jvm-options':
      if (!isOtherProgramJvmOptions(file)) return parseJvmOptions(file)
      break
    case 'cassandra-yaml':
      if (looksLikeCassandraYaml(file)) return parseCassandraYaml(file, blockCache)
      break
    case 'wireguard':
      if (looksLikeWireGuard(file.path, file.text)) return parseWireGuard(file)
      break
    case 'cql':
      if (isCqlFile(file)) return parseCql(file)
      break
    case undefined:
      if (isCqlScriptByContent(file)) return parseCql(file)
      break
    case 'image-script': {
      const script = parseImageScript(file)
      if (script) return script
    }
  }

  if (detectNetworkTool(file)) return parseNetworkConfig(file)
  return { kind: 'unrecognised', file, problems: [] }
}

function isCqlScriptByContent(file: SourceFile): boolean {
  const path = stripTemplateSuffix(file.path)
  return isSqlOrText(path) && !isVendored(path) && mentionsCqlSchema(path, file.text) && isCqlScript(file.text)
}
