/** The result of `foretell simulate` for a standalone mesh: which hosts have no contact. */

import { msg } from '../../format/message-template.ts'
import { shortenHostNames } from '../../format/node-labels.ts'
import { capitalize, formatList, pluralize } from '../../format/text-format.ts'
import { isPeerOnly, type StandaloneHost, type StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { type HostPair, listHostPairs } from '../../simulation/mesh/mesh-contacts.ts'
import {
  getMeshTunnels,
  listIsolatedHosts,
  losesContact,
  type MeshFailure,
  mayHaveOtherTunnels,
} from '../../simulation/mesh/mesh-failure.ts'
import { formatOutage } from '../../simulation/wording/situation.ts'
import { summaryLineStatuses } from '../../simulation/wording/summary-lines.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { buildReportListBlock, buildStatusLinesBlock, type ReportBlock } from '../document.ts'
import { type FaultsField, reportMeshFaults } from '../failure/reported-faults.ts'
import {
  describeContactProblem,
  describeCoveredAddresses,
  describeExistingGaps,
  describePairs,
  formatHosts,
  listMeshAssumptions,
  type MeshResult,
  type MeshSummaryLine,
  namePairs,
  toSummaryLines,
} from './mesh-summary.ts'

export interface MeshFailureReport extends FaultsField {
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
  snapshot: Snapshot,
): MeshFailureReport {
  const { pairs, isolated, separated, unaffected, results } = assessContacts(mesh, failure)
  const lines = toSummaryLines(results, snapshot.coverage)

  return {
    mesh: mesh.name,
    ...reportMeshFaults(mesh, snapshot),
    lost: { hosts: [...failure.hosts].map(({ name }) => name).sort(), tunnels: [...failure.tunnels].sort() },
    says: summaryLineStatuses.flatMap(status => lines.filter(line => line.status === status)),
    isolated: [...isolated].map(({ name }) => name),
    assuming: listMeshAssumptions(mesh, failure.hosts),
    noContact: pairs.flatMap(pair => toReportedPair(pair, separated.has(pair))),
    unknown: unaffected.flatMap(({ a, b, contact }) => (contact.kind === 'unknown' ? [[a.name, b.name] as const] : [])),
  }
}

interface MeshContacts {
  /** The pairs of hosts that are up. Each is either separated by the failure or unaffected. */
  readonly pairs: readonly HostPair[]
  readonly separated: ReadonlySet<HostPair>
  readonly unaffected: readonly HostPair[]
  readonly isolated: ReadonlySet<StandaloneHost>
  /** The worst is first. */
  readonly results: readonly MeshResult[]
}

export function assessContacts(mesh: StandaloneMesh, failure: MeshFailure): MeshContacts {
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
  const outage = describeOutage(mesh, failure, [...isolated])
  const doubtful = withoutTunnels.filter(mayHaveOtherTunnels)
  const all: readonly MeshResult[] = [
    ...describeLosses(
      [...isolated],
      [...separated].filter(pair => !isIsolated(pair)),
      outage,
    ),
    ...describeExistingGaps(unaffected.filter(pair => !isIsolated(pair))),
    {
      status: 'UNKNOWN',
      sentences: describeUnknownTunnels(doubtful),
      brief: msg`${outage}${doubtful} may lose all contact`,
    },
    ...describeContacts(mesh, failure, { pairs, unaffected }, outage),
  ]
  return { pairs, separated, unaffected, isolated, results: all.filter(({ sentences }) => sentences.length > 0) }
}

/** Returns the start of a brief result, such as `With hub down, `. Empty if nothing is down. */
function describeOutage(mesh: StandaloneMesh, failure: MeshFailure, isolated: readonly StandaloneHost[]): string {
  const [hosts, tunnels] = [[...failure.hosts].map(({ name }) => name).sort(), [...failure.tunnels]]
  if (hosts.length + tunnels.length === 0) return ''

  const isOwn = (tunnel: string): boolean => getMeshTunnels(mesh).get(tunnel)!.includes(isolated[0]!)
  if (hosts.length === 0 && isolated.length === 1 && tunnels.every(isOwn))
    return `${formatOutage([], [tunnels.length === 1 ? 'its tunnel' : 'its tunnels'])}, `

  const shortNames = shortenHostNames(mesh.hosts.map(({ name }) => name))
  const shorten = (host: string): string => shortNames.get(host)!
  const nameTunnel = (tunnel: string): string =>
    getMeshTunnels(mesh)
      .get(tunnel)!
      .map(({ name }) => shorten(name))
      .join('/')
  const cut = tunnels.length > 1 ? [`${tunnels.length} tunnels`] : tunnels.map(name => `tunnel ${nameTunnel(name)}`)
  return `${formatOutage(hosts.length > 2 ? [`${hosts.length} hosts`] : hosts.map(shorten), cut)}, `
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

function describeLosses(
  isolated: readonly StandaloneHost[],
  pairs: readonly HostPair[],
  outage: string,
): readonly MeshResult[] {
  const describeSubject = (hosts: readonly StandaloneHost[]) =>
    `${capitalize(formatHosts(hosts))} ${hosts.length === 1 ? 'loses' : 'lose'} contact with`
  const reason = isolated.length === 1 ? 'It has no other tunnel.' : 'They have no other tunnels.'
  return [
    {
      status: 'FAIL',
      sentences: isolated.length > 0 ? [`${describeSubject(isolated)} every other host. ${reason}`] : [],
      brief: msg`${outage}${isolated} [loses|lose] all contact`,
    },
    {
      status: 'FAIL',
      sentences: describePairs(
        pairs,
        (hosts, partners) =>
          `${describeSubject(hosts)} ${formatHosts(partners)}. WireGuard does not use another route.`,
      ),
      brief: `${isolated.length > 0 ? 'Also, ' : outage}${namePairs(pairs)} lose contact`,
    },
  ]
}

export function describeUnknownTunnels(hosts: readonly StandaloneHost[]): readonly string[] {
  const rest = hosts.length === 1 ? 'It may have others in its own' : 'They may have others in their own'
  const says = `No tunnel in these files is left for ${formatHosts(hosts)}. ${rest} configuration.`
  return hosts.length > 0 ? [says] : []
}

function describeContacts(
  mesh: StandaloneMesh,
  failure: MeshFailure,
  { pairs, unaffected }: Pick<MeshContacts, 'pairs' | 'unaffected'>,
  outage: string,
): readonly MeshResult[] {
  const hosts = mesh.hosts.filter(host => !failure.hosts.has(host))
  const allDown = 'Every host of the mesh is down'
  if (hosts.length === 0) return [{ status: 'FAIL', sentences: [`${allDown}.`], brief: allDown }]

  const succeed = (clause: string, brief = clause): readonly MeshResult[] => [
    { status: 'OK', sentences: [`${capitalize(clause)}. ${describeCoveredAddresses(mesh)}`], brief },
  ]
  const count = unaffected.filter(({ contact }) => contact.kind === 'connected').length
  if (count === 0) return []
  if (count < pairs.length) return succeed(msg`${count} other [pair of hosts has|pairs of hosts have] contact`)

  // Contact between two hosts without files is not analyzed.
  const withFiles = hosts.filter(host => !isPeerOnly(host))
  const verb = `can ${outage ? 'still ' : ''}reach`
  if (hosts.length - withFiles.length > 1)
    return succeed(
      `${formatHosts(withFiles)} ${verb} every other host that is up`,
      msg`${outage}${withFiles} [reaches|reach] every other host`,
    )

  const subject = `${hosts.length === 2 ? 'both' : `all ${hosts.length}`}${failure.hosts.size > 0 ? ' remaining' : ''} hosts`
  return succeed(`${subject} ${verb} each other`, capitalize(`${outage}${subject} have contact`))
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
    ...buildMeshStatusLines(report, verbose),
    ...(rows.length > 0 ? [{ kind: 'table', heading, columns: ['Host', 'Other host', 'Reason'], rows } as const] : []),
    ...buildReportListBlock('Assumptions', report.assuming),
  ]
}

export function buildMeshStatusLines(
  { says: lines, faults = [] }: Pick<MeshFailureReport, 'says' | 'faults'>,
  verbose: boolean,
): readonly ReportBlock[] {
  // Any other line already says that hosts lack contact.
  const warnings = lines.every(({ status }) => status === 'OK' || status === 'NOTE') ? faults : []
  return buildStatusLinesBlock(
    [...warnings.map(({ says }) => ({ status: 'WARN', says }) as const), ...lines].map(({ status, says }) => ({
      status,
      text: says,
    })),
    verbose ? Number.POSITIVE_INFINITY : maxLinesPerStatus,
  )
}
