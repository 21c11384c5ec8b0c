/**
 * Simulates the start of a container to get the files that Cassandra starts with: the image's files, the mounts that
 * cover them, and the entrypoint's edits to both.
 */

import { defaultRackdcText } from '../../catalog/default-config-files.ts'
import { onBasis, undecided } from '../../source/basis.ts'
import {
  concatMappedText,
  createBuiltInDefaultText,
  type MappedText,
  mapWholeFile,
  toRenderedFile,
} from '../../source/mapped-text.ts'
import { listOriginFiles } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { DeploymentFault, SettingInsertionTarget } from '../deployment.ts'
import { skipNodes, skipOtherDatabase } from '../skipped-input.ts'
import { buildBitnamiYaml, writeBitnamiRackdc, writeBitnamiYaml } from './bitnami-entry-point.ts'
import {
  createUnknownFileText,
  getImageCassandraYaml,
  getMountedFile,
  getTextBeforeEntrypoint,
  hasStandardFiles,
} from './configuration-files.ts'
import type { CassandraContainer, Container, ContainerStartResult } from './container.ts'
import { findIgnoredImageVariables } from './ignored-variables.ts'
import { identifyContainerImage, identifyOtherDatabase } from './image-name.ts'
import { getSettingsWithImageVariables } from './image-variables.ts'
import { readInitFolder } from './init-folder.ts'
import type { EntrypointEditedFile } from './line-substitution.ts'
import { runOfficialEntryPoint, writeExplicitImageVariables } from './official-entry-point.ts'
import {
  maskLoopbackAddresses,
  renderJvmEnvAssignments,
  translateGoogleSampleImage,
  translateUnknownImageVariables,
} from './other-entry-points.ts'
import { findReplacedServer } from './replaced-server.ts'
import { listEditedSettings, markSettingsUnknown } from './rewritten-settings.ts'
import { mayRunCassandraInUnknownImage, runsNonCassandraApplication } from './server-evidence.ts'
import { listSkippedStartupInput, listUnreadScripts } from './skipped-startup.ts'
import { analyzeStartCommand, type ContainerStartCommand } from './start-command.ts'
import { readStartupFacts } from './startup-facts.ts'
import { hasUnknownEntryPoint, resolveStartup, type Startup, type StartupFile } from './startup-inputs.ts'
import { findUnwrittenVariables } from './unwritten-variables.ts'

const officialEntryPointPattern = /^docker-entrypoint(?:\.sh)?$/

export function simulateContainerStart(container: Container): ContainerStartResult {
  const image = identifyContainerImage(container)
  if (!image) return classifyOtherImage(container)
  const entryPointPattern =
    image.entryPoint === 'bitnami' ? /^(?:entrypoint|run|setup)\.sh$/ : officialEntryPointPattern
  const command = analyzeStartCommand(container, image.version?.value, entryPointPattern)
  const skipped = listUnreadScripts(command)
  const createHelper = (reason: string) =>
    ({ kind: 'no-node', reason, skipped, replacedServer: findReplacedServer(container, command) }) as const
  if (command.kind === 'helper') return { ...createHelper(`runs only ${command.program}`), tool: command.program }
  if (image.entryPoint === 'other' && command.kind !== 'bypassed' && runsNonCassandraApplication(container))
    return { kind: 'no-node', reason: 'runs an application, although its image has "cassandra" in its name' }
  if (command.kind === 'unknown' && !looksLikeServer(container))
    return createHelper('starts a program that is not in the workspace')
  return renderNodeFiles(resolveStartup(container, image, command))
}

function classifyOtherImage(container: Container): ContainerStartResult {
  const { value, span } = container.image
  const product = identifyOtherDatabase(value)
  if (!product && !mayRunCassandraInUnknownImage(container)) return undefined
  const command = analyzeStartCommand(container, undefined, officialEntryPointPattern)
  const isServer = command.kind !== 'helper'
  if (product)
    return {
      kind: 'no-node',
      reason: `runs ${product}`,
      isOtherDatabase: isServer,
      skipped: isServer ? [skipOtherDatabase(span, product)] : [],
    }
  if (!isServer) return undefined
  const problem = 'The container is set up like a Cassandra node, but Foretell cannot identify its image'
  return {
    kind: 'no-node',
    reason: 'runs an unknown image',
    skipped: [...(container.skipped ?? []), skipNodes(span, problem)],
  }
}

/** Checks whether a container is a seed, mounts a server's data or configuration, or sets cluster variables. */
function looksLikeServer({ mounts, variables, isSeed = false }: Container): boolean {
  const serverFolderPattern = /^\/(?:etc|var\/lib|opt|bitnami|opt\/bitnami)\/cassandra(?:\/|$)/
  return (
    isSeed ||
    mounts.some(({ target, isLayer }) => !isLayer && serverFolderPattern.test(target)) ||
    [...variables.keys()].some(name => officialVariablePattern.test(name))
  )
}

