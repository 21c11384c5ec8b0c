/**
 * Benchmark: a 5 MB CQL dump with 50,000 INSERT statements.
 *
 * Measures the time from text to keyspaces, findings and line numbers, compared with reading every character once.
 * Prints the results and asserts nothing.
 */

import { looksLikeCql } from '../../server/src/core/syntax/cql/detection.ts'
import { parseCql } from '../../server/src/core/syntax/cql/parser.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'

const createStatements = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
CREATE TABLE shop.orders (id uuid PRIMARY KEY, customer text, note text, total decimal);
`
const rows = Array.from(
  { length: 50_000 },
  (_, i) =>
    `INSERT INTO shop.orders (id, customer, note, total) VALUES (uuid(), 'name ${i}', 'it''s ${i}; ok', ${i}.5);`,
)
const alterStatement = "\nALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"
const dump = createStatements + rows.join('\n') + alterStatement

const benchmarks: Readonly<Record<string, (text: string) => unknown>> = {
  'reading every character once': text => {
    let sum = 0
    for (let i = 0; i < text.length; i++) sum = (sum + text.charCodeAt(i)) | 0
    return sum
  },
  'recognise and parse': text => looksLikeCql(text) && parseCql({ path: 'dump.cql', text }),
  'workspace: text to findings': text => {
    const workspace = createWorkspace({ today: '2026-06-01' })
    workspace.apply({ set: [{ path: 'dump.cql', text }] })
    return workspace.snapshot().findings
  },
}

/**
 * The best time of each benchmark, in milliseconds. Runs are interleaved, and each gets a new string to avoid cache
 * hits.
 */
const bestTimes = new Map<string, number>()
for (let run = 0; run < 25; run++) {
  for (const [label, benchmark] of Object.entries(benchmarks)) {
    const text = Buffer.from(dump).toString('latin1')
    const start = performance.now()
    benchmark(text)
    bestTimes.set(label, Math.min(bestTimes.get(label) ?? Number.POSITIVE_INFINITY, performance.now() - start))
  }
}

const [baselineMillis] = bestTimes.values()
console.log(`${(dump.length / 1e6).toFixed(1)} MB, ${rows.length} INSERTs`)
for (const [label, milliseconds] of bestTimes)
  console.log(
    `${label.padEnd(32)} ${milliseconds.toFixed(1).padStart(7)} ms  ${(milliseconds / baselineMillis!).toFixed(2).padStart(6)} × reading`,
  )
