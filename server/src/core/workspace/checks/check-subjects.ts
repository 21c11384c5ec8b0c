/**
 * Runs the rules on each kind of subject and memoizes the findings by the subject's identity. Interactions between
 * findings, such as supersession, are handled later.
 */

import { lazy, memoize, memoizeByKey, memoizeGenerator } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import type { ChangedCluster, ClusterEdit, ModelComparison } from '../../changes/comparison.ts'
import { isChangedCluster } from '../../changes/comparison.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { Task } from '../../control-flow/task.ts'
import { getAction, propose } from '../../findings/advice.ts'
import { createFinding } from '../../findings/create-finding.ts'
import { isAboutExcerpt } from '../../findings/faults.ts'
import type { RawFinding } from '../../findings/finding.ts'
import { locateMissingSetting } from '../../findings/missing-setting.ts'
import type { Cluster, Datacenter, Keyspace } from '../../model/cluster/cluster.ts'
import { type Entity, fileEntity } from '../../model/entity.ts'
import type { FileSubject } from '../../model/file-subject.ts'
import { adviseOnRivals, listPossibleKeyspaces } from '../../model/keyspace/competing-definitions.ts'
import type { Mesh } from '../../model/mesh/mesh.ts'
import type { Node } from '../../model/node/node.ts'
import type { StandIn } from '../../model/node/stand-in-nodes.ts'
import type { ProjectSubject } from '../../model/project-subject.ts'
import { listProjectScopes } from '../../model/project-subject.ts'
import { allRules } from '../../rules/all-rules.ts'
import type { AnyRule, RuleScope, RuleSubjects, Violation } from '../../rules/rule.ts'
import type { WorkspaceContext } from '../../simulation/verdict/doubts.ts'
import { likely, onBasis } from '../../source/basis.ts'
import { inputLimits } from '../../source/limits.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { createSpan, getSpanKey, type Span } from '../../source/span.ts'
import { withManagedInterfaces } from '../../syntax/network-config/network-config.ts'
import { detectOtherProduct } from '../../validation/cassandra-yaml/other-products.ts'
import { createRuleErrorFinding, getSubjectSpan } from './internal-error-findings.ts'
import { dropLeftoverFixes } from './leftover-fixes.ts'
import { translateFixes } from './translate-fixes.ts'

/** A rule's check function for one kind of subject. */
interface RuleCheck<S extends RuleScope> {
  readonly rule: AnyRule
  readonly run: (subject: RuleSubjects[S]) => Iterable<Violation>
}

function listRuleChecks(rule: AnyRule, scope: RuleScope): readonly RuleCheck<RuleScope>[] {
  const further: Partial<Record<RuleScope, unknown>> = {
    file: rule.checkFile,
    cluster: rule.checkCluster,
    foretell: rule.checkProject,
  }
  return [rule.scope === scope && rule.check, further[scope]].flatMap(run =>
    run ? { rule, run: run as RuleCheck<RuleScope>['run'] } : [],
  )
}

const getChecksByScope = lazy(() => new Map<RuleScope, readonly RuleCheck<RuleScope>[]>())

function getChecks<S extends RuleScope>(scope: S): readonly RuleCheck<S>[] {
  const checks = getChecksByScope().get(scope) ?? allRules.flatMap(rule => listRuleChecks(rule, scope))
  getChecksByScope().set(scope, checks)
  return checks as readonly RuleCheck<S>[]
}

export const runFileRules = memoize((subject: FileSubject) =>
  withManagedInterfaces(subject.parsed).flatMap(parsed =>
    checkSubject('file', parsed === subject.parsed ? subject : { ...subject, parsed }, subject.version),
  ),
)
export const runNodeRules = memoize((node: Node) => {
  const findings = checkSubject('node', node, node.version)
  return dropFindingsOfOtherProducts(findings, [node])
})
export const runNodeTemplateRules = memoize((template: Node) => {
  if (template.counted) return noFindings
  const findings = runHook(template.span, [template], rule => rule.checkTemplate?.(template))
  return template.role === 'template' ? findings : findings.filter(isRejection)
})
/** Advice is about nodes, so it stays off the files that have none. */
export const runStandInRules = memoize((standIn: StandIn): readonly RawFinding[] =>
  [...runNodeRules(standIn.node), ...runNodeTemplateRules(standIn.node)]
    .filter(finding => isRejection(finding) || isAboutExcerpt(finding) || heapRules.has(finding.rule))
    .map(finding => (isRejection(finding) ? { ...finding, restsOn: standIn } : finding)),
)