function renderNodeFiles(startup: Startup): CassandraContainer {
  const { container, image, command, environmentScript } = startup
  const { path, declaration } = container

  const faults: DeploymentFault[] = []
  const { text: initialYaml, isFromImage } = getInitialYaml(startup)
  const initialRackdc = getInitialRackdc(startup)
  // If a system property points Cassandra to another file (`isRedirected`), it never reads what the entrypoint writes.
  const yaml: EntrypointEditedFile = { text: initialYaml, faults: startup.yaml.isRedirected ? [] : faults }
  const rackdc: EntrypointEditedFile = { text: initialRackdc, faults }
  if (command.kind !== 'bypassed') runEntryPoint(startup, yaml, rackdc)
  faults.push(...findStartupFaults(startup), ...findUnwrittenVariables(startup, joinShellCode(command)))
  const yamlText = startup.yaml.isRedirected ? initialYaml : yaml.text
  const rackdcText = startup.rackdc.isRedirected ? initialRackdc : rackdc.text

  const script = renderEnvironmentScript(startup)
  const topology = getUneditedFile(startup.topology)
  const files = [startup.yaml, startup.rackdc, environmentScript, startup.topology, ...startup.jvmOptions]

  return {
    kind: 'node',
    ...(image.version ? { version: image.version } : {}),
    ...(hasUnknownEntryPoint(startup) && onBasis(undecided('entry-point'))),
    settingsLocation: getSettingsLocation(startup),
    cassandraYaml: {
      ...toRenderedFile(yamlText, `${path}/cassandra.yaml`, declaration),
      ...(startsWithMountedYaml(startup) && { isWhole: true }),
    },
    ...(isFromImage && hasStandardFiles(image) && !image.version ? { omitsImageDefaults: true } : {}),
    ...(isFromImage && image.entryPoint === 'official' && startup.yaml.edits.length === 0 && { hasOfficialYaml: true }),
    rackdc: toRenderedFile(rackdcText, `${path}/cassandra-rackdc.properties`, declaration),
    ...(topology ? { topology } : {}),
    ...(script ? { environmentScript: toRenderedFile(script, `${path}/cassandra-env.sh`, declaration) } : {}),
    jvmOptions: startup.jvmOptions.flatMap(file => getUneditedFile(file) ?? []),
    faults,
    startup: readStartupFacts(startup, joinShellCode(command)),
    initFolder: readInitFolder(startup),
    usedPaths: [...files.flatMap(({ lookup }) => getMountedFile(lookup) ?? []), ...command.scripts].map(
      file => file.path,
    ),
    skipped: listSkippedStartupInput(startup, yamlText.text),
  }
}

function getSettingsLocation({ image, yaml }: Startup): SettingInsertionTarget {
  const file = getMountedFile(yaml.lookup)
  if (file) return { kind: 'file', path: listOriginFiles(file)[0]!.path }
  const variables = getSettingsWithImageVariables(image.entryPoint)
  return image.entryPoint === 'bitnami'
    ? { kind: 'variable', prefix: 'CASSANDRA_CFG_YAML_', variables }
    : { kind: 'mount', variables }
}

function getUneditedFile({ lookup, edits }: StartupFile): SourceFile | undefined {
  return edits.length === 0 ? getMountedFile(lookup) : undefined
}

/** Checks whether something that was not read may replace any file. */
const hasUnknownFiles = ({ container, command }: Startup): boolean =>
  container.hasUnknownFiles === true || (command.kind !== 'unknown' && command.unreadScripts.length > 0)

const startsWithMountedYaml = (startup: Startup): boolean =>
  getUneditedFile(startup.yaml) !== undefined && !hasUnknownEntryPoint(startup) && !hasUnknownFiles(startup)

/** Returns cassandra.yaml as the entrypoint finds it. Settings written by scripts that run earlier are unknown. */
function getInitialYaml(startup: Startup): { readonly text: MappedText; readonly isFromImage: boolean } {
  const { container, image, yaml } = startup
  const isBitnami = image.entryPoint === 'bitnami'
  const complete = (text: MappedText) => (isBitnami ? buildBitnamiYaml(text, container) : text)
  const createUnknown = () => complete(createUnknownFileText(yaml.name, container.image.span))
  // The Bitnami image has a variable for every setting.
  const hasUnknownDefaults = hasUnknownEntryPoint(startup) || (isBitnami && container.mayHaveMoreVariables)
  const imageYaml = hasUnknownDefaults ? createUnknown() : complete(getImageCassandraYaml(image, container.image.span))
  const initial = getTextBeforeEntrypoint(yaml.lookup, imageYaml, yaml.name)
  const names = hasUnknownFiles(startup) ? undefined : listEditedSettings(yaml.edits, initial.text)
  const marked = names ? markSettingsUnknown(initial, names, container.declaration) : createUnknown()
  return {
    text: hasUnknownEntryPoint(startup) ? maskLoopbackAddresses(marked, container) : marked,
    isFromImage: yaml.lookup === 'image' && !hasUnknownDefaults && names !== undefined,
  }
}

