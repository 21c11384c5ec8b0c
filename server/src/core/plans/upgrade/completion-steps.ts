/** The steps of an upgrade that can start only after every node runs the new version. */

import { type CassandraVersion, isSince } from '../../catalog/cassandra-version.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import {
  formatCassandraVersion,
  getLegacySslPortKey,
  isLegacySslPortEnabled,
  listCmsReplicationFactors,
  type UpgradeRequirements,
} from '../../rules/shared/upgrade-requirements.ts'
import { knownValue } from '../../source/fact.ts'
import { checkOthers, formatCqlshCommand } from '../commands/cqlsh-command.ts'
import { getCmsInitializeCommand, nodetoolCommands } from '../commands/operator-commands.ts'
import { draftSettingEdit } from '../edits/file-drafts.ts'
import type { PlanClusterState, PlanOutline, PlanPrecondition, PlanStep, PlanStepAction } from '../procedure.ts'
import { endsWithNodes, stopAfter } from '../requests/typed-edit.ts'
import { pauseRepairsAction, resumeRepairsAction, schemaAgreementPrecondition } from '../steps/cluster-checks.ts'
import { createRollingStep, type RollingChange } from '../steps/rolling-restart.ts'
import { getBackupTag } from './preparation-step.ts'
import { draftClusterVersion } from './upgrade-edits.ts'

type Stages = Pick<PlanOutline, 'steps' | 'unfinished'>

export function createCompletion(state: PlanClusterState, upgrade: UpgradeRequirements, hasSnapshot: boolean): Stages {
  const { cluster } = state
  const { target, compatibilityMode, initializesCms } = upgrade
  if (!hasSnapshot)
    return { steps: draftClusterVersion(state, target).size > 0 ? [createConfirmationStep(target, false)] : [] }

  const hasModes = compatibilityMode !== undefined
  const modes = hasModes ? selectModeSteps(state, !initializesCms) : { steps: [] }
  const keepsRollback = hasModes && modes.steps.length === 0 && !initializesCms
  const closesLegacyPort =
    !upgrade.isPatch && (upgrade.legacySslPortKey !== undefined || cluster.nodes.some(isLegacySslPortEnabled))
  const steps = [
    createConfirmationStep(target, modes.steps.length > 0 && !initializesCms),
    ...(initializesCms ? [createCmsStep(cluster, target)] : []),
    ...(closesLegacyPort ? [createLegacyPortStep(target)] : []),
    ...modes.steps,
    keepsRollback
      ? createResumeStep(target, 'you have decided not to roll back')
      : createCleanupStep(upgrade.changesSstableFormat, getBackupTag(target)),
  ]
  return { ...modes, steps }
}

/** Ends a plan that leaves some nodes on the old version. Repairs fail while the nodes run different series. */
export function createPause({ target, isPatch }: UpgradeRequirements, waiting: readonly Node[]): Stages {
  const unfinished = joinSentences(
    msg`After this plan, [node|nodes] ${waiting} still [runs|run] the old version. The next stage is to upgrade [it|them].`,
    !isPatch &&
      'Repairs, schema changes and topology changes must wait until every node is upgraded, which must be within gc_grace_seconds.',
  )
  return { steps: isPatch ? [createResumeStep(target, 'every node is upgraded')] : [], unfinished }
}

/** Creates the steps that are left if every node runs the target version. There are none if the upgrade is done. */
export function createRemainingSteps(state: PlanClusterState, target: CassandraVersion): Stages {
  const { cluster } = state
  const hasModes = isSince(target.series, '5.0') && !cluster.nodes.every(isInFinalMode)
  const closesLegacyPort = isSince(target.series, '4.0') && cluster.nodes.some(isLegacySslPortEnabled)
  if (!hasModes && !closesLegacyPort && draftClusterVersion(state, target).size === 0) return { steps: [] }

  const modes = hasModes ? selectModeSteps(state, true) : { steps: [] }
  const steps = [
    createConfirmationStep(target, false),
    ...(hasModes && getCmsInitializeCommand(target.series) ? [createCmsStep(cluster, target)] : []),
    ...(closesLegacyPort ? [createLegacyPortStep(target)] : []),
    ...modes.steps,
    createCleanupStep(true, getBackupTag(target)),
  ]
  return { ...modes, steps }
}

