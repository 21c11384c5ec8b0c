/** Applies Kustomize's built-in transformers: names, namespace, labels, annotations, `replicas` and `images`. */

import { substringBefore } from '../../../strings/trim.ts'
import type { YamlMapping, YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import type { KubernetesObject } from '../objects.ts'
import {
  findManifestField,
  findManifestMapping,
  readKubernetesListField,
  readManifestBoolean,
  readManifestString,
} from '../resource-fields.ts'
import { type Kustomization, renameObject } from './kustomization-file.ts'
import { listObjectNames } from './selectors.ts'
import { createScalar, setField } from './tree-edits.ts'

export function transformMetadata(
  objects: readonly KubernetesObject[],
  { root }: Kustomization,
): readonly KubernetesObject[] {
  const [prefix = '', suffix = '', namespace] = ['namePrefix', 'nameSuffix', 'namespace'].map(
    key => readManifestString(root, key)?.value,
  )
  const services = objects.filter(({ kind }) => kind === 'Service')
  return objects.map(object => {
    const name = { ...object.name, value: `${prefix}${object.name.value}${suffix}` }
    const renamed = renameObject(object, { name, namespace: namespace ?? object.namespace })
    const labeled = addLabels(object, root)
    // A reference follows the object that it names only if that object is part of the build.
    const reference = object.kind === 'StatefulSet' ? readManifestString(labeled, 'spec', 'serviceName') : undefined
    const service =
      reference &&
      (services.find(({ name }) => name.value === reference.value) ??
        services.find(candidate => listObjectNames(candidate).includes(reference.value)))
    const serviceName = service && createScalar(`${prefix}${service.name.value}${suffix}`, reference.span)
    return { ...renamed, root: serviceName ? setField(labeled, ['spec', 'serviceName'], serviceName) : labeled }
  })
}

function addLabels(object: KubernetesObject, root: YamlNode | undefined): YamlMapping {
  const hasTemplate = findManifestField(object.root, 'spec', 'template') !== undefined
  const listPaths = (field: string, includesTemplate: boolean, includesSelector: boolean) => [
    ['metadata', field],
    ...(hasTemplate && includesTemplate ? [['spec', 'template', 'metadata', field]] : []),
    ...(object.kind === 'Service' && includesSelector ? [['spec', 'selector']] : []),
  ]
  const groups = [
    ...readKubernetesListField(root, 'labels').map(item => {
      const [templates, selectors] = ['includeTemplates', 'includeSelectors'].map(
        key => readManifestBoolean(item, key) === true,
      )
      return {
        pairs: findManifestMapping(item, 'pairs'),
        paths: listPaths('labels', templates! || selectors!, selectors!),
      }
    }),
    { pairs: findManifestMapping(root, 'commonLabels'), paths: listPaths('labels', true, true) },
    { pairs: findManifestMapping(root, 'commonAnnotations'), paths: listPaths('annotations', true, false) },
  ]
  let result = object.root
  for (const { pairs, paths } of groups)
    for (const { key, value } of pairs?.entries ?? [])
      for (const path of paths) result = value ? setField(result, [...path, key.text], value) : result
  return result
}

const scalableKinds: ReadonlySet<string> = new Set(['StatefulSet', 'Deployment', 'ReplicaSet', 'ReplicationController'])

export function transformWorkload(object: KubernetesObject, { root }: Kustomization): KubernetesObject {
  const names = listObjectNames(object)
  const replicas = readKubernetesListField(root, 'replicas').findLast(item =>
    names.includes(readManifestString(item, 'name')?.value ?? ''),
  )
  const count = scalableKinds.has(object.kind) ? findManifestField(replicas, 'count') : undefined
  let result = count ? setField(object.root, ['spec', 'replicas'], count) : object.root
  const overrides = ['images', 'imageTags'].flatMap(key => readKubernetesListField(root, key))
  const path = object.kind === 'Pod' ? ['spec', 'containers'] : ['spec', 'template', 'spec', 'containers']
  for (const [index, container] of readKubernetesListField(result, ...path).entries()) {
    const image = findManifestField(container, 'image')
    const transformed = image && overrides.reduce(transformImage, image)
    if (transformed && transformed !== image) result = setField(result, [...path, `${index}`, 'image'], transformed)
  }
  return result === object.root ? object : { ...object, root: result }
}

/** Applies an item such as `{name: cassandra, newTag: 5.0.2}`. */
function transformImage(image: YamlNode, override: YamlNode): YamlNode {
  if (image.kind !== 'scalar') return image
  const path = substringBefore(image.text, '@')
  const colon = path.indexOf(':', path.lastIndexOf('/') + 1)
  const name = colon < 0 ? path : path.slice(0, colon)
  const [match, newName, newTag, digest] = ['name', 'newName', 'newTag', 'digest'].map(key =>
    readManifestString(override, key),
  )
  const origin = newTag ?? digest ?? newName
  if (!origin || (match?.value !== name && match?.value !== path)) return image
  const suffix = `${newTag ? `:${newTag.value}` : ''}${digest ? `@${digest.value}` : ''}`
  return createScalar(`${newName?.value ?? name}${suffix || image.text.slice(name.length)}`, origin.span)
}
