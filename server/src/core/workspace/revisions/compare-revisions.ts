/**
 * Compares the findings of two revisions: those that a change introduces, those that it fixes, and those that the
 * change rules report for running clusters.
 *
 * Nodes are matched before findings are, so renaming a folder makes no difference.
 */

import { memoize } from '../../cache/memoize.ts'
import { hasKnownReplication } from '../../changes/changed-factors.ts'
import { type ChangedCluster, compareModels, listEdits, type ModelComparison } from '../../changes/comparison.ts'
import { findMovedFiles } from '../../changes/moved-files.ts'
import { listSettingChanges } from '../../changes/setting-changes.ts'
import { subtractFindings } from '../../findings/diff-findings.ts'
import { createEntityResolver, type EntityNameProvider } from '../../findings/entity-names.ts'
import { type Finding, isErrorOrWarning, type RawFinding } from '../../findings/finding.ts'
import { mergeClusterFindings } from '../../findings/phases/schema-findings.ts'
import { toStoredClusterName } from '../../model/cluster/cluster-name.ts'
import type { MeshHost } from '../../model/mesh/mesh.ts'
import { getNodeFilePaths, type Node } from '../../model/node/node.ts'
import { listCopies } from '../../rules/identity/copies/find-copies.ts'
import { dirName } from '../../source/source-file.ts'
import { getSpanKey } from '../../source/span.ts'
import { runChangeRules, runRevisionRules, runTemplateEditRules } from '../checks/check-subjects.ts'
import { finalizeChangeFindings } from '../checks/finalize-findings.ts'
import { createHarmContext, isPossibleAfter } from '../fix-harms/assess-fixes.ts'
import { stateHarms } from '../fix-harms/state-harms.ts'
import type { Snapshot } from '../snapshot.ts'
import { createRejectionLookup, mergeRejections } from './rejected-statements.ts'

export interface RevisionComparison {
  readonly comparison: ModelComparison
  /** The new findings in the later revision and the findings of the change rules, sorted by location. */
  readonly added: readonly Finding[]
  readonly fixed: readonly Finding[]
  /** Takes further findings about the edit through the phases that those of the change rules have passed. */
  readonly finalize: (findings: readonly RawFinding[]) => readonly Finding[]
}

/** Compares the models, with the knowledge of which CQL statements the findings call rejected. */
export const compareSnapshots = (before: Snapshot, after: Snapshot): ModelComparison =>
  compareModels(before, after, createRejectionLookup(after))

/** Compares two snapshots. `today` (`YYYY-MM-DD`) determines which suppressions have expired. */
export function compareRevisions(
  before: Snapshot,
  after: Snapshot,
  today: string | undefined,
  comparison: ModelComparison = compareSnapshots(before, after),
): RevisionComparison {
  const resolver = createEntityResolver(after)
  const [oldFindings, newFindings] = [omitSharedOutput(before, after), omitSharedOutput(after, before)]
  const previous = {
    findings: oldFindings,
    resolver: createEntityResolver(before, mapToCurrentNames(comparison, before, after)),
  }
  const current = { findings: newFindings, resolver }

  const addedNodePaths = new Set(
    comparison.clusters.flatMap(cluster => cluster.added.flatMap(node => [...getNodeFilePaths(node)])),
  )
  const pairs = [...comparison.clusters.flatMap(({ nodes }) => nodes), ...comparison.templates]
  const deployed = new Map(pairs.map(pair => [pair.after, pair.before]))
  const harms = { ...createHarmContext(after, resolver, []), findDeployed: (node: Node) => deployed.get(node) }
  const stateFindings = subtractFindings(previous, current, ({ span }) => addedNodePaths.has(span.file.path)).map(
    finding => stateHarms(finding, harm => isPossibleAfter(before, harm, harms)),
  )

  const findingsByCluster = comparison.clusters.map(
    change => [change.after, dropEffectsOfCopies(runChangeRules(change), change)] as const,
  )
  const changeFindings = [
    ...mergeClusterFindings(findingsByCluster, after.reportingClusters),
    ...comparison.templates.flatMap(runTemplateEditRules),
    ...runChangeRules(comparison.outsideClusters),
    ...runRevisionRules(comparison),
  ]

  const files = [...after.parsed.values()]
  const { configs, joins } = after
  const context = { files, configs, names: resolver, today, joins, harms }
  return {
    comparison,
    added: finalizeChangeFindings(...mergeRejections(changeFindings, stateFindings, after), context, after),
    finalize: findings => finalizeChangeFindings(findings, [], context, after),
    fixed: omitUnknown(subtractFindings(current, previous), comparison),
  }
}

