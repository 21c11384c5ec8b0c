/** The warning beside an OK that holds only for the clients in the files. */

import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { RequestResult } from '../verdict/assess-failure.ts'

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
