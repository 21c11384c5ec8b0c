/** Matches the members that foretell.yaml states with one cluster. They never replace a fact of a file. */

import { err } from '../../control-flow/result.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import type { StatedMembers } from '../../project-config/project-config.ts'
import { knownValue } from '../../source/fact.ts'
import { type Located, located } from '../../source/span.ts'
import { findPropertyEntry, type ParsedSnitchProperties } from '../../syntax/properties/properties.ts'
import { areIsolated, mayHaveExternalNodes } from '../cluster/further-nodes.ts'
import type { MemberFiles } from '../cluster/shared-settings.ts'
import { getNodeDatacenter, type Node, type NodeLocation } from '../node/node.ts'
import type { ListedMember } from '../node/node-draft.ts'
import { getLabel, namesPlace, readPlace } from '../node/path-labels.ts'
import { isForAllNodes, namesOwnPlace } from '../node/rack-files.ts'
import { isBackupPath } from '../node/unused-files.ts'
import { type BaseMembers, getMemberKey } from './base-members.ts'
import type { StatedFacts } from './distribute-facts.ts'
import { createHostLookup } from './host-lookup.ts'
import type { ShownHosts } from './match-stated-hosts.ts'
import { matchStatedHosts, mayBe } from './match-stated-hosts.ts'
import { listMappedDatacenters } from './place-names.ts'
import type { StatedConflict, StatedOutcome } from './stated-outcome.ts'

export interface StatedGroup {
  readonly outcome: StatedOutcome
  /** The hosts, with what is stated about them. */
  readonly placed: ReadonlyMap<Node, ListedMember>
  /** The members that no file shows. */
  readonly others: readonly ListedMember[]
}

/** What the files show of a cluster, before the stated members are added. */
interface Survey extends Omit<ShownHosts, 'sharedRacks'> {
  readonly filesShowAll: boolean
  /** The hosts' files or a map have a datacenter whose members are not stated. */
  readonly hasUnstatedDatacenter: boolean
  readonly sharedRackFiles: readonly ParsedSnitchProperties[]
  /** Set if every node has SimpleSnitch. */
  readonly simpleLocation: NodeLocation | undefined
}

/** A datacenter of foretell.yaml. */
interface DatacenterDesign {
  readonly name: Located<string>
  readonly members: StatedMembers
}

/** Returns undefined if nothing is stated. `shared` are those of the nodes that may be no hosts. */
export function matchStatedMembers(
  all: readonly Node[],
  shared: readonly Node[],
  facts: StatedFacts,
  part: MemberFiles,
): StatedGroup | undefined {
  const places = [...facts.datacenters.values()].flatMap(({ members }) => members!.places)
  const listed = new Set(places.flatMap(({ host }) => host ?? []))
  const entries = listEntries(facts).filter(({ name, address }) => !listed.has(name) && !listed.has(address ?? ''))

  // The files in `db1/` are those of one host if a list has db1, even without an address.
  const nodes = all.filter(node => !shared.includes(node) || (listed.has(node.name) && !node.draft.hasNoHostName))

  // `nodes: 0` alone adds nobody, but can still contradict a host.
  if (entries.length + places.length === 0 && (facts.datacenters.size === 0 || nodes.length === 0)) return undefined

  const datacenters = [...facts.datacenters].map(([name, { members, span }]) => {
    const own = entries.filter(({ datacenter }) => datacenter!.value === name)
    return { name: located(name, span), members: nameCountedPlaces(members!, own) }
  })
  const survey = surveyHosts({ all, nodes }, [...listed, ...entries.map(({ name }) => name)], facts, part)
  return addEntries(matchDatacenters(datacenters, survey, facts, part.baseMembers), entries, survey, facts)
}

function surveyHosts(
  { all, nodes }: { readonly all: readonly Node[]; readonly nodes: readonly Node[] },
  statedHosts: readonly string[],
  facts: StatedFacts,
  { files, unowned }: MemberFiles,
): Survey {
  // Host folders may be only some of the hosts. A deployment or saved output counts them.
  const hasCount = nodes.some(({ deployed, observed }) => deployed ?? observed?.isMember)
  const filesShowAll = (hasCount || nodes.length > 1) && !mayHaveExternalNodes(all)
  const isFixed = hasCount && (filesShowAll || areIsolated(nodes))

  const find = createHostLookup(nodes, facts)
  const named = new Set(statedHosts.map(find))
  const unplaced = nodes.filter(node => getNodeDatacenter(node) === undefined && !named.has(node))

  // A map without any stated datacenter may be that of another cluster.
  const isStated = (name: string): boolean => facts.datacenters.has(name)
  const mapped = listMappedDatacenters(files, facts).filter(names => names.some(isStated))
  const hasUnstatedDatacenter = ![...mapped.flat(), ...nodes.flatMap(node => getNodeDatacenter(node) ?? [])].every(
    isStated,
  )

  const hosts = new Set(nodes)
  const sharedRackFiles = [
    ...all.flatMap(node => (hosts.has(node) ? [] : (node.rackdc ?? []))),
    ...unowned.flatMap(file =>
      file.kind === 'rackdc' && (isForAllNodes(file, []) || namesOwnPlace(file)) ? file : [],
    ),
  ]
  const simpleLocation = all.every(({ location }) => location.source === 'simple-snitch') ? all[0]?.location : undefined

  return { nodes, find, isFixed, unplaced, filesShowAll, hasUnstatedDatacenter, sharedRackFiles, simpleLocation }
}

