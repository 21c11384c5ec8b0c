/**
 * Draws clusters that miss a goal, writes each first remedy to the files, and checks them again from scratch. The
 * advice must be what an operator would follow, and following it must come to an end.
 */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import '../support/properties.ts'
import { groupBy } from '../../server/src/core/collections/group-by.ts'
import { runToCompletion } from '../../server/src/core/control-flow/task.ts'
import type { Finding } from '../../server/src/core/findings/finding.ts'
import { listPlanArguments } from '../../server/src/core/format/plan-link.ts'
import { getWorkloads } from '../../server/src/core/model/client/workload.ts'
import type { Remedy } from '../../server/src/core/remedies/describe-remedy.ts'
import { addRemedies, type FindingRemedies } from '../../server/src/core/remedies/finding-remedies.ts'
import { listRemedyEdits } from '../../server/src/core/remedies/remedy-edits.ts'
import { buildScenario } from '../../server/src/core/simulation/scenario/scenario.ts'
import { prepareAssessment } from '../../server/src/core/simulation/verdict/assess-failure.ts'
import { computeScorecard } from '../../server/src/core/simulation/verdict/scorecard.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { shareOfRuns, sparse } from '../support/test-size.ts'
import { runCommand } from '../unit/cli/run-command.ts'
import {
  applyRemedy,
  type ClusterSpec,
  listWorkloads,
  threeRacks,
  writeCluster,
} from '../unit/remedies/cluster-spec.ts'

const layouts = [
  ['r1'],
  ['r1', 'r2'],
  ['r1', 'r1', 'r1'],
  threeRacks,
  threeRacks,
  ['r1', 'r2', 'r1', 'r2'],
  [...threeRacks, 'r4', 'r5'],
]
const levels = ['QUORUM', 'QUORUM', 'LOCAL_QUORUM', 'LOCAL_QUORUM', 'LOCAL_QUORUM', 'ALL', 'ONE', 'LOCAL_ONE', 'TWO']
const datacenter = fc.record({
  racks: fc.constantFrom(...layouts),
  rf: fc.constantFrom(0, 1, 2, 2, 3, 3),
  authRf: fc.constantFrom(1, 2, 3, 3),
  /** The share of each volume that is in use. */
  fill: fc.constantFrom(0.2, 0.6, 0.8, 0.95),
})
const workload = fc.record({
  read: fc.constantFrom(...levels),
  write: fc.constantFrom(...levels, 'EACH_QUORUM'),
  strong: fc.constantFrom(false, false, false, true),
  place: fc.constantFrom('first', 'last', 'all'),
})
const assertion = fc
  .tuple(
    fc.constantFrom('', '', '', ' QUORUM', ' LOCAL_QUORUM'),
    fc.constantFrom('1 node', '2 nodes', '1 rack', '1 datacenter', '1 link'),
  )
  .map(([stated, failure]) => `shop${stated} survives any ${failure}`)

const clusterSpec: fc.Arbitrary<ClusterSpec> = fc
  .record({
    datacenters: fc.array(datacenter, { minLength: 1, maxLength: 3 }),
    workloads: fc.array(workload, { minLength: 1, maxLength: 2 }),
    hasAuth: fc.constantFrom(false, false, true),
    authRead: fc.constantFrom('', '', 'ALL', 'QUORUM'),
    /** The size of one copy of the data, in GiB. */
    size: fc.constantFrom(undefined, 600, 2400),
    rtt: fc.constantFrom(undefined, '80ms'),
    assertions: fc.uniqueArray(assertion, { maxLength: 2 }),
  })
  .map(({ datacenters, workloads, hasAuth, size, ...rest }) => {
    const named = datacenters.map((entry, index) => ({ ...entry, name: `dc${index + 1}` }))
    const withReplicas = named.filter(({ rf }, index) => rf > 0 || index === 0)
    const names = withReplicas.map(({ name }) => name)
    const [first, ...moreWorkloads] = workloads.map(({ place, ...settings }) => ({
      ...settings,
      clients: { first: names.slice(0, 1), last: names.slice(-1), all: names }[place],
    }))
    const toFactors = (entries: typeof named, key: 'rf' | 'authRf') =>
      Object.fromEntries(entries.map(entry => [entry.name, Math.min(entry[key] || 3, entry.racks.length)]))
    const replication = toFactors(withReplicas, 'rf')
    const space = named.map(({ name, racks, fill }) => {
      const load = ((size ?? 0) * (replication[name] ?? 0)) / racks.length
      return [name, { load, disk: Math.ceil((load || 300) / fill) }] as const
    })
    return {
      ...rest,
      space: size ? Object.fromEntries(space) : undefined,
      nodes: Object.fromEntries(named.map(({ name, racks }) => [name, racks])),
      replication,
      authReplication: hasAuth ? toFactors(named, 'authRf') : undefined,
      workload: first,
      moreWorkloads,
    }
  })

