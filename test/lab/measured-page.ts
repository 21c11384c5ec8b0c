/** docs/measured-times.md: what the lab measured beside what is foretold, made of the results that are committed. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { foretoldHints } from './foretold-hints.ts'
import type { LabResults } from './lab-results.ts'

const folder = join(process.cwd(), 'test/conformance/time/lab')

export function labResults(): readonly LabResults[] {
  const files = readdirSync(folder).filter(name => name.endsWith('.json'))
  return files.sort().map(name => JSON.parse(readFileSync(join(folder, name), 'utf8')) as LabResults)
}

interface Compared {
  readonly what: string
  readonly unit: string
  readonly foretold: number
  readonly measured: number
  /** `above`: more than the margin over a floor, as on a busy machine. That refutes no floor. */
  readonly verdict: 'agrees' | 'above' | 'refuted'
}
type Pair = Omit<Compared, 'verdict'>

const pair = (what: string, unit: string, foretold: number, measured: number): Pair => ({
  what,
  unit,
  foretold,
  measured,
})

/** Files of hints have a header each, which is not foretold. */
const equal = (one: Pair): Compared => ({
  ...one,
  verdict: one.measured >= one.foretold && one.measured <= one.foretold * 1.001 ? 'agrees' : 'refuted',
})

function floor(one: Pair, most: number, least = one.foretold): Compared {
  if (one.measured < least || !Number.isFinite(one.measured)) return { ...one, verdict: 'refuted' }
  return { ...one, verdict: one.measured > most ? 'above' : 'agrees' }
}

const operationWords: Readonly<Record<string, string>> = {
  lwt: 'LWT',
  lwtNotApplied: 'LWT that does not apply',
  serialRead: 'read',
}

export function comparisonsOf(results: LabResults): Readonly<Record<'hints' | 'requests', readonly Compared[]>> {
  const { hints, cap, secondOutage, requests } = results
  const told = foretoldHints(results)
  const delivery = Math.round(told.hints.deliverySeconds * 10) / 10
  return {
    hints: [
      equal(pair(`stored for ${hints.writes} writes`, 'B', told.hints.bytes, hints.bytes)),
      floor(pair('their delivery, first to last', 's', delivery, hints.deliverySeconds), 1.1 * delivery, delivery - 2),
      floor(pair(`stored for ${cap.writes} writes under a cap`, 'B', told.cap.bytes, cap.bytes), 1.5 * told.cap.bytes),
      equal(pair(`stored for ${cap.furtherWrites} further writes`, 'B', told.cap.furtherBytes, cap.furtherBytes)),
      ...secondOutage.map(({ isPersistent, writes, hinted }, at) =>
        equal(
          pair(
            `${writes} writes of a second outage, hint_window_persistent_enabled: ${isPersistent}`,
            'hints',
            told.hintedAgain[at]!,
            hinted,
          ),
        ),
      ),
    ],
    requests: requests.map(({ client, operation, level, serial, paxos, foretoldMs, measuredMs }) => {
      const at = serial && serial !== level ? `${serial}, commit at ${level}` : level
      const what = `from ${client}: ${operationWords[operation] ?? operation} at ${at}${paxos ? `, paxos ${paxos}` : ''}`
      return floor(pair(what, 'ms', foretoldMs, measuredMs), 1.1 * foretoldMs + 50)
    }),
  }
}

function tableOf(head: string, rows: readonly Compared[]): string {
  const lines = rows.map(({ what, unit, foretold, measured }) => {
    const told = foretold === 0 && unit === 'ms' ? 'no trip' : `${foretold} ${unit}`
    return `| ${what} | ${told} | ${measured} ${unit} | ${foretold > 0 ? (measured / foretold).toFixed(2) : '–'} |`
  })
  return [`| ${head} | measured | ratio |`, '|---|--:|--:|--:|', ...lines].join('\n')
}

const introduction = `# Measured times

Made by \`UPDATE=1 node test/lab/run.mjs --latency RELEASE…\` from real nodes on one machine. Do not edit.

Two nodes stand in dc1 and one in dc2, each with a copy of everything. A relay delays what passes between the datacenters.

* **Requests**: the shortest of twelve counts, with the dynamic snitch off. It must lie between the floor and 1.1 × the floor + 50 ms.
* **Hints** are of a row with a key and 1000 bytes. Clients got no error for any write whose hint was dropped.
* **Delivery** is timed by reading the first and the last row. It may end a little early: the throttle saves up one second, and does not count the 12 bytes around each hint.
* **The cap** (max_hints_size_per_host) is compared with files, so it is passed by what one flush brings.
* **The second outage** begins while hints of the first one, older than max_hint_window, still wait.`

export function measuredPage(results: readonly LabResults[]): string {
  const parts = results.flatMap(one => {
    const { hints, requests } = comparisonsOf(one)
    return [
      `## Cassandra ${one.version}, round trip of ${one.delayMillis} ms`,
      tableOf('hints | foretold', hints),
      tableOf('request | foretold, at least', requests),
    ]
  })
  return `${[introduction, ...parts].join('\n\n')}\n`
}
