/**
 * Groups findings that have the same cause. A typo that was deployed to forty hosts is one finding with forty
 * occurrences, and so is one misconfigured host that is reported from every other host.
 *
 * Findings of one rule have the same cause if their messages differ only in the names of nodes and files. Findings
 * about pairs of nodes have the same cause if one node is in all of the pairs.
 */

import { memoize } from '../../cache/memoize.ts'
import type { Entity } from '../../model/entity.ts'
import { getSpanKey } from '../../source/span.ts'
import type { EntityResolver } from '../entity-names.ts'
import type { RawFinding } from '../finding.ts'

/** Findings with the same cause. The first is the primary occurrence. */
export interface FindingGroup {
  readonly occurrences: readonly [RawFinding, ...RawFinding[]]
  /** The node that is in all of the pairs. */
  readonly sharedEntity: Entity | undefined
}

/**
 * Groups findings by cause, in the order of their first occurrences. `getPartition` returns different keys for files
 * whose findings must stay separate: files that are checked in isolation, or that belong to different project configs.
 */
export function groupFindingsByCause(
  findings: readonly RawFinding[],
  resolver: EntityResolver,
  getPartition: (path: string) => string,
): readonly FindingGroup[] {
  const getScopeKey = (finding: RawFinding) =>
    [
      finding.rule,
      finding.effect,
      finding.severity,
      finding.certainty,
      findClusterName(finding, resolver),
      getPartition(finding.span.file.path),
    ]
      .map(part => part ?? '')
      .join('\n')
  const candidates = findings.map(finding => {
    const scopeKey = getScopeKey(finding)
    return getCandidateCauses(finding).map(({ signature, sharedEntity }) => ({
      key: `${scopeKey}\n${signature}`,
      oddOneOut: sharedEntity,
    }))
  })

  const counts = new Map<string, number>()
  for (const causes of candidates) for (const { key } of causes) counts.set(key, (counts.get(key) ?? 0) + 1)

  // A finding can have several possible causes, such as either node of a pair. It joins the most frequent one.
  const groups = new Map<string, PendingGroup>()
  for (const [i, finding] of findings.entries()) {
    const cause = candidates[i]!.reduce((best, candidate) =>
      counts.get(candidate.key)! > counts.get(best.key)! ? candidate : best,
    )
    const group = groups.get(cause.key)
    const spanKey = getSpanKey(finding.span)
    if (!group)
      groups.set(cause.key, { occurrences: [finding], spanKeys: new Set([spanKey]), sharedEntity: cause.oddOneOut })
    else if (!group.spanKeys.has(spanKey)) {
      group.spanKeys.add(spanKey)
      group.occurrences.push(finding)
    }
  }

  return [...groups.values()].map(({ occurrences, sharedEntity }) =>
    occurrences.length > 1 ? { occurrences, sharedEntity } : { occurrences, sharedEntity: undefined },
  )
}

/** A group under construction. Nodes that are generated from the same line count as one occurrence. */
interface PendingGroup {
  readonly occurrences: [RawFinding, ...RawFinding[]]
  readonly spanKeys: Set<string>
  readonly sharedEntity: Entity | undefined
}

function findClusterName({ entities, relatedEntities }: RawFinding, resolver: EntityResolver): string | undefined {
  for (const entity of [...entities, ...relatedEntities]) {
    const cluster = resolver.findCluster(entity)
    if (cluster) return cluster.name
  }
  return undefined
}

interface CandidateCause {
  /** The message without the names that are irrelevant to the cause. */
  readonly signature: string
  readonly sharedEntity: Entity | undefined
}

/** A message with more names than this contains a list, in which no single name is the cause. */
const maxNames = 4

/**
 * Returns the candidate causes of a finding. The cache also hits for a finding that moved with its file, because its
 * entities and message are the same.
 */
function getCandidateCauses(finding: RawFinding): readonly CandidateCause[] {
  const { entities, renderWithout, relatedEntities, cause } = finding
  const cached = getCauseCache(entities).get(renderWithout)
  if (cached && cached.relatedEntities === relatedEntities && cached.cause === cause) return cached.causes
  const causes = computeCandidateCauses(finding)
  getCauseCache(entities).set(renderWithout, { relatedEntities, cause, causes })
  return causes
}

interface CachedCauses {
  readonly relatedEntities: readonly Entity[]
  readonly cause: string | undefined
  readonly causes: readonly CandidateCause[]
}

const getCauseCache = memoize(
  (_entities: readonly Entity[]) => new WeakMap<RawFinding['renderWithout'], CachedCauses>(),
)

/**
 * Derives the candidate causes from the message. If the message has one name, the cause is the rest of the message. If
 * it has several, each name may be the cause.
 */
function computeCandidateCauses(finding: RawFinding): readonly CandidateCause[] {
  if (finding.cause !== undefined) return [{ signature: finding.cause, sharedEntity: undefined }]
  const { renderWithout } = finding
  const named = selectMentioned([...collectNamedEntities(finding)], renderWithout)
  const entityNames = new Set(finding.entities.flatMap(entity => findMessageName(entity) ?? []))
  if (named.length <= 1 || named.length > maxNames)
    return [
      {
        signature: renderWithout([...entityNames, ...named.slice(0, 1).map(([name]) => name)]),
        sharedEntity: undefined,
      },
    ]
  return named.map(([keptName, sharedEntity]) => {
    const otherNames = named.flatMap(([name]) => (name === keptName ? [] : [name]))
    return { signature: `${keptName}\n${renderWithout(otherNames)}`, sharedEntity }
  })
}

type NamedEntity = readonly [name: string, entity: Entity]

/** Finds the entities that a message names by bisection, because a finding on thousands of nodes names only a few. */
function selectMentioned(
  candidates: readonly NamedEntity[],
  renderWithout: RawFinding['renderWithout'],
  withAllNames = renderWithout([]),
): readonly NamedEntity[] {
  if (candidates.length === 0 || renderWithout(candidates.map(([name]) => name)) === withAllNames) return []
  if (candidates.length === 1) return candidates
  const middle = candidates.length >> 1
  return [candidates.slice(0, middle), candidates.slice(middle)].flatMap(half =>
    selectMentioned(half, renderWithout, withAllNames),
  )
}

/**
 * Collects the nodes, hosts and files among the entities and related entities of a finding, keyed by the name that
 * messages use for them.
 */
function collectNamedEntities({ entities, relatedEntities }: RawFinding): ReadonlyMap<string, Entity> {
  const byName = new Map<string, Entity>()
  for (const entity of [...entities, ...relatedEntities])
    for (const member of entity.kind === 'tunnel' ? entity.hosts : [entity]) {
      const name = findMessageName(member)
      if (name !== undefined && !byName.has(name)) byName.set(name, member)
    }
  return byName
}

function findMessageName(entity: Entity): string | undefined {
  if (entity.kind === 'node' || entity.kind === 'host') return entity.name
  return entity.kind === 'file' ? entity.file.path : undefined
}
