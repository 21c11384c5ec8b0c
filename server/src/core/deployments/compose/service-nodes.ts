/** Builds one node for each replica of a Compose service, or gives the reason why the service is not a node. */

import { emptyMappedText, findMappedSpan, type MappedText } from '../../source/mapped-text.ts'
import { joinPath } from '../../source/source-file.ts'
import { joinShellWordSegments, scanShellWord } from '../../syntax/shell/shell-words.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { DeployedNode, NonCassandraService } from '../deployment.ts'
import { findCqlInArgv } from '../embedded-cql/cql-in-shell.ts'
import type { Container } from '../image/container.ts'
import { createContainerFacts } from '../image/container-facts.ts'
import { simulateContainerStart } from '../image/start-container.ts'
import { getYamlSequenceItems } from './compose-files.ts'
import { readComposeScalar } from './compose-scalar.ts'
import { type ComposeService, getComposeLayerValues, getServiceScalar } from './compose-service.ts'
import { type BuiltImage, simulateImageBuild } from './image-build.ts'
import { getComposeServiceExposure, listContainerPorts } from './service-exposure.ts'
import type { ServiceInProject } from './service-in-project.ts'
import { readServiceMounts } from './service-mounts.ts'
import { readServiceNetworks } from './service-networks.ts'
import { readServiceVolumes } from './service-storage.ts'
import { parseComposeVariableEntries, readServiceVariables } from './service-variables.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

export interface ComposeServiceNodes {
  readonly nodes: readonly DeployedNode[]
  readonly nonNode?: NonCassandraService
  /** The CQL that the service's commands run. */
  readonly cql: readonly MappedText[]
  readonly usedPaths: readonly string[]
}

/** More replicas than any real Compose file declares. */
const maxReplicas = 200

export function buildComposeServiceNodes(
  sources: ComposeWorkspaceFiles,
  projectService: ServiceInProject,
): ComposeServiceNodes {
  const { service } = projectService
  const base = createContainer(sources, projectService)
  if (!base) return { nodes: [], cql: [], usedPaths: [] }
  const cql = [...findCqlInArgv([...(base.entryPoint ?? []), ...(base.command ?? [])]), ...getStartupCql(base)]
  const replicas = getReplicaCount(service)
  const { names, addresses } = readServiceNetworks(projectService)
  const nodes: DeployedNode[] = []
  const usedPaths: string[] = []
  for (let index = 1; index <= replicas; index++) {
    const name = replicas === 1 ? service.name : `${service.name}-${index}`
    const uniqueName = name.toLowerCase()
    const started = simulateContainerStart({ ...base, path: `${service.span.file.path}/${name}`, uniqueName })
    if (!started) break
    if (started.kind === 'no-node')
      return { nodes: [], nonNode: { name: service.name, span: service.span, reason: started.reason }, cql, usedPaths }
    const { kind: _, usedPaths: used, faults, ...files } = started
    usedPaths.push(...used)
    const hostNames = [...new Set([...names, uniqueName])]
    const faultFields = index === 1 ? { faults } : {}
    nodes.push({
      name,
      span: service.span,
      ...files,
      addresses,
      hostNames,
      container: createContainerFacts(base.image, readServiceVolumes(projectService)),
      ...getComposeServiceExposure(projectService),
      ...faultFields,
    })
  }
  return { nodes, cql, usedPaths }
}

/** Returns the CQL that the Bitnami image runs once on the first node. */
function getStartupCql({ variables }: Container): readonly MappedText[] {
  const value = variables.get('CASSANDRA_STARTUP_CQL')?.value ?? emptyMappedText
  return value.text === '' ? [] : [value]
}

function getReplicaCount(service: ComposeService): number {
  const text = (getServiceScalar(service, 'deploy', 'replicas') ?? getServiceScalar(service, 'scale'))?.text
  return text !== undefined && /^\d{1,6}$/.test(text) ? Math.min(Number(text), maxReplicas) : 1
}

function createContainer(
  sources: ComposeWorkspaceFiles,
  { service, files, isSeed = false }: ServiceInProject,
): Container | undefined {
  const built = buildServiceImage(sources, service)
  const imageName = getServiceScalar(service, 'image')
  const image =
    built?.image ?? (imageName && { value: imageName.text, span: findMappedSpan(imageName) ?? service.span })
  if (!image) return undefined
  const { variables, hasMissingEnvFile } = readServiceVariables(sources, service, built?.variables ?? new Map())
  const [entryPoint, command] = [
    readComposeServiceCommand(service, 'entrypoint'),
    readComposeServiceCommand(service, 'command'),
  ]
  const { address } = readServiceNetworks({ service, files, linkAliases: [] })
  return {
    path: '',
    uniqueName: '',
    declaration: service.span,
    image,
    variables,
    mayHaveMoreVariables: hasMissingEnvFile,
    ports: listContainerPorts(service),
    isSeed,
    ...omitUndefined({ entryPoint: entryPoint ?? built?.entryPoint }),
    // Overriding the entrypoint also clears the image's command.
    ...omitUndefined({ command: command ?? (entryPoint ? undefined : built?.command), address }),
    ...omitUndefined({ rewrittenSettings: built?.rewrittenSettings }),
    mounts: [...(built?.mounts ?? []), ...readServiceMounts(sources, service, files)],
  }
}

function omitUndefined<T extends object>(fields: T): { [K in keyof T]?: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as never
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

function buildServiceImage(sources: ComposeWorkspaceFiles, service: ComposeService): BuiltImage | undefined {
  const value = getComposeLayerValues(service, 'build').at(-1)
  if (!value) return undefined
  const { node, composeFile } = value
  const longSyntax = node.kind === 'mapping' ? node : undefined
  const readField = (key: string) =>
    readComposeScalar(longSyntax && findYamlEntry(longSyntax, key)?.value, composeFile.environment)?.text
  const context = joinPath(
    composeFile.folder,
    (longSyntax ? readField('context') : readComposeScalar(node, composeFile.environment)?.text) ?? '.',
  )
  const inline = longSyntax && findYamlEntry(longSyntax, 'dockerfile_inline')?.value
  const path = joinPath(context, readField('dockerfile') ?? 'Dockerfile')
  const dockerfile = inline ? undefined : sources.byPath.get(path)
  if (!dockerfile) return undefined
  const argsNode = longSyntax && findYamlEntry(longSyntax, 'args')?.value
  const args = argsNode ? parseComposeVariableEntries(argsNode, composeFile.environment) : []
  const buildArgs = args.flatMap(({ name, value: argument }) => (argument ? [[name.text, argument] as const] : []))
  const target = readField('target')?.toLowerCase()
  return simulateImageBuild(sources, {
    dockerfile,
    context,
    buildArgs: new Map(buildArgs),
    ...(target ? { target } : {}),
  })
}
