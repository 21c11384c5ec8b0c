/**
 * Joins saved output to the nodes that files declare, by address, by name, or by the host ID that a node's own
 * `nodetool info` gives. Output that shares no node or seed with the files is a cluster of its own.
 */

import type { GenerationalCache } from '../../cache/generational-cache.ts'
import { groupBy } from '../../collections/group-by.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { knownValue } from '../../source/fact.ts'
import { allAspects, type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { KeyspaceRecord } from '../../syntax/saved-output/saved-output.ts'
import type { Node } from '../node/node.ts'
import { countCommonFolders, getDeclaringPath } from '../node/node-layout.ts'
import { resolveRingTokenFilePath } from '../node/node-tokens.ts'
import { groupOutputs } from './group-outputs.ts'
import { type CassandraOutput, findShortNameKey, getKeyKind, indexByUniqueKey, listNodeKeys } from './identity-keys.ts'
import { isPlausibleJoin, type JoinEvidence, weighJoinEvidence, weighSeedEvidence } from './join-evidence.ts'
import type { JoinedCluster } from './joined-cluster.ts'
import { addKeysToOutputs, type KeyedOutput } from './keyed-outputs.ts'
import { type MergedOutputs, mergeOutputs } from './merge-outputs.ts'
import type { ObservedNode } from './observed.ts'
import { pairResolvedNames } from './pair-resolved-names.ts'
import { markSeparateRings } from './separate-rings.ts'

interface ClusterDraft {
  declared: readonly Node[]
  outputs: readonly KeyedOutput[]
  hasMembers: boolean
}

interface JoinedOutputs {
  readonly clusters: readonly JoinedCluster[]
  /** The keyspaces that outputs list in a workspace without any cluster. */
  readonly standaloneKeyspaces: readonly KeyspaceRecord[]
  readonly notAnalyzed: readonly NotAnalyzed[]
}

export function joinOutputs(
  files: readonly ParsedFile[],
  groups: readonly (readonly Node[])[],
  config: ProjectConfig,
  cache: GenerationalCache,
): JoinedOutputs {
  const outputs = listOutputs(files, config)
  const keyed = outputs.length === 0 ? [] : addKeysToOutputs(outputs, groups.flat())
  const merge = (group: readonly KeyedOutput[]) => {
    const { file, start } = group[0]!.output.span
    const inputs = group.flatMap(({ output, keys }) => [output, keys.length === 1 && keys[0]!.join()])
    return cache.getOrCompute(`${file.path} ${start} ${group.length}`, inputs, () => mergeOutputs(group))
  }

  const drafts = groups.map((declared): ClusterDraft => ({ declared, outputs: [], hasMembers: false }))
  const outputGroups = [...groupBy(keyed, output => isNearerToFiles(output, keyed, drafts)).values()]
    .flatMap(groupOutputs)
    .map(group => ({ group, merged: merge(group) }))
  const leftovers = assignToDeclaredClusters(outputGroups, drafts)

  const isCluster = ({ merged }: OutputGroup) =>
    [...merged.nodes.keys()].some(node => node.isMember || node.logSettings || node.tableSettings)
  for (const { group } of leftovers.filter(isCluster)) drafts.push({ declared: [], outputs: group, hasMembers: true })

  const notAnalyzed: NotAnalyzed[] = []
  const standaloneKeyspaces: KeyspaceRecord[] = []
  for (const { group, merged } of leftovers.filter(leftover => !isCluster(leftover))) {
    const draft = group.every(({ keys }) => keys.flat().length === 0) ? findNearest(group, drafts).draft : undefined
    if (draft) draft.outputs = [...draft.outputs, ...group]
    else if (drafts.length === 0 && group.every(({ output }) => output.kind === 'keyspaces'))
      standaloneKeyspaces.push(...merged.cluster.keyspaces)
    else notAnalyzed.push(notAnalyzedAt(group[0]!.output.span, unassignedReason, allAspects))
  }

  const clusters = drafts.flatMap(({ declared, outputs: own }): readonly JoinedCluster[] => {
    if (own.length === 0)
      return declared.length === 0 ? [] : [{ declared, observed: undefined, matches: new Map(), withoutFiles: [] }]
    const ownSet = new Set(own)
    const merged = merge(keyed.filter(output => ownSet.has(output)))
    notAnalyzed.push(...merged.notAnalyzed)
    const matches = pairResolvedNames(declared, merged, matchNodes(declared, merged))
    const matched = new Set(matches.values())
    const withoutFiles = [...merged.nodes.keys()].filter(
      node => !matched.has(node) && isOwnNode(node, merged, declared),
    )
    return [{ declared, observed: merged.cluster, matches, withoutFiles }]
  })

  return { clusters: markSeparateRings(clusters), standaloneKeyspaces, notAnalyzed }
}

const unassignedReason =
  'This output does not show which cluster it belongs to. Save the output of `nodetool status` in the same file.'

/** A node that is known only from its own output may be one of the other nodes, under another name. */
function isOwnNode({ isMember }: ObservedNode, { nodes }: MergedOutputs, declared: readonly Node[]): boolean {
  return isMember || (declared.length === 0 && ![...nodes.keys()].some(node => node.isMember))
}

/** A token file that foretell.yaml names gives only tokens, because the node states in it are usually old. */
function listOutputs(files: readonly ParsedFile[], config: ProjectConfig): readonly CassandraOutput[] {
  const tokenFiles = new Set(
    [...config.nodes.values()].map(({ tokens }) => tokens && resolveRingTokenFilePath(config, tokens)),
  )
  return files.flatMap(parsed =>
    parsed.kind === 'saved-output' && !tokenFiles.has(parsed.file.path)
      ? parsed.outputs.filter(output => output.kind !== 'wg-show')
      : [],
  )
}

/** Pairs nodes whose key identifies exactly one node on each side. Addresses come before names. */
function matchNodes(declared: readonly Node[], { nodes }: MergedOutputs): ReadonlyMap<Node, ObservedNode> {
  const matches = new Map<Node, ObservedNode>()
  if (declared.length === 0) return matches
  const declaredByKey = indexByUniqueKey(declared, listNodeKeys)
  const observedByKey = indexByUniqueKey(nodes.keys(), node =>
    nodes.get(node)!.flatMap(key => [key, findShortNameKey(key) ?? key]),
  )
  const matched = new Set<ObservedNode>()
  for (const kind of ['ip', 'name', 'file'])
    for (const [key, node] of declaredByKey) {
      const observed = getKeyKind(key) === kind ? observedByKey.get(key) : undefined
      if (!observed || matches.has(node) || matched.has(observed)) continue
      matches.set(node, observed)
      matched.add(observed)
    }

  // A copied host has the address of its original, which is still that member.
  const unmatched = declared.filter(node => !matches.has(node))
  const claims = unmatched.flatMap(node =>
    listNodeKeys(node).flatMap(key => (getKeyKind(key) === 'ip' ? { node, key } : [])),
  )
  for (const [key, rivals] of groupBy(claims, ({ key }) => key)) {
    const observed = observedByKey.get(key)
    if (!observed || matched.has(observed)) continue
    const owner = findOwner(unique(rivals.map(({ node }) => node)), observed)
    if (!owner || matches.has(owner)) continue
    matches.set(owner, observed)
    matched.add(observed)
  }
  return matches
}

/** Finds the only one of several nodes that has the member's place, or else its number, as db3 has for 10.0.0.13. */
function findOwner(rivals: readonly Node[], { datacenter, rack, address }: ObservedNode): Node | undefined {
  const [owner, tied] = keepBest(
    rivals,
    ({ location }) =>
      knownValue(location.datacenter) === datacenter?.value && knownValue(location.rack) === rack?.value,
    ({ name }) => address?.endsWith(/[1-9]\d{0,2}$/.exec(name)?.[0] ?? ' ') === true,
  )
  return tied ? undefined : owner
}

interface OutputGroup {
  readonly group: readonly KeyedOutput[]
  readonly merged: MergedOutputs
}

/** A way to join a group of outputs to a cluster from files. */
interface Candidate extends OutputGroup {
  readonly draft: ClusterDraft
  readonly evidence: JoinEvidence
  /** The nodes from files that the outputs describe. */
  readonly declared: readonly Node[]
  /** Compared from left to right. Higher is better. */
  readonly score: readonly number[]
}

const compareCandidates = (a: Candidate, b: Candidate): number =>
  b.score.map((value, i) => value - a.score[i]!).find(difference => difference !== 0) ?? 0

const listsMembers = ({ merged }: OutputGroup): boolean => [...merged.nodes.keys()].some(({ isMember }) => isMember)

/** Checks whether two clusters from files claim the same members, or two running clusters claim the same files. */
function areRivals(a: Candidate, b: Candidate): boolean {
  if (a === b) return false
  if (a.group === b.group) return a.evidence.members.some(node => b.evidence.members.includes(node))
  return a.draft === b.draft && [a, b].every(listsMembers) && a.declared.some(node => b.declared.includes(node))
}

/**
 * Adds each group of outputs to the cluster that it fits best, and returns the groups that fit none. Clusters from
 * files that turn out to be parts of one running cluster are merged. If two clusters fit equally well, as staging and
 * production with the same addresses may, the outputs join neither.
 */
function assignToDeclaredClusters(outputGroups: readonly OutputGroup[], drafts: readonly ClusterDraft[]) {
  const listCandidates = (some: readonly ClusterDraft[], weigh: typeof weighJoinEvidence): readonly Candidate[] =>
    outputGroups.flatMap(outputGroup => some.flatMap(draft => createCandidate(outputGroup, draft, weigh) ?? []))
  const described = listCandidates(drafts, weighJoinEvidence)
  const unlisted = drafts.filter(draft => !described.some(other => other.draft === draft && listsMembers(other)))
  const possible = [...described, ...listCandidates(unlisted, weighSeedEvidence)]

  const candidates = possible
    .filter(candidate =>
      isPlausibleJoin(
        candidate.evidence,
        possible.some(other => areRivals(candidate, other)),
      ),
    )
    .sort(compareCandidates)

  const accepted: Candidate[] = []
  for (const candidate of candidates) {
    const { draft, group } = candidate
    const hasMembers = listsMembers(candidate)
    const isContested = candidates.some(
      other => compareCandidates(other, candidate) <= 0 && areRivals(other, candidate),
    )
    if (isContested || (hasMembers && draft.hasMembers) || draft.declared.length === 0) continue

    const earlier = accepted.find(other => other.group === group)
    accepted.push(candidate)
    draft.hasMembers ||= hasMembers
    if (!earlier) draft.outputs = [...draft.outputs, ...group]
    else if (hasMembers) {
      earlier.draft.declared = [...earlier.draft.declared, ...draft.declared]
      earlier.draft.outputs = [...earlier.draft.outputs, ...draft.outputs]
      Object.assign(draft, { declared: [], outputs: [] })
    }
  }

  return outputGroups.filter(({ group }) => !accepted.some(candidate => candidate.group === group))
}

function createCandidate(
  { group, merged }: OutputGroup,
  draft: ClusterDraft,
  weigh: typeof weighJoinEvidence,
): Candidate | undefined {
  const matches = matchNodes(draft.declared, merged)
  const evidence = weigh(draft.declared, merged, matches)
  if (!evidence) return undefined
  const { hasSameName, disagreements } = evidence
  const proximity = measureProximity(group, draft)
  const score = [Number(hasSameName), proximity, -disagreements, disagreements === 0 ? matches.size : 0]
  return { group, merged, draft, evidence, declared: matches.size > 0 ? [...matches.keys()] : draft.declared, score }
}

function measureProximity(group: readonly KeyedOutput[], { declared, outputs }: ClusterDraft): number {
  const { path } = group[0]!.output.span.file
  const paths =
    declared.length > 0 ? declared.map(getDeclaringPath) : outputs.map(({ output }) => output.span.file.path)
  return paths.reduce((max, other) => Math.max(max, countCommonFolders(path, other)), -1)
}

/**
 * An output that names no node, such as a table of keyspaces, must not go with the `nodetool status` of another folder
 * if the files of some cluster are nearer.
 */
function isNearerToFiles(keyed: KeyedOutput, all: readonly KeyedOutput[], drafts: readonly ClusterDraft[]): boolean {
  const namesNodes = ({ keys }: KeyedOutput) => keys.some(own => own.length > 0)
  if (namesNodes(keyed)) return false
  const { depth } = findNearest([keyed], drafts)
  const { path } = keyed.output.span.file
  return (
    depth > 0 && !all.some(other => namesNodes(other) && countCommonFolders(path, other.output.span.file.path) >= depth)
  )
}

/** Returns the most folders that a cluster shares with the outputs, and that cluster unless there is a tie. */
function findNearest(group: readonly KeyedOutput[], drafts: readonly ClusterDraft[]) {
  const depths = drafts.map(draft => measureProximity(group, draft))
  const depth = Math.max(0, ...depths)
  const nearest = drafts.filter((_, i) => depths[i] === depth)
  return { depth, draft: nearest.length === 1 ? nearest[0] : undefined }
}
