/** Finds where the operator must set a cassandra.yaml setting of a deployed node. */
import { listImageVariables } from '../../deployments/image/image-variables.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import type { Node } from '../../model/node/node.ts'
import { getOriginChain, isDeploymentDefault, resolveOrigin } from '../../source/rendered-file.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import { trimChars } from '../../strings/trim.ts'
import type { YamlChange } from '../output/yaml-changes.ts'
import { formatSourceLocation, getDeclaredName, getNodePlatform } from './platform.ts'

export interface SettingLocation {
  /** Follows the word "In". */
  readonly place: string
  /** The variable that holds the setting, if it is not set under its own name. */
  readonly variable?: string | undefined
  /** What to do before the setting can be set there. */
  readonly preparation?: string
}

/** `isClusterWide` tells whether every node gets the same change. */
export function findSettingLocation(node: Node, change: YamlChange, isClusterWide: boolean): SettingLocation {
  const target = node.deployed!.settingsLocation
  const { path } = resolveOrigin(node.span).file
  const current = change.from && !isDeploymentDefault(change.from.span) ? change.from.span : undefined
  if (target?.kind === 'field') {
    if (current && isClusterWide) return { place: formatSourceLocation(current) }
    const isPerDatacenter = getNodePlatform(node) === 'k8ssandra' && !isClusterWide
    const place = isPerDatacenter
      ? `${code('config.cassandraYaml')} of datacenter ${getDeclaredName(node)} (${formatSourceLocation(node.span)})`
      : `${code(target.name)} in ${getNodePlatform(node) === 'k8ssandra' ? path : formatSourceLocation(node.span)}`
    return { place }
  }
  const variable = findVariable(node, change)
  if (current) return { place: formatValueLocation(current), variable }
  if (variable) return { place: `the environment variables in ${path}`, variable }
  if (!target || target.kind === 'file') return { place: target?.path ?? path }
  const folder = target.kind === 'mount' ? '/etc/cassandra' : '/bitnami/cassandra/conf'
  const preparation = joinSentences(
    'The image has no variable for these settings.',
    `In ${path}, mount a cassandra.yaml at ${folder}/cassandra.yaml.`,
    'Copy it from the image that the node will run.',
    'Each node needs its own writable copy, because the image edits the file at startup.',
  )
  return { place: 'the mounted cassandra.yaml', preparation }
}

/** A value that a template assembles from several variables, such as a seed list, is changed in the template. */
function formatValueLocation(span: Span): string {
  const chain = getOriginChain(span)
  const isAssembled = !getSpanText(chain.at(-1)!).includes(trimChars(getSpanText(span), `"'`))
  return formatSourceLocation(isAssembled ? chain[0] : span)
}

/** Finds the environment variable with which a node's image sets a setting, `dc` or `rack`. */
export function findVariable({ deployed, span }: Node, { name }: Pick<YamlChange, 'name'>): string | undefined {
  const { settingsLocation: target, container } = deployed!
  if (!container || !target) return undefined
  const variables = listImageVariables(container.storageFolder.startsWith('/bitnami') ? 'bitnami' : 'official')
  const variable = variables.find(candidate => candidate.target === name.slice(name.lastIndexOf('.') + 1))?.name
  // A mounted cassandra.yaml holds every setting that no variable overrides.
  const isInMountedFile =
    target.kind === 'file' &&
    name !== 'dc' &&
    name !== 'rack' &&
    !resolveOrigin(span).file.text.includes(variable ?? '')
  if (isInMountedFile) return undefined
  if (variable || target.kind !== 'variable' || name.includes('.')) return variable
  return target.prefix + name.toUpperCase()
}
