/** Adds the members that foretell.yaml states. A statement replaces an assumption, and never a fact of a file. */

import { keepBest, sumBy, unique } from '../../collections/lists.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import { detectEnvironment } from '../../source/environments.ts'
import { baseName } from '../../source/source-file.ts'
import { located } from '../../source/span.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { nameClusters } from '../cluster/assemble-cluster.ts'
import { areIsolated, mayHaveExternalNodes } from '../cluster/further-nodes.ts'
import { getDeclaringPath } from '../cluster/node-layout.ts'
import { indexNodesByAddress, listNodeHostNames } from '../cluster/seed-targets.ts'
import { isSetupForDevelopers } from '../cluster/single-node.ts'
import { listSchemaDatacenters } from '../keyspace/gather-keyspaces.ts'
import type { Node } from '../node/node.ts'
import type { ListedMember } from '../node/node-draft.ts'
import { indexByUniqueKey } from '../observed/identity-keys.ts'
import { findClusterKey } from '../project-config/cluster-config.ts'
import type { ProjectConfig, StatedMembers } from '../project-config/project-config.ts'
import type { ShownHosts } from './match-statement.ts'
import { getNodeDatacenter, matchStatement } from './match-statement.ts'
import type { StatedOutcome } from './stated-outcome.ts'

export interface StatedGroup {
  readonly outcome: StatedOutcome
  /** The hosts, with what is stated about them. */
  readonly placed: ReadonlyMap<Node, ListedMember>
  readonly others: readonly ListedMember[]
}

/** The name of a cluster that only foretell.yaml describes, at its top level. */
const statedClusterName = 'stated'

const listStatedDatacenters = ({ datacenters }: Pick<ProjectConfig, 'datacenters'>) =>
  [...datacenters].flatMap(([name, { members, span }]) => (members ? { name: located(name, span), members } : []))

export const statesMembers = (config: ProjectConfig): boolean =>
  [config, ...config.clusters.values()].some(own => listStatedDatacenters(own).length > 0) ||
  [...config.nodes.values()].some(({ datacenter }) => datacenter)

function createHostLookup(nodes: readonly Node[], config: ProjectConfig): ShownHosts['find'] {
  const byAddress = indexNodesByAddress(nodes)
  const byName = indexByUniqueKey(nodes, node =>
    unique([
      node.name,
      baseName(node.name),
      ...listNodeHostNames(node),
      ...[node.broadcastHostName?.split('.')[0] ?? []].flat(),
    ]),
  )
  return host =>
    byAddress.get(normalizeIpAddress(config.nodes.get(host)?.address?.value ?? host) ?? '')?.[0] ??
    byName.get(host) ??
    (normalizeIpAddress(host) ? undefined : byName.get(host.split('.')[0]!))
}

/**
 * Returns the statements about each of the groups, followed by those about clusters without any files. With several
 * clusters, a top-level statement is for those that have its datacenter, and for production before the others.
 */
export function distributeStatements(
  groups: readonly (readonly Node[])[],
  config: ProjectConfig,
): readonly { readonly name: string; readonly config: ProjectConfig }[] {
  const names = nameClusters(groups)
  const find = createHostLookup(groups.flat(), config)
  const entries = [...config.nodes].filter(
    ([name, { datacenter, files, state }]) =>
      datacenter && !files && !state && !groups.flat().some(node => baseName(node.name) === name),
  )
  const unscoped = entries.filter(([, { cluster }]) => !cluster)
  const top = listStatedDatacenters(config)
  const sites = [...top.map(({ name }) => name.value), ...unscoped.map(([, { datacenter }]) => datacenter!.value)]
  const named = new Set(top.flatMap(({ members }) => members.places.map(({ host }) => find(host ?? ''))))
  const isOneNode = sumBy(top, ({ members }) => members.places.length) + unscoped.length === 1
  const real = groups.filter(group => isOneNode || !isSetupForDevelopers(group))
  const targets = keepBest(
    real.filter(
      group =>
        real.length === 1 || group.some(node => named.has(node) || sites.includes(getNodeDatacenter(node) ?? '')),
    ),
    group => group.some(node => named.has(node)),
    group => detectEnvironment(getDeclaringPath(group[0]!)) === 'production',
  )
  const getKey = (i: number): string | undefined =>
    real.includes(groups[i]!) ? findClusterKey(config, names[i]!) : undefined
  const scoped = [
    ...[...config.clusters].flatMap(([name, own]) => (listStatedDatacenters(own).length > 0 ? name : [])),
    ...entries.flatMap(([, { cluster }]) => cluster ?? []),
  ]
  // A near miss is a typo, which the rules report.
  const further = unique(scoped).filter(
    name => !groups.some((group, i) => getKey(i) === name || (real.includes(group) && findNearMiss(name, [names[i]!]))),
  )
  const select = (name: string, key: string | undefined, hasTop: boolean) => ({
    name,
    config: {
      ...config,
      datacenters: new Map(
        [...(hasTop ? config.datacenters : []), ...(config.clusters.get(key ?? '')?.datacenters ?? [])].filter(
          ([, { members }]) => members,
        ),
      ),
      nodes: new Map(
        [...config.nodes].filter(
          ([own, { cluster, datacenter }]) =>
            !datacenter || (entries.some(([other]) => other === own) && (cluster ? cluster === name : hasTop)),
        ),
      ),
    },
  })
  return [
    ...groups.map((group, i) => select(names[i]!, getKey(i), targets.includes(group))),
    ...further
      .filter(name => !real.some(group => names[groups.indexOf(group)] === name))
      .map(name => select(name, name, targets.length === 0)),
    ...(targets.length + further.length === 0 && sites.length > 0 ? [select(statedClusterName, undefined, true)] : []),
  ]
}

