import { listOverriddenNodes } from '../../changes/deployment/operator-changes.ts'
import { findEditedSpan } from '../../changes/edited-span.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { findPendingReplacement } from '../../changes/replacements.ts'
import { findSavedStateConflicts, type SavedStateConflict } from '../../changes/saved-state.ts'
import { getSettingAction } from '../../changes/setting-actions.ts'
import { listSettingChanges } from '../../changes/setting-changes.ts'
import { bulletList, code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { claimedDatacenterEntity, claimedRackEntity, type Entity, nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { interruptedDecommissionAdvice } from '../../simulation/recovery/leaving-nodes.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import { defineRule, type Fix, type Violation, type ViolationText } from '../rule.ts'
import { addSetting } from '../shared/line-edits.ts'
import {
  createRevertFixes,
  createSettingRevertFixes,
  describeNodeCapitalized,
  getSettingSpan,
} from './change-advice.ts'

export default defineRule({
  id: 'change/immutable-setting',
  scope: 'change',
  effects: ['refuses', 'loses-data'],
  certainty: 'proven',
  title: 'edit of a setting that cannot change after a node has joined',
  description:
    'Reports a change of the cluster name, partitioner, number of tokens, datacenter or rack of an existing node. ' +
    'Also reports turning `uuid_sstable_identifiers_enabled` off again. ' +
    'After the change, the node will not start, or will start without its data.',
  rationale: joinParagraphs(
    'The node usually will not start. It saved its cluster name, partitioner, number of tokens, datacenter and rack ' +
      'when it joined, and checks them at every start. There are two exceptions:',
    bulletList(
      'Cassandra 5.0: with a changed partitioner, the node skips all its SSTables and starts as a new, empty node.',
      'Cassandra 6.0: the node ignores edits of its datacenter, rack and number of tokens, and starts with the saved ' +
        'values.',
    ),
  ),
  remedy: joinParagraphs(
    'Restore the old value.',
    'To change the number of tokens, datacenter or rack, you need new nodes. Add a new datacenter, or decommission ' +
      `one node at a time and add it again as a new node. ${interruptedDecommissionAdvice}.`,
    'Even new nodes cannot use another cluster_name or partitioner. Nodes with different values ignore each other.',
  ),
  errorMessages: [
    'Saved cluster name … != configured name …',
    'Cannot change the number of tokens from … to …',
    "Cannot start node if snitch's data center (…) differs from previous data center (…)",
    "Cannot start node if snitch's rack (…) differs from previous rack (…)",
    'Cannot open …; partitioner … does not match system partitioner …',
  ],
  sources: [
    'Cassandra: SystemKeyspace.checkHealth (Saved cluster name)',
    'Cassandra: StorageService (Cannot change the number of tokens)',
    'Cassandra: StartupChecks (Cannot start node if snitch)',
    'Measured: restarts of nodes with data, 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  invalid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=row7
#    ^^^^ 💡 error[change/immutable-setting]: r3
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- edit
#- dc1/db1/cassandra.yaml (patch)
partitioner: RandomPartitioner
#            ^^^^^^^^^^^^^^^^^ 💡 error[change/immutable-setting]: empty node
`,
  ],
  valid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
partitioner: Murmur3Partitioner
`,
  fixed: { replace: 'rack=row7', with: 'rack=r3' },
  *check(change) {
    for (const pair of change.nodes) {
      if (listOverriddenNodes(change).has(pair.after)) continue
      yield* findPendingReplacement(change, pair.after) ? checkReplacement(pair) : checkSavedState(pair)
    }
  },
  checkTemplateEdit: checkSavedState,
})

function* checkSavedState(pair: BeforeAfter<Node>): Iterable<Violation> {
  for (const { name, before } of listSettingChanges(pair)) {
    const action = getSettingAction(pair, name)
    if (action.kind !== 'refused') continue
    yield {
      span: getSettingSpan(pair.after, name),
      effect: 'refuses',
      headline: text`${describeNodeCapitalized(pair.after)} will not start because ${name} is turned off`,
      detail: action.why,
      help: `Restore ${code(`${name}: ${before}`)}`,
      entities: [nodeSettingEntity(pair.after, name)],
      relatedEntities: [pair.after],
      fixes: () => createSettingRevertFixes(pair.before, pair.after, name),
    }
  }

  for (const conflict of findSavedStateConflicts(pair)) {
    if (conflict.reaction !== 'refuses' && conflict.reaction !== 'starts-empty') continue
    // A single line that changes both the datacenter and the rack is reported once.
    if (conflict.fact === 'rack' && sharesSpanWithDatacenter(pair, conflict)) continue
    yield {
      span: locateConflict(pair.after, conflict),
      effect: conflict.reaction === 'refuses' ? 'refuses' : 'loses-data',
      ...describeConflict(pair.after, conflict),
      entities: [getConflictEntity(pair.after, conflict)],
      relatedEntities: [pair.after],
      fixes: () => createFixes(pair.after, conflict),
    }
  }
}

/** A replacement starts empty, so nothing that the old node saved stops it. It takes over the old node's tokens. */
function* checkReplacement(pair: BeforeAfter<Node>): Iterable<Violation> {
  for (const conflict of findSavedStateConflicts(pair)) {
    const { fact, saved, configured } = conflict
    if (fact === 'rack' && sharesSpanWithDatacenter(pair, conflict)) continue
    const isPlace = fact === 'datacenter' || fact === 'rack'
    yield {
      span: locateConflict(pair.after, conflict),
      effect: isPlace ? 'loses-data' : 'refuses',
      headline: text`${describeNodeCapitalized(pair.after)} has the ${fact} "${configured}", but the node that it replaces has "${saved}"`,
      detail: isPlace
        ? 'The same tokens in another place give rows other replicas, which do not have them.'
        : undefined,
      help: `Use ${code(saved)}`,
      entities: [getConflictEntity(pair.after, conflict)],
      relatedEntities: [pair.after],
      fixes: () => createFixes(pair.after, conflict),
    }
  }
}

/** A default of the image changes with the image, so the finding belongs at the version. */
function locateConflict({ deployed, span: nodeSpan }: Node, { span, previousSpan }: SavedStateConflict): Span {
  if (!span || !isDeploymentDefault(span)) return span ?? nodeSpan
  return findEditedSpan(previousSpan, span)?.span ?? deployed?.version?.span ?? span
}

function sharesSpanWithDatacenter(pair: BeforeAfter<Node>, rackConflict: SavedStateConflict): boolean {
  return findSavedStateConflicts(pair).some(
    ({ fact, span }) =>
      fact === 'datacenter' && span?.file === rackConflict.span?.file && span?.start === rackConflict.span?.start,
  )
}

function getConflictEntity(node: Node, { fact }: SavedStateConflict): Entity {
  if (fact === 'datacenter') return claimedDatacenterEntity(node)
  return fact === 'rack' ? claimedRackEntity(node) : nodeSettingEntity(node, fact)
}

function describeConflict(node: Node, { fact, saved, configured, span, reaction }: SavedStateConflict): ViolationText {
  const subject = describeNodeCapitalized(node)
  const restore = `Restore ${code(saved)}`
  const describeStartupFailure = (property: string) =>
    text`${subject} will not start because its ${property} changed from "${saved}" to "${configured}"`

  switch (fact) {
    case 'cluster_name':
      return { headline: describeStartupFailure('cluster name'), help: restore }
    case 'partitioner':
      return {
        headline:
          reaction === 'refuses'
            ? describeStartupFailure(fact)
            : text`${subject} will ignore all its SSTables, because its partitioner changed`,
        detail: reaction === 'refuses' ? undefined : 'It will start as a new, empty node.',
        help: `Set partitioner back to ${code(saved)}`,
      }
    case 'num_tokens':
      return {
        headline: joinTexts(
          text`${subject} will not start because it has ${saved} ${saved === '1' ? 'token' : 'tokens'},`,
          span ? `but num_tokens is ${configured}` : `but num_tokens defaults to ${configured}`,
        ),
        detail: joinSentences(!span && 'num_tokens is not set.', 'Only new nodes can use a different number.'),
        help: `Set ${code(`num_tokens: ${saved}`)}`,
      }
    case 'datacenter':
    case 'rack':
      return {
        headline: describeStartupFailure(fact),
        detail: `A node can move only if you decommission it and add it again as a new node. ${interruptedDecommissionAdvice}.`,
        help: restore,
      }
  }
}

function createFixes(node: Node, { fact, saved, configured, span, previousSpan }: SavedStateConflict): readonly Fix[] {
  if (fact === 'datacenter' || fact === 'rack') {
    // A snitch can derive the name, so the two spans may belong to different settings.
    const areNames =
      span && previousSpan && getSpanText(span).includes(configured) && getSpanText(previousSpan).includes(saved)
    return areNames ? createRevertFixes(`the ${fact}`, span, previousSpan) : []
  }
  if (span) return createRevertFixes(fact, span, previousSpan)
  if (fact !== 'num_tokens' || !node.yaml?.root) return []
  const line = `num_tokens: ${saved}`
  return [{ title: `Set num_tokens to ${saved}`, safe: false, edits: [addSetting(node.yaml.root.span, line)] }]
}