/** A short run may draw none of these. */
const examples: readonly ClusterSpec[] = [
  {
    nodes: { dc1: threeRacks, dc2: threeRacks },
    replication: { dc1: 3 },
    workload: { read: 'ONE', write: 'ALL', clients: ['dc1'] },
    assertions: ['shop survives any 1 datacenter'],
  },
  {
    nodes: { dc1: ['r1', 'r2'] },
    replication: { dc1: 2 },
    authReplication: { dc1: 2 },
    workload: { read: 'QUORUM', write: 'QUORUM', clients: ['dc1'] },
  },
  {
    nodes: { dc1: ['r1', 'r2', 'r1', 'r2'] },
    replication: { dc1: 3 },
    workload: { read: 'QUORUM', write: 'QUORUM', clients: ['dc1'] },
    space: { dc1: { load: 900, disk: 1000 } },
  },
  {
    nodes: { dc1: threeRacks },
    replication: { dc1: 1 },
    workload: { read: 'LOCAL_ONE', write: 'LOCAL_QUORUM', clients: ['dc1'], strong: true },
  },
  {
    nodes: { dc1: threeRacks, dc2: threeRacks, dc3: threeRacks },
    replication: { dc1: 3, dc2: 3, dc3: 3 },
    workload: { read: 'LOCAL_QUORUM', write: 'LOCAL_QUORUM', clients: ['dc1', 'dc2', 'dc3'] },
  },
]

/** One workspace for all runs, so that files which do not change are not analyzed again. */
const workspace = createWorkspace({ today: '2026-06-01' })
let loaded = new Map<string, string>()

function load(spec: ClusterSpec): Snapshot {
  const files = writeCluster(spec)
  const set = [...files].flatMap(([path, text]) => (loaded.get(path) === text ? [] : { path, text }))
  workspace.apply({ set, remove: [...loaded.keys()].filter(path => !files.has(path)) })
  loaded = files
  return workspace.snapshot()
}

type Advised = Finding & FindingRemedies

const listAdvised = (spec: ClusterSpec): readonly Advised[] =>
  load(spec)
    .findings.map(addRemedies)
    .filter(({ remedies }) => remedies?.length)

function follow(spec: ClusterSpec, { target, change }: Remedy): ClusterSpec {
  const switching = target.workloads.map(entry => getWorkloads(target.keyspace).indexOf(entry))
  return applyRemedy(spec, change, switching)
}

function listRows(spec: ClusterSpec, result: 'ok' | 'fails'): readonly string[] {
  const snapshot = load(spec)
  const { rows } = runToCompletion(
    computeScorecard(prepareAssessment(buildScenario(snapshot.clusters[0]!), {}, snapshot)),
  )
  return rows.flatMap(row => (row.result === result ? row.kind : []))
}

/** Names each occurrence of a finding by its rule and operation, or by its assertion. */
const listProblems = (findings: readonly Finding[]): readonly string[] =>
  findings
    .flatMap(({ occurrences }) => occurrences)
    .flatMap(({ rule, span, goal }) =>
      rule.startsWith('assertions/')
        ? span.file.text.slice(span.start, span.end)
        : (goal?.use?.kinds ?? ['']).map(
            kind => `${rule} ${kind} ${goal?.workload && getWorkloads(goal.keyspace).indexOf(goal.workload)}`,
          ),
    )

const listErrors = (spec: ClusterSpec): readonly string[] =>
  load(spec)
    .findings.filter(({ severity }) => severity === 'error')
    .flatMap(finding => (finding.rule.startsWith('assertions/') ? listProblems([finding]) : finding.rule))

const sum = (factors: ClusterSpec['replication']): number => Object.values(factors).reduce((a, b) => a + b, 0)
const toQuorum = (rf: number): number => Math.floor(rf / 2) + 1

