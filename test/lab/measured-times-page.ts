/** Generates docs/measured-times.md, which compares the lab's committed measurements with the predictions. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { LabResults } from './lab-results.ts'
import { predictHints } from './predicted-hints.ts'

const folder = join(process.cwd(), 'test/conformance/time/lab')

export function readLabResults(): readonly LabResults[] {
  const files = readdirSync(folder).filter(name => name.endsWith('.json'))
  return files.sort().map(name => JSON.parse(readFileSync(join(folder, name), 'utf8')) as LabResults)
}

interface MeasurementComparison {
  readonly what: string
  readonly unit: string
  readonly predicted: number
  readonly measured: number
  /**
   * `above` means that the measurement exceeds a lower bound by more than the margin, as on a busy machine. That does
   * not refute the bound.
   */
  readonly verdict: 'agrees' | 'above' | 'refuted'
}
type Measurement = Omit<MeasurementComparison, 'verdict'>

const createMeasurement = (what: string, unit: string, predicted: number, measured: number): Measurement => ({
  what,
  unit,
  predicted,
  measured,
})

/**
 * Compares with an exact prediction. The small margin allows for the header of each hint file, which is not predicted.
 */
const compareExact = (measurement: Measurement): MeasurementComparison => ({
  ...measurement,
  verdict:
    measurement.measured >= measurement.predicted && measurement.measured <= measurement.predicted * 1.001
      ? 'agrees'
      : 'refuted',
})

function compareLowerBound(measurement: Measurement, max: number, min = measurement.predicted): MeasurementComparison {
  if (measurement.measured < min || !Number.isFinite(measurement.measured))
    return { ...measurement, verdict: 'refuted' }
  return { ...measurement, verdict: measurement.measured > max ? 'above' : 'agrees' }
}

const operationLabels: Readonly<Record<string, string>> = {
  lwt: 'LWT',
  lwtNotApplied: 'LWT that does not apply',
  serialRead: 'read',
}

export function compareMeasurements(
  results: LabResults,
): Readonly<Record<'hints' | 'requests', readonly MeasurementComparison[]>> {
  const { hints, cap, secondOutage, requests } = results
  const prediction = predictHints(results)
  const delivery = Math.round(prediction.hints.deliverySeconds * 10) / 10
  return {
    hints: [
      compareExact(createMeasurement(`stored for ${hints.writes} writes`, 'B', prediction.hints.bytes, hints.bytes)),
      compareLowerBound(
        createMeasurement('their delivery, first to last', 's', delivery, hints.deliverySeconds),
        1.1 * delivery,
        delivery - 2,
      ),
      compareLowerBound(
        createMeasurement(`stored for ${cap.writes} writes under a cap`, 'B', prediction.cap.bytes, cap.bytes),
        1.5 * prediction.cap.bytes,
      ),
      compareExact(
        createMeasurement(
          `stored for ${cap.furtherWrites} further writes`,
          'B',
          prediction.cap.furtherBytes,
          cap.furtherBytes,
        ),
      ),
      ...secondOutage.map(({ isPersistent, writes, hinted }, index) =>
        compareExact(
          createMeasurement(
            `${writes} writes of a second outage, hint_window_persistent_enabled: ${isPersistent}`,
            'hints',
            prediction.secondOutageHints[index]!,
            hinted,
          ),
        ),
      ),
    ],
    requests: requests.map(({ client, operation, level, serial, paxos, foretoldMs, measuredMs }) => {
      const levelText = serial && serial !== level ? `${serial}, commit at ${level}` : level
      const what = `from ${client}: ${operationLabels[operation] ?? operation} at ${levelText}${paxos ? `, paxos ${paxos}` : ''}`
      return compareLowerBound(createMeasurement(what, 'ms', foretoldMs, measuredMs), 1.1 * foretoldMs + 50)
    }),
  }
}

function renderTable(header: string, rows: readonly MeasurementComparison[]): string {
  const lines = rows.map(({ what, unit, predicted, measured }) => {
    const predictedText = predicted === 0 && unit === 'ms' ? 'no trip' : `${predicted} ${unit}`
    return `| ${what} | ${predictedText} | ${measured} ${unit} | ${predicted > 0 ? (measured / predicted).toFixed(2) : '–'} |`
  })
  return [`| ${header} | measured | ratio |`, '|---|--:|--:|--:|', ...lines].join('\n')
}

const introduction = `# Measured times

Made by \`UPDATE=1 node test/lab/run.mjs --latency RELEASE…\` from real nodes on one machine. Do not edit.

Two nodes stand in dc1 and one in dc2, each with a copy of everything. A relay delays what passes between the datacenters.

* **Requests**: the shortest of twelve counts, with the dynamic snitch off. It must lie between the floor and 1.1 × the floor + 50 ms.
* **Hints** are of a row with a key and 1000 bytes. Clients got no error for any write whose hint was dropped.
* **Delivery** is timed by reading the first and the last row. It may end a little early: the throttle saves up one second, and does not count the 12 bytes around each hint.
* **The cap** (max_hints_size_per_host) is compared with files, so it is passed by what one flush brings.
* **The second outage** begins while hints of the first one, older than max_hint_window, still wait.`

export function renderMeasuredTimesPage(results: readonly LabResults[]): string {
  const sections = results.flatMap(result => {
    const { hints, requests } = compareMeasurements(result)
    return [
      `## Cassandra ${result.version}, round trip of ${result.delayMillis} ms`,
      renderTable('hints | foretold', hints),
      renderTable('request | foretold, at least', requests),
    ]
  })
  return `${[introduction, ...sections].join('\n\n')}\n`
}
