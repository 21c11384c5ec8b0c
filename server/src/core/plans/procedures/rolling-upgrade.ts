/**
 * Procedure: upgrades all nodes of a live cluster. Each batch gets the configuration files and binaries of the new
 * version. The steps that require every node to be upgraded come last.
 */

import { lazy } from '../../cache/memoize.ts'
import {
  type CassandraVersion,
  isSeriesBefore,
  isSince,
  parseCassandraVersion,
} from '../../catalog/cassandra-version.ts'
import { findIntermediateSeries, findStorageCompatibilityMode } from '../../catalog/upgrade-path.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { err, ok } from '../../control-flow/result.ts'
import { computeVersionMigration } from '../../editor/cassandra-yaml/version-migration.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { Node } from '../../model/node/node.ts'
import { getNodeFilePaths } from '../../model/node/node.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { applyEdits } from '../../source/text-edit.ts'
import { createPlanFileDrafts, draftSettingEdit, validateNodesEditable, writeProjectConfig } from '../file-drafts.ts'
import { getCmsInitializeCommand, nodetoolCommands } from '../operator-commands.ts'
import type { PlanClusterState, PlanPrecondition, PlanStep, Procedure } from '../procedure.ts'
import { buildRestartActions, listRestartBatches } from '../rolling-restart.ts'

/** With more batches than this, all batches after the first are combined into one step. */
const maxBatchSteps = 8

export const rollingUpgradeProcedure: Procedure = {
  name: 'upgrade',
  summary: 'Upgrade Cassandra with a rolling restart',
  usage: '--to 5.0',
  plan({ to }, state) {
    const target = to === undefined ? state.cluster.config.upgradeTo : parseCassandraVersion(to)
    if (!target) return err(to === undefined ? 'upgrade needs --to VERSION.' : `Unknown Cassandra version "${to}".`)
    const problem = validateUpgrade(target, state)
    if (problem !== undefined) return err(problem)
    const from = findOldestSeries(state.cluster.nodes)
    const finalSteps = createFinalSteps(state, from, target.series)
    if (from === target.series)
      return ok({
        title: `Finish the upgrade to Cassandra ${from}`,
        rationale: 'Every node runs the new version, but some nodes still use a storage compatibility mode.',
        steps: finalSteps,
      })
    return ok({
      title: `Upgrade from Cassandra ${from} to ${target.series}`,
      rationale: joinSentences(
        'Old and new nodes serve requests together during the upgrade.',
        'Until the last node is upgraded, new nodes must write only data that old nodes can read.',
      ),
      steps: [createPreparationStep(from), ...createUpgradeSteps(state, from, target), ...finalSteps],
    })
  },
}

const findOldestSeries = (nodes: readonly Node[]): VersionSeries =>
  nodes.map(({ version }) => version.series).reduce((a, b) => (isSeriesBefore(b, a) ? b : a))

function validateUpgrade({ series }: CassandraVersion, state: PlanClusterState): string | undefined {
  const { nodes } = state.cluster
  const undeclared = nodes.filter(({ version }) => !version.stated)
  if (undeclared.length > 0)
    return joinSentences(
      'foretell.yaml does not state the current Cassandra version.',
      `Add the version that your nodes run, such as ${code(`cassandra: "${undeclared[0]!.version.series}"`)}.`,
    )
  const from = findOldestSeries(nodes)
  const isDeclared = declareClusterVersion(state, series).size === 0
  if (
    isSeriesBefore(series, from) ||
    (from === series && isDeclared && (isSeriesBefore(series, '5.0') || nodes.every(isInFinalMode)))
  )
    return `Every node already runs Cassandra ${from} or later.`
  const intermediate = findIntermediateSeries(from, series)
  if (intermediate !== undefined)
    return `Cassandra ${from} and ${series} cannot communicate. Upgrade to ${intermediate} first.`
  return validateNodesEditable(state, nodes)
}

const getStorageMode = (node: Node) => knownValue(getStringSetting(node, 'storage_compatibility_mode'))
/**
 * Returns true if the node uses every feature of its version's storage format, whether or not an older version can read
 * it.
 */
