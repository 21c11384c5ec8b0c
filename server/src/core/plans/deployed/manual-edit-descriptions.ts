/** Describes the edits that Foretell cannot write: what to set, and in which file, variable or field. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { isRendered, listOriginFiles, resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import { changeValue, type EditChange, type EditDescription, toLines } from '../output/edit-description.ts'
import { summarizeWireGuardFile } from '../output/file-edit-descriptions.ts'
import { listLineChanges } from '../output/line-changes.ts'
import { formatNames, formatNodes } from '../output/name-lists.ts'
import { describeYamlChange } from '../output/yaml-changes.ts'
import { describeAddedNodes, describeRemovedNodes } from './node-edit-descriptions.ts'
import { type PendingEdit, selectPendingEdits } from './pending-edit.ts'
import { formatSourceLocation, getDeclaredName, getNodePlatform, isManagedByOperator } from './platform.ts'
import { findSettingLocation, findVariable, type SettingLocation } from './setting-locations.ts'
import { describeVersionChange } from './version-edits.ts'

/** Where earlier steps put each setting, by node and setting. A later step must change it in the same place. */
export type SettingLocations = Map<string, SettingLocation>

/** One line of a description, for one node. */
interface NodeChange extends SettingLocation {
  readonly node: Node
  readonly line: EditChange
}

/** `cluster` is the cluster before the step. Adds the locations of the step's settings to `locations`. */
export function describeManualEdits(
  edits: readonly PendingEdit[],
  cluster: Cluster,
  locations: SettingLocations,
): readonly EditDescription[] {
  const removed = selectPendingEdits(edits, 'remove').map(({ node }) => node)
  const additions = selectPendingEdits(edits, 'add')
  for (const { node, reference, changes } of additions)
    for (const change of changes) {
      const { place, variable } = findSettingLocation(reference, { ...change, from: undefined }, false)
      locations.set(`${node.name} ${change.name}`, { place, variable })
    }
  const changes = [...listVersionChanges(edits, cluster), ...listSettingChanges(edits, cluster, locations)]
  return [
    ...describeAddedNodes(additions, cluster),
    ...describeRemovedNodes(removed, cluster),
    ...groupNodeChanges(changes, cluster.nodes.length - removed.length, isManagedByOperator(cluster)),
    ...describeTextEdits(edits, cluster),
  ].map(description => ({ ...description, isManual: true }))
}

function listSettingChanges(edits: readonly PendingEdit[], cluster: Cluster, locations: SettingLocations) {
  const settings = selectPendingEdits(edits, 'setting')
  const byValue = groupBy(settings, ({ change }) => `${change.name} ${change.to?.text}`)
  const preparedNodes = new Set([...locations.keys()].map(key => key.slice(0, key.lastIndexOf(' '))))
  return settings.map(({ node, change }): NodeChange => {
    const key = `${node.name} ${change.name}`
    const isClusterWide = byValue.get(`${change.name} ${change.to?.text}`)!.length === cluster.nodes.length
    const { preparation, ...location } = locations.get(key) ?? findSettingLocation(node, change, isClusterWide)
    locations.set(key, location)
    const line = describeYamlChange(change, cluster.nodes, location.variable)
    return { ...location, ...(preparation && !preparedNodes.has(node.name) && { preparation }), node, line }
  })
}

function listVersionChanges(edits: readonly PendingEdit[], cluster: Cluster): readonly NodeChange[] {
  return selectPendingEdits(edits, 'version').map(({ node, to }) => {
    const { value, span } = node.deployed!.version!
    if (isManagedByOperator(cluster)) {
      const place = `datacenter ${getDeclaredName(node)} (${formatSourceLocation(node.span)})`
      // The operators accept only a version with three numbers.
      const version = to.split('.').length < 3 ? `${to}.\${PATCH}` : to
      const hasImage = resolveOrigin(span).file.text.includes('serverImage:')
      const preparation = 'The resource sets `serverImage`, which takes precedence. Change it to the same version.'
      return { node, place, line: changeValue('serverVersion', value, version), ...(hasImage && { preparation }) }
    }
    return { node, place: formatSourceLocation(span), line: describeVersionChange(node, to) }
  })
}

/** Groups the changes by their place, and then the nodes that have the same changes there. */
function groupNodeChanges(changes: readonly NodeChange[], nodeCount: number, isPerResource: boolean) {
  return [...groupBy(changes, ({ place }) => place)].flatMap(([place, inPlace]) => {
    const byNode = [...groupBy(inPlace, ({ node }) => node.name).values()]
    return [...groupBy(byNode, lines => JSON.stringify(lines.map(({ line }) => line))).values()].map(group => {
      const nodes = group.map(([change]) => change!.node)
      const scope = nodes.length >= nodeCount ? ', for every node' : `, only for ${describeScope(nodes)}`
      const preparation = group[0]!.find(change => change.preparation)?.preparation
      return {
        where: joinSentences(preparation, `In ${place}${isPerResource ? '' : scope}:`),
        changes: group[0]!.map(({ line }) => line),
      }
    })
  })
}

function describeScope(nodes: readonly Node[]): string {
  const platform = getNodePlatform(nodes[0]!)
  const noun = { compose: 'service', ansible: 'host' }[platform as string] ?? 'node'
  const list = formatNodes(nodes, noun)
  if (platform === 'ansible') return `${list} (use a host variable, or run the playbook with ${code('--limit')})`
  return platform === 'kubernetes' ? `${list} (do not restart any other pod after the edit)` : list
}

/** Formats the lines of cassandra-rackdc.properties as the variables of a container, if its image has them. */
function formatLocationVariables(node: Node, text: string): readonly string[] {
  return text.split('\n').flatMap(line => {
    const [name = '', value] = line.split('=').map(part => part.trim())
    const variable = name === 'dc' || name === 'rack' ? findVariable(node, { name }) : undefined
    return variable ? `${variable}: ${value}` : []
  })
}

/** Describes edits of rendered files other than cassandra.yaml by the result that their sources must produce. */
function describeTextEdits(edits: readonly PendingEdit[], { nodes }: Cluster) {
  const described = selectPendingEdits(edits, 'text').map(({ node, path, before, text }) => {
    const sources = before && isRendered(before) ? listOriginFiles(before).map(file => file.path) : []
    const variables = node && path.endsWith('rackdc.properties') ? formatLocationVariables(node, text) : []
    if (variables.length > 0)
      return { host: node!.name, isSchema: false, name: 'the environment', sources: [], changes: toLines(variables) }
    const changes =
      before || node ? listLineChanges(before ?? { path, text: '' }, text, nodes) : summarizeWireGuardFile(text, nodes)
    const host = node?.name ?? baseName(dirName(path))
    return { host, isSchema: path.endsWith('.cql'), name: baseName(path), sources, changes }
  })
  return [...groupBy(described, ({ name, changes }) => JSON.stringify([name, changes])).values()].map(group => {
    const { name, isSchema, changes } = group[0]!
    const sources = unique(group.flatMap(edit => edit.sources))
    const hosts = group.length >= nodes.length ? 'every existing host' : formatNames(group.map(({ host }) => host))
    if (isSchema) return { where: `In the CQL in ${formatList(sources)}:`, changes }
    if (sources.length === 0 && !name.endsWith('.conf')) return { where: `Add this to ${name} of ${hosts}:`, changes }
    if (sources.length === 0)
      return {
        where: `Add host ${hosts} to your deployment with this ${name}, but do not start Cassandra there yet:`,
        changes,
      }
    return {
      where: `Edit ${sources.join(' or ')}, so that ${name} changes on ${hosts}:`,
      changes,
    }
  })
}
