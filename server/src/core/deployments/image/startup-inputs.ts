/**
 * Resolves the variables and files that a container has when its entrypoint runs, after the image build and the start
 * command have changed them.
 */
import { baseName, dirName, joinPath } from '../../source/source-file.ts'
import { trimEndChars } from '../../strings/trim.ts'
import {
  type FileLookup,
  findContainerFile,
  findCoveringVolume,
  getMountedFile,
  jvmOptionFileNames,
} from './configuration-files.ts'
import type { Container } from './container.ts'
import type { ContainerMount } from './container-mount.ts'
import type { CassandraImage } from './image-name.ts'
import { analyzeScriptEffects, type ConfigEdit, type ConfigFileKind } from './script-effects.ts'
import type { ContainerStartCommand } from './start-command.ts'

/** A configuration file, and the changes to it that cannot be followed. */
export interface StartupFile {
  readonly name: string
  readonly lookup: FileLookup
  /** The mounted folder that lacks the file. */
  readonly hiddenBy?: ContainerMount | undefined
  readonly edits: readonly ConfigEdit[]
  /** A system property points Cassandra to this file, so it does not read the one that the entrypoint writes. */
  readonly isRedirected?: boolean
}

/** The inputs for rendering a container's configuration files. */
export interface Startup {
  readonly container: Container
  readonly image: CassandraImage
  readonly command: Exclude<ContainerStartCommand, { kind: 'helper' }>
  readonly yaml: StartupFile
  readonly rackdc: StartupFile
  readonly topology: StartupFile
  readonly environmentScript: StartupFile
  readonly jvmOptions: readonly StartupFile[]
}

