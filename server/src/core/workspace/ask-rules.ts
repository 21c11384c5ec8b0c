/**
 * Rules × subjects → what rules report, each subject's own remembered by identity. Nothing here knows what others say
 * of the same thing.
 */

import { memo, memoizeGenerator, once } from '../cache/memo.ts'
import type { Release } from '../catalog/release.ts'
import type { ChangedCluster } from '../changes/comparison.ts'
import type { Pair } from '../changes/pair-up.ts'
import type { Slices } from '../control-flow/in-slices.ts'
import type { UnnamedFinding } from '../findings/finding.ts'
import { findingOf } from '../findings/finding-of-report.ts'
import type { Cluster, Datacenter, Keyspace } from '../model/cluster/cluster.ts'
import type { FileSubject } from '../model/file-subject.ts'
import type { ForetellSubject } from '../model/foretell-subject.ts'
import type { Mesh } from '../model/mesh/mesh.ts'
import type { Node } from '../model/node/node.ts'
import { fileThing, type Thing } from '../model/thing.ts'
import { allRules } from '../rules/all-rules.ts'
import type { AnyRule, Report, Rule, Scope, Subjects } from '../rules/rule.ts'
import type { Span } from '../source/span.ts'
import { foreignDistribution } from '../validation/cassandra-yaml/other-products.ts'
import { failedRule, placeOfSubject } from './failed-rule.ts'

/** What a rule asks of one kind of subject. */
interface Question<S extends Scope> {
  readonly rule: AnyRule
  readonly ask: (subject: Subjects[S]) => Iterable<Report>
}

function questionsOfRule(rule: AnyRule, scope: Scope): readonly Question<Scope>[] {
  const { checkFile } = rule
  return [
    ...(rule.scope === scope ? [{ rule, ask: (rule as unknown as Rule<Scope>).check }] : []),
    ...(checkFile && scope === 'file' ? [{ rule, ask: checkFile as Question<Scope>['ask'] }] : []),
  ]
}

const questions = once(() => new Map<Scope, readonly Question<Scope>[]>())

function questionsOf<S extends Scope>(scope: S): readonly Question<S>[] {
  const known = questions().get(scope) ?? allRules.flatMap(rule => questionsOfRule(rule, scope))
  questions().set(scope, known)
  return known as readonly Question<S>[]
}

export const checkFile = memo((subject: FileSubject) => check('file', subject, subject.release))
export const checkNode = memo((node: Node) => {
  const found = check('node', node, node.release)
  return isForeign(node) ? withoutSettings(found) : found
})
export const checkTemplate = memo((template: Node) =>
  (template.standing === 'template' ? (allRules as readonly AnyRule[]) : []).flatMap(rule =>
    rule.checkTemplate
      ? answersOf(
          rule,
          () => rule.checkTemplate!(template),
          () => template.span,
          [template],
        )
      : [],
  ),
)
export const checkTemplateEdit = memo((edit: Pair<Node>) =>
  edit.after.standing !== 'template' || edit.before === edit.after
    ? nothingFound
    : (allRules as readonly AnyRule[]).flatMap(rule =>
        rule.checkTemplateEdit
          ? answersOf(
              rule,
              () => rule.checkTemplateEdit!(edit),
              () => edit.after.span,
              [edit.after],
            )
          : [],
      ),
)
/**
 * What is said of a node by its settings: of another product's file that would be guesses
 * (`migration/unsupported-distribution`).
 */
const ofSettings = /^(?:settings|disk|hints|timeouts|compaction|streaming|detection)\//
const withoutSettings = (found: readonly UnnamedFinding[]) => found.filter(({ rule }) => !ofSettings.test(rule))
const isForeign = (node: Node) =>
  node.yaml !== undefined && !node.release.stated && foreignDistribution(node.yaml) !== undefined
