/** Decides which cluster each of the nodes and datacenters in foretell.yaml is about. */

import { keepBest, sumBy, unique } from '../../collections/lists.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import { findClusterKey, getClusterConfig } from '../../project-config/cluster-config.ts'
import type { NodeConfig, ProjectConfig } from '../../project-config/project-config.ts'
import { detectEnvironment, isStageWord, listOtherEnvironments } from '../../source/environments.ts'
import { baseName } from '../../source/source-file.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import { detectClusterEnvironment } from '../cluster/cluster-environment.ts'
import { choosePlaceholderName } from '../cluster/cluster-name.ts'
import { nameClusters } from '../cluster/name-clusters.ts'
import { isSetupForDevelopers } from '../cluster/single-node.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { getDeclaringPath } from '../node/node-layout.ts'
import { createHostLookup } from './host-lookup.ts'

/** What foretell.yaml states about the members of one cluster. Each of the datacenters has `members`. */
export interface StatedFacts extends Pick<ProjectConfig, 'datacenters' | 'nodes' | 'keyspaces'> {
  readonly clusterName: string
}

interface Shown {
  readonly nodes: readonly Node[]
}

/** A cluster with its facts. Without `cluster`, only foretell.yaml describes it. */
interface Recipient<C> {
  readonly cluster?: C | undefined
  readonly facts?: StatedFacts
}

interface Candidate<C = Shown> {
  readonly cluster: C
  readonly name: string
  /** It is no setup for developers, or foretell.yaml states just one node. */
  readonly isReal: boolean
}

/** The entries under `nodes` that may add a member, by name. */
type Entries = ReadonlyMap<string, NodeConfig>

const listStatedDatacenters = ({ datacenters }: Pick<ProjectConfig, 'datacenters'>) =>
  [...datacenters].filter(([, { members }]) => members)

const statesMembers = (config: ProjectConfig): boolean =>
  [config, ...config.clusters.values()].some(own => listStatedDatacenters(own).length > 0) ||
  [...config.nodes.values()].some(({ datacenter }) => datacenter)

/** Returns the clusters in their order, followed by those without any files. */
export function distributeStatedFacts<C extends Shown>(
  clusters: readonly C[],
  config: ProjectConfig,
): readonly Recipient<C>[] {
  if (!statesMembers(config)) return clusters.map(cluster => ({ cluster }))

  const entries = listMemberEntries(config, clusters)
  const topLevel = summarizeTopLevel(config, entries)
  const names = nameClusters([{ groups: clusters.map(({ nodes }) => nodes), config }])
  const candidates = clusters.map((cluster, i) => ({
    cluster,
    name: names[i]!,
    isReal: topLevel.nodeCount === 1 || !isSetupForDevelopers(cluster.nodes),
  }))

  // The facts outside `clusters` go to clusters of the files that they fit, or else to clusters that only foretell.yaml
  // describes. If none of those inherits them, they form a cluster of their own.
  const takers = chooseTopLevelTakers(candidates, topLevel, config)
  const withoutFiles = listClustersWithoutFiles(candidates, entries, config)
  const heirs = takers.length > 0 ? [] : withoutFiles.filter(name => inheritsTopLevel(name, config))
  const isTopLevelLeft = takers.length + heirs.length === 0 && topLevel.datacenters.length > 0

  const select = (clusterName: string, key: string | undefined, hasTopLevel: boolean): StatedFacts =>
    selectFacts(config, entries, { clusterName, key, hasTopLevel })
  return [
    ...candidates.map(candidate => ({
      cluster: candidate.cluster,
      facts: select(candidate.name, findKey(candidate, config), takers.includes(candidate)),
    })),
    ...withoutFiles
      .filter(name => !candidates.some(candidate => candidate.isReal && candidate.name === name))
      .map(name => ({ facts: select(name, name, heirs.includes(name)) })),
    ...(isTopLevelLeft ? [{ facts: select(choosePlaceholderName('stated', config), undefined, true) }] : []),
  ]
}

const findKey = ({ name, isReal }: Candidate, config: ProjectConfig): string | undefined =>
  isReal ? findClusterKey(config, name) : undefined

function listMemberEntries(config: ProjectConfig, clusters: readonly Shown[]): Entries {
  const shownNames = new Set(clusters.flatMap(({ nodes }) => nodes.map(({ name }) => baseName(name))))
  return new Map(
    [...config.nodes].filter(
      ([name, { datacenter, files, state }]) => datacenter && !files && !state && !shownNames.has(name),
    ),
  )
}

/** The members that are stated outside `clusters`. */
interface TopLevel {
  readonly datacenters: readonly string[]
  readonly hosts: readonly string[]
  readonly nodeCount: number
}

