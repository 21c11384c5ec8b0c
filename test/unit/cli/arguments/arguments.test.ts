/** Tests that the argument parser gives each option the type and default that the command table declares. */
import { expect, test } from 'vitest'
import { parseCliArguments } from '../../../../server/src/cli/arguments/arguments.ts'
import { cliCommands } from '../../../../server/src/cli/arguments/command-names.ts'
import { commandTable } from '../../../../server/src/cli/arguments/command-table.ts'

test('omitted options get their defaults', () => {
  expect(parseCliArguments('nodes', []).values).toStrictEqual({
    settings: [],
    verbose: false,
    'require-complete': false,
    format: 'pretty',
    cassandra: undefined,
    config: undefined,
    cluster: undefined,
  })
})

test('integers are converted, and the last of repeated values wins', () => {
  const { values } = parseCliArguments('tokens', ['--nodes', 'x', '--nodes=6', '--seed', '0'])
  expect(values).toMatchObject({ nodes: 6, seed: 0, factor: 3, racks: undefined })
})

test('a value may start with a dash only if it is inline or a lone dash', () => {
  expect(parseCliArguments('replicas', ['--key=-1', '--key', '-']).values.key).toEqual(['-1', '-'])
  expect(() => parseCliArguments('replicas', ['--key', '-1'])).toThrow('Option --key requires a value.')
})

test('arguments after -- are positional', () => {
  expect(parseCliArguments('check', ['-q', '--', '--fix'])).toMatchObject({
    values: { quiet: true, fix: false },
    positionals: ['--fix'],
  })
})

test.each(['--constructor', '--__proto__'])('%s is an unknown option', option => {
  expect(() => parseCliArguments('check', [option])).toThrow(`Unknown option "${option}"`)
})

test('every example in the help parses', () => {
  for (const command of cliCommands)
    for (const example of commandTable[command].examples) {
      const [argv = ''] = example.split(`foretell ${command}`)[1]!.split(/[>)]/)
      expect(() => parseCliArguments(command, argv.match(/"[^"]*"|\S+/g) ?? []), example).not.toThrow()
    }
})
