/**
 * How long requests really take over a link with a delay, and what really becomes of hints, beside what is foretold.
 * Fails where they disagree; with UPDATE=1 it writes test/conformance/time/lab/VERSION.json, which the documentation's
 * table and a test are made of. For releases from 4.1 on.
 *
 *     node test/lab/run.mjs --latency 5.0.9 4.1.10
 */
import { writeFileSync } from 'node:fs'
import type { ConsistencyLevel, SerialLevel } from '../../server/src/core/analysis/requests/consistency-level.ts'
import {
  requestTime,
  type TimedOperation,
  type TimedRequest,
} from '../../server/src/core/analysis/time/request-time.ts'
import { oneOutage, settingsOfOneOutage, settingsOfTwoOutages, twoOutages } from './hint-experiments.ts'
import type { LabResults } from './lab-results.ts'
import { comparisonsOf, labResults, measuredPage } from './measured-page.ts'
import type { Connection, WireLevel } from './native-protocol.ts'
import { delayMillis, factors, onSlowLink, type SlowLinkCluster } from './slow-link-cluster.ts'

const replication = {
  kind: 'networkTopology',
  factors: new Map(Object.entries(factors).map(([name, all]) => [name, { all, transient: 0 }])),
} as const

interface Asked {
  readonly operation: TimedOperation
  readonly level: ConsistencyLevel
  readonly serial?: SerialLevel
}
const plain: readonly Asked[] = (['read', 'write', 'batch', 'counter'] as const).flatMap(operation =>
  (['ONE', 'TWO', 'THREE', 'LOCAL_ONE', 'LOCAL_QUORUM', 'QUORUM', 'EACH_QUORUM', 'ALL'] as const).map(level => ({
    operation,
    level,
  })),
)
const byPaxos: readonly Asked[] = (['SERIAL', 'LOCAL_SERIAL'] as const).flatMap((serial): Asked[] => [
  { operation: 'lwt', level: 'QUORUM', serial },
  { operation: 'lwt', level: 'LOCAL_QUORUM', serial },
  { operation: 'lwtNotApplied', level: 'QUORUM', serial },
  { operation: 'serialRead', level: serial, serial },
])

let next = 0
/** A fresh key for each: an unfinished round of another would be finished first. */
function statement(operation: TimedOperation): string {
  const key = next++
  switch (operation) {
    case 'read':
    case 'serialRead':
      return `SELECT v FROM lab.t WHERE id = ${key}`
    case 'counter':
      return `UPDATE lab.c SET n = n + 1 WHERE id = ${key}`
    case 'batch':
      return `BEGIN BATCH INSERT INTO lab.t (id, v) VALUES (${key}, 1) INSERT INTO lab.t (id, v) VALUES (${next++}, 1) APPLY BATCH`
    case 'lwtNotApplied':
      return `UPDATE lab.l SET v = 1 WHERE id = ${key} IF v = 2`
    case 'lwt':
      return `UPDATE lab.l SET v = 1 WHERE id = ${key} IF v != 2`
    case 'write':
      return `INSERT INTO lab.t (id, v) VALUES (${key}, 1)`
  }
}

/** The shortest of some: what a busy machine adds is not the link's. */
async function shortest(connection: Connection, { operation, level, serial }: Asked): Promise<number> {
  let least = Number.POSITIVE_INFINITY
  for (let round = 0; round < 12; round++) {
    const start = performance.now()
    const reply = await connection.query(statement(operation), level as WireLevel, serial as WireLevel | undefined)
    if (reply.kind === 'ok') least = Math.min(least, performance.now() - start)
  }
  return least
}

async function measure({ connectionTo }: SlowLinkCluster, asked: readonly Asked[], paxos: TimedRequest['paxos']) {
  const distances = { replication, lost: new Map(), localMillis: 0, between: () => delayMillis, tokenAware: true }
  const rows = []
  for (const [client, name] of [['dc1', 'near1'] as const, ['dc2', 'far'] as const])
    for (const each of asked) {
      const time = requestTime(distances, { serial: 'SERIAL', ...each, paxos, clientDatacenter: client })
      const measuredMs = Math.round((await shortest(connectionTo(name), each)) * 10) / 10
      rows.push({ client, ...each, ...(each.serial ? { paxos } : {}), foretoldMs: time!.floorMillis, measuredMs })
    }
  return rows
}

/** The dynamic snitch may send a read at ONE across the link for minutes: a floor is what happens where it does not. */
const nearestFirst = 'dynamic_snitch: false'

async function lab(version: string): Promise<LabResults> {
  const first = await onSlowLink(
    version,
    name => [nearestFirst, ...settingsOfOneOutage(name)],
    async cluster => ({
      requests: await measure(cluster, [...plain, ...byPaxos], 'v1'),
      ...(await oneOutage(cluster)),
    }),
  )
  const second = await onSlowLink(
    version,
    name => [nearestFirst, 'paxos_variant: v2', ...settingsOfTwoOutages(name)],
    async cluster => ({ requests: await measure(cluster, byPaxos, 'v2'), secondOutage: await twoOutages(cluster) }),
  )
  return { version, delayMillis, ...first, ...second, requests: [...first.requests, ...second.requests] }
}

let isRefuted = false
for (const version of process.argv.slice(2)) {
  const results = await lab(version)
  const all = Object.values(comparisonsOf(results)).flat()
  const off = all.filter(({ verdict }) => verdict !== 'agrees')
  for (const { what, foretold, measured, verdict } of off)
    console.log(`${version}: ${what}: ${foretold} foretold, ${measured} measured: ${verdict}`)
  console.log(`${version} over a slow link: ${all.length - off.length} of ${all.length} as foretold`)
  isRefuted ||= off.some(({ verdict }) => verdict === 'refuted')
  if (process.env.UPDATE)
    writeFileSync(`test/conformance/time/lab/${version}.json`, `${JSON.stringify(results, undefined, 2)}\n`)
}
if (process.env.UPDATE) writeFileSync('docs/measured-times.md', measuredPage(labResults()))
process.exit(isRefuted ? 1 : 0)
