/**
 * Resolves the environment variables of a container as Kubernetes does: from ConfigMaps, from the pod's own fields, and
 * from other variables.
 */

import {
  concatMappedText,
  createComputedMappedText,
  createInterpolationBudget,
  findMappedSpan,
  type MappedText,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import { nodeSetup } from '../../source/not-analyzed.ts'
import type { Span } from '../../source/span.ts'
import { toMappedScalar } from '../../syntax/yaml/mapped-scalar.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { type ContainerVariable, runTimeValue } from '../image/container.ts'
import type { SkippedInput } from '../skipped-input.ts'
import { type ConfigMaps, findConfigMapData } from './config-maps.ts'
import type { KubernetesObject } from './objects.ts'
import {
  findManifestField,
  readKubernetesListField,
  readManifestBoolean,
  readManifestString,
} from './resource-fields.ts'

export interface PodInstance {
  readonly name: string
  readonly object: KubernetesObject
  /** The pod template, or the object itself for a standalone pod. */
  readonly template: YamlNode
}

export interface PodVariables {
  readonly variables: ReadonlyMap<string, ContainerVariable>
  /** The items of `envFrom` that were not read. They may set any variable. */
  readonly unreadSources: readonly SkippedInput[]
}

export function readPodVariables(container: YamlNode, pod: PodInstance, configMaps: ConfigMaps): PodVariables {
  const variables = new Map<string, ContainerVariable>()
  const unreadSources: SkippedInput[] = []
  for (const source of readKubernetesListField(container, 'envFrom')) {
    const secret = findManifestField(source, 'secretRef')
    const [kind, reference] = secret
      ? (['Secret', secret] as const)
      : (['ConfigMap', findManifestField(source, 'configMapRef')] as const)
    const map = findConfigMapData(configMaps, reference, kind)
    const prefix = readManifestString(source, 'prefix')?.value ?? ''
    const { span } = source
    for (const [name, { key, value = createUnknownValue(name, span) }] of map ?? [])
      variables.set(prefix + name, { value, name: secret ? span : key })
    // With another prefix, the source cannot set a variable of a Cassandra image.
    if (map || !('CASSANDRA_'.startsWith(prefix) || prefix.startsWith('CASSANDRA_'))) continue
    const name = readManifestString(reference, 'name')?.value ?? ''
    const reason = `The files do not show which variables ${kind} \`${name}\` sets, so the settings that variables control are unknown.`
    unreadSources.push({ span, reason, ...nodeSetup })
    // The source may override any earlier variable.
    variables.clear()
  }
  for (const item of readKubernetesListField(container, 'env')) {
    const name = readManifestString(item, 'name')
    const value = name && resolveVariable(item, pod, { configMaps, variables })
    if (value) variables.set(name.value, { value, name: name.span })
  }
  return { variables, unreadSources }
}

interface VariableSources {
  readonly configMaps: ConfigMaps
  readonly variables: ReadonlyMap<string, ContainerVariable>
}

/** Resolves an `env` item. Returns undefined if the variable is not set. */
function resolveVariable(
  item: YamlNode,
  pod: PodInstance,
  { configMaps, variables }: VariableSources,
): MappedText | undefined {
  const literal = findManifestField(item, 'value')
  if (literal?.kind === 'scalar') return expandReferences(toMappedScalar(literal), variables)
  const source = findManifestField(item, 'valueFrom')
  if (!source) return { text: '', segments: [] }
  const reference = findManifestField(source, 'configMapKeyRef')
  const map = findConfigMapData(configMaps, reference)
  const entry = map?.get(readManifestString(reference, 'key')?.value ?? '')
  if (entry?.value) return entry.value
  if (map && !entry && readManifestBoolean(reference, 'optional') === true) return undefined
  const path = readManifestString(source, 'fieldRef', 'fieldPath')
  if (!path) return createUnknownValue(readManifestString(item, 'name')!.value, source.span)
  return resolveFieldRef(path.value, path.span, pod) ?? createComputedMappedText(runTimeValue, source.span)
}

const createUnknownValue = (name: string, span: Span): MappedText => createComputedMappedText(`\${${name}}`, span)

/** Resolves a `fieldRef` from the manifest. Returns undefined for a value that is only known at run time. */
function resolveFieldRef(path: string, span: Span, { name, object, template }: PodInstance): MappedText | undefined {
  if (path === 'metadata.name') return createComputedMappedText(name, span)
  if (path === 'metadata.namespace')
    return object.namespace === undefined ? undefined : createComputedMappedText(object.namespace, span)
  if (object.kind === 'StatefulSet' && path === "metadata.labels['apps.kubernetes.io/pod-index']")
    return createComputedMappedText(name.slice(name.lastIndexOf('-') + 1), span)
  const [, kind, key] = /^metadata\.(labels|annotations)\['([^']+)'\]$/.exec(path) ?? []
  const value = kind && key ? findManifestField(template, 'metadata', kind, key) : undefined
  return value?.kind === 'scalar' ? toMappedScalar(value) : undefined
}

/**
 * Expands `$(NAME)` to a variable that is already defined, and `$$` to a dollar sign. Any other reference is left
 * unchanged.
 */
export function expandReferences(value: MappedText, variables: ReadonlyMap<string, ContainerVariable>): MappedText {
  if (!value.text.includes('$')) return value
  const parts: MappedText[] = []
  const hasRoom = createInterpolationBudget(value)
  let offset = 0
  for (const match of value.text.matchAll(/\$\$|\$\(([^()]+)\)/g)) {
    const { index, 0: reference, 1: name } = match
    const resolved = name === undefined ? sliceMappedText(value, index, index + 1) : variables.get(name)?.value
    if (!resolved) continue
    parts.push(
      sliceMappedText(value, offset, index),
      !name || hasRoom(resolved) ? resolved : createComputedMappedText(`\${${name}}`, findMappedSpan(value)!),
    )
    offset = index + reference.length
  }
  return concatMappedText([...parts, sliceMappedText(value, offset)])
}
