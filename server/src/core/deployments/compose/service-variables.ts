/**
 * Reads the environment variables of a Compose service. `environment`, as a mapping or a list, overrides `env_file`,
 * which overrides the image's variables.
 */

import { createComputedMappedText, findMappedSpan, type MappedText, sliceMappedText } from '../../source/mapped-text.ts'
import { joinPath } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { findYamlEntry, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { ContainerVariable } from '../image/container.ts'
import { getYamlSequenceItems } from './compose-files.ts'
import { readComposeScalar } from './compose-scalar.ts'
import { type ComposeLayerValue, type ComposeService, getComposeLayerValues } from './compose-service.ts'
import { parseEnvFile } from './env-file.ts'
import type { ComposeInterpolationVariables } from './interpolation.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

export interface ServiceVariables {
  readonly variables: ReadonlyMap<string, ContainerVariable>
  /** An `env_file` is missing from the workspace, so more variables may be set. */
  readonly hasMissingEnvFile: boolean
}

export function readServiceVariables(
  { byPath }: ComposeWorkspaceFiles,
  service: ComposeService,
  imageVariables: ReadonlyMap<string, ContainerVariable>,
): ServiceVariables {
  const inline = new Map<string, ContainerVariable>()
  for (const { node, composeFile } of getComposeLayerValues(service, 'environment'))
    for (const { name, value } of parseComposeVariableEntries(node, composeFile.environment))
      inline.set(name.text, createVariable(name, value, composeFile.environment))
  const resolved = [...inline].flatMap(([name, { value }]) =>
    value.text === `\${${name}}` ? [] : [[name, value] as const],
  )
  const variables = new Map(imageVariables)
  let hasMissingEnvFile = false
  for (const { path, environment } of getComposeLayerValues(service, 'env_file').flatMap(listEnvFiles)) {
    const file = byPath.get(path)
    hasMissingEnvFile ||= file === undefined
    // Values in an env file may refer to the service's variables, but the project's variables take precedence.
    const scope = new Map([...resolved, ...environment])
    for (const { name, value } of file ? parseEnvFile(file, scope) : [])
      variables.set(name.text, createVariable(name, value, environment))
  }
  return { variables: new Map([...variables, ...inline]), hasMissingEnvFile }
}

/** Creates a container variable. A name without a value takes its value from the caller's environment. */
function createVariable(
  name: MappedText,
  value: MappedText | undefined,
  environment: ComposeInterpolationVariables,
): ContainerVariable {
  const span: Span = findMappedSpan(name)!
  return {
    value: value ?? environment.get(name.text) ?? createComputedMappedText(`\${${name.text}}`, span),
    name: span,
  }
}

function listEnvFiles({ node, composeFile }: ComposeLayerValue) {
  const items = node.kind === 'sequence' ? getYamlSequenceItems(node) : [node]
  return items.flatMap(item => {
    const path = readComposeScalar(
      item.kind === 'mapping' ? findYamlEntry(item, 'path')?.value : item,
      composeFile.environment,
    )
    return path ? [{ path: joinPath(composeFile.folder, path.text), environment: composeFile.environment }] : []
  })
}

/** Parses both `NAME: value` and `- NAME=value`. */
export function parseComposeVariableEntries(node: YamlNode, environment: ComposeInterpolationVariables) {
  if (node.kind === 'mapping')
    return node.entries.flatMap(({ key, value }) => {
      const name = readComposeScalar(key, new Map())
      const isEmpty = value?.kind === 'scalar' && value.text === '' && value.style !== 'plain'
      return name
        ? [{ name, value: isEmpty ? createComputedMappedText('', key.span) : readComposeScalar(value, environment) }]
        : []
    })
  return getYamlSequenceItems(node).flatMap(item => {
    const text = readComposeScalar(item, environment)
    if (!text || text.text === '') return []
    const equals = text.text.indexOf('=')
    return [
      equals < 0
        ? { name: text, value: undefined }
        : { name: sliceMappedText(text, 0, equals), value: sliceMappedText(text, equals + 1) },
    ]
  })
}
