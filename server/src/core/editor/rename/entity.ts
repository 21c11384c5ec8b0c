/**
 * Rename for a cluster, datacenter, rack, keyspace or node, in every file that names it. The rename of a derived name
 * is rejected with a message that says what the name is derived from.
 */

import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { findSystemKeyspace, maxKeyspaceNameLength } from '../../catalog/cql-replication.ts'
import { latestSeries } from '../../catalog/versions/version-series.ts'
import { groupBy } from '../../collections/group-by.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import type { Datacenter, Rack } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { isOnlyObserved } from '../../model/observed/cluster-membership.ts'
import { formatFileAndLine, type RenameTarget } from '../../refactorings/rename-target.ts'
import { knownValue } from '../../source/fact.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { createSpan, getSpanKey, getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { spellsName } from '../cql/names/sources.ts'
import { getEntityKind, type NamedEntity } from '../occurrences/named-entity.ts'
import { findHostNameInDeployment, isNodeReferableByName } from '../occurrences/named-hosts.ts'
import {
  findOccurrenceAtOffset,
  getNameOccurrences,
  listKeyspaceOccurrences,
  type NameOccurrence,
} from '../occurrences/occurrences.ts'
import { isSavedRecord } from './saved-records.ts'

/** Prepares the rename of the entity at an offset. Returns undefined if there is no such name. */
export function prepareEntityRename(
  snapshot: Snapshot,
  path: string,
  offset: number,
): Result<RenameTarget> | undefined {
  const occurrence = findOccurrenceAtOffset(snapshot, path, offset)
  if (!occurrence || occurrence.entity.kind === 'address') return undefined
  const { entity, name, span } = occurrence
  const reason = explainFixedName(entity, name)
  if (reason !== undefined) return err(reason)
  const rename = (newName: string) => renameEntity(snapshot, occurrence, newName)
  const warning = entity.kind === 'node' ? getNodeRenameWarning(entity) : undefined
  const kind = getEntityKind(entity) as RenameTarget['kind']
  return ok({ span, name, kind, scope: getScope(entity), ...(warning ? { warning } : {}), rename })
}

function getNodeRenameWarning({ deployment }: Node): string | undefined {
  switch (deployment?.kind) {
    case 'compose':
      return 'Compose will create a new container. Data in anonymous volumes will stay with the old container.'
    case 'ansible':
      return 'Ansible will connect to the new host name, unless the host has ansible_host set.'
    default:
      return undefined
  }
}

function getScope(entity: NamedEntity): object | undefined {
  if (entity.kind === 'rack') return entity.datacenter
  return 'cluster' in entity ? entity.cluster : undefined
}

function listNodes(entity: NamedEntity): readonly Node[] {
  if (entity.kind === 'node') return [entity]
  return 'nodes' in entity ? entity.nodes : []
}

const kubernetesOperators = new Set<string>(['k8ssandra', 'cass-operator', 'casskop', 'instaclustr'])

/** Explains why no edit to these files can change a name. Returns undefined if the name can be changed. */
function explainFixedName(entity: NamedEntity, name: string): string | undefined {
  if (getEntityKind(entity) === 'keyspace' && findSystemKeyspace(name, latestSeries))
    return `Keyspace ${code(name)} is a system keyspace and cannot be renamed.`
  const nodes = listNodes(entity)
  if (entity.kind === 'keyspace' ? entity.isObserved : nodes.length > 0 && nodes.every(isOnlyObserved))
    return `Cannot rename ${entity.kind} ${name}, because only saved output defines it.`
  const managedNode = nodes.find(({ deployment }) => deployment && kubernetesOperators.has(deployment.kind))
  if (managedNode)
    return joinSentences(
      `Cannot rename ${name},`,
      `because a Kubernetes operator manages this ${entity.kind} (${managedNode.span.file.path}).`,
      'The operator names pods and services after it, and the running ones would keep the old name.',
    )
  if (entity.kind === 'datacenter' || entity.kind === 'rack') return explainFixedLocationName(entity)
  if (entity.kind !== 'node') return undefined
  const { deployed, config, files } = entity
  if (isNodeReferableByName(entity)) return explainFixedHostName(entity)
  if (deployed)
    return `Cannot rename node ${name}, because other hosts reach it by the name declared in ${entity.span.file.path}.`
  if (config.files) return undefined
  return joinSentences(
    `Node ${name} is named after its folder (${files[0]?.path ?? ''}).`,
    'Rename the folder instead, and Foretell will update foretell.yaml.',
  )
}

/**
 * Explains why a host cannot be renamed: one line can generate many hosts, and files can belong to a host through their
 * file names.
 */
function explainFixedHostName(node: Node): string | undefined {
  const span = resolveOrigin(node.span)
  if (getSpanText(span) !== node.name)
    return joinSentences(
      `Cannot rename node ${node.name},`,
      `because its name is generated from ${code(getSpanText(span))} in ${formatFileAndLine(span)}.`,
    )
  const varsPath = node.deployment?.paths.find(path => isHostVarsPath(path, node.name))
  return varsPath && `The path ${varsPath} is named after host ${node.name}. Rename the host and that path manually.`
}

