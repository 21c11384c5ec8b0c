/** Applies the patches of a kustomization: strategic merge patches and JSON patches, from files or inline. */
import { memoize } from '../../../cache/memoize.ts'
import { toRenderedFile } from '../../../source/mapped-text.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { toMappedScalar } from '../../../syntax/yaml/mapped-scalar.ts'
import { parseKubernetesYaml, splitYamlDocuments } from '../../../syntax/yaml/tool-yaml.ts'
import type { YamlMapping, YamlNode, YamlScalar } from '../../../syntax/yaml/yaml-tree.ts'
import { skipNodes } from '../../skipped-input.ts'
import type { KubernetesObject } from '../objects.ts'
import {
  findManifestField,
  readKubernetesListField,
  readManifestBoolean,
  readManifestString,
} from '../resource-fields.ts'
import { applyJsonPatch } from './json-patch.ts'
import { findKustomizeInput, type KustomizeContext, markObjectUnknown, renameObject } from './kustomization-file.ts'
import { matchesSelector, namesObject } from './selectors.ts'
import { applyStrategicMerge, readPatchDirective, removeDuplicateVariables } from './strategic-merge.ts'

/** Applies the patches that one field lists, in order. */
export function applyPatches(
  objects: readonly KubernetesObject[],
  context: KustomizeContext,
  field: 'patchesStrategicMerge' | 'patches' | 'patchesJson6902',
): readonly KubernetesObject[] {
  return readKubernetesListField(context.kustomization.root, field).reduce((current, item) => {
    const documents = loadPatch(item, context)
    const target = findManifestField(item, 'target')
    return current.flatMap(object => {
      const isTarget = target ? matchesSelector(target, object) : true
      const fail = (problem: string) => markObjectUnknown(object, skipNodes(item.span, problem))
      if (isTarget === false) return object
      if (isTarget === undefined) return fail('Foretell cannot evaluate the target of this patch')
      if (!documents) return fail('This patch was not found in the workspace or is not valid YAML')
      const applicable = target ? documents : documents.filter(document => namesObject(document, object))
      if (applicable.some(document => readPatchDirective(document) === 'delete')) return []
      const mayRename = readManifestBoolean(item, 'options', 'allowNameChange') === true
      const patched = applicable.reduce<KubernetesObject | undefined>(
        (result, document) => result && applyDocument(result, document, mayRename),
        object,
      )
      return patched ?? fail('An operation of this patch fails or is not supported')
    })
  }, objects)
}

/** Returns the documents of a patch, or undefined if it cannot be read. */
function loadPatch(item: YamlNode, context: KustomizeContext): readonly YamlNode[] | undefined {
  const isInline = item.kind === 'scalar' && /[\n{]/.test(item.text)
  const inline = isInline ? item : findManifestField(item, 'patch')
  if (inline?.kind === 'scalar') return parseDocuments(toInlineFile(inline))
  const path = readManifestString(item) ?? readManifestString(item, 'path')
  const file = path && findKustomizeInput(context, path.value)
  return file && parseDocuments(file)
}

const toInlineFile = memoize(
  (scalar: YamlScalar): SourceFile => toRenderedFile(toMappedScalar(scalar), scalar.span.file.path, scalar.span),
)

function parseDocuments(file: SourceFile): readonly YamlNode[] | undefined {
  const documents = splitYamlDocuments(file.text).map(range => parseKubernetesYaml(file, range))
  if (documents.some(({ problem }) => problem)) return undefined
  return documents.flatMap(({ root }) => (root && root.kind !== 'scalar' ? [root] : []))
}

function applyDocument(object: KubernetesObject, patch: YamlNode, mayRename: boolean): KubernetesObject | undefined {
  if (patch.kind === 'scalar') return undefined
  if (patch.kind === 'mapping') {
    const isBuiltIn = ['', 'apps', 'batch'].includes(object.group)
    const root = applyStrategicMerge(isBuiltIn ? removeDuplicateVariables(object.root) : object.root, patch, isBuiltIn)
    return mayRename ? replaceRoot(object, root) : { ...object, root }
  }
  const root = applyJsonPatch(object.root, patch.items)
  return root && replaceRoot(object, root)
}

/** Replaces the tree of an object, and renames the object if the new tree has another name or namespace. */
export function replaceRoot(object: KubernetesObject, root: YamlMapping): KubernetesObject {
  const readChanged = (key: string) => {
    const isSame = findManifestField(root, 'metadata', key) === findManifestField(object.root, 'metadata', key)
    return isSame ? undefined : readManifestString(root, 'metadata', key)
  }
  const id = {
    name: readChanged('name') ?? object.name,
    namespace: readChanged('namespace')?.value ?? object.namespace,
  }
  return { ...renameObject(object, id), root }
}