/** These sizes are wrong on any node. */
const heapRules: ReadonlySet<string> = new Set(['jvm/compressed-oops-lost', 'jvm/young-generation-fills-heap'])

/** The suspecting rules give a probable rejection the effect `breaks-later`. */
const isRejection = ({ effect, rule }: RawFinding): boolean =>
  effect === 'refuses' || (effect === 'breaks-later' && suspectingRules.has(rule))
const suspectingRules: ReadonlySet<string> = new Set(['settings/unknown-key', 'jvm/startup-refused'])

export const runTemplateEditRules = memoize((edit: BeforeAfter<Node>) =>
  edit.after.role !== 'template' || edit.before === edit.after
    ? noFindings
    : runHook(edit.after.span, [edit.after], rule => rule.checkTemplateEdit?.(edit)),
)
export const runChangeRules = memoize((edit: ClusterEdit): readonly RawFinding[] => {
  if (isChangedCluster(edit)) return checkSubject('change', edit, edit.after.version)
  const { schemaChanges, upgrades, keyspaces, operators } = edit
  const errorSpan =
    schemaChanges[0]?.span ??
    upgrades[0]?.span ??
    (keyspaces.pairs[0]?.after ?? keyspaces.removed[0])?.nameSpan ??
    (operators.pairs[0]?.after ?? operators.removed[0])?.name.span
  return errorSpan ? runHook(errorSpan, [], rule => rule.needsNoNodes && rule.check(edit as never)) : noFindings
})
export function runRevisionRules(comparison: ModelComparison): readonly RawFinding[] {
  const [first] = [comparison.after, comparison.before].flatMap(({ parsed }) => parsed.values().next().value ?? [])
  return first ? runHook(createSpan(first.file, 0, 0), [], rule => rule.checkRevisions?.(comparison)) : noFindings
}

export const runFirstStartRules = memoize((cluster: Cluster): readonly RawFinding[] => {
  const [node] = cluster.nodes
  return node ? runHook(node.span, [cluster], rule => rule.checkFirstStart?.(cluster)) : noFindings
})

/** Calls an optional check of every rule that has it. */
function runHook(
  errorSpan: Span,
  entities: readonly Entity[],
  call: (rule: AnyRule) => Iterable<Violation> | undefined,
): readonly RawFinding[] {
  const getErrorSpan = () => errorSpan
  return (allRules as readonly AnyRule[]).flatMap(rule =>
    collectFindings(rule, () => call(rule) ?? [], getErrorSpan, entities),
  )
}

/**
 * Rules that are based on a node's settings. For another product's file, their findings would be guesses (see
 * `migration/unsupported-distribution`).
 */
const settingsRulePattern = /^(?:settings|disk|hints|timeouts|compaction|streaming|detection)\//
/** Stating the closest Cassandra version turns the settings rules on, but not those for the JVM files, which differ. */
function dropFindingsOfOtherProducts(findings: readonly RawFinding[], nodes: readonly Node[]): readonly RawFinding[] {
  const products = nodes.map(({ yaml }) => yaml && detectOtherProduct(yaml))
  if (products.includes(undefined)) return findings
  const hasVersion = nodes.some(({ version }) => version.stated)
  if (hasVersion && products[0]?.name !== 'DataStax Enterprise') return findings
  const isKept = (rule: string) => hasVersion || rule === 'settings/unknown-key' || !settingsRulePattern.test(rule)
  return findings.filter(({ rule }) => !rule.startsWith('jvm/') && isKept(rule))
}
export const runMeshRules = memoize((mesh: Mesh) => dropLeftoverFixes(checkSubject('mesh', mesh, undefined), mesh))
/** Not memoized, because any file that was not analyzed can leave an assertion undecided. */
export const runProjectConfigRules = (project: ProjectSubject, workspace: WorkspaceContext): readonly RawFinding[] =>
  listProjectScopes(project).flatMap(scope => checkSubject('foretell', { ...scope, workspace }, undefined))
