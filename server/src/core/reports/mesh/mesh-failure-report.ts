/** The result of `foretell simulate` for a standalone mesh: which hosts have no contact. */

import { msg } from '../../format/message-template.ts'
import { capitalize, formatList, pluralize } from '../../format/text-format.ts'
import { isPeerOnly, type StandaloneHost, type StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { type HostPair, listHostPairs } from '../../simulation/mesh/mesh-contacts.ts'
import {
  listIsolatedHosts,
  losesContact,
  type MeshFailure,
  mayHaveOtherTunnels,
} from '../../simulation/mesh/mesh-failure.ts'
import { summaryLineStatuses } from '../../simulation/wording/summary-lines.ts'
import type { Coverage } from '../../source/not-analyzed.ts'
import { buildReportListBlock, buildStatusLinesBlock, type ReportBlock } from '../document.ts'
import {
  describeContactProblem,
  describeCoveredAddresses,
  describeExistingGaps,
  describePairs,
  formatHosts,
  listMeshAssumptions,
  type MeshSummaryLine,
} from './mesh-summary.ts'

export interface MeshFailureReport {
  readonly mesh: string
  readonly lost: { readonly hosts: readonly string[]; readonly tunnels: readonly string[] }
  /** The summary lines, sorted by status. */
  readonly says: readonly MeshSummaryLine[]
  /** The hosts that are up, but that the failure leaves without a tunnel. */
  readonly isolated: readonly string[]
  readonly assuming: readonly string[]
  /** The pairs of hosts that are up and have no contact. */
  readonly noContact: readonly ReportedHostPair[]
  /** The pairs of hosts that are up and whose contact the files do not determine. */
  readonly unknown: readonly (readonly [string, string])[]
}

interface ReportedHostPair {
  readonly between: readonly [string, string]
  /** `failure` if the hosts had contact before the failure. */
  readonly cause: 'failure' | 'broken' | 'not-configured'
  readonly because: string
}

export function buildMeshFailureReport(
  mesh: StandaloneMesh,
  failure: MeshFailure,
  coverage: Coverage,
): MeshFailureReport {
  const pairs = listHostPairs(mesh).filter(({ a, b }) => !failure.hosts.has(a) && !failure.hosts.has(b))
  const withoutTunnels = listIsolatedHosts(mesh, failure)
  const isolated = new Set(withoutTunnels.filter(host => !mayHaveOtherTunnels(host)))
  const isIsolated = ({ a, b }: HostPair) => isolated.has(a) || isolated.has(b)

  // A host without any tunnel has no contact, even where the files left it unknown before.
  const separated = new Set(
    pairs.filter(pair => losesContact(pair, failure) || (pair.contact.kind === 'unknown' && isIsolated(pair))),
  )
  const unaffected = pairs.filter(pair => !separated.has(pair))

  // One line covers an isolated host, so its pairs get none.
  const lines = [
    ...describeLosses(
      [...isolated],
      [...separated].filter(pair => !isIsolated(pair)),
    ),
    ...describeExistingGaps(
      unaffected.filter(pair => !isIsolated(pair)),
      coverage,
    ),
    ...describeUnknownTunnels(withoutTunnels.filter(mayHaveOtherTunnels)),
    ...describeContacts(mesh, failure, pairs.length, unaffected),
  ]

  return {
    mesh: mesh.name,
    lost: { hosts: [...failure.hosts].map(({ name }) => name).sort(), tunnels: [...failure.tunnels].sort() },
    says: summaryLineStatuses.flatMap(status => lines.filter(line => line.status === status)),
    isolated: [...isolated].map(({ name }) => name),
    assuming: listMeshAssumptions(mesh, failure.hosts),
    noContact: pairs.flatMap(pair => toReportedPair(pair, separated.has(pair))),
    unknown: unaffected.flatMap(({ a, b, contact }) => (contact.kind === 'unknown' ? [[a.name, b.name] as const] : [])),
  }
}

function toReportedPair({ a, b, contact }: HostPair, isSeparated: boolean): readonly ReportedHostPair[] {
  const between = [a.name, b.name] as const
  if (isSeparated) return [{ between, cause: 'failure', because: 'a host or tunnel on their route is down' }]
  if (contact.kind === 'broken') return [{ between, cause: 'broken', because: describeContactProblem(contact.problem) }]
  if (contact.kind === 'lans-only')
    return [{ between, cause: 'not-configured', because: 'their tunnel is only for the networks behind them' }]
  if (contact.kind !== 'not-configured') return []
  return [{ between, cause: 'not-configured', because: 'their AllowedIPs do not include each other' }]
}

function describeLosses(isolated: readonly StandaloneHost[], pairs: readonly HostPair[]): readonly MeshSummaryLine[] {
  const describeSubject = (hosts: readonly StandaloneHost[]) =>
    `${capitalize(formatHosts(hosts))} ${hosts.length === 1 ? 'loses' : 'lose'} contact with`
  const reason = isolated.length === 1 ? 'It has no other tunnel.' : 'They have no other tunnels.'
  return [
    ...(isolated.length > 0 ? [`${describeSubject(isolated)} every other host. ${reason}`] : []),
    ...describePairs(
      pairs,
      (hosts, partners) => `${describeSubject(hosts)} ${formatHosts(partners)}. WireGuard does not use another route.`,
    ),
  ].map(says => ({ status: 'FAIL', says }))
}

export function describeUnknownTunnels(hosts: readonly StandaloneHost[]): readonly MeshSummaryLine[] {
  const rest = hosts.length === 1 ? 'It may have others in its own' : 'They may have others in their own'
  const says = `No tunnel in these files is left for ${formatHosts(hosts)}. ${rest} configuration.`
  return hosts.length > 0 ? [{ status: 'UNKNOWN', says }] : []
}

function describeContacts(
  mesh: StandaloneMesh,
  failure: MeshFailure,
  pairCount: number,
  unaffected: readonly HostPair[],
): readonly MeshSummaryLine[] {
  const hosts = mesh.hosts.filter(host => !failure.hosts.has(host))
  const count = unaffected.filter(({ contact }) => contact.kind === 'connected').length
  if (hosts.length === 0) return [{ status: 'FAIL', says: 'Every host of the mesh is down.' }]
  if (count === 0) return []
  const hasFailure = failure.hosts.size + failure.tunnels.size > 0
  if (count < pairCount)
    return [
      {
        status: 'OK',
        says: msg`${count} other [pair of hosts has|pairs of hosts have] contact. ${describeCoveredAddresses(mesh)}`,
      },
    ]
  const withFiles = hosts.filter(host => !isPeerOnly(host))
  const quantifier = hosts.length === 2 ? 'Both' : `All ${hosts.length}`
  const subject = `${quantifier}${failure.hosts.size > 0 ? ' remaining' : ''} hosts`
  const verb = `can ${hasFailure ? 'still ' : ''}reach`
  const says =
    hosts.length - withFiles.length > 1
      ? `${capitalize(formatHosts(withFiles))} ${verb} every other host that is up.`
      : `${subject} ${verb} each other.`
  return [{ status: 'OK', says: `${says} ${describeCoveredAddresses(mesh)}` }]
}

const maxLinesPerStatus = 6

export function buildMeshFailureBlocks(report: MeshFailureReport, verbose: boolean): readonly ReportBlock[] {
  const { hosts, tunnels } = report.lost
  const parts = Object.entries({ host: hosts, tunnel: tunnels }).flatMap(([noun, names]) =>
    names.length > 0 ? `${noun}${names.length > 1 ? 's' : ''} ${formatList(names, 6)}` : [],
  )
  const verb = hosts.length + tunnels.length === 1 ? 'is' : 'are'
  const outage = parts.length === 0 ? 'all hosts are up' : `${formatList(parts)} ${verb} down`
  const rows = verbose ? report.noContact.map(({ between, because }) => [...between, capitalize(because)]) : []
  const heading = `No contact: ${pluralize(rows.length, 'pair')}`
  return [
    { kind: 'title', text: `WireGuard mesh ${report.mesh}: ${outage}` },
    ...buildMeshStatusLines(report.says, verbose),
    ...(rows.length > 0 ? [{ kind: 'table', heading, columns: ['Host', 'Other host', 'Reason'], rows } as const] : []),
    ...buildReportListBlock('Assumptions', report.assuming),
  ]
}

export function buildMeshStatusLines(lines: readonly MeshSummaryLine[], verbose: boolean): readonly ReportBlock[] {
  return buildStatusLinesBlock(
    lines.map(({ status, says }) => ({ status, text: says })),
    verbose ? Number.POSITIVE_INFINITY : maxLinesPerStatus,
  )
}
