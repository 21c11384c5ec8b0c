/**
 * Procedure: upgrades all nodes of a live cluster, to a new series or a new patch release. One canary node goes first,
 * then one datacenter at a time. The steps that require every node to be upgraded come last.
 */

import { lazy } from '../../cache/memoize.ts'
import { type CassandraVersion, isSeriesBefore, parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { findIntermediateSeries } from '../../catalog/upgrade-path.ts'
import {
  allVersionSeries,
  latestStableSeries,
  latestVersionBySeries,
  previewSeries,
} from '../../catalog/versions/version-series.ts'
import type { RevisionChangeKind } from '../../changes/change.ts'
import { listClusterChanges } from '../../changes/list-changes.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasExactlyOneNode } from '../../model/cluster/single-node.ts'
import type { Node } from '../../model/node/node.ts'
import { computeVersionMigration } from '../../refactorings/version-migration.ts'
import {
  describeRollbackLimit,
  findUpgradeRequirements,
  formatCassandraVersion,
  isOlderVersion,
  type UpgradeRequirements,
} from '../../rules/shared/upgrade-requirements.ts'
import type { PlanClusterState, PlanOutline, Procedure } from '../procedure.ts'
import { findTypedNode } from '../requests/typed-edit.ts'
import { createCompletion, createPause, createRemainingSteps } from '../upgrade/completion-steps.ts'
import { createNodeUpgradeSteps } from '../upgrade/node-steps.ts'
import { createPreparationStep } from '../upgrade/preparation-step.ts'

export const rollingUpgradeProcedure: Procedure = {
  name: 'upgrade',
  summary: 'Upgrade Cassandra to a new version or patch release',
  usage: '--to 5.0 | 4.1.10',
  keywords: 'rolling upgrade, update, migrate, upgradesstables',
  options: [
    {
      key: 'to',
      prompt: 'Select or enter the new version',
      example: latestVersionBySeries[latestStableSeries],
      listChoices: ({ version }) =>
        allVersionSeries
          .filter(series => !isSeriesBefore(series, version.series))
          .map(series => ({
            value: series === version.series ? latestVersionBySeries[series] : series,
            description: previewSeries.includes(series) ? 'preview' : '',
          })),
    },
  ],
  changedKeys: ['storage_compatibility_mode', 'version'],
  // An image tag or a resource has one version for all its nodes, so the edit cannot show the order of the rollout.
  showsProgress: ({ before: { nodes: all }, nodes }) =>
    !all.some(({ deployed }) => deployed?.version) &&
    !nodes.some(
      ({ before: { version: from }, after: { version: to } }) => from.series === to.series && from.patch !== to.patch,
    ),
  plan({ to }, state) {
    const { cluster } = state
    const requested = to === undefined ? cluster.config.upgradeTo : parseCassandraVersion(to)
    if (!requested) return err(to === undefined ? 'upgrade needs --to VERSION.' : `Unknown Cassandra version "${to}".`)
    const problem = validateUpgrade(requested, cluster)
    if (problem !== undefined) return err(problem)
    const target = resolveVersion(requested, cluster)
    const upgrade = findUpgradeRequirements(cluster, target)
    if (!upgrade) return planRemainingSteps(state, target)
    const getMigration = lazy(() => computeVersionMigration(state.snapshot, target, undefined))
    const waiting = listWaitingNodes(state, upgrade)
    const isAlone = hasExactlyOneNode(cluster)

    // The only node has no repairs to pause, and reads its data again after the rollback of a patch.
    const hasSnapshot = !(isAlone && upgrade.isPatch)
    const nodeSteps = createNodeUpgradeSteps(state, upgrade, getMigration, { waiting, hasSnapshot })
    const { steps, ...end } =
      waiting.length > 0 ? createPause(upgrade, waiting) : createCompletion(state, upgrade, hasSnapshot)
    return ok({
      title: `Upgrade from Cassandra ${formatCassandraVersion(upgrade.from)} to ${formatCassandraVersion(target)}`,
      rationale: joinSentences(
        !isAlone && 'Old and new nodes serve requests together during the upgrade.',
        describeRollbackLimit(upgrade),
        target !== requested &&
          `${formatCassandraVersion(target)} is the newest ${target.series} release that Foretell knows.`,
      ),
      steps: [...(hasSnapshot ? [createPreparationStep(upgrade, getMigration)] : []), ...nodeSteps, ...steps],
      ...end,
    })
  },
}

const kindsBesideCanary: readonly RevisionChangeKind[] = ['version', 'image', 'setting', 'java-option', 'stated']

/**
 * Lists the nodes that the user's files leave on the old version, if the plan can end there. It cannot if the edit has
 * more, such as a statement or a new node, because that must wait for the last node.
 */
function listWaitingNodes(state: PlanClusterState, { oldNodes, target }: UpgradeRequirements): readonly Node[] {
  const { typed } = state
  if (!typed?.isLastStage || listClusterChanges(typed.change).some(({ kind }) => !kindsBesideCanary.includes(kind)))
    return []
  const waiting = oldNodes.filter(node => isOlderVersion((findTypedNode(state, node.name) ?? node).version, target))
  return waiting.length < oldNodes.length ? waiting : []
}

function validateUpgrade(target: CassandraVersion, { nodes }: Cluster): string | undefined {
  const undeclared = nodes.find(({ version }) => !version.stated)
  if (undeclared)
    return joinSentences(
      'foretell.yaml does not specify the current Cassandra version.',
      `Add the version that your nodes run, such as ${code(`cassandra: "${undeclared.version.series}"`)}.`,
    )
  const newer = nodes.find(
    ({ version }) =>
      isOlderVersion(target, version) && (version.series !== target.series || target.patch !== undefined),
  )
  if (newer)
    return joinSentences(
      `Node ${newer.name} already runs Cassandra ${formatCassandraVersion(newer.version)},`,
      `which is newer than ${formatCassandraVersion(target)}. This plan does not downgrade nodes.`,
    )
  for (const { version } of nodes) {
    const intermediate = findIntermediateSeries(version.series, target.series)
    if (intermediate !== undefined)
      return `Cassandra ${version.series} and ${target.series} cannot communicate. Upgrade to ${intermediate} first.`
  }
  return undefined
}

/** A deployment that names an exact version needs an exact version again. The operators reject anything else. */
function resolveVersion(requested: CassandraVersion, { nodes }: Cluster): CassandraVersion {
  const needsPatch = nodes.some(
    ({ deployed, version }) =>
      deployed?.version && version.patch !== undefined && isSeriesBefore(version.series, requested.series),
  )
  if (!needsPatch || requested.patch !== undefined) return requested
  const latest = parseCassandraVersion(latestVersionBySeries[requested.series])
  return latest?.patch === undefined ? requested : latest
}

function planRemainingSteps(state: PlanClusterState, target: CassandraVersion): Result<PlanOutline> {
  const version = formatCassandraVersion(target)
  const remaining = createRemainingSteps(state, target)
  if (remaining.steps.length === 0)
    return err(
      joinSentences(
        `Every node already runs Cassandra ${version} or later.`,
        target.patch === undefined && 'For a patch upgrade, pass the full version number to --to.',
      ),
    )
  return ok({
    title: `Finish the upgrade to Cassandra ${version}`,
    rationale: 'Every node runs the new version, but the files still have temporary settings from the upgrade.',
    ...remaining,
  })
}
