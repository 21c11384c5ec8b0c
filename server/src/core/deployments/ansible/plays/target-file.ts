/** Which file of a node a task writes, by the name that it gets there. */

import { toStringOrTemplate } from '../inventory/variables-file.ts'
import { renderValue } from '../jinja/filling.ts'
import type { EvaluationContext } from '../jinja/filter.ts'
import type { JinjaValue } from '../jinja/value.ts'

export type TargetFileKind = 'yaml' | 'rackdc' | 'topology' | 'jvm-options' | 'environment' | 'wireguard'

export interface TargetFile {
  readonly kind: TargetFileKind
  /** As parsers know it. */
  readonly name: string
}

const targetPatterns: readonly (readonly [RegExp, TargetFileKind, string?])[] = [
  [/^cassandra(?:[_-](?:latest|[\d.x]+))?\.ya?ml$/i, 'yaml', 'cassandra.yaml'],
  [/rackdc/i, 'rackdc', 'cassandra-rackdc.properties'],
  [/topology\.properties$/i, 'topology', 'cassandra-topology.properties'],
  [/^jvm\d*(?:-server)?\.options$/i, 'jvm-options'],
  [/^cassandra-env\.sh$/i, 'environment', 'cassandra-env.sh'],
  [/^(?:wg|wireguard)[\w.-]*\.conf$/i, 'wireguard'],
]

export function matchTargetFile(name: string): TargetFile | undefined {
  const match = targetPatterns.find(([pattern]) => pattern.test(name))
  return match && { kind: match[1], name: match[2] ?? name }
}

/** Whether a task may write a file of a node, before anything is filled in. */
export function mayBeTargetFile(...names: readonly JinjaValue[]): boolean {
  return names.some(name => {
    if (name.kind !== 'text' && name.kind !== 'template') return name.kind !== 'nothing'
    const fileName = getLastComponent(name.text)
    return (
      fileName.includes('{{') ||
      /\.conf$/.test(fileName) ||
      matchTargetFile(fileName.replace(/\.j2$/, '')) !== undefined
    )
  })
}

/** Behind the last slash that stands in no expression. */
function getLastComponent(path: string): string {
  const masked = path.replace(/\{\{[^{}]*\}\}/g, match => 'x'.repeat(match.length))
  return path.slice(masked.lastIndexOf('/', masked.length - 2) + 1)
}

/** The last part of a path, filled in; undefined where files do not tell. */
export function renderFileName(path: JinjaValue, context: EvaluationContext): string | undefined {
  if (path.kind !== 'text' && path.kind !== 'template') return undefined
  const fileName = getLastComponent(path.text)
  if (!fileName.includes('{{')) return fileName
  const value = renderValue(toStringOrTemplate(fileName, path.span!), context)
  return value.kind === 'text' ? value.text.slice(value.text.lastIndexOf('/') + 1) : undefined
}
