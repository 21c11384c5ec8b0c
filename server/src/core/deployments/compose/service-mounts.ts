/** Reads the mounts of a Compose service: `volumes`, `configs` and `secrets`, in short and long syntax. */

import { findMappedSpan, toRenderedFile } from '../../source/mapped-text.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import { trimEndChars } from '../../strings/trim.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { ContainerMount } from '../image/container-mount.ts'
import { type ComposeFile, findChildMapping, getYamlSequenceItems, resolveComposePath } from './compose-files.ts'
import { readComposeScalar } from './compose-scalar.ts'
import { getComposeLayerValues } from './compose-service.ts'
import type { ServiceInProject } from './service-in-project.ts'
import { type ComposeWorkspaceFiles, readFolderFiles } from './tracked-sources.ts'

export function readServiceMounts(
  sources: ComposeWorkspaceFiles,
  { service, files, volumeSources = [] }: ServiceInProject,
): readonly ContainerMount[] {
  const volumeLists = [...volumeSources, service].flatMap(owner => getComposeLayerValues(owner, 'volumes'))
  const volumes = volumeLists.flatMap(({ node, composeFile }) =>
    getYamlSequenceItems(node).flatMap(item => readVolume(sources, composeFile, item) ?? []),
  )
  const configsAndSecrets = (['configs', 'secrets'] as const).flatMap(kind =>
    getComposeLayerValues(service, kind).flatMap(({ node, composeFile }) =>
      getYamlSequenceItems(node).flatMap(item => readConfigOrSecret(sources, { kind, composeFile, files }, item) ?? []),
    ),
  )
  // The last mount for a target wins.
  const byTarget = new Map([...volumes, ...configsAndSecrets].map(mount => [mount.target, mount]))
  return [...byTarget.values()]
}

const stripTrailingSlash = (path: string): string => trimEndChars(path, '/') || path.slice(0, 1)

function readVolume(
  sources: ComposeWorkspaceFiles,
  composeFile: ComposeFile,
  item: YamlNode,
): ContainerMount | undefined {
  if (item.kind === 'mapping') return readLongVolume(sources, composeFile, item)
  const text = readComposeScalar(item, composeFile.environment)
  // A Windows drive letter is part of the source path, not a source of its own.
  const parts = text && /^((?:[A-Za-z]:[\\/])?[^:]*)(?::([^:]+))?(?::([^:]+))?$/.exec(text.text)
  if (!text || !parts) return undefined
  const [, source = '', target, options = ''] = parts
  const span = findMappedSpan(text)!
  if (target === undefined) return { target: stripTrailingSlash(source), content: 'as-image', isReadOnly: false, span }
  const isReadOnly = options.split(',').includes('ro')
  return {
    target: stripTrailingSlash(target),
    ...resolveVolumeSource(sources, composeFile, source, target),
    isReadOnly,
    span,
  }
}

function readLongVolume(
  sources: ComposeWorkspaceFiles,
  composeFile: ComposeFile,
  item: YamlMapping,
): ContainerMount | undefined {
  const readField = (key: string) => readComposeScalar(findYamlEntry(item, key)?.value, composeFile.environment)?.text
  const [type = 'volume', source = '', target] = [readField('type'), readField('source'), readField('target')]
  if (target === undefined) return undefined
  const resolved =
    type === 'bind'
      ? resolveVolumeSource(sources, composeFile, toRelativePath(source), target)
      : { content: getVolumeContent(type) }
  const span = findYamlEntry(item, 'target')!.value!.span
  return { target: stripTrailingSlash(target), ...resolved, isReadOnly: readField('read_only') === 'true', span }
}

const isInWorkspace = (source: string): boolean => /^(?:\.{1,2}|\$\{PWD\})(?:\/|$)/.test(source)

const toRelativePath = (path: string): string => path.replace(/^(?![./~$])/, './')

const getVolumeContent = (type: string): 'as-image' | 'unknown' => (type === 'volume' ? 'as-image' : 'unknown')

const configFolderPattern = /^\/(?:etc\/cassandra|(?:opt|bitnami|opt\/bitnami)\/cassandra\/conf)\/?$/
const configFileNamePattern =
  /^(?:cassandra(?:\.yaml|-(?:rackdc|topology)\.properties|-env\.sh)|jvm[\w-]{0,30}\.options)$/