export const runKeyspaceRules = memoize((keyspace: Keyspace) =>
  checkEachReplication(keyspace, subject => checkSubject('keyspace', subject, subject.version)),
)
export const runKeyspaceRule = memoizeByKey((keyspace: Keyspace, id: string): readonly RawFinding[] => {
  const context = { scope: 'keyspace', subject: keyspace, version: keyspace.version, entities: [keyspace] } as const
  return getChecks('keyspace').flatMap(ruleCheck => (ruleCheck.rule.id === id ? runCheck(ruleCheck, context) : []))
})
const checkDatacenter = memoize((datacenter: Datacenter) =>
  checkSubject('datacenter', datacenter, datacenter.cluster.version),
)

/** Adds the findings about each map that may be in effect. They get no remedy, because a plan needs the present map. */
function checkEachReplication(
  keyspace: Keyspace,
  check: (subject: Keyspace) => readonly RawFinding[],
): readonly RawFinding[] {
  if (!keyspace.rivals) return check(keyspace)
  const help = keyspace.cluster && adviseOnRivals(keyspace.rivals, keyspace.cluster)
  const possible = listPossibleKeyspaces(keyspace).flatMap(subject => {
    const restsOn = onBasis(likely({ kind: 'last-replication', path: getOriginPath(subject.statement) }))
    return check(subject).map(({ goal, ...finding }) => {
      const needsPresentMap = goal !== undefined || getAction(finding).plan !== undefined
      return { ...finding, restsOn, ...(needsPresentMap && help && propose(finding, 'question', { text: help })) }
    })
  })
  const byPlace = groupBy([...check(keyspace), ...possible], ({ rule, span }) => `${rule} ${getSpanKey(span)}`)
  return [...byPlace.values()].map(([first]) => first!)
}

/**
 * Checks a cluster with its datacenters and keyspaces. This is a task because cluster rules visit every node and
 * compute the failures that each keyspace tolerates.
 */
export const runClusterRules = memoizeGenerator(function* (cluster: Cluster): Task<readonly RawFinding[]> {
  const findings: RawFinding[] = []
  const context: CheckContext<'cluster'> = {
    scope: 'cluster',
    subject: cluster,
    version: cluster.version,
    entities: getSubjectEntities('cluster', cluster),
  }
  for (const ruleCheck of getChecks('cluster')) {
    findings.push(...runCheck(ruleCheck, context))
    yield `running ${ruleCheck.rule.id} on ${cluster.name}`
  }
  for (const datacenter of cluster.datacenters) {
    findings.push(...checkDatacenter(datacenter))
    yield `checking datacenter ${datacenter.name}`
  }
  for (const keyspace of cluster.keyspaces) {
    findings.push(...runKeyspaceRules(keyspace))
    yield `checking keyspace ${keyspace.name}`
  }
  return dropFindingsOfOtherProducts(dropLeftoverFixes(findings, cluster.mesh), cluster.nodes)
})

/** Runs only the cluster rules of some groups, for a cluster that differs from a checked one in what they look at. */
export const runClusterRulesOfGroups = (cluster: Cluster, groups: readonly string[]): readonly RawFinding[] =>
  runSomeClusterRules(cluster, id => groups.some(group => id.startsWith(`${group}/`)))

export const runClusterRule = (cluster: Cluster, id: string): readonly RawFinding[] =>
  runSomeClusterRules(cluster, other => other === id)

