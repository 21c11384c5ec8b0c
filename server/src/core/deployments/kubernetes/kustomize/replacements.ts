/** Implements `replacements`, which copy a field of one object into fields of others. */
import { inputLimits } from '../../../source/limits.ts'
import { parseKubernetesYaml } from '../../../syntax/yaml/tool-yaml.ts'
import type { YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { skipNodes } from '../../skipped-input.ts'
import type { KubernetesObject } from '../objects.ts'
import {
  findManifestField,
  readKubernetesListField,
  readManifestBoolean,
  readManifestString,
} from '../resource-fields.ts'
import { findKustomizeInput, type KustomizeContext, markObjectUnknown } from './kustomization-file.ts'
import { replaceRoot } from './patches.ts'
import { matchesSelector } from './selectors.ts'
import { createScalar, getAtPath, setField } from './tree-edits.ts'

export function applyReplacements(
  objects: readonly KubernetesObject[],
  context: KustomizeContext,
): readonly KubernetesObject[] {
  return readKubernetesListField(context.kustomization.root, 'replacements').reduce((current, item) => {
    const path = readManifestString(item, 'path')?.value
    const file = path === undefined ? undefined : findKustomizeInput(context, path)
    const root = path === undefined ? item : file && parseKubernetesYaml(file).root
    const skipped = skipNodes(item.span, 'The file of these replacements was not found in the workspace')
    if (!root) return current.map(object => markObjectUnknown(object, skipped))
    return (root.kind === 'sequence' ? readKubernetesListField(root) : [root]).reduce(applyReplacement, current)
  }, objects)
}

function applyReplacement(objects: readonly KubernetesObject[], replacement: YamlNode): readonly KubernetesObject[] {
  const value = readSource(objects, replacement)
  const skipped = skipNodes(replacement.span, 'Foretell cannot follow this replacement')
  const applyTarget = (object: KubernetesObject, target: YamlNode): KubernetesObject => {
    const isSelected = matchesSelector(findManifestField(target, 'select') ?? target, object)
    const rejections = readKubernetesListField(target, 'reject').map(selector => matchesSelector(selector, object))
    if (isSelected === false || rejections.includes(true)) return object
    const isCertain = isSelected && !rejections.includes(undefined)
    return (isCertain && value && writeTarget(object, target, value)) || markObjectUnknown(object, skipped)
  }
  return objects.map(object => readKubernetesListField(replacement, 'targets').reduce(applyTarget, object))
}

function readSource(objects: readonly KubernetesObject[], replacement: YamlNode): YamlNode | undefined {
  const source = findManifestField(replacement, 'source')
  if (!source) return findManifestField(replacement, 'sourceValue')
  const [object, ...others] = objects.filter(candidate => matchesSelector(source, candidate) !== false)
  // The values of a Secret must never reach a rendered file.
  if (!object || others.length > 0 || object.kind === 'Secret' || object.skipped?.length) return undefined
  if (findManifestField(source, 'options', 'delimiter')) return undefined
  const fieldPath = readManifestString(source, 'fieldPath')?.value ?? 'metadata.name'
  // The final name of a ConfigMap may have a hash, but references are resolved without it.
  if (fieldPath === 'metadata.name') return createScalar(object.name.value, object.name.span)
  if (fieldPath === 'metadata.namespace')
    return object.namespace === undefined ? undefined : createScalar(object.namespace, source.span)
  const [path] = resolveFieldPath(object.root, fieldPath)
  return path && getAtPath(object.root, path)
}

/** Returns undefined if a field is missing or an option is not supported. */
function writeTarget(object: KubernetesObject, target: YamlNode, value: YamlNode): KubernetesObject | undefined {
  const mayCreate = readManifestBoolean(target, 'options', 'create') === true
  const fieldPaths = readKubernetesListField(target, 'fieldPaths').map(item => readManifestString(item)?.value ?? '')
  let { root } = object
  for (const fieldPath of fieldPaths.length > 0 ? fieldPaths : ['metadata.name']) {
    const paths = resolveFieldPath(root, fieldPath)
    if (paths.length === 0) return undefined
    for (const path of paths) {
      const current = getAtPath(root, path)
      const replaced = current || mayCreate ? replacePart(current, value, target) : undefined
      if (!replaced) return undefined
      root = setField(root, path, replaced)
    }
  }
  return replaceRoot(object, root)
}

/** With a delimiter, only the part at `index` is replaced. An index outside the parts adds one. */
function replacePart(current: YamlNode | undefined, value: YamlNode, target: YamlNode): YamlNode | undefined {
  const delimiter = readManifestString(target, 'options', 'delimiter')?.value
  if (value.kind !== 'scalar') return undefined
  if (delimiter === undefined) return value
  if (current?.kind !== 'scalar' || current.text.length + value.text.length > 10_000) return undefined
  const index = Number(readManifestString(target, 'options', 'index')?.value ?? 0)
  const parts = current.text.split(delimiter).toSpliced(Math.max(0, index), index < 0 ? 0 : 1, value.text)
  return createScalar(parts.join(delimiter), value.span)
}

/** Resolves a path such as `spec.containers.[name=db].env.0.value` to keys and indexes. */
function resolveFieldPath(root: YamlNode, fieldPath: string): readonly (readonly string[])[] {
  const steps = fieldPath.match(/\[[^\]]*\]?|[^.[]+/g) ?? []
  if (steps.length === 0 || steps.length > inputLimits.yamlDepth.max) return []
  const expand = (path: readonly string[], step: string): (readonly string[])[] => {
    const node = getAtPath(root, path)
    const name = step.startsWith('[') ? step.slice(1, -1) : step
    const [key = '', expected] = name.split('=')
    if (node?.kind !== 'sequence') return expected === undefined && name !== '*' ? [[...path, name]] : []
    const matches = (item: YamlNode | undefined, index: number) =>
      name === '*' || (expected === undefined ? name === `${index}` : readManifestString(item, key)?.value === expected)
    return node.items.flatMap((item, index) => (matches(item, index) ? [[...path, `${index}`]] : []))
  }
  return steps.reduce<(readonly string[])[]>((paths, step) => paths.flatMap(path => expand(path, step)), [[]])
}
