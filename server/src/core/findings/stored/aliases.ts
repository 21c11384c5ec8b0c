/** The other ids of a finding, which a baseline has if it was written for other files or by an earlier release. */

import { groupBy } from '../../collections/group-by.ts'
import { isSeedlessExcerpt } from '../../model/cluster/merge-by-name.ts'
import type { Entity } from '../../model/entity.ts'
import { type EntityResolver, generalizeEntityNames } from '../entity-names.ts'
import type { BaselineEntry, FindingAliases } from '../finding.ts'
import { formatId } from '../finding-id.ts'
import type { FindingGroup } from '../phases/group-by-cause.ts'
import { listRuleIds } from '../rule-by-id.ts'

export function createAliases(
  group: FindingGroup,
  resolver: EntityResolver,
  addOrdinal: (id: string) => string,
): FindingAliases {
  return {
    occurrenceIds: () =>
      group.occurrences.map(finding => formatId({ occurrences: [finding], sharedEntity: undefined }, resolver)),
    formerIds: () =>
      resolver
        .withFormerNames()
        .flatMap(former => listFormerGroups(group, former).flatMap(part => listFormerIds(part, former)))
        .map(addOrdinal),
    matchFormerEntry: entry => matchFormerEntry(entry, group, resolver),
  }
}

/**
 * In older baselines, hosts with seedless excerpts are separate clusters, each with its own finding. And a choice that
 * is now on the variables of several hosts was on one line of their template, under the name of one of them.
 */
function listFormerGroups(group: FindingGroup, { listOwners }: EntityResolver): readonly FindingGroup[] {
  const separate = group.occurrences.filter(
    ({ entities, choice, formerSpan }) =>
      (choice && formerSpan) ||
      entities.some(entity => entity.kind === 'setting' && listOwners(entity.owner).some(isSeedlessExcerpt)),
  )
  return [group, ...separate.map(finding => ({ occurrences: [finding] as const, sharedEntity: undefined }))]
}

function listFormerIds(group: FindingGroup, resolver: EntityResolver): readonly string[] {
  const byRule = groupBy(
    group.occurrences.flatMap(({ formerFindings = [] }) => formerFindings),
    ({ rule }) => rule,
  )
  const ofOtherRules = [...byRule].map(
    ([rule, former]) => `${rule} ${generalizeEntityNames(resolver.listNames(former.map(({ entity }) => entity)))}`,
  )
  return [formatId(group, resolver), ...ofOtherRules]
}

function matchFormerEntry(
  { rule, names }: BaselineEntry,
  { occurrences, sharedEntity }: FindingGroup,
  { getName, wasNamed }: EntityResolver,
): readonly number[] {
  // A cluster has a name only once its nodes are known.
  const namesCluster = names.some(name => name.startsWith('cluster:'))
  const isNamed = (entities: readonly Entity[]): boolean => {
    const named = entities.filter(entity => getName(entity) && (namesCluster || entity.kind !== 'cluster'))
    return (
      named.length === names.length &&
      named.every((entity, index) => getName(entity) === names[index] || wasNamed(names[index]!, entity))
    )
  }

  const isOwnRule = listRuleIds(occurrences[0].rule).includes(rule)
  return occurrences.flatMap(({ entities, formerFindings = [] }, index) => {
    const isListed = isOwnRule
      ? isNamed(entities) || (sharedEntity !== undefined && isNamed([sharedEntity]))
      : formerFindings.some(former => former.rule === rule && isNamed([former.entity]))
    return isListed ? index : []
  })
}
