/** Tests that a schema without nodes gets enough assumed nodes for the replication that the user tries. */
import { expect, test } from 'vitest'
import { buildScenario } from '../../../server/src/core/simulation/scenario/scenario.ts'
import { createSnapshot } from '../../model-check/query-foretell.ts'
import { createKeyspace } from './simulation-fixtures.ts'

test.each([
  ['3', [3, 3]],
  ['bergen:2,oslo:5', [2, 5]],
])('RF 2 with the replication %s has %j nodes', (replication, sizes) => {
  const { clusters } = createSnapshot([{ path: 'schema.cql', text: createKeyspace('fair', { bergen: 2, oslo: 2 }) }])
  const { datacenters } = buildScenario(clusters[0]!, { replication }).cluster
  expect(datacenters.map(({ nodes }) => nodes.length)).toEqual(sizes)
})