/** Matches each datacenter by itself. One that the files contradict adds nothing. */
function matchDatacenters(
  datacenters: readonly DatacenterDesign[],
  survey: Survey,
  facts: StatedFacts,
  base: BaseMembers | undefined,
): StatedGroup {
  const sizes = new Map<string, number>()
  const conflicts: StatedConflict[] = []
  const placed = new Map<Node, ListedMember>()
  const others: ListedMember[] = []

  const possibleDatacenters = listPossibleDatacenters(datacenters, survey)
  for (const datacenter of datacenters) {
    const { name, members } = datacenter
    // A host of unknown datacenter takes a place here only if it cannot be in any other.
    const visitors = survey.unplaced.filter(node => possibleDatacenters.get(node)!.includes(datacenter))
    const isUndecided = visitors.some(node => survey.hasUnstatedDatacenter || possibleDatacenters.get(node)!.length > 1)
    const hosts = {
      ...survey,
      ...(isUndecided ? { isFixed: false, unplaced: [] } : { unplaced: visitors }),
      sharedRacks: listRacks(survey.sharedRackFiles, name.value, [...facts.datacenters.keys()]),
    }

    const snitchConflict = survey.simpleLocation && checkSimpleSnitch(datacenter, survey.simpleLocation)
    const match = snitchConflict ? err(snitchConflict) : matchStatedHosts(name, members, hosts, facts)
    if (!match.ok) {
      conflicts.push(match.error)
      continue
    }

    // In a `diff`, the place of a removed host stays empty, so that the count does not hide the removal.
    const remaining = match.value.others.filter(member => !base?.vacated.has(getMemberKey(member)))
    sizes.set(name.value, match.value.placed.size + remaining.length)
    for (const [node, member] of match.value.placed) placed.set(node, member)
    // A free place may be that of a host which could also be elsewhere. A further member would count it twice.
    if (!isUndecided) others.push(...remaining)
  }

  return { outcome: { sizes, conflicts, filesShowAll: survey.filesShowAll }, placed, others }
}

/** A host of unknown datacenter may be in any that has room for it. */
function listPossibleDatacenters(
  datacenters: readonly DatacenterDesign[],
  survey: Survey,
): ReadonlyMap<Node, readonly DatacenterDesign[]> {
  const { unplaced, nodes, find, hasUnstatedDatacenter } = survey
  if (unplaced.length === 0) return new Map()
  // With only one datacenter, a host that does not fit is a contradiction.
  if (datacenters.length === 1 && !hasUnstatedDatacenter) return new Map(unplaced.map(node => [node, datacenters]))

  const vacancies = datacenters.flatMap(datacenter => {
    const { places } = datacenter.members
    const named = new Set(places.flatMap(({ host }) => find(host ?? '') ?? []))
    const unnamed = nodes.filter(node => !named.has(node) && getNodeDatacenter(node) === datacenter.name.value)
    const free = places.filter(({ host }) => !find(host ?? ''))
    return free.length > unnamed.length ? { datacenter, free } : []
  })
  const listDatacentersWithRoom = (node: Node): readonly DatacenterDesign[] =>
    vacancies.flatMap(({ datacenter, free }) =>
      free.some(({ host }) => host === undefined || mayBe(node, host)) ? datacenter : [],
    )
  return new Map(unplaced.map(node => [node, listDatacentersWithRoom(node)]))
}

/** A backup names no rack, and neither does `west/` with a copied `dc=east`. */
function listRacks(
  files: readonly ParsedSnitchProperties[],
  datacenter: string,
  all: readonly string[],
): readonly string[] {
  const isMisplaced = (file: ParsedSnitchProperties): boolean =>
    !namesOwnPlace(file) && all.some(name => namesPlace(getLabel(file.file.path), name))
  return files
    .filter(file => readPlace(file, 'dc') === datacenter && !isMisplaced(file) && !isBackupPath(file.file.path))
    .flatMap(file => (findPropertyEntry(file, 'rack')?.placeholder ? [] : readPlace(file, 'rack') || []))
}

/** A node with SimpleSnitch takes every other node to be in its own datacenter and rack. */
function checkSimpleSnitch(
  { name, members }: DatacenterDesign,
  { datacenter, rack }: NodeLocation,
): StatedConflict | undefined {
  const { places, rackCount, span } = members
  const isElsewhere = places.some(
    place => name.value !== knownValue(datacenter) || (place.rack && place.rack.value !== knownValue(rack)),
  )
  if (isElsewhere) return { kind: 'snitch', datacenter: name.value, span }
  return rackCount && rackCount.value > 1 ? { kind: 'snitch', datacenter: name.value, span: rackCount.span } : undefined
}

/** Each remaining entry under `nodes` describes a host, adds a member, or is left over because all are known. */
function addEntries(
  group: StatedGroup,
  entries: readonly ListedMember[],
  survey: Survey,
  facts: StatedFacts,
): StatedGroup {
  const placed = new Map(group.placed)
  const others = [...group.others]
  const conflicts = [...group.outcome.conflicts]

  const added = new Set(others.map(({ name }) => name))
  for (const entry of entries.filter(({ name }) => !added.has(name))) {
    const host = survey.find(entry.name)
    if (host) placed.set(host, placed.get(host) ?? { ...entry, name: host.name })
    else if (survey.filesShowAll || survey.isFixed || facts.datacenters.has(entry.datacenter!.value))
      conflicts.push({ kind: 'leftover', node: entry.name, span: entry.span })
    else others.push(entry)
  }

  return { outcome: { ...group.outcome, conflicts }, placed, others }
}

const listEntries = ({ nodes }: StatedFacts): readonly ListedMember[] =>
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
