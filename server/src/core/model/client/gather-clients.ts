/**
 * Finds the clients of a workspace. An application has one client for each container that runs it, and one for each
 * other Spring profile or HOCON file with settings of its own.
 */

import type { GenerationalCache } from '../../cache/generational-cache.ts'
import { reuseEqual } from '../../cache/reuse-equal.ts'
import type { ApplicationContainer } from '../../deployments/applications/application-container.ts'
import { listApplicationContainers } from '../../deployments/applications/list-containers.ts'
import { createDeploymentSources } from '../../deployments/collect-deployments.ts'
import { cacheWithFileReads } from '../../deployments/compose/tracked-sources.ts'
import type { Deployment } from '../../deployments/deployment.ts'
import { keepReadable, type SkippedInput } from '../../deployments/skipped-input.ts'
import type { ProjectConfigIndex } from '../../project-config/project-config-index.ts'
import { isForDevelopers } from '../../source/environments.ts'
import { knownValue } from '../../source/fact.ts'
import { describeLimit, LimitExceededError } from '../../source/limits.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { isFrameworkCassandraName, parseClientConfig } from '../../syntax/client-config.ts'
import { parseHocon } from '../../syntax/hocon/parse-hocon.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { parseSpringFile } from '../../syntax/spring/spring-documents.ts'
import { flattenHocon } from '../client-config/hocon-assignments.ts'
import {
  activateProfiles,
  activateSpringConfig,
  listSpringDocuments,
  type SpringDocument,
  type SpringOrigin,
} from '../client-config/spring-config-data.ts'
import { joinValuesToApplications, markClientsOfValues } from '../joins/application-values.ts'
import type { PurposeLookup } from '../joins/file-purpose.ts'
import { isForTests } from '../joins/file-purpose.ts'
import { type Application, listApplications, matchContainers, setsCassandraOptions } from './applications.ts'
import { mayConcernClients, mayShowClient } from './candidate-files.ts'
import type { Client } from './client.ts'
import { addCodeClients } from './code-clients.ts'
import { isLocalHost } from './contact-nodes.ts'
import {
  type ClientDraft,
  createFrameworkClient,
  createHoconClient,
  listMainFiles,
  mainFileNames,
} from './create-client.ts'
import type { QueryFiles } from './loaded-statements.ts'
import { selectQueryFiles } from './loaded-statements.ts'
import { locateInContainer, locateOnHost } from './local-contact-points.ts'
import { findPackagedApplication, readPackagedClients } from './packaged-clients.ts'
import { listOwnSessions } from './spring-sessions.ts'
import { listUnreadClients, mayHaveUnlistedClients } from './unread-clients.ts'

export interface GatheredClients {
  readonly clients: readonly Client[]
  /** Applications that were not read at all. */
  readonly skipped: readonly SkippedInput[]
  /** The same for source code, packaged applications and whatever only looks like a client. */
  readonly skippedPrograms?: readonly SkippedInput[]
  /** Set if there may be further clients, even if none is listed as skipped. */
  readonly hasUnreadClients?: boolean
}

export interface ClientSources {
  readonly files: readonly ParsedFile[]
  readonly deployments: readonly Deployment[]
  readonly configs: ProjectConfigIndex
  readonly getPurpose: PurposeLookup
  readonly cache: GenerationalCache
}

const noClients: GatheredClients = { clients: [], skipped: [] }

/** Without a cluster, no result depends on the clients in programs, which take time to find. */
export function gatherClients(sources: ClientSources, hasClusters: boolean): GatheredClients {
  const { cache, configs, deployments } = sources
  const files = sources.files.filter(mayConcernClients)
  const first = files.find(mayShowClient)
  if (!first) return noClients

  const queryFiles = selectQueryFiles(sources.files, sources.getPurpose)
  return cache.getOrCompute(
    'clients',
    [
      ...files,
      files.map(({ file }) => sources.getPurpose(file.path)).join(),
      ...queryFiles.holders,
      ...queryFiles.cqlNames,
      ...configs.all,
      hasClusters,
      ...deployments.map(({ nodes }) => nodes.length),
    ],
    () => {
      try {
        return readClients({ ...sources, files }, hasClusters, queryFiles)
      } catch (error) {
        const isLimit = error instanceof LimitExceededError
        const cause = isLimit ? `a limit (${error.message})` : 'a bug in Foretell'
        const reason = `No client was analyzed because of ${cause}.`
        const skipped: SkippedInput = isLimit
          ? { span: error.span, reason, kind: 'limit' }
          : { span: createSpan(first.file, 0, 0), reason }
        return { clients: [], skipped: [skipped] }
      }
    },
  )
}