function isHostVarsPath(path: string, host: string): boolean {
  const segment = /(?:^|\/)host_vars\/([^/]+)/.exec(path)?.[1]
  return segment === host || segment?.replace(/\.(?:ya?ml|json)$/, '') === host
}

function explainFixedLocationName({ kind, name, nodes }: Datacenter | Rack): string | undefined {
  const sources = new Set(nodes.map(({ location }) => location.source))
  if (sources.has('simple-snitch')) return `Cannot rename ${kind} ${name}, because SimpleSnitch always uses this name.`
  if (sources.has('rack-inferring'))
    return `Cannot rename ${kind} ${name}, because RackInferringSnitch derives the name from the node addresses.`
  return undefined
}

function renameEntity(
  snapshot: Snapshot,
  { entity, name }: NameOccurrence,
  newName: string,
): Result<readonly TextEdit[]> {
  const nameError =
    validateNewName(entity, newName) ?? (newName === name ? undefined : checkNameConflict(snapshot, entity, newName))
  if (nameError !== undefined) return err(nameError)
  const hostError = entity.kind === 'node' ? checkHostNameConflicts(snapshot, entity, newName) : undefined
  if (hostError !== undefined) return err(hostError)

  const all = listCandidates(snapshot, entity, name)
  const bySpan = groupBy(all, ({ span }) => getSpanKey(span))
  const edits: TextEdit[] = []
  for (const occurrence of selectOccurrences(snapshot, all, entity, name)) {
    if (isSavedRecord(snapshot, occurrence.span.file.path)) continue
    const fileKind = snapshot.parsed.get(occurrence.span.file.path)?.kind
    const reason = explainFixedOccurrence(occurrence, bySpan.get(getSpanKey(occurrence.span)) ?? [], newName, fileKind)
    if (reason !== undefined) return err(reason)
    edits.push(createRenameEdit(occurrence, newName))
  }
  return ok(edits)
}

/** Explains why an occurrence cannot be edited. `others` are all occurrences with its span. */
function explainFixedOccurrence(
  { entity, name, span, embedding }: NameOccurrence,
  others: readonly NameOccurrence[],
  newName: string,
  fileKind: ParsedFile['kind'] | undefined,
): string | undefined {
  const kind = getEntityKind(entity)
  const isShared = others.some(other => other.entity !== entity && getEntityKind(other.entity) === kind)
  const place = () => formatFileAndLine(span)

  if (isShared && kind === 'keyspace')
    return joinSentences(
      `Cannot rename ${name}, because ${place()} may mean this keyspace or that of another cluster.`,
      'If it means this one, change it there first.',
    )
  if (isShared)
    return joinSentences(
      `Another ${kind} also gets the name ${name} from ${place()}.`,
      'Define the two names on separate lines first.',
    )
  if (!spellsName(span, name))
    return `Cannot rename ${name}, because the name is generated from other text in ${place()}.`

  // Drivers differ in how they read quotes in a setting. foretell.yaml needs none.
  const isSetting = kind === 'keyspace' && fileKind !== 'cql' && fileKind !== 'foretell-yaml'
  const takesNoQuotes = embedding ? embedding === 'plain' : isSetting
  if (takesNoQuotes && formatCqlIdentifier(newName) !== newName)
    return joinSentences(
      `The name ${newName} needs quotes in CQL, which Foretell cannot add in ${place()}.`,
      'Use a name in lowercase that starts with a letter and is no keyword.',
    )
  return undefined
}

/**
 * Checks for conflicts where other programs refer to a host by name, and where the same word may mean something else.
 */
function checkHostNameConflicts(snapshot: Snapshot, node: Node, newName: string): string | undefined {
  const conflict = findHostNameInDeployment(snapshot, node, newName).find(({ meaning }) => meaning === 'host')
  if (conflict && newName !== node.name)
    return `The name ${newName} is already used in ${formatFileAndLine(conflict.span)}.`
  const spans = getNameOccurrences(snapshot).flatMap(({ entity, span }) => (entity === node ? span : []))
  const ambiguous = findHostNameInDeployment(snapshot, node, node.name).find(
    ({ meaning, span }) => meaning === 'unclear' && !spans.some(reference => isSameSpan(reference, span)),
  )
  return (
    ambiguous &&
    `The name ${node.name} may mean something else in ${formatFileAndLine(ambiguous.span)}. Rename the node manually.`
  )
}

/** Lists every occurrence of an entity. `files` limits the search for a keyspace. */
export function findEntityOccurrences(
  snapshot: Snapshot,
  { entity, name }: NameOccurrence,
  files?: readonly ParsedFile[],
): readonly NameOccurrence[] {
  return selectOccurrences(snapshot, listCandidates(snapshot, entity, name, files), entity, name)
}

