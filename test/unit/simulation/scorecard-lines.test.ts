/** Parts of the network share a line of the scorecard if their failures have the same effect, and only then. */

import { expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { buildClusterScorecard } from '../../../server/src/core/reports/resilience/scorecard-report.ts'
import { analyzeFiles, createNetwork, writeNetwork } from '../../support/gateway-networks.ts'

test.each(
  (['mesh', 'hub', 'star'] as const).flatMap(shape =>
    ['LOCAL_QUORUM', 'QUORUM', 'EACH_QUORUM'].map(level => [shape, level] as const),
  ),
)('no two lines about the network of a %s say the same at %s', (shape, level) => {
  const files = new Map(writeNetwork(createNetwork({ shape, siteCount: 2 })))
  files.set('foretell.yaml', `cassandra: "5.0"\nworkloads:\n  - { keyspace: shop, read: ${level}, write: ${level} }\n`)
  const snapshot = analyzeFiles(files)
  const effects = runToCompletion(buildClusterScorecard(snapshot.clusters[0]!, snapshot))
    .lines.filter(({ unit }) => ['link', 'gateway', 'tunnel'].includes(unit?.kind ?? ''))
    .map(({ effect }) => effect)
  expect(effects.length).toBeGreaterThan(0)
  expect(effects).toEqual([...new Set(effects)])
})
