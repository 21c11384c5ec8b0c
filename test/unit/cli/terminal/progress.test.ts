/** Tests the progress line of long commands. */
import { expect, test } from 'vitest'
import { createProgressLine } from '../../../../server/src/cli/terminal/progress.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { runCommand } from '../run-command.ts'

function createTerminal(columns: number | undefined, mayBeParsed = false) {
  const terminal = { millis: 0, written: [] as string[] }
  const line = createProgressLine({
    getElapsedMillis: () => terminal.millis,
    getColumns: () => columns,
    mayBeParsed,
    write: text => void terminal.written.push(text),
  })
  return { terminal, line }
}

test('appears at once, shows steps after a delay and at intervals, and leaves nothing behind', () => {
  const { terminal, line } = createTerminal(80)
  line.show('Reading')
  terminal.millis = 1999
  line.show('Reading')
  terminal.millis = 2000
  line.show('Simulating', '1 of 3')
  line.show('Simulating', '2 of 3')
  line.show('Writing')
  line.clear()
  line.clear()
  expect(terminal.written).toEqual(['\rAnalyzing…', '\rSimulating: 1 of 3…', '\rWriting…           ', '\r        \r'])
})

test('a short run writes nothing beside a result that a program may read', () => {
  const { terminal, line } = createTerminal(80, true)
  line.show('Reading')
  terminal.millis = 2000
  line.show('Simulating')
  expect(terminal.written).toEqual(['\rSimulating…'])
})

test('writes nothing unless the output is a terminal', () => {
  const { terminal, line } = createTerminal(undefined)
  terminal.millis = 60_000
  line.show('Simulating')
  line.clear()
  expect(terminal.written).toEqual([])
})

test('stays on one line and passes no control characters from file names', () => {
  const { terminal, line } = createTerminal(20)
  terminal.millis = 2000
  line.show('Reading', `a\n\u001b[2J${'x'.repeat(50)}`)
  const text = terminal.written[0]!.slice(1)
  expect(text).toHaveLength(19)
  expect([...text].filter(character => character < ' ')).toEqual([])
})

const { files } = parseFixture(`#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`)

test.each([
  [['check'], 'Running rules: checking keyspace shop'],
  [['resilience'], 'Finding the smallest failing sets: keyspace shop, QUORUM in dc1'],
  [['report', '-o', 'page.html'], 'Simulating failures: 8 of 8 in prod'],
])('%s reports its steps', async (argv, expected) => {
  const steps: string[] = []
  const showProgress = (phase: string, step?: string) => void steps.push(`${phase}: ${step}`)
  await runCommand(
    [...argv, '.'],
    files.map(({ path, text }) => [path, text] as const),
    { showProgress },
  )
  expect(steps).toContain(expected)
})
