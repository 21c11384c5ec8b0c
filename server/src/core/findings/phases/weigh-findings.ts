/**
 * Turns the bases that a finding rests on into its severity, and decides whether its fixes are safe. Rules only say
 * what Cassandra would do with their input.
 */

import { unique } from '../../collections/lists.ts'
import { getMembershipBasis } from '../../model/joins/cluster-members.ts'
import { conditionsByAssumption, describeAssumption } from '../../model/joins/describe-basis.ts'
import type { FileJoins } from '../../model/joins/file-joins.ts'
import type { FindingEffect, Fix, Severity, Violation } from '../../rules/rule.ts'
import { severityByEffect } from '../../rules/rule.ts'
import { type Assumption, type Basis, certain, getBasis, isUsable, type Joined } from '../../source/basis.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { EntityResolver } from '../entity-names.ts'
import type { RawFinding } from '../finding.ts'
import { addDetail, mapRawFixes } from '../revise-finding.ts'
import { ruleById } from '../rule-by-id.ts'
import { sanitizeMessage } from '../sanitize-message.ts'
import { isAdvice } from './applicability.ts'

export interface WeighingContext {
  readonly joins: FileJoins
  readonly names: EntityResolver
}

/**
 * Returns the effect of a violation, and the join that is left to weigh. If requests that no file states fail, that is
 * only worth knowing, and the rule's detail says what they are.
 */
export function weighViolation(
  { restsOn, goal }: Violation,
  effect: FindingEffect,
): Pick<RawFinding, 'effect'> & { readonly restsOn: Joined | undefined } {
  const basis = getBasis(restsOn)
  const client = goal?.workload?.config?.levelsFrom?.client
  if (basis.kind === 'likely' && basis.assumption.kind === 'default-requests')
    return { effect: 'informs', restsOn: client }
  return { effect, restsOn: basis.kind === 'certain' ? client : restsOn }
}

/**
 * Drops the findings that rest on an undecided or foreign join, and attaches the assumptions to those that rest on a
 * likely one. `isSettled` names assumptions that the caller knows to be true.
 */
export function attachAssumptions(
  findings: readonly RawFinding[],
  context: WeighingContext,
  isSettled: (assumption: Assumption) => boolean = () => false,
): readonly RawFinding[] {
  return findings.flatMap(finding => {
    const bases = listBases(finding, context)
    if (!bases.every(isUsable)) return []
    const assumptions = bases.flatMap(basis =>
      basis.kind === 'likely' && !isSettled(basis.assumption) ? basis.assumption : [],
    )
    return assumptions.length === 0 ? finding : { ...finding, assumptions }
  })
}

function listBases(finding: RawFinding, context: WeighingContext): readonly Basis[] {
  const { span, restsOn, entities, relatedEntities, severity } = finding
  const { getFileBasis, getValueBasis } = context.joins
  const settings = [...entities, ...relatedEntities].flatMap(entity => (entity.kind === 'setting' ? entity.name : []))
  return [
    ...unique([span.file, resolveOrigin(span).file]).map(getFileBasis),
    getBasis(restsOn),
    getClusterBasis(finding, context),
    getKeyspaceBasis(finding, context),
    ...(severity === 'error' ? [getCitedScriptsBasis(finding, context), getValueBasis(span, settings)] : []),
  ]
}

/** A finding in another file rests on the scripts that it cites, unless it is about a goal of foretell.yaml. */
function getCitedScriptsBasis({ span, related }: RawFinding, { joins }: WeighingContext): Basis {
  const { file } = resolveOrigin(span)
  if (joins.getKind(file) === 'cql' || joins.getKind(file) === 'foretell-yaml') return certain
  const bases = related.flatMap(({ span }) => (joins.getKind(span.file) === 'cql' ? joins.getFileBasis(span.file) : []))
  return bases.every(({ kind }) => kind === 'likely') ? (bases[0] ?? certain) : certain
}

/** What a keyspace does on a cluster matters only if it is that cluster's. An assertion names its keyspace itself. */
function getKeyspaceBasis({ entities: [subject], goal, span }: RawFinding, { joins }: WeighingContext): Basis {
  // A statement is compared with the setting of a node.
  if (subject?.kind === 'setting') return joins.getAssignmentBasis(span.file)
  const keyspace = subject?.kind === 'table' || subject?.kind === 'use' ? subject.keyspace : subject
  return keyspace?.kind === 'keyspace' && keyspace.cluster && !goal?.assertion
    ? joins.getAssignmentBasis(keyspace.statement.file)
    : certain
}

/** A rule that compares nodes needs them to be one cluster. Requests and keyspaces fare no better in a part of it. */
function getClusterBasis(finding: RawFinding, { names }: WeighingContext): Basis {
  const { rule, goal, entities, relatedEntities } = finding
  const { scope } = ruleById.get(rule) ?? {}
  if ((scope !== 'cluster' && scope !== 'datacenter') || goal || !entities[0]) return certain
  const cluster = names.findCluster(entities[0])
  const nodes = [...entities, ...relatedEntities].filter(entity => entity.kind === 'node')
  return cluster ? getMembershipBasis(cluster, nodes) : certain
}

/** Returns the severity of a finding whose assumptions lower it. */
export function findAssumedSeverity(finding: RawFinding): Severity | undefined {
  const { assumptions, severity, certainty } = finding
  if (!assumptions) return undefined
  if (severity === 'error') return assumptions.some(({ kind }) => kind === 'fixture') ? 'info' : 'warning'
  // A second script that may raise the RF takes no warning away from the first.
  if (assumptions.every(({ kind }) => kind === 'last-replication')) return undefined
  return severity === 'warning' && (certainty === 'advice' || isAdvice(finding)) ? 'info' : undefined
}

/** Says in the detail of a finding what was assumed, and keeps `--fix` from applying its fixes. */
export function stateAssumptions(finding: RawFinding): RawFinding {
  if (!finding.assumptions) return finding
  const sentences = unique(finding.assumptions.map(assumption => sanitizeMessage(describeAssumption(assumption))))
  // The headline of a lowered error would otherwise read as a fact.
  const condition = conditionsByAssumption[finding.assumptions[0]!.kind]
  const headline =
    severityByEffect[finding.effect] === 'error' ? `${finding.headline} (${condition})` : finding.headline

  // A heap that is too large is so with every collector.
  const needsNoAssumption =
    finding.effect !== 'refuses' && finding.assumptions.every(({ kind }) => kind === 'shipped-collector')
  return {
    ...finding,
    headline,
    ...addDetail(finding, ...sentences),
    ...mapRawFixes(finding, fixes => fixes.map(fix => doubtFix(fix, needsNoAssumption))),
  }
}

/** A value that the other files agree on does not depend on the assumption. */
const doubtFix = (fix: Fix, needsNoAssumption: boolean): Fix => ({
  ...fix,
  safe: false,
  caution: fix.caution ?? (fix.isRestoring || needsNoAssumption ? undefined : 'guess'),
})
