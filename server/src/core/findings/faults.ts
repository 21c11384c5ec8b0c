/**
 * Decides which findings are faults, and what each is in. No gate, assertion, restart batch or step of a plan passes
 * beside a fault that its question covers (`simulation/verdict/cluster-faults.ts`).
 *
 * An error is a fault unless its rule says otherwise, so that a new rule needs no entry anywhere.
 */

import { memoize, memoizeByKey } from '../cache/memoize.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { formatIpAddress } from '../ip/ip-network.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { copyCluster } from '../model/cluster/copy-cluster.ts'
import type { Entity } from '../model/entity.ts'
import { type Fault, type FaultReach, noFaults, type WorkspaceFaults } from '../model/fault.ts'
import { isHostPrefix } from '../model/mesh/mesh-queries.ts'
import { findObservedPeer } from '../model/mesh/observed-interfaces.ts'
import { indexNodesByFile, type Node } from '../model/node/node.ts'
import { listOutsideHosts } from '../model/observed/cluster-membership.ts'
import type { ObservedNode } from '../model/observed/observed.ts'
import type { ProjectConfigIndex } from '../project-config/project-config-index.ts'
import { type FindingEffect, severities, severityByEffect } from '../rules/rule.ts'
import { getOriginPath } from '../source/rendered-file.ts'
import { getSpanKey, type Span } from '../source/span.ts'
import { compareAscending } from '../strings/compare-strings.ts'
import type { EntityResolver } from './entity-names.ts'
import { type Finding, isErrorOrWarning, type RawFinding } from './finding.ts'
import { toSourceSpan } from './phases/map-to-source.ts'
import { createReplacedTest, isAboutCopy } from './phases/replaced-findings.ts'
import { findSuperseders } from './phases/supersession.ts'
import { findConfiguredSeverity } from './phases/suppressions.ts'
import { findAssumedSeverity } from './phases/weigh-findings.ts'
import { ruleById } from './rule-by-id.ts'

const outageEffects: readonly FindingEffect[] = ['refuses', 'never-works', 'loses-data']

/**
 * Checks whether a finding is a fault, unless the user overrules it. It must still have the severity that Foretell gave
 * it, so that raising a rule in foretell.yaml makes no fault.
 */
export function isFault(finding: RawFinding): boolean {
  const { rule, effect, warnsOfOutage } = finding
  const { affects } = ruleById.get(rule) ?? {}
  if (affects === 'nothing' || affects === 'simulated' || !isErrorOrWarning(finding)) return false
  return outageEffects.includes(effect) || (effect === 'breaks-later' && warnsOfOutage === true)
}

/** The same findings at each step from the rules to the user. */
export interface FindingStages {
  /** Still in each node's rendered files, so that two services of one Compose file can be told apart. */
  readonly unmapped: readonly RawFinding[]
  /** In the files that the user edits. */
  readonly mapped: readonly RawFinding[]
  readonly unsuperseded: readonly RawFinding[]
  readonly unsuppressed: readonly RawFinding[]
  /** Those that no baseline hides. */
  readonly reported: readonly Finding[]
}

export interface FaultContext {
  readonly names: EntityResolver
  readonly configs: ProjectConfigIndex
  readonly clusters: readonly Cluster[]
  /** With the templates. */
  readonly nodes: readonly Node[]
  readonly isWireGuardFile: (path: string) => boolean
}

/** An excerpt does not show whether its node starts, and suppressing its warning does not show that either. */
export const isAboutExcerpt = ({ rule, preventsStart }: RawFinding): boolean =>
  rule === 'settings/missing-key' && preventsStart === true

/** A fix leaves a placeholder on purpose where no file has the value, so the error about it is no side effect. */
export const isAboutDraft = ({ rule, warnsOfOutage }: RawFinding): boolean =>
  rule === 'wireguard/unfilled-values' && warnsOfOutage === true

/** `finding` is what the user sees, and `cause` the fault that it is or supersedes. */
interface ShownFault {
  readonly finding: RawFinding
  readonly cause: RawFinding
}

const getPlace = ({ rule, span }: RawFinding): string => `${rule} ${getSpanKey(toSourceSpan(span))}`

