/** Reads which storage a Compose service mounts where, so that two revisions can be checked for the same storage. */

import { findMappedSpan, type MappedText } from '../../source/mapped-text.ts'
import { baseName, joinPath } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { MountedVolume } from '../runtime-facts.ts'
import { type ComposeFile, findChildMapping, getYamlSequenceItems } from './compose-files.ts'
import { readComposeScalar } from './compose-scalar.ts'
import { getComposeLayerValues } from './compose-service.ts'
import type { ServiceInProject } from './service-in-project.ts'

/** An item of `volumes`, in either syntax. */
interface VolumeMount {
  readonly type: string
  readonly source: string
  readonly target: string
  readonly subPath?: string | undefined
  readonly spans: MountedVolume['spans']
}

export function readServiceVolumes({ service, files }: ServiceInProject): readonly MountedVolume[] {
  const mounts = getComposeLayerValues(service, 'volumes').flatMap(({ node, composeFile }) =>
    getYamlSequenceItems(node).flatMap(item => readMount(item, composeFile) ?? []),
  )
  const tmpfsMounts = getComposeLayerValues(service, 'tmpfs').flatMap(({ node, composeFile }) =>
    (node.kind === 'scalar' ? [node] : getYamlSequenceItems(node)).flatMap((item): VolumeMount[] => {
      const target = readComposeScalar(item, composeFile.environment)?.text.split(':')[0]
      return target ? [{ type: 'tmpfs', source: '', target, spans: [item.span] }] : []
    }),
  )
  const volumes = [...mounts, ...tmpfsMounts].map(mount => resolveVolume(mount, files))
  // The last mount for a target wins.
  return [...new Map(volumes.map(volume => [volume.target, volume])).values()]
}

function readMount(item: YamlNode, { environment }: ComposeFile): VolumeMount | undefined {
  if (item.kind !== 'mapping') {
    const text = readComposeScalar(item, environment)
    return text && parseShortSyntax(text.text, [item.span, ...listSpan(text)])
  }
  const readField = (mapping: YamlMapping | undefined, key: string) =>
    readComposeScalar(findYamlEntry(mapping, key)?.value, environment)
  const [type, source, target] = ['type', 'source', 'target'].map(key => readField(item, key))
  const subPath = readField(findChildMapping(item, 'volume'), 'subpath')
  return (
    target && {
      type: type?.text ?? 'volume',
      source: source?.text ?? '',
      target: target.text,
      subPath: subPath?.text,
      spans: [item.span, ...[source, target, type, subPath].flatMap(listSpan)],
    }
  )
}

const listSpan = (text: MappedText | undefined): Span[] => {
  const span = text && findMappedSpan(text)
  return span ? [span] : []
}

/** Parses `[SOURCE:]TARGET[:MODE]`. The target is the last part that is an absolute path. */
function parseShortSyntax(text: string, spans: VolumeMount['spans']): VolumeMount {
  const separator = text.lastIndexOf(':/')
  const source = text.slice(0, Math.max(0, separator))
  const isPath = source.startsWith('.') || source.startsWith('~') || source.includes('/') || source.includes('\\')
  return { type: isPath ? 'bind' : 'volume', source, target: text.slice(separator + 1).split(':')[0]!, spans }
}

function resolveVolume(mount: VolumeMount, files: readonly ComposeFile[]): MountedVolume {
  const { type, source, subPath, spans } = mount
  const base = { target: joinPath('', mount.target), spans, ...(subPath ? { subPath } : {}) }
  if (type === 'bind') return { ...base, kind: 'host-path', name: joinPath('', source) || '.' }
  if (type !== 'volume' || source === '')
    return { ...base, kind: 'ephemeral', name: type === 'volume' ? 'an anonymous volume' : type }
  const readField = (...path: readonly string[]) => readTopLevelField(files, ['volumes', source, ...path])
  const driverType = readField('driver_opts', 'type')
  if (driverType?.text === 'tmpfs')
    return { ...base, kind: 'ephemeral', name: 'tmpfs', spans: [...spans, ...listSpan(driverType)] }
  const [fixedName, external] = [readField('name') ?? readField('external', 'name'), readField('external')]
  if (fixedName || external?.text === 'true') {
    const name = fixedName?.text ?? source
    return { ...base, kind: 'volume', name, spans: [...spans, ...listSpan(fixedName ?? external)] }
  }

  // Included files come first, and belong to the project of the file that includes them.
  const { environment, folder } = files.at(-1)!
  const project = environment.get('COMPOSE_PROJECT_NAME')
  return project?.text
    ? { ...base, kind: 'volume', name: `${project.text}_${source}`, spans: [...spans, ...listSpan(project)] }
    : { ...base, kind: 'volume', name: source, defaultProject: toProjectName(folder) }
}

const toProjectName = (folder: string): string =>
  baseName(folder)
    .toLowerCase()
    .replace(/[^\w-]/g, '')
    .replace(/^[_-]+/, '')

/** Reads a scalar outside `services`. The last file that sets it wins. */
function readTopLevelField(files: readonly ComposeFile[], path: readonly string[]): MappedText | undefined {
  return files
    .flatMap(({ root, environment }) => {
      const parent = path.slice(0, -1).reduce<YamlMapping | undefined>(findChildMapping, root)
      return readComposeScalar(findYamlEntry(parent, path.at(-1)!)?.value, environment) ?? []
    })
    .at(-1)
}