export const checkMesh = memo((mesh: Mesh) => check('mesh', mesh, undefined))
export const checkForetell = memo((subject: ForetellSubject) => check('foretell', subject, undefined))
export const checkKeyspace = memo((keyspace: Keyspace) => check('keyspace', keyspace, keyspace.release))
export const checkChange = memo((change: ChangedCluster) => check('change', change, change.after.release))
const checkDatacenter = memo((datacenter: Datacenter) => check('datacenter', datacenter, datacenter.cluster.release))

/** In slices: rules about a cluster ask all of its nodes, and what each of its keyspaces survives. */
export const checkCluster = memoizeGenerator(function* (cluster: Cluster): Slices<readonly UnnamedFinding[]> {
  const found: UnnamedFinding[] = []
  const asked: Asked<'cluster'> = {
    scope: 'cluster',
    subject: cluster,
    release: cluster.release,
    things: thingsOfSubject('cluster', cluster),
  }
  for (const question of questionsOf('cluster')) {
    found.push(...answersTo(question, asked))
    yield `asking ${question.rule.id} of ${cluster.name}`
  }
  for (const datacenter of cluster.datacenters) {
    found.push(...checkDatacenter(datacenter))
    yield `judging datacenter ${datacenter.name}`
  }
  for (const keyspace of cluster.keyspaces) {
    found.push(...checkKeyspace(keyspace))
    yield `judging keyspace ${keyspace.name}`
  }
  return cluster.nodes.every(isForeign) ? withoutSettings(found) : found
})

const nothingFound: readonly UnnamedFinding[] = []

/** Nobody reads more of one rule about one thing; a hostile file would have millions. */
const mostOfOneRule = 2000

function check<S extends Scope>(
  scope: S,
  subject: Subjects[S],
  release: Release | undefined,
): readonly UnnamedFinding[] {
  const found: UnnamedFinding[] = []
  const asked: Asked<S> = { scope, subject, release, things: thingsOfSubject(scope, subject) }
  for (const question of questionsOf(scope)) for (const finding of answersTo(question, asked)) found.push(finding)
  return found
}

interface Asked<S extends Scope> {
  readonly scope: S
  readonly subject: Subjects[S]
  readonly release: Release | undefined
  /** What a finding is about when its rule does not say. */
  readonly things: readonly Thing[]
}

/** A rule of some releases speaks only when every line that the subject may be is among them. */
function answersTo<S extends Scope>(
  { rule, ask }: Question<S>,
  { scope, subject, release, things }: Asked<S>,
): readonly UnnamedFinding[] {
  const { releases } = rule
  if (releases !== 'all' && release && !release.candidates.every(line => releases.includes(line))) return nothingFound
  return answersOf(
    rule,
    () => ask(subject),
    () => placeOfSubject(scope, subject),
    things,
  )
}

/** What one rule reports, and where it fails, that it did: the others go on. */
function answersOf(
  rule: AnyRule,
  ask: () => Iterable<Report>,
  place: () => Span,
  things: readonly Thing[],
): readonly UnnamedFinding[] {
  // Most rules have nothing to say of most things.
  let found: UnnamedFinding[] | undefined
  try {
    for (const report of ask()) {
      found ??= []
      if (found.length === mostOfOneRule) break
      found.push(findingOf(rule, report, things))
    }
  } catch (error) {
    found ??= []
    found.push(failedRule(rule, error, place(), things))
  }
  return found ?? nothingFound
}

function thingsOfSubject<S extends Scope>(scope: S, subject: Subjects[S]): readonly Thing[] {
  if (scope === 'file') return [fileThing((subject as FileSubject).parsed.file)]
  if (scope === 'foretell') return [fileThing((subject as ForetellSubject).declared.file!)]
  if (scope === 'change') return [(subject as ChangedCluster).after]
  return scope === 'mesh' ? (subject as Mesh).hosts.slice(0, 1) : [subject as Node | Datacenter | Cluster | Keyspace]
}
