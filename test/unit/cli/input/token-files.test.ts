/** Tests that token files referenced by foretell.yaml make simulations exact. Without them, only bounds are known. */
import { expect, test } from 'vitest'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { healthyCluster } from '../../../support/fixture.ts'
import { runCommand } from '../run-command.ts'

const cluster = new Map([
  ...healthyCluster(1, 4),
  ['schema.cql', "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};\n"] as const,
])
const nodeNames = ['db1', 'db2', 'db3', 'db4']
const createConfig = (getTokenPath: (name: string) => string) =>
  `version: 1\nnodes:\n${nodeNames.map(name => `  ${name}: { tokens: ${getTokenPath(name)} }\n`).join('')}`
const getAddress = (name: string) =>
  /^listen_address: (\S+)/m.exec([...cluster].find(([path]) => path.includes(`${name}/`))![1])![1]!
const ringOutput = nodeNames.map((name, i) => `${getAddress(name)}  r1  Up  Normal  1.5 GiB  ?  ${i * 1000}\n`).join('')

async function simulateBasis(extraFiles: Iterable<readonly [string, string]>, ...args: string[]) {
  const result = await runCommand(
    ['simulate', '--format', 'json', '--lose', 'node:db1', '--lose', 'node:db2', '--level', 'QUORUM', ...args],
    [...cluster, ...extraFiles],
  )
  const [clusterReport] = JSON.parse(result.output).clusters
  return {
    basis: [...new Set(clusterReport.outcomes.map((outcome: { ring: { basis: string } }) => outcome.ring.basis))],
    unknown: clusterReport.unknown as { fact: string; why: string }[],
  }
}

test('one token file per node gives exact results', async () => {
  expect((await simulateBasis([])).basis).not.toEqual(['exact'])
  const files = nodeNames.map((name, i) => [`tokens/${name}.txt`, `# ring\n${i * 1000}\n`] as const)
  expect(await simulateBasis([['foretell.yaml', createConfig(name => `tokens/${name}.txt`)], ...files])).toMatchObject({
    basis: ['exact'],
  })
})

test('shared nodetool ring output gives exact results, even if it is excluded or --config is in another folder', async () => {
  const text = `${createConfig(() => './ring.log')}exclude: ['ring.log']\n`
  expect(
    await simulateBasis([
      ['foretell.yaml', text],
      ['ring.log', ringOutput],
    ]),
  ).toMatchObject({ basis: ['exact'] })
  expect(
    await simulateBasis(
      [
        ['ops/f.yaml', createConfig(() => 'ring.txt')],
        ['ops/ring.txt', ringOutput],
      ],
      '--config',
      'ops/f.yaml',
    ),
  ).toMatchObject({ basis: ['exact'] })
})

test('an unreadable token file leaves the tokens unknown and gives the reason', async () => {
  const { basis, unknown } = await simulateBasis([['foretell.yaml', createConfig(name => `${name}.txt`)]])
  expect(basis).not.toEqual(['exact'])
  expect(unknown).toContainEqual(
    expect.objectContaining({
      fact: 'tokens of db2',
      why: 'the token file db2.txt cannot be read: no such file or folder',
    }),
  )
  const workspace = createWorkspace()
  const files = new Map([...cluster, ['foretell.yaml', createConfig(() => 'tokens.txt')]])
  workspace.apply({ set: [...files].map(([path, text]) => ({ path, text })) })
  const getReasons = () =>
    workspace.snapshot().nodes.map(({ tokens }) => (tokens.kind === 'unknown' ? tokens.reason : tokens.kind))
  expect(getReasons()[0]).toBe('the token file tokens.txt cannot be read')
  workspace.apply({ set: [{ path: 'tokens.txt', text: 'so many words\n' }] })
  expect(getReasons()[0]).toMatch(/line 1 /)
  workspace.apply({ set: [{ path: 'tokens.txt', text: ringOutput.split('\n')[0]! }] })
  expect(getReasons()).toEqual([
    'known',
    ...Array.from({ length: 3 }, () => "tokens.txt has no row for this node's address"),
  ])
  // Editing only the token file updates the nodes.
  workspace.apply({ set: [{ path: 'tokens.txt', text: ringOutput }] })
  expect(workspace.snapshot().nodes.map(({ tokenCount }) => tokenCount.kind === 'known' && tokenCount.value)).toEqual([
    1, 1, 1, 1,
  ])
  expect(workspace.snapshot().nodes.map(({ tokens }) => tokens.kind === 'known' && tokens.span?.file.path)).toContain(
    'tokens.txt',
  )
})
