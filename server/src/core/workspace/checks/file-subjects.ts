/** Creates the subject that file rules receive for each file of a model. */

import type { GenerationalCache } from '../../cache/generational-cache.ts'
import { memoize } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { compareSeries } from '../../catalog/cassandra-version.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { Task } from '../../control-flow/task.ts'
import { listSyntaxErrors } from '../../deployments/deployment-paths.ts'
import { validateBaseline } from '../../findings/stored/baseline.ts'
import type { Model } from '../../model/build-model.ts'
import { mayUseTables } from '../../model/client/checked-statements.ts'
import type { Client } from '../../model/client/client.ts'
import { type Cluster, type Keyspace, listClustersWithNodes } from '../../model/cluster/cluster.ts'
import type { FileSubject, UnreadableFile } from '../../model/file-subject.ts'
import { getSequence } from '../../model/keyspace/migration-name.ts'
import { hasVariantForSeries } from '../../model/keyspace/schema-variants.ts'
import {
  createTableCatalog,
  listCatalogInputs,
  prepareTableCatalog,
  replaceCatalogFile,
} from '../../model/keyspace/table-catalog.ts'
import { unspecifiedVersion } from '../../model/node/draft-version.ts'
import { indexNodesByFile } from '../../model/node/node.ts'
import { findSetupProblems } from '../../model/setup/find-setup-problems.ts'
import { getProjectConfig } from '../../project-config/foretell-yaml.ts'
import { getOriginPath, listOriginFiles } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { listPlaceholders } from '../files/placeholders.ts'
import { indexSecretsFilledElsewhere, listPathsWithAssumedKeys } from '../files/withheld-secrets.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'

/**
 * Pairs each file with the version and tools of the node or cluster that it belongs to. While these are unchanged the
 * subject keeps its identity, so its findings stay memoized.
 */
export function* createFileSubjects(
  model: Model,
  files: readonly ParsedFile[],
  { isolated = false, ...options }: WorkspaceOptions,
  cache: GenerationalCache,
): Task<ReadonlyMap<ParsedFile, FileSubject>> {
  const subjects = new Map<ParsedFile, FileSubject>()
  const [getNodes, getTemplates] = [indexNodesByFile(model.nodes), indexNodesByFile(model.templates)]
  const schemaVersions = indexSchemaVersions(model)
  const placed = listPlacedSequences(model.keyspaces)
  const schemas = files.filter(parsed => parsed.kind === 'cql')
  const readErrors = collectReadErrors(model, files)
  const syntaxErrors = new Map(listSyntaxErrors(model.deployments).map(error => [error.problem.span.file, error]))
  const variablesByPath = groupByPath(model.deployments.flatMap(({ undefinedVariables = [] }) => undefinedVariables))
  const clientsByPath = groupClientsByProblemPath(model)
  const problemsByPath = groupByPath(isolated ? [] : findSetupProblems(model, files))
  const findTables = yield* createCatalogFinder(files, model, isolated, cache)
  const filledByPath = indexSecretsFilledElsewhere(model)
  const describeTunnel = createTunnelContext(model, files, options)

  for (const parsed of files) {
    const { path } = parsed.file
    const config = model.configs.getConfig(path)
    const unreadableFiles = listUnreadFiles(parsed, readErrors)
    const underlayMtu = config.underlayMtu?.value
    const owner = getNodes(path).at(-1) ?? getTemplates(path).at(-1)
    const running = owner?.version ?? schemaVersions.get(path) ?? model.getFallbackVersion(path)
    const isForOtherVersion = parsed.kind === 'cql' && !isolated && hasVariantForSeries(parsed, schemas, running.series)
    const version = isForOtherVersion ? unspecifiedVersion : running

    const wireguardTools = owner?.config.wireguardTools ?? config.wireguardTools
    const belongsToNode = isolated ? undefined : owner !== undefined
    const unreadableDeployment = syntaxErrors.get(parsed.file)
    const undefinedVariables = variablesByPath.get(path)
    const clients = clientsByPath.get(path)
    const setupProblems = problemsByPath.get(path)
    const tables = findTables(parsed)
    const isInKeyspace = placed.has(getSequence(path))
    const context = { ...describeTunnel(parsed), isInKeyspace, tables, clients, setupProblems, undefinedVariables }

    const inputs = [
      ...Object.values(context),
      filledByPath.get(path)?.join(),
      parsed,
      JSON.stringify(version),
      wireguardTools,
      belongsToNode,
      underlayMtu,
      unreadableFiles.map(({ reason }) => reason).join(),
      unreadableDeployment?.problem.span.start,
    ]
    const create = (): FileSubject => ({
      parsed,
      version,
      wireguardTools,
      belongsToNode,
      underlayMtu,
      unreadableFiles,
      unreadableDeployment,
      filledElsewhere: filledByPath.get(path),
      ...context,
    })
    subjects.set(parsed, cache.getOrCompute(path, inputs, create))
  }

  cache.endGeneration()
  return subjects
}

function createTunnelContext(model: Model, files: readonly ParsedFile[], options: WorkspaceOptions) {
  const keylessPaths = listPathsWithAssumedKeys(model)
  const placeholdersByPath = groupBy(listPlaceholders(model.meshes, files, options), ({ span }) => span.file.path)
  return (parsed: ParsedFile): Partial<FileSubject> => ({
    isOutsideGit: hasKeyOutsideGit(parsed, options),
    hasAssumedKeys: keylessPaths.has(parsed.file.path),
    placeholders: placeholdersByPath.get(parsed.file.path),
  })
}

