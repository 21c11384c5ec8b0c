/** Arranges the brief results of a standalone mesh as the verdict of the what-if panel, and lists its remarks. */

import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import type { StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { listHostPairs } from '../../simulation/mesh/mesh-contacts.ts'
import {
  listIsolatedHosts,
  listSinglePointsOfFailure,
  type MeshFailure,
  mayHaveOtherTunnels,
} from '../../simulation/mesh/mesh-failure.ts'
import { hasTunnelFault } from '../../simulation/mesh/tunnel-faults.ts'
import type { Banner, Phrase, Remark } from '../what-if/banner.ts'
import { phraseAssumptions } from '../what-if/banner-sources.ts'
import { assessContacts, describeUnknownTunnels, type MeshFailureReport } from './mesh-failure-report.ts'
import { describeContactProblem, describeCoveredAddresses, findAssumedHosts } from './mesh-summary.ts'

export interface SimulatedMesh {
  readonly mesh: StandaloneMesh
  readonly failure: MeshFailure
  readonly report: MeshFailureReport
}

export const noMeshResult = 'The files do not show which hosts have contact'

export function buildMeshBanner({ mesh, failure }: SimulatedMesh): Banner {
  const { results } = assessContacts(mesh, failure)
  const hasFailure = failure.hosts.size + failure.tunnels.size > 0
  const [headline = noMeshResult, ...others] = results.map(({ status, brief, isExisting }) =>
    isExisting && hasFailure && status === 'FAIL' ? `Even before this failure, ${brief}` : brief,
  )

  return {
    status: results[0]?.status ?? 'UNKNOWN',
    headline,
    sentences: [
      ...others.map(clause => [{ text: `${clause}.` }]),
      results.some(({ status }) => status === 'OK') ? phraseAssumedHosts(mesh, failure) : [],
      [{ text: describeCoveredAddresses(mesh, true) }],
    ].filter(phrases => phrases.length > 0),
  }
}

/** Without these assumptions, the pairs that have contact may have none either. */
function phraseAssumedHosts(mesh: StandaloneMesh, failure: MeshFailure): readonly Phrase[] {
  const { hubs, peerOnly, blanked } = findAssumedHosts(mesh, failure.hosts)
  const assumptions = [
    hubs.length > 0 && msg`${hubs} [forwards|forward] packets`,
    peerOnly.length > 0 && msg`${peerOnly} [has|have] matching files`,
    blanked.length > 0 && msg`${blanked} [has|have] valid keys`,
  ].filter(text => text !== false)
  return phraseAssumptions(assumptions.map(text => ({ kind: 'network', text })))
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
    ...unknownTunnels.map((note): Remark => ({ kind: 'question', title: 'Other tunnels are unknown', note })),
    ...critical.slice(0, maxRemarksOfKind).map((name, index): Remark => {
      const omitted = index === maxRemarksOfKind - 1 ? critical.slice(maxRemarksOfKind) : []
      const note = omitted.length > 0 && { note: msg`So [is|are] ${omitted}.` }
      return { kind: 'warning', title: `${name} is a single point of failure`, target: `node:${name}`, ...note }
    }),
  ]
}
