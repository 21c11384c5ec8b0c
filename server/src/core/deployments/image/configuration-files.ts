/**
 * Resolves Cassandra's configuration files in a container before its entrypoint runs: the image's own files, or the
 * mounts that cover them.
 */

import { parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { getDefaultYamlFiles } from '../../catalog/default-config-files.ts'
import { latestStableSeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import {
  concatMappedText,
  createBuiltInDefaultText,
  createComputedMappedText,
  emptyMappedText,
  type MappedText,
  mapWholeFile,
} from '../../source/mapped-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { Container } from './container.ts'
import type { ContainerMount } from './container-mount.ts'
import type { CassandraImage } from './image-name.ts'

interface ContainerFile {
  /** Undefined if the content only exists on the machine. */
  readonly file?: SourceFile
  /** The path in the container. */
  readonly path: string
  readonly mount: ContainerMount
}

/** `image` if no mount covers the file, and undefined if a mounted folder hides it. */
export type FileLookup = ContainerFile | 'image' | undefined

export const jvmOptionFileNames = [
  'jvm.options',
  'jvm-server.options',
  'jvm8-server.options',
  'jvm11-server.options',
  'jvm17-server.options',
  'jvm21-server.options',
]

export function getMountedFile(lookup: FileLookup): SourceFile | undefined {
  return typeof lookup === 'object' ? lookup.file : undefined
}

const findPathInMount = ({ target }: ContainerMount, folders: readonly string[], name: string) =>
  folders
    .map(folder => `${folder}/${name}`)
    .find(path => path === target || path.startsWith(target === '/' ? target : `${target}/`))

/** Finds the innermost volume that covers a file of the image, whether or not it has that file. */
export function findCoveringVolume({ mounts }: Container, folders: readonly string[], name: string) {
  return mounts
    .filter(mount => !mount.isLayer && findPathInMount(mount, folders, name))
    .reduce<ContainerMount | undefined>(
      (best, mount) => (best && best.target.length > mount.target.length ? best : mount),
      undefined,
    )
}

/** Finds the mount that covers a file of the image. */
export function findContainerFile(container: Container, folders: readonly string[], name: string): FileLookup {
  const { mounts } = container
  const findCoveredPath = (mount: ContainerMount) => findPathInMount(mount, folders, name)
  const innermost = findCoveringVolume(container, folders, name)
  if (innermost && innermost.content !== 'as-image') return findInMount(innermost, findCoveredPath(innermost)!)
  for (const layer of mounts.filter(mount => mount.isLayer && findCoveredPath(mount)).reverse()) {
    const inLayer = findInMount(layer, findCoveredPath(layer)!)
    if (inLayer) return inLayer
  }
  return 'image'
}

function findInMount(mount: ContainerMount, path: string): ContainerFile | undefined {
  const { content, target } = mount
  if (content === 'unknown' || content === 'as-image') return { path, mount }
  const relativePath = path.slice(target === '/' ? 1 : target.length + 1)
  if (!(content instanceof Map) && path !== target) return undefined
  const file: SourceFile | undefined = content instanceof Map ? content.get(relativePath) : content
  return file && (file.readError === undefined ? { file, path, mount } : { path, mount })
}

/** Returns the text of a configuration file before the entrypoint edits it. */
export function getTextBeforeEntrypoint(containerFile: FileLookup, imageText: MappedText, name: string): MappedText {
  if (containerFile === 'image') return imageText
  if (!containerFile) return emptyMappedText
  return containerFile.file ? mapWholeFile(containerFile.file) : createUnknownFileText(name, containerFile.mount.span)
}

/**
 * Creates a stand-in for an unavailable file. Every value that an entrypoint may write is unknown, as is the rest of
 * the file.
 */
export function createUnknownFileText(name: string, span: Span): MappedText {
  return name.endsWith('.yaml')
    ? createUnknownYaml('a cassandra.yaml that is not here', span)
    : createComputedMappedText('dc=${datacenter}\nrack=${rack}\n', span)
}

/**
 * Checks whether an image has the default files of a supported version, even if its tag does not tell which. A variable
 * may stand for an older official image, but Bitnami's entrypoint writes the same settings whatever the tag is.
 */
export const hasStandardFiles = ({ entryPoint, tagProblem }: CassandraImage): boolean =>
  entryPoint === 'bitnami' ? tagProblem !== 'unsupported' : entryPoint === 'official' && tagProblem === undefined

/** Returns the cassandra.yaml of an image. If the version is unknown, it has only lines that fit all versions. */
export function getImageCassandraYaml(image: CassandraImage, span: Span): MappedText {
  const isStandard = hasStandardFiles(image)
  const series = isStandard && image.version ? parseCassandraVersion(image.version.value)?.series : undefined
  if (series) return createBuiltInDefaultText(getDefaultYamlFiles(series).usual, span)
  const common = getCommonSettings(latestStableSeries) + (isStandard ? standardSettings : '')
  return concatMappedText([
    createBuiltInDefaultText(common, span),
    createUnknownYaml('the cassandra.yaml of the image', span, common),
  ])
}

/** The lines that Bitnami's entrypoint edits. The values are the defaults of every supported version. */
const standardSettings = `authenticator: AllowAllAuthenticator
authorizer: AllowAllAuthorizer
storage_port: 7000
native_transport_port: 9042
server_encryption_options:
  internode_encryption: none
  keystore: conf/.keystore
  truststore: conf/.truststore
client_encryption_options:
  enabled: false
  keystore: conf/.keystore
`

const commonSettingPattern =
  /^(?:cluster_name|listen_address|rpc_address|endpoint_snitch|seed_provider|# broadcast\w*):/

/** Returns the settings that entrypoints write and that have the same default in every stable version. */
function getCommonSettings(series: VersionSeries): string {
  return getDefaultYamlFiles(series)
    .usual.split(/^(?=\S)/m)
    .filter(entry => commonSettingPattern.test(entry))
    .join('')
}

/**
 * Creates a stand-in for an unavailable cassandra.yaml. It has each line that an entrypoint may write, with an unknown
 * value, and it may contain any other setting.
 */
function createUnknownYaml(description: string, span: Span, knownText = ''): MappedText {
  const writableSettings = ['cluster_name', 'num_tokens', 'listen_address', 'rpc_address', 'endpoint_snitch']
  const lines = writableSettings
    .filter(name => !knownText.includes(`${name}:`))
    .map(name => `${name}: \${${name} of ${description}}\n`)
  const seeds = knownText.includes('- seeds:')
    ? ''
    : 'seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n' +
      `    parameters:\n      - seeds: "\${seeds of ${description}}"\n`
  const broadcastLines = knownText.includes('# broadcast') ? '' : '# broadcast_address:\n# broadcast_rpc_address:\n'
  return createBuiltInDefaultText(`${lines.join('')}${seeds}${broadcastLines}{% include "${description}" %}\n`, span)
}
