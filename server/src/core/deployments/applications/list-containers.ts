/** Lists the containers of all Compose projects and Kubernetes manifests, whatever they run. */

import type { MappedText } from '../../source/mapped-text.ts'
import { joinPath } from '../../source/source-file.ts'
import { toMappedScalar } from '../../syntax/yaml/mapped-scalar.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { getYamlSequenceItems, resolveComposePath } from '../compose/compose-files.ts'
import { selectActiveServices } from '../compose/compose-profiles.ts'
import { findComposeProjects, loadComposeProjectFiles } from '../compose/compose-projects.ts'
import { readComposeScalar } from '../compose/compose-scalar.ts'
import {
  type ComposeService,
  collectComposeServices,
  getComposeLayerValues,
  getServiceScalar,
} from '../compose/compose-service.ts'
import { resolveServiceImage } from '../compose/service-image.ts'
import { readServiceList, relateServices, type ServiceInProject } from '../compose/service-in-project.ts'
import { readServiceMounts } from '../compose/service-mounts.ts'
import { readServiceVariables } from '../compose/service-variables.ts'
import { listDeclarationCandidates } from '../declaration-candidates.ts'
import type { DeploymentSources } from '../deployment.ts'
import { type ConfigMaps, resolveConfigMaps } from '../kubernetes/config-maps.ts'
import { buildKustomizations } from '../kubernetes/kustomize/kustomizations.ts'
import { findKubernetesObjectsByKind, type KubernetesObject, listManifests } from '../kubernetes/objects.ts'
import { readPodMounts } from '../kubernetes/pod-mounts.ts'
import { expandReferences, readPodVariables } from '../kubernetes/pod-variables.ts'
import {
  findManifestField,
  readKubernetesListField,
  readManifestBoolean,
  readManifestString,
} from '../kubernetes/resource-fields.ts'
import { findPodTemplate, kubernetesWorkloadKinds } from '../kubernetes/workloads.ts'
import { type ApplicationContainer, getImageBaseName, readLaunchValues, readMounts } from './application-container.ts'

export function listApplicationContainers(sources: DeploymentSources): readonly ApplicationContainer[] {
  return [...listComposeContainers(sources), ...listKubernetesContainers(sources)]
}

/** A Compose service that is built from the workspace. */
export interface BuiltService {
  /** The first file of its Compose project. */
  readonly scope: string
  readonly context: string
  /** The words of its `entrypoint` and `command`, or else those of its Dockerfile. */
  readonly command: readonly string[]
}

export function listBuiltServices(sources: DeploymentSources): readonly BuiltService[] {
  return findComposeProjects(sources).flatMap(project => {
    const files = loadComposeProjectFiles(sources, project)
    return relateServices(collectComposeServices(sources, files), files, new Set()).flatMap(related => {
      const build = readBuild(related.service)
      if (!build) return []
      const argv = readStartCommand(related.service, resolveServiceImage(sources, related))
      return { scope: project.paths[0]!, context: build.context, command: argv.flatMap(({ text }) => text.split(' ')) }
    })
  })
}

function listComposeContainers(sources: DeploymentSources): readonly ApplicationContainer[] {
  return findComposeProjects(sources).flatMap(project => {
    const files = loadComposeProjectFiles(sources, project)
    if (files.length === 0) return []
    const services = selectActiveServices(collectComposeServices(sources, files), files.at(-1)!, new Set())
    const modes = new Set(services.map(service => getServiceScalar(service, 'network_mode')?.text))
    return relateServices(services, files, new Set()).map(service => ({
      ...readService(sources, service, project.paths[0]!),
      network: readNetwork(service.service, modes),
    }))
  })
}

/** `modes` are the network modes of all services, because another one may join this one. */
function readNetwork(service: ComposeService, modes: ReadonlySet<string | undefined>): ApplicationContainer['network'] {
  const mode = getServiceScalar(service, 'network_mode')?.text ?? 'bridge'
  if (mode !== 'bridge') return mode === 'host' ? 'host' : 'shared'
  const isRedirected = readServiceList(service, 'extra_hosts').some(entry => entry.startsWith('localhost'))
  return isRedirected || modes.has(`service:${service.name}`) ? 'shared' : 'own'
}

