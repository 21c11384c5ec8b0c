/**
 * Reports a change of `storage_compatibility_mode` that skips UPGRADING. Every node must reach one mode before any node
 * moves on to the next.
 */

import { isSeriesBefore } from '../../catalog/cassandra-version.ts'
import { findIntermediateSeries } from '../../catalog/upgrade-path.ts'
import { isOperatorManaged } from '../../changes/deployment/match-operators.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { listSettingChanges } from '../../changes/setting-changes.ts'
import { getVersionSpan } from '../../changes/version-changes.ts'
import { nameRulePage } from '../../format/commands.ts'
import { bulletList, code, joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { findUpgradeMode } from '../shared/upgrade-requirements.ts'
import { createSettingRevertFixes, describeNodeCapitalized } from './change-advice.ts'

const settingName = 'storage_compatibility_mode'

export default defineRule({
  id: 'change/compatibility-at-once',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'storage_compatibility_mode that skips an upgrade step',
  description: joinParagraphs(
    'An upgrade must go from a mode such as `CASSANDRA_4` to `UPGRADING`, and then to `NONE`. In a cluster of two ' +
      'or more nodes, the rule reports:',
    bulletList(
      'A change of storage_compatibility_mode that skips `UPGRADING`.',
      'A node that has `UPGRADING` or `NONE` at its first start on the new version.',
    ),
    'The default is `NONE` in Cassandra 6.0, and also in 5.0 with cass-operator or K8ssandra.',
  ),
  rationale: joinParagraphs(
    'The order of the modes is `CASSANDRA_4`, `UPGRADING`, `NONE`. A node that skips `UPGRADING` uses features that ' +
      'nodes still in `CASSANDRA_4` do not support.',
    'A node cannot go back to Cassandra 4.x after it writes an SSTable in `UPGRADING` or `NONE`.',
  ),
  remedy: joinParagraphs(
    numberedList(
      'Upgrade all nodes with the storage_compatibility_mode of the old version (`CASSANDRA_4` for 4.x).',
      'When you no longer need a rollback, set the mode to `UPGRADING` on every node and do a rolling restart.',
      'Set the mode to `NONE` and do another rolling restart.',
    ),
  ),
  sources: ['Cassandra: StorageCompatibilityMode', 'cassandra.yaml: storage_compatibility_mode'],
  invalid: `
#- cluster: 1x2
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: CASSANDRA_4
#- edit
#- dc1/db1/cassandra.yaml (patch)
storage_compatibility_mode: NONE
#                           ^^^^ 💡 warning[change/compatibility-at-once]: UPGRADING
`,
  valid: { replace: 'storage_compatibility_mode: NONE', with: 'storage_compatibility_mode: UPGRADING' },
  *check({ before: oldCluster, after: cluster, nodes }) {
    if (oldCluster.nodes.length < 2) return
    for (const pair of nodes) {
      if (pair.before === pair.after) continue
      const violation = isUpgrade(pair) ? checkUpgrade(pair, cluster) : checkModeChange(pair)
      if (violation)
        yield { ...violation, entities: [nodeSettingEntity(pair.after, settingName)], relatedEntities: [pair.after] }
    }
  },
})

const isUpgrade = ({ before, after }: BeforeAfter<Node>) =>
  before.version.stated && after.version.stated && isSeriesBefore(before.version.series, after.version.series)

function checkModeChange({ before, after }: BeforeAfter<Node>): Violation | undefined {
  const oldMode = knownValue(getStringSetting(before, settingName))
  const newMode = getStringSetting(after, settingName)
  if (newMode.kind !== 'known' || newMode.value !== 'NONE' || !oldMode?.startsWith('CASSANDRA_')) return undefined
  const span = findWrittenSpan(newMode.span)
  const removedSpan = listSettingChanges({ before, after }).find(({ name }) => name === settingName)?.span
  return {
    span: span ?? removedSpan ?? after.span,
    headline: text`${describeNodeCapitalized(after)} will restart with storage_compatibility_mode NONE, which is incompatible with nodes in mode ${oldMode}`,
    detail: joinSentences(
      'NONE also prevents a Cassandra downgrade.',
      'When you are sure that you will not downgrade, set `UPGRADING` on every node and do a rolling restart.',
      'Then do the same with `NONE`.',
    ),
    help: text`Undo this edit before the restart, and follow ${nameRulePage('change/compatibility-at-once')}`,
    fixes: () => [...createModeFixes(span, 'UPGRADING'), ...createSettingRevertFixes(before, after, settingName)],
  }
}

/** An upgraded node must keep writing the old format until every node is upgraded. */
function checkUpgrade({ before, after }: BeforeAfter<Node>, cluster: Cluster): Violation | undefined {
  const [from, to] = [before.version.series, after.version.series]
  const required = findUpgradeMode(before, to)
  const mode = getStringSetting(after, settingName)
  if (required === undefined || findIntermediateSeries(from, to) !== undefined) return undefined
  if (mode.kind !== 'known' || mode.value.startsWith('CASSANDRA_')) return undefined
  const span = findWrittenSpan(mode.span)
  const needsBigFormat =
    required === 'CASSANDRA_4' && knownValue(getStringSetting(after, 'sstable.selected_format')) === 'bti'
  const defaultNote = span ? '' : ` (the ${isOperatorManaged(after) ? "Kubernetes operator's " : ''}default)`
  return {
    span: span ?? getVersionSpan(cluster, after),
    headline: text`${describeNodeCapitalized(after)} will write SSTables that Cassandra ${from} cannot read, so you cannot roll back`,
    detail: joinSentences(
      `It will start Cassandra ${to} with ${settingName} ${mode.value}${defaultNote}, but other nodes still run ${from}.`,
      '`UPGRADING` and then `NONE` belong in later edits.',
    ),
    help: `Set ${code(`${settingName}: ${required}`)}${needsBigFormat ? ' and `sstable: { selected_format: big }`' : ''} for the upgrade`,
    fixes: () => createModeFixes(span, required),
  }
}

const findWrittenSpan = (span: Span | undefined) => (span && !isDeploymentDefault(span) ? span : undefined)

function createModeFixes(span: Span | undefined, mode: string): readonly Fix[] {
  return span ? [{ title: `Set ${settingName} to ${mode}`, safe: false, edits: [{ span, newText: mode }] }] : []
}