export function listFaults(stages: FindingStages, context: FaultContext): WorkspaceFaults {
  const { unmapped, unsuperseded, unsuppressed, reported } = stages
  const excerpts = unmapped
    .filter(isAboutExcerpt)
    .flatMap(finding => listAffectedNodes(finding, context.nodes).map(node => ({ node, path: finding.span.file.path })))

  // A duplicate address would count against both hosts, although it is known which of them is the copy.
  const isReplaced = createReplacedTest(unsuppressed.filter(finding => !isLowered(finding, context.configs)))
  const own = unsuperseded.filter(isFault).map(finding => ({ finding, cause: finding }))
  // An unfinished copy causes most of the faults beside it.
  const rank = ({ finding }: ShownFault): number => (isAboutCopy(finding) ? -1 : severities.indexOf(finding.severity))
  const shown = [...own, ...listHiddenFaults(stages, context)]
    .filter(({ finding }) => !isReplaced(finding))
    .toSorted((a, b) => rank(a) - rank(b) || compareAscending(a.finding.span.file.path, b.finding.span.file.path))
  if (shown.length === 0) return { ...noFaults, excerpts }

  const origins = groupBy(unmapped.filter(isFault), getPlace)
  const unsuppressedPlaces = new Set(unsuppressed.map(getPlace))
  const reportedPlaces = new Set(reported.flatMap(({ occurrences }) => occurrences.map(getPlace)))
  const standing: Fault[] = []
  const overruled: Fault[] = []

  // One line of a template is one finding, and a fault of each node that is rendered from it.
  for (const alike of groupBy(shown, ({ finding, cause }) => `${getPlace(finding)} ${getPlace(cause)}`).values()) {
    const { finding, cause } = alike[0]!
    const isOverruled = !unsuppressedPlaces.has(getPlace(finding)) || isLowered(finding, context.configs)
    const isBaselined = !reportedPlaces.has(getPlace(finding))
    for (const origin of origins.get(getPlace(cause)) ?? alike.map(entry => entry.cause))
      for (const fault of createFaults(finding, origin, context))
        (isOverruled ? overruled : standing).push({ ...fault, isBaselined })
  }
  return { standing, overruled, excerpts }
}

/** Whatever supersedes a fault is one too, because the user cannot see the other. It takes over that one's reach. */
function listHiddenFaults(
  { mapped, unsuperseded }: FindingStages,
  { names, configs }: FaultContext,
): readonly ShownFault[] {
  const shown = new Map(unsuperseded.map(finding => [getPlace(finding), finding]))
  const hidden = mapped.filter(
    finding =>
      isFault({ ...finding, severity: findAssumedSeverity(finding) ?? finding.severity }) &&
      !shown.has(getPlace(finding)) &&
      !isLowered(finding, configs),
  )
  if (hidden.length === 0) return []

  const superseders = findSuperseders(mapped, names)
  return hidden.flatMap(cause => {
    const superseder = superseders.get(cause)
    const finding = superseder && shown.get(getPlace(superseder))
    return finding && !isFault(finding) ? { finding, cause } : []
  })
}

/** An error that is only a warning because it rests on a guess is lowered by `warning` too. */
function isLowered(finding: RawFinding, { getConfig }: ProjectConfigIndex): boolean {
  const configured = findConfiguredSeverity(getConfig(finding.span.file.path), finding)
  if (configured === undefined || configured === 'off') return configured === 'off'
  return severities.indexOf(configured) > severities.indexOf(severityByEffect[finding.effect])
}

/** `origin` is what the rule reported, and `finding` what the user sees. */
function createFaults(
  finding: RawFinding,
  origin: RawFinding,
  context: FaultContext,
): readonly Omit<Fault, 'isBaselined'>[] {
  const { rule, headline, span, severity } = finding
  const isOwn = rule === origin.rule
  return listReaches(origin, context).map(({ cluster, reach }) => {
    const preventsStart = reach.kind !== 'requests' && stopsNodes(origin)
    const isStartupError = preventsStart && isOwn && severity === 'error'
    const endsWithJoin = origin.endsWithJoin === true
    const needsNonMember = !!cluster && reach.kind !== 'requests' && sparesMembers(cluster, origin.rule)
    return { rule, headline, span, cluster, reach, preventsStart, isStartupError, endsWithJoin, needsNonMember }
  })
}

const dropOutsideHosts = memoize((cluster: Cluster): Cluster => {
  const outside = new Set(listOutsideHosts(cluster))
  return outside.size > 0 ? copyCluster(cluster, { nodes: cluster.nodes.filter(node => !outside.has(node)) }) : cluster
})

