/**
 * Tests that every front end shows an estimate with its precision: at least, about or exactly.
 *
 * A value from a file or a setting is not an estimate and appears as written. A missing input is never replaced with a
 * guess.
 */

import { describe, expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { renderMarkdown } from '../../../server/src/core/reports/document.ts'
import { buildFailureDocument } from '../../../server/src/core/reports/failure/failure-document.ts'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { renderKeyspaceDetails } from '../../../server/src/core/reports/keyspace/level-tables.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { unwrap } from '../../support/unwrap.ts'
import { runCommand } from '../cli/run-command.ts'

const workload = (load: string) => `workloads:
  - { keyspace: shop, read: QUORUM, write: QUORUM, serial: SERIAL, clients: [dc1]${load} }
`
const buildFixture = (load: string) => `
#- cluster: 2x3
#- foretell.yaml
cassandra: "5.0"
network: { links: [{ between: [dc1, dc2], roundTrip: 83ms }] }
datacenters: { dc1: { load: 777GB, capacity: { readsPerSecond: 999 }, windows: { rebuild: 59m, replace: 58m } }, dc2: { load: 777GB } }
repair: { interval: 9d, throughput: 7MB/s }
longestOutage: 2h
${workload(load)}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
CREATE TABLE shop.carts (id int PRIMARY KEY);
#- dc1/db1/cassandra.yaml
cluster_name: prod
num_tokens: 16
listen_address: 10.20.1.11
rpc_address: 10.20.1.11
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
hinted_handoff_throttle: 1024KiB
stream_throughput_outbound: 24MiB/s
compaction_throughput: 64MiB/s
write_request_timeout: 2s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12,10.20.2.11,10.20.2.12"
`
const fullFixture = buildFixture(', writesPerSecond: 4000, readsPerSecond: 3000, meanWriteSize: 333B')

/** Renders every output that shows an estimate, and returns the text that users see, by output name. */
async function renderOutputs(text: string): Promise<ReadonlyMap<string, string>> {
  const fixture = parseFixture(text)
  const snapshot = buildSnapshot(fixture)
  const files = new Map(fixture.files.map(file => [file.path, file.text]))
  const hover = (path: string, word: string) =>
    getHover(snapshot, path, files.get(path)!.indexOf(word) + 1)?.markdown ?? ''
  const outputs = new Map([
    ['page of the keyspace', renderKeyspaceDetails(snapshot.keyspaces.find(({ name }) => name === 'shop')!)],
    ['hover of a link', hover('foretell.yaml', 'roundTrip')],
  ])
  for (const name of [
    'hinted_handoff_throttle',
    'stream_throughput_outbound',
    'compaction_throughput',
    'write_request_timeout',
  ])
    outputs.set(`hover of ${name}`, hover('dc1/db1/cassandra.yaml', name))
  for (const target of ['dc:dc2', 'node:db2'])
    for (const forSeconds of [undefined, 7200, 50_000]) {
      const request = { lose: [target], ...(forSeconds === undefined ? {} : { forSeconds }) }
      const result = unwrap(buildFailureReport(snapshot, request))
      outputs.set(
        `${target} for ${forSeconds}`,
        renderMarkdown(buildFailureDocument(result, { verbose: false, showsTimeline: true })),
      )
    }
  outputs.set('check', (await runCommand(['check', '--format', 'concise'], files)).output)
  outputs.set(
    'simulate',
    (await runCommand(['simulate', '--lose', 'dc:dc2', '--for', '2h'], files, { columns: 500 })).output,
  )
  return outputs
}

const amountPattern =
  /(?:(at least|about|exactly) )?(?<![\w.])(\d+(?:\.\d+)?) (ms|s|min|h|d|bytes|KiB|MiB|GiB|kB|MB|GB|TB|%)(?:\/s)?(?!\w)/g
/**
 * Values that are not estimates: they come from foretell.yaml, a setting, a default of the version or the requested
 * outage duration. The share is what one more replica adds to three.
 */
const inputValues = new Set(
  '83 ms,777 GB,59 min,58 min,9 days,2 hours,7 MB,333 bytes,2 s,10 s,3 hours,10 days,1 hour,13.9 hours,18 s,18.4 s,27.6 s,25 MB,1 MiB,24 MiB,64 MiB,33 %'.split(
    ',',
  ),
)

describe('with all inputs in foretell.yaml', async () => {
  const outputs = await renderOutputs(fullFixture)

  test.each([...outputs.keys()])('%s shows every estimate with its precision', name => {
    const unqualified = [...outputs.get(name)!.matchAll(amountPattern)].filter(
      ([, precision, number, unit]) => precision === undefined && !inputValues.has(`${number} ${unit}`),
    )
    expect(
      unqualified.map(({ 0: text, index }) => outputs.get(name)!.slice(Math.max(0, index - 60), index + text.length)),
    ).toEqual([])
  })

  test('no estimate is zero', () => {
    for (const text of outputs.values()) expect(text).not.toMatch(/(?:at least|about|exactly) 0(?:\.0+)? /)
  })

  test('every output contains an estimate', () => {
    const withEstimates = [...outputs].filter(([, text]) => /(?:at least|about) \d/.test(text)).map(([name]) => name)
    expect(withEstimates).toEqual([...outputs.keys()])
  })
})

test('omits hint estimates when the mean write size is missing', async () => {
  const fixture = buildFixture(', writesPerSecond: 4000')
  const outputs = await renderOutputs(fixture)
  for (const [name, text] of outputs)
    expect(text, name).not.toMatch(/hint delivery (?:takes|after)|delivering the hints will take|of hints are stored/i)
  const files = parseFixture(fixture).files.map(({ path, text }) => [path, text] as const)
  const { output } = await runCommand(['simulate', '--lose', 'dc:dc2', '--for', '2h', '--verbose'], files)
  expect(output.replaceAll(/\s+/g, ' ')).toContain('the files do not state meanWriteSize for keyspace shop')
})
