/** The state in which saved output shows a cluster, and what a simulation must assume beyond it. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { getSetting } from '../../model/node/setting.ts'
import { isPartlyObserved } from '../../model/observed/cluster-membership.ts'
import type { StateDoubt } from '../../model/observed/observed.ts'
import { findQuestionMark, hasGossipOff, isUnreachableJoiner } from '../../model/observed/state-doubts.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName, pastedFileName } from '../../source/source-file.ts'

export interface SavedState {
  /** The paths of the saved outputs. */
  readonly files: readonly string[]
  /** The nodes that count as down before any simulated failure. */
  readonly down: readonly Node[]
  /** The nodes that are down, but that the user asked to treat as up. */
  readonly ignored: readonly Node[]
  /** The nodes whose state no output gives, or whose state is in doubt. */
  readonly assumedUp: readonly Node[]
  /** Those of them that the output shows as `?N`, and that may be dead. */
  readonly possiblyDown: readonly Node[]
  /** The nodes that are joining, leaving or moving. */
  readonly changing: readonly Node[]
  /** The joining nodes that may be replacing a dead node, as far as the output shows. */
  readonly possibleReplacements: readonly Node[]
  /** The output does not list all members, so no result is certain. */
  readonly isPartial: boolean
}

/** A node that replaces a dead one has its tokens, but serves no reads yet. A node without gossip gets no requests. */
function isOutOfService({ observed }: Node): boolean {
  if (!observed) return false
  return observed.state === 'down' || observed.isReplacement || hasGossipOff(observed) || isUnreachableJoiner(observed)
}

/** Says what a joining node does, as in `is replacing the dead node 10.0.0.3`. */
export function describeReplacing({ observed }: Node): string {
  const dead = observed?.replaces === undefined ? 'a dead node' : `the dead node ${observed.replaces}`
  return `${observed?.isReplacementUnsure ? 'may be' : 'is'} replacing ${dead}`
}

function mayBeReplacement({ observed }: Node): boolean {
  if (observed?.mode !== 'joining' || observed.isReplacement) return false
  return !observed.views.some(({ output: { kind } }) => kind === 'gossipinfo' || kind === 'describecluster')
}

/** Returns undefined for a cluster without saved output. */
export function getSavedState(cluster: Cluster, allUp: boolean): SavedState | undefined {
  const { observed, nodes } = cluster
  if (!observed) return undefined
  const down = nodes.filter(isOutOfService)
  return {
    files: unique(observed.outputs.map(({ span }) => span.file.path)),
    down: allUp ? [] : down,
    ignored: allUp ? down : [],
    assumedUp: allUp ? [] : nodes.filter(node => node.observed?.state !== 'up' && !isOutOfService(node)),
    possiblyDown: allUp ? [] : nodes.filter(node => findQuestionMark(node.observed) && !isOutOfService(node)),
    changing: nodes.filter(node => (node.observed?.mode ?? 'normal') !== 'normal'),
    possibleReplacements: allUp ? [] : nodes.filter(mayBeReplacement),
    isPartial: isPartlyObserved(cluster),
  }
}

export function nameSavedFile(path: string): string {
  if (baseName(path) === pastedFileName) return 'the pasted text'
  return baseName(path).startsWith('<stdin>') ? 'standard input' : path
}

export function describeSavedSource({ files }: Pick<SavedState, 'files'>): string {
  return `The saved output in ${formatList(files.map(nameSavedFile))} may be out of date.`
}

export function describeUnpairedNodes(names: readonly string[]): string {
  return joinSentences(
    msg`[Node|Nodes] ${names} cannot be matched to the nodetool output.`,
    'Run nodetool with `-r` for nodes without a fixed address, and without it for all others.',
  )
}

