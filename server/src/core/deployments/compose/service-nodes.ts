/** Builds one node for each replica of a Compose service, or gives the reason why the service is not a node. */

import { lazy } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { emptyMappedText, type MappedText } from '../../source/mapped-text.ts'
import type { Located } from '../../source/span.ts'
import { joinShellWordSegments, scanShellWord } from '../../syntax/shell/shell-words.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { DeployedNode, NonCassandraService } from '../deployment.ts'
import { findCqlInArgv } from '../embedded-cql/cql-in-shell.ts'
import type { CassandraContainer, Container, NonNodeContainer } from '../image/container.ts'
import { createContainerFacts } from '../image/container-facts.ts'
import { toShellCode } from '../image/script-effects.ts'
import { simulateContainerStart } from '../image/start-container.ts'
import { hasHiddenNodes, type SkippedInput, skipNodes } from '../skipped-input.ts'
import { getYamlSequenceItems } from './compose-files.ts'
import { readComposeScalar } from './compose-scalar.ts'
import { type ComposeService, getComposeLayerValues, getServiceScalar } from './compose-service.ts'
import { getComposeServiceExposure, listContainerPorts } from './service-exposure.ts'
import { resolveServiceImage, type ServiceImage } from './service-image.ts'
import type { ServiceInProject } from './service-in-project.ts'
import { readServiceMounts } from './service-mounts.ts'
import { readServiceNetworks } from './service-networks.ts'
import { readComposeServiceFacts, readServiceDefinition, readServiceMemoryLimit } from './service-runtime.ts'
import { readServiceVolumes } from './service-storage.ts'
import { readServiceVariables } from './service-variables.ts'
import { listHostAliases, listOpaqueServiceInput, listUnknownNetworkMode } from './skipped-service-input.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

export interface ComposeServiceNodes {
  readonly name: string
  /** The service runs Cassandra, or may do so in an unknown image. */
  readonly isNode: boolean
  readonly count: Located<number>
  /** Compose refuses to scale a service that has a `container_name`. */
  readonly isScalable: boolean
  /** Builds the nodes. It is called only after the counts of all services have been checked. */
  readonly getNodes: () => readonly DeployedNode[]
  readonly nonNode?: NonCassandraService
  /** The CQL that the service's commands run. */
  readonly cql: readonly MappedText[]
  readonly usedPaths: readonly string[]
  readonly dockerfilePath: string | undefined
  readonly skipped: readonly SkippedInput[]
}

export function readComposeServiceNodes(
  sources: ComposeWorkspaceFiles,
  projectService: ServiceInProject,
): ComposeServiceNodes {
  const { name, span } = projectService.service
  const image = resolveServiceImage(sources, projectService)
  const container = createContainer(sources, projectService, image)
  const replicas = readReplicaCount(projectService.service)
  const count = 'value' in replicas ? replicas : { value: 1, span }

  const start = (index: number) => {
    const nodeName = count.value === 1 ? name : `${name}-${index}`
    return { ...container, path: `${span.file.path}/${nodeName}`, uniqueName: nodeName.toLowerCase(), nodeName, index }
  }
  const first = count.value === 0 ? undefined : simulateContainerStart(start(1))

  const cql = [
    ...findCqlInArgv([...(container.entryPoint ?? []), ...(container.command ?? [])], container.variables),
    ...getStartupCql(container),
  ]
  const skipped = first?.skipped ?? []
  const isScalable = getServiceScalar(projectService.service, 'container_name') === undefined
  const result = {
    name,
    count,
    isScalable,
    cql,
    skipped,
    dockerfilePath: image.dockerfilePath,
    usedPaths: [],
    getNodes: () => [],
  }

  if (first?.kind !== 'node')
    return {
      ...result,
      isNode: hasHiddenNodes(skipped),
      ...(first && { nonNode: createNonNode(projectService, first, start(1)) }),
    }

  const buildNodes = () =>
    Array.from({ length: count.value }, (_, i) => {
      const replica = start(i + 1)
      return createNode(
        projectService,
        replica,
        i === 0 ? first : (simulateContainerStart(replica) as CassandraContainer),
      )
    })
  return {
    ...result,
    isNode: true,
    getNodes: lazy(buildNodes),
    usedPaths: first.usedPaths,
    skipped: 'value' in replicas ? skipped : [...skipped, replicas],
  }
}

function createNonNode(
  projectService: ServiceInProject,
  { reason, tool, replacedServer, isOtherDatabase }: NonNodeContainer,
  { uniqueName }: Container,
): NonCassandraService {
  const { name, span } = projectService.service
  const hasHostPort =
    replacedServer && [...readComposeServiceFacts(projectService).containerPortsByHostPort.values()].includes(9042)
  return {
    name,
    span,
    reason,
    tool,
    hostNames: isOtherDatabase ? [name.toLowerCase(), uniqueName] : undefined,
    replacedServer: hasHostPort ? { ...replacedServer, isExpected: true } : replacedServer,
  }
}

