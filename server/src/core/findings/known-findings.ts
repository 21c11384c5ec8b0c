/**
 * Which findings of a revision another one had already: by the rule, what it does, and what each place is about. Lines,
 * words and numbers of nodes may differ, and so may names: things of the earlier revision go by those that they have
 * now.
 */
import type { Entity } from '../model/thing.ts'
import type { Finding, RawFinding } from './finding.ts'
import { type EntityResolver, escapeNameSegment } from './thing-names.ts'

export interface RevisionFindings {
  readonly findings: readonly Finding[]
  readonly resolver: EntityResolver
}

/**
 * Those of `these` of which some place is not among `others`. A place that `isExcused` is none of its own: a fault that
 * all nodes have is not new because one more node has it.
 */
export function subtractFindings(
  reference: RevisionFindings,
  candidates: RevisionFindings,
  isExempt: (occurrence: RawFinding) => boolean = () => false,
): readonly Finding[] {
  const remaining = new Map<string, number>()
  for (const { occurrences } of reference.findings)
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
  const isMissing = ({ occurrences }: Finding): boolean => {
    const unmatched = occurrences.filter(occurrence => !consumeMatch(occurrence))
    return unmatched.length === occurrences.length || !unmatched.every(isExempt)
  }
  // Of several that are about the same thing, the one with the same words is the same one.
  const messages = new Set(reference.findings.map(({ rule, message }) => `${rule} ${message}`))
  const hasSameMessage = ({ rule, message }: Finding) => messages.has(`${rule} ${message}`)
  const ordered = [
    ...candidates.findings.filter(hasSameMessage),
    ...candidates.findings.filter(finding => !hasSameMessage(finding)),
  ]
  const missing = new Set(ordered.filter(isMissing))
  return candidates.findings.filter(finding => missing.has(finding))
}

/** One for each node that shares what the place is about: files that become one say nothing new. */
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
    return owners.map(owner => `${resolver.getName(owner)} ${escapeNameSegment(entity.name)}`)
  const name = resolver.getName(entity)
  return name === undefined ? [] : [name]
}
