/** Tests that a volume of Compose belongs to its project, which is named after its folder by default. */
import { expect, test } from 'vitest'
import { createTempFolder } from '../entry/temp-folder.ts'

const writeProject = (top = '', declare = (_: string): string => '{}'): string => `${top}
services:
  one:
    image: cassandra:5.0
    volumes: [one:/var/lib/cassandra]
  two:
    image: cassandra:5.0
    environment: [CASSANDRA_SEEDS=one]
    volumes: [two:/var/lib/cassandra]
volumes:
  one: ${declare('one')}
  two: ${declare('two')}
`

const plain = writeProject()
const external = writeProject('', () => '{ external: true }')

async function diff(from: string, to: string, after = plain, before = plain, dotEnv = ''): Promise<string> {
  const files = { [`old/${from}/compose.yaml`]: before, [`new/${to}/compose.yaml`]: after, [`new/${to}/.env`]: dotEnv }
  return (await createTempFolder(files, 'new').foretell('diff', '--base', '../old')).output.replace(/\s+/g, ' ')
}

test.each([
  ['stack', 'ops', 'top-level `name` to `stack`'],
  ['stack', '.', 'top-level `name` to `stack`'],
  ['.', 'stack', 'docker compose ls'],
])('a move from %s to %s starts the nodes on other volumes', async (from, to, help) => {
  const output = await diff(from, to)
  expect(output).toContain('change/storage-replaced')
  expect(output).toContain(help)
})

test('a new name that is not that of the folder renames the project', async () => {
  expect(await diff('stack', 'stack', writeProject('name: shop'))).toContain('change/storage-replaced')
})

test.each([
  ['the project', writeProject('name: shop')],
  ['each volume', writeProject('', name => `{ name: shop_${name} }`)],
])('at the root, %s cannot lose its name safely', async (_, named) => {
  const output = await diff('.', '.', plain, named)
  expect(output).toMatch(/error change\/storage-replaced: Node one may start without its data/)
  expect(output).toContain('Revert this edit')
})

test.each(['.', 'stack'])('the first name of a project at the root must be checked, with the file in %s', async to => {
  const output = await diff('.', to, writeProject('name: shop'))
  expect(output).toMatch(/warning change\/storage-replaced: Node one may start without its data/)
  expect(output).toContain('only if `docker compose ls` shows the project as `shop`')
})

test.each<[string, Parameters<typeof diff>]>([
  ['the folder has the name that is removed', ['shop', 'shop', plain, writeProject('name: shop')]],
  ['the file stays at the root', ['.', '.', `${plain}# edited\n`]],
  ['the folder keeps its last name', ['stack', 'ops/stack']],
  ['Compose gives both folders one name', ['My.Stack', 'mystack']],
  ['`name` gives the old name', ['stack', 'ops', writeProject('name: stack')]],
  ['a variable gives the old name', ['stack', 'ops', plain, plain, 'COMPOSE_PROJECT_NAME=stack\n']],
  ['each volume gets its old name', ['stack', 'ops', writeProject('', name => `{ name: stack_${name} }`)]],
  ['they are external', ['stack', 'ops', external, external]],
])('the volumes are kept if %s', async (_, edit) => {
  expect(await diff(...edit)).not.toContain('change/storage-replaced')
})