function runSomeClusterRules(cluster: Cluster, isSelected: (id: string) => boolean): readonly RawFinding[] {
  const context = { scope: 'cluster', subject: cluster, version: cluster.version, entities: [cluster] } as const
  return getChecks('cluster')
    .filter(({ rule }) => isSelected(rule.id))
    .flatMap(ruleCheck => runCheck(ruleCheck, context))
}

const noFindings: readonly RawFinding[] = []

function checkSubject<S extends RuleScope>(
  scope: S,
  subject: RuleSubjects[S],
  version: CassandraVersion | undefined,
): readonly RawFinding[] {
  const findings: RawFinding[] = []
  const context: CheckContext<S> = { scope, subject, version, entities: getSubjectEntities(scope, subject) }
  for (const ruleCheck of getChecks(scope)) for (const finding of runCheck(ruleCheck, context)) findings.push(finding)
  return findings
}

interface CheckContext<S extends RuleScope> {
  readonly scope: S
  readonly subject: RuleSubjects[S]
  readonly version: CassandraVersion | undefined
  /** The entities of a finding whose rule does not specify any. */
  readonly entities: readonly Entity[]
}

/**
 * Runs a check on a subject. A version-specific rule runs only if it applies to every candidate series of the subject's
 * version.
 */
function runCheck<S extends RuleScope>(
  { rule, run }: RuleCheck<S>,
  { scope, subject, version, entities }: CheckContext<S>,
): readonly RawFinding[] {
  const { versions } = rule
  if (versions !== 'all' && version && !version.candidates.every(series => versions.includes(series))) return noFindings
  return collectFindings(
    rule,
    () => run(subject),
    () => getSubjectSpan(scope, subject),
    entities,
  )
}

/** A malicious file could produce millions of findings, so even counting them stops. */
const maxCountedFindings = 100_000

/** Stands in for the findings beyond the limit. It has the span of the first finding, so that it is shown early. */
function reportOmitted({ effect, certainty }: Violation, count: number, span: Span): Violation {
  const { max } = inputLimits.findingsPerRule
  const total = `${count === maxCountedFindings ? 'at least ' : ''}${(max + count).toLocaleString('en-US')}`
  return {
    span,
    ...(effect ? { effect } : {}),
    ...(certainty ? { certainty } : {}),
    headline: `This rule found ${total} problems here, but Foretell reports only the first ${max.toLocaleString('en-US')}`,
    help: 'Fix those, then run Foretell again to see the rest',
  }
}

/** Collects the findings of one rule. An exception becomes a finding, so that the other rules still run. */
function collectFindings(
  rule: AnyRule,
  run: () => Iterable<Violation>,
  getErrorSpan: () => Span,
  entities: readonly Entity[],
): readonly RawFinding[] {
  // Allocated lazily, because most rules report nothing for most subjects.
  let findings: RawFinding[] | undefined
  try {
    let omitted: Violation | undefined
    let omittedCount = 0
    for (const violation of run()) {
      findings ??= []
      if (findings.length < inputLimits.findingsPerRule.max)
        findings.push(createFinding(rule, translateFixes(locateMissingSetting(violation)), entities))
      else {
        omitted ??= violation
        if (++omittedCount === maxCountedFindings) break
      }
    }
    if (omitted) findings!.push(createFinding(rule, reportOmitted(omitted, omittedCount, findings![0]!.span), entities))
  } catch (error) {
    findings ??= []
    findings.push(createRuleErrorFinding(rule, error, getErrorSpan(), entities))
  }
  return findings ?? noFindings
}

function getSubjectEntities<S extends RuleScope>(scope: S, subject: RuleSubjects[S]): readonly Entity[] {
  if (scope === 'file') return [fileEntity((subject as FileSubject).parsed.file)]
  if (scope === 'foretell') return [fileEntity((subject as ProjectSubject).config.file!)]
  if (scope === 'change') return [(subject as ChangedCluster).after]
  return scope === 'mesh' ? (subject as Mesh).hosts.slice(0, 1) : [subject as Node | Datacenter | Cluster | Keyspace]
}
