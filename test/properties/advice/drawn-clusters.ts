/** Small clusters with weak or oversized factors, and the advice that Foretell prints for them. */
import fc from 'fast-check'
import { addRemedies } from '../../../server/src/core/remedies/finding-remedies.ts'
import type { RemedyChange } from '../../../server/src/core/remedies/remedy-change.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import { type ClusterSpec, threeRacks, writeCluster } from '../../unit/remedies/cluster-spec.ts'

const datacenter = fc.record({
  racks: fc.constantFrom(['r1'], ['r1', 'r2'], ['r1', 'r1', 'r1'], ['r1', 'r2', 'r1', 'r2'], threeRacks, threeRacks, [
    ...threeRacks,
    'r4',
    'r5',
  ]),
  rf: fc.constantFrom(0, 1, 1, 2, 2, 3, 3, 5),
})
const levels = ['LOCAL_QUORUM', 'LOCAL_QUORUM', 'QUORUM', 'QUORUM', 'ONE', 'LOCAL_ONE', 'TWO', 'ALL']
const workload = fc.record({
  read: fc.constantFrom(...levels),
  write: fc.constantFrom(...levels),
  place: fc.constantFrom('first', 'last', 'all'),
})

export const drawnCluster: fc.Arbitrary<ClusterSpec> = fc
  .record({
    datacenters: fc.array(datacenter, { minLength: 1, maxLength: 3 }),
    workloads: fc.array(workload, { maxLength: 2 }),
    simpleRf: fc.constantFrom(0, 0, 0, 0, 1, 2, 3),
  })
  .map(({ datacenters, workloads, simpleRf }) => {
    const named = datacenters.map((entry, index) => ({ ...entry, name: `dc${index + 1}` }))
    const factors = named.flatMap(({ name, rf }, index) => (rf > 0 || index === 0 ? [[name, rf || 2] as const] : []))
    const names = factors.map(([name]) => name)
    const [first, ...moreWorkloads] = workloads.map(({ place, ...settings }) => ({
      ...settings,
      clients: { first: names.slice(0, 1), last: names.slice(-1), all: names }[place],
    }))
    return {
      nodes: Object.fromEntries(named.map(({ name, racks }) => [name, racks])),
      replication: simpleRf || Object.fromEntries(factors),
      workload: first,
      moreWorkloads,
    }
  })

/** One workspace for all runs, so that files which do not change are not analyzed again. */
const workspace = createWorkspace({ today: '2026-06-01' })
let loaded = new Map<string, string>()

export function load(spec: ClusterSpec, hasNodeFiles = true): Snapshot {
  const files = new Map([...writeCluster(spec)].filter(([path]) => hasNodeFiles || !path.includes('/')))
  const set = [...files].flatMap(([path, text]) => (loaded.get(path) === text ? [] : { path, text }))
  workspace.apply({ set, remove: [...loaded.keys()].filter(path => !files.has(path)) })
  loaded = files
  return workspace.snapshot()
}

export interface Advice {
  readonly text: string
  readonly change: RemedyChange
}

/** Lists the helps that change the replicas, the nodes or the levels, the most severe finding first. */
export function listHelps(spec: ClusterSpec, snapshot: Snapshot): readonly (Advice & { severity: string })[] {
  const rank = ({ severity }: { severity: string }) => ['error', 'warning', 'info', 'hint'].indexOf(severity)
  return snapshot.findings
    .filter(({ rule }) => /^(replication|failure|consistency)\//.test(rule))
    .toSorted((a, b) => rank(a) - rank(b))
    .map(addRemedies)
    .map(wordFinding)
    .flatMap(({ help, severity, recommended }) => {
      const change = recommended?.change ?? readCommands(spec, help)
      return Object.keys(change).length > 0 ? { text: help, change, severity } : []
    })
}

/** A rule's own help has its goal in the commands of its plans. */
function readCommands(spec: ClusterSpec, help: string): RemedyChange {
  const addNodes = [...help.matchAll(/plan add-node --dc (\w+)([^`]+)/g)].flatMap(([, datacenter, hosts]) =>
    [...hosts!.matchAll(/,(\w+)/g)].map(([, rack]) => ({ datacenter: datacenter!, rack: rack! })),
  )
  const countNodes = (name: string) =>
    spec.nodes[name]!.length + addNodes.filter(({ datacenter }) => datacenter === name).length

  const [, datacenters, to] = /plan change-factor --keyspace shop --dc ([\w,]+) --to ([\d,]+)/.exec(help) ?? []
  const [, strategyRf] = /plan change-strategy --keyspace shop --to (\d+)/.exec(help) ?? []
  const rfs = to?.split(',') ?? []
  const factors = strategyRf
    ? Object.keys(spec.nodes).map(name => [name, Math.min(Number(strategyRf), countNodes(name))])
    : (datacenters?.split(',').map((name, index) => [name, Number(rfs[index] ?? rfs[0])]) ?? [])

  return {
    ...(addNodes.length > 0 && { addNodes }),
    ...(factors.length > 0 && { replication: { ...Object(spec.replication), ...Object.fromEntries(factors) } }),
  }
}
