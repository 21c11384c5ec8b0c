/** What becomes of hints for a node behind a slow link: their bytes, their delivery, the cap, and a second outage. */
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { eventually } from './cassandra-node.ts'
import { bytesOfHint, capBytes, slowThrottle, windowSeconds } from './foretold-hints.ts'
import type { LabResults } from './lab-results.ts'
import { countOf, done } from './native-protocol.ts'
import type { NodeName, SlowLinkCluster } from './slow-link-cluster.ts'

/** Hints are counted on the disk, so they have to get there soon. */
const flushed = 'hints_flush_period: 500ms'
const blob = 'ab'.repeat(1000)

/** Writes rows with keys from `first` on; the bytes of hints that the coordinator has more afterwards. */
async function hinted({ connectionTo, home }: SlowLinkCluster, name: NodeName, first: number, rows: number) {
  const folder = join(home, name, 'data/hints')
  const stored = () =>
    readdirSync(folder)
      .filter(file => file.endsWith('.hints'))
      .reduce((sum, file) => sum + statSync(join(folder, file)).size, 0)
  const before = stored()
  for (let key = first; key < first + rows; key++)
    await done(connectionTo(name), `INSERT INTO lab.b (id, v) VALUES (${key}, 0x${blob})`, 'LOCAL_ONE')
  await pause(2000)
  return stored() - before
}

export const settingsOfOneOutage = (name: NodeName) => [
  flushed,
  ...(name === 'near2' ? [`max_hints_size_per_host: ${capBytes}B`] : []),
]

/** near1 stores and delivers as shipped; near2 has a cap. */
export async function oneOutage(cluster: SlowLinkCluster): Promise<Pick<LabResults, 'hints' | 'cap'>> {
  const [writes, furtherWrites] = [10_000, 1000]
  await cluster.stopFar()
  const bytes = await hinted(cluster, 'near1', 0, writes)
  const capped = await hinted(cluster, 'near2', writes, writes)
  const furtherBytes = await hinted(cluster, 'near2', 2 * writes, furtherWrites)
  for (const name of ['near1', 'near2'] as const) await cluster.nodetool(name, 'pausehandoff')
  await cluster.startFar()
  const arrivalOf = async (key: number) => {
    await eventually(
      `hint ${key} is there`,
      async () => (await countOf(cluster.connectionTo('far'), `lab.b WHERE id = ${key}`, 'LOCAL_ONE')) === 1,
    )
    return performance.now()
  }
  const [first] = await Promise.all([arrivalOf(0), cluster.nodetool('near1', 'resumehandoff')])
  const deliverySeconds = Math.round(((await arrivalOf(writes - 1)) - first) / 100) / 10
  return { hints: { writes, bytes, deliverySeconds }, cap: { writes, bytes: capped, furtherWrites, furtherBytes } }
}

export const settingsOfTwoOutages = (name: NodeName) => [
  flushed,
  `max_hint_window: ${windowSeconds}s`,
  `hinted_handoff_throttle: ${slowThrottle / 1024}KiB`,
  // The file that is being sent does not count: others have to wait behind it.
  'max_hints_file_size: 1MiB',
  `hint_window_persistent_enabled: ${name === 'near1'}`,
]

/** The far node is lost again while hints older than the window wait for it. near2 is the control. */
export async function twoOutages(cluster: SlowLinkCluster): Promise<LabResults['secondOutage']> {
  const [firstWrites, writes] = [3000, 500]
  const near = ['near1', 'near2'] as const
  await cluster.stopFar()
  const start = performance.now()
  const seconds = () => Math.round((performance.now() - start) / 1000)
  for (let key = 0; key < firstWrites; key += 1000)
    await Promise.all(near.map(name => hinted(cluster, name, key, 1000)))
  const written = seconds()
  await cluster.startFar()
  const outageSeconds = seconds()
  await eventually('all hints are older than the window', () => seconds() > written + windowSeconds)
  await cluster.stopFar()
  const afterSeconds = seconds()
  return Promise.all(
    near.map(async name => ({
      isPersistent: name === 'near1',
      firstWrites,
      outageSeconds,
      afterSeconds,
      writes,
      hinted: Math.round((await hinted(cluster, name, firstWrites, writes)) / bytesOfHint),
    })),
  )
}