function readService(
  sources: DeploymentSources,
  projectService: ServiceInProject,
  scope: string,
): Omit<ApplicationContainer, 'network'> {
  const { service, builder = service } = projectService
  const image = resolveServiceImage(sources, projectService)
  const { variables, unreadFiles } = readServiceVariables(sources, service, image.variables)
  return {
    platform: 'compose',
    name: service.name,
    span: service.span,
    scope,
    namespace: undefined,
    aliases: [service.name, getImageBaseName(getServiceScalar(service, 'image')?.text ?? '')],
    image: getServiceScalar(service, 'image')?.text ?? '',
    build: readBuild(builder),
    ...readLaunchValues(variables, readStartCommand(service, image)),
    unreadSource: (unreadFiles[0] ?? service.missingBase)?.span,
    ...readMounts(readServiceMounts(sources, projectService)),
  }
}

function readStartCommand(
  service: ComposeService,
  image: ReturnType<typeof resolveServiceImage>,
): readonly MappedText[] {
  const entryPoint = readServiceArgv(service, 'entrypoint')
  const command = readServiceArgv(service, 'command') ?? (entryPoint ? [] : image.command)
  return [...(entryPoint ?? image.entryPoint ?? []), ...(command ?? [])]
}

function readServiceArgv(service: ComposeService, key: string): readonly MappedText[] | undefined {
  const last = getComposeLayerValues(service, key).at(-1)
  if (!last) return undefined
  const items = last.node.kind === 'sequence' ? getYamlSequenceItems(last.node) : [last.node]
  return items.flatMap(item => readComposeScalar(item, last.composeFile.environment) ?? [])
}

function readBuild(service: ComposeService): ApplicationContainer['build'] {
  const builds = getComposeLayerValues(service, 'build')
  if (!builds[0]) return undefined
  const contexts = builds.flatMap(({ node, composeFile }) => {
    const value = node.kind === 'mapping' ? findYamlEntry(node, 'context')?.value : node
    const path = readComposeScalar(value, composeFile.environment)
    return path ? [resolveComposePath(composeFile, path.text)] : []
  })
  const context = contexts.at(-1) ?? builds[0].composeFile.folder
  const dockerfile = getServiceScalar(service, 'build', 'dockerfile')?.text ?? 'Dockerfile'
  return { context, dockerfile: joinPath(context, dockerfile) }
}

function listKubernetesContainers(sources: DeploymentSources): readonly ApplicationContainer[] {
  // The overlay of an application need not mention Cassandra.
  const { objects: built, usedPaths } = buildKustomizations(sources, () => true)
  const manifests = listDeclarationCandidates(sources.byPath)
    .filter(({ path }) => !usedPaths.has(path))
    .flatMap(listManifests)
  const maps = manifests.filter(({ kind }) => /^(?:ConfigMap|Secret|List)$/.test(kind))
  return [
    ...findKubernetesObjectsByKind(manifests, kubernetesWorkloadKinds),
    ...built.filter(({ kind }) => kubernetesWorkloadKinds.has(kind)),
  ].flatMap(object => readWorkload(object, resolveConfigMaps(object, maps, built)))
}

function readWorkload(object: KubernetesObject, configMaps: ConfigMaps): readonly ApplicationContainer[] {
  const template = findPodTemplate(object) ?? object.root
  const spec = findManifestField(template, 'spec') ?? template
  const { value: name, span } = object.name
  const containers = readKubernetesListField(spec, 'containers')

  // Only a container that is alone has `localhost` to itself. An init container with a restart policy keeps running.
  // `hostNetwork: true` gives `shared`. Clients treat `host` differently only in Compose, for published ports.
  const hasSidecar = readKubernetesListField(spec, 'initContainers').some(init =>
    findManifestField(init, 'restartPolicy'),
  )
  const usesHostNetwork = findManifestField(spec, 'hostNetwork') && readManifestBoolean(spec, 'hostNetwork') !== false
  const isAlone = containers.length === 1 && !hasSidecar && !usesHostNetwork

  return containers.map((container, index) => {
    const { variables, unreadSources } = readPodVariables(container, { name, object, template }, configMaps)
    const argv = ['command', 'args']
      .flatMap(key => readKubernetesListField(container, key))
      .flatMap(item => (item.kind === 'scalar' ? [expandReferences(toMappedScalar(item), variables)] : []))
    const [containerName = '', image = ''] = ['name', 'image'].map(key => readManifestString(container, key)?.value)

    return {
      platform: 'kubernetes',
      name,
      span,
      scope: object.file.path,
      namespace: object.namespace,
      // Later containers are sidecars, unless their own names say otherwise.
      aliases: [...(index === 0 ? [name] : []), containerName, getImageBaseName(image)],
      image,
      build: undefined,
      network: isAlone ? 'own' : 'shared',
      ...readLaunchValues(variables, argv),
      unreadSource: (unreadSources[0] ?? object.skipped?.[0])?.span,
      ...readMounts(readPodMounts(container, spec, configMaps)),
    }
  })
}
