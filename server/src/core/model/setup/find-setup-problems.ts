/** Finds the setup problems of a workspace. Each says that nothing does a job, so any file that may do it hides it. */

import { GenerationalCache } from '../../cache/generational-cache.ts'
import { lazy, memoize } from '../../cache/memoize.ts'
import { type ApplicationContainer, getImageBaseName } from '../../deployments/applications/application-container.ts'
import { listApplicationContainers } from '../../deployments/applications/list-containers.ts'
import { createDeploymentSources } from '../../deployments/collect-deployments.ts'
import type { Deployment } from '../../deployments/deployment.ts'
import { type ContainerMount, listMountedFiles } from '../../deployments/image/container-mount.ts'
import { initFolderPath } from '../../deployments/image/init-folder.ts'
import { isGuessed } from '../../source/basis.ts'
import { isRendered, listOriginFiles, resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, isInFolder, type SourceFile } from '../../source/source-file.ts'
import { isBuildFile } from '../../syntax/client-mentions.ts'
import {
  hasCqlExtension,
  isDocumentation,
  listCqlshInputs,
  listKeyspaceCreations,
} from '../../syntax/cql/script-mentions.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Model } from '../build-model.ts'
import { type Client, isStated } from '../client/client.ts'
import { type Cluster, listClustersWithNodes } from '../cluster/cluster.ts'
import { isDevelopmentCluster, isLabCluster } from '../cluster/single-node.ts'
import { isForTests } from '../joins/file-purpose.ts'
import type { Node } from '../node/node.ts'
import { listFilesBehindSession } from './late-creations.ts'
import type { SetupProblem } from './setup-problem.ts'

/** The lists are computed on demand, because few workspaces have a candidate. */
interface Evidence {
  /** The files that may set up a schema, other than tests. */
  readonly getFiles: () => readonly ParsedFile[]
  /** The source files that cannot create a keyspace, because their only session needs it. */
  readonly getBlockedFiles: (client: Client) => readonly SourceFile[]
  readonly getContainers: () => readonly ApplicationContainer[]
}

export function findSetupProblems(model: Model, allFiles: readonly ParsedFile[]): readonly SetupProblem[] {
  const getOwnFiles = lazy(() => allFiles.filter(({ file }) => !isRendered(file)))
  const isTest = (file: SourceFile) => isForTests(model.getPurpose(file.path))
  const evidence: Evidence = {
    getFiles: lazy(() =>
      getOwnFiles().filter(({ kind, file }) => kind !== 'cassandra-yaml' && !(kind !== 'cql' && isTest(file))),
    ),
    getBlockedFiles: memoize((client: Client) =>
      listFilesBehindSession(
        client,
        evidence.getFiles().map(({ file }) => file),
      ),
    ),
    getContainers: lazy(() => {
      const sources = getOwnFiles().map(({ file }) => file)
      return listApplicationContainers(createDeploymentSources(sources, new GenerationalCache()))
    }),
  }
  // An excluded file may do anything.
  const clusters = listClustersWithNodes(model).filter(({ config }) => config.exclude.length === 0)
  return [
    ...model.deployments.flatMap(listReplacedServers),
    ...clusters.flatMap(({ nodes, clients }) => nodes.flatMap(node => listIgnoredInitScripts(node, clients, evidence))),
    ...model.clusters.flatMap(listMiscasedKeyspaces),
    ...clusters.flatMap(cluster => listMissingKeyspaces(cluster, model.deployments, evidence)),
  ]
}

/** Beside real nodes, a helper often inherits a port or has a similar name. */
function listReplacedServers({ nodes, nonNodes }: Deployment): readonly SetupProblem[] {
  return nonNodes.flatMap(({ name, replacedServer }) =>
    replacedServer && (nodes.length === 0 || replacedServer.isExpected)
      ? { kind: 'server-replaced', name, ...replacedServer, span: resolveOrigin(replacedServer.span) }
      : [],
  )
}

