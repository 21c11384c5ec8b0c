/**
 * Tests `foretell calculate`: plain numbers in JSON, labeled estimates with their precision in text, and invalid input.
 */
import { describe, expect, test } from 'vitest'
import { calculationNames } from '../../../../server/src/core/calculator/run-calculation.ts'
import { runCommand } from '../run-command.ts'

const noFiles = new Map<string, string>()
const calculate = (name: string, inputs: object, ...args: string[]) =>
  runCommand(['calculate', name, '--input', '-', ...args], noFiles, { standardInput: JSON.stringify(inputs) })

const outage = {
  release: '5.0',
  nodes: { dc1: 6, dc2: 6 },
  replication: { dc1: 3, dc2: 3 },
  lost: { dc2: 6 },
  writeDatacenters: ['dc1'],
  writesPerS: 5000,
  mutationBytes: 400,
  outageS: 7200,
}

test('prints the hint estimates for a two-hour datacenter outage', async () => {
  const { output, status } = await calculate('hints', outage)
  expect(output).toBe(`  Hints stored   about 7.6 GB on each coordinator, over about 2 hours
  Delivery time  at least 11 hours, starting up to 20 s after the nodes are back
  Delivery rate  about 95 kB/s from each coordinator to each node, limited by
                 hinted_handoff_throttle divided by the number of other nodes
  Second outage  no hints will be stored if the same nodes go down again from
                 about 3 hours to at least 13 hours after the first outage began
                 (hint_window_persistent_enabled)
  Repair         not needed if all hints are delivered
  Assumption     Cassandra 5.0 defaults for hinted_handoff_throttle,
                 max_hints_delivery_threads, max_hint_window,
                 max_hints_size_per_host, phi_convict_threshold
`)
  expect(status).toBe(0)
})

test('says that a repair is needed if hints are disabled', async () => {
  const { output } = await calculate('hints', { ...outage, settings: { hintsEnabled: false } })
  expect(output).toMatch(/^ {2}Hints stored +none\n {2}Repair +needed/)
})

test('prints plain values with --format json', async () => {
  const { output } = await calculate('hints', outage, '--format', 'json')
  expect(JSON.parse(output)).toMatchObject({ hintBytes: 423, hintedS: 7200, repairOwed: false, capReachedS: null })
})

test('reads the inputs from a file', async () => {
  const files = new Map([['links.json', '{"legsMs": [90, 240]}']])
  const { output } = await runCommand(['calculate', 'detour', '--input', 'links.json'], files)
  expect(output).toBe('  Round trip  at least 330 ms, the sum over all links\n')
})

test('help lists the required and optional inputs of each calculation', async () => {
  const { output } = await runCommand(['calculate', '--help'], noFiles)
  for (const name of calculationNames) expect(output).toContain(`\n  ${name} `)
  expect(output).toMatch(/hintBytes .*\n +Required: mutationBytes\n +Optional: gcGraceS \(864000\)\n/)
})

describe('exits with 2 and gives a reason', () => {
  const getErrorOutput = async (name: string, inputs: object) => {
    const result = await calculate(name, inputs)
    expect(result.status).toBe(2)
    return result.errorOutput
  }
  test('for an unknown or missing calculation name', async () => {
    expect(await getErrorOutput('hint', {})).toContain('Did you mean "hints"?')
    const { errorOutput: missingName } = await runCommand(['calculate'], noFiles)
    expect(missingName).toContain('Specify a calculation. Usage: foretell calculate NAME --input FILE')
    expect(missingName).toMatch(/notice +Time until a failed node is marked down/)
    for (const name of calculationNames) expect(missingName).toContain(`  ${name}  `)
  })
  test('for an unknown input', async () => {
    expect(await getErrorOutput('hints', { ...outage, writesPerSec: 1 })).toContain('Did you mean "writesPerS"?')
  })
  test('for an unknown setting', async () => {
    expect(await getErrorOutput('hints', { ...outage, settings: { pi: 3 } })).toContain('Unknown input "settings.pi"')
  })
  test('for a missing or invalid input', async () => {
    expect(await getErrorOutput('hints', { ...outage, writesPerS: 'many' })).toContain(
      '"writesPerS" for calculation hints. Expected a number.',
    )
    expect(await getErrorOutput('detour', {})).toContain('legsMs')
    expect(await getErrorOutput('wg', { mtu: 20 })).toContain('an MTU of at least 576 bytes')
  })
  test('for invalid JSON and for a missing file', async () => {
    const invalidJson = await runCommand(['calculate', 'wg', '--input', '-'], noFiles, { standardInput: 'mtu 1420' })
    expect(invalidJson.errorOutput).toContain('not valid JSON')
    const missingFile = await runCommand(['calculate', 'wg', '--input', 'gone.json'], noFiles)
    expect(missingFile.errorOutput).toContain('gone.json: no such file')
  })
})