/** A cluster can stay in each storage mode, so a plan ends at the one that the user has typed. */
function selectModeSteps(state: PlanClusterState, endsRollback: boolean): Stages {
  const steps = createModeSteps(endsRollback)
  const remainder = 'After this plan, the features that need `storage_compatibility_mode: NONE` are still off.'
  if (!endsWithNodes(state, node => getStorageMode(node) !== undefined && !isInFinalMode(node))) return { steps }
  return stopAfter(endsWithNodes(state, node => getStorageMode(node) !== 'UPGRADING') ? 0 : 1, steps, remainder)
}

const getStorageMode = (node: Node) => knownValue(getStringSetting(node, 'storage_compatibility_mode'))
const isInFinalMode = (node: Node) => getStorageMode(node) === 'NONE'

function createConfirmationStep(target: CassandraVersion, canWait: boolean): PlanStep {
  const version = formatCassandraVersion(target)
  const wait: PlanStepAction = {
    kind: 'do',
    instruction: joinSentences(
      'To keep the option of a rollback, you can wait at this step.',
      'If you wait, resume repairs, so that they still finish within gc_grace_seconds.',
    ),
  }
  return {
    title: `Confirm that every node runs Cassandra ${version}`,
    guarantee: 'as before',
    isCombinable: true,
    preconditions: () => [
      { description: `Every node reports Cassandra ${version}.`, verifyWith: 'nodetool version' },
      schemaAgreementPrecondition,
    ],
    edit: state => draftClusterVersion(state, target),
    actions: () => (canWait ? [wait] : []),
    outOfOrder: 'If a node still runs the old version, the remaining steps may fail or disconnect that node.',
  }
}

const pointOfNoReturn: PlanPrecondition = {
  description: joinSentences(
    'You have decided not to roll back the upgrade.',
    'After this step, you can roll back only by restoring the snapshot on every node.',
    'You would then lose all writes made after the snapshot.',
  ),
}

function createCmsStep(cluster: Cluster, { series }: CassandraVersion): PlanStep {
  const on = `node ${cluster.nodes[0]!.name} only`
  const factors = listCmsReplicationFactors(cluster)

  return {
    title: 'Initialize the cluster metadata service',
    guarantee: 'as before',
    preconditions: () => [
      pointOfNoReturn,
      {
        description:
          '`nodetool cms describe` shows GOSSIP as the Service State. ' +
          'If it shows another state, the service is already initialized, so skip the `cms initialize` command.',
        verifyWith: 'nodetool cms describe',
      },
    ],
    actions: () => [
      {
        kind: 'run',
        on,
        command: getCmsInitializeCommand(series)!,
        verify: '`nodetool cms describe` must no longer show GOSSIP as the Service State on any node.',
        isIrreversible: true,
      },
      {
        kind: 'run',
        on,
        command: `nodetool cms reconfigure ${factors.map(quoteShellWord).join(' ')}`,
        verify: joinSentences(
          '`nodetool cms reconfigure --status` must print "No active reconfiguration",',
          'and `nodetool cms describe` must list the new members.',
        ),
        undo: 'Run `nodetool cms reconfigure` again with other replication factors.',
      },
    ],
    outOfOrder: joinSentences(
      'Schema and topology changes fail until the service is initialized.',
      'Until you reconfigure the service, it has a single member.',
      'Schema and topology changes also fail whenever that member is down.',
    ),
  }
}

const createLegacyPortStep = ({ series }: CassandraVersion): PlanStep =>
  createRollingStep({
    title: 'Close the legacy TLS port',
    instruction: `Make sure that the node has ${code(`server_encryption_options.${getLegacySslPortKey(series)}: false`)}.`,
    write(drafts, { cluster }) {
      for (const node of cluster.nodes.filter(isLegacySslPortEnabled)) {
        // Cassandra 4.1 accepts both names, so change the one that the file has.
        const oldKey = getLegacySslPortKey('4.0')
        const key = node.yaml?.file.text.includes(`${getLegacySslPortKey(series)}:`)
          ? getLegacySslPortKey(series)
          : oldKey
        draftSettingEdit(drafts, [node], ['server_encryption_options', key], 'false')
      }
    },
    outOfOrder: 'A node that still runs Cassandra 3.x cannot connect to a node that has closed this port.',
  })

