/** Collects what the answer says about each node. */

import { listMapDatacenterNodes } from '../../../server/src/core/reports/map/map-nodes.ts'
import { findDatacenterCell } from '../result-selection.ts'
import type { PanelView } from '../view.ts'

export interface NodeMarks {
  /** Saved output shows them as down. */
  readonly dead: ReadonlySet<string>
  readonly down: ReadonlySet<string>
  readonly isolated: ReadonlySet<string>
  /** The replicas of the worst range, in the datacenters that have lost one of them. */
  readonly replicas: ReadonlySet<string>
  /** While the ring is open, the position of each replica of its selected range. */
  readonly numbers: ReadonlyMap<string, number>
  /** The headline of the first fault in the files of each host. */
  readonly faults: ReadonlyMap<string, string>
  readonly loads: ReadonlyMap<string, string>
}

export function collectNodeMarks(view: PanelView): NodeMarks {
  const { map, answer, selected, tab } = view
  const dead = new Set(map.snapshot?.down)
  const down = new Set(answer?.down)

  const rings = tab === 'Ring' ? (answer?.ring?.rings ?? []) : []
  const numbers = new Map(
    rings.flatMap(({ replicas }) => replicas.map(({ node }, index) => [node, index + 1] as const)),
  )
  const replicas = map.sites.flatMap(datacenter => {
    const range = selected && findDatacenterCell(selected.keyspace, datacenter.name)?.range?.replicas
    const own = listMapDatacenterNodes(datacenter).flatMap(({ name }) => (range?.includes(name) ? name : []))
    return own.some(name => down.has(name) || dead.has(name)) ? own : []
  })

  // With several workloads, a node shows the one whose load grows most.
  const loads = (answer?.numbers ?? []).filter(({ nodes }) => nodes).sort((a, b) => a.value - b.value)
  return {
    dead,
    down,
    isolated: new Set(answer?.isolated),
    replicas: new Set(numbers.size > 0 ? [] : replicas),
    numbers,
    faults: new Map(
      (answer?.faults ?? []).toReversed().flatMap(({ hosts, headline }) => hosts.map(name => [name, headline])),
    ),
    loads: new Map(loads.flatMap(({ nodes, title, told }) => nodes!.map(name => [name, `${title}: ${told}`]))),
  }
}
