/** Matches objects against the `target` of a patch, or the `select` of a replacement. */
import type { YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { compilePythonRegex } from '../../ansible/python-regex.ts'
import type { KubernetesObject } from '../objects.ts'
import { findManifestField, readManifestString } from '../resource-fields.ts'

/** Lists the names of an object, because an overlay may use one that a base has changed since. */
export const listObjectNames = ({ name, earlierIds = [] }: KubernetesObject): readonly string[] => [
  name.value,
  ...earlierIds.map(id => id.name),
]

const listNamespaces = ({ namespace, earlierIds = [] }: KubernetesObject): readonly string[] =>
  [namespace, ...earlierIds.map(id => id.namespace)].map(name => name ?? 'default')

/** Returns undefined if the result depends on a form that is not supported. */
export function matchesSelector(selector: YamlNode, object: KubernetesObject): boolean | undefined {
  const read = (key: string) => readManifestString(selector, key)?.value
  const version = readManifestString(object.root, 'apiVersion')?.value.split('/').at(-1) ?? ''
  const results = [
    matchesPattern(read('kind'), [object.kind]),
    matchesPattern(read('group'), [object.group]),
    matchesPattern(read('version'), [version]),
    matchesPattern(read('name'), listObjectNames(object)),
    matchesPattern(read('namespace'), listNamespaces(object)),
    ...matchRequirements(read('labelSelector'), findManifestField(object.root, 'metadata', 'labels')),
    ...matchRequirements(read('annotationSelector'), findManifestField(object.root, 'metadata', 'annotations')),
  ]
  if (results.includes(false)) return false
  return results.includes(undefined) ? undefined : true
}

/** Checks whether a patch without a target names an object. */
export function namesObject(patch: YamlNode, object: KubernetesObject): boolean {
  const namespace = readManifestString(patch, 'metadata', 'namespace')?.value
  return (
    readManifestString(patch, 'kind')?.value === object.kind &&
    listObjectNames(object).includes(readManifestString(patch, 'metadata', 'name')?.value ?? '') &&
    (namespace === undefined || listNamespaces(object).includes(namespace))
  )
}

/** Go and Python agree on the syntax that `compilePythonRegex` accepts. */
function matchesPattern(pattern: string | undefined, values: readonly string[]): boolean | undefined {
  if (pattern === undefined || values.includes(pattern)) return true
  if (/^[\w-]*$/.test(pattern)) return false
  const expression = compilePythonRegex(pattern)
  return expression && values.some(value => expression.matches(value))
}

/** Evaluates each requirement of a label selector: `a=b`, `a!=b`, `a in (b, c)`, `a notin (b)`, `a` or `!a`. */
function matchRequirements(selector: string | undefined, labels: YamlNode | undefined): (boolean | undefined)[] {
  return (selector?.match(/(?:[^,(]|\([^)]*\)?)+/g) ?? []).map(requirement => {
    const [first = '', operator, ...values] = requirement.match(/[\w./-]+|[!=]=?|[<>]/g) ?? []
    if (first === '!') return findManifestField(labels, operator ?? '') === undefined
    if (operator === undefined) return findManifestField(labels, first) !== undefined
    const isListed = values.includes(readManifestString(labels, first)?.value ?? '')
    if (['=', '==', 'in'].includes(operator)) return isListed
    return ['!=', 'notin'].includes(operator) ? !isListed : undefined
  })
}
