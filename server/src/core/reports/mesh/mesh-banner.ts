/**
 * The verdict of the what-if panel for a standalone mesh, and its remarks. Both only reword the report of `simulate`.
 * The panel hides that report's lines, so every line that is not OK has its counterpart here.
 */

import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import type { StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { listHostPairs } from '../../simulation/mesh/mesh-contacts.ts'
import {
  getMeshTunnels,
  listIsolatedHosts,
  listSinglePointsOfFailure,
  type MeshFailure,
  mayHaveOtherTunnels,
} from '../../simulation/mesh/mesh-failure.ts'
import { hasTunnelFault } from '../../simulation/mesh/tunnel-faults.ts'
import { compareNaturally } from '../../strings/compare-strings.ts'
import type { Banner, Phrase, Remark } from '../what-if/banner.ts'
import { phraseAssumptions } from '../what-if/banner-sources.ts'
import { describeUnknownTunnels, type MeshFailureReport } from './mesh-failure-report.ts'
import { describeContactProblem, findAssumedHosts, nameCoveredNetworks } from './mesh-summary.ts'

export interface SimulatedMesh {
  readonly mesh: StandaloneMesh
  readonly failure: MeshFailure
  readonly report: MeshFailureReport
}

type NamePair = readonly [string, string]

export function buildMeshBanner(simulated: SimulatedMesh): Banner {
  const { mesh, report } = simulated
  const status = report.says.find(line => line.status !== 'NOTE')?.status ?? 'UNKNOWN'
  const [worst, ...others] = listProblems(simulated)

  const { covered = 'the tunnel addresses', excluded } = nameCoveredNetworks(mesh)
  return {
    status,
    headline: worst ?? describeFullContact(simulated, status),
    sentences: [
      ...others.map(problem => [{ text: `${problem}.` }]),
      describeRemainingContact(simulated, worst !== undefined),
      [{ text: `This covers ${covered}, not ${excluded}.` }],
    ].filter(phrases => phrases.length > 0),
  }
}

/** Lists a clause for each kind of pair without certain contact, the worst first. */
function listProblems({ mesh, failure, report }: SimulatedMesh): readonly string[] {
  if (failure.hosts.size === mesh.hosts.length) return ['Every host of the mesh is down']

  const isolated = new Set(report.isolated)
  const selectPairs = (cause: string): readonly NamePair[] =>
    report.noContact.flatMap(pair =>
      pair.cause === cause && !pair.between.some(name => isolated.has(name)) ? [pair.between] : [],
    )
  const [separated, broken, unlisted] = [selectPairs('failure'), selectPairs('broken'), selectPairs('not-configured')]
  const doubtful = listIsolatedHosts(mesh, failure).filter(mayHaveOtherTunnels)

  const outage = `With ${describeOutage(mesh, report)}, `
  const hasFailure = failure.hosts.size + failure.tunnels.size > 0
  return [
    isolated.size > 0 && msg`${outage}${report.isolated} [loses|lose] all contact`,
    separated.length > 0 && `${isolated.size > 0 ? 'Also, ' : outage}${namePairs(separated)} lose contact`,
    broken.length > 0 && `${hasFailure ? 'Even before this failure, ' : ''}${namePairs(broken)} have no contact`,
    unlisted.length > 0 && `${namePairs(unlisted)} are not set up to reach each other`,
    doubtful.length > 0 && msg`${outage}${doubtful} may lose all contact`,
    report.unknown.length > 0 && `Contact is unknown between ${namePairs(report.unknown)}`,
  ].filter(problem => problem !== false)
}

const namePairs = (pairs: readonly NamePair[]): string =>
  pairs.length === 1 ? pairs[0]!.toSorted(compareNaturally).join(' and ') : `${pairs.length} pairs of hosts`

/** Returns words that follow "With". */
function describeOutage(mesh: StandaloneMesh, { lost: { hosts, tunnels }, isolated }: MeshFailureReport): string {
  const isOwn = (tunnel: string) =>
    getMeshTunnels(mesh)
      .get(tunnel)!
      .some(({ name }) => name === isolated[0])
  if (hosts.length === 0 && isolated.length === 1 && tunnels.every(isOwn))
    return `its ${tunnels.length === 1 ? 'tunnel' : 'tunnels'} cut`

  const down = hosts.length > 2 ? `${hosts.length} hosts` : formatList(hosts)
  const cut = tunnels.length > 1 ? `${tunnels.length} tunnels` : `tunnel ${tunnels[0]}`
  return [hosts.length > 0 && `${down} down`, tunnels.length > 0 && `${cut} cut`].filter(Boolean).join(' and ')
}

function describeFullContact({ mesh, failure, report }: SimulatedMesh, status: Banner['status']): string {
  if (status !== 'OK') return 'The files do not show which hosts have contact'

  const hosts = mesh.hosts.filter(host => !failure.hosts.has(host))
  const { peerOnly } = findAssumedHosts(mesh, failure.hosts)
  const withFiles = hosts.filter(host => !peerOnly.includes(host))
  const quantifier = hosts.length === 2 ? 'both' : `all ${hosts.length}`

  // Contact between two hosts without files is not analyzed.
  const result =
    peerOnly.length > 1
      ? msg`${withFiles} [reaches|reach] every other host`
      : `${quantifier} ${failure.hosts.size > 0 ? 'other ' : ''}hosts have contact`
  if (failure.hosts.size + failure.tunnels.size > 0) return `With ${describeOutage(mesh, report)}, ${result}`
  return peerOnly.length > 1 ? result : capitalize(result)
}

/** Counts the pairs that the headline leaves, with the assumptions without which they may have no contact either. */
function describeRemainingContact({ mesh, failure, report }: SimulatedMesh, hasProblem: boolean): readonly Phrase[] {
  const upCount = listHostPairs(mesh).filter(({ a, b }) => !failure.hosts.has(a) && !failure.hosts.has(b)).length
  const count = upCount - report.noContact.length - report.unknown.length
  if (count === 0) return []

  const { hubs, peerOnly, blanked } = findAssumedHosts(mesh, failure.hosts)
  const assumptions = [
    hubs.length > 0 && msg`${hubs} [forwards|forward] packets`,
    peerOnly.length > 0 && msg`${peerOnly} [has|have] matching files`,
    blanked.length > 0 && msg`${blanked} [has|have] valid keys`,
  ].filter(text => text !== false)

  const contact = msg`${count} other [pair has|pairs have] contact`
  const assumed = phraseAssumptions(assumptions.map(text => ({ kind: 'network', text })))
  return [...(hasProblem ? [{ text: assumed.length > 0 ? `${contact}. ` : `${contact}.` }] : []), ...assumed]
}

const maxRemarksOfKind = 3

export function listMeshRemarks({ mesh, failure, report }: SimulatedMesh): readonly Remark[] {
  const unread = report.says.filter(({ status }) => status === 'NOTE')
  const unknownTunnels = describeUnknownTunnels(listIsolatedHosts(mesh, failure).filter(mayHaveOtherTunnels))

  // The map marks the tunnels that are at fault, but a duplicate address or a loop has none.
  const unmarked = listHostPairs(mesh).flatMap(pair =>
    pair.contact.kind === 'broken' && !hasTunnelFault(mesh, pair) ? describeContactProblem(pair.contact.problem) : [],
  )

  const critical = listSinglePointsOfFailure(mesh).flatMap(({ target }) =>
    typeof target === 'string' || failure.hosts.has(target) ? [] : target.name,
  )

  return [
    ...unread.map(({ says }): Remark => ({ kind: 'warning', title: 'Some input was not analyzed', note: says })),
    ...unique(unmarked)
      .slice(0, maxRemarksOfKind)
      .map((reason): Remark => ({ kind: 'warning', title: `Packets are lost, because ${reason}` })),
    ...unknownTunnels.map(({ says }): Remark => ({ kind: 'question', title: 'Other tunnels are unknown', note: says })),
    ...critical.slice(0, maxRemarksOfKind).map((name, index): Remark => {
      const omitted = index === maxRemarksOfKind - 1 ? critical.slice(maxRemarksOfKind) : []
      const note = omitted.length > 0 && { note: msg`So [is|are] ${omitted}.` }
      return { kind: 'warning', title: `${name} is a single point of failure`, target: `node:${name}`, ...note }
    }),
  ]
}
