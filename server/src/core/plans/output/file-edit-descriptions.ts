/** Describes the edits that a step makes to workspace files. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getNodeFilePaths, indexNodesByFile, type Node } from '../../model/node/node.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import { formatSourceLocation } from '../deployed/platform.ts'
import { getPlannedFileChangeKind, type PlannedFileChange } from '../plan.ts'
import type { PlanClusterState } from '../procedure.ts'
import { type EditChange, type EditDescription, toLines } from './edit-description.ts'
import { listLineChanges, pointToHiddenValues, redactLines } from './line-changes.ts'
import { formatNames, formatNodes } from './name-lists.ts'
import { describeYamlChange, listYamlChanges } from './yaml-changes.ts'

export function describeFileEdits(
  files: readonly PlannedFileChange[],
  before: PlanClusterState,
  after: PlanClusterState,
): readonly EditDescription[] {
  const byKind = groupBy(files, getPlannedFileChangeKind)
  const removed = byKind.get('removed')?.map(({ path }) => path)
  return [
    ...(byKind.get('new') ?? []).map(file => describeNewFile(file, before, after)),
    ...describeEditedFiles(byKind.get('edited') ?? [], before),
    ...(removed ? [{ where: `Delete ${formatNames(removed)}.`, changes: [] }] : []),
  ].map(description => ({ ...description, isManual: false }))
}

function describeEditedFiles(files: readonly PlannedFileChange[], { snapshot, cluster }: PlanClusterState) {
  // Thousands of files may have the same edit, so only one of them is compared.
  const getSignature = ({ path, edits }: PlannedFileChange) =>
    JSON.stringify([snapshot.parsed.get(path)?.kind, edits.map(({ span, newText }) => [getSpanText(span), newText])])
  const described = [...groupBy(files, getSignature).values()].map(group => {
    const { path, before, text } = group[0]!
    const parsed = snapshot.parsed.get(path)
    const hasKeys = parsed?.kind === 'foretell-yaml' || (parsed?.kind === 'cassandra-yaml' && !parsed.template)
    const keyChanges = hasKeys ? listKeyChanges(before!, text!, cluster.nodes) : []
    return { group, changes: keyChanges.length > 0 ? keyChanges : listLineChanges(before!, text!, cluster.nodes) }
  })
  return [...groupBy(described, ({ changes }) => JSON.stringify(changes)).values()].map(equal => ({
    where: `In ${formatFiles(
      equal.flatMap(({ group }) => group),
      cluster,
    )}:`,
    changes: equal[0]!.changes,
  }))
}

const listKeyChanges = (before: SourceFile, text: string, nodes: readonly Node[]) =>
  listYamlChanges(before, text).map(change => describeYamlChange(change, nodes))

function formatFiles(files: readonly PlannedFileChange[], { nodes }: Cluster): string {
  const { path, edits } = files[0]!
  if (files.length === 1) return edits.length === 1 ? formatSourceLocation(edits[0]!.span) : path
  const owners = files.map(file => indexNodesByFile(nodes)(file.path))
  const areNodeFiles = files.every((file, i) => owners[i]!.length === 1 && baseName(file.path) === baseName(path))
  if (!areNodeFiles) return formatNames(files.map(file => file.path))
  const subject = files.length === nodes.length ? 'every node' : formatNodes(owners.map(([node]) => node!))
  return `${baseName(path)} of ${subject}, such as ${path}`
}

/** Describes a new file by how it differs from the most similar file of an existing node. */
function describeNewFile({ path, text = '' }: PlannedFileChange, before: PlanClusterState, after: PlanClusterState) {
  const kind = after.snapshot.parsed.get(path)?.kind
  const { nodes } = before.cluster
  if (kind === 'wireguard') return { where: `Create ${path}:`, changes: summarizeWireGuardFile(text, nodes) }
  const lines = redactLines({ path, text }).map(line => pointToHiddenValues(line, nodes))
  if (kind === 'cql') return { where: `Create ${path}:`, changes: toLines(lines), migrationPath: path }
  const [closest] = before.cluster.datacenters
    .flatMap(({ nodes }) => nodes.slice(0, 1).flatMap(node => [...getNodeFilePaths(node)]))
    .flatMap(candidate => before.snapshot.parsed.get(candidate) ?? [])
    .filter(parsed => parsed.kind === kind && kind !== 'rackdc')
    .map(({ file }) => ({
      file,
      changes: (kind === 'cassandra-yaml' ? listKeyChanges : listLineChanges)(file, text, nodes),
    }))
    .sort((a, b) => a.changes.length - b.changes.length)
  if (!closest)
    return { where: `Create ${path}:`, changes: toLines(kind === 'rackdc' ? lines.filter(isNotComment) : lines) }
  const { file, changes } = closest
  return { where: `Create ${path} as a copy of ${file.path}${changes.length > 0 ? ', and change:' : '.'}`, changes }
}

const isNotComment = (line: string) => !line.startsWith('#')

/** Shows the [Interface] section, and counts the peers, which are the same as in the files of the other hosts. */
export function summarizeWireGuardFile(text: string, nodes: readonly Node[]): readonly EditChange[] {
  const [section = '', ...peers] = text.split('[Peer]')
  const note = `# and a [Peer] section for each of the ${peers.length} other hosts, as in their files`
  const lines = redactLines({ path: 'wg0.conf', text: section }).filter(({ written }) => isNotComment(written))
  const settings = nodes.flatMap(({ wireguard }) => wireguard).flatMap(file => file.interface.settings)

  // These lines are to be copied into a file, so none may have a mask.
  const pointed = lines.map(({ masked, isHidden }) => {
    if (!isHidden) return masked
    const key = masked.split('=')[0]!.trim()
    const alike = settings.filter(setting => setting.key === key)
    const model = alike.find(({ lineSpan }) => section.includes(getSpanText(lineSpan))) ?? alike[0]
    if (key === 'PrivateKey') return '# Keep the PrivateKey line that this file has'
    const place = model ? formatSourceLocation(model.lineSpan) : 'the file of an existing host'
    return `# Copy each ${key} line as in ${place}, with the name and address of this host`
  })
  return toLines([...unique(pointed), ...(peers.length > 0 ? [note] : [])])
}
