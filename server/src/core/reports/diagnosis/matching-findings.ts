/** Selects the findings that bear on an error: by the rules of its causes, by its words, and by its kind. */
import { unique } from '../../collections/lists.ts'
import type { Finding, FindingOccurrence } from '../../findings/finding.ts'
import { getRuleGroup } from '../../help/documentation-url.ts'
import type { ErrorFacts } from '../../help/errors/error-facts.ts'
import type { ErrorKind } from '../../help/errors/known-error.ts'
import type { ErrorReading } from '../../help/errors/recognize-error.ts'
import { getDriver } from '../../model/client/client.ts'
import type { Entity } from '../../model/entity.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { type LineScorer, namedScore } from './message-words.ts'

export interface MatchingFindings {
  /** Those that can cause the error, the most likely one first. */
  readonly causing: readonly FindingOccurrence[]
  /** The remaining ones that cause errors of the same kind, such as all that stop a node. */
  readonly ofKind: readonly FindingOccurrence[]
  /** The remaining errors and warnings about something that the message names. */
  readonly named: readonly FindingOccurrence[]
}

export interface FindingQuery {
  readonly error: ErrorReading
  /** The rules of the causes that remain, in order. */
  readonly causeRules: readonly string[]
  /** If there are any, findings about other keyspaces are left out. */
  readonly keyspaces: readonly string[]
  readonly score: LineScorer
}

export function matchFindings(
  snapshot: Snapshot,
  { error, causeRules, keyspaces, score }: FindingQuery,
): MatchingFindings {
  const rules = [...causeRules, ...error.relatedRules.map(({ id }) => id)]
  const matches = snapshot.findings
    .filter(
      finding => !concernsOtherKeyspace(finding, keyspaces) && !concernsOtherDriver(finding, snapshot, error.facts),
    )
    .map(finding => {
      const names = listEntities(finding).flatMap(getName)
      const scored = finding.occurrences.map(occurrence => {
        const { file, start } = occurrence.span
        return { occurrence, points: score(file, offsetToPosition(file, start).line, names) }
      })
      const best = scored.reduce((a, b) => (b.points > a.points ? b : a))
      const isOfKind = kindFilters[error.kind]?.(finding, snapshot) ?? false
      return { ...best, isOfKind, isNamed: best.points >= namedScore, position: rules.indexOf(finding.rule) }
    })
    .filter(({ isOfKind, isNamed, position }) => isOfKind || isNamed || position >= 0)
    .sort((a, b) => Number(a.position < 0) - Number(b.position < 0) || a.position - b.position)
    .sort((a, b) => b.points - a.points)
  const causing = matches.filter(
    ({ occurrence, isOfKind, isNamed, position }) =>
      position >= 0 || (isNamed && (isOfKind || (error.kind === 'unknown' && occurrence.severity === 'error'))),
  )
  const rest = matches.filter(match => !causing.includes(match))
  const toFindings = (list: typeof matches) => list.map(({ occurrence }) => occurrence)
  return {
    causing: toFindings(causing),
    ofKind: toFindings(rest.filter(({ isOfKind }) => isOfKind)),
    named: toFindings(rest.filter(({ occurrence, isOfKind }) => !isOfKind && isSerious(occurrence))),
  }
}

const isSerious = ({ severity }: FindingOccurrence): boolean => severity === 'error' || severity === 'warning'

const isInGroup = ({ rule }: Finding, ...groups: readonly string[]): boolean => groups.includes(getRuleGroup(rule))

const getFileKind = ({ span }: Finding, snapshot: Snapshot): string => snapshot.findFile(span.file.path)?.kind ?? ''

const kindFilters: { readonly [K in ErrorKind]?: (finding: Finding, snapshot: Snapshot) => boolean } = {
  startup: (finding, snapshot) =>
    finding.effect === 'refuses' &&
    !isInGroup(finding, 'client', 'consistency', 'cql', 'repair', 'replication', 'wireguard') &&
    !['cql', 'wireguard', 'foretell-yaml'].includes(getFileKind(finding, snapshot)),
  client: finding => isSerious(finding) && isInGroup(finding, 'client'),
  query: finding =>
    finding.severity === 'error' && (isInGroup(finding, 'cql') || finding.rule === 'client/query-rejected'),
  wireguard: (finding, snapshot) =>
    finding.severity === 'error' &&
    (isInGroup(finding, 'wireguard', 'mesh', 'mtu') || getFileKind(finding, snapshot) === 'wireguard'),
}

function concernsOtherKeyspace(finding: Finding, keyspaces: readonly string[]): boolean {
  const isKeyspace = (entity: Entity) => (entity.kind === 'missing' ? entity.expectedKind : entity.kind) === 'keyspace'
  const names = keyspaces.length > 0 ? listEntities(finding).filter(isKeyspace).flatMap(getName) : []
  return names.length > 0 && !names.some(name => keyspaces.includes(name))
}

function concernsOtherDriver(finding: Finding, { clients }: Snapshot, { driver }: ErrorFacts): boolean {
  if (!driver || !isInGroup(finding, 'client')) return false
  const owners = clients.filter(({ span }) => span.file.path === finding.span.file.path)
  return owners.length > 0 && owners.every(client => getDriver(client).family !== driver)
}

const listEntities = ({ occurrences }: Finding): readonly Entity[] =>
  unique(occurrences.flatMap(({ entities, relatedEntities }) => [...entities, ...relatedEntities]))

/** Returns the name by which a message may mention an entity. */
function getName(entity: Entity): string | readonly never[] {
  if (entity.kind === 'table') return entity.table.name.value
  if ('text' in entity) return entity.text
  return 'name' in entity && typeof entity.name === 'string' ? entity.name : []
}
