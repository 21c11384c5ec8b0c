/** The warnings beside an OK that holds only for some consistency levels. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { listReplacedRequests } from '../requests/expected-requests.ts'
import type { AssessedCluster, RequestResult } from '../verdict/assess-failure.ts'
import { requestOperationNouns } from './operation-nouns.ts'

/** `situation` is a phrase such as "with one node down". Returns undefined if nothing would fail. */
export function describeFailingDefaults(
  { datacenters }: Cluster,
  results: readonly RequestResult[],
  situation?: string,
): string | undefined {
  if (results.length === 0) return undefined
  const certain = results.filter(({ result }) => result === 'fails')
  const shown = certain.length > 0 ? certain : results
  const keyspaces = msg`[keyspace|keyspaces] ${unique(shown.map(({ keyspace }) => keyspace))}`
  const place = datacenters.length > 1 && msg` in ${unique(shown.map(({ client }) => client))}`
  const effect = msg`${certain.length > 0 ? 'would' : 'might'} fail${place}${situation && ` ${situation}`}`
  return msg`LOCAL_QUORUM on ${keyspaces} ${effect}, but no client in the files uses it${place && ' there'}.`
}

/** Names the known requests that `--level` leaves out. */
export function describeReplacedRequests({ scenario, selection }: AssessedCluster): string | false {
  const requests = listReplacedRequests(scenario.cluster, selection)
  const kinds = [...groupBy(requests, ({ level }) => level)].map(
    ([level, group]) =>
      msg`${level} ${formatList(unique(group.map(({ operation }) => requestOperationNouns[operation])), 7)} of ${unique(group.map(({ keyspace }) => keyspace))}`,
  )
  return kinds.length > 0 && `\`--level\` leaves out these requests in your files: ${kinds.join('; ')}.`
}
