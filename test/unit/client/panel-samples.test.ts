/** In every sample, the what-if page never looks more reassuring than its verdict. */

import { expect, test } from 'vitest'
import type { ClusterMap } from '../../../server/src/core/reports/map/cluster-map.ts'
import { listMapNodes } from '../../../server/src/core/reports/map/map-nodes.ts'
import { readFolder } from '../../support/read-corpus.ts'
import { sampleNames } from '../../support/sample-names.ts'
import { openPage } from './open-page.ts'

const samples = sampleNames.filter(name => name !== 'course')

function listFailures(map: ClusterMap): readonly (readonly string[])[] {
  const nodes = listMapNodes(map).flatMap(({ name }) => (map.snapshot?.down.includes(name) ? [] : `node:${name}`))
  const sites = map.sites.flatMap(({ name, racks }) => (name && racks.length > 0 ? name : []))
  const between = sites.length > 1 ? [[`dc:${sites[0]}`], [`link:${sites[0]}/${sites[1]}`]] : []
  const tunnels = map.links.flatMap(link => link.tunnels.map(name => `tunnel:${name}`)).slice(0, 2)
  return [[], nodes.slice(-1), nodes.slice(0, 2), ...between, ...(tunnels.length > 0 ? [tunnels] : [])]
}

test.each(samples)('in %s, a FAIL or UNKNOWN shows on a card and on a tab', async name => {
  const { read, refresh, getMessage } = await openPage(readFolder(`samples/${name}`))
  const [map] = getMessage().clusters
  const verdicts: string[] = []

  for (const lose of listFailures(map!)) {
    await refresh(lose)
    const [verdict] = read('.badge')
    verdicts.push(verdict!)
    if (verdict !== 'FAIL' && verdict !== 'UNKNOWN') continue

    for (const region of ['.clients', '.keyspaces']) {
      const hasOnlyTicks = read(`${region} .sign.ok`).length > 0 && read(`${region} .sign:not(.ok)`).length === 0
      expect.soft(hasOnlyTicks, `${region} in: ${read('.verdict')}`).toBe(false)
    }
  }
  expect(verdicts).not.toContain('NO RESULT')
})
