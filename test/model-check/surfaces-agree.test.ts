/** On random clusters, every surface agrees with the brute-force model, and a hidden fact never flips a verdict. */
import { expect, test } from 'vitest'
import { evaluateAssertion } from '../../server/src/core/assertions/evaluate-assertion.ts'
import { parseAssertion } from '../../server/src/core/project-config/assertion.ts'
import { buildFailureReport } from '../../server/src/core/reports/failure/failure-report.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { findKeyspaceLens } from '../support/keyspace-lens.ts'
import { shareOfRuns } from '../support/test-size.ts'
import { unwrap } from '../support/unwrap.ts'
import { formatVerdict } from '../support/verdict-text.ts'
import type { ClusterSpec } from './cluster-spec.ts'
import { compareHover } from './compare-resilience.ts'
import { buildReferenceModel, type FailedUnit } from './model-failure.ts'
import { judgeInModel, listModelRequests } from './model-verdict.ts'
import { createSnapshot, queryHoverTable, queryResilience } from './query-foretell.ts'
import { generateDeployment, renderDeployment } from './random-deployment.ts'
import type { SpecFile } from './render-files.ts'

const seeds = Array.from({ length: shareOfRuns(40) }, (_, index) => Number(process.env.SEED ?? 1) * 1000 + index)
const toTarget = ({ unit, name }: FailedUnit) => `${unit === 'datacenter' ? 'dc' : unit}:${name}`

function simulate(snapshot: Snapshot, units: readonly FailedUnit[]) {
  const request = { lose: units.map(toTarget), failOnOutage: true, allUp: true }
  const { clusters, gate } = unwrap(buildFailureReport(snapshot, request)).report
  return { result: clusters[0]!.result, passesGate: gate!.passed, verdict: formatVerdict(clusters[0]!) }
}

function drawCase(seed: number) {
  const { cluster, clients, random } = generateDeployment(seed)
  const model = buildReferenceModel(cluster)
  const requests = listModelRequests(cluster, clients)
  const list = (unit: FailedUnit['unit']) => model.units[unit].map(name => ({ unit, name }))
  const isOneOfSeveral = ({ name }: FailedUnit) =>
    model.units.rack.filter(other => other.split('/')[0] === name.split('/')[0]).length > 1
  const singles = {
    node: list('node'),
    rack: list('rack').some(isOneOfSeveral) ? list('rack') : [],
    datacenter: model.units.datacenter.length > 1 ? list('datacenter') : [],
  }
  const all = Object.values(singles).flat()
  const failures = [[], [random.oneOf(all)], [random.oneOf(all)], [random.oneOf(singles.node), random.oneOf(all)]]
  return { cluster, clients, random, model, requests, singles, failures }
}

