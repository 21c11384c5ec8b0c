/**
 * Procedure: upgrades all nodes of a live cluster. Each batch gets the configuration files and binaries of the new
 * version. The steps that require every node to be upgraded come last.
 */

import { lazy } from '../../cache/memoize.ts'
import { type CassandraVersion, isBefore, isSince, parseVersion } from '../../catalog/cassandra-version.ts'
import { findCompatibilityMode, findIntermediateSeries } from '../../catalog/upgrade-path.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { err, ok } from '../../control-flow/result.ts'
import { computeMigration } from '../../editor/cassandra-yaml/version-migration.ts'
import { joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { Node } from '../../model/node/node.ts'
import { getNodeFilePaths } from '../../model/node/node.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { applyEdits } from '../../source/text-edit.ts'
import { createFileDrafts, validateNodesEditable, writeProjectConfig, writeSetting } from '../file-drafts.ts'
import { getCmsInitializeCommand, nodetool } from '../operator-commands.ts'
import type { ClusterState, Precondition, Procedure, Step } from '../procedure.ts'
import { buildRestartActions, listRestartBatches } from '../rolling-restart.ts'

/** With more batches than this, all batches after the first are combined into one step. */
const maxBatchSteps = 8

export const rollingUpgrade: Procedure = {
  name: 'upgrade',
  summary: 'upgrade all nodes to another release while the cluster serves',
  usage: '--to 5.0',
  plan({ to }, state) {
    const target = to === undefined ? state.cluster.config.upgradeTo : parseVersion(to)
    if (!target) return err(to === undefined ? 'upgrade needs --to RELEASE' : `there is no release "${to}"`)
    const problem = validateUpgrade(target, state)
    if (problem !== undefined) return err(problem)
    const from = findOldestSeries(state.cluster.nodes)
    const finalSteps = createFinalSteps(state, from, target.series)
    if (from === target.series)
      return ok({
        title: `Finish the upgrade to Cassandra ${from}`,
        rationale: 'Every node runs the new release, and some still write what the old one could read.',
        steps: finalSteps,
      })
    return ok({
      title: `Upgrade from Cassandra ${from} to ${target.series}`,
      rationale:
        'Old and new nodes serve together in between: until the last one is upgraded, nothing may be written that an old node cannot read.',
      steps: [createPreparationStep(from), ...createUpgradeSteps(state, from, target), ...finalSteps],
    })
  },
}

const findOldestSeries = (nodes: readonly Node[]): VersionSeries =>
  nodes.map(({ version }) => version.series).reduce((a, b) => (isBefore(b, a) ? b : a))

function validateUpgrade({ series }: CassandraVersion, state: ClusterState): string | undefined {
  const { nodes } = state.cluster
  const undeclared = nodes.filter(({ version }) => !version.stated)
  if (undeclared.length > 0)
    return `foretell.yaml does not say which release runs: write cassandra: "${undeclared[0]!.version.series}", or what it is`
  const from = findOldestSeries(nodes)
  const isDeclared = declareClusterVersion(state, series).size === 0
  if (
    isBefore(series, from) ||
    (from === series && isDeclared && (isBefore(series, '5.0') || nodes.every(isInFinalMode)))
  )
    return `every node runs ${from} already`
  const intermediate = findIntermediateSeries(from, series)
  if (intermediate !== undefined)
    return `nodes of ${from} and ${series} do not talk to each other: upgrade to ${intermediate} first`
  return validateNodesEditable(state, nodes)
}

const getStorageMode = (node: Node) => knownValue(getStringSetting(node, 'storage_compatibility_mode'))
/**
 * Returns true if the node uses every feature of its version's storage format, whether or not an older version can read
 * it.
 */
const isInFinalMode = (node: Node) => getStorageMode(node) === 'NONE'

const createPreparationStep = (from: VersionSeries): Step => ({
  title: 'Bring the cluster to rest',
  guarantee: 'as before',
  preconditions: () => [
    { description: 'every node is up: UN in the first column', verifyWith: nodetool.status },
    { description: 'all nodes agree on one schema version', verifyWith: nodetool.describeCluster },
    { description: 'no repair runs, and no node joins, leaves or moves', verifyWith: nodetool.netstats },
  ],
  actions: ({ cluster }) => [
    { kind: 'run', on: `each node of ${cluster.name}`, command: nodetool.upgradeSstables },
    {
      kind: 'do',
      instruction: 'Change no schema, run no repair and add or remove no node until the last step is done.',
    },
  ],
  outOfOrder: joinSentences(
    `Files from before ${from} may be too old for the new release,`,
    'and nodes that disagree on the schema stay so while releases are mixed.',
  ),
})

function createUpgradeSteps(start: ClusterState, from: VersionSeries, target: CassandraVersion): readonly Step[] {
  const oldNodes = start.cluster.nodes.filter(({ version }) => isBefore(version.series, target.series))
  const batches = listRestartBatches(start, oldNodes)
  const getMigration = lazy(() => computeMigration(start.snapshot, target, undefined))
  const groups =
    batches.length <= maxBatchSteps ? batches.map(batch => [batch]) : [batches.slice(0, 1), batches.slice(1)]
  const mode = findCompatibilityMode(from, target.series)
  return groups.map((group, index): Step => {
    const names = new Set(group.flat())
    const listPendingNodes = ({ cluster }: ClusterState) =>
      cluster.nodes.filter(({ name, version }) => names.has(name) && isBefore(version.series, target.series))
    return {
      title: `Upgrade ${formatList([...names], 8)}`,
      guarantee: 'as before',
      isCombinable: true,
      restartsNodes: true,
      preconditions: () => [...(index === 0 ? listRejectedSettings(getMigration().remaining, target) : [])],
      edit(state) {
        const drafts = createFileDrafts(state)
        const nodes = listPendingNodes(state)
        const paths = new Set(nodes.flatMap(node => [...getNodeFilePaths(node)]))
        for (const file of new Set(getMigration().edits.map(edit => edit.span.file)))
          if (paths.has(file.path)) drafts.write(file.path, applyEdits(file, getMigration().edits))
        if (mode !== undefined) writeSetting(drafts, nodes, ['storage_compatibility_mode'], mode)
        for (const { name } of nodes)
          writeProjectConfig(drafts, state, ['nodes', name, 'cassandra'], `"${target.series}"`)
        return drafts.contents
      },
      actions: () => [
        {
          kind: 'restart',
          batches: group,
          instruction: `put the new files and Cassandra ${target.series} in place between stop and start`,
        },
      ],
      outOfOrder:
        index === 0
          ? 'Begin with one node of the batch and read its log: from the second one on, mistakes are made twice.'
          : 'Two batches at once may hold every copy of some data.',
    }
  })
}

/** Lists, as unmet preconditions, the settings that the new version rejects and that no fix resolves. */
function listRejectedSettings(
  remaining: ReturnType<typeof computeMigration>['remaining'],
  { series }: CassandraVersion,
): readonly Precondition[] {
  const errors = remaining.filter(({ severity }) => severity === 'error')
  return errors
    .slice(0, 5)
    .map(({ message, span }) => ({ description: `${series}: ${span.file.path}: ${message}`, isMet: false }))
}

/** Creates the steps that can start only after every node is upgraded. */
function createFinalSteps({ cluster }: ClusterState, from: VersionSeries, target: VersionSeries): readonly Step[] {
  const cmsCommand = getCmsInitializeCommand(target)
  const hasModes = findCompatibilityMode(from, target) !== undefined || (from === target && isSince(target, '5.0'))
  const needsModeSteps = hasModes && !cluster.nodes.every(node => node.version.series === target && isInFinalMode(node))
  return [
    {
      title: `Say that the cluster runs ${target}`,
      guarantee: 'as before',
      isCombinable: true,
      preconditions: () => [{ description: `every node runs ${target}`, verifyWith: nodetool.describeCluster }],
      edit: state => declareClusterVersion(state, target),
      actions: ({ cluster: { name, nodes } }) => [
        ...(cmsCommand === undefined
          ? []
          : [{ kind: 'run' as const, on: `one node, ${nodes[0]?.name}`, command: cmsCommand }]),
        ...(!needsModeSteps
          ? [{ kind: 'run' as const, on: `each node of ${name}, one after another`, command: nodetool.upgradeSstables }]
          : []),
      ],
      outOfOrder:
        cmsCommand === undefined
          ? 'A repair, a schema change or a new node may fail while an old node is left.'
          : 'Until the metadata service is initialized, neither the schema nor the nodes of the cluster can be changed; with an old node left it cannot be.',
    },
    ...(needsModeSteps ? compatibilitySteps : []),
  ]
}

/** Declares the new version for the whole cluster, at the place in foretell.yaml that declared the old version. */
function declareClusterVersion(state: ClusterState, target: VersionSeries) {
  const drafts = createFileDrafts(state)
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
const createModeStep = (mode: string, isAffected: (node: Node) => boolean, outOfOrder: string): Step => ({
  title: `Write storage_compatibility_mode: ${mode}`,
  guarantee: 'as before',
  restartsNodes: true,
  preconditions: () => [
    { description: 'nobody wants to go back: from now on nodes write what the older release cannot read' },
  ],
  edit(state) {
    const drafts = createFileDrafts(state)
    writeSetting(drafts, state.cluster.nodes.filter(isAffected), ['storage_compatibility_mode'], mode)
    return drafts.contents
  },
  actions: state => [
    ...buildRestartActions(state, state.cluster.nodes),
    ...(mode === 'NONE'
      ? [{ kind: 'run' as const, on: 'each node, one after another', command: nodetool.upgradeSstables }]
      : []),
  ],
  outOfOrder,
})

const compatibilitySteps: readonly Step[] = [
  createModeStep(
    'UPGRADING',
    node => getStorageMode(node) !== 'UPGRADING' && !isInFinalMode(node),
    'A node in a mode that another one does not know yet may write what that one cannot read.',
  ),
  createModeStep(
    'NONE',
    node => !isInFinalMode(node),
    'Done before every node is in UPGRADING, it switches on what the others do not know.',
  ),
]
