/** Variables of a service: `environment` in both of its forms over `env_file`, over those of its image. */

import { cut, made, type PlacedText, placeOf } from '../../source/placed-text.ts'
import { joinPath } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { entryOf, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { ContainerVariable } from '../image/container.ts'
import { itemsOf } from './compose-files.ts'
import { type ComposeService, type LayeredValue, valuesOf } from './compose-service.ts'
import { textOf } from './compose-value.ts'
import { environmentFile } from './environment-file.ts'
import type { FilesAround } from './files-around.ts'
import type { Environment } from './interpolation.ts'

export interface ServiceVariables {
  readonly variables: ReadonlyMap<string, ContainerVariable>
  /** A file of variables is not here. */
  readonly mayBeElsewhere: boolean
}

export function variablesOfService(
  { byPath }: FilesAround,
  service: ComposeService,
  ofImage: ReadonlyMap<string, ContainerVariable>,
): ServiceVariables {
  const own = new Map<string, ContainerVariable>()
  for (const { node, of } of valuesOf(service, 'environment'))
    for (const { name, value } of written(node, of.environment))
      own.set(name.text, variable(name, value, of.environment))
  const known = [...own].flatMap(([name, { value }]) => (value.text === `\${${name}}` ? [] : [[name, value] as const]))
  const variables = new Map(ofImage)
  let mayBeElsewhere = false
  for (const { path, environment } of valuesOf(service, 'env_file').flatMap(filesNamed)) {
    const file = byPath.get(path)
    mayBeElsewhere ||= file === undefined
    // Values in such a file may name variables of the service, but those of the project come first.
    const around = new Map([...known, ...environment])
    for (const { name, value } of file ? environmentFile(file, around) : [])
      variables.set(name.text, variable(name, value, environment))
  }
  return { variables: new Map([...variables, ...own]), mayBeElsewhere }
}

/** The caller's value for a name alone. */
function variable(name: PlacedText, value: PlacedText | undefined, environment: Environment): ContainerVariable {
  const at: Span = placeOf(name)!
  return { value: value ?? environment.get(name.text) ?? made(`\${${name.text}}`, at), name: at }
}

function filesNamed({ node, of }: LayeredValue) {
  const items = node.kind === 'sequence' ? itemsOf(node) : [node]
  return items.flatMap(item => {
    const path = textOf(item.kind === 'mapping' ? entryOf(item, 'path')?.value : item, of.environment)
    return path ? [{ path: joinPath(of.folder, path.text), environment: of.environment }] : []
  })
}

/** `NAME: value` and `- NAME=value`. */
export function written(node: YamlNode, environment: Environment) {
  if (node.kind === 'mapping')
    return node.entries.flatMap(({ key, value }) => {
      const name = textOf(key, new Map())
      const isEmpty = value?.kind === 'scalar' && value.text === '' && value.style !== 'plain'
      return name ? [{ name, value: isEmpty ? made('', key.span) : textOf(value, environment) }] : []
    })
  return itemsOf(node).flatMap(item => {
    const text = textOf(item, environment)
    if (!text || text.text === '') return []
    const equals = text.text.indexOf('=')
    return [
      equals < 0 ? { name: text, value: undefined } : { name: cut(text, 0, equals), value: cut(text, equals + 1) },
    ]
  })
}
