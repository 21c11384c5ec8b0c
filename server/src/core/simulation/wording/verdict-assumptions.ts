/** The assumptions without which a verdict could be another. Every front end shows all of them, right below it. */

import { isDatacenterDown } from '../../analysis/failure/failure-summary.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { listAssumedClientSettings } from '../../model/client/assumed-settings.ts'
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
import { ordinaryRoleAssumption } from './dependency-messages.ts'
import { describeUnreadSetups } from './doubt-messages.ts'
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
  /** A few words that can follow "Assumed:". */
  readonly text: string
}

type Candidate = readonly [VerdictAssumption['kind'], string | false]

/** No assumption is ever left out, however many there are. */
export const formatAssumptions = (assumptions: readonly VerdictAssumption[]): string | false =>
  assumptions.length > 0 && `Assumed: ${assumptions.map(({ text }) => text).join('; ')}.`

/** Enough replicas rest on the same assumptions as an OK. */
const promisesReplicas = (assessment: Assessment): boolean => canWork(assessment) || lacksOnlyLogins(assessment)

interface Question {
  /** Not set for a scorecard, which is about many failures. */
  readonly failure?: Failure
  /** The headline has the level. */
  readonly namesLevels?: boolean
}

export function listVerdictAssumptions(
  subject: AssessedCluster,
  assessments: readonly Assessment[],
  { failure, namesLevels = false }: Question = {},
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
    ['level', describeAssumedLevels(requests, namesLevels)],
    ...listScenarioAssumptions(subject),
    ...listAssumedPlaces(requests),
    ...(assessments.some(promisesReplicas) ? listSuccessAssumptions(subject, failure) : []),
    ['racks', describeAssumedRacks(cluster)],
    ['logins', restsOnDefaultRoles && 'the default replication of system_auth'],
    ['logins', assessments.some(assessment => canWork(assessment) && assessment.mayBlockLogins) && 'no authentication'],
    ['ordinary-role', assessments.some(({ assumesOrdinaryRole }) => assumesOrdinaryRole) && ordinaryRoleAssumption],
  ]
  const found = candidates.flatMap(([kind, text]) => (text ? { kind, text } : []))
  return [...groupBy(found, ({ text }) => text).values()].map(([first]) => first!)
}

function describeAssumedLevels(requests: readonly RequestResult[], namesLevels: boolean): string | false {
  // A role that cannot be read fails a request at any level.
  const assumed = requests.filter(
    request => request.source === 'default' && (request.unmet?.dependency.kind !== 'role' || awaitsLogin(request)),
  )
  const levels = unique(assumed.map(({ level }) => level))
  if (levels.length === 0) return false

  const hasStatedLevel = requests.some(({ source }) => source !== 'default' && source !== 'login')
  if (hasStatedLevel) return msg`${levels} for other clients`
  return namesLevels && levels.length === 1 ? 'that consistency level' : msg`${levels}`
}

function listScenarioAssumptions({ scenario, expected }: AssessedCluster): readonly Candidate[] {
  const { cluster, substitute, derived } = scenario
  const replication = derived?.total === 0 ? 'no replicas' : substitute !== undefined && formatReplication(substitute)
  return [
    ['replication', replication && `${replication}${derived ? ' (derived from `Owns`)' : ''}`],
    ['datacenters', hasAssumedDatacenter(scenario) && 'a single datacenter'],
    ...cluster.keyspaces.map(
      ({ name, writtenName }): Candidate => [
        'keyspace-name',
        writtenName !== undefined && expected.coversKeyspace(name) && `that ${writtenName} is ${name}`,
      ],
    ),
  ]
}

const hasAssumedDatacenter = ({ cluster, hasUnplacedNodes }: Scenario): boolean =>
  cluster.nodesWithoutDatacenter.length > 0 ? !hasUnplacedNodes : cluster.datacenters[0]?.name === unnamedDatacenter

/** Where some racks of a datacenter are known, the results hold wherever its other nodes are. */
function describeAssumedRacks(cluster: Cluster): string | false {
  if (!getClusterAnalysisInput(cluster).unknown.some(({ kind }) => kind === 'rack')) return false
  const sites = [...getKnowledge(cluster).sites].flatMap(([name, { racks }]) => (racks === 'none' ? name : []))
  const place =
    cluster.datacenters.length > 1 && ` in ${sites.length > 1 ? 'each of ' : ''}${formatList(sites, sites.length)}`
  return sites.length > 0 && msg`one rack${place}`
}

/** Lists what only a success rests on. A failure stays one without these. */
function listSuccessAssumptions(
  { scenario: { cluster, savedState }, expected, errorFiles, doubts }: AssessedCluster,
  failure: Failure | undefined,
): readonly Candidate[] {
  const { topology, network, isNetworkKnown } = getClusterAnalysisInput(cluster)
  const lostSites = topology.datacenters.filter(name => failure && isDatacenterDown(topology, failure, name))
  const lost = new Set([...(failure?.hosts ?? [])].map(host => topology.nodes[host]?.name))
  const assumedUp = (savedState?.assumedUp ?? []).filter(({ name }) => !lost.has(name))
  const settings = listAssumedClientSettings(cluster)
    .filter(({ keyspace }) => expected.coversKeyspace(keyspace))
    .map(({ noun, variable }) =>
      noun === 'consistency level' && variable
        ? `that ${variable.name} is ${variable.value}`
        : `the default ${noun} of a client`,
    )

  return [
    ...settings.map((text): Candidate => ['client', text]),
    ['nodes', describeNeededNodes(cluster, lostSites)],
    ['nodes', describeUnreadSetups(doubts)],
    ['state', assumedUp.length > 0 && msg`that ${assumedUp} [is|are] up`],
    ['state', !!errorFiles && msg`that the error in ${errorFiles.map(nameSavedFile)} does not affect these requests`],
    [
      'network',
      listHostsWithAssumedKeys(cluster).length > 0 && 'that the hosts have the WireGuard keys that their files lack',
    ],
    ['network', network !== undefined && !isNetworkKnown && 'working tunnels'],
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
    ['client', tied.length > 0 && msg`that ${tied} [uses|use] this cluster`],
    ['client', tried.length > 0 && msg`that ${tried} [runs|run] in each datacenter`],
  ]
}