function summarizeTopLevel(config: ProjectConfig, entries: Entries): TopLevel {
  const stated = listStatedDatacenters(config)
  const unscoped = [...entries.values()].filter(({ cluster }) => !cluster)
  return {
    datacenters: [...stated.map(([name]) => name), ...unscoped.map(({ datacenter }) => datacenter!.value)],
    hosts: stated.flatMap(([, { members }]) => members!.places.flatMap(({ host }) => host ?? [])),
    nodeCount: sumBy(stated, ([, { members }]) => members!.places.length) + unscoped.length,
  }
}

/** Of several clusters, the top level is about those that have its hosts or datacenters, and about production first. */
function chooseTopLevelTakers(
  candidates: readonly Candidate[],
  { datacenters, hosts, nodeCount }: TopLevel,
  config: ProjectConfig,
): readonly Candidate[] {
  const find = createHostLookup(
    candidates.flatMap(({ cluster }) => cluster.nodes),
    config,
  )
  const named = new Set(hosts.map(find))
  const hasHost = ({ cluster }: Candidate): boolean => cluster.nodes.some(node => named.has(node))
  const hasDatacenter = ({ cluster }: Candidate): boolean =>
    cluster.nodes.some(node => datacenters.includes(getNodeDatacenter(node) ?? ''))

  // Environments often have the same host names, but not the same addresses.
  const addressed = new Set(
    hosts.filter(host => normalizeIpAddress(config.nodes.get(host)?.address?.value ?? host)).map(find),
  )
  const mayTake = ({ cluster: { nodes }, name }: Candidate): boolean =>
    !isOtherEnvironment(name, nodes, config.file?.path) ||
    nodes.some(node => addressed.has(node)) ||
    (nodeCount === 1 && isSetupForDevelopers(nodes))

  const real = candidates.filter(({ isReal }) => isReal)
  return keepBest(
    real.filter(mayTake).filter(candidate => real.length === 1 || hasHost(candidate) || hasDatacenter(candidate)),
    hasHost,
    ({ cluster, name }) => detectClusterEnvironment(name, cluster.nodes) === 'production',
  )
}

/** Checks whether a cluster without files is the one that the top level describes. */
function inheritsTopLevel(name: string, config: ProjectConfig): boolean {
  if (name === choosePlaceholderName('stated', config)) return true
  if (isOtherEnvironment(name, [], config.file?.path)) return false

  // One that counts a datacenter again is a second cluster, unless its name says that it is the main one.
  const own = config.clusters.get(name)
  const restates = listStatedDatacenters(config).some(([datacenter]) => own?.datacenters.get(datacenter)?.members)
  return !restates || detectEnvironment(name) === 'production'
}

/** `local` and `ci` are ordinary folders, and "Test Cluster" is the default name. */
const listStages = (text: string, ignored: readonly string[]): readonly string[] =>
  listOtherEnvironments(text).filter(word => isStageWord(word) && !ignored.includes(word))

/** Checks whether its name or paths put a cluster into another environment than the top level of foretell.yaml. */
export function isOtherEnvironment(name: string, nodes: readonly Node[], configPath: string | undefined): boolean {
  // A foretell.yaml in `staging/` is about staging.
  const own = listOtherEnvironments(configPath)
  const isElsewhere = (node: Node): boolean => listStages(getDeclaringPath(node), [...own, 'local', 'ci']).length > 0
  return listStages(name, [...own, 'test', 'local', 'ci']).length > 0 || (nodes.length > 0 && nodes.every(isElsewhere))
}

/** Lists the names under which members are stated, and which no cluster of the files has. */
function listClustersWithoutFiles(
  candidates: readonly Candidate[],
  entries: Entries,
  config: ProjectConfig,
): readonly string[] {
  const names = [
    ...[...config.clusters].flatMap(([name, own]) => (listStatedDatacenters(own).length > 0 ? name : [])),
    ...[...entries.values()].flatMap(({ cluster }) => cluster ?? []),
  ]

  // A near miss is a typo, which the rules report.
  const isMeant = (candidate: Candidate, name: string): boolean =>
    findKey(candidate, config) === name || (candidate.isReal && !!findNearMiss(name, [candidate.name]))
  return unique(names).filter(name => !candidates.some(candidate => isMeant(candidate, name)))
}

interface Scope {
  readonly clusterName: string
  /** Its key under `clusters`. */
  readonly key: string | undefined
  readonly hasTopLevel: boolean
}

function selectFacts(config: ProjectConfig, entries: Entries, { clusterName, key, hasTopLevel }: Scope): StatedFacts {
  const own = config.clusters.get(key ?? '')
  const datacenters = [
    ...(hasTopLevel ? listStatedDatacenters(config) : []),
    ...(own ? listStatedDatacenters(own) : []),
  ]

  // An entry without a datacenter adds no member, but may give the address of one.
  const nodes = [...config.nodes].filter(
    ([name, { cluster, datacenter }]) =>
      !datacenter || (entries.has(name) && (cluster ? cluster === clusterName : hasTopLevel)),
  )
  return {
    clusterName,
    datacenters: new Map(datacenters),
    nodes: new Map(nodes),
    keyspaces: getClusterConfig(config, clusterName).keyspaces,
  }
}