test.each(seeds)('all surfaces agree with the model for seed %i', seed => {
  const { cluster, clients, model, requests, singles, failures } = drawCase(seed)
  const snapshot = createSnapshot(renderDeployment(cluster, clients))
  const judge = (units: readonly FailedUnit[], keyspace?: string) =>
    judgeInModel(
      model,
      requests.filter(request => !keyspace || request.keyspace.name === keyspace),
      units,
    )
  for (const units of failures) expect(simulate(snapshot, units), JSON.stringify(units)).toMatchObject(judge(units))

  const resilience = queryResilience(snapshot)
  if (typeof resilience === 'string') throw new Error(resilience)
  const breaks = (units: readonly FailedUnit[], keyspace?: string) =>
    units.filter(unit => judge([unit], keyspace).result === 'fails')
  const kinds = Object.entries(singles).filter(([, units]) => units.length > 0)
  expect(resilience.scorecard.filter(({ failure }) => failure !== 'link')).toEqual(
    kinds.map(([failure, units]) => {
      const targets = breaks(units).map(unit => [toTarget(unit)])
      return targets.length === 0
        ? { failure, result: 'ok', example: null }
        : { failure, result: 'fails', example: expect.toBeOneOf(targets) }
    }),
  )
  // A batch breaks no request that each of its nodes alone leaves working.
  for (const batch of resilience.restartBatches) {
    const units = batch.map(name => ({ unit: 'node' as const, name }))
    const tolerant = requests.filter(request =>
      units.every(unit => judgeInModel(model, [request], [unit]).result === 'ok'),
    )
    expect(judgeInModel(model, tolerant, units).result, batch.join()).toBe('ok')
  }

  for (const keyspace of new Set(requests.map(request => request.keyspace))) {
    const { name } = keyspace
    const assert = (failure: string) => {
      const assertion = parseAssertion({ value: `${name} survives ${failure}`, span: snapshot.nodes[0]!.span })
      return assertion.kind === 'unreadable' ? assertion.kind : evaluateAssertion(snapshot.clusters[0]!, assertion).kind
    }
    for (const units of failures.slice(1))
      expect(assert(units.map(unit => `${unit.unit} ${unit.name}`).join(' and '))).toBe(
        judge(units, name).result === 'ok' ? 'holds' : 'failed',
      )
    const losesNode = breaks(singles.node, name).length > 0
    expect(assert('any 1 node')).toBe(losesNode ? 'failed' : 'holds')
    const reports = (kind: string) =>
      snapshot.findings.some(
        ({ rule, occurrences }) =>
          rule === `failure/lost-with-one-${kind}` &&
          occurrences.some(({ entities }) =>
            entities.some(entity => entity.kind === 'keyspace' && entity.name === name),
          ),
      )
    expect(reports('node')).toBe(losesNode)
    if (reports('rack')) expect(breaks(singles.rack, name)).not.toEqual([])
    if (reports('datacenter')) expect(breaks(singles.datacenter, name)).not.toEqual([])
    const lens = findKeyspaceLens(snapshot, name)?.title
    expect(lens?.includes('fails with one node down')).toBe(losesNode)
    const workloads = requests.flatMap(({ keyspace, level, client, isAssumed }) =>
      isAssumed ? [] : { keyspace: keyspace.name, level, clients: [client], failover: [] },
    )
    expect(
      compareHover({ cluster: { ...cluster, workloads }, models: [model] }, queryHoverTable(snapshot, name), keyspace),
    ).toEqual([])
  }
})

const edit = (files: readonly SpecFile[], path: string, from: string | RegExp, to: string) =>
  files.map(file => (file.path.endsWith(path) ? { ...file, text: file.text.replace(from, to) } : file))

const hiddenFacts: Record<
  string,
  (files: readonly SpecFile[], cluster: ClusterSpec, node: string) => readonly SpecFile[]
> = {
  tokens: files => edit(files, 'cassandra.yaml', /initial_token.*/, ''),
  'a replication factor': files => edit(files, 'schema.cql', /'east': '\d'/, "'east': '{{ rf }}'"),
  'the schema': files => files.filter(({ path }) => path !== 'schema.cql'),
  'a rack': (files, _, node) => edit(files, `${node}/cassandra-rackdc.properties`, /rack=.*/, 'rack={{ rack }}'),
  'a client': files => edit(files, 'application.conf', /session-keyspace = .*/, 'session-keyspace = ${KEYSPACE}'),
  'the datacenter of a workload': files => edit(files, 'foretell.yaml', 'clients: [', 'clients: [x'),
  'a node that is a seed': (files, { nodes }, node) =>
    edit(files, 'cassandra.yaml', /seeds: '/, `seeds: '${nodes.find(({ name }) => name === node)!.address},`).filter(
      ({ path }) => !path.includes(`/${node}/`),
    ),
}

test.each(seeds)('a hidden fact makes a verdict unknown or is named as an assumption for seed %i', seed => {
  const { cluster, clients, random, model, requests, singles } = drawCase(seed)
  const [fact, hide] = random.oneOf(Object.entries(hiddenFacts))
  const [hidden, ...others] = cluster.nodes.map(({ name }) => name).toReversed()
  const snapshot = createSnapshot(hide(renderDeployment(cluster, clients), cluster, hidden!))
  const drawNode = (): FailedUnit => ({ unit: 'node', name: random.oneOf(others) })
  for (const units of [[], [drawNode()], [drawNode(), drawNode()], singles.datacenter.slice(0, 1)]) {
    const { result, passesGate, verdict } = simulate(snapshot, units)
    const truth = judgeInModel(model, requests, units)
    if (passesGate) expect(truth.result, fact).toBe('ok')
    const isNamed =
      fact === 'the schema' && /assumed (that clients use \w+, and )?that the keyspace has .*RF /.test(verdict)
    if (!isNamed) expect([truth.result, 'unknown'], `${fact}: ${verdict}`).toContain(result)
  }
})
