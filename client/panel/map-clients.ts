/** Clients on the map: the applications whose local datacenter is a site. */
import type { ClusterMap, ClusterMapClient } from '../../server/src/core/reports/cluster-map.ts'
import type { WorkloadReport } from '../../server/src/core/reports/failure-report.ts'
import { createElement } from './create-element.ts'

export const clientRowHeight = 20
const maxClientRows = 4

export const countClientRows = (clients: readonly ClusterMapClient[] = []): number =>
  Math.min(clients.length, maxClientRows)

/** Splits clients into rows. The last row stands for all that do not fit. */
function splitIntoRows(clients: readonly ClusterMapClient[]): readonly (readonly ClusterMapClient[])[] {
  const rowCount = countClientRows(clients)
  return clients.slice(0, rowCount).map((client, i) => (i === rowCount - 1 ? clients.slice(i) : [client]))
}

const describeClient = ({ name, requests }: ClusterMapClient): string =>
  `Client ${name}${requests.map(({ keyspace, level }) => `, ${level} on keyspace ${keyspace}`).join('')}`

/** Redraws the clients. One is marked only if its requests fail, because files do not show all that it sends. */
export function showMapClients(stage: HTMLElement, { sites }: ClusterMap, workloads: readonly WorkloadReport[]): void {
  for (const list of stage.querySelectorAll<HTMLElement>('.clients')) {
    const { name, clients = [] } = sites.find(site => site.name === list.dataset.site)!
    const failures = workloads.filter(
      ({ after, clients: datacenters }) => (after === 'fails' || after === 'partial') && datacenters.includes(name),
    )
    const isFailing = ({ requests }: ClusterMapClient) =>
      requests.some(({ keyspace, level, canFailOver }) =>
        failures.some(
          failure =>
            failure.keyspace === keyspace && failure.level === level && failure.failover.length > 0 === canFailOver,
        ),
      )
    list.replaceChildren(...splitIntoRows(clients).map(row => renderRow(row, row.some(isFailing))))
  }
}

function renderRow(clients: readonly ClusterMapClient[], isFailing: boolean): HTMLElement {
  return createElement(
    'li',
    {
      class: isFailing ? 'failing' : undefined,
      style: `line-height:${clientRowHeight}px`,
      title: clients.map(describeClient).join('\n'),
    },
    createElement('span', {}, clients.length > 1 ? `${clients.length} more clients` : `Client ${clients[0]!.name}`),
    isFailing ? createElement('b', {}, 'requests fail') : undefined,
  )
}
