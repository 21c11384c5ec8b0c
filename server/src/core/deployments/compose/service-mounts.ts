/** Reads the mounts of a Compose service: `volumes`, `configs` and `secrets`, in short and long syntax. */

import { findMappedSpan, toRenderedFile } from '../../source/mapped-text.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import { trimEndChars } from '../../strings/trim.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { ContainerMount } from '../image/container.ts'
import { type ComposeFile, findChildMapping, getYamlSequenceItems } from './compose-files.ts'
import { readComposeScalar } from './compose-scalar.ts'
import { type ComposeService, getComposeLayerValues } from './compose-service.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

export function readServiceMounts(
  sources: ComposeWorkspaceFiles,
  service: ComposeService,
  files: readonly ComposeFile[],
): readonly ContainerMount[] {
  const volumes = getComposeLayerValues(service, 'volumes').flatMap(({ node, composeFile }) =>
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
  return { target: stripTrailingSlash(target), content: resolveSource(sources, composeFile, source), isReadOnly, span }
}

function readLongVolume(
  sources: ComposeWorkspaceFiles,
  composeFile: ComposeFile,
  item: YamlMapping,
): ContainerMount | undefined {
  const readField = (key: string) => readComposeScalar(findYamlEntry(item, key)?.value, composeFile.environment)?.text
  const [type = 'volume', source = '', target] = [readField('type'), readField('source'), readField('target')]
  if (target === undefined) return undefined
  const content =
    type === 'bind' ? resolveSource(sources, composeFile, source.replace(/^(?![./~])/, './')) : getVolumeContent(type)
  const span = findYamlEntry(item, 'target')!.value!.span
  return { target: stripTrailingSlash(target), content, isReadOnly: readField('read_only') === 'true', span }
}

const getVolumeContent = (type: string): 'as-image' | 'unknown' => (type === 'volume' ? 'as-image' : 'unknown')

/**
 * Resolves a mount source to a file or folder of the workspace. A bare name is a named volume, which starts with the
 * image's content at the target.
 */
function resolveSource(
  { byPath, listPaths }: ComposeWorkspaceFiles,
  { folder }: ComposeFile,
  source: string,
): ContainerMount['content'] {
  if (!/^[./~]/.test(source)) return source.includes('$') || /^[A-Za-z]:/.test(source) ? 'unknown' : 'as-image'
  if (!/^\.{1,2}(?:\/|$)/.test(source)) return 'unknown'
  const path = joinPath(folder, source)
  const file = byPath.get(path)
  if (file) return file
  const paths = listPaths(path)
  if (paths.length === 0) return 'unknown'
  const start = path === '' ? 0 : path.length + 1
  return new Map(paths.map(filePath => [filePath.slice(start), byPath.get(filePath)!]))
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
  if (path !== undefined) return resolveSource(sources, file, path.replace(/^(?![./~])/, './'))
  const content = findYamlEntry(block, 'content')?.value
  const text = readComposeScalar(content, file.environment)
  if (!content || !text) return 'unknown'
  return toRenderedFile(text, `${file.file.path}/configs/${resolveOrigin(content.span).start}`, content.span)
}