/** Returns undefined if nothing is stated. `settings` are those of the nodes that are no hosts. */
export function applyStatements(
  all: readonly Node[],
  settings: readonly Node[],
  config: ProjectConfig,
  files: readonly ParsedFile[],
): StatedGroup | undefined {
  const statements = listStatedDatacenters(config)
  const nodes = all.filter(node => !settings.includes(node))
  const find = createHostLookup(nodes, config)
  const listed = new Set(statements.flatMap(({ members }) => members.places.flatMap(({ host }) => host ?? [])))
  const entries = listEntries(config).filter(({ name, address }) => !listed.has(name) && !listed.has(address ?? ''))
  const isEmpty = entries.length === 0 && statements.every(({ members }) => members.places.length === 0)
  if (isEmpty && (statements.length === 0 || nodes.length === 0)) return undefined
  const isCounted = nodes.some(({ deployed, observed }) => deployed ?? observed?.isMember)
  const filesShowAll = (isCounted || nodes.length > 1) && !mayHaveExternalNodes(all)
  const isFixed = isCounted && (filesShowAll || areIsolated(nodes))
  const named = new Set([...listed, ...entries.map(({ name }) => name)].map(find))
  const unplaced = nodes.filter(node => getNodeDatacenter(node) === undefined && !named.has(node))
  // Counts do not say which datacenter a host is in, so that question remains.
  const mayHaveOthers =
    unplaced.length > 0 &&
    hasSeveralSites(
      statements.map(({ name }) => name.value),
      files,
    )
  const hosts = { nodes, find, isFixed: isFixed && !mayHaveOthers, unplaced: mayHaveOthers ? [] : unplaced }
  const results = statements.map(({ name, members }) => {
    const own = entries.filter(({ datacenter }) => datacenter!.value === name.value)
    return matchStatement(name, nameCountedPlaces(members, own), hosts, config)
  })
  const conflicts = results.flatMap(result => (result.ok ? [] : result.error))
  const matches = results.flatMap(result => (result.ok ? result.value : []))
  const sizes = new Map(
    statements.filter((_, i) => results[i]!.ok).map(({ name, members }) => [name.value, members.places.length]),
  )
  const placed = new Map(matches.flatMap(match => [...match.placed]))
  const others = mayHaveOthers ? [] : matches.flatMap(match => match.others)
  for (const entry of entries.filter(({ name }) => !others.some(other => other.name === name))) {
    const host = find(entry.name)
    if (host) placed.set(host, placed.get(host) ?? { ...entry, name: host.name })
    else if (filesShowAll || isFixed || config.datacenters.has(entry.datacenter!.value))
      conflicts.push({ kind: 'leftover', node: entry.name, span: entry.span })
    else others.push(entry)
  }
  return { outcome: { sizes, conflicts, filesShowAll }, placed, others }
}

const hasSeveralSites = ([datacenter, second]: readonly string[], files: readonly ParsedFile[]): boolean =>
  second !== undefined ||
  files
    .map(parsed => (parsed.kind === 'cql' ? unique(listSchemaDatacenters(parsed)) : []))
    .some(names => names.length > 1 && names.some(name => name === datacenter))

const listEntries = ({ nodes }: ProjectConfig): readonly ListedMember[] =>
  [...nodes].flatMap(([name, { datacenter, rack, address, span }]) =>
    datacenter
      ? { source: 'foretell', name, address: normalizeIpAddress(address?.value ?? name), datacenter, rack, span: span! }
      : [],
  )

/** An entry under `nodes` is one of the nodes that its datacenter counts. */
function nameCountedPlaces(members: StatedMembers, entries: readonly ListedMember[]): StatedMembers {
  const places = [...members.places]
  for (const { name, rack, span } of entries) {
    const index = places.findIndex(place => !place.host && (!place.rack || place.rack.value === rack?.value))
    if (index >= 0) places[index] = { host: name, rack, span }
  }
  return { ...members, places }
}
