/** Matches the members that foretell.yaml states with one cluster. They replace assumptions, and never a file's facts. */

import { unique } from '../../collections/lists.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import { located } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { areIsolated, mayHaveExternalNodes } from '../cluster/further-nodes.ts'
import { listSchemaDatacenters } from '../keyspace/gather-keyspaces.ts'
import type { Node } from '../node/node.ts'
import type { ListedMember } from '../node/node-draft.ts'
import type { StatedMembers } from '../project-config/project-config.ts'
import type { StatedFacts } from './distribute-facts.ts'
import { createHostLookup } from './host-lookup.ts'
import type { ShownHosts } from './match-statement.ts'
import { getNodeDatacenter, matchStatement } from './match-statement.ts'
import type { StatedOutcome } from './stated-outcome.ts'

export interface StatedGroup {
  readonly outcome: StatedOutcome
  /** The hosts, with what is stated about them. */
  readonly placed: ReadonlyMap<Node, ListedMember>
  /** The members that no file shows. */
  readonly others: readonly ListedMember[]
}

/** What the files show of a cluster, before the stated members are added. */
interface Survey extends ShownHosts {
  readonly filesShowAll: boolean
  /** Some host may be in any of several datacenters. Counts do not say in which, so that question remains. */
  readonly hasUndecidedHosts: boolean
}

/** Returns undefined if nothing is stated. `settings` are those of the nodes that are no hosts. */
export function matchStatedMembers(
  all: readonly Node[],
  settings: readonly Node[],
  facts: StatedFacts,
  files: readonly ParsedFile[],
): StatedGroup | undefined {
  const nodes = all.filter(node => !settings.includes(node))
  const places = [...facts.datacenters.values()].flatMap(({ members }) => members!.places)
  const listed = new Set(places.flatMap(({ host }) => host ?? []))
  const entries = listEntries(facts).filter(({ name, address }) => !listed.has(name) && !listed.has(address ?? ''))

  // `nodes: 0` alone adds nobody, but can still contradict a host.
  if (entries.length + places.length === 0 && (facts.datacenters.size === 0 || nodes.length === 0)) return undefined

  const survey = surveyHosts({ all, nodes }, [...listed, ...entries.map(({ name }) => name)], facts, files)
  return addEntries(matchDatacenters(survey, entries, facts), entries, survey, facts)
}

function surveyHosts(
  { all, nodes }: { readonly all: readonly Node[]; readonly nodes: readonly Node[] },
  statedHosts: readonly string[],
  facts: StatedFacts,
  files: readonly ParsedFile[],
): Survey {
  // Host folders may be only some of the hosts. A deployment or saved output counts them.
  const hasCount = nodes.some(({ deployed, observed }) => deployed ?? observed?.isMember)
  const filesShowAll = (hasCount || nodes.length > 1) && !mayHaveExternalNodes(all)
  const isFixed = hasCount && (filesShowAll || areIsolated(nodes))

  const find = createHostLookup(nodes, facts)
  const named = new Set(statedHosts.map(find))
  const unplaced = nodes.filter(node => getNodeDatacenter(node) === undefined && !named.has(node))
  const hasUndecidedHosts = unplaced.length > 0 && hasSeveralSites([...facts.datacenters.keys()], files)

  return { nodes, find, isFixed, unplaced, filesShowAll, hasUndecidedHosts }
}

/** Matches each datacenter by itself. One that the files contradict adds nothing. */
function matchDatacenters(survey: Survey, entries: readonly ListedMember[], facts: StatedFacts): StatedGroup {
  const hosts = survey.hasUndecidedHosts ? { ...survey, isFixed: false, unplaced: [] } : survey
  const results = [...facts.datacenters].map(([name, { members, span }]) => {
    const own = entries.filter(({ datacenter }) => datacenter!.value === name)
    const match = matchStatement(located(name, span), nameCountedPlaces(members!, own), hosts, facts)
    return { name, size: members!.places.length, match }
  })

  const matches = results.flatMap(({ match }) => (match.ok ? match.value : []))
  return {
    outcome: {
      sizes: new Map(results.flatMap(({ name, size, match }) => (match.ok ? [[name, size]] : []))),
      conflicts: results.flatMap(({ match }) => (match.ok ? [] : match.error)),
      filesShowAll: survey.filesShowAll,
    },
    placed: new Map(matches.flatMap(({ placed }) => [...placed])),
    others: survey.hasUndecidedHosts ? [] : matches.flatMap(({ others }) => others),
  }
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

const hasSeveralSites = ([datacenter, second]: readonly string[], files: readonly ParsedFile[]): boolean =>
  second !== undefined ||
  files
    .map(parsed => (parsed.kind === 'cql' ? unique(listSchemaDatacenters(parsed)) : []))
    .some(names => names.length > 1 && names.some(name => name === datacenter))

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
