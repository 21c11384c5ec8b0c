/** Fields that a kustomization states by names of its own: numbers of replicas, images, and what is renamed. */

import { textBefore } from '../../../strings/text-ends.ts'
import type { YamlMapping, YamlNode, YamlScalar } from '../../../syntax/yaml/yaml-tree.ts'
import { fieldOf, itemsOf, textOf } from '../fields.ts'
import type { KubernetesObject } from '../objects.ts'
import { patchedByPaths } from './json-patch.ts'

export function withStatedFields(
  object: YamlMapping,
  { name, kind }: KubernetesObject,
  { root, renamed }: { readonly root: YamlMapping; readonly renamed: (name: string) => string },
): YamlMapping {
  const replicas = itemsOf(root, 'replicas').find(item => textOf(item, 'name')?.value === name.value)
  const service = kind === 'StatefulSet' ? fieldOf(object, 'spec', 'serviceName') : undefined
  const changes: (readonly [string, YamlNode | undefined])[] = [['/spec/replicas', fieldOf(replicas, 'count')]]
  if (service?.kind === 'scalar') changes.push(['/spec/serviceName', { ...service, text: renamed(service.text) }])
  itemsOf(object, 'spec', 'template', 'spec', 'containers').forEach((container, at) => {
    changes.push([`/spec/template/spec/containers/${at}/image`, statedImage(fieldOf(container, 'image'), root)])
  })
  const operations = changes.flatMap(([path, value]) => (value ? operation(path, value) : []))
  return operations.length === 0 ? object : patchedByPaths(object, operations)
}

/** `images: [{name: cassandra, newTag: 5.0.2}]`; undefined where nothing is said of the image. */
function statedImage(image: YamlNode | undefined, root: YamlMapping): YamlScalar | undefined {
  if (image?.kind !== 'scalar') return undefined
  const path = textBefore(image.text, '@')
  const tag = path.indexOf(':', path.lastIndexOf('/') + 1)
  const name = tag < 0 ? path : path.slice(0, tag)
  const stated = itemsOf(root, 'images').find(item => textOf(item, 'name')?.value === name)
  const [newName, newTag, digest] = ['newName', 'newTag', 'digest'].map(key => textOf(stated, key))
  const at = newTag ?? digest ?? newName
  if (!at) return undefined
  const rest = newTag ? `:${newTag.value}` : image.text.slice(name.length)
  return { ...image, text: `${newName?.value ?? name}${digest ? `@${digest.value}` : rest}`, span: at.span }
}

function operation(path: string, value: YamlNode): YamlMapping {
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
