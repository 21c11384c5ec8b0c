/** The steps of an upgrade that install the new version: one canary node first, then one datacenter at a time. */

import { isSince } from '../../catalog/cassandra-version.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { Node } from '../../model/node/node.ts'
import type { VersionMigration } from '../../refactorings/version-migration.ts'
import {
  formatCassandraVersion,
  runsFromImage,
  type UpgradeRequirements,
} from '../../rules/shared/upgrade-requirements.ts'
import type { PlanClusterState, PlanPrecondition, PlanStep, PlanStepAction } from '../procedure.ts'
import { groupNodesByDatacenter, listRestartBatches } from '../rolling-restart.ts'
import { getBackupTag } from './preparation-step.ts'
import { draftNodeUpgrade, listTransitionSettings } from './upgrade-edits.ts'

interface NodeGroup extends Pick<PlanStep, 'title' | 'outOfOrder'> {
  readonly nodes: readonly Node[]
  readonly preconditions: readonly PlanPrecondition[]
}

export function createNodeUpgradeSteps(
  start: PlanClusterState,
  upgrade: UpgradeRequirements,
  getMigration: () => VersionMigration,
): readonly PlanStep[] {
  return listNodeGroups(start, upgrade).map(({ nodes, preconditions, ...step }): PlanStep => {
    const names = new Set<string>(nodes.map(({ name }) => name))
    return {
      ...step,
      guarantee: 'as before',
      isCombinable: true,
      restartsNodes: true,
      preconditions: () => preconditions,
      edit: state => draftNodeUpgrade(state, names, upgrade.target, upgrade.isPatch ? undefined : getMigration),
      actions: () => [buildUpgradeAction(start, nodes, upgrade)],
    }
  })
}

function listNodeGroups({ cluster }: PlanClusterState, { oldNodes }: UpgradeRequirements): readonly NodeGroup[] {
  const datacenters = groupNodesByDatacenter(cluster, oldNodes)
  // If some node already runs the new version, it has served as the canary.
  const canary = oldNodes.length === cluster.nodes.length ? datacenters[0]!.nodes[0] : undefined
  const groups = datacenters.map(
    ({ label, nodes }): NodeGroup => ({
      title: `Upgrade the remaining nodes of ${label}`,
      nodes: nodes.filter(node => node !== canary),
      preconditions: [
        {
          description: joinSentences(
            'The upgraded nodes have served real traffic with normal latency and error rates.',
            'Their system.log files have no new errors.',
          ),
        },
      ],
      outOfOrder:
        datacenters.length > 1
          ? joinSentences(
              'If the new version has a problem, clients need a datacenter on the old version to fail over to.',
              'So do not upgrade several datacenters at once.',
            )
          : 'If you stop two batches of nodes at the same time, all replicas of some data may be down.',
    }),
  )
  return [...(canary ? [createCanaryGroup(canary)] : []), ...groups.filter(({ nodes }) => nodes.length > 0)]
}

function createCanaryGroup(node: Node): NodeGroup {
  const description = describeRolloutLimit(node)
  return {
    title: `Upgrade node ${node.name} as a canary`,
    nodes: [node],
    preconditions: description === undefined ? [] : [{ description }],
    outOfOrder: 'Without a canary, a problem with the new version or its configuration affects several nodes at once.',
  }
}

/** Describes how to keep an edit that all nodes share from upgrading all of them at once. */
function describeRolloutLimit({ deployment, name }: Node): string | undefined {
  switch (deployment?.kind) {
    case 'compose':
      return joinSentences(
        `You recreate one service at a time, as in ${code(`docker compose up -d --no-deps ${name}`)}.`,
        'Without a service name, Compose recreates every changed node at once.',
      )
    case 'ansible':
      return `You run the playbook for one batch of hosts at a time, as in ${code(`--limit ${name}`)}.`
    case 'cass-operator':
      return joinSentences(
        joinSentences(
          'The CassandraDatacenter has `canaryUpgrade: true` and `canaryUpgradeCount: 1`.',
          'Remove both fields for the next step.',
        ),
        'With these fields, cass-operator upgrades one pod of the first rack.',
        'It may be a different pod than the one named here.',
      )
    case 'k8ssandra':
    case 'casskop':
    case 'instaclustr':
      return joinSentences(
        'You have tested the upgrade on another cluster.',
        'The Kubernetes operator chooses the order of the pods, and does not pause after the first pod.',
      )
    default:
      return undefined
  }
}

function buildUpgradeAction(
  start: PlanClusterState,
  nodes: readonly Node[],
  upgrade: UpgradeRequirements,
): PlanStepAction {
  const version = formatCassandraVersion(upgrade.target)
  const batches = listRestartBatches(start, nodes)
  const settings = new Set(
    nodes
      .flatMap(node => listTransitionSettings(node, upgrade.target))
      .map(({ keys, value }) => code(`${keys.join('.')}: ${value}`)),
  )
  return {
    kind: 'restart',
    batches,
    instruction: nodes.every(runsFromImage)
      ? joinSentences(
          settings.size > 0 && `Before the new version starts, each node must have ${formatList([...settings], 4)}.`,
          `Start each node from the image of Cassandra ${version}, with the same data volume.`,
        )
      : joinSentences(
          'Copy the new configuration files to the stopped node.',
          settings.size > 0 && `Check that its cassandra.yaml has ${formatList([...settings], 4)}.`,
          `Install Cassandra ${version} last, because a Debian package starts Cassandra immediately.`,
        ),
    verify: `${code('nodetool version')} must print ${upgrade.target.patch === undefined ? `a ${version} version` : version}.`,
    undo: listRollbackActions(nodes[0]!, upgrade),
  }
}

function listRollbackActions(
  node: Node,
  { from, target, canRollBackInPlace }: UpgradeRequirements,
): readonly PlanStepAction[] {
  const tag = getBackupTag(target)
  const folder = node.deployed?.container?.storageFolder ?? '/var/lib/cassandra'
  const instruction = joinSentences(
    `Drain and stop each upgraded node, and reinstall Cassandra ${formatCassandraVersion(from)} with the old files.`,
    canRollBackInPlace && 'Start it on the same data.',
    // 5.0 adds this column to system.compaction_history.
    canRollBackInPlace &&
      isSince(target.series, '5.0') &&
      !isSince(from.series, '5.0') &&
      'The ERROR "Unknown column compaction_properties" is expected, and the node starts.',
    canRollBackInPlace ? 'Only if it fails to start, restore the snapshot.' : 'Then restore the snapshot.',
  )

  const command = [
    `cd ${quoteShellWord(folder)} && mkdir upgraded && mv data commitlog hints saved_caches upgraded && cd upgraded`,
    `for s in data/*/*/snapshots/${tag}; do t="../\${s%/snapshots/*}"; mkdir -p "$t" && cp -al "$s/." "$t"; done`,
  ].join(' && ')

  const repair = joinSentences(
    'Start the restored node. It lacks the writes made after the snapshot,',
    'so run `nodetool repair -full` on it once all nodes run the old version.',
  )

  return [
    { kind: 'do', instruction },
    {
      kind: 'run',
      on: "the stopped node's disk, as Cassandra's user (adjust any directory that you have moved)",
      command,
    },
    { kind: 'do', instruction: repair },
  ]
}
