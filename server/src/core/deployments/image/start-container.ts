/**
 * Simulates the start of a container to get the files that Cassandra starts with: the image's files, the mounts that
 * cover them, and the entrypoint's edits to both.
 */
import { defaultRackdcText } from '../../catalog/default-config-files.ts'
import {
  concatMappedText,
  createBuiltInDefaultText,
  type MappedText,
  mapWholeFile,
  toRenderedFile,
} from '../../source/mapped-text.ts'
import { listOriginFiles } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { trimEndChars } from '../../strings/trim.ts'
import { findSettingsWrittenByScript } from '../../syntax/image-script.ts'
import type { DeploymentFault, SettingInsertionTarget } from '../deployment.ts'
import { buildBitnamiYaml, writeBitnamiRackdc, writeBitnamiYaml } from './bitnami-entry-point.ts'
import {
  type ContainerFile,
  createUnknownFileText,
  findContainerFile,
  getImageCassandraYaml,
  getTextBeforeEntrypoint,
} from './configuration-files.ts'
import type { CassandraContainer, Container, ContainerStartResult } from './container.ts'
import { findIgnoredImageVariables } from './ignored-variables.ts'
import { type CassandraImage, identifyCassandraImage, isScyllaImage } from './image-name.ts'
import { getSettingsWithImageVariables } from './image-variables.ts'
import type { EntrypointEditedFile } from './line-substitution.ts'
import { runOfficialEntryPoint, writeExplicitImageVariables } from './official-entry-point.ts'
import {
  maskLoopbackAddresses,
  renderJvmEnvAssignments,
  translateGoogleSampleImage,
  translateUnknownImageVariables,
} from './other-entry-points.ts'
import { markSettingsUnknown } from './rewritten-settings.ts'
import { runsNonCassandraApplication } from './server-evidence.ts'
import { analyzeStartCommand, type ContainerStartCommand } from './start-command.ts'

type FileLookup = ContainerFile | 'image' | undefined

/** The inputs for rendering a container's configuration files. */
interface Startup {
  readonly container: Container
  readonly image: CassandraImage
  readonly command: Exclude<ContainerStartCommand, { kind: 'helper' }>
  readonly yaml: FileLookup
  readonly rackdc: FileLookup
}

export function simulateContainerStart(container: Container): ContainerStartResult {
  const image = identifyCassandraImage(container.image)
  if (!image) return isScyllaImage(container.image.value) ? { kind: 'no-node', reason: 'runs ScyllaDB' } : undefined
  const isBitnami = image.entryPoint === 'bitnami'
  const entryPointPattern = isBitnami ? /^(?:entrypoint|run|setup)\.sh$/ : /^docker-entrypoint(?:\.sh)?$/
  const command = analyzeStartCommand(container, image.version?.value, entryPointPattern)
  if (command.kind === 'helper') return { kind: 'no-node', reason: `runs only ${command.program}` }
  if (image.entryPoint === 'other' && command.kind !== 'bypassed' && runsNonCassandraApplication(container))
    return { kind: 'no-node', reason: 'runs an application, although its image has "cassandra" in its name' }
  if (command.kind === 'unknown' && !looksLikeServer(container))
    return { kind: 'no-node', reason: 'starts a program that is not in the workspace' }
  const folders = listConfigFolders(container, isBitnami)
  const findFile = (name: string) => findContainerFile(container, folders, name)
  return renderNodeFiles(
    { container, image, command, yaml: findFile('cassandra.yaml'), rackdc: findFile('cassandra-rackdc.properties') },
    findFile,
  )
}

/** Checks whether a container mounts a server's data or configuration, or sets cluster variables. */
function looksLikeServer({ mounts, variables }: Container): boolean {
  const serverFolderPattern = /^\/(?:etc|var\/lib|opt|bitnami|opt\/bitnami)\/cassandra(?:\/|$)/
  return (
    mounts.some(({ target, isLayer }) => !isLayer && serverFolderPattern.test(target)) ||
    [...variables.keys()].some(name => officialVariablePattern.test(name))
  )
}

function listConfigFolders({ variables }: Container, isBitnami: boolean): readonly string[] {
  const customFolder = variables.get('CASSANDRA_CONF')?.value.text
  if (isBitnami) return ['/bitnami/cassandra/conf', '/opt/bitnami/cassandra/conf']
  return customFolder ? [trimEndChars(customFolder, '/')] : ['/etc/cassandra', '/opt/cassandra/conf']
}

function renderNodeFiles(startup: Startup, findFile: (name: string) => FileLookup): CassandraContainer {
  const { container, image, command } = startup
  const { path, declaration } = container
  const faults: DeploymentFault[] = []
  const yaml: EntrypointEditedFile = { text: getInitialYaml(startup), faults }
  const rackdc: EntrypointEditedFile = { text: getInitialRackdc(startup), faults }
  if (command.kind !== 'bypassed') runEntryPoint(startup, yaml, rackdc)
  faults.push(...findStartupFaults(startup))
  const scripts = command.kind === 'unknown' ? [] : command.scripts
  const script = renderEnvironmentScript(container, findFile('cassandra-env.sh'))
  const optionFileNames = [
    'jvm.options',
    'jvm-server.options',
    'jvm8-server.options',
    'jvm11-server.options',
    'jvm17-server.options',
  ]
  const topology = getMountedFile(findFile('cassandra-topology.properties'))
  const options = optionFileNames.flatMap(name => getMountedFile(findFile(name)) ?? [])
  const mountedFiles = [startup.yaml, startup.rackdc, findFile('cassandra-env.sh')].flatMap(
    lookup => getMountedFile(lookup) ?? [],
  )
  return {
    kind: 'node',
    ...(image.version ? { version: image.version } : {}),
    isAssumed: hasUnknownEntryPoint(startup),
    settingsLocation: getSettingsLocation(startup),
    cassandraYaml: toRenderedFile(yaml.text, `${path}/cassandra.yaml`, declaration),
    rackdc: toRenderedFile(rackdc.text, `${path}/cassandra-rackdc.properties`, declaration),
    ...(topology ? { topology } : {}),
    ...(script ? { environmentScript: toRenderedFile(script, `${path}/cassandra-env.sh`, declaration) } : {}),
    jvmOptions: options,
    faults,
    usedPaths: [...mountedFiles, ...scripts, ...options, ...(topology ? [topology] : [])].map(file => file.path),
  }
}

