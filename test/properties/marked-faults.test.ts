/** The panel marks a single mistake where it was made, and its first step opens that file. */

import { expect, test } from 'vitest'
import { buildClusterMaps } from '../../server/src/core/reports/map/cluster-map.ts'
import { createSeededRandom } from '../model-check/seeded-random.ts'
import { ask } from '../support/ask-panel.ts'
import { analyzeFiles } from '../support/gateway-networks.ts'
import { createHealthyFiles, findEditedPath, type Mistake, mistakes, plant } from '../support/planted-faults.ts'

const { oneOf } = createSeededRandom(Number(process.env.SEED ?? 1))

function plantAtRandom(mistake: Mistake, hasKeys: boolean) {
  const sites = ['faro', 'porto', 'lisbon'].slice(0, oneOf([2, 3]))
  const size = oneOf([3, 4])
  const healthy = createHealthyFiles({ sites, size, hasKeys })

  // The address that another node takes is that of far1.
  const hosts = sites.flatMap(site => [1, 2, 3].map(number => `${site.slice(0, 3)}${number}`))
  const host = oneOf(hosts.slice(1))
  const snapshot = analyzeFiles(plant(healthy, mistake, host))
  const answer = ask(snapshot, {})

  // This does not ask the panel what a fault is.
  const isFault =
    answer.result === 'fails' ||
    snapshot.findings.some(({ severity }) => severity === 'error') ||
    buildClusterMaps(snapshot)[0]!.brokenTunnels !== undefined
  return { mistake, host, path: findEditedPath(healthy, mistake, host), answer, isFault }
}

test('95 % of single faults are marked where they were made, and none is an OK', () => {
  const kinds = Object.keys(mistakes) as Mistake[]
  const planted = [true, false, true].flatMap(hasKeys => kinds.map(kind => plantAtRandom(kind, hasKeys)))
  const faults = planted.filter(({ isFault }) => isFault)
  expect(faults.length).toBeGreaterThan(2 * kinds.length)
  expect(faults.filter(({ answer }) => answer.banner.status === 'OK')).toEqual([])

  const missed = faults.flatMap(({ mistake, host, path, answer }) => {
    const [first] = answer.faults ?? []
    const marks = first ? [...first.hosts, ...first.keyspaces, ...first.tunnels.map(([end]) => end)] : []
    const isRight = first?.places[0]?.file === path && String(marks) === (path === 'schema.cql' ? 'tides' : host)
    return isRight ? [] : `${mistake} on ${host}: ${marks}, ${first?.places[0]?.file}, ${first?.headline}`
  })
  expect(missed.length / faults.length, missed.join('\n')).toBeLessThanOrEqual(0.05)
})
