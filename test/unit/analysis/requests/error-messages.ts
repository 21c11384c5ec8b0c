/** The error messages that clients and logs show when a request fails, as measured for each Cassandra version. */

import type { ClientRequest } from '../../../../server/src/core/analysis/requests/request-requirements.ts'
import type { RequestResult } from '../../../../server/src/core/analysis/requests/request-result.ts'
import { createSeriesLookup } from '../../../../server/src/core/catalog/cassandra-version.ts'
import type { VersionSeries } from '../../../../server/src/core/catalog/versions/version-series.ts'

interface MessageStyle {
  /** Whether a plain Unavailable message ends with the required and live replica counts. */
  readonly includesCounts: boolean
  /** Whether a batchlog failure has its own message. */
  readonly hasBatchlogMessage: boolean
}

const getMessageStyle = createSeriesLookup<MessageStyle>({
  '3.11': { includesCounts: false, hasBatchlogMessage: false },
  '4.0': { includesCounts: false, hasBatchlogMessage: true },
  '6.0': { includesCounts: true, hasBatchlogMessage: true },
})

/**
 * Returns Cassandra's error message, or undefined if the request succeeded. The number of responses that a timeout
 * received is not deterministic, so it is left out.
 */
export function formatCassandraRequestError(
  result: RequestResult,
  request: ClientRequest,
  series: VersionSeries,
): string | undefined {
  const style = getMessageStyle(series)!
  switch (result.kind) {
    case 'ok':
      return undefined
    case 'truncate error':
      return 'Error during truncate: Cannot achieve consistency level ALL'
    case 'timeout':
      return 'Operation timed out - received only some of the responses.'
    case 'unavailable': {
      const plain = `Cannot achieve consistency level ${result.level}`
      const isBatchlogError =
        request.operation === 'batch' && result.level === 'TWO' && result.alive === 0 && request.level !== 'TWO'
      if (isBatchlogError && style.hasBatchlogMessage)
        return `${plain} for batchlog in local DC, required:${result.required}, available:${result.alive}`
      if (result.level === 'EACH_QUORUM' && result.datacenter !== null) return `${plain} in DC ${result.datacenter}`
      if (!style.includesCounts) return plain
      const isSerial = result.level === 'SERIAL' || result.level === 'LOCAL_SERIAL'
      return request.paxos === 'v2' && isSerial
        ? `${plain} ${result.required} > ${result.alive}`
        : `${plain}. Required ${result.required} but only ${result.alive} alive.`
    }
  }
}
