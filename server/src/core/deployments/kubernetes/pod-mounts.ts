/** What volumes put into a container: files of ConfigMaps are known, all else only the machine has. */

import type { SourceFile } from '../../source/source-file.ts'
import { withoutEnding } from '../../strings/text-ends.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { ContainerMount } from '../image/container.ts'
import { type ConfigMaps, dataOf, fileOfEntry } from './config-maps.ts'
import { fieldOf, itemsOf, textOf } from './fields.ts'

export function mountsOf(container: YamlNode, spec: YamlNode, configMaps: ConfigMaps): readonly ContainerMount[] {
  const volumes = new Map(itemsOf(spec, 'volumes').map(volume => [textOf(volume, 'name')?.value, volume]))
  return itemsOf(container, 'volumeMounts').flatMap((mount): ContainerMount[] => {
    const target = withoutEnding(textOf(mount, 'mountPath')?.value ?? '', '/')
    const volume = volumes.get(textOf(mount, 'name')?.value)
    if (!target) return []
    const source = fieldOf(volume, 'configMap')
    const files = source && filesOf(source, configMaps)
    const path = textOf(mount, 'subPath')?.value
    const file = path === undefined ? undefined : files?.get(path)
    const holds = path === undefined ? files : file
    return [{ target, holds: holds ?? 'unknown', isReadOnly: source !== undefined && 'always', span: mount.span }]
  })
}

/** By their paths in the volume: all entries, or those that are listed. */
function filesOf(source: YamlNode, configMaps: ConfigMaps): ReadonlyMap<string, SourceFile> | undefined {
  const object = configMaps.get(textOf(source, 'name')?.value ?? '')
  if (!object) return undefined
  const map = dataOf(object)
  const listed = itemsOf(source, 'items').map(item => [textOf(item, 'key')?.value, textOf(item, 'path')?.value])
  const pairs = listed.length > 0 ? listed : [...map.keys()].map(key => [key, key])
  return new Map(
    pairs.flatMap(([key, path]): [string, SourceFile][] => {
      const entry = key === undefined ? undefined : map.get(key)
      return entry && path ? [[path, fileOfEntry(entry, path)]] : []
    }),
  )
}