function createNode(
  projectService: ServiceInProject,
  replica: Container & { readonly nodeName: string; readonly index: number },
  { kind: _kind, usedPaths: _usedPaths, skipped: _skipped, faults, ...files }: CassandraContainer,
): DeployedNode {
  const { nodeName, index, uniqueName } = replica
  const { names, addresses } = readServiceNetworks(projectService)
  const containerNames = (projectService.replicaSeeds ?? []).filter(seed => seed.split(/[-_]/).at(-1) === `${index}`)
  return {
    name: nodeName,
    span: projectService.service.span,
    ...files,
    addresses,
    hostNames: unique([...names, uniqueName, ...containerNames.map(name => name.toLowerCase())]),
    container: {
      ...createContainerFacts(replica, readServiceVolumes(projectService)),
      mayHaveMoreVolumes: getComposeLayerValues(projectService.service, 'volumes_from').length > 0,
      definition: readServiceDefinition(projectService.service),
      composeService: readComposeServiceFacts(projectService),
    },
    memoryLimit: readServiceMemoryLimit(projectService.service),
    ...getComposeServiceExposure(projectService),
    ...(index === 1 ? { faults } : {}),
  }
}

/** Returns the CQL that the Bitnami image runs once on the first node. */
function getStartupCql({ variables }: Container): readonly MappedText[] {
  const value = variables.get('CASSANDRA_STARTUP_CQL')?.value ?? emptyMappedText
  return value.text === '' ? [] : [value]
}

function readReplicaCount(service: ComposeService): Located<number> | SkippedInput {
  const findLast = (...keys: readonly string[]) => getComposeLayerValues(service, ...keys).at(-1)
  const subject = `The number of replicas of service \`${service.name}\``
  if (getServiceScalar(service, 'deploy', 'mode')?.text === 'global')
    return skipNodes(findLast('deploy', 'mode')!.node.span, `${subject} is the number of machines in the swarm`)
  const declared = findLast('deploy', 'replicas') ?? findLast('scale')
  const text = declared && readComposeScalar(declared.node, declared.composeFile.environment)?.text
  if (!declared || (text === undefined && declared.node.kind === 'scalar')) return { value: 1, span: service.span }
  const { span } = declared.node
  return /^\d+$/.test(text ?? '') ? { value: Number(text), span } : skipNodes(span, `${subject} is not in the files`)
}

function createContainer(
  sources: ComposeWorkspaceFiles,
  projectService: ServiceInProject,
  built: ServiceImage,
): Container {
  const { service, isSeed = false } = projectService
  const { variables, unreadFiles } = readServiceVariables(sources, service, built.variables)
  const entryPoint = readComposeServiceCommand(service, 'entrypoint')
  const command = readComposeServiceCommand(service, 'command')
  const opaqueInput = listOpaqueServiceInput(projectService)
  const networkMode = listUnknownNetworkMode(service)
  const hasUnknownFiles = opaqueInput.length > 0 || built.hasUnknownFiles === true

  return {
    path: '',
    uniqueName: '',
    declaration: service.span,
    image: built.image,
    variables,
    mayHaveMoreVariables: unreadFiles.length > 0 || hasUnknownFiles,
    hasUnknownFiles,
    workingDir: getServiceScalar(service, 'working_dir')?.text ?? built.workingDir,
    ports: listContainerPorts(service),
    isSeed,
    ...omitUndefined({
      entryPoint: entryPoint ?? built.entryPoint,
      // Overriding the entrypoint also clears the image's command.
      command: command ?? (entryPoint ? undefined : built.command),
      address: networkMode.length > 0 ? undefined : readServiceNetworks(projectService).address,
      buildScripts: built.buildScripts,
    }),
    mounts: [...built.mounts, ...readServiceMounts(sources, projectService)],
    hooks: listStartHooks(service),
    hostAliases: listHostAliases(service),
    skipped: [...(built.skipped ?? []), ...unreadFiles, ...opaqueInput, ...networkMode],
  }
}

function listStartHooks(service: ComposeService): readonly MappedText[] {
  return getComposeLayerValues(service, 'post_start').flatMap(({ node, composeFile }) =>
    getYamlSequenceItems(node).map(hook => {
      const command = hook.kind === 'mapping' ? findYamlEntry(hook, 'command')?.value : undefined
      const items = command?.kind === 'sequence' ? getYamlSequenceItems(command) : [command]
      return toShellCode(items.flatMap(item => readComposeScalar(item, composeFile.environment) ?? []))
    }),
  )
}

/**
 * Reads `entrypoint` or `command`. A string is split into words as a shell would, without expansion. An empty value
 * counts as not set.
 */
export function readComposeServiceCommand(
  service: ComposeService,
  key: 'entrypoint' | 'command',
): readonly MappedText[] | undefined {
  const value = getComposeLayerValues(service, key).at(-1)
  if (!value) return undefined
  const { node, composeFile } = value
  if (node.kind === 'sequence')
    return getYamlSequenceItems(node).map(item => readComposeScalar(item, composeFile.environment) ?? emptyMappedText)
  const text = readComposeScalar(node, composeFile.environment)
  return text && splitComposeCommand(text)
}

/** Splits a command as Compose does: the command ends at the first shell operator. */
export function splitComposeCommand(text: MappedText): readonly MappedText[] {
  const words: MappedText[] = []
  const whitespacePattern = /\s+/y
  for (let offset = 0; offset < text.text.length; ) {
    whitespacePattern.lastIndex = offset
    offset += whitespacePattern.exec(text.text)?.[0].length ?? 0
    if (offset >= text.text.length || ';&|<>'.includes(text.text[offset]!)) break
    const word = scanShellWord(text.text, offset, 'compose')
    words.push(joinShellWordSegments(text, word.segments))
    offset = word.end
  }
  return words
}
