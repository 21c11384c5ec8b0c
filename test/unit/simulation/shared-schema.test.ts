/** Tests a schema that a one-node development cluster shares with the real cluster, and a schema that fits neither. */
import { expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { getCodeLenses } from '../../support/code-lenses.ts'
import { createCluster, createKeyspace, runText } from './simulation-fixtures.ts'

const files = {
  'compose.yaml': 'services:\n  db:\n    image: cassandra:5.0\n    environment: { CASSANDRA_CLUSTER_NAME: dev }\n',
  ...createCluster({ east: 'abc' }),
  'db/schema.cql': createKeyspace('shop', 3),
}

test('the real cluster comes first', async () => {
  expect((await runText(files, 'resilience')).match(/^Cluster \w+/gm)).toEqual(['Cluster prod', 'Cluster dev'])
})

test('the hover and the code lenses describe the real cluster', () => {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: Object.entries(files).map(([path, text]) => ({ path, text })) })
  const snapshot = workspace.snapshot()
  expect(getCodeLenses(snapshot, 'db/schema.cql').map(({ title }) => title)).toEqual([
    'prod: LOCAL_QUORUM tolerates 1 node down, or a lost rack',
    'Simulate failure…',
  ])
  expect(getHover(snapshot, 'db/schema.cql', 'CREATE KEYSPACE s'.length)?.markdown).toContain('for cluster **prod**')
})

test('the lens of the weaker cluster comes first, and opens that cluster', () => {
  const createNodes = (name: string, count: number) =>
    Object.entries(createCluster({ east: 'abc'.slice(0, count) }))
      .filter(([path]) => path !== 'foretell.yaml')
      .map(([path, text]) => ({
        path: `${name}/${path}`,
        text: text.replace('prod', name).replaceAll('10.', `1${count}.`),
      }))
  const workspace = createWorkspace({ today: '2026-06-01' })
  const schema = { path: 'schema.cql', text: createKeyspace('shop', { east: 3 }) }
  workspace.apply({ set: [...createNodes('alpha', 3), ...createNodes('omega', 2), schema] })
  expect(getCodeLenses(workspace.snapshot(), schema.path)).toMatchObject([
    { title: expect.stringMatching(/^omega: .*fails/), command: { arguments: [{ cluster: 'omega' }] } },
    { title: expect.stringMatching(/^alpha: .*tolerates/), command: { arguments: [{ cluster: 'alpha' }] } },
    { title: 'Simulate failure…', command: { arguments: [{ cluster: 'omega' }] } },
  ])
})

test.each(['simulate --lose east1', 'resilience'])('%s names a keyspace that fits no cluster', async command => {
  const output = await runText({ ...files, 'db/reports.cql': createKeyspace('reports', { asia: 3 }) }, command)
  expect(output).toMatch(/^UNKNOWN .*[Kk]eyspace reports cannot be simulated: db\/reports\.cql fits no cluster/ms)
})