const isInFinalMode = (node: Node) => getStorageMode(node) === 'NONE'

const createPreparationStep = (from: VersionSeries): PlanStep => ({
  title: 'Prepare the cluster',
  guarantee: 'as before',
  preconditions: () => [
    { description: 'Every node is up (UN).', verifyWith: nodetoolCommands.status },
    { description: 'All nodes have the same schema version.', verifyWith: nodetoolCommands.describeCluster },
    {
      description: 'No repair is running, and no node is joining, leaving or moving.',
      verifyWith: nodetoolCommands.netstats,
    },
  ],
  actions: ({ cluster }) => [
    { kind: 'run', on: `each node of cluster ${cluster.name}`, command: nodetoolCommands.upgradeSstables },
    {
      kind: 'do',
      instruction: 'Until the last step is done, do not change the schema, run repairs, or add or remove nodes.',
    },
  ],
  outOfOrder: joinSentences(
    `Without this step, SSTables from versions before ${from} may be too old for the new version to read.`,
    'Also, if nodes disagree on the schema, they will not agree again while they run different Cassandra versions.',
  ),
})

function createUpgradeSteps(
  start: PlanClusterState,
  from: VersionSeries,
  target: CassandraVersion,
): readonly PlanStep[] {
  const oldNodes = start.cluster.nodes.filter(({ version }) => isSeriesBefore(version.series, target.series))
  const batches = listRestartBatches(start, oldNodes)
  const getMigration = lazy(() => computeVersionMigration(start.snapshot, target, undefined))
  const groups =
    batches.length <= maxBatchSteps ? batches.map(batch => [batch]) : [batches.slice(0, 1), batches.slice(1)]
  const mode = findStorageCompatibilityMode(from, target.series)
  return groups.map((group, index): PlanStep => {
    const names = new Set(group.flat())
    const listPendingNodes = ({ cluster }: PlanClusterState) =>
      cluster.nodes.filter(({ name, version }) => names.has(name) && isSeriesBefore(version.series, target.series))
    return {
      title: `Upgrade ${names.size === 1 ? 'node' : 'nodes'} ${formatList([...names], 8)}`,
      guarantee: 'as before',
      isCombinable: true,
      restartsNodes: true,
      preconditions: () => [...(index === 0 ? listRejectedSettings(getMigration().remaining, target) : [])],
      edit(state) {
        const drafts = createPlanFileDrafts(state)
        const nodes = listPendingNodes(state)
        const paths = new Set(nodes.flatMap(node => [...getNodeFilePaths(node)]))
        for (const file of new Set(getMigration().edits.map(edit => edit.span.file)))
          if (paths.has(file.path)) drafts.write(file.path, applyEdits(file, getMigration().edits))
        if (mode !== undefined) draftSettingEdit(drafts, nodes, ['storage_compatibility_mode'], mode)
        for (const { name } of nodes)
          writeProjectConfig(drafts, state, ['nodes', name, 'cassandra'], `"${target.series}"`)
        return drafts.contents
      },
      actions: () => [
        {
          kind: 'restart',
          batches: group,
          instruction: `Install Cassandra ${target.series} and the new configuration files while each node is stopped.`,
        },
      ],
      outOfOrder:
        index === 0
          ? 'This step upgrades several nodes together, so a configuration error will affect all of them. ' +
            'Upgrade one node first, and check its log.'
          : 'If you stop two batches of nodes at the same time, all replicas of some data may be down.',
    }
  })
}

/** Lists, as unmet preconditions, the settings that the new version rejects and that no fix resolves. */
function listRejectedSettings(
  remaining: ReturnType<typeof computeVersionMigration>['remaining'],
  { series }: CassandraVersion,
): readonly PlanPrecondition[] {
  const errors = remaining.filter(({ severity }) => severity === 'error')
  return errors.slice(0, 5).map(({ message, span }) => ({
    description: `${span.file.path} must be valid for Cassandra ${series}. ${message}`,
    isMet: false,
  }))
}