/**
 * Gives each script the version of the oldest node that gets it. A script that several clusters may get counts for
 * those that have its keyspace.
 */
function indexSchemaVersions({ clusters, reportingClusters }: Model): ReadonlyMap<string, CassandraVersion> {
  const versions = new Map<string, CassandraVersion>()
  for (const cluster of listClustersWithNodes({ clusters })) {
    const oldest = getOldestVersion(cluster)
    const placed = listPlacedSequences(cluster.keyspaces)
    for (const { file } of cluster.schemas) {
      const reporting = reportingClusters.get(file)
      if (reporting && !(reporting.includes(cluster) && placed.has(getSequence(file.path)))) continue
      const other = versions.get(file.path)
      if (!other || compareSeries(oldest.series, other.series) < 0) versions.set(file.path, oldest)
    }
  }
  return versions
}

const listPlacedSequences = (keyspaces: readonly Keyspace[]): ReadonlySet<string> =>
  new Set(keyspaces.flatMap(listSequences))

const listSequences = memoize(({ operations }: Keyspace) =>
  unique(operations.map(({ script }) => getSequence(script.file.path))),
)

const getOldestVersion = memoize(
  ({ nodes, version }: Cluster): CassandraVersion =>
    nodes.reduce(
      (oldest, node) =>
        node.version.stated && compareSeries(node.version.series, oldest.series) < 0 ? node.version : oldest,
      version,
    ),
)

const groupByPath = <T extends { readonly span: Span }>(items: readonly T[]) =>
  groupBy(items, ({ span }) => getOriginPath(span))

/** The catalog keeps its identity while the schemas are unchanged, so editing one file of queries affects no other. */
function* createCatalogFinder(
  files: readonly ParsedFile[],
  model: Model,
  isolated: boolean,
  cache: GenerationalCache,
): Task<(parsed: ParsedFile) => FileSubject['tables']> {
  const needsTables = ({ kind, file }: ParsedFile) => kind === 'cql' || mayUseTables(file, model.getPurpose)
  if (isolated || !files.some(needsTables))
    return parsed => (needsTables(parsed) ? { ...createTableCatalog([parsed]), isPartial: true } : undefined)

  yield* prepareTableCatalog(files, model.getPurpose)
  const catalog = createTableCatalog(files, model)
  const shared = cache.getOrCompute('\0tables', listCatalogInputs(catalog), () => catalog)

  yield 'checking files'
  return parsed => (needsTables(parsed) ? shared : undefined)
}

function groupClientsByProblemPath(model: Model): ReadonlyMap<string, readonly Client[]> {
  const clientsByPath = new Map<string, Client[]>()
  for (const client of model.clients) {
    const spans = [...(client.dialsItself ? [client] : []), ...(client.ignoredSettings ?? [])].map(({ span }) => span)
    for (const path of new Set(spans.map(span => getOriginPath(span)))) addToGroup(clientsByPath, path, client)
  }
  return clientsByPath
}

/** Returns the subject for an edited version of its file, or undefined if the subject has spans in the old text. */
export function replaceSubjectFile(subject: FileSubject, parsed: ParsedFile): FileSubject | undefined {
  if (subject.parsed === parsed) return subject
  return subject.unreadableFiles?.length || subject.undefinedVariables || subject.clients || subject.placeholders
    ? undefined
    : { ...subject, parsed, tables: subject.tables && replaceCatalogFile(subject.tables, parsed) }
}

/** Returns the reasons why files cannot be used, by path. A baseline that cannot be parsed is as good as unreadable. */
function collectReadErrors({ configs }: Model, files: readonly ParsedFile[]): ReadonlyMap<string, string> {
  const references = configs.all.flatMap(config => config.files)
  const baselines = new Set(references.filter(({ purpose }) => purpose === 'baseline').map(({ path }) => path))
  const readErrors = new Map<string, string>()
  for (const { file } of files) {
    const reason = file.readError ?? (baselines.has(file.path) ? validateBaseline(file.text) : undefined)
    if (reason !== undefined) readErrors.set(file.path, reason)
  }
  return readErrors
}

const noFiles: readonly UnreadableFile[] = []

function listUnreadFiles(parsed: ParsedFile, readErrors: ReadonlyMap<string, string>): readonly UnreadableFile[] {
  if (parsed.kind !== 'foretell-yaml' || readErrors.size === 0) return noFiles
  return getProjectConfig(parsed).files.flatMap(reference => {
    const reason = readErrors.get(reference.path)
    return reason === undefined ? [] : [{ ...reference, reason }]
  })
}

/** The host looks at the disk for each file that it is asked about, so it is asked only about those with keys. */
function hasKeyOutsideGit(parsed: ParsedFile, { isOutsideGit }: WorkspaceOptions): boolean {
  return mayHaveSecretKey(parsed) && listOriginFiles(parsed.file).every(({ path }) => isOutsideGit?.(path))
}

function mayHaveSecretKey(parsed: ParsedFile): boolean {
  if (parsed.kind !== 'wireguard') return parsed.kind === 'network-config'
  const keys = [parsed.interface.privateKey, ...parsed.peers.map(({ presharedKey }) => presharedKey)]
  return parsed.commentedKeys.length > 0 || keys.some(({ kind }) => kind === 'known')
}
