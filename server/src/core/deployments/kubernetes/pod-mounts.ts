/**
 * Reads the volume mounts of a container. The files of a ConfigMap are known; any other content only exists on the
 * machine.
 */

import type { SourceFile } from '../../source/source-file.ts'
import { trimEndChars } from '../../strings/trim.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { ContainerMount } from '../image/container.ts'
import { type ConfigMaps, getConfigMapData, toConfigMapFile } from './config-maps.ts'
import { findManifestField, readKubernetesListField, readManifestString } from './resource-fields.ts'

export function readPodMounts(container: YamlNode, spec: YamlNode, configMaps: ConfigMaps): readonly ContainerMount[] {
  const volumes = new Map(
    readKubernetesListField(spec, 'volumes').map(volume => [readManifestString(volume, 'name')?.value, volume]),
  )
  return readKubernetesListField(container, 'volumeMounts').flatMap((mount): ContainerMount[] => {
    const target = trimEndChars(readManifestString(mount, 'mountPath')?.value ?? '', '/')
    const volume = volumes.get(readManifestString(mount, 'name')?.value)
    if (!target) return []
    const source = findManifestField(volume, 'configMap')
    const files = source && readVolumeFiles(source, configMaps)
    const path = readManifestString(mount, 'subPath')?.value
    const file = path === undefined ? undefined : files?.get(path)
    const content = path === undefined ? files : file
    return [{ target, content: content ?? 'unknown', isReadOnly: source !== undefined && 'always', span: mount.span }]
  })
}

/** Returns the files of a ConfigMap volume by path: all entries, or only those listed in `items`. */
function readVolumeFiles(source: YamlNode, configMaps: ConfigMaps): ReadonlyMap<string, SourceFile> | undefined {
  const object = configMaps.get(readManifestString(source, 'name')?.value ?? '')
  if (!object) return undefined
  const map = getConfigMapData(object)
  const listed = readKubernetesListField(source, 'items').map(item => [
    readManifestString(item, 'key')?.value,
    readManifestString(item, 'path')?.value,
  ])
  const pairs = listed.length > 0 ? listed : [...map.keys()].map(key => [key, key])
  return new Map(
    pairs.flatMap(([key, path]): [string, SourceFile][] => {
      const entry = key === undefined ? undefined : map.get(key)
      return entry && path ? [[path, toConfigMapFile(entry, path)]] : []
    }),
  )
}