/** A finding is not fixed if the edit only makes its replication or setting unknown. */
function omitUnknown(fixed: readonly Finding[], comparison: ModelComparison): readonly Finding[] {
  if (fixed.length === 0) return fixed

  const keyspaces = listEdits(comparison)
    .flatMap(edit => edit.keyspaces.pairs)
    .filter(({ before, after }) => hasKnownReplication(before) && !hasKnownReplication(after))
    .map(({ after }) => `keyspace ${after.name}`)
  const settings = comparison.clusters
    .flatMap(({ nodes }) => nodes.flatMap(listSettingChanges))
    .flatMap(({ name, becomesUnknown }) => (becomesUnknown ? `setting ${name}` : []))

  const unknown = new Set([...keyspaces, ...settings])
  return fixed.filter(({ occurrences }) =>
    occurrences
      .flatMap(({ entities, relatedEntities }) => [...entities, ...relatedEntities])
      .every(entity => !('name' in entity && unknown.has(`${entity.kind} ${entity.name}`))),
  )
}

/**
 * Both revisions have the same output. So a difference from found output only restates the edit, and a finding on one
 * of its lines is the same one, even if the node has lost its name along with its files.
 */
function omitSharedOutput(own: Snapshot, other: Snapshot): readonly Finding[] {
  const isInOutput = ({ span }: Finding): boolean => own.parsed.get(span.file.path)?.kind === 'saved-output'
  const getKey = ({ rule, severity, span }: Finding): string => `${rule} ${severity} ${getSpanKey(span)}`
  const shared = new Set(other.findings.filter(isInOutput).map(getKey))
  return own.findings.filter(finding => !finding.root?.items && !(isInOutput(finding) && shared.has(getKey(finding))))
}

/** A new host that still has the address of a seed only seems to be one, so the warnings about it wait. */
function dropEffectsOfCopies(findings: readonly RawFinding[], { after, added }: ChangedCluster): readonly RawFinding[] {
  const copies = listCopies(after).filter(
    ({ node, lines, isTypo }) => !isTypo && added.includes(node) && lines.some(({ key }) => key !== 'PrivateKey'),
  )
  const paths = new Set(copies.flatMap(({ node }) => [...getNodeFilePaths(node)]))
  return findings.filter(finding => !isErrorOrWarning(finding) || !paths.has(finding.span.file.path))
}

/** Maps the entities of the earlier revision to their names in the later revision. */
function mapToCurrentNames(comparison: ModelComparison, before: Snapshot, after: Snapshot): EntityNameProvider {
  const nodeNames = new Map(
    comparison.clusters.flatMap(change => change.nodes.map(pair => [pair.before, pair.after.name])),
  )
  const clusterNames = new Map(comparison.clusters.map(change => [change.before, change.after.name]))
  const movedPaths = findMovedFiles(comparison, before.parsed, after.parsed)
  const path = (oldPath: string) => movedPaths.get(oldPath) ?? oldPath
  const hostNames = new Map(
    after.meshes.flatMap(mesh => mesh.interfaces.map(({ file, host }) => [file.file.path, host.name] as const)),
  )
  // Files without a node are named after their folder.
  const followFolder = ({ role, name, files: [file] }: Node): string =>
    role === 'fragment' && file && name === dirName(file.path) ? dirName(path(file.path)) : name
  return {
    cluster: cluster => toStoredClusterName(clusterNames.get(cluster) ?? cluster.name),
    node: node => nodeNames.get(node) ?? followFolder(node),
    host: memoize((host: MeshHost) => hostNames.get(path(host.interfaces[0]?.file.file.path ?? '')) ?? host.name),
    path,
  }
}
