/**
 * What Cassandra starts with in a container: the image's files, what lies over them, and what the entry point writes
 * into both.
 */
import { shippedRackdc } from '../../catalog/shipped-files.ts'
import { joined, type PlacedText, renderedFrom, shipped, wholeFile } from '../../source/placed-text.ts'
import { filesBehind } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { withoutEnding } from '../../strings/text-ends.ts'
import { settingsWrittenBy } from '../../syntax/image-script.ts'
import type { DeploymentFault, SettingsHome } from '../deployment.ts'
import { bitnamiYaml, runBitnamiRackdc, runBitnamiYaml } from './bitnami-entry-point.ts'
import type { FileInWork } from './changed-lines.ts'
import { type FileInContainer, fileInContainer, textBefore, unknownFile, yamlOfImage } from './configuration-files.ts'
import type { Container, StartedCassandra, StartedContainer } from './container.ts'
import { type CassandraImage, cassandraImage, isScylla } from './image-name.ts'
import { settingsWithVariables } from './image-variables.ts'
import { runOfficialEntryPoint, writeWhatIsSet } from './official-entry-point.ts'
import { asGoogleSample, asMeant, jvmVariables, withoutLocalAddresses } from './other-entry-points.ts'
import { withUnknownSettings } from './rewritten-settings.ts'
import { runsApplication } from './server-evidence.ts'
import { type StartCommand, startCommandOf } from './start-command.ts'
import { variablesWithoutEffect } from './variables-without-effect.ts'

type Found = FileInContainer | 'image' | undefined

/** A container on its way to the files that Cassandra starts with. */
interface Start {
  readonly container: Container
  readonly image: CassandraImage
  readonly command: Exclude<StartCommand, { kind: 'helper' }>
  readonly yaml: Found
  readonly rackdc: Found
}

export function startContainer(container: Container): StartedContainer {
  const image = cassandraImage(container.image)
  if (!image) return isScylla(container.image.value) ? { kind: 'no-node', why: 'runs ScyllaDB' } : undefined
  const isBitnami = image.entryPoint === 'bitnami'
  const scripts = isBitnami ? /^(?:entrypoint|run|setup)\.sh$/ : /^docker-entrypoint(?:\.sh)?$/
  const command = startCommandOf(container, image.release?.value, scripts)
  if (command.kind === 'helper') return { kind: 'no-node', why: `runs only ${command.program}` }
  if (image.entryPoint === 'other' && command.kind !== 'bypassed' && runsApplication(container))
    return { kind: 'no-node', why: 'runs an application, although its image has "cassandra" in its name' }
  if (command.kind === 'unknown' && !looksLikeServer(container))
    return { kind: 'no-node', why: 'starts a program that is not here' }
  const folders = foldersOf(container, isBitnami)
  const file = (name: string) => fileInContainer(container, folders, name)
  return started(
    { container, image, command, yaml: file('cassandra.yaml'), rackdc: file('cassandra-rackdc.properties') },
    file,
  )
}

/** It has data or configuration of a server, or is told of its cluster. */
function looksLikeServer({ mounts, variables }: Container): boolean {
  const ofServer = /^\/(?:etc|var\/lib|opt|bitnami|opt\/bitnami)\/cassandra(?:\/|$)/
  return (
    mounts.some(({ target, isLayer }) => !isLayer && ofServer.test(target)) ||
    [...variables.keys()].some(name => readByOfficial.test(name))
  )
}

function foldersOf({ variables }: Container, isBitnami: boolean): readonly string[] {
  const own = variables.get('CASSANDRA_CONF')?.value.text
  if (isBitnami) return ['/bitnami/cassandra/conf', '/opt/bitnami/cassandra/conf']
  return own ? [withoutEnding(own, '/')] : ['/etc/cassandra', '/opt/cassandra/conf']
}

function started(start: Start, file: (name: string) => Found): StartedCassandra {
  const { container, image, command } = start
  const { path, declaration } = container
  const faults: DeploymentFault[] = []
  const yaml: FileInWork = { text: yamlBefore(start), faults }
  const rackdc: FileInWork = { text: rackdcBefore(start), faults }
  if (command.kind !== 'bypassed') runEntryPoint(start, yaml, rackdc)
  faults.push(...faultsOfStart(start))
  const scripts = command.kind === 'unknown' ? [] : command.scripts
  const script = environmentScript(container, file('cassandra-env.sh'))
  const named = [
    'jvm.options',
    'jvm-server.options',
    'jvm8-server.options',
    'jvm11-server.options',
    'jvm17-server.options',
  ]
  const topology = fileOf(file('cassandra-topology.properties'))
  const options = named.flatMap(name => fileOf(file(name)) ?? [])
  const made = [start.yaml, start.rackdc, file('cassandra-env.sh')].flatMap(found => fileOf(found) ?? [])
  return {
    kind: 'node',
    ...(image.release ? { release: image.release } : {}),
    isAssumed: isUnknown(start),
    settingsHome: settingsHome(start),
    cassandraYaml: renderedFrom(yaml.text, `${path}/cassandra.yaml`, declaration),
    rackdc: renderedFrom(rackdc.text, `${path}/cassandra-rackdc.properties`, declaration),
    ...(topology ? { topology } : {}),
    ...(script ? { environmentScript: renderedFrom(script, `${path}/cassandra-env.sh`, declaration) } : {}),
    jvmOptions: options,
    faults,
    uses: [...made, ...scripts, ...options, ...(topology ? [topology] : [])].map(one => one.path),
  }
}