function listIgnoredInitScripts(node: Node, clients: readonly Client[], evidence: Evidence): readonly SetupProblem[] {
  const { mounts = [], isIgnored = false } = node.deployed?.initFolder ?? {}
  if (!isIgnored) return []
  const own = new Set(mounts.flatMap(listMountedFiles).map(({ path }) => path))
  const others = evidence.getFiles().filter(({ file }) => !own.has(file.path))
  const inputs = others.flatMap(({ file }) => listCqlshInputs(file))
  return mounts.flatMap(mount => {
    const scripts = listInitScripts(mount)
    const names = [...scripts, baseName(mount.target)].filter(name => name !== baseName(initFolderPath))
    const isApplied =
      inputs.some(name => name === undefined || names.includes(name)) ||
      others.some(parsed => usesInitScripts(parsed, names)) ||
      evidence.getContainers().some(({ mountedFiles }) => mountsElsewhere(mountedFiles, scripts))
    if (scripts.length === 0 || isApplied) return []
    const sources = listMountedFiles(mount)
    const ineffective = [
      ...sources.flatMap(listOriginFiles),
      ...clients.flatMap(client => evidence.getBlockedFiles(client)),
    ]
    const created = others
      .filter(({ kind, file }) => (kind === 'cql' ? inputs.includes(baseName(file.path)) : !isDocumentation(file.path)))
      .flatMap(({ file }) => (ineffective.includes(file) ? [] : listKeyspaceCreations(file)))
    const keyspaces = sources.flatMap(listKeyspaceCreations)
    const isRedundant =
      keyspaces.length > 0 && keyspaces.every(name => created.includes(name) || created.includes(undefined))
    return { kind: 'init-scripts-ignored', span: mount.span, node, scripts, isRedundant }
  })
}

function listInitScripts({ content, target }: ContainerMount): readonly string[] {
  if (typeof content === 'string') return hasCqlExtension(target) ? [baseName(target)] : []
  const entries = 'text' in content ? [[content.path, content] as const] : [...content]
  return entries.flatMap(([path, { text }]) =>
    hasCqlExtension(path) || /cqlsh|create\s{1,99}(?:keyspace|table)/i.test(text) ? baseName(path) : [],
  )
}

