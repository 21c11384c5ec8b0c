/** Variables of a container as Kubernetes sets them: from ConfigMaps, from the pod itself, and from one another. */

import { cut, joined, made, type PlacedText, placeOf, roomIn } from '../../source/placed-text.ts'
import type { Span } from '../../source/span.ts'
import { placedScalar } from '../../syntax/yaml/placed-scalar.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { ContainerVariable } from '../image/container.ts'
import { type ConfigMap, type ConfigMaps, dataOf } from './config-maps.ts'
import { fieldOf, itemsOf, textOf, truthOf } from './fields.ts'
import type { KubernetesObject } from './objects.ts'

export interface PodOfSet {
  readonly name: string
  readonly object: KubernetesObject
  /** `template`, or the object itself for a pod alone. */
  readonly template: YamlNode
}

export interface Variables {
  readonly variables: ReadonlyMap<string, ContainerVariable>
  readonly mayBeElsewhere: boolean
}

export function variablesOf(container: YamlNode, pod: PodOfSet, configMaps: ConfigMaps): Variables {
  const variables = new Map<string, ContainerVariable>()
  let mayBeElsewhere = false
  for (const source of itemsOf(container, 'envFrom')) {
    const map = mapNamedBy(fieldOf(source, 'configMapRef'), configMaps)
    const prefix = textOf(source, 'prefix')?.value ?? ''
    if (!map) mayBeElsewhere = true
    for (const [name, { key, value }] of map ?? []) variables.set(prefix + name, { value, name: key })
  }
  for (const item of itemsOf(container, 'env')) {
    const name = textOf(item, 'name')
    const value = name && variableValue(item, pod, { configMaps, variables })
    if (value) variables.set(name.value, { value, name: name.span })
  }
  return { variables, mayBeElsewhere }
}

interface Known {
  readonly configMaps: ConfigMaps
  readonly variables: ReadonlyMap<string, ContainerVariable>
}

/** Undefined where the variable is not set at all. */
function variableValue(item: YamlNode, pod: PodOfSet, { configMaps, variables }: Known): PlacedText | undefined {
  const written = fieldOf(item, 'value')
  if (written?.kind === 'scalar') return withReferences(placedScalar(written), variables)
  const source = fieldOf(item, 'valueFrom')
  if (!source) return { text: '', pieces: [] }
  const reference = fieldOf(source, 'configMapKeyRef')
  const map = mapNamedBy(reference, configMaps)
  const entry = map?.get(textOf(reference, 'key')?.value ?? '')
  if (entry) return entry.value
  if (map && truthOf(reference, 'optional') === true) return undefined
  const path = textOf(source, 'fieldRef', 'fieldPath')
  return (path && fieldOfPod(path.value, path.span, pod)) ?? made('${value of the machine}', source.span)
}

function mapNamedBy(reference: YamlNode | undefined, configMaps: ConfigMaps): ConfigMap | undefined {
  const object = configMaps.get(textOf(reference, 'name')?.value ?? '')
  return object && dataOf(object)
}

/** What the manifest says of the pod; undefined for what only the machine knows. */
function fieldOfPod(path: string, at: Span, { name, object, template }: PodOfSet): PlacedText | undefined {
  if (path === 'metadata.name') return made(name, at)
  if (path === 'metadata.namespace') return object.namespace === undefined ? undefined : made(object.namespace, at)
  const [, kind, key] = /^metadata\.(labels|annotations)\['([^']+)'\]$/.exec(path) ?? []
  const value = kind && key ? fieldOf(template, 'metadata', kind, key) : undefined
  return value?.kind === 'scalar' ? placedScalar(value) : undefined
}

/** `$(NAME)` stands for a variable that is known by then, `$$` for a dollar; any other reference stays as it is. */
function withReferences(value: PlacedText, variables: ReadonlyMap<string, ContainerVariable>): PlacedText {
  if (!value.text.includes('$')) return value
  const parts: PlacedText[] = []
  const hasRoom = roomIn(value)
  let from = 0
  for (const match of value.text.matchAll(/\$\$|\$\(([^()]+)\)/g)) {
    const { index, 0: whole, 1: name } = match
    const known = name === undefined ? cut(value, index, index + 1) : variables.get(name)?.value
    if (!known) continue
    parts.push(cut(value, from, index), !name || hasRoom(known) ? known : made(`\${${name}}`, placeOf(value)!))
    from = index + whole.length
  }
  return joined([...parts, cut(value, from)])
}
