/**
 * Reads the environment variables of a Compose service. `environment`, as a mapping or a list, overrides `env_file`,
 * which overrides the image's variables.
 */

import { createComputedMappedText, findMappedSpan, type MappedText, sliceMappedText } from '../../source/mapped-text.ts'
import { nodeSetup } from '../../source/not-analyzed.ts'
import type { Span } from '../../source/span.ts'
import { findYamlEntry, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { ContainerVariable } from '../image/container.ts'
import type { SkippedInput } from '../skipped-input.ts'
import { getYamlSequenceItems, resolveComposePath } from './compose-files.ts'
import { readComposeScalar } from './compose-scalar.ts'
import { type ComposeLayerValue, type ComposeService, getComposeLayerValues } from './compose-service.ts'
import { explainUnreadEnvFile, parseEnvFile } from './env-file.ts'
import type { ComposeInterpolationVariables } from './interpolation.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

export interface ServiceVariables {
  readonly variables: ReadonlyMap<string, ContainerVariable>
  /** The items of `env_file` that were not read. They may set any variable. */
  readonly unreadFiles: readonly SkippedInput[]
}

export function readServiceVariables(
  { byPath }: ComposeWorkspaceFiles,
  service: ComposeService,
  imageVariables: ReadonlyMap<string, ContainerVariable>,
): ServiceVariables {
  const inline = new Map<string, ContainerVariable>()
  const layers = getComposeLayerValues(service, 'environment')
  for (const [index, { node, composeFile }] of layers.entries()) {
    // `!reset` cannot remove an item from a list, and Compose merges two `environment` keys into a list.
    const canReset = index === 1 && layers[0]!.node.kind === 'mapping'
    for (const { name, value, isReset } of parseComposeVariableEntries(node, composeFile.environment))
      if (!isReset) inline.set(name.text, createVariable(name, value, composeFile.environment))
      else if (canReset) inline.delete(name.text)
  }
  const resolved = [...inline].flatMap(([name, { value }]) =>
    value.text === `\${${name}}` ? [] : [[name, value] as const],
  )

  const variables = new Map(imageVariables)
  const unreadFiles: SkippedInput[] = []
  const envFiles = getComposeLayerValues(service, 'env_file').flatMap(listEnvFiles)
  // A file that is listed again keeps its first position.
  for (const envFile of new Map(envFiles.map(item => [item.id, item])).values()) {
    const { path, environment, span, isOptional, isRaw } = envFile
    const file = byPath.get(path)
    if (!file && isOptional) continue

    const problem = explainUnreadEnvFile(file)
    if (problem) {
      unreadFiles.push({
        span,
        reason: `The \`env_file\` ${path} ${problem}, so the variables that it sets are unknown.`,
        ...nodeSetup,
      })
      // The file may override any earlier variable.
      variables.clear()
      continue
    }

    // Values in an env file may refer to the service's variables, but the project's variables take precedence.
    const scope = new Map([...resolved, ...environment])
    for (const { name, value } of parseEnvFile(file!, scope, isRaw))
      variables.set(name.text, createVariable(name, value, environment))
  }

  return { variables: new Map([...variables, ...inline]), unreadFiles }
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
    const { environment } = composeFile
    const readField = (key: string) =>
      readComposeScalar(item.kind === 'mapping' ? findYamlEntry(item, key)?.value : undefined, environment)?.text
    const path = readField('path') ?? readComposeScalar(item, environment)?.text
    if (path === undefined) return []
    const [isOptional, isRaw] = [readField('required') === 'false', readField('format') === 'raw']
    const id = `${composeFile.folder}/${path}`
    return [{ id, path: resolveComposePath(composeFile, path), environment, span: item.span, isOptional, isRaw }]
  })
}

interface VariableEntry {
  readonly name: MappedText
  readonly value: MappedText | undefined
  /** The entry has the tag `!reset`, which removes the variable. */
  readonly isReset?: boolean
}

/** Parses both `NAME: value` and `- NAME=value`. */
export function parseComposeVariableEntries(
  node: YamlNode,
  environment: ComposeInterpolationVariables,
): readonly VariableEntry[] {
  if (node.kind === 'mapping')
    return node.entries.flatMap(({ key, value }): VariableEntry[] => {
      const name = readComposeScalar(key, new Map())
      if (name && value?.tag === '!reset') return [{ name, value: undefined, isReset: true }]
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
