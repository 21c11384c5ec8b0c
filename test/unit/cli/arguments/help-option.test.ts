/** Every command prints its help for `-h` and `--help`, wherever the option stands. */

import { expect, test } from 'vitest'
import { runCommand } from '../run-command.ts'

test.each(['check -h', 'check --help', 'simulate --lose db1 -h'])('foretell %s', async command => {
  const argv = command.split(' ')
  const { output } = await runCommand(['help', argv[0]!], [])
  expect(output).toContain(`foretell ${argv[0]} `)
  expect(await runCommand(argv, [])).toMatchObject({ status: 0, output, errorOutput: '' })
})

test('an unknown command has no help', async () => {
  expect(await runCommand(['chek', '-h'], [])).toMatchObject({
    status: 2,
    errorOutput: expect.stringContaining('Unknown command "chek"'),
  })
})