/** `endsRollback` is false if an earlier step has already made a rollback impossible. */
function createModeSteps(endsRollback: boolean): readonly PlanStep[] {
  const upgrading = createRollingStep({
    title: 'Set storage_compatibility_mode to UPGRADING',
    preconditions: endsRollback ? [pointOfNoReturn] : [],
    initialActions: endsRollback ? [pauseRepairsAction] : [],
    ...buildModeChange('UPGRADING', node => getStorageMode(node) !== 'UPGRADING' && !isInFinalMode(node)),
    undo: joinSentences(
      'The node now writes SSTables in the new format.',
      'If you set storage_compatibility_mode back to its previous value, the node will not start.',
    ),
    failedStart: 'cause',
    isIrreversible: true,
    outOfOrder: joinSentences(
      'If you skip mode UPGRADING, mode NONE enables features that some nodes do not support.',
      'If you set UPGRADING before all nodes are upgraded, the old nodes cannot read streamed SSTables.',
    ),
  })
  const none = createRollingStep({
    title: 'Set storage_compatibility_mode to NONE',
    preconditions: [{ description: 'Every node has restarted with `storage_compatibility_mode: UPGRADING`.' }],
    ...buildModeChange('NONE', node => !isInFinalMode(node)),
    undo: joinSentences(
      'Set storage_compatibility_mode back to `UPGRADING` and restart the node.',
      'Use only that value. With a value such as `CASSANDRA_4`, the node will not start.',
    ),
    outOfOrder:
      'Every node must be in mode UPGRADING first. Otherwise, NONE enables features that some nodes do not support.',
  })
  return [upgrading, none]
}

const storageModeQuery = "SELECT value FROM system_views.settings WHERE name = 'storage_compatibility_mode'"

const buildModeChange = (
  mode: string,
  isAffected: (node: Node) => boolean,
): Pick<RollingChange, 'instruction' | 'describeCheck' | 'provingSetting' | 'write'> => ({
  instruction: `Make sure that the node has ${code(`storage_compatibility_mode: ${mode}`)}.`,
  provingSetting: 'storage_compatibility_mode',
  describeCheck: node =>
    joinSentences(`${code(formatCqlshCommand(node, { query: storageModeQuery }))} must print ${mode}.`, checkOthers),
  write: (drafts, { cluster }) =>
    draftSettingEdit(drafts, cluster.nodes.filter(isAffected), ['storage_compatibility_mode'], mode),
})

const pausedRepairsRisk = 'If repairs stay paused for longer than gc_grace_seconds, deleted data can come back.'

/** The snapshot is still the way back, so the step only says when to delete it. */
function createResumeStep(target: CassandraVersion, condition: string): PlanStep {
  const clear = code(`nodetool clearsnapshot -t ${getBackupTag(target)}`)
  const instruction = `Keep the snapshot until ${condition}, and you have a backup from the new version. Then run ${clear} on each node.`
  return {
    title: 'Resume repairs',
    guarantee: 'as before',
    actions: () => [resumeRepairsAction, { kind: 'do', instruction }],
    outOfOrder: pausedRepairsRisk,
  }
}

function createCleanupStep(rewritesSstables: boolean, snapshot: string): PlanStep {
  const rewrite: PlanStepAction = {
    kind: 'run',
    on: `each node, one at a time`,
    command: nodetoolCommands.upgradeSstables,
    verify: 'The command must exit with status 0. `nodetool compactionstats` shows its progress.',
    undo: 'The old version cannot read the rewritten SSTables.',
    isIrreversible: true,
    purpose: 'rewrite-sstables',
  }

  const diskSpace: PlanPrecondition = {
    description: joinSentences(
      'Each node has enough free disk space for a second copy of its data,',
      'because the snapshot keeps the old SSTables.',
      'If a node does not have enough space, move its snapshot to another machine before you rewrite the SSTables.',
    ),
    verifyWith: 'df -h',
  }

  return {
    title: `${rewritesSstables ? 'Rewrite the SSTables, resume repairs,' : 'Resume repairs'} and delete the snapshot`,
    guarantee: 'as before',
    preconditions: () => (rewritesSstables ? [diskSpace] : []),
    actions: () => [
      ...(rewritesSstables ? [rewrite] : []),
      resumeRepairsAction,
      {
        kind: 'run',
        on: `each node, once you have a backup from the new version`,
        command: `nodetool clearsnapshot -t ${snapshot}`,
        verify: `${code('nodetool listsnapshots')} must no longer list ${code(snapshot)}.`,
        isIrreversible: true,
      },
    ],
    outOfOrder: joinSentences(pausedRepairsRisk, 'A snapshot that is never deleted keeps using disk space.'),
  }
}
