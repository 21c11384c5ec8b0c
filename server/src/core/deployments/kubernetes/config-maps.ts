/** ConfigMaps by their names: what pods take variables and files from. */

import { memoize } from '../../cache/memo.ts'
import { type MappedText, toRenderedFile } from '../../source/placed-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { toMappedScalar } from '../../syntax/yaml/placed-scalar.ts'
import type { YamlEntry, YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { findMappingField, readStringField } from './fields.ts'
import { type KubernetesObject, type Manifest, parseManifest } from './objects.ts'

export interface ConfigMapEntry {
  readonly key: Span
  readonly value: MappedText
}

/** References stand no deeper in any manifest. */
const maxDepth = 12

/** What a ConfigMap holds, by its keys. */
export type ConfigMap = ReadonlyMap<string, ConfigMapEntry>

/** The ConfigMaps that a manifest may speak of, by their names. */
export type ConfigMaps = ReadonlyMap<string, KubernetesObject>

/** Those that somebody names. Only documents that hold such a name are read. */
export function resolveConfigMaps(
  referrer: KubernetesObject,
  manifests: readonly Manifest[],
  generated: readonly KubernetesObject[],
): ConfigMaps {
  const names = new Set(listReferencedNames(referrer.root))
  return new Map(
    [...names].flatMap((name): [string, KubernetesObject][] => {
      const fromManifests = manifests
        .filter(({ kind, file, part }) => kind !== 'Service' && file.text.slice(part.start, part.end).includes(name))
        .flatMap(parseManifest)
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
    const name = referenceKeys.has(key.text) ? readStringField(value, 'name') : undefined
    return name ? [name.value] : listReferencedNames(value, depth + 1)
  })
}

function isVisible({ namespace }: KubernetesObject, referrer: KubernetesObject): boolean {
  return namespace === undefined || referrer.namespace === undefined || namespace === referrer.namespace
}

/** Environments have ConfigMaps of the same name: the one counts that shares most folders. */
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

/** What an object holds. */
export const getConfigMapData = memoize((object: KubernetesObject): ConfigMap => {
  const entries = findMappingField(object.root, 'data')?.entries ?? []
  return new Map(entries.flatMap(entry => (entry.value?.kind === 'scalar' ? [[entry.key.text, toEntry(entry)]] : [])))
})

function toEntry({ key, value }: YamlEntry): ConfigMapEntry {
  return {
    key: key.span,
    value: value?.kind === 'scalar' ? toMappedScalar(value) : { text: '', segments: [] },
  }
}

/** An entry as the file that a volume makes of it. */
export function toConfigMapFile({ key, value }: ConfigMapEntry, name: string): SourceFile {
  return toRenderedFile(value, `${key.file.path}/${key.start}/${name}`, key)
}
