/**
 * Finds outputs of one cluster that contradict each other. Neither is known to be later, so the first one is used, and
 * the others are listed as not analyzed.
 */

import { allAspects, type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import type { Span } from '../../source/span.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import type {
  ClusterOutput,
  KeyspaceRecord,
  NodeRecord,
  SettingsOutput,
} from '../../syntax/saved-output/saved-output.ts'
import type { NodeRecords } from './match-records.ts'
import type { NodeView } from './observed.ts'

export function listConflictingOutputs(
  outputs: readonly ClusterOutput[],
  members: readonly NodeRecords[],
): readonly NotAnalyzed[] {
  const conflicts = [
    ['replication', findReplicationConflict(outputs)],
    ['members', findShortList(outputs, members)?.output.span],
    ['datacenter or rack of a node', findNodeConflict(members, formatLocation)],
    ['tokens', findNodeConflict(members, sumTokens)],
  ] as const
  const isOneMoment = outputs.every(({ timing }) => timing === 'present')
  const advice = isOneMoment
    ? 'The nodes disagree, unless the cluster changed in between. Save both again.'
    : 'Either the nodes disagree, or one output is old. Save the output again.'
  return conflicts.flatMap(([subject, span]) =>
    span ? notAnalyzedAt(span, `Two outputs of this cluster disagree about the ${subject}. ${advice}`, allAspects) : [],
  )
}

function findReplicationConflict(outputs: readonly ClusterOutput[]): Span | undefined {
  const seen = new Map<string, string>()
  for (const keyspace of outputs.flatMap(({ keyspaces }) => keyspaces)) {
    const name = keyspace.name.value
    // Commands name the strategy of some internal keyspaces differently.
    if (isInternalKeyspace(name) && name !== 'system_auth') continue
    const factors = formatFactors(keyspace)
    if ((seen.get(name) ?? factors) !== factors) return keyspace.span
    seen.set(name, factors)
  }
  return undefined
}

function formatFactors({ options }: KeyspaceRecord): string {
  const factors = options
    .filter(({ value }) => value.value !== '0')
    .map(({ key, value }) => `${key.value}=${value.value}`)
  return factors.sort().join()
}

/**
 * Finds a list of the members that lacks some of another. A joining or leaving node may be in only one of two outputs
 * that were saved seconds apart.
 */
export function findShortList<Member extends { readonly views: readonly NodeView[] }>(
  outputs: readonly (ClusterOutput | SettingsOutput)[],
  members: readonly Member[],
): { readonly output: ClusterOutput; readonly missing: readonly Member[] } | undefined {
  const lists = outputs.filter(
    (output): output is ClusterOutput =>
      (output.kind === 'status' || output.kind === 'ring') && !output.isIncomplete && !output.mayBeIncomplete,
  )
  const settled = members.filter(({ views }) =>
    views.some(({ record, output }) => record.mode === 'normal' && lists.includes(output)),
  )
  const output = lists.find(({ nodes }) => nodes.length < settled.length)
  return output && { output, missing: settled.filter(({ views }) => !views.some(view => view.output === output)) }
}

function findNodeConflict(
  members: readonly NodeRecords[],
  getValue: (record: NodeRecord) => string | bigint | undefined,
): Span | undefined {
  for (const { views } of members.filter(member => member.views.length > 1)) {
    const values = views.map(({ record }) => getValue(record))
    const first = values.find(value => value !== undefined)
    const index = values.findIndex(value => value !== undefined && value !== first)
    if (index >= 0) return views[index]!.record.span
  }
  return undefined
}

/** A down node may be shown at a default location. */
const formatLocation = ({ datacenter, rack, state }: NodeRecord): string | undefined =>
  datacenter && rack && state?.value === 'up' ? `${datacenter.value}\n${rack.value}` : undefined

/** Outputs list tokens in different orders. */
const sumTokens = ({ tokens }: NodeRecord): bigint | undefined =>
  tokens?.length ? tokens.reduce((sum, token) => sum + token) : undefined
