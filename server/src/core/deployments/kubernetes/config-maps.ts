/** ConfigMaps by their names: what pods take variables and files from. */

import { memo } from '../../cache/memo.ts'
import { type PlacedText, renderedFrom } from '../../source/placed-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { placedScalar } from '../../syntax/yaml/placed-scalar.ts'
import type { YamlEntry, YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { blockOf, textOf } from './fields.ts'
import { type KubernetesObject, type Manifest, objectsOf } from './objects.ts'

export interface ConfigMapEntry {
  readonly key: Span
  readonly value: PlacedText
}

/** References stand no deeper in any manifest. */
const deepest = 12

/** What a ConfigMap holds, by its keys. */
export type ConfigMap = ReadonlyMap<string, ConfigMapEntry>

/** The ConfigMaps that a manifest may speak of, by their names. */
export type ConfigMaps = ReadonlyMap<string, KubernetesObject>

/** Those that somebody names. Only documents that hold such a name are read. */
export function configMapsFor(
  asker: KubernetesObject,
  manifests: readonly Manifest[],
  generated: readonly KubernetesObject[],
): ConfigMaps {
  const names = new Set(namedMaps(asker.root))
  return new Map(
    [...names].flatMap((name): [string, KubernetesObject][] => {
      const written = manifests
        .filter(({ kind, file, part }) => kind !== 'Service' && file.text.slice(part.start, part.end).includes(name))
        .flatMap(objectsOf)
      const named = [...written, ...generated].filter(
        object => object.kind === 'ConfigMap' && object.name.value === name && isVisible(object, asker),
      )
      const nearest = nearestTo(asker.file.path, named)
      return nearest ? [[name, nearest]] : []
    }),
  )
}

const references = new Set(['configMap', 'configMapRef', 'configMapKeyRef'])

function namedMaps(node: YamlNode | undefined, depth = 0): readonly string[] {
  if (depth > deepest || !node || node.kind === 'scalar') return []
  if (node.kind === 'sequence') return node.items.flatMap(item => namedMaps(item, depth + 1))
  return node.entries.flatMap(({ key, value }) => {
    const name = references.has(key.text) ? textOf(value, 'name') : undefined
    return name ? [name.value] : namedMaps(value, depth + 1)
  })
}

function isVisible({ namespace }: KubernetesObject, asker: KubernetesObject): boolean {
  return namespace === undefined || asker.namespace === undefined || namespace === asker.namespace
}

/** Environments have ConfigMaps of the same name: the one counts that shares most folders. */
function nearestTo(path: string, objects: readonly KubernetesObject[]): KubernetesObject | undefined {
  const shared = (one: KubernetesObject) => sharedLength(one.file.path, path)
  const [first, second] = objects.toSorted((a, b) => shared(b) - shared(a))
  return first && second && shared(first) === shared(second) ? undefined : first
}

function sharedLength(one: string, other: string): number {
  const [mine, others] = [one.split('/'), other.split('/')]
  const parted = mine.findIndex((part, at) => part !== others[at])
  return parted < 0 ? mine.length : parted
}

/** What an object holds. */
export const dataOf = memo((object: KubernetesObject): ConfigMap => {
  const entries = blockOf(object.root, 'data')?.entries ?? []
  return new Map(entries.flatMap(entry => (entry.value?.kind === 'scalar' ? [[entry.key.text, placed(entry)]] : [])))
})

function placed({ key, value }: YamlEntry): ConfigMapEntry {
  return {
    key: key.span,
    value: value?.kind === 'scalar' ? placedScalar(value) : { text: '', pieces: [] },
  }
}

/** An entry as the file that a volume makes of it. */
export function fileOfEntry({ key, value }: ConfigMapEntry, name: string): SourceFile {
  return renderedFrom(value, `${key.file.path}/${key.start}/${name}`, key)
}
