/** Resolves the ConfigMaps that pods take variables and files from. */

import { memoize } from '../../cache/memoize.ts'
import { type MappedText, toRenderedFile } from '../../source/mapped-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { toMappedScalar } from '../../syntax/yaml/mapped-scalar.ts'
import type { YamlEntry, YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { type KubernetesManifest, type KubernetesObject, parseKubernetesManifest } from './objects.ts'
import { findManifestMapping, readManifestString } from './resource-fields.ts'

export interface ConfigMapEntry {
  readonly key: Span
  readonly value: MappedText
}

/** No real manifest nests references more deeply. */
const maxDepth = 12

/** The data of a ConfigMap, by key. */
export type ConfigMap = ReadonlyMap<string, ConfigMapEntry>

/** The ConfigMaps that a manifest can refer to, by name. */
export type ConfigMaps = ReadonlyMap<string, KubernetesObject>

/** Finds the ConfigMaps that an object refers to. Only documents that contain a referenced name are parsed. */
export function resolveConfigMaps(
  referrer: KubernetesObject,
  manifests: readonly KubernetesManifest[],
  generated: readonly KubernetesObject[],
): ConfigMaps {
  const names = new Set(listReferencedNames(referrer.root))
  return new Map(
    [...names].flatMap((name): [string, KubernetesObject][] => {
      const fromManifests = manifests
        .filter(({ kind, file, part }) => kind !== 'Service' && file.text.slice(part.start, part.end).includes(name))
        .flatMap(parseKubernetesManifest)
      const candidates = [...fromManifests, ...generated].filter(
        object => object.kind === 'ConfigMap' && object.name.value === name && isVisible(object, referrer),
      )
      const nearest = findClosest(referrer.file.path, candidates)
      return nearest ? [[name, nearest]] : []
    }),
  )
}

const referenceKeys = new Set(['configMap', 'configMapRef', 'configMapKeyRef'])

function listReferencedNames(node: YamlNode | undefined, depth = 0): readonly string[] {
  if (depth > maxDepth || !node || node.kind === 'scalar') return []
  if (node.kind === 'sequence') return node.items.flatMap(item => listReferencedNames(item, depth + 1))
  return node.entries.flatMap(({ key, value }) => {
    const name = referenceKeys.has(key.text) ? readManifestString(value, 'name') : undefined
    return name ? [name.value] : listReferencedNames(value, depth + 1)
  })
}

function isVisible({ namespace }: KubernetesObject, referrer: KubernetesObject): boolean {
  return namespace === undefined || referrer.namespace === undefined || namespace === referrer.namespace
}

/**
 * Chooses the object that shares the most folders with a path, because environments have ConfigMaps with the same name.
 */
function findClosest(path: string, objects: readonly KubernetesObject[]): KubernetesObject | undefined {
  const score = (object: KubernetesObject) => countSharedParts(object.file.path, path)
  const [first, second] = objects.toSorted((a, b) => score(b) - score(a))
  return first && second && score(first) === score(second) ? undefined : first
}

function countSharedParts(a: string, b: string): number {
  const [partsA, partsB] = [a.split('/'), b.split('/')]
  const firstDifference = partsA.findIndex((part, index) => part !== partsB[index])
  return firstDifference < 0 ? partsA.length : firstDifference
}

/** Returns the `data` entries of a ConfigMap. */
export const getConfigMapData = memoize((object: KubernetesObject): ConfigMap => {
  const entries = findManifestMapping(object.root, 'data')?.entries ?? []
  return new Map(entries.flatMap(entry => (entry.value?.kind === 'scalar' ? [[entry.key.text, toEntry(entry)]] : [])))
})

function toEntry({ key, value }: YamlEntry): ConfigMapEntry {
  return {
    key: key.span,
    value: value?.kind === 'scalar' ? toMappedScalar(value) : { text: '', segments: [] },
  }
}

/** Converts an entry to the file that a volume mounts. */
export function toConfigMapFile({ key, value }: ConfigMapEntry, name: string): SourceFile {
  return toRenderedFile(value, `${key.file.path}/${key.start}/${name}`, key)
}
