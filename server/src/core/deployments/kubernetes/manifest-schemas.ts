/** CQL inside of manifests: texts of ConfigMaps, scripts, and commands of containers that hand it to cqlsh. */

import { type PlacedText, placeOf, renderedFrom } from '../../source/placed-text.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import { isSqlOrText } from '../../syntax/cql/schema-candidates.ts'
import { isCqlScript } from '../../syntax/cql/script-recognition.ts'
import { placedScalar } from '../../syntax/yaml/placed-scalar.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { cqlInShell, cqlInWords } from '../cql-inside/cql-in-shell.ts'
import { dataOf } from './config-maps.ts'
import { itemsOf } from './fields.ts'
import { type KubernetesObject, type Manifest, objectsOfKinds } from './objects.ts'
import { kindsOfWorkloads, templateOf } from './workloads.ts'

const kindsWithSchemas: ReadonlySet<string> = new Set(['ConfigMap', ...kindsOfWorkloads])
const statement = /\b(?:create|alter|drop)\s+(?:keyspace|table|columnfamily|type|materialized|index|role)\b/i

/** Documents without a statement are not read. Paths lie below the declaring file: what stands nearest has the CQL. */
export function schemasOf(manifests: readonly Manifest[]): readonly RenderedFile[] {
  const speaking = manifests.filter(({ file, part }) => statement.test(file.text.slice(part.start, part.end)))
  return objectsOfKinds(speaking, kindsWithSchemas).flatMap(object => {
    const texts = object.kind === 'ConfigMap' ? textsOfData(object) : textsOfCommands(object)
    return texts.flatMap((text, at) => {
      const place = placeOf(text)
      const path = `${object.file.path}/${object.name.value}/${at + 1}.cql`
      return place ? [renderedFrom(text, path, place)] : []
    })
  })
}

/** By their names or by what calls them: any other text that looks like CQL may be another program's. */
function textsOfData(object: KubernetesObject): readonly PlacedText[] {
  return [...dataOf(object)].flatMap(([name, { value }]) => {
    const isScript = /\.cql$/i.test(name) || (isSqlOrText(name) && isCqlScript(value.text))
    return isScript ? [value] : cqlInShell(value)
  })
}

function textsOfCommands(object: KubernetesObject): readonly PlacedText[] {
  const template = templateOf(object)
  const containers = ['initContainers', 'containers'].flatMap(key => itemsOf(template, 'spec', key))
  return containers.flatMap(container => [
    ...cqlInWords([...wordsOf(container, 'command'), ...wordsOf(container, 'args')]),
    ...cqlInWords(wordsOf(container, 'lifecycle', 'postStart', 'exec', 'command')),
  ])
}

function wordsOf(container: YamlNode, ...path: readonly string[]): readonly PlacedText[] {
  return itemsOf(container, ...path).flatMap(item => (item.kind === 'scalar' ? [placedScalar(item)] : []))
}
