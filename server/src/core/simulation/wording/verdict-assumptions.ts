/** The assumptions without which a verdict could be another. Every front end shows all of them, right below it. */

import { isDatacenterDown } from '../../analysis/failure/failure-summary.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { listAssumedClientSettings } from '../../model/client/assumed-settings.ts'
import { hasUnreadClients } from '../../model/client/known-clients.ts'
import { type Cluster, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import { isGuessed } from '../../source/basis.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { formatReplication } from '../scenario/replication-option.ts'
import { nameSavedFile } from '../scenario/saved-state.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { type AssessedCluster, type Assessment, canWork, type RequestResult } from '../verdict/assess-failure.ts'
import { listHostsWithAssumedKeys } from '../verdict/assumed-keys.ts'
import { awaitsLogin, lacksOnlyLogins } from '../verdict/unknown-logins.ts'
import { describeNeededNodes } from './assumed-node-messages.ts'
import { ordinaryRoleClause } from './dependency-messages.ts'
import { describeUnreadSetups } from './doubt-messages.ts'
import { nameKeyspaces } from './request-names.ts'
import { selectWorstResults } from './verdict-messages.ts'

export interface VerdictAssumption {
  /** What the user could state instead. */
  readonly kind:
    | 'level'
    | 'replication'
    | 'client'
    | 'nodes'
    | 'datacenters'
    | 'racks'
    | 'keyspace-name'
    | 'logins'
    | 'ordinary-role'
    | 'state'
    | 'network'
  /** A clause that can follow "assumed that", such as `clients use LOCAL_QUORUM`. */
  readonly text: string
  /** What the files do not show, if its kind does not say that exactly enough. */
  readonly gap?: string
}

type Candidate = readonly [kind: VerdictAssumption['kind'], text: string | false, gap?: string | undefined]

/** Why each kind is assumed. Each can follow "Your files do not show". */
const gapsByKind: { readonly [K in Exclude<VerdictAssumption['kind'], 'ordinary-role' | 'replication'>]: string } = {
  level: 'the consistency level',
  client: 'all settings of the clients',
  nodes: 'the number of nodes',
  datacenters: 'the datacenters',
  racks: 'the racks',
  'keyspace-name': 'the name of every keyspace',
  logins: 'how clients log in',
  state: 'the whole state of the cluster',
  network: 'every tunnel',
}

/** The assumptions of a verdict, with the reason for them. */
export interface AssumptionText {
  /** What the files leave open: a whole sentence, the start of one that `items` complete, or nothing. */
  readonly lead: string
  readonly items: readonly string[]
  /** The sentences about the superuser, whom no file can rule out, and a replication that was entered or derived. */
  readonly rest: string
}

/** No assumption is ever left out, however many there are. */
export function describeAssumptions(assumptions: readonly VerdictAssumption[]): AssumptionText {
  const open = assumptions.flatMap(({ kind, text, gap }) => {
    if (gap) return { text, gap }
    return kind === 'ordinary-role' || kind === 'replication' ? [] : { text, gap: gapsByKind[kind] }
  })
  const others = assumptions.flatMap(({ kind, text, gap }) => {
    if (kind === 'ordinary-role') return `${text}, whose login needs QUORUM and can fail`
    return kind === 'replication' && !gap ? text : []
  })
  const rest = joinSentences(
    ...others.map((text, index) => msg`Foretell ${open.length + index > 0 && 'also '}assumed that ${text}.`),
  )
  if (open.length === 0) return { lead: '', items: [], rest }

  const gaps = unique(open.map(({ gap }) => gap))
  const reason =
    gaps.length === 1 && gaps[0] === gapsByKind.level
      ? 'Your files name no consistency level'
      : `Your files do not show ${formatList(gaps, gaps.length, 'or')}`
  const start = `${reason}, so Foretell assumed that`
  return open.length === 1
    ? { lead: `${start} ${open[0]!.text}.`, items: [], rest }
    : { lead: `${start}:`, items: open.map(({ text }) => text), rest }
}

/** For a place that has no room for a list. */
export function formatAssumptions(assumptions: readonly VerdictAssumption[]): string | false {
  const { lead, items, rest } = describeAssumptions(assumptions)
  const listed =
    items.length > 0 && `${lead.slice(0, -1)} ${items.slice(0, -1).join(', that ')}, and that ${items.at(-1)}.`
  return joinSentences(listed || lead, rest) || false
}

/** Enough replicas rest on the same assumptions as an OK. */
const promisesReplicas = (assessment: Assessment): boolean => canWork(assessment) || lacksOnlyLogins(assessment)

interface Question {
  /** Not set for a scorecard, which is about many failures. */
  readonly failure?: Failure
}

export function listVerdictAssumptions(
  subject: AssessedCluster,
  assessments: readonly Assessment[],
  { failure }: Question = {},
): readonly VerdictAssumption[] {
  const { cluster, logins } = subject.scenario
  const requests = assessments.flatMap(assessment => {
    if (promisesReplicas(assessment)) return assessment.results
    return assessment.result === 'fails' || assessment.doubts.length === 0 ? selectWorstResults(assessment) : []
  })

  // An unknown result names system_auth as its doubt.
  const restsOnDefaultRoles =
    logins?.isAssumed === true &&
    requests.some(({ source }) => source === 'login') &&
    !assessments.some(({ results }) => results.some(awaitsLogin))

  const candidates: readonly Candidate[] = [
    describeAssumedLevels(subject, requests),
    ...listScenarioAssumptions(subject),
    ...listAssumedPlaces(requests),
    ...(assessments.some(promisesReplicas) ? listSuccessAssumptions(subject, failure) : []),
    ['racks', describeAssumedRacks(cluster)],
    ['logins', restsOnDefaultRoles && 'system_auth has its default replication', 'the replication of system_auth'],
    [
      'logins',
      assessments.some(assessment => canWork(assessment) && assessment.mayBlockLogins) && 'authentication is off',
    ],
    ['ordinary-role', assessments.some(({ assumesOrdinaryRole }) => assumesOrdinaryRole) && ordinaryRoleClause],
  ]
  const found = candidates.flatMap(([kind, text, gap]) => (text ? { kind, text, ...(gap && { gap }) } : []))
  return [...groupBy(found, ({ text }) => text).values()].map(([first]) => first!)
}

const clientLevelGap = 'the consistency level of your clients'

/** A script, an unread client or a workload of another keyspace can name a level that no request gets. */
const mayNameLevel = (cluster: Cluster): boolean =>
  cluster.clients.length + cluster.config.workloads.length > 0 ||
  hasUnreadClients(cluster) ||
  cluster.schemas.some(({ statements }) => statements.some(statement => statement.kind === 'cqlsh' && statement.level))

function describeAssumedLevels(
  { expected, selection, scenario }: AssessedCluster,
  requests: readonly RequestResult[],
): Candidate {
  // A role that cannot be read fails a request at any level.
  const assumed = requests.filter(
    request => request.source === 'default' && (request.unmet?.dependency.kind !== 'role' || awaitsLogin(request)),
  )
  const levels = unique(assumed.map(({ level }) => level))
  if (levels.length === 0) return ['level', false]

  const known = expected.requests.filter(({ source }) => source !== 'default' && source !== 'login')
  if (known.length === 0 && !selection.keyspaces)
    return ['level', msg`clients use ${levels}`, mayNameLevel(scenario.cluster) ? clientLevelGap : undefined]

  // The clients are named by their keyspace or their datacenter, if none of those has a known level.
  const listOwn = (key: 'keyspace' | 'client'): readonly string[] =>
    assumed.some(request => known.some(other => other[key] === request[key]))
      ? []
      : unique(assumed.map(request => request[key]))
  const [keyspaces, datacenters] = [listOwn('keyspace'), listOwn('client')]
  const clients =
    (keyspaces.length > 0 && `clients of ${nameKeyspaces(assumed)}`) ||
    (datacenters.length > 0 && msg`clients in ${datacenters}`) ||
    'other clients'
  return ['level', msg`${clients} use ${levels}`, 'the consistency level of every client']
}

function listScenarioAssumptions({ scenario, expected }: AssessedCluster): readonly Candidate[] {
  const { cluster, substitute, derived, schemaNotice } = scenario
  const replication = derived?.total === 0 ? 'no replicas' : substitute !== undefined && formatReplication(substitute)
  return [
    [
      'replication',
      replication && `the keyspace has ${replication}${derived ? ' (derived from `Owns`)' : ''}`,
      schemaNotice && 'the replication',
    ],
    ['datacenters', hasAssumedDatacenter(scenario) && 'there is a single datacenter'],
    ...cluster.keyspaces.map(
      ({ name, writtenName }): Candidate => [
        'keyspace-name',
        writtenName !== undefined && expected.coversKeyspace(name) && `${writtenName} is ${name}`,
      ],
    ),
  ]
}

const hasAssumedDatacenter = ({ cluster, hasUnplacedNodes }: Scenario): boolean =>
  cluster.nodesWithoutDatacenter.length > 0 ? !hasUnplacedNodes : cluster.datacenters[0]?.name === unnamedDatacenter

/** Where some racks of a datacenter are known, the results hold wherever its other nodes are. */
function describeAssumedRacks(cluster: Cluster): string | false {
  if (!getClusterAnalysisInput(cluster).unknown.some(({ kind }) => kind === 'rack')) return false
  const datacenters = [...getKnowledge(cluster).datacenters].flatMap(([name, { racks }]) =>
    racks === 'none' ? name : [],
  )
  const place =
    cluster.datacenters.length > 1 &&
    ` in ${datacenters.length > 1 ? 'each of ' : ''}${formatList(datacenters, datacenters.length)}`
  return datacenters.length > 0 && msg`there is one rack${place}`
}

/** Lists what only a success rests on. A failure stays one without these. */
function listSuccessAssumptions(
  { scenario: { cluster, savedState }, expected, errorFiles, doubts }: AssessedCluster,
  failure: Failure | undefined,
): readonly Candidate[] {
  const { topology, network, isNetworkKnown } = getClusterAnalysisInput(cluster)
  const lostDatacenters = topology.datacenters.filter(name => failure && isDatacenterDown(topology, failure, name))
  const lost = new Set([...(failure?.hosts ?? [])].map(host => topology.nodes[host]?.name))
  const assumedUp = (savedState?.assumedUp ?? []).filter(({ name }) => !lost.has(name))
  const settings = listAssumedClientSettings(cluster)
    .filter(({ keyspace }) => expected.coversKeyspace(keyspace))
    .map(({ noun, variable }) =>
      noun === 'consistency level' && variable
        ? `${variable.name} is ${variable.value}`
        : `a client keeps its default ${noun}`,
    )

  return [
    ...settings.map((text): Candidate => ['client', text]),
    ['nodes', describeNeededNodes(cluster, lostDatacenters)],
    ['nodes', describeUnreadSetups(doubts), 'how the nodes are started'],
    ['state', assumedUp.length > 0 && msg`${assumedUp} [is|are] up`],
    ['state', !!errorFiles && msg`the error in ${errorFiles.map(nameSavedFile)} does not affect these requests`],
    [
      'network',
      listHostsWithAssumedKeys(cluster).length > 0 && 'the hosts have their WireGuard keys',
      'the private keys',
    ],
    ['network', network !== undefined && !isNetworkKnown && 'the WireGuard tunnels work'],
  ]
}

function listAssumedPlaces(requests: readonly RequestResult[]): readonly Candidate[] {
  const sources = requests.flatMap(({ workload, isLocationAssumed }) => {
    const client = workload?.config?.levelsFrom?.client
    return client ? { client, isLocationAssumed } : []
  })
  const tied = unique(sources.flatMap(({ client }) => (isGuessed(client) ? client.name : [])))
  const tried = unique(sources.flatMap(({ client, isLocationAssumed }) => (isLocationAssumed ? client.name : [])))
  return [
    ['client', tied.length > 0 && msg`${tied} [uses|use] this cluster`],
    ['client', tried.length > 0 && msg`${tried} [runs|run] in each datacenter`],
  ]
}
