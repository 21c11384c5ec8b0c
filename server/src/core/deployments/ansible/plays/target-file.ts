/** Identifies which configuration file of a node a task writes, by the name of its destination. */

import { toJinjaStringOrTemplate } from '../inventory/variables-file.ts'
import type { JinjaEvaluationContext } from '../jinja/evaluation-context.ts'
import type { JinjaValue } from '../jinja/value.ts'
import { renderJinjaValue } from '../jinja/value-rendering.ts'

export type AnsibleDestinationKind = 'yaml' | 'rackdc' | 'topology' | 'jvm-options' | 'environment' | 'wireguard'

export interface AnsibleDestinationFile {
  readonly kind: AnsibleDestinationKind
  /** The canonical file name, which parsers recognize. */
  readonly name: string
}

const targetPatterns: readonly (readonly [RegExp, AnsibleDestinationKind, string?])[] = [
  [/^cassandra(?:[_-](?:latest|[\d.x]+))?\.ya?ml$/i, 'yaml', 'cassandra.yaml'],
  [/rackdc/i, 'rackdc', 'cassandra-rackdc.properties'],
  [/topology\.properties$/i, 'topology', 'cassandra-topology.properties'],
  [/^jvm\d*(?:-server)?\.options$/i, 'jvm-options'],
  [/^cassandra-env\.sh$/i, 'environment', 'cassandra-env.sh'],
  [/^(?:wg|wireguard)[\w.-]*\.conf$/i, 'wireguard'],
]

export function matchAnsibleTargetFile(name: string): AnsibleDestinationFile | undefined {
  const match = targetPatterns.find(([pattern]) => pattern.test(name))
  return match && { kind: match[1], name: match[2] ?? name }
}

/** Checks whether a task may write a configuration file of a node, without rendering its paths. */
export function mayWriteNodeConfigFile(...names: readonly JinjaValue[]): boolean {
  return names.some(name => {
    if (name.kind !== 'text' && name.kind !== 'template') return name.kind !== 'nothing'
    const fileName = getLastComponent(name.text)
    return (
      fileName.includes('{{') ||
      /\.conf$/.test(fileName) ||
      matchAnsibleTargetFile(fileName.replace(/\.j2$/, '')) !== undefined
    )
  })
}

/** Returns the part of a path after the last slash that is not inside an expression. */
function getLastComponent(path: string): string {
  const masked = path.replace(/\{\{[^{}]*\}\}/g, match => 'x'.repeat(match.length))
  return path.slice(masked.lastIndexOf('/', masked.length - 2) + 1)
}

/** Renders the last component of a path. Returns undefined if the files do not determine it. */
export function renderJinjaFileName(path: JinjaValue, context: JinjaEvaluationContext): string | undefined {
  if (path.kind !== 'text' && path.kind !== 'template') return undefined
  const fileName = getLastComponent(path.text)
  if (!fileName.includes('{{')) return fileName
  const value = renderJinjaValue(toJinjaStringOrTemplate(fileName, path.span!), context)
  return value.kind === 'text' ? value.text.slice(value.text.lastIndexOf('/') + 1) : undefined
}
