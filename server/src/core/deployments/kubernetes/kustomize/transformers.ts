/** Applies Kustomize's built-in transformers to an object: `replicas`, `images`, and the name prefix and suffix. */

import { substringBefore } from '../../../strings/trim.ts'
import type { YamlMapping, YamlNode, YamlScalar } from '../../../syntax/yaml/yaml-tree.ts'
import type { KubernetesObject } from '../objects.ts'
import { findManifestField, readKubernetesListField, readManifestString } from '../resource-fields.ts'
import { applyJsonPatch } from './json-patch.ts'

export function applyKustomizeTransformers(
  object: YamlMapping,
  { name, kind }: KubernetesObject,
  { root, rename }: { readonly root: YamlMapping; readonly rename: (name: string) => string },
): YamlMapping {
  const replicas = readKubernetesListField(root, 'replicas').find(
    item => readManifestString(item, 'name')?.value === name.value,
  )
  const service = kind === 'StatefulSet' ? findManifestField(object, 'spec', 'serviceName') : undefined
  const changes: (readonly [string, YamlNode | undefined])[] = [
    ['/spec/replicas', findManifestField(replicas, 'count')],
  ]
  if (service?.kind === 'scalar') changes.push(['/spec/serviceName', { ...service, text: rename(service.text) }])
  readKubernetesListField(object, 'spec', 'template', 'spec', 'containers').forEach((container, index) => {
    changes.push([
      `/spec/template/spec/containers/${index}/image`,
      transformImage(findManifestField(container, 'image'), root),
    ])
  })
  const operations = changes.flatMap(([path, value]) => (value ? createReplaceOperation(path, value) : []))
  return operations.length === 0 ? object : applyJsonPatch(object, operations)
}

/** Applies `images: [{name: cassandra, newTag: 5.0.2}]`. Returns undefined if no entry changes the image. */
function transformImage(image: YamlNode | undefined, root: YamlMapping): YamlScalar | undefined {
  if (image?.kind !== 'scalar') return undefined
  const path = substringBefore(image.text, '@')
  const tag = path.indexOf(':', path.lastIndexOf('/') + 1)
  const name = tag < 0 ? path : path.slice(0, tag)
  const override = readKubernetesListField(root, 'images').find(
    item => readManifestString(item, 'name')?.value === name,
  )
  const [newName, newTag, digest] = ['newName', 'newTag', 'digest'].map(key => readManifestString(override, key))
  const origin = newTag ?? digest ?? newName
  if (!origin) return undefined
  const suffix = newTag ? `:${newTag.value}` : image.text.slice(name.length)
  return { ...image, text: `${newName?.value ?? name}${digest ? `@${digest.value}` : suffix}`, span: origin.span }
}

function createReplaceOperation(path: string, value: YamlNode): YamlMapping {
  const { span } = value
  const scalar = (text: string): YamlScalar => ({ kind: 'scalar', text, style: 'plain', placeholder: false, span })
  const pairs: readonly (readonly [string, YamlNode])[] = [
    ['op', scalar('replace')],
    ['path', scalar(path)],
    ['value', value],
  ]
  const entries = pairs.map(([name, node]) => ({ key: scalar(name), value: node, span }))
  return { kind: 'mapping', entries, flow: true, span }
}