const listCandidates = (snapshot: Snapshot, entity: NamedEntity, name: string, files?: readonly ParsedFile[]) =>
  getEntityKind(entity) === 'keyspace' ? listKeyspaceOccurrences(snapshot, name, files) : getNameOccurrences(snapshot)

function selectOccurrences(
  snapshot: Snapshot,
  candidates: readonly NameOccurrence[],
  entity: NamedEntity,
  name: string,
): readonly NameOccurrence[] {
  const own = candidates.filter(occurrence => occurrence.entity === entity)
  if (entity.kind !== 'node' || !isNodeReferableByName(entity)) return removeDuplicates(own)

  const hosts = findHostNameInDeployment(snapshot, entity, name).flatMap(({ meaning, span }) =>
    meaning === 'host' ? { entity, name, span, isDefinition: false } : [],
  )
  // A seed list may use another name for the node, and that name does not change.
  return removeDuplicates([...own.filter(({ span }) => getSpanText(span) === name), ...hosts])
}

const removeDuplicates = (occurrences: readonly NameOccurrence[]): readonly NameOccurrence[] =>
  [...groupBy(occurrences, ({ span }) => getSpanKey(span)).values()].map(([first]) => first!)

export function isSameSpan(a: Span, b: Span): boolean {
  return a.file.path === b.file.path && a.start === b.start && a.end === b.end
}

const specialCharacterNote = 'Other characters have a special meaning in some of the files.'

function validateNewName(entity: NamedEntity, name: string): string | undefined {
  switch (getEntityKind(entity)) {
    case 'keyspace':
      if (findSystemKeyspace(name, latestSeries)) return `The name ${code(name)} is reserved for a system keyspace.`
      return /^\w+$/.test(name) && name.length <= maxKeyspaceNameLength
        ? undefined
        : `Cassandra will reject this name. Use at most ${maxKeyspaceNameLength} letters, digits and underscores.`
    case 'cluster':
      return /^[\w.-]+(?: [\w.-]+)*$/.test(name)
        ? undefined
        : `Use only letters, digits, underscores, hyphens, periods and single spaces. ${specialCharacterNote}`
    default:
      return /^[\w.-]+$/.test(name)
        ? undefined
        : `Use only letters, digits, underscores, hyphens and periods. ${specialCharacterNote}`
  }
}

/** Checks that the new name is not in use. A missing entity may take an existing name, which is how a typo is fixed. */
function checkNameConflict({ clusters }: Snapshot, entity: NamedEntity, name: string): string | undefined {
  const checkUnused = (siblings: readonly { readonly name: string }[], kind: string) =>
    siblings.some(sibling => sibling.name === name)
      ? `A ${kind} named ${name} already exists. The rename would merge the two.`
      : undefined
  switch (entity.kind) {
    case 'datacenter':
      return checkUnused(entity.cluster.datacenters, 'datacenter')
    case 'rack':
      return checkUnused(entity.datacenter.racks, 'rack')
    case 'keyspace':
      return checkUnused(entity.cluster?.keyspaces ?? [], 'keyspace')
    case 'node':
      return checkUnused(clusters.find(({ nodes }) => nodes.includes(entity))?.nodes ?? [], 'node')
    case 'cluster': {
      const names = clusters.flatMap(({ nodes }) => nodes.flatMap(node => knownValue(node.clusterName) ?? []))
      return checkUnused(
        names.map(clusterName => ({ name: clusterName })),
        'cluster',
      )
    }
    default:
      return undefined
  }
}

/** Creates the edit for one occurrence, with the quoting that its context needs. */
function createRenameEdit({ span, entity, embedding }: NameOccurrence, name: string): TextEdit {
  if (embedding) return { span, newText: name }
  const { file, start, end } = span
  const [before, after] = [file.text.charAt(start - 1), file.text.charAt(end)]
  const isQuoted = before === after && (before === '"' || before === "'")
  const isYaml = /\.ya?ml$/i.test(file.path)
  // In `connect("shop")` and `keyspace = "shop"`, the quotes are the program's and not those of CQL.
  const isWholeString = isQuoted && detectProgrammingLanguage(file.path)
  if (getEntityKind(entity) === 'keyspace' && !isYaml && !isWholeString) {
    if (isQuoted) return { span: createSpan(file, start - 1, end + 1), newText: formatCqlIdentifier(name) }
    return { span, newText: formatCqlIdentifier(name) }
  }
  // YAML would read these words as numbers, booleans or null.
  const needsQuotes = isYaml && !isQuoted && /^(?:[-+.\d].*|true|false|null|yes|no|on|off|[yn])$/i.test(name)
  const isWholeWord = !/[\w./|:-]/.test(before) && !/[\w./|-]/.test(after)
  return { span, newText: needsQuotes && isWholeWord ? `"${name}"` : name }
}
