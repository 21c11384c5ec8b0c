/**
 * Reads the volume mounts of a container. The files of a ConfigMap are known; any other content only exists on the
 * machine.
 */

import type { SourceFile } from '../../source/source-file.ts'
import { trimEndChars } from '../../strings/trim.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { ContainerMount } from '../image/container-mount.ts'
import { type ConfigMaps, findConfigMapData, toConfigMapFile } from './config-maps.ts'
import { findManifestField, readKubernetesListField, readManifestString } from './resource-fields.ts'

export function readPodMounts(container: YamlNode, spec: YamlNode, configMaps: ConfigMaps): readonly ContainerMount[] {
  const volumes = new Map(
    readKubernetesListField(spec, 'volumes').map(volume => [readManifestString(volume, 'name')?.value, volume]),
  )
  const initializedVolumes = listVolumesWrittenByInit(spec)
  return readKubernetesListField(container, 'volumeMounts').flatMap((mount): ContainerMount[] => {
    const target = trimEndChars(readManifestString(mount, 'mountPath')?.value ?? '', '/')
    const name = readManifestString(mount, 'name')?.value
    if (!target) return []
    const volume = volumes.get(name)
    const projected = readKubernetesListField(volume, 'projected', 'sources')
    const isProjection = projected.length > 0 || findManifestField(volume, 'configMap') !== undefined
    const parts = isProjection
      ? (projected.length > 0 ? projected : [volume]).map(source => readVolumeFiles(source, configMaps))
      : [undefined]
    const files = parts.every(part => part !== undefined) ? new Map(parts.flat()) : undefined
    const path = readManifestString(mount, 'subPath')?.value
    const content = path === undefined ? files : files?.get(path)
    return [
      {
        target,
        content: (!findManifestField(mount, 'subPathExpr') && content) || 'unknown',
        isReadOnly: isProjection && 'always',
        isWrittenByInit: !isProjection && initializedVolumes.has(name),
        span: mount.span,
      },
    ]
  })
}

/** Lists the volumes of the init containers that may write files, which excludes those that only prepare a folder. */
function listVolumesWrittenByInit(spec: YamlNode): ReadonlySet<string | undefined> {
  const mayWriteConfig = (container: YamlNode) => {
    const words = ['command', 'args'].flatMap(key => readKubernetesListField(container, key))
    const text = words.map(word => readManifestString(word)?.value).join(' ')
    return text === '' || /\.ya?ml|\.properties|\/etc\/cassandra|\/conf(?:ig)?\b(?!\.default)/.test(text)
  }
  const containers = readKubernetesListField(spec, 'initContainers').filter(mayWriteConfig)
  const mounts = containers.flatMap(container => readKubernetesListField(container, 'volumeMounts'))
  return new Set(mounts.map(mount => readManifestString(mount, 'name')?.value))
}

/** Returns the files of a volume source by path: all entries, or only those listed in `items`. */
function readVolumeFiles(volume: YamlNode | undefined, configMaps: ConfigMaps): [string, SourceFile][] | undefined {
  const source = findManifestField(volume, 'configMap') ?? findManifestField(volume, 'secret')
  const map = findConfigMapData(configMaps, findManifestField(volume, 'configMap'))
  const items = readKubernetesListField(source, 'items')
  if (!source) return []
  if (items.length === 0) return map && [...map].map(([key, entry]) => [key, toConfigMapFile(entry, key)])
  return items.map(item => {
    const path = readManifestString(item, 'path')?.value ?? ''
    const entry = map?.get(readManifestString(item, 'key')?.value ?? '') ?? { key: item.span, value: undefined }
    return [path, toConfigMapFile(entry, path)]
  })
}