/** Lists the sets of replicas that satisfy a level, each as a bit mask. */
function listReplicaSets({ replication }: ClusterSpec, level: string, client: string): readonly number[] {
  const owners = Object.entries(replication).flatMap(([name, rf]) => Array.from({ length: rf }, () => name))
  const rfOf = (name: string): number => Object(replication)[name] ?? 0
  return Array.from({ length: 2 ** owners.length }, (_, mask) => mask).filter(mask => {
    const count = (name?: string) =>
      owners.filter((owner, bit) => mask & (1 << bit) && (name ?? owner) === owner).length
    const needs: Record<string, boolean> = {
      ONE: count() === 1,
      TWO: count() === 2,
      LOCAL_ONE: count(client) === 1 && count() === 1,
      QUORUM: count() === toQuorum(owners.length),
      LOCAL_QUORUM: count(client) === toQuorum(rfOf(client)) && count() === count(client),
      EACH_QUORUM: Object.keys(replication).every(name => count(name) === toQuorum(rfOf(name))),
      ALL: count() === owners.length,
    }
    return needs[level]
  })
}

/** Lists the reads that see the latest write, each by the two workloads and their datacenters. */
function listFreshReads(spec: ClusterSpec, scope: 'local' | 'remote'): readonly string[] {
  const list = (kind: 'read' | 'write') =>
    listWorkloads(spec).flatMap((entry, index) =>
      entry.clients.map(client => ({ index, client, sets: listReplicaSets(spec, entry[kind], client) })),
    )
  const writes = list('write')
  return list('read').flatMap(read =>
    writes
      .filter(({ client }) => (client === read.client) === (scope === 'local'))
      .filter(({ sets }) => sets.length * read.sets.length > 0 && sets.every(a => read.sets.every(b => a & b)))
      .map(({ index, client }) => `${read.index} ${read.client} ${index} ${client}`),
  )
}

const listMissing = (items: readonly string[], from: readonly string[]) => items.filter(item => !from.includes(item))

function checkHarm(spec: ClusterSpec, changed: ClusterSpec, { title }: Remedy): void {
  const [wasOk, errors] = [listRows(spec, 'ok'), listErrors(spec)]
  expect(
    listRows(changed, 'fails').filter(kind => wasOk.includes(kind)),
    title,
  ).toEqual([])
  expect(listMissing(listErrors(changed), errors), title).toEqual([])
  expect(listMissing(listFreshReads(spec, 'local'), listFreshReads(changed, 'local')), title).toEqual([])
  if (listMissing(listFreshReads(spec, 'remote'), listFreshReads(changed, 'remote')).length > 0)
    expect(title).toContain('reads in another datacenter may be stale')
}

function checkDesign(spec: ClusterSpec, changed: ClusterSpec, { title, change }: Remedy): void {
  for (const key of ['replication', 'authReplication'] as const)
    for (const [name, rf] of Object.entries(change[key] ?? {})) {
      if (rf !== Object(spec[key])[name]) expect([3, 5], title).toContain(rf)
      expect(rf, title).toBeLessThanOrEqual(changed.nodes[name]!.length)
    }
  const findMajority = ({ replication }: ClusterSpec) =>
    Object.entries(replication).find(([, rf]) => rf >= toQuorum(sum(replication)))?.[0]
  const [majority, workloads] = [findMajority(changed), listWorkloads(changed)]
  if (
    majority &&
    majority !== findMajority(spec) &&
    workloads.some(({ read, write }) => [read, write].includes('QUORUM'))
  )
    expect(
      listMissing(
        workloads.flatMap(({ clients }) => clients),
        [majority],
      ),
      title,
    ).toEqual([])
}

function checkEdits(spec: ClusterSpec, changed: ClusterSpec, remedy: Remedy): void {
  const edits = listRemedyEdits(remedy)
  const files = writeCluster(spec)
  for (const [file, own] of groupBy(edits, ({ span }) => span.file)) files.set(file.path, applyEdits(file, own))
  const sortLines = (texts: Map<string, string>) => [...texts.values()].map(text => text.split('\n').sort())
  expect(sortLines(files), remedy.title).toEqual(sortLines(writeCluster(changed)))
}

