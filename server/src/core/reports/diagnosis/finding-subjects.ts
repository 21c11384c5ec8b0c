/** Decides whether a finding is about another keyspace, table, column, node, setting or driver than an error. */
import { unique } from '../../collections/lists.ts'
import type { FindingOccurrence } from '../../findings/finding.ts'
import { getRuleGroup } from '../../help/documentation-url.ts'
import type { ErrorReading } from '../../help/errors/recognize-error.ts'
import { getDriver } from '../../model/client/client.ts'
import type { Entity } from '../../model/entity.ts'
import { indexNodesByFile, type Node } from '../../model/node/node.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { isNamedNode } from './membership-evidence.ts'

export const listEntities = ({ entities, relatedEntities }: FindingOccurrence): readonly Entity[] =>
  unique([...entities, ...relatedEntities])

/** Returns the name by which a message may mention an entity. */
export function getEntityName(entity: Entity): string | readonly never[] {
  if (entity.kind === 'table') return entity.table.name.value
  if ('text' in entity) return entity.text
  return 'name' in entity && typeof entity.name === 'string' ? entity.name : []
}

/** Both sides name something, and nothing is on both. */
const areApart = (a: readonly string[], b: readonly (string | undefined)[]): boolean =>
  a.length > 0 && b.some(name => name !== undefined) && !a.some(name => b.includes(name))

export function concernsOtherKeyspace(finding: FindingOccurrence, keyspaces: readonly string[]): boolean {
  const isKeyspace = (entity: Entity) => (entity.kind === 'missing' ? entity.expectedKind : entity.kind) === 'keyspace'
  const names = listEntities(finding).flatMap(entity => {
    if (entity.kind === 'table') return entity.keyspace.name
    return isKeyspace(entity) ? getEntityName(entity) : []
  })
  return areApart([...names, ...(finding.query?.keyspace ? [finding.query.keyspace] : [])], keyspaces)
}

export function concernsOtherDriver(finding: FindingOccurrence, { clients }: Snapshot, error: ErrorReading): boolean {
  const { driver } = error.facts
  if (!driver || getRuleGroup(finding.rule) !== 'client') return false
  const owners = clients.filter(({ span }) => span.file.path === finding.span.file.path)
  return owners.length > 0 && owners.every(client => getDriver(client).family !== driver)
}

export function concernsOtherTable(finding: FindingOccurrence, { facts }: ErrorReading): boolean {
  const { query } = finding
  if (query) return areApart([query.table], [facts.table]) || areApart(query.columns, [facts.column])
  // A statement is identified by its leading words, which end with the name of its table.
  const names = listEntities(finding).flatMap(entity => {
    if (entity.kind === 'statement') return entity.name.split(/[ .]/)
    return entity.kind === 'table' ? entity.table.name.value : []
  })
  return areApart(names, [facts.table])
}

function listNodes(entity: Entity): readonly Node[] {
  if (entity.kind === 'tunnel') return entity.hosts.filter(host => host.kind === 'node')
  if (entity.kind === 'setting' || entity.kind === 'location') return entity.owner.kind === 'node' ? [entity.owner] : []
  return entity.kind === 'node' ? [entity] : []
}

/**
 * The address in an error of a client is that of a coordinator. One in the log of a running node is that of a peer, and
 * the mistake may be in the node that logs it.
 */
export function concernsOtherNode(finding: FindingOccurrence, snapshot: Snapshot, error: ErrorReading): boolean {
  const { kind, facts } = error
  const isAboutState = ['live', 'mesh', 'mtu', 'reach'].includes(getRuleGroup(finding.rule))
  const namesSubject = kind === 'startup' || ((kind === 'operation' || kind === 'node') && isAboutState)
  if (!namesSubject || !snapshot.nodes.some(node => isNamedNode(node, facts))) return false
  const owners = indexNodesByFile(snapshot.nodes)(finding.span.file.path)
  const nodes = [...listEntities(finding).flatMap(listNodes), ...owners]
  return nodes.length > 0 && !nodes.some(node => isNamedNode(node, facts))
}

export function concernsOtherSetting(finding: FindingOccurrence, { kind, facts }: ErrorReading): boolean {
  const names = listEntities(finding).flatMap(entity => (entity.kind === 'setting' ? entity.name.split('.') : []))
  // Clients do not connect to listen_address.
  if (kind === 'client') return names.includes('listen_address')
  return kind === 'startup' && areApart(names, facts.settings)
}
