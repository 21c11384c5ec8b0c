/** Fits findings to what they are about: drops advice that does not apply, and lowers what matters less there. */

import type { Keyspace } from '../../model/cluster/cluster.ts'
import { isDevelopmentCluster, isLabCluster, isSingleNodeCluster } from '../../model/cluster/single-node.ts'
import type { PurposeLookup } from '../../model/joins/file-purpose.ts'
import { listMapDatacenters } from '../../model/keyspace/map-replicas.ts'
import type { EntityResolver } from '../entity-names.ts'
import type { RawFinding } from '../finding.ts'
import { ruleById } from '../rule-by-id.ts'

/** No real cluster runs on a test resource, so only what is rejected or never works matters there. */
export function isWorthReporting({ severity, span }: RawFinding, getPurpose: PurposeLookup): boolean {
  return severity === 'error' || getPurpose(span.file.path) !== 'fixture'
}

/** See `Rule.appliesTo`. */
export function isFindingApplicable(finding: RawFinding, resolver: EntityResolver): boolean {
  const { appliesTo, severity } = finding
  if (appliesTo === undefined || appliesTo === 'all' || severity === 'error') return true
  const isExempt = appliesTo === 'multi-node' ? isSingleNodeCluster : isDevelopmentCluster
  const subject = findSubject(finding)
  const cluster = subject && resolver.findCluster(subject)
  return !cluster || !isExempt(cluster)
}

/** Checks for a finding that only advises on redundancy or hardening. */
export function isAdvice({ rule, appliesTo, effect, certainty, goal }: RawFinding): boolean {
  if (goal?.workload || goal?.assertion || ruleById.get(rule)?.warnsInLabs) return false
  return appliesTo === undefined ? effect === 'exposes' && certainty === 'advice' : appliesTo !== 'all'
}

/** Checks for a warning that only advises a lab, a cluster for tests, or a schema without a cluster. */
export function isAdviceForLab(finding: RawFinding, resolver: EntityResolver, getPurpose: PurposeLookup): boolean {
  const subject = findSubject(finding)
  if (finding.severity !== 'warning' || !isAdvice(finding) || !subject) return false
  if (['test-setup', 'fixture'].includes(getPurpose(finding.span.file.path))) return true
  const cluster = resolver.findCluster(subject)
  if (cluster) return isLabCluster(cluster)
  return subject.kind === 'table' || (subject.kind === 'keyspace' && !isSingleCopyInProduction(finding, subject))
}

/** One replica is how people develop, but not beside a keyspace in several datacenters, whose cluster it shares. */
const isSingleCopyInProduction = ({ rule }: RawFinding, { detachedFrom }: Keyspace): boolean =>
  rule === 'replication/single-copy' &&
  detachedFrom?.keyspaces.some(other => listMapDatacenters(other).length > 1) === true

/** A node comes first because its cassandra.yaml may be shared with nodes of another cluster. */
function findSubject({ entities, relatedEntities }: RawFinding) {
  return [...entities, ...relatedEntities].find(({ kind }) => kind === 'node') ?? entities[0]
}