function getSettingsLocation({ image, yaml }: Startup): SettingInsertionTarget {
  const file = getMountedFile(yaml)
  if (file) return { kind: 'file', path: listOriginFiles(file)[0]!.path }
  const variables = getSettingsWithImageVariables(image.entryPoint)
  return image.entryPoint === 'bitnami'
    ? { kind: 'variable', prefix: 'CASSANDRA_CFG_YAML_', variables }
    : { kind: 'mount', variables }
}

function getMountedFile(lookup: FileLookup): SourceFile | undefined {
  return typeof lookup === 'object' ? lookup.file : undefined
}

/** Returns cassandra.yaml as the entrypoint finds it. Settings written by scripts that run earlier are unknown. */
function getInitialYaml(startup: Startup): MappedText {
  const { container, image, command, yaml } = startup
  const imageYaml = hasUnknownEntryPoint(startup)
    ? createUnknownFileText('cassandra.yaml', container.image.span)
    : getImageCassandraYaml(container, image.version?.value)
  const initial = getTextBeforeEntrypoint(
    yaml,
    image.entryPoint === 'bitnami' ? buildBitnamiYaml(imageYaml, container) : imageYaml,
  )
  const scripts = command.kind === 'unknown' ? [] : command.scripts
  const scriptSettings = scripts.flatMap(script => [...findSettingsWrittenByScript(script.text)])
  const names = new Set([...scriptSettings, ...(container.rewrittenSettings?.keys() ?? [])])
  const marked = markSettingsUnknown(initial, names, container.declaration)
  return hasUnknownEntryPoint(startup) ? maskLoopbackAddresses(marked, container) : marked
}

function getInitialRackdc(startup: Startup): MappedText {
  const { span } = startup.container.image
  const name = 'cassandra-rackdc.properties'
  return getTextBeforeEntrypoint(
    startup.rackdc,
    hasUnknownEntryPoint(startup)
      ? createUnknownFileText(name, span)
      : createBuiltInDefaultText(defaultRackdcText, span),
  )
}

/** Checks whether only the image's name is known, or the container starts a program that is not in the workspace. */
const hasUnknownEntryPoint = ({ image, command }: Startup): boolean =>
  image.entryPoint === 'other' || command.kind === 'unknown'

function runEntryPoint(startup: Startup, yaml: EntrypointEditedFile, rackdc: EntrypointEditedFile): void {
  const { container, image } = startup
  const isMounted = (lookup: FileLookup) => typeof lookup === 'object' && lookup.mount.target.startsWith('/bitnami/')
  if (hasUnknownEntryPoint(startup))
    writeExplicitImageVariables(translateUnknownImageVariables(container), yaml, rackdc)
  else if (image.entryPoint === 'google-samples')
    runOfficialEntryPoint(translateGoogleSampleImage(container), yaml, rackdc)
  else if (image.entryPoint === 'official') runOfficialEntryPoint(container, yaml, rackdc)
  else {
    if (!isMounted(startup.yaml)) writeBitnamiYaml(container, yaml)
    if (!isMounted(startup.rackdc)) writeBitnamiRackdc(container, rackdc)
  }
}

function renderEnvironmentScript(container: Container, lookup: FileLookup): MappedText | undefined {
  const variables = renderJvmEnvAssignments(container)
  const mounted = getMountedFile(lookup)
  if (variables.length === 0 && !mounted) return undefined
  return concatMappedText([...variables, ...(mounted ? [mapWholeFile(mounted)] : [])])
}

const officialVariablePattern = /^CASSANDRA_(?:CLUSTER_NAME|ENDPOINT_SNITCH|NUM_TOKENS|SEEDS|DC|RACK|\w+_ADDRESS)$/

function findStartupFaults({ container, image, command, yaml, rackdc }: Startup): readonly DeploymentFault[] {
  const faults = [...findIgnoredImageVariables(container, image.entryPoint)]
  if (image.entryPoint !== 'official' || command.kind === 'unknown') return faults
  const setVariables = [...container.variables.keys()].filter(name => officialVariablePattern.test(name))
  if (command.kind === 'bypassed') {
    const { span } = command
    return setVariables.length === 0
      ? []
      : [{ kind: 'entry-point-bypassed', span, missingPath: undefined, variables: setVariables }]
  }
  const { missingScript } = command
  if (missingScript)
    faults.push({
      kind: 'entry-point-bypassed',
      span: missingScript.span,
      missingPath: missingScript.path,
      variables: setVariables,
    })
  const setsLocation = ['CASSANDRA_DC', 'CASSANDRA_RACK'].some(name => container.variables.get(name)?.value.text)
  for (const [lookup, isWritten] of [
    [yaml, true],
    [rackdc, setsLocation],
  ] as const)
    if (isWritten && typeof lookup === 'object' && lookup.mount.isReadOnly) {
      const { span, target, isReadOnly } = lookup.mount
      faults.push({ kind: 'read-only-mount', span, target, isAlwaysReadOnly: isReadOnly === 'always' })
    }
  return faults
}