/** Creates the steps that can start only after every node is upgraded. */
function createFinalSteps(
  { cluster }: PlanClusterState,
  from: VersionSeries,
  target: VersionSeries,
): readonly PlanStep[] {
  const cmsCommand = getCmsInitializeCommand(target)
  const hasModes =
    findStorageCompatibilityMode(from, target) !== undefined || (from === target && isSince(target, '5.0'))
  const needsModeSteps = hasModes && !cluster.nodes.every(node => node.version.series === target && isInFinalMode(node))
  return [
    {
      title: `Set the cluster version to ${target} in foretell.yaml`,
      guarantee: 'as before',
      isCombinable: true,
      preconditions: () => [
        { description: `Every node runs Cassandra ${target}.`, verifyWith: nodetoolCommands.describeCluster },
      ],
      edit: state => declareClusterVersion(state, target),
      actions: ({ cluster: { name, nodes } }) => [
        ...(cmsCommand === undefined
          ? []
          : [{ kind: 'run' as const, on: `one node only, such as ${nodes[0]?.name}`, command: cmsCommand }]),
        ...(!needsModeSteps
          ? [
              {
                kind: 'run' as const,
                on: `each node of cluster ${name}, one at a time`,
                command: nodetoolCommands.upgradeSstables,
              },
            ]
          : []),
      ],
      outOfOrder:
        cmsCommand === undefined
          ? 'Repairs, schema changes and bootstraps may fail while any node runs the old version.'
          : joinSentences(
              'Schema and topology changes are not possible until the cluster metadata service is initialized.',
              'It cannot be initialized while any node runs the old version.',
            ),
    },
    ...(needsModeSteps ? compatibilitySteps : []),
  ]
}

/** Declares the new version for the whole cluster, at the place in foretell.yaml that declared the old version. */
function declareClusterVersion(state: PlanClusterState, target: VersionSeries) {
  const drafts = createPlanFileDrafts(state)
  const { config, name, nodes, datacenters } = state.cluster
  for (const node of nodes) writeProjectConfig(drafts, state, ['nodes', node.name, 'cassandra'], undefined)
  for (const datacenter of datacenters)
    if (datacenter.config?.release)
      writeProjectConfig(drafts, state, ['datacenters', datacenter.name, 'cassandra'], undefined)
  const clusterVersion = config.clusters.get(name)?.release
  if ((clusterVersion ?? config.release)?.series !== target)
    writeProjectConfig(drafts, state, clusterVersion ? ['clusters', name, 'cassandra'] : ['cassandra'], `"${target}"`)
  return drafts.contents
}

/** Creates a step that sets the storage compatibility mode on the nodes that have not reached that mode yet. */
const createModeStep = (mode: string, isAffected: (node: Node) => boolean, outOfOrder: string): PlanStep => ({
  title: `Set storage_compatibility_mode to ${mode}`,
  guarantee: 'as before',
  restartsNodes: true,
  preconditions: () => [
    {
      description: joinSentences(
        'Continue only if you will not roll back the upgrade.',
        `After the switch to mode ${mode}, the previous Cassandra version cannot read the SSTables.`,
      ),
    },
  ],
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    draftSettingEdit(drafts, state.cluster.nodes.filter(isAffected), ['storage_compatibility_mode'], mode)
    return drafts.contents
  },
  actions: state => [
    ...buildRestartActions(state, state.cluster.nodes),
    ...(mode === 'NONE'
      ? [{ kind: 'run' as const, on: 'each node, one at a time', command: nodetoolCommands.upgradeSstables }]
      : []),
  ],
  outOfOrder,
})

const compatibilitySteps: readonly PlanStep[] = [
  createModeStep(
    'UPGRADING',
    node => getStorageMode(node) !== 'UPGRADING' && !isInFinalMode(node),
    'If any node does not support mode UPGRADING yet, that node may be unable to read data that other nodes write.',
  ),
  createModeStep(
    'NONE',
    node => !isInFinalMode(node),
    'Every node must be in mode UPGRADING first. Otherwise, NONE enables features that some nodes do not support.',
  ),
]
