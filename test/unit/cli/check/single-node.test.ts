/** Tests that `check` leaves out the notices about the clients of a single node, and who still gets them. */
import { expect, test } from 'vitest'
import { runCommand } from '../run-command.ts'

const files = [
  ['compose.yaml', 'services:\n  db:\n    image: cassandra:5.0\n'],
  ['app.py', 'from cassandra.cluster import Cluster\nsession = Cluster(["db.example.org"]).connect("shop")\n'],
] as const
const check = async (options: readonly string[], more: readonly (readonly [string, string])[] = []) => {
  const { output, errorOutput } = await runCommand(['check', ...options], [...files, ...more])
  return output + errorOutput
}

test.each(['pretty', 'concise', 'github', 'markdown'])('the %s format has no notice', async format => {
  expect(await check(['--format', format])).not.toContain('app.py')
})

test.each([['--format', 'json'], ['--verbose'], ['--require-complete']])('%s keeps the entry', async (...options) => {
  expect(await check(options)).toContain('app.py')
})

test('a goal brings the notice back, and other input is always listed', async () => {
  expect(await check([], [['foretell.yaml', 'assertions:\n  - shop survives any 1 node\n']])).toContain('app.py')
  expect(await check([], [['main.tf', 'resource "aws_instance" "cassandra" {}\n']])).toContain('main.tf')
})
