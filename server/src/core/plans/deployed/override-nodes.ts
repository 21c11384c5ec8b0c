/** Turns a step's drafts of rendered files into overrides of the nodes, and lists the edits that they stand for. */

import { parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import type { DeployedNode } from '../../deployments/deployment.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import { removeYamlKey, setYamlValue } from '../../syntax/yaml/yaml-edits.ts'
import { listYamlChanges, listYamlValues } from '../output/yaml-changes.ts'
import type { FileTextByPath, NewHost, PlanClusterState } from '../procedure.ts'
import { listTransitionSettings } from '../upgrade/upgrade-edits.ts'
import { getDeployedNodeKey, mapDeployedFiles, reviseRenderedFile } from './deployment-overrides.ts'
import type { PendingEdit } from './pending-edit.ts'

export interface NodeDrafts {
  /** The new texts of rendered files, including those of new nodes. */
  readonly texts: FileTextByPath
  readonly versions: ReadonlyMap<Node, string>
  /** The nodes in `versions`, as their deployment renders them with the new version. */
  readonly upgraded: ReadonlyMap<string, DeployedNode>
  readonly hosts: readonly NewHost[]
}

interface NodeOverrides {
  readonly nodes: ReadonlyMap<string, readonly DeployedNode[]>
  readonly edits: readonly PendingEdit[]
  /** For each new node, by name, the node that it is modeled on. */
  readonly references: ReadonlyMap<string, Node>
}

/** Overrides every deployed node, so that a later edit of a shared source cannot reach the wrong nodes. */
export function overrideNodes(state: PlanClusterState, drafts: NodeDrafts): NodeOverrides {
  const { cluster, overrides, typed } = state
  const deployedNodes = cluster.nodes.filter(({ deployed }) => deployed)
  const edits: PendingEdit[] = []
  const references = new Map<string, Node>()
  const replacements = new Map(deployedNodes.map(node => [node.deployed!, reviseNode(node, drafts, edits)]))
  for (const host of drafts.hosts) {
    const own = typed?.change.after.nodes.find(({ name }) => name === host.name)
    const added = createNode(host, deployedNodes, drafts.texts, own)
    if (!added) continue
    replacements.get(added.reference.deployed!)!.push(added.node)
    references.set(host.name, added.reference)
  }
  const nodes = new Map(overrides?.nodes)
  if (nodes.size === 0)
    for (const { deployment, deployed } of deployedNodes)
      nodes.set(getDeployedNodeKey(deployment!, deployed!), [deployed!])
  for (const [key, current] of nodes)
    nodes.set(
      key,
      current.flatMap(node => replacements.get(node) ?? node),
    )
  return { nodes, edits, references }
}

/** Returns the node with the drafts applied, or no node if the step removes it. Appends what changed to `edits`. */
function reviseNode(node: Node, drafts: NodeDrafts, edits: PendingEdit[]): DeployedNode[] {
  const { cassandraYaml } = node.deployed!
  if (cassandraYaml && drafts.texts.has(cassandraYaml.path) && drafts.texts.get(cassandraYaml.path) === undefined) {
    edits.push({ kind: 'remove', node })
    return []
  }
  const version = drafts.versions.get(node)
  if (version !== undefined) edits.push({ kind: 'version', node, to: version })
  const { deployed, texts } = version === undefined ? { ...drafts, deployed: node.deployed! } : rebase(node, drafts)
  const revised = mapDeployedFiles(deployed, file => {
    const { path } = file
    const text = texts.get(path) ?? file.text
    if (text === file.text) return file
    if (file !== deployed.cassandraYaml) edits.push({ kind: 'text', node, path, before: file, text })
    else for (const change of listYamlChanges(file, text)) edits.push({ kind: 'setting', node, change })
    return reviseRenderedFile(file, { path, text }, deployed.span)
  })
  const rackdcPath = `${dirName(cassandraYaml?.path ?? '')}/cassandra-rackdc.properties`
  const newRackdc = revised.rackdc ? undefined : texts.get(rackdcPath)
  if (newRackdc === undefined) return [revised]
  edits.push({ kind: 'text', node, path: rackdcPath, before: undefined, text: newRackdc })
  const empty = { path: rackdcPath, text: '' }
  return [{ ...revised, rackdc: reviseRenderedFile(empty, { ...empty, text: newRackdc }, deployed.span) }]
}

/** Moves the drafted settings of a node to the cassandra.yaml that it gets with its new version. */
function rebase(node: Node, { texts, versions, upgraded }: NodeDrafts) {
  const current = node.deployed!
  const version = { ...current.version!, value: versions.get(node)! }
  const deployed = { ...(upgraded.get(node.name) ?? current), span: current.span, version }
  const [oldYaml, newYaml] = [current.cassandraYaml, deployed.cassandraYaml]
  if (!oldYaml || !newYaml) return { deployed, texts }
  let { text } = newYaml
  for (const { from, to } of listYamlChanges(oldYaml, texts.get(oldYaml.path) ?? oldYaml.text)) {
    const keys = (to ?? from)!.keys.map(String)
    text = to ? setYamlValue(text, keys, getSpanText(to.span)) : removeYamlKey(text, keys)
  }
  // A setting that was the default of the old version is not a change, but the new version may have another default.
  const target = parseCassandraVersion(version.value)
  for (const { keys, value } of target ? listTransitionSettings(node, target) : [])
    text = setYamlValue(text, keys, value)
  // The operators default to the BTI format, with which a node will not start in the mode for a rolling upgrade.
  const values = listYamlValues({ path: newYaml.path, text })
  if (
    values.get('storage_compatibility_mode')?.text === 'CASSANDRA_4' &&
    values.get('sstable.selected_format')?.text === 'bti'
  )
    text = setYamlValue(text, ['sstable', 'selected_format'], 'big')
  return { deployed, texts: new Map(texts).set(newYaml.path, text) }
}

/** Creates the node for a new host, if the step drafts its cassandra.yaml. All else comes from a `typed` one. */
function createNode(host: NewHost, nodes: readonly Node[], texts: FileTextByPath, typed: Node | undefined) {
  const files = [...texts].flatMap(([path, text]): SourceFile[] =>
    text !== undefined && baseName(dirName(path)) === host.name ? [{ path, text }] : [],
  )
  const findDraft = ({ path }: SourceFile) => files.find(file => baseName(file.path) === baseName(path))
  const candidates = nodes.filter(({ yaml }) => yaml && findDraft(yaml.file))
  if (candidates.length === 0 || nodes.some(({ deployed }) => deployed!.name === host.name)) return undefined

  if (typed?.deployed && typed.yaml) {
    const reference = candidates.find(node => getNodeDatacenter(node) === getNodeDatacenter(typed)) ?? candidates[0]!
    const revise = (file: SourceFile) => {
      const text = file === typed.deployed!.cassandraYaml ? findDraft(reference.yaml!.file)!.text : file.text
      const name = baseName((file === typed.deployed!.cassandraYaml ? reference.yaml!.file : file).path)
      return reviseRenderedFile(file, { path: `${dirName(files[0]!.path)}/${name}`, text }, typed.deployed!.span)
    }
    return { node: mapDeployedFiles({ ...typed.deployed, wireguard: [] }, revise), reference }
  }

  const isInSameDatacenter = ({ rackdc, location }: Node) => {
    const lines = (rackdc && findDraft(rackdc.file)?.text.replaceAll(' ', '').split('\n')) ?? []
    return lines.some(line => line.trim() === `dc=${knownValue(location.datacenter)}`)
  }
  const reference = candidates.find(isInSameDatacenter) ?? candidates[0]!

  const template = reference.deployed!
  const hostNames = (template.hostNames ?? [])
    .filter(name => name.includes(template.name))
    .map(name => name.replace(template.name, () => host.name))
  const addresses = host.address === '' ? [] : [host.address]
  const container = template.container && { container: giveOwnVolumes(template.container, template.name, host.name) }

  const node = mapDeployedFiles(
    { ...template, ...container, name: host.name, hostNames, addresses, wireguard: [], faults: [] },
    file => {
      const path = `${dirName(files[0]!.path)}/${baseName(file.path)}`
      // A file that the snitch does not read keeps its text, which may be a default of the image.
      const isUnread = file === template.rackdc && reference.location.source !== 'rackdc'
      return reviseRenderedFile(
        file,
        (isUnread ? undefined : findDraft(file)) ?? { path, text: file.text },
        template.span,
      )
    },
  )
  return { node, reference }
}

/** The step gives a new Compose service its own volumes. A claim template makes one for each pod, under its name. */
function giveOwnVolumes(container: NonNullable<DeployedNode['container']>, original: string, name: string) {
  const rename = (volume: string): string =>
    container.composeService || volume.endsWith(`-${original}`) ? `${volume}-${name}` : volume
  return { ...container, volumes: container.volumes.map(volume => ({ ...volume, name: rename(volume.name) })) }
}