const initCommandPattern = /(?<![\w./-])(?:bash|sh|exec|test|command|CMD)[\s:"'-][^\n]{0,200}docker-entrypoint-initdb/

/** A deployment names the scripts in order to mount them, and a README to describe them. */
function usesInitScripts({ kind, file }: ParsedFile, names: readonly string[]): boolean {
  if (initCommandPattern.test(file.text)) return true
  const isDeclaration = kind !== 'client-config' && /\.ya?ml$|dockerfile/i.test(file.path)
  return kind !== 'cql' && !isDeclaration && !isDocumentation(file.path) && names.some(name => file.text.includes(name))
}

const mountsElsewhere = (mounted: ReadonlyMap<string, SourceFile>, scripts: readonly string[]): boolean =>
  [...mounted].some(([target, { path }]) => !target.startsWith(initFolderPath) && scripts.includes(baseName(path)))

/** Nobody keeps two keyspaces whose names differ only in case, so this holds for any cluster. */
function listMiscasedKeyspaces({ clients, keyspaces }: Cluster): readonly SetupProblem[] {
  return clients.flatMap(client => {
    const { keyspace } = client
    if (!isStated(keyspace) || isGuessed(client) || keyspaces.some(({ name }) => name === keyspace.value)) return []
    const created = keyspaces.find(({ name }) => name.toLowerCase() === keyspace.value.toLowerCase())?.name
    // It is not known whether a packaged application keeps the case of the name that it is given.
    if (client.format === 'packaged') return []
    return created ? { kind: 'keyspace-in-other-case', span: keyspace.span, keyspace: keyspace.value, created } : []
  })
}

/** Only a lab starts empty. Any other cluster has the keyspaces that its operators created. */
function listMissingKeyspaces(
  cluster: Cluster,
  deployments: readonly Deployment[],
  evidence: Evidence,
): readonly SetupProblem[] {
  const { nodes, clients, keyspaces } = cluster
  if (clients.length === 0 || cluster.observed) return []

  const deployment = deployments.find(
    candidate => candidate.kind === 'compose' && candidate.nodes.includes(nodes[0]!.deployed!),
  )
  if (!deployment || deployment.notAnalyzed?.length || !(isDevelopmentCluster(cluster) || isLabCluster(cluster)))
    return []

  return clients.flatMap(client => {
    const { keyspace } = client
    if (!isStated(keyspace) || !hasVisibleCode(client) || isGuessed(client)) return []

    // A client cannot create its keyspace through a session that already needs it, so such a CREATE does not count.
    const blocked = evidence.getBlockedFiles(client)
    const isCreatedLate = blocked.some(file =>
      listKeyspaceCreations(file).some(name => name === undefined || name === keyspace.value.toLowerCase()),
    )
    const isDefined = keyspaces.some(
      ({ name, statements }) =>
        name.toLowerCase() === keyspace.value.toLowerCase() &&
        !(isCreatedLate && statements.every(({ statement }) => blocked.includes(resolveOrigin(statement.span).file))),
    )
    if (keyspace.value.startsWith('system') || isDefined) return []

    // Stay silent if anything else may create the keyspace: old data, another file, or a container that was not read.
    const runsClient = ({ build }: ApplicationContainer) =>
      isCreatedLate && build && isInFolder(client.codeFile!.path, build.context)
    const mayExist =
      nodes.some(mayStartWithData) ||
      evidence
        .getFiles()
        .some(
          ({ file }) => !(isCreatedLate && blocked.includes(file)) && mayCreateKeyspace(file, keyspace.value, evidence),
        ) ||
      evidence
        .getContainers()
        .some(
          container =>
            container.scope === deployment.scope && !runsClient(container) && isOpaque(container, deployment, clients),
        )

    const others = keyspaces.flatMap(({ name, isSystem }) => (isSystem ? [] : name))
    return mayExist
      ? []
      : { kind: 'keyspace-not-created', span: keyspace.span, keyspace: keyspace.value, others, isCreatedLate }
  })
}

/** An application that only a container's variables reveal may do anything at startup. */
const hasVisibleCode = ({ application, codeFile, format, skipped }: Client): boolean =>
  (codeFile !== undefined || /(?:^|\/)src\/main\/resources$/.test(application ?? '')) &&
  format !== 'packaged' &&
  skipped.length === 0

/** A volume that is not the project's own may have data, and so may init scripts that were not read. */
function mayStartWithData({ deployed }: Node): boolean {
  const { container, initFolder } = deployed ?? {}
  if (!container || container.mayHaveMoreVolumes) return true
  return (
    (initFolder?.isIgnored === false && initFolder.mounts.some(({ content }) => content === 'unknown')) ||
    container.volumes.some(({ kind, defaultProject }) => kind === 'volume' && defaultProject === undefined)
  )
}

function mayCreateKeyspace(file: SourceFile, keyspace: string, { getFiles }: Evidence): boolean {
  const isRead = (name: string | undefined) =>
    getFiles().some(({ kind, file }) => kind === 'cql' && baseName(file.path) === name)
  return (
    file.readError !== undefined ||
    (isBuildFile(file.path) && /migrat|liquibase|flyway|cassandra-maven|\.cql\b/i.test(file.text)) ||
    listKeyspaceCreations(file).some(name => name === undefined || name === keyspace.toLowerCase()) ||
    !listCqlshInputs(file).every(isRead)
  )
}

/** Common images that never create a keyspace. */
const unrelatedImagePattern =
  /^(?:(?:cp-)?(?:kafka|zookeeper)|kafka-ui|kafdrop|redis|valkey|memcached|postgres(?:ql)?|mysql|mariadb|mongo(?:db)?|rabbitmq|nats|elasticsearch|opensearch|kibana|prometheus|grafana|nginx|traefik|haproxy|keycloak|minio|mailhog|adminer|cassandra-web)$/

/** Checks for a container whose program is not in the workspace, and that may therefore create a keyspace. */
function isOpaque(
  { name, image, build }: ApplicationContainer,
  { nodeGroups = [], nonNodes }: Deployment,
  clients: readonly Client[],
): boolean {
  if (nodeGroups.some(group => group.name === name)) return false
  if (clients.some(client => client.name === name && hasVisibleCode(client))) return false
  if (nonNodes.some(helper => helper.name === name && helper.tool === 'cqlsh')) return false
  return build !== undefined || !unrelatedImagePattern.test(getImageBaseName(image))
}
