/**
 * Collects everything in a workspace that may affect a cluster or a mesh, but was not analyzed.
 *
 * A reader returns what it could not interpret beside what it read. Deployment readers have tables of the keys that
 * they model or can ignore, and any other key is an entry. `change-review/coverage` does the same for edited lines.
 * `formatAllClear` takes the result, so that no clean check hides a gap. This holds for every file that shows a sign of
 * Cassandra or WireGuard in its name or at its start, and docs/limits.md says where the search ends.
 */

import { memoize } from '../../cache/memoize.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import type { Deployment } from '../../deployments/deployment.ts'
import { hasHosts, listDeploymentPaths, listHostPaths } from '../../deployments/deployment-paths.ts'
import type { Model } from '../../model/build-model.ts'
import { listClientGaps } from '../../model/client/client-gaps.ts'
import { listClustersWithNodes } from '../../model/cluster/cluster.ts'
import { isSingleNodeWithoutGoal } from '../../model/cluster/single-node.ts'
import type { InputState } from '../../model/input-state.ts'
import { listScriptGaps } from '../../model/joins/describe-basis.ts'
import type { FileJoins } from '../../model/joins/file-joins.ts'
import { listCompetingScripts } from '../../model/keyspace/competing-definitions.ts'
import { listMapDatacenters } from '../../model/keyspace/map-replicas.ts'
import {
  describeHiddenStatement,
  describeUnreadStatement,
  listAccordTables,
  listUnplacedStatements,
  listViewsInCode,
} from '../../model/keyspace/script-gaps.ts'
import { listUncomparedFiles } from '../../model/mesh/leftover-peers.ts'
import { listUnmatchedWireGuardOutputs } from '../../model/mesh/observed-interfaces.ts'
import { listHeapGaps } from '../../model/node/heap.ts'
import { listUnidentifiedHosts } from '../../model/node/missed-files.ts'
import { locateImageNodes } from '../../model/node/stand-in-nodes.ts'
import { listUnreadRepairJobs } from '../../model/repair/repair-schedule.ts'
import { listOmittedConfigParts } from '../../project-config/omitted-config-parts.ts'
import { knownValue } from '../../source/fact.ts'
import { describeLimit, LimitExceededError } from '../../source/limits.ts'
import {
  type Aspect,
  allAspects,
  type Coverage,
  createCoverage,
  type NotAnalyzed,
  nodeAspects,
  notAnalyzedAt,
  withAspects,
} from '../../source/not-analyzed.ts'
import { getEmbedding, listOriginFiles, listScriptTemplates } from '../../source/rendered-file.ts'
import { baseName } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import { listHiddenStatements } from '../../syntax/cql/hidden-statements.ts'
import type { CqlStatement, ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { detectUnreadForm } from '../../syntax/unread-forms.ts'
import { detectOtherProduct } from '../../validation/cassandra-yaml/other-products.ts'
import { validateCqlSyntax } from '../../validation/cql/grammar/validate-syntax.ts'
import { listReferencedPaths } from '../files/project-config-file.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'
import { listLimitGaps } from './limit-gaps.ts'

const getFileGaps = memoize(listFileGaps)
const getLimitGaps = memoize(listLimitGaps)

export function computeCoverage(
  model: Model,
  files: readonly ParsedFile[],
  options: WorkspaceOptions,
  { joins: { isFixture }, inputs }: { readonly joins: FileJoins; readonly inputs: readonly InputState[] },
): Coverage {
  const baselines = new Set(
    model.configs.all.flatMap(config =>
      config.files.flatMap(({ purpose, path }) => (purpose === 'baseline' ? path : [])),
    ),
  )
  // The rules for token files report what is wrong with those.
  const tokenFiles = new Set(model.configs.all.flatMap(listReferencedPaths))
  const isTokenFile = ({ kind, file }: ParsedFile) => kind === 'saved-output' && tokenFiles.has(file.path)
  const deployable = files.filter(({ file: { path } }) => model.getPurpose(path) !== 'vendored' && !isFixture(path))
  const templates = listScriptTemplates(model.deployments.flatMap(({ schemas }) => schemas))
  const isReadAsIs = (parsed: ParsedFile) =>
    !baselines.has(parsed.file.path) && !templates.has(parsed.file.path) && !isTokenFile(parsed)

  const entries = [
    ...(options.unreadPaths ?? []).map(({ path, reason }) => describeUnreadFile(path, reason)),
    ...files.filter(isReadAsIs).flatMap(getFileGaps),
    // A statement in source code is often only a fragment, which the program completes.
    ...model.renderedFiles.filter(({ file }) => !getEmbedding(file)).flatMap(getFileGaps),
    ...deployable.flatMap(parsed => listUnreadForms(parsed, files)),
    ...deployable.flatMap(getLimitGaps),
    ...listUnmatchedWireGuardOutputs(model.meshes, files),
    ...model.meshes.flatMap(listUncomparedFiles),
    ...listNetworkConfigGaps(model, deployable),
    ...model.unassignedOutputs,
    ...model.keyspaces.flatMap(listCompetingScripts),
    ...model.keyspaces.flatMap(listAccordTables),
    ...listUnreadScripts(model, files),
    ...listUnplacedStatements(listClustersWithNodes(model)),
    ...model.clusters.flatMap(listUnreadRepairJobs),
    ...(model.nodes.length > 0 ? deployable.flatMap(({ file }) => listViewsInCode(file, model.getPurpose)) : []),
    ...(options.unreadCaptures ?? []),
    ...(options.isolated ? [] : [...listUnrenderedTemplates(model, deployable), ...listUnplacedFiles(model, inputs)]),
  ]

  const backups = new Set(model.backups.map(({ parsed }) => parsed.file.path))
  const gaps = [
    ...entries.filter(({ file }) => !isFixture(file) && !backups.has(file)),
    ...model.deployments.flatMap(deployment =>
      listDeploymentGaps(doubtMisplacedImage(deployment, model, files), isFixture),
    ),
    ...model.configs.all.flatMap(listOmittedConfigParts),
    ...listClientGaps(model, isFixture),
  ]

  // A line with an unknown variable, or a whole template, may be listed already.
  const isNew = ({ file, line }: NotAnalyzed) =>
    !isFixture(file) && !gaps.some(gap => gap.file === file && (gap.line ?? line) === line)
  return createCoverage([...gaps, ...model.nodes.flatMap(listHeapGaps).filter(isNew)])
}

/** An image that only copies files starts ordinary nodes, unless those files rule out a datacenter of the maps. */
function doubtMisplacedImage(deployment: Deployment, model: Model, files: readonly ParsedFile[]): Deployment {
  const isOrdinary = deployment.notAnalyzed?.some(({ kind }) => kind === 'start')
  const location = isOrdinary ? locateImageNodes(deployment, model, files) : undefined
  const datacenter = location && knownValue(location.datacenter)
  if (datacenter === undefined) return deployment

  // A rack file is for one datacenter, and others may have their own. SimpleSnitch allows no other.
  const mapped = model.keyspaces.flatMap(listMapDatacenters)
  const fits =
    location!.source === 'simple-snitch' ? mapped.every(name => name === datacenter) : mapped.includes(datacenter)
  if (fits || mapped.length === 0) return deployment

  const notAnalyzed = deployment.notAnalyzed!.map(({ kind: _, maySet: __, ...entry }) => ({
    ...entry,
    reason: `${entry.reason} Its files put them in datacenter ${datacenter}, which does not fit the replication.`,
  }))
  return { ...deployment, notAnalyzed }
}

/**
 * Leaves out what is unknown about clients if every cluster is a single node without a goal. Only an outage result
 * would depend on it. A client's file that could not be read at all stays listed.
 */
export function omitClientNotices({
  coverage,
  clusters,
  parsed,
}: Pick<Model, 'clusters'> & {
  readonly coverage: Coverage
  readonly parsed: ReadonlyMap<string, ParsedFile>
}): Coverage {
  const withNodes = listClustersWithNodes({ clusters })
  if (withNodes.length === 0 || !withNodes.every(isSingleNodeWithoutGoal)) return coverage
  const isUnread = (file: ParsedFile | undefined) => !file || listWholeFileGaps(file).length > 0
  return createCoverage(
    coverage.notAnalyzed.filter(
      ({ file, affects, kind }) => affects.join() !== 'clients' || kind === 'limit' || isUnread(parsed.get(file)),
    ),
  )
}

/**
 * A script for another database is no gap beside Cassandra's files. Without any, it is all that a check could be about.
 */
function listUnreadScripts(
  { scriptReaders, scriptClusters, nodes }: Model,
  files: readonly ParsedFile[],
): readonly NotAnalyzed[] {
  const isAlone = nodes.length === 0 && !files.some(({ kind }) => kind === 'cql')
  return [...scriptReaders, ...scriptClusters].flatMap(([file, basis]) =>
    getEmbedding(file) !== 'notes' && (basis.kind !== 'foreign' || isAlone)
      ? listScriptGaps(listOriginFiles(file)[0]!.path, basis)
      : [],
  )
}

/** Lists where it is unknown which member a file belongs to. */
const listUnplacedFiles = ({ nodes }: Model, inputs: readonly InputState[]): readonly NotAnalyzed[] => [
  ...inputs.flatMap(input => (input.state === 'unused' ? (input.gap ?? []) : [])),
  ...listUnidentifiedHosts(nodes),
]

function describeUnreadFile(file: string, cause: string): NotAnalyzed {
  return { file, reason: `It could not be read: ${cause}.`, affects: allAspects }
}

/** What a file can change. The other kinds can change anything. */
const aspectsByFileKind: Partial<Record<ParsedFile['kind'], readonly Aspect[]>> = {
  wireguard: ['network'],
  'network-config': ['network'],
  cql: ['replication', 'authentication', 'settings'],
  'cassandra-yaml': nodeAspects,
  rackdc: ['locations', 'network'],
  topology: ['locations'],
  'jvm-options': ['settings'],
  'cassandra-env': ['settings'],
  'client-config': ['clients'],
}

function listFileGaps(parsed: ParsedFile): readonly NotAnalyzed[] {
  const whole = listWholeFileGaps(parsed)
  if (whole.length > 0) return whole.map(entry => withAspects(entry, aspectsByFileKind[parsed.kind] ?? allAspects))
  if (parsed.kind === 'saved-output')
    return parsed.skipped.map(({ span, reason }) => notAnalyzedAt(span, reason, allAspects))
  if (parsed.kind === 'cql') {
    const invalid = listInvalidStatements(parsed)
    const ends = new Set(invalid.map(({ span }) => span.end))
    return [
      ...invalid.map(({ span }) => describeUnreadStatement(span, 'The statement has a syntax error.')),
      ...listHiddenStatements(parsed).flatMap(span => (ends.has(span.end) ? [] : describeHiddenStatement(span))),
    ]
  }
  const product = parsed.kind === 'cassandra-yaml' ? detectOtherProduct(parsed) : undefined
  return product
    ? [
        {
          ...notAnalyzedAt(product.span, `It configures ${product.name}, which Foretell does not support.`, allAspects),
          otherDatabase: product.name,
        },
      ]
    : []
}

function listWholeFileGaps(parsed: ParsedFile): readonly NotAnalyzed[] {
  const { path, readError } = parsed.file
  if (readError !== undefined) return [describeUnreadFile(path, readError)]
  if (parsed.encryption) return [{ file: path, reason: 'It is encrypted.', affects: allAspects }]
  if (parsed.kind === 'unrecognised' && parsed.error !== undefined)
    return [{ file: path, reason: 'It could not be parsed because of a bug in Foretell.', affects: allAspects }]
  const [problem] = parsed.problems
  if (problem?.kind === 'over-limit')
    return [notAnalyzedAt(problem.span, `It has ${describeLimit(problem.limit)}.`, allAspects)]
  if (problem) {
    const reason = problem.kind === 'merge-conflict' ? 'It has an unresolved merge conflict.' : 'It has a syntax error.'
    return [notAnalyzedAt(problem.span, reason, allAspects)]
  }
  return []
}

/** Lists the statements that no Cassandra version can parse. */
function listInvalidStatements({ statements }: ParsedCql): readonly CqlStatement[] {
  const isInvalid = (statement: CqlStatement) =>
    allVersionSeries.every(series => {
      const result = validateCqlSyntax(statement, series)
      return result.accepted === false && result.reason === 'grammar'
    })
  return statements.filter(isInvalid)
}

function listUnreadForms({ file, kind }: ParsedFile, files: readonly ParsedFile[]): readonly NotAnalyzed[] {
  const form =
    kind === 'unrecognised' || kind === 'image-script' || kind === 'saved-output' ? detectUnreadForm(file) : undefined
  if (!form) return []
  const entry = notAnalyzedAt(createSpan(file, form.offset, form.offset), form.reason, form.affects)
  const maySet = form.affects.filter(aspect =>
    aspect === 'replication'
      ? !runsOnlyReadScripts(file.text, files)
      : aspect === 'clients' && /consistency|quorum/i.test(file.text),
  )
  return [form.startsNodes ? { ...entry, kind: 'start', ...(maySet.length > 0 && { maySet }) } : entry]
}

/** Checks that each call of cqlsh gets a script of the workspace, as it is. */
function runsOnlyReadScripts(text: string, files: readonly ParsedFile[]): boolean {
  const isRead = (word: string): boolean =>
    files.some(({ kind, file }) => kind === 'cql' && baseName(file.path) === word)
  const calls = text.split('\n').filter(line => /cqlsh|\.cql/.test(line))
  const runsRead = (line: string): boolean => {
    const scripts = line.split(/[\s"'/<:;]/).filter(word => word.endsWith('.cql'))
    return scripts.length > 0 && scripts.every(isRead)
  }
  return calls.length > 0 && calls.every(runsRead) && !/replication|migrat|envsubst|\b(?:sed|awk|perl)\b/i.test(text)
}

/** A file that a deployment delivers is analyzed on each of its hosts instead. */
function listNetworkConfigGaps(model: Model, files: readonly ParsedFile[]): readonly NotAnalyzed[] {
  const rendered = model.renderedFiles.filter(parsed => parsed.kind === 'network-config')
  const delivered = new Set(rendered.flatMap(({ file }) => listOriginFiles(file).map(({ path }) => path)))
  const own = files.filter(parsed => parsed.kind === 'network-config').filter(({ file }) => !delivered.has(file.path))
  return [...own, ...rendered].flatMap(({ notAnalyzed }) => notAnalyzed)
}

function listDeploymentGaps(deployment: Deployment, isFixture: (path: string) => boolean): readonly NotAnalyzed[] {
  const { kind, notAnalyzed = [], readError, scope } = deployment
  if (hasHosts(deployment) && listHostPaths(deployment).every(isFixture)) return []
  // The scope of a Compose project is its main file. A real project lists even the fixtures that it includes.
  const isRealProject = kind === 'compose' && deployment.projectPaths !== undefined && !isFixture(scope)
  if (!readError) return isRealProject ? notAnalyzed : notAnalyzed.filter(({ file }) => !isFixture(file))
  const { error, span } = readError
  const cause = error instanceof LimitExceededError ? `a limit (${error.message})` : 'a bug in Foretell'
  return [...notAnalyzed, notAnalyzedAt(span, `None of the ${scope} were analyzed because of ${cause}.`, allAspects)]
}

/** A template that no deployment renders is checked on its own, but the nodes that it stands for are not. */
function listUnrenderedTemplates({ deployments }: Model, files: readonly ParsedFile[]): readonly NotAnalyzed[] {
  const rendered = new Set(
    deployments.filter(deployment => hasHosts(deployment) || deployment.unreadableFile).flatMap(listDeploymentPaths),
  )
  const reason = 'It is a template, and its hosts and variables were not found. Only its fixed values were checked.'
  return files
    .filter(parsed => 'template' in parsed && parsed.template && !parsed.encryption && !rendered.has(parsed.file.path))
    .filter(({ kind, file }) => kind !== 'cql' && file.readError === undefined)
    .map(({ kind, file }) => withAspects({ file: file.path, reason }, aspectsByFileKind[kind] ?? allAspects))
}