export function resolveStartup(declared: Container, image: CassandraImage, command: Startup['command']): Startup {
  const effects = analyzeScriptEffects([...command.shellCode, ...(declared.hooks ?? [])])
  const copies = new Map(effects.edits.map(edit => [edit, resolveCopy(declared, edit)]))
  const mounts = image.entryPoint === 'bitnami' ? declared.mounts.filter(mayConfigureBitnami) : declared.mounts
  const container: Container = {
    ...declared,
    variables:
      effects.variables.size === 0 ? declared.variables : new Map([...declared.variables, ...effects.variables]),
    mounts: [...mounts, ...[...copies.values()].flatMap(copied => copied ?? [])],
  }

  const folders = listConfigFolders(container, image)
  const buildEdits = (declared.buildScripts ?? []).flatMap(({ text, layerCount }) =>
    analyzeScriptEffects([text]).edits.map(edit => ({ edit, layerCount })),
  )

  const resolve = (kind: ConfigFileKind, name: string): StartupFile => {
    const found = findContainerFile(container, folders, name)
    // The Bitnami entrypoint restores the files that a mounted folder lacks.
    const lookup = found ?? (image.entryPoint === 'bitnami' ? 'image' : undefined)
    const mountIndex = typeof lookup === 'object' ? declared.mounts.indexOf(lookup.mount) : 0
    const isBuiltBefore = (layerCount: number) => lookup === 'image' || (mountIndex >= 0 && mountIndex < layerCount)
    const edits = [
      ...buildEdits.flatMap(({ edit, layerCount }) => (isBuiltBefore(layerCount) ? [edit] : [])),
      ...effects.edits.filter(edit => !copies.get(edit)),
    ]
    const hiddenBy = lookup ? undefined : findCoveringVolume(container, folders, name)
    return { name, lookup, hiddenBy, edits: edits.filter(({ files }) => files.includes(kind)) }
  }

  const jvmOptions = jvmOptionFileNames.map(name => resolve('jvm', name))
  const environmentScript = resolve('jvm', 'cassandra-env.sh')
  const options = collectJvmOptionText(container, command, [...jvmOptions, environmentScript])
  const redirect = (file: StartupFile, pattern: RegExp) =>
    followFileProperty(file, pattern.exec(options), container, folders)

  return {
    container,
    image,
    command,
    yaml: redirect(resolve('yaml', 'cassandra.yaml'), /-Dcassandra\.config=([^\s"']+)/),
    rackdc: redirect(resolve('rackdc', 'cassandra-rackdc.properties'), /-Dcassandra-rackdc\.properties=([^\s"']+)/),
    topology: resolve('topology', 'cassandra-topology.properties'),
    environmentScript,
    jvmOptions,
  }
}

/** Checks whether only the image's name is known, or the container starts a program that is not in the workspace. */
export const hasUnknownEntryPoint = ({ image, command }: Startup): boolean =>
  image.entryPoint === 'other' || command.kind === 'unknown'

function listConfigFolders({ variables }: Container, { entryPoint }: CassandraImage): readonly string[] {
  const readFolder = (name: string) => trimEndChars(variables.get(name)?.value.text ?? '', '/')
  if (entryPoint === 'bitnami')
    return [readFolder('CASSANDRA_MOUNTED_CONF_DIR') || '/bitnami/cassandra/conf', '/opt/bitnami/cassandra/conf']
  return readFolder('CASSANDRA_CONF') ? [readFolder('CASSANDRA_CONF')] : ['/etc/cassandra', '/opt/cassandra/conf']
}

/** Bitnami's folder for mounted files is inside its data volume, and its entrypoint repopulates its own folder. */
function mayConfigureBitnami({ target, content, isWrittenByInit }: ContainerMount): boolean {
  const isStorage = ['/bitnami', '/bitnami/cassandra', '/opt/bitnami/cassandra/conf'].includes(target)
  return content !== 'unknown' || !isStorage || isWrittenByInit === true
}

/** Returns the layers that a `cp` adds, or undefined if its source is not in the workspace. */
function resolveCopy(container: Container, { copy, span }: ConfigEdit): readonly ContainerMount[] | undefined {
  if (!copy) return undefined
  const layers = copy.sources.map((source): ContainerMount | undefined => {
    const layer = { isLayer: true, isReadOnly: false, span }
    const [folder, name] = [dirName(source), baseName(source)]
    if (name === '*' || name === '.') {
      const content = container.mounts.findLast(({ target }) => target === folder)?.content
      return content instanceof Map ? { ...layer, target: joinPath('', copy.target), content } : undefined
    }
    const content = getMountedFile(findContainerFile(container, [folder], name))
    const target = /\.\w+$/.test(copy.target) ? copy.target : joinPath(copy.target, name)
    return content && { ...layer, target, content }
  })
  return layers.every(layer => layer !== undefined) ? layers : undefined
}

/** Joins the text of everything that passes options to the JVM, without comments. */
function collectJvmOptionText(
  { variables }: Container,
  command: Startup['command'],
  files: readonly StartupFile[],
): string {
  const texts = [
    ...(command.kind === 'unknown' ? [] : command.args),
    ...['JVM_EXTRA_OPTS', 'JVM_OPTS', 'JAVA_TOOL_OPTIONS'].flatMap(name => variables.get(name)?.value ?? []),
    ...files.flatMap(({ lookup }) => getMountedFile(lookup) ?? []),
  ]
  return texts
    .filter(({ text }) => text.includes('-Dcassandra'))
    .flatMap(({ text }) => text.split('\n').filter(line => !line.trimStart().startsWith('#')))
    .join('\n')
}

/** Returns the file that a property such as `-Dcassandra.config=file:///conf/node.yaml` names instead of `file`. */
function followFileProperty(
  file: StartupFile,
  property: RegExpExecArray | null,
  container: Container,
  folders: readonly string[],
): StartupFile {
  const url = property?.[1]
  if (url === undefined) return file
  // A bare name is looked up on the class path, which starts with the configuration folder.
  // A remote URL may contain credentials, which must not be quoted.
  const path = joinPath(folders[0]!, /^https?:/.test(url) ? `/remote/${file.name}` : url.replace(/^file:\/*/, '/'))
  if (folders.some(folder => path === `${folder}/${file.name}`)) return file
  const found = findContainerFile(container, [dirName(path)], baseName(path))
  const mount: ContainerMount = { target: path, content: 'unknown', isReadOnly: false, span: container.declaration }
  return { ...file, lookup: typeof found === 'object' ? found : { path, mount }, isRedirected: true }
}