function settingsHome({ image, yaml }: Start): SettingsHome {
  const file = fileOf(yaml)
  if (file) return { kind: 'file', path: filesBehind(file)[0]!.path }
  const variables = settingsWithVariables(image.entryPoint)
  return image.entryPoint === 'bitnami'
    ? { kind: 'variable', prefix: 'CASSANDRA_CFG_YAML_', variables }
    : { kind: 'mount', variables }
}

function fileOf(found: Found): SourceFile | undefined {
  return typeof found === 'object' ? found.file : undefined
}

/** What scripts write that run before the entry point is unknown. */
function yamlBefore(start: Start): PlacedText {
  const { container, image, command, yaml } = start
  const ofImage = isUnknown(start)
    ? unknownFile('cassandra.yaml', container.image.span)
    : yamlOfImage(container, image.release?.value)
  const before = textBefore(yaml, image.entryPoint === 'bitnami' ? bitnamiYaml(ofImage, container) : ofImage)
  const scripts = command.kind === 'unknown' ? [] : command.scripts
  const written = scripts.flatMap(script => [...settingsWrittenBy(script.text)])
  const names = new Set([...written, ...(container.rewritten?.keys() ?? [])])
  const known = withUnknownSettings(before, names, container.declaration)
  return isUnknown(start) ? withoutLocalAddresses(known, container) : known
}

function rackdcBefore(start: Start): PlacedText {
  const { span } = start.container.image
  const name = 'cassandra-rackdc.properties'
  return textBefore(start.rackdc, isUnknown(start) ? unknownFile(name, span) : shipped(shippedRackdc, span))
}

/** An image of which only the name is known, or a start by a program that is not here. */
const isUnknown = ({ image, command }: Start): boolean => image.entryPoint === 'other' || command.kind === 'unknown'

function runEntryPoint(start: Start, yaml: FileInWork, rackdc: FileInWork): void {
  const { container, image } = start
  const isMounted = (found: Found) => typeof found === 'object' && found.mount.target.startsWith('/bitnami/')
  if (isUnknown(start)) writeWhatIsSet(asMeant(container), yaml, rackdc)
  else if (image.entryPoint === 'google-samples') runOfficialEntryPoint(asGoogleSample(container), yaml, rackdc)
  else if (image.entryPoint === 'official') runOfficialEntryPoint(container, yaml, rackdc)
  else {
    if (!isMounted(start.yaml)) runBitnamiYaml(container, yaml)
    if (!isMounted(start.rackdc)) runBitnamiRackdc(container, rackdc)
  }
}

function environmentScript(container: Container, found: Found): PlacedText | undefined {
  const variables = jvmVariables(container)
  const mounted = fileOf(found)
  if (variables.length === 0 && !mounted) return undefined
  return joined([...variables, ...(mounted ? [wholeFile(mounted)] : [])])
}

const readByOfficial = /^CASSANDRA_(?:CLUSTER_NAME|ENDPOINT_SNITCH|NUM_TOKENS|SEEDS|DC|RACK|\w+_ADDRESS)$/

function faultsOfStart({ container, image, command, yaml, rackdc }: Start): readonly DeploymentFault[] {
  const faults = [...variablesWithoutEffect(container, image.entryPoint)]
  if (image.entryPoint !== 'official' || command.kind === 'unknown') return faults
  const set = [...container.variables.keys()].filter(name => readByOfficial.test(name))
  if (command.kind === 'bypassed') {
    const { at } = command
    return set.length === 0 ? [] : [{ kind: 'entry-point-bypassed', at, missing: undefined, variables: set }]
  }
  const { missing } = command
  if (missing) faults.push({ kind: 'entry-point-bypassed', at: missing.at, missing: missing.path, variables: set })
  const placed = ['CASSANDRA_DC', 'CASSANDRA_RACK'].some(name => container.variables.get(name)?.value.text)
  for (const [found, isWritten] of [
    [yaml, true],
    [rackdc, placed],
  ] as const)
    if (isWritten && typeof found === 'object' && found.mount.isReadOnly) {
      const { span: at, target, isReadOnly } = found.mount
      faults.push({ kind: 'read-only-mount', at, target, isAlways: isReadOnly === 'always' })
    }
  return faults
}