function readClients(
  { files, deployments, getPurpose, cache }: ClientSources,
  hasClusters: boolean,
  queryFiles: QueryFiles,
): GatheredClients {
  const sources = createDeploymentSources(
    files.map(({ file }) => file),
    cache,
  )
  const { byPath } = sources
  const allContainers = reuseEqual(cache, 'application containers', listApplicationContainers(sources))
  const containers = omitNodes(allContainers, deployments)

  const mounted = new Set(containers.flatMap(({ mountedFiles }) => [...mountedFiles.values()]))
  // A file that a container mounts belongs to that container, unless it is among the sources of an application.
  const ownFiles = files.filter(({ file }) => !mounted.has(file) || file.path.includes('src/main/resources/'))
  const found = listApplications(
    ownFiles.filter(({ file }) => !['fixture', 'vendored'].includes(getPurpose(file.path))),
  )
  const applications = reuseEqual(cache, 'applications', found)

  const clientFiles = new Set(files.flatMap(({ kind, file }) => (kind === 'client-config' ? file : [])))
  const isClient = (application: Application) =>
    [...application.springFiles, ...application.hoconFiles].some(file => clientFiles.has(file)) ||
    listSpringDocuments({ ...sources, application, container: undefined }).some(hasCassandraProperties)
  const matches = matchContainers(applications, containers, isClient)
  const listRunning = (application: Application) => containers.filter(other => matches.get(other) === application)

  const real = [...byPath.values()].filter(({ path }) => !isForTests(getPurpose(path)))
  const values = joinValuesToApplications(real, deployments, applications, isClient)
  const results = applications.flatMap(application => {
    const key = `application ${application.folder}`
    const running = listRunning(application)
    const released = reuseEqual(cache, `values of ${key}`, values.byApplication.get(application)!)
    if (!isClient(application) && ![...running, ...released].some(configuresClient)) return []
    return cacheWithFileReads(sources, { key, inputs: [application, ...running, 'values', ...released] }, tracked =>
      readApplication({ ...tracked, application, container: undefined }, running, released),
    )
  })

  const imageOnly = containers.filter(container => !matches.has(container) && configuresClient(container))
  const { clients } = readContainers({ ...sources, application: undefined, container: undefined }, imageOnly, false)
  const configured = [...results.flatMap(result => result.clients), ...splitDrafts(clients)]
  const skipped = results.flatMap(result => result.skipped)
  const usedContainers = [...results.flatMap(result => result.usedContainers), ...imageOnly]
  const released = [...[...values.byApplication.values()].flat(), ...values.forCode]
  if (!hasClusters) return { clients: markClientsOfValues(configured, released), skipped }

  const packaged = readPackagedClients(containers, [...byPath.values()])
  const code = { files: [...byPath.values()], containers: [...containers, ...values.forCode] }
  const ownSessions = applications.flatMap(application => {
    const running = [...listRunning(application), ...values.byApplication.get(application)!]
    return listOwnSessions({ ...code, origin: { ...sources, application, container: undefined }, running, configured })
  })
  const withCode = addCodeClients(configured, { ...code, getPurpose, queryFiles, ownSessions })
  const all = [...markClientsOfValues(withCode.clients, released), ...packaged.clients]

  const usedValues = released.filter(({ scope }) => all.some(({ deployment }) => deployment?.scope === scope))
  const usedFiles = new Set([...results, ...ownSessions].flatMap(result => result.usedFiles))
  const used = [...usedContainers, ...usedValues, ...containers.filter(findPackagedApplication)]
  const unread = listUnreadClients(
    { files, containers: [...allContainers, ...usedValues], deployments, getPurpose },
    { clients: all, usedFiles, usedContainers: new Set(used) },
  )
  const skippedPrograms = [...withCode.skipped, ...packaged.skipped, ...unread]
  return { clients: all, skipped, skippedPrograms, hasUnreadClients: mayHaveUnlistedClients(real, containers) }
}

interface ApplicationClients extends GatheredClients {
  readonly usedFiles: readonly SourceFile[]
  readonly usedContainers: readonly ApplicationContainer[]
}

/** `running` are the containers that run the application, and `released` those that only Helm values show. */
function readApplication(
  origin: Origin,
  running: readonly ApplicationContainer[],
  released: readonly ApplicationContainer[],
): ApplicationClients {
  const usedFiles = listLoadedFiles(origin)
  const skipped = listBrokenFiles(origin.application!)
  if (skipped.length > 0) return { clients: [], skipped, usedFiles, usedContainers: [] }
  // Values are only a guess, so they replace no configuration that names its own hosts.
  const undeployed = readUndeployed(origin, running).filter(client => released.length === 0 || namesOwnHosts(client))
  const deployed = readContainers(origin, running, undeployed.length > 0)
  const fromValues = readContainers(origin, released, undeployed.length > 0)
  const drafts = [...deployed.clients, ...locateOnHost(undeployed, running.length === 0), ...fromValues.clients]
  return { clients: splitDrafts(drafts), skipped, usedFiles, usedContainers: deployed.used }
}

