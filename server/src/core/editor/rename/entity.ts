/**
 * Rename for a cluster, datacenter, rack, keyspace or node, in every file that names it. The rename of a derived name
 * is rejected with a message that says what the name is derived from.
 */

import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { findSystemKeyspace, maxKeyspaceNameLength } from '../../catalog/cql-replication.ts'
import { latestSeries } from '../../catalog/versions/version-series.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { NamedEntity } from '../occurrences/named-entity.ts'
import { findHostNameInDeployment, isNamedHost } from '../occurrences/named-hosts.ts'
import {
  createSchemaNameResolver,
  findOccurrenceAtOffset,
  getOccurrences,
  type Occurrence,
} from '../occurrences/occurrences.ts'
import { findKeyspaceQualifiers } from './keyspace-qualifiers.ts'
import { formatFileAndLine, type RenameTarget } from './rename-target.ts'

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
      return 'Compose makes a new container: data in a volume without a name stays with the old one.'
    case 'ansible':
      return 'Ansible connects to the new name where the host has no ansible_host.'
    default:
      return undefined
  }
}

function getEntityKind(entity: NamedEntity) {
  return entity.kind === 'missing' ? entity.expectedKind : entity.kind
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
    return `${name} is Cassandra's own keyspace and keeps its name.`
  const nodes = listNodes(entity)
  const managedNode = nodes.find(({ deployment }) => deployment && kubernetesOperators.has(deployment.kind))
  if (managedNode) {
    const origin = `declared in ${managedNode.span.file.path} to an operator`
    return `${name} is ${origin}, which makes pods and services by that name: what runs keeps it.`
  }
  if (entity.kind === 'datacenter' || entity.kind === 'rack') return explainFixedLocationName(entity.nodes, name)
  if (entity.kind !== 'node') return undefined
  const { deployed, config, files } = entity
  if (isNamedHost(entity)) return explainFixedHostName(entity)
  if (deployed) return `${name} is declared in ${entity.span.file.path}, and others reach the node by that name.`
  if (config.files) return undefined
  return `${name} has its name from the path ${files[0]?.path ?? ''}: rename the folder, and foretell.yaml follows.`
}

/**
 * Explains why a host cannot be renamed: one line can generate many hosts, and files can belong to a host through their
 * file names.
 */
function explainFixedHostName(node: Node): string | undefined {
  const span = resolveOrigin(node.span)
  if (getSpanText(span) !== node.name)
    return `${formatFileAndLine(span)}, makes the name ${node.name} from ${getSpanText(span)}.`
  const varsPath = node.deployment && [...node.deployment.usedPaths].find(path => isHostVarsPath(path, node.name))
  return varsPath && `${varsPath} belongs to ${node.name} by its own name: rename both by hand.`
}

function isHostVarsPath(path: string, host: string): boolean {
  const segment = /(?:^|\/)host_vars\/([^/]+)/.exec(path)?.[1]
  return segment === host || segment?.replace(/\.(?:ya?ml|json)$/, '') === host
}

function explainFixedLocationName(nodes: readonly Node[], name: string): string | undefined {
  const sources = new Set(nodes.map(({ location }) => location.source))
  if (sources.has('simple-snitch')) return `${name} is what SimpleSnitch calls it, whatever files say.`
  if (sources.has('rack-inferring'))
    return `${name} follows from the addresses of its nodes: RackInferringSnitch reads it there.`
  return undefined
}

function renameEntity(snapshot: Snapshot, { entity, name }: Occurrence, newName: string): Result<readonly TextEdit[]> {
  const nameError =
    validateNewName(entity, newName) ?? (newName === name ? undefined : checkNameConflict(snapshot, entity, newName))
  if (nameError !== undefined) return err(nameError)
  const hostError = entity.kind === 'node' ? checkHostNameConflicts(snapshot, entity, newName) : undefined
  if (hostError !== undefined) return err(hostError)
  const edits: TextEdit[] = []
  for (const span of findEntityReferences(snapshot, entity, name)) {
    const other = getOccurrences(snapshot).find(
      candidate => candidate.entity !== entity && isSameSpan(candidate.span, span),
    )
    if (other && getEntityKind(other.entity) === getEntityKind(entity))
      return err(
        `${formatFileAndLine(span)}, names another ${getEntityKind(entity)} ${name}, too: give each a line of its own first.`,
      )
    if (getSpanText(span) !== name && getSpanText(span).toLowerCase() !== name)
      return err(`${formatFileAndLine(span)}, makes the name ${name} of something else.`)
    edits.push(createRenameEdit(span, entity, newName))
  }
  return ok(edits)
}