/** Asks the rule again, because a finding about nodes that disagree does not say whether the members do. */
const sparesMembers = memoizeByKey((cluster: Cluster, id: string): boolean => {
  const [members, rule] = [dropOutsideHosts(cluster), ruleById.get(id)]
  if (members === cluster || members.nodes.length === 0) return false
  if (rule?.scope === 'datacenter') return members.datacenters.every(own => [...rule.check(own)].length === 0)
  return rule?.scope === 'cluster' && [...rule.check(members)].length === 0
})

const stopsNodes = ({ effect, preventsStart }: RawFinding): boolean => preventsStart === true || effect === 'refuses'

export const listEntities = ({ entities, relatedEntities }: RawFinding): readonly Entity[] => [
  ...entities,
  ...relatedEntities,
]

function listReaches(finding: RawFinding, context: FaultContext): readonly Pick<Fault, 'cluster' | 'reach'>[] {
  const { rule, span, effect, clients } = finding
  const entities = listEntities(finding)
  const cluster = entities.map(context.names.findCluster).find(Boolean)
  const only = (reach: FaultReach) => [{ cluster, reach }]

  if (clients) return only({ kind: 'requests', clients, keyspaces: [] })
  const keyspace = findKeyspaceName(finding.entities[0])
  if (keyspace !== undefined) return only({ kind: 'requests', clients: [], keyspaces: [keyspace] })
  if (context.isWireGuardFile(span.file.path))
    return only({ kind: 'tunnel', span, entities, isRejected: effect === 'refuses' })

  const observed = context.clusters.flatMap(other => listObservedTunnels(other, span))
  if (observed.length > 0) return observed

  // Where nodes disagree, the finding names the minority, but either side may be the one that is cut off.
  const { scope, affects } = ruleById.get(rule) ?? {}
  const isNarrow = scope === 'file' || scope === 'node' || affects === 'its-nodes' || stopsNodes(finding)
  const nodes = isNarrow ? listAffectedNodes(finding, context.nodes) : []
  if (nodes.length > 0) return only({ kind: 'nodes', nodes })
  const ofFile = cluster ? [] : listFileReaches(getOriginPath(span), context.clusters)
  return ofFile.length > 0 ? ofFile : only({ kind: 'cluster' })
}

/** Places a finding in the output of `wg show`. That a member is down explains its tunnels, and is simulated. */
function listObservedTunnels(cluster: Cluster, at: Span): readonly Pick<Fault, 'cluster' | 'reach'>[] {
  const peer = cluster.mesh && findObservedPeer(cluster.mesh, at)
  if (!peer) return []
  const isDown = ({ address, state }: ObservedNode): boolean =>
    state === 'down' && peer.prefixes.some(({ prefix }) => isHostPrefix(prefix) && formatIpAddress(prefix) === address)
  if (cluster.observed?.members.some(isDown)) return []
  return [
    {
      cluster,
      reach: { kind: 'tunnel', span: peer.section.header, entities: [], isRejected: false, isObserved: true },
    },
  ]
}

function findKeyspaceName(entity: Entity | undefined): string | undefined {
  if (entity?.kind === 'table' || entity?.kind === 'use') return entity.keyspace.name
  return entity?.kind === 'keyspace' ? entity.name : undefined
}

function listFileReaches(path: string, clusters: readonly Cluster[]): readonly Pick<Fault, 'cluster' | 'reach'>[] {
  return clusters.flatMap(cluster => {
    if (cluster.config.file?.path === path) return { cluster, reach: { kind: 'cluster' } as FaultReach }
    const clients = cluster.clients.filter(({ span }) => getOriginPath(span) === path)
    const keyspaces = cluster.keyspaces.flatMap(({ name, statement }) =>
      getOriginPath(statement) === path ? name : [],
    )
    return clients.length + keyspaces.length > 0 ? { cluster, reach: { kind: 'requests', clients, keyspaces } } : []
  })
}

/** Lists the nodes that a finding names, or else those that use its file. */
function listAffectedNodes(finding: RawFinding, nodes: readonly Node[]): readonly Node[] {
  const named = unique(listEntities(finding).filter(entity => entity.kind === 'node'))
  return named.length > 0 ? named : indexNodesByFile(nodes)(finding.span.file.path)
}