/** Configuration that is mounted from an absolute path or under a variable is usually a checkout of the workspace. */
function resolveVolumeSource(
  sources: ComposeWorkspaceFiles,
  composeFile: ComposeFile,
  source: string,
  target: string,
): Pick<ContainerMount, 'content' | 'isAssumed' | 'hostPath'> {
  const content = resolveSource(sources, composeFile, source)
  if (isInWorkspace(source)) return { content, hostPath: resolveComposePath(composeFile, source) }
  const isFolder = configFolderPattern.test(target)
  const isConfig = isFolder || configFileNamePattern.test(baseName(target))
  if (content !== 'unknown' || !isConfig || /^(?:\.|\$\{PWD\}|\/etc\/)/.test(source)) return { content }
  const path = findByPathEnd(sources.listPaths(''), isFolder ? `${source}/cassandra.yaml` : source)
  if (path === undefined) return { content }
  return { content: isFolder ? readFolderFiles(sources, dirName(path)) : sources.byPath.get(path)!, isAssumed: true }
}

/**
 * Finds the one path that shares the longest end with a source. A standard file name alone is not enough, and neither
 * is `conf/cassandra.yaml` for `db1/conf/cassandra.yaml`, which would give every node the same file.
 */
function findByPathEnd(paths: readonly string[], source: string): string | undefined {
  const parts = source.split(/[\\/]+/)
  let [matches, end] = [paths, '']
  for (; parts.length > 0; parts.pop()) {
    const longer = `/${parts.at(-1)}${end}`
    const remaining = matches.filter(path => `/${path}`.endsWith(longer))
    if (remaining.length === 0) break
    ;[matches, end] = [remaining, longer]
  }
  if (end === '' || matches.length > 1 || configFileNamePattern.test(end.slice(1))) return undefined
  return /\d/.test(parts.at(-1) ?? '') && !/\d/.test(end) ? undefined : matches[0]
}

/**
 * Resolves a mount source to a file or folder of the workspace. A bare name is a named volume, which starts with the
 * image's content at the target.
 */
function resolveSource(
  sources: ComposeWorkspaceFiles,
  composeFile: ComposeFile,
  source: string,
): ContainerMount['content'] {
  if (!isInWorkspace(source)) return /^[./~]|\$|^[A-Za-z]:/.test(source) ? 'unknown' : 'as-image'
  const path = resolveComposePath(composeFile, source)
  const file = sources.byPath.get(path)
  if (file) return file
  const files = readFolderFiles(sources, path)
  return files.size === 0 ? 'unknown' : files
}

interface ConfigContext {
  readonly kind: 'configs' | 'secrets'
  readonly composeFile: ComposeFile
  readonly files: readonly ComposeFile[]
}

/** Reads a config or secret mount. Its file or content is declared at the top level of a Compose file. */
function readConfigOrSecret(
  sources: ComposeWorkspaceFiles,
  { kind, composeFile, files }: ConfigContext,
  item: YamlNode,
): ContainerMount | undefined {
  const longSyntax = item.kind === 'mapping' ? item : undefined
  const name = readComposeScalar(
    longSyntax ? findYamlEntry(longSyntax, 'source')?.value : item,
    composeFile.environment,
  )?.text
  if (name === undefined) return undefined
  const defaultTarget = kind === 'configs' ? `/${name}` : `/run/secrets/${name}`
  const target =
    readComposeScalar(longSyntax && findYamlEntry(longSyntax, 'target')?.value, composeFile.environment)?.text ??
    defaultTarget
  const definitions = files.flatMap(file => {
    const block = findChildMapping(findChildMapping(file.root, kind), name)
    return block ? [{ file, block }] : []
  })
  const content = definitions.map(({ file, block }) => readContent(sources, file, block)).at(-1) ?? 'unknown'
  const path = target.startsWith('/') ? target : `/run/secrets/${target}`
  return { target: stripTrailingSlash(path), content, isReadOnly: 'always', span: item.span }
}

function readContent(sources: ComposeWorkspaceFiles, file: ComposeFile, block: YamlMapping): ContainerMount['content'] {
  const path = readComposeScalar(findYamlEntry(block, 'file')?.value, file.environment)?.text
  if (path !== undefined) return resolveSource(sources, file, toRelativePath(path))
  const content = findYamlEntry(block, 'content')?.value
  const text = readComposeScalar(content, file.environment)
  if (!content || !text) return 'unknown'
  return toRenderedFile(text, `${file.file.path}/configs/${resolveOrigin(content.span).start}`, content.span)
}