function readContainers(origin: Origin, containers: readonly ApplicationContainer[], hasVariants: boolean) {
  const drafts = containers.map(container => readDeployed({ ...origin, container }))
  return {
    clients: drafts.flatMap((draft, i) => (draft ? locateInContainer(draft, containers[i]!, hasVariants) : [])),
    used: containers.filter((container, i) => drafts[i] || configuresClient(container)),
  }
}

const splitDrafts = (drafts: readonly ClientDraft[]): readonly Client[] =>
  drafts.flatMap(({ split, ...client }) => split?.(client) ?? client)

function omitNodes(
  containers: readonly ApplicationContainer[],
  deployments: readonly Deployment[],
): readonly ApplicationContainer[] {
  const getKey = (span: Span) => {
    const { file, start } = resolveOrigin(span)
    return `${start} ${file.path}`
  }
  const nodeKeys = new Set(deployments.flatMap(({ nodes }) => nodes.map(({ span }) => getKey(span))))
  return containers.filter(({ span }) => !nodeKeys.has(getKey(span)))
}

const listBrokenFiles = ({ springFiles }: Application): readonly SkippedInput[] =>
  springFiles
    .map(parseSpringFile)
    .flatMap(({ errorSpan, exceededLimit }) =>
      errorSpan
        ? { span: errorSpan, reason: `It has ${exceededLimit ? describeLimit(exceededLimit) : 'a syntax error'}.` }
        : [],
    )

const namesOwnHosts = ({ contactPoints }: Client): boolean =>
  contactPoints.some(({ host, unlessVariable }) => !unlessVariable && !isLocalHost(host))

/** Lists the files that any configuration of an application loads. */
function listLoadedFiles(origin: Origin): readonly SourceFile[] {
  const { springFiles, hoconFiles } = origin.application!
  const imported = listSpringDocuments(origin).flatMap(
    ({ source }) => [...source.properties.values()][0]?.span.file ?? [],
  )
  const isRead = (file: SourceFile) => baseName(file.path) !== 'reference.conf' && hasDriverOptions(file)
  const roots = listHoconRoots(origin).flatMap(root => [
    ...flattenHocon([root], { ...origin, ...origin.application! }).files,
  ])
  return [...springFiles, ...imported, ...hoconFiles.filter(isRead), ...roots]
}

type Origin = SpringOrigin

const configuresClient = (container: ApplicationContainer): boolean =>
  setsCassandraOptions(container) ||
  [...container.mountedFiles].some(([path, { text }]) => parseClientConfig({ path, text }))

const hasCassandraProperties = ({ source }: SpringDocument): boolean =>
  [...source.properties.keys()].some(isFrameworkCassandraName)

function readDeployed(origin: Origin): ClientDraft | undefined {
  const spring = activateSpringConfig(listSpringDocuments(origin), origin.container)
  const withVariant = { ...origin, variant: undefined }
  const frameworkClient = createFrameworkClient(withVariant, spring)
  if (frameworkClient) return frameworkClient
  const file = selectHoconFile(origin)
  return file && hasSyntaxError(file) ? undefined : createHoconClient(withVariant, withFallbackFiles(origin, file))
}

const hasSyntaxError = (file: SourceFile): boolean =>
  (file.path.endsWith('.properties') ? parseSpringFile(file) : parseHocon(file)).errorSpan !== undefined

/** Unless an option names the file, the driver merges the main files in all formats. */
function withFallbackFiles(origin: Origin, file: SourceFile | undefined): readonly SourceFile[] {
  if (!file) return []
  const siblings = getNamedConfig(origin) === undefined ? listMainFiles(origin, dirName(file.path)) : []
  return siblings.includes(file) ? siblings : [file]
}

const getNamedConfig = ({ container }: Origin): string | undefined =>
  container?.systemProperties.findLast(property => /^config\.(?:file|resource)$/.test(property.name))?.text

/** Returns the file that `-Dconfig.file` or `-Dconfig.resource` names, or else the application's main file. */
function selectHoconFile(origin: Origin): SourceFile | undefined {
  const { application, container, byPath } = origin
  const name = getNamedConfig(origin)
  const mounted = [...(container?.mountedFiles ?? [])].find(
    ([path]) => baseName(path) === baseName(name ?? 'application.conf'),
  )
  if (mounted || !application) return keepReadable(mounted?.[1])
  if (name !== undefined)
    return (
      keepReadable(byPath.get(joinPath(application.folder, name))) ??
      application.hoconFiles.find(({ path }) => baseName(path) === baseName(name))
    )
  const roots = listHoconRoots(origin)
  return roots.find(isMainFile) ?? (roots.length === 1 ? roots[0] : undefined)
}

