/** Says what works in a failure: the level, the keyspaces and the clients, as far as one phrase is true of all. */

import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import {
  type AssessedCluster,
  type Assessment,
  isAssumedToSwitch,
  type RequestResult,
} from '../verdict/assess-failure.ts'
import { type BriefClause, listDatacenterForms, listKeyspaceForms, type Shorten } from './brief-forms.ts'
import { areRequestsAlike, nameKeyspaces, nameRequests } from './request-names.ts'
import { isNumeralLevel } from './summary-lines.ts'

export interface SuccessClause {
  readonly text: string
}

/** TRUNCATE has no level. */
const listLeveledRequests = ({ results }: Assessment): readonly RequestResult[] =>
  results.filter(({ source, operation }) => source !== 'login' && operation !== 'truncate')

/** Returns a clause such as `LOCAL_QUORUM on keyspace shop works for clients in london`. */
export function describeSuccess(
  subject: AssessedCluster,
  assessment: Assessment,
): SuccessClause & { readonly shorten: Shorten } {
  const shorten: Shorten = lost => shortenSuccess(subject, assessment, lost)
  const requests = listLeveledRequests(assessment)
  if (requests.length === 0) return { text: 'requests succeed', shorten }

  const named = areRequestsAlike(requests) && nameRequests(requests)
  const end = nameWorkingClients(subject, requests) + nameOmittedKeyspaces(subject)
  if (named) return { text: `${named.text} ${named.isPlural ? 'work' : 'works'}${end}`, shorten }

  const level = findCommonLevels(subject, requests)
  return { text: msg`${level && `${level} `}requests to ${nameKeyspaces(requests)} succeed${end}`, shorten }
}

function shortenSuccess(subject: AssessedCluster, assessment: Assessment, lost: string | undefined): BriefClause {
  const { leftOut } = subject.expected
  const aside = leftOut.length > 0 && `this does not cover ${nameKeyspaces(leftOut)}, for which no workload is listed`

  const switching = unique(listSwitchingRequests(assessment).map(({ client }) => client))
  if (switching.length > 0) {
    const clients = switching.every(name => name === lost)
      ? ['its clients']
      : listDatacenterForms(switching).map(names => `clients in ${names}`)
    // With more datacenters, `describeSwitch` says to which one.
    const statesSwitch = subject.scenario.cluster.datacenters.length <= 2
    return { forms: clients.map(who => `requests work if ${who} switch`), statesSwitch, aside }
  }

  const requests = listLeveledRequests(assessment)
  const count = unique(requests.map(({ keyspace }) => keyspace)).length
  const names =
    count > 1 && leftOut.length === 0
      ? [count === 2 ? 'both keyspaces' : `all ${count} keyspaces`]
      : listKeyspaceForms(requests).slice(0, count)
  const forms = [...names.map(name => `${name} ${count === 1 ? 'works' : 'work'}`), 'requests work']
  return { forms: forms.map(form => form + nameWorkingClients(subject, requests)), aside }
}

/** Returns a clause such as `keyspace shop has enough replicas for LOCAL_QUORUM`. A scorecard names no place. */
export function describeEnoughReplicas(
  subject: AssessedCluster,
  assessment: Assessment,
  hasPlace = true,
): SuccessClause {
  const requests = listLeveledRequests(assessment)
  const keyspaces = unique(
    assessment.results.filter(({ source }) => source !== 'login').map(({ keyspace }) => keyspace),
  )
  const level = findCommonLevels(subject, requests)

  const start = `${nameKeyspaces(keyspaces.map(keyspace => ({ keyspace })))} ${keyspaces.length > 1 ? 'have' : 'has'} enough replicas`
  const end = hasPlace && nameWorkingClients(subject, requests) + nameOmittedKeyspaces(subject)
  return { text: msg`${start}${level && ` for ${level}`}${end}` }
}

/** Returns a clause such as `LOCAL_QUORUM survives`, for requests that have enough replicas. */
export function describeSurvival(assessments: readonly Assessment[]): string {
  const [level, other] = unique(assessments.flatMap(listLeveledRequests).map(({ level }) => level))
  return level === undefined || other !== undefined
    ? 'your levels survive'
    : `${isNumeralLevel(level) ? 'level ' : ''}${level} survives`
}

/** Returns the levels that an option chose, or else the one that all requests have. */
function findCommonLevels({ selection }: AssessedCluster, requests: readonly RequestResult[]): string | false {
  const levels = unique(requests.map(({ level }) => level))
  return (
    (selection.levels !== undefined || levels.length === 1) && levels.length > 0 && formatList(levels, levels.length)
  )
}

/** Names the datacenters, unless the result holds for clients in all of them. */
function nameWorkingClients({ scenario, selection }: AssessedCluster, requests: readonly RequestResult[]): string {
  if (selection.clientDatacenters) return msg` for clients in ${selection.clientDatacenters}`

  const listDatacenters = (some: readonly RequestResult[]) =>
    unique(some.map(({ outcome }) => outcome.clientDatacenter))
  if (requests.some(isAssumedToSwitch) && areRequestsAlike(requests))
    return msg` for clients in ${listDatacenters(requests)}`

  const clients = unique(requests.map(({ client }) => client))
  const isForSome = clients.length > 0 && clients.length < scenario.cluster.datacenters.length
  return isForSome && areRequestsAlike(requests) ? msg` for clients in ${clients}` : ''
}

function nameOmittedKeyspaces({ selection, expected }: AssessedCluster): string {
  const omitted = [...(selection.ignoredKeyspaces ?? []).map(keyspace => ({ keyspace })), ...expected.leftOut]
  return omitted.length > 0 ? ` (not counting ${nameKeyspaces(omitted)})` : ''
}

const listSwitchingRequests = ({ results }: Assessment): readonly RequestResult[] =>
  results.filter(request => request.source !== 'login' && isAssumedToSwitch(request))

/** Says what the clients that no file declares must do. */
export function describeSwitch(assessment: Assessment): string | false {
  const switching = listSwitchingRequests(assessment)
  const targets = unique(switching.map(({ outcome }) => outcome.clientDatacenter))
  const target = targets.length === 1 ? targets[0]! : 'a datacenter with their keyspace'
  return (
    switching.length > 0 && msg`Clients in ${unique(switching.map(({ client }) => client))} must connect to ${target}.`
  )
}

/** Says what the options of the command leave out. */
export function describeScope({ scenario, selection }: AssessedCluster): string | false {
  const { levels, clientDatacenters } = selection
  const omitted = [
    ...(levels ? ['consistency levels'] : []),
    ...(clientDatacenters && clientDatacenters.length < scenario.cluster.datacenters.length ? ['datacenters'] : []),
  ]
  return omitted.length > 0 && `Other ${formatList(omitted)} were not checked.`
}