const doubtCauses: { readonly [D in StateDoubt]: readonly [cause: string, help: string] } = {
  'view-without-gossip': [
    'The output may come from a node with gossip disabled, which shows every node as up.',
    'Save the output on another node.',
  ],
  'more-down': [
    '`nodetool describecluster` counts more down nodes than the other output shows.',
    'Save the output again, without `-r`.',
  ],
  'more-changing': [
    '`nodetool describecluster` counts more joining, leaving or moving nodes than the other output shows.',
    'Save the output again.',
  ],
}

/** Explains why the state of these nodes is unknown, with one notice for each cause. */
function describeUnknownStates(nodes: readonly Node[]): readonly string[] {
  return [...groupBy(nodes, ({ observed }) => observed?.doubt)].map(([doubt, group]) => {
    if (doubt) {
      const [cause, help] = doubtCauses[doubt]
      return joinSentences(cause, msg`[Node|Nodes] ${group} [is|are] only assumed to be up.`, help)
    }
    return joinSentences(
      msg`The saved output does not show the state of [node|nodes] ${group},`,
      `so ${group.length === 1 ? 'it is' : 'they are'} assumed to be up.`,
      group.some(({ observed }) => !observed?.views.some(({ output }) => output.kind === 'status')) &&
        'Add the output of `nodetool status`.',
    )
  })
}

/** Returns the sentences to show above the results. */
export function listSavedStateNotices(state: SavedState): readonly string[] {
  const { down, ignored, assumedUp, possibleReplacements, isPartial } = state
  return [
    joinSentences(
      describeSavedSource(state),
      ignored.length > 0 && msg`[Node|Nodes] ${ignored} [is|are] down there, but [is|are] treated as up.`,
    ),
    isPartial &&
      'The saved output does not list every node, so no result is certain. Save the whole output of `nodetool status`.',
    ...describeUnknownStates(assumedUp),
    ...down
      .filter(({ observed }) => observed?.isReplacement)
      .map(node => `Node ${node.name} ${describeReplacing(node)}. It counts as down until it has joined.`),
    possibleReplacements.length > 0 &&
      joinSentences(
        msg`The joining [node|nodes] ${possibleReplacements} [is|are] assumed to be new.`,
        'If one replaces a dead node, fewer replicas are up. Add the output of `nodetool gossipinfo` to find out.',
      ),
  ].filter(text => text !== false)
}

/** Lists what every result assumes because the output does not show it. */
export function listSavedStateAssumptions(cluster: Cluster): readonly string[] {
  const { version } = cluster
  return [
    !version.stated &&
      `The cluster runs Cassandra ${version.series}. Add the output of \`nodetool version\` to be sure.`,
    ...listPartitionerAssumptions(cluster),
  ].filter(text => text !== false)
}

/** Of the partitioners with numeric tokens, only Murmur3Partitioner has negative ones. */
export function listPartitionerAssumptions({ nodes }: Cluster): readonly string[] {
  const isKnown = nodes.some(
    ({ partitioner, tokens }) => partitioner.kind === 'known' || knownValue(tokens)?.some(token => token < -1n),
  )
  if (isKnown || nodes.every(({ tokens }) => tokens.kind !== 'known')) return []
  return ['The cluster uses Murmur3Partitioner. Add the output of `nodetool describecluster` to be sure.']
}

const outageSettings = ['hinted_handoff_enabled', 'max_hint_window', 'phi_convict_threshold', 'commitlog_sync']

/** Lists the defaults on which the timeline and the recovery advice of an outage rest. */
export function listOutageAssumptions({ nodes, keyspaces }: Cluster): readonly string[] {
  const settings = outageSettings.filter(name => nodes.some(node => getSetting(node, name).kind === 'unknown'))
  const lacksTables = keyspaces.some(({ isSystem, tables }) => !isSystem && tables.length === 0)
  const names = [...settings, ...(lacksTables ? ['gc_grace_seconds'] : [])]
  if (names.length === 0) return []
  return [
    joinSentences(
      `The saved output of nodetool or cqlsh does not show ${formatList(names, 5)}.`,
      'The timeline and the advice assume the defaults.',
    ),
  ]
}