const isMainFile = ({ path }: SourceFile): boolean => mainFileNames.includes(baseName(path))

/** Lists the files that lead to driver settings: the main file, and those that no other file includes. */
function listHoconRoots(origin: Origin): readonly SourceFile[] {
  const { hoconFiles, folder } = origin.application!
  const loaded = hoconFiles
    .filter(file => baseName(file.path) !== 'reference.conf' && !hasSyntaxError(file))
    .map(file => ({ file, roots: withFallbackFiles({ ...origin, container: undefined }, file) }))
    .filter(({ file, roots }) => file === roots.at(-1))
    .map(({ file, roots }) => ({ file, parts: [...flattenHocon(roots, { ...origin, folder }).files] }))
  const included = new Set(loaded.flatMap(({ file, parts }) => parts.filter(part => part !== file)))
  return loaded
    .filter(({ file, parts }) => (isMainFile(file) || !included.has(file)) && parts.some(hasDriverOptions))
    .map(({ file }) => file)
}

const hasDriverOptions = (file: SourceFile): boolean => parseClientConfig(file) !== undefined

/**
 * Reads the configurations that no container uses. If containers run the application, their variables may complete any
 * configuration, so only one with contact points of its own counts.
 */
function readUndeployed(origin: Origin, running: readonly ApplicationContainer[]): readonly ClientDraft[] {
  const documents = listSpringDocuments(origin)
  const usesSpring =
    documents.some(hasCassandraProperties) ||
    running.some(container => (readDeployed({ ...origin, container })?.format ?? 'hocon') !== 'hocon')
  const [main, ...variants] = usesSpring
    ? readSpringProfiles(origin, documents, running)
    : readHoconFiles(origin, running)

  const others = variants.filter(client => client !== undefined)
  // With containers, keep only the variants that set their contact points elsewhere than the main configuration.
  if (running.length > 0)
    return others.filter(({ span }) => span.file !== main?.span.file || span.start !== main.span.start)

  // Settings that the variants share are not a configuration by themselves.
  const isComplete =
    main && main.contactPoints.length > 0 && main.profiles[0].loadBalancing.localDatacenter.kind !== 'absent'
  if (main && others.length === 0) return [main]

  // Tests and developers supply their own contact points, even if their profile inherits those of the cluster.
  const inheritsContactPoints = ({ span }: Client) => span.file === main?.span.file && span.start === main.span.start
  const complete = others.filter(client => !inheritsContactPoints(client) || !isForDevelopers(client.variant!))

  const isExample = ({ profiles }: Client) => knownValue(profiles[0].loadBalancing.localDatacenter) === 'datacenter1'
  // If a profile replaces the datacenter of the examples, the application probably does not run without it.
  const needsProfile =
    main && isExample(main) && complete.some(client => inheritsContactPoints(client) && !isExample(client))
  return main && ((isComplete && !needsProfile) || complete.length === 0) ? [main, ...complete] : complete
}

/** Returns the client without a requested profile, followed by one for each profile that no container activates. */
function readSpringProfiles(
  origin: Origin,
  documents: readonly SpringDocument[],
  running: readonly ApplicationContainer[],
): readonly (Client | undefined)[] {
  const main = activateSpringConfig(documents, undefined)
  const used = running.length === 0 ? [main] : running.map(container => activateSpringConfig(documents, container))
  const others = documents.filter(
    document => hasCassandraProperties(document) && !used.some(spring => spring.documents.includes(document)),
  )
  const variants = activateProfiles(documents, others).map(({ variant, spring }) =>
    createFrameworkClient({ ...origin, variant }, spring),
  )
  return [createFrameworkClient({ ...origin, variant: undefined }, main), ...variants]
}

/** Returns the client of the main file, followed by one for each other file that no container loads. */
function readHoconFiles(
  origin: Origin,
  running: readonly ApplicationContainer[],
): readonly (ClientDraft | undefined)[] {
  const main = selectHoconFile(origin)
  const used = new Set([main, ...running.map(container => selectHoconFile({ ...origin, container }))])
  const variants = listHoconRoots(origin)
    .filter(file => !used.has(file))
    .map(file => createHoconClient({ ...origin, variant: baseName(file.path) }, [file]))
  return [main && createHoconClient({ ...origin, variant: undefined }, withFallbackFiles(origin, main)), ...variants]
}
