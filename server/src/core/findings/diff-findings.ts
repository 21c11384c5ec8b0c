/**
 * Finds the findings of one revision that another revision does not have.
 *
 * Occurrences are matched by rule, effect and entities, so lines, messages and the number of nodes may differ. Entities
 * may also have been renamed, because those of the earlier revision are identified by their current names.
 */

import type { Entity } from '../model/entity.ts'
import { type EntityResolver, escapeEntityNameSegment } from './entity-names.ts'
import { type Finding, type FindingOccurrence, getMessageKey, type RawFinding } from './finding.ts'
import { keepParts, listParts } from './phases/client-lines.ts'
import { dropIdleCauses } from './views/consequences.ts'

export interface RevisionFindings {
  readonly findings: readonly Finding[]
  readonly resolver: EntityResolver
}

/**
 * Returns the findings of `candidates` that have an occurrence that is not in `reference`. An occurrence that satisfies
 * `isExempt` does not make a finding new by itself: a problem that all nodes have is not new just because an added node
 * has it too. A finding that joins an old problem keeps only its new occurrences.
 */
export function subtractFindings(
  reference: RevisionFindings,
  candidates: RevisionFindings,
  isExempt: (occurrence: RawFinding) => boolean = () => false,
): readonly Finding[] {
  const [known, parts] = [listParts(reference.findings), listParts(candidates.findings)]
  const remaining = new Map<string, number>()
  for (const { occurrences } of known)
    for (const occurrence of occurrences)
      for (const identity of listIdentities(occurrence, reference.resolver))
        remaining.set(identity, (remaining.get(identity) ?? 0) + 1)

  const consumeMatch = (occurrence: RawFinding): boolean => {
    let isKnown = true
    for (const identity of listIdentities(occurrence, candidates.resolver)) {
      const count = remaining.get(identity) ?? 0
      if (count === 0) isKnown = false
      else remaining.set(identity, count - 1)
    }
    return isKnown
  }
  const missing = new Set<FindingOccurrence>()
  const isMissing = ({ occurrences }: Finding): boolean => {
    const unmatched = occurrences.filter(occurrence => !consumeMatch(occurrence))
    for (const occurrence of unmatched) missing.add(occurrence)
    return unmatched.length === occurrences.length || !unmatched.every(isExempt)
  }

  // Among several findings about the same entity, those with an identical message are matched first.
  const messages = new Set(known.map(getMessageKey))
  const hasSameMessage = (finding: Finding) => messages.has(getMessageKey(finding))
  const ordered = [...parts.filter(hasSameMessage), ...parts.filter(finding => !hasSameMessage(finding))]
  const found = keepParts(candidates.findings, ordered.filter(isMissing))
  return dropIdleCauses(found.map(finding => keepOccurrences(finding, missing)))
}

function keepOccurrences(finding: Finding, kept: ReadonlySet<FindingOccurrence>): Finding {
  const [first, ...others] = finding.occurrences.filter(occurrence => kept.has(occurrence))
  if (!first || finding.parts || others.length + 1 === finding.occurrences.length) return finding
  return { ...finding, ...first, severity: finding.severity, occurrences: [first, ...others] }
}

/**
 * Returns one identity for each node that shares the entity, so that merging several files into one produces no new
 * findings.
 */
function listIdentities({ rule, effect, entities }: RawFinding, resolver: EntityResolver): readonly string[] {
  const nameLists = entities.map(entity => listNamesPerOwner(entity, resolver)).filter(list => list.length > 0)
  const maxLength = Math.max(1, ...nameLists.map(list => list.length))
  return Array.from({ length: maxLength }, (_, index) =>
    JSON.stringify([rule, effect, ...nameLists.map(list => list[Math.min(index, list.length - 1)])]),
  )
}

function listNamesPerOwner(entity: Entity, resolver: EntityResolver): readonly string[] {
  const owners = entity.kind === 'setting' ? resolver.listOwners(entity.owner) : []
  if (entity.kind === 'setting' && owners.length > 0)
    return owners.map(owner => `${resolver.getName(owner)} ${escapeEntityNameSegment(entity.name)}`)
  const name = resolver.getName(entity)
  return name === undefined ? [] : [name]
}
