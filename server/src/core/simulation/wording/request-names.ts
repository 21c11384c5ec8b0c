/** Names a group of requests as the subject of a sentence, without claiming more than was simulated. */

import { isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { ExpectedRequest } from '../requests/workload-requests.ts'
import { assumedKeyspaceName } from '../scenario/scenario.ts'
import { describeOperations, isNumeralLevel } from './summary-lines.ts'

export function nameKeyspaces(requests: readonly Pick<ExpectedRequest, 'keyspace'>[]): string {
  const names = unique(requests.map(({ keyspace }) => keyspace))
  return names.includes(assumedKeyspaceName) ? 'the assumed keyspace' : msg`[keyspace|keyspaces] ${names}`
}

export interface RequestSubject {
  /** Such as `QUORUM on keyspace shop` or `QUORUM writes of keyspace shop`. */
  readonly text: string
  readonly isPlural: boolean
}

/** A level alone stands for reads and writes, and a serial level for its transactions. */
export function nameRequests(requests: readonly ExpectedRequest[]): RequestSubject | undefined {
  const levels = unique(requests.map(({ level }) => level))
  const operations = unique(requests.map(({ operation }) => operation))
  const has = (level: string, operation: string): boolean =>
    requests.some(request => request.level === level && request.operation === operation)
  const isWhole = levels.every(level =>
    isSerialLevel(level) ? has(level, 'lwt') : has(level, 'read') && has(level, 'write'),
  )

  const keyspaces = nameKeyspaces(requests)
  if (isWhole && operations.includes('write'))
    return {
      text: `${levels.every(isNumeralLevel) ? msg`[level|levels] ${levels}` : formatList(levels, 4)} on ${keyspaces}`,
      isPlural: levels.length > 1,
    }
  const hasEachPair = levels.every(level => operations.every(operation => has(level, operation)))
  return hasEachPair
    ? { text: `${describeOperations({ operations, levels })} of ${keyspaces}`, isPlural: true }
    : undefined
}

/** Checks that all keyspaces get the same requests from the same datacenters, so that one phrase is true of each. */
export function areRequestsAlike(requests: readonly ExpectedRequest[]): boolean {
  const count = (identify: (request: ExpectedRequest) => string): number => new Set(requests.map(identify)).size
  return (
    count(({ keyspace, client, level, operation }) => JSON.stringify([keyspace, client, level, operation])) ===
    count(({ keyspace }) => keyspace) *
      count(({ client }) => client) *
      count(({ level, operation }) => level + operation)
  )
}
