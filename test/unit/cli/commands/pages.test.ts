/** Tests the commands that print help, rule documentation and schemas, and the `init` and `tokens` generators. */
import { expect, test } from 'vitest'
import { cliCommands } from '../../../../server/src/cli/arguments/command-names.ts'
import { commandTable } from '../../../../server/src/cli/arguments/command-table.ts'
import { healthyCluster } from '../../../support/fixture.ts'
import { runCommand } from '../run-command.ts'

const noFiles = new Map<string, string>()

test.each(cliCommands)('%s --help fits in 80 columns and lists every option', async command => {
  const { output, status } = await runCommand([command, '--help'], noFiles)
  expect(status).toBe(0)
  expect(output.startsWith(`Usage: foretell ${command}`)).toBe(true)
  const listedOptions = [...output.matchAll(/^ {2}(?:-\w, )?--([\w-]+)/gm)].map(([, name]) => name)
  expect(listedOptions).toEqual(Object.keys(commandTable[command].options))
  expect(Math.max(...output.split('\n').map(line => line.length))).toBeLessThanOrEqual(80)
})

test('--help without a command lists all commands', async () => {
  const { output, status } = await runCommand(['--help'], noFiles)
  expect(status).toBe(0)
  for (const command of cliCommands) expect(output).toContain(`foretell ${command}`)
  expect((await runCommand([], noFiles)).status).toBe(2)
})

test('rules --format json lists the severities, certainty and versions of a rule', async () => {
  const { version, rules } = JSON.parse((await runCommand(['rules', '--format', 'json'], noFiles)).output)
  expect(version).toBe(1)
  expect(rules.find(({ id }: { id: string }) => id === 'syntax/foretell-unreadable')).toMatchObject({
    severities: ['error', 'warning'],
    certainty: 'proven',
    releases: 'all',
  })
})

test('schema prints the JSON schema of foretell.yaml', async () => {
  expect(JSON.parse((await runCommand(['schema'], noFiles)).output)).toMatchObject({
    title: 'foretell.yaml',
    type: 'object',
  })
})

test('schema prints the JSON schema of cassandra.yaml for a version', async () => {
  expect(JSON.parse((await runCommand(['schema', '5.0'], noFiles)).output)).toMatchObject({
    type: 'object',
    additionalProperties: false,
  })
})

test('init proposes a foretell.yaml that check accepts', async () => {
  const files = new Map([
    ...healthyCluster(2, 3),
    [
      'schema.cql',
      "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};\n",
    ] as const,
  ])
  const { output } = await runCommand(['init'], files)
  expect(output).toContain('workloads:')
  const checkResult = await runCommand(['check', '--format', 'json'], new Map([...files, ['foretell.yaml', output]]))
  expect(
    JSON.parse(checkResult.output).findings.filter(
      ({ rule }: { rule: string }) => rule === 'syntax/foretell-unreadable',
    ),
  ).toEqual([])
  expect((await runCommand(['init', '--write'], new Map([...files, ['foretell.yaml', output]]))).status).toBe(2)
})

test('tokens generates a balanced ring, and the same ring for the same seed', async () => {
  const planTokens = async (...args: string[]) =>
    JSON.parse((await runCommand(['tokens', '--format', 'json', '--nodes', '6', ...args], noFiles)).output)
  const defaultPlan = await planTokens()
  expect(defaultPlan.nodes.map(({ tokens }: { tokens: string[] }) => tokens.length)).toEqual([16, 16, 16, 16, 16, 16])
  expect(defaultPlan.busiest).toBeLessThan(1.2)
  expect(await planTokens('--seed', '1')).toEqual(defaultPlan)
  expect(await planTokens('--seed', '2')).not.toEqual(defaultPlan)
  expect((await runCommand(['tokens'], noFiles)).errorOutput).toContain('--nodes')
})