async function checkPlan(spec: ClusterSpec, { plan, change, title }: Remedy): Promise<void> {
  const hosts = (plan!.racks ?? []).flatMap((rack, index) => ['--new', `new${index}=10.9.0.${index + 1},${rack}`])
  const args = ['plan', ...listPlanArguments(plan!), ...hosts, '--format', 'json']
  const { status, output, errorOutput } = await runCommand(args, writeCluster(spec))
  expect({ status, errorOutput }, title).toEqual({ status: 0, errorOutput: '' })
  // A plan may warn that reads need a stronger level while it runs, which no order of the steps avoids.
  const refusals = JSON.parse(output).summary.filter(
    ({ kind, text }: Record<string, string>) => kind === 'bad' && !text!.includes('reduces availability'),
  )
  expect(refusals, title).toEqual([])
  expect(output, title).not.toMatch(/"holds": ?false/)
  if (!change.replication) return
  const statements = JSON.stringify(
    JSON.parse(output).steps.flatMap((step: { actions: object[] }) =>
      step.actions.map(action => ({ ...action, undo: '' })),
    ),
  )
  const last = [...statements.matchAll(/ALTER KEYSPACE shop WITH replication = (\{[^}]*\})/g)].at(-1)
  const { class: _, ...reached } = last ? JSON.parse(last[1]!.replaceAll("'", '"')) : Object(spec.replication)
  // Nodes come first, and their plan leads on to the replication.
  if (change.addNodes && sum(reached) !== sum(change.replication))
    expect(output, title).toContain('After this plan, a finding remains: ')
  else expect(reached, title).toEqual(change.replication)
}

/** Once the volumes and the levels that come first are in the files, the plan is not refused. */
async function checkLaterPlan(spec: ClusterSpec, { title, change }: Remedy): Promise<void> {
  const keys = ['disks', ...(title.startsWith('Use') ? ['read', 'write', 'replaces'] : [])]
  const prepared = applyRemedy(spec, Object.fromEntries(Object.entries(change).filter(([key]) => keys.includes(key))))
  const remedies = listAdvised(prepared).flatMap(finding => finding.remedies!)
  const next = remedies.find(other => JSON.stringify(other.change.replication) === JSON.stringify(change.replication))
  expect(next?.plan, title).toBeDefined()
  await checkPlan(prepared, next!)
}

async function checkFirstRemedies(spec: ClusterSpec, findings: readonly Advised[]): Promise<void> {
  const byChange = groupBy(findings, ({ remedies }) => JSON.stringify(remedies![0]!.change))
  for (const group of byChange.values()) {
    const remedy = group[0]!.remedies![0]!
    const changed = follow(spec, remedy)
    const remaining = listProblems(load(changed).findings)
    expect(
      listProblems(group).filter(problem => remaining.includes(problem)),
      remedy.title,
    ).toEqual([])
    expect([...remedy.conditions, ...remedy.expenses], remedy.title).not.toEqual([])
    checkHarm(spec, changed, remedy)
    checkDesign(spec, changed, remedy)
    if (remedy.plan) await checkPlan(spec, remedy)
    else if (remedy.change.replication || remedy.change.addNodes) await checkLaterPlan(spec, remedy)
    else checkEdits(spec, changed, remedy)
  }
  for (const { remedies } of findings) {
    const buys = remedies!.map(({ change }) => Boolean(change.addNodes ?? change.disks))
    expect(buys, 'free before bought').toEqual(buys.toSorted())
  }
  // Only a goal that the remedy of the keyspace cannot reach has another, which changes other things.
  const serious = findings.filter(({ severity }) => severity !== 'info').map(({ remedies }) => remedies![0]!.change)
  const plans = new Set(serious.flatMap(({ replication }) => (replication ? JSON.stringify(replication) : [])))
  expect(plans.size, 'replications advised for one keyspace').toBeLessThanOrEqual(1)
}

function checkRounds(start: ClusterSpec): void {
  const states: string[] = []
  const titles: string[] = []
  for (let spec = start; ; ) {
    const state = JSON.stringify([...writeCluster(spec)])
    expect(states).not.toContain(state)
    const remedy = listAdvised(spec)[0]?.remedies?.[0]
    if (!remedy) return
    titles.push(remedy.title)
    expect(states.push(state), titles.join(' / ')).toBeLessThanOrEqual(5)
    spec = follow(spec, remedy)
  }
}

test('every first remedy is sound advice, and following it ends within five rounds', {
  timeout: 600_000,
}, async () => {
  const changedKeys = new Set<string>()
  const property = fc.asyncProperty(clusterSpec, async spec => {
    const findings = listAdvised(spec)
    fc.pre(findings.length > 0)
    await checkFirstRemedies(spec, findings)
    checkRounds(spec)
    for (const key of findings.flatMap(({ remedies }) => Object.keys(remedies![0]!.change))) changedKeys.add(key)
  })
  await fc.assert(property, {
    examples: examples.map(spec => [spec]),
    numRuns: examples.length + Number(process.env.RUNS ?? shareOfRuns(12, sparse)),
    endOnFailure: true,
  })
  expect([...changedKeys]).toEqual(
    expect.arrayContaining(['addNodes', 'authReplication', 'disks', 'failover', 'replication', 'write']),
  )
})