/**
 * Checks for conflicts where other programs refer to a host by name, and where the same word may mean something else.
 */
function checkHostNameConflicts(snapshot: Snapshot, node: Node, newName: string): string | undefined {
  const conflict = findHostNameInDeployment(snapshot, node, newName).find(({ meaning }) => meaning === 'host')
  if (conflict && newName !== node.name) return `${newName} is taken: it stands in ${formatFileAndLine(conflict.span)}.`
  const spans = getOccurrences(snapshot).flatMap(({ entity, span }) => (entity === node ? span : []))
  const ambiguous = findHostNameInDeployment(snapshot, node, node.name).find(
    ({ meaning, span }) => meaning === 'unclear' && !spans.some(reference => isSameSpan(reference, span)),
  )
  return ambiguous && `${node.name} may mean something else in ${formatFileAndLine(ambiguous.span)}: rename it by hand.`
}

/** Finds the span of every reference to an entity. */
export function findEntityReferences(snapshot: Snapshot, entity: NamedEntity, name: string): readonly Span[] {
  const spans = getOccurrences(snapshot).flatMap(occurrence => (occurrence.entity === entity ? occurrence.span : []))
  if (entity.kind === 'node' && isNamedHost(entity)) {
    const hostSpans = findHostNameInDeployment(snapshot, entity, name).flatMap(({ meaning, span }) =>
      meaning === 'host' ? span : [],
    )
    // A seed list may use another name for the node, and that name does not change.
    return dedupeSpans([...spans.filter(span => getSpanText(span) === name), ...hostSpans])
  }
  if (getEntityKind(entity) !== 'keyspace') return spans
  const schemas = [...snapshot.parsed.values()].filter(parsed => parsed.kind === 'cql')
  const qualifiers = schemas
    .filter(parsed => createSchemaNameResolver(snapshot, parsed)('keyspace', name) === entity)
    .flatMap(parsed => findKeyspaceQualifiers(parsed, name))
  return dedupeSpans([...spans, ...qualifiers])
}

function dedupeSpans(spans: readonly Span[]): readonly Span[] {
  const seen = new Set<string>()
  return spans.filter(({ file, start, end }) => {
    const key = `${start} ${end} ${file.path}`
    return !seen.has(key) && seen.add(key)
  })
}

export function isSameSpan(a: Span, b: Span): boolean {
  return a.file.path === b.file.path && a.start === b.start && a.end === b.end
}

function validateNewName(entity: NamedEntity, name: string): string | undefined {
  switch (getEntityKind(entity)) {
    case 'keyspace':
      if (findSystemKeyspace(name, latestSeries)) return `${name} is a keyspace of Cassandra itself.`
      return /^\w+$/.test(name) && name.length <= maxKeyspaceNameLength
        ? undefined
        : `Cassandra refuses the name: a keyspace has at most ${maxKeyspaceNameLength} letters, digits and _.`
    case 'cluster':
      return /^[\w.-]+(?: [\w.-]+)*$/.test(name)
        ? undefined
        : 'Write letters, digits, _, - and . with single blanks: other signs mean something in some of the files.'
    default:
      return /^[\w.-]+$/.test(name)
        ? undefined
        : 'Write letters, digits, _, - and . alone: other signs mean something in some of the files.'
  }
}

/** Checks that the new name is not in use. A missing entity may take an existing name, which is how a typo is fixed. */
function checkNameConflict({ clusters }: Snapshot, entity: NamedEntity, name: string): string | undefined {
  const checkUnused = (siblings: readonly { readonly name: string }[], kind: string) =>
    siblings.some(sibling => sibling.name === name)
      ? `There is a ${kind} ${name} already: the two would become one.`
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
function createRenameEdit(span: Span, entity: NamedEntity, name: string): TextEdit {
  const { file, start, end } = span
  const [before, after] = [file.text.charAt(start - 1), file.text.charAt(end)]
  const isQuoted = before === after && (before === '"' || before === "'")
  const isYaml = /\.ya?ml$/i.test(file.path)
  if (getEntityKind(entity) === 'keyspace' && !isYaml) {
    if (isQuoted) return { span: createSpan(file, start - 1, end + 1), newText: formatCqlIdentifier(name) }
    return { span, newText: formatCqlIdentifier(name) }
  }
  // YAML would read these words as numbers, booleans or null.
  const needsQuotes = isYaml && !isQuoted && /^(?:[-+.\d].*|true|false|null|yes|no|on|off|[yn])$/i.test(name)
  const isWholeWord = !/[\w./|:-]/.test(before) && !/[\w./|-]/.test(after)
  return { span, newText: needsQuotes && isWholeWord ? `"${name}"` : name }
}
