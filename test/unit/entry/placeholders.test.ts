/** Tests that Foretell's own placeholders are errors and are filled in once, and that a user's template stays quiet. */
import { describe, expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { computeRename } from '../../../server/src/core/editor/rename/rename.ts'
import { getWireGuardHover } from '../../../server/src/core/editor/wireguard/hover.ts'
import { createKey } from '../../support/file-editor.ts'
import { createPublicKey } from '../../support/orders-cluster.ts'
import { createRepository, type Repository } from './repository.ts'

const tunnels = /wg0\.conf$/
const keyOfDb3 = /(?<=# db3\n\[Peer\]\nPublicKey = ).*/
const variable = '${DB3_PUBLIC_KEY}'
const newKey = createPublicKey('new')

async function createMesh(placeholder = variable, paths = tunnels): Promise<Repository> {
  const repository = await createRepository('east:4')
  repository.replace(paths, keyOfDb3, placeholder)
  return repository
}

const countFilesWith = (repository: Repository, text: string) =>
  repository.list(tunnels).filter(path => repository.read(path).includes(text)).length

describe.each([variable, '<public-key-of-db3>'])('%s', placeholder => {
  test('is an error, and closes the gate', async () => {
    const repository = await createMesh(placeholder)
    const { status, output } = await repository.foretell('check')
    expect([status, output]).toEqual([1, expect.stringContaining('error wireguard/unfilled-values')])
    expect((await repository.foretell('simulate', '--lose', 'db4', '--fail-on-outage')).status).toBe(1)
  })

  test('is filled in by --fix once a twin has a value', async () => {
    const repository = await createMesh(placeholder)
    repository.replace(/db1\/wg0/, placeholder, newKey)
    expect((await repository.foretell('check', '--fix')).status).toBe(0)
    expect(countFilesWith(repository, newKey)).toBe(3)
  })

  test('is filled in everywhere by rename', async () => {
    const snapshot = (await createMesh(placeholder)).snapshot()
    const path = 'hosts/db1/wg0.conf'
    const offset = snapshot.parsed.get(path)!.file.text.indexOf(placeholder) + 3
    const rename = (name: string) => runToCompletion(computeRename(snapshot, path, offset, name))
    expect(rename(newKey)).toMatchObject({ value: { edits: Array(3).fill({ newText: newKey }) } })
    expect(rename('no key')).toMatchObject({ ok: false })
  })

  test('keeps the hover from promising any tunnel of its file', async () => {
    const snapshot = (await createMesh(placeholder, /db1\/wg0/)).snapshot()
    const path = 'hosts/db2/wg0.conf'
    const hover = getWireGuardHover(snapshot, path, snapshot.parsed.get(path)!.file.text.indexOf('[Peer]') + 2)
    expect(JSON.stringify(hover)).toContain('cannot come up until the placeholders in the file of host db1')
  })
})

test('an endpoint is copied without its port', async () => {
  const repository = await createRepository('east:4')
  repository.replace(tunnels, '198.51.100.3:', '${DB3_ENDPOINT}:')
  repository.replace(/db1\/wg0/, '${DB3_ENDPOINT}', '203.0.113.7')
  await repository.foretell('check', '--fix')
  expect(countFilesWith(repository, 'Endpoint = 203.0.113.7:51820\n')).toBe(3)
})

describe('nothing is copied', () => {
  test('if the filled twins disagree', async () => {
    const repository = await createMesh()
    repository.replace(/db1\/wg0/, variable, newKey)
    repository.replace(/db2\/wg0/, variable, createKey('other'))
    await repository.foretell('check', '--fix')
    expect(countFilesWith(repository, variable)).toBe(1)
  })

  test.each([false, true])('from a file that still has the old key (committed: %s)', async isCommitted => {
    const repository = await createMesh(variable, /db[12]\/wg0/)
    if (isCommitted) repository.commit()
    await repository.foretell('check', '--fix')
    expect(countFilesWith(repository, variable)).toBe(2)
  })

  test('for a preshared key', async () => {
    const repository = await createRepository('east:4')
    repository.replace(/db1\/wg0/, /(?<=# db3\n\[Peer\]\n)/, 'PresharedKey = <preshared-key-of-db3>\n')
    repository.replace(/db2\/wg0/, /(?<=# db3\n\[Peer\]\n)/, `PresharedKey = ${newKey}\n`)
    await repository.foretell('check', '--fix')
    expect(countFilesWith(repository, newKey)).toBe(1)
  })
})

test.each<[string, (repository: Repository) => void]>([
  ['has another variable', ({ replace }) => replace(tunnels, /(?<=MTU = )\d+/, '${MTU}')],
  ['is not named after its host', ({ replace }) => replace(tunnels, variable, '${THIRD_PUBLIC_KEY}')],
  ['is rendered', ({ write }) => write('deploy.sh', 'envsubst < hosts/$1/wg0.conf > /etc/wireguard/wg0.conf\n')],
  [
    'has variables for all hosts',
    ({ replace }) => {
      for (const number of [1, 2, 4])
        replace(tunnels, new RegExp(`(?<=# db${number}\\n\\[Peer\\]\\nPublicKey = ).*`), `\${DB${number}_PUBLIC_KEY}`)
    },
  ],
])('a template that %s is quiet', async (_, edit) => {
  const repository = await createMesh()
  edit(repository)
  expect((await repository.foretell('check')).output).not.toContain('unfilled-values')
})

test('a private key is a placeholder beside hosts that load theirs from a file', async () => {
  const repository = await createRepository('east:3')
  repository.replace(/db2\/wg0\.conf/, /^PostUp.*/m, 'PrivateKey = ${DB2_PRIVATE_KEY}')
  expect(await repository.foretell('check')).toEqual({ status: 1, output: expect.stringContaining('not filled in') })
})