function getInitialRackdc(startup: Startup): MappedText {
  const { span } = startup.container.image
  const { name, lookup, edits } = startup.rackdc
  const unknown = createUnknownFileText(name, span)
  const onlySetsPreferLocal = edits.every(({ expressions }) =>
    expressions?.every(text => text.includes('prefer_local') && !/dc|rack/.test(text)),
  )
  if (hasUnknownFiles(startup) || !onlySetsPreferLocal) return unknown
  const imageText = hasUnknownEntryPoint(startup) ? unknown : createBuiltInDefaultText(defaultRackdcText, span)
  const initial = getTextBeforeEntrypoint(lookup, imageText, name)
  if (edits.length === 0) return initial
  return concatMappedText([initial, createBuiltInDefaultText('\nprefer_local=${as a script writes it}\n', span)])
}

function runEntryPoint(startup: Startup, yaml: EntrypointEditedFile, rackdc: EntrypointEditedFile): void {
  const { container, image } = startup
  const isMounted = ({ lookup }: StartupFile) => typeof lookup === 'object' && !lookup.path.startsWith('/opt/bitnami/')
  if (hasUnknownEntryPoint(startup))
    writeExplicitImageVariables(translateUnknownImageVariables(container), yaml, rackdc)
  else if (image.entryPoint === 'google-samples')
    runOfficialEntryPoint(translateGoogleSampleImage(container), yaml, rackdc)
  else if (image.entryPoint === 'official') runOfficialEntryPoint(container, yaml, rackdc)
  else {
    if (!isMounted(startup.yaml)) writeBitnamiYaml(container, yaml)
    writeBitnamiRackdc(container, rackdc, isMounted(startup.rackdc))
  }
}

function renderEnvironmentScript({ container, command, environmentScript }: Startup): MappedText | undefined {
  const variables = renderJvmEnvAssignments(container, command.kind === 'unknown' ? [] : command.args)
  const mounted = getUneditedFile(environmentScript)
  if (variables.length === 0 && !mounted) return undefined
  return concatMappedText([...variables, ...(mounted ? [mapWholeFile(mounted)] : [])])
}

const officialVariablePattern = /^CASSANDRA_(?:CLUSTER_NAME|ENDPOINT_SNITCH|NUM_TOKENS|SEEDS|DC|RACK|\w+_ADDRESS)$/

const joinShellCode = ({ shellCode }: ContainerStartCommand): string => shellCode.map(({ text }) => text).join('\n')

function findStartupFaults(startup: Startup): readonly DeploymentFault[] {
  const { container, image, command, yaml, rackdc } = startup
  const faults = [...findIgnoredImageVariables(container, image.entryPoint, joinShellCode(command))]
  if (image.entryPoint !== 'official' || command.kind === 'unknown') return faults

  const setVariables = [...container.variables.keys()].filter(name => officialVariablePattern.test(name))
  if (command.kind === 'bypassed') {
    const { span } = command
    // A script that writes the files itself may apply the variables.
    const mayApplyVariables = yaml.edits.length + rackdc.edits.length + command.unreadScripts.length > 0
    const isApplied = (name: string) => command.unreadScripts.length > 0 || joinShellCode(command).includes(name)
    const variables = mayApplyVariables ? setVariables.filter(name => !isApplied(name)) : setVariables
    return variables.length === 0 ? [] : [{ kind: 'entry-point-bypassed', span, missingPath: undefined, variables }]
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
  const written = setsLocation ? [yaml, rackdc] : [yaml]
  const unwritable = written.flatMap(file => findUnwritableFile(startup, file) ?? [])
  // The entrypoint stops at the first file that is missing.
  return [...faults, ...(unwritable[0]?.kind === 'hidden-file' ? unwritable.slice(0, 1) : unwritable)]
}

function findUnwritableFile(startup: Startup, file: StartupFile): DeploymentFault | undefined {
  const { name, lookup, hiddenBy, edits, isRedirected } = file
  if (isRedirected) return undefined
  if (typeof lookup === 'object' && lookup.mount.isReadOnly) {
    const { span, target, isReadOnly } = lookup.mount
    return { kind: 'read-only-mount', span, target, isAlwaysReadOnly: isReadOnly === 'always' }
  }

  if (!hiddenBy || hiddenBy.isAssumed || hiddenBy.isWrittenByInit) return undefined
  const mayBeCreated = edits.length > 0 || hasUnknownFiles(startup)
  return mayBeCreated ? undefined : { kind: 'hidden-file', span: hiddenBy.span, target: hiddenBy.target, name }
}
