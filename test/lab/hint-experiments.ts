/**
 * Lab experiments on hints for a node behind a slow link: their size, their delivery time, the size cap, and a second
 * outage.
 */
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { waitUntil } from './cassandra-node.ts'
import type { LabResults } from './lab-results.ts'
import { countRows, executeCql } from './native-protocol.ts'
import { bytesPerHint, hintCapBytes, hintWindowSeconds, slowHintThrottle } from './predicted-hints.ts'
import type { NodeName, SlowLinkCluster } from './slow-link-cluster.ts'

/** Hints are measured on disk, so they must be flushed quickly. */
const fastFlushSetting = 'hints_flush_period: 500ms'
const blob = 'ab'.repeat(1000)

/**
 * Writes rows with consecutive keys from `firstKey`, and returns the growth of the coordinator's hint files in bytes.
 */
async function measureHintBytes(
  { getConnection, home }: SlowLinkCluster,
  name: NodeName,
  firstKey: number,
  rows: number,
) {
  const folder = join(home, name, 'data/hints')
  const countStoredBytes = () =>
    readdirSync(folder)
      .filter(file => file.endsWith('.hints'))
      .reduce((sum, file) => sum + statSync(join(folder, file)).size, 0)
  const before = countStoredBytes()
  for (let key = firstKey; key < firstKey + rows; key++)
    await executeCql(getConnection(name), `INSERT INTO lab.b (id, v) VALUES (${key}, 0x${blob})`, 'LOCAL_ONE')
  await pause(2000)
  return countStoredBytes() - before
}

export const getSingleOutageSettings = (name: NodeName) => [
  fastFlushSetting,
  ...(name === 'near2' ? [`max_hints_size_per_host: ${hintCapBytes}B`] : []),
]

/**
 * Measures hints in one outage. near1 stores and delivers hints with the default settings, and near2 has a size cap.
 */
export async function measureSingleOutage(cluster: SlowLinkCluster): Promise<Pick<LabResults, 'hints' | 'cap'>> {
  const [writes, furtherWrites] = [10_000, 1000]
  await cluster.stopFar()
  const bytes = await measureHintBytes(cluster, 'near1', 0, writes)
  const capped = await measureHintBytes(cluster, 'near2', writes, writes)
  const furtherBytes = await measureHintBytes(cluster, 'near2', 2 * writes, furtherWrites)
  for (const name of ['near1', 'near2'] as const) await cluster.nodetool(name, 'pausehandoff')
  await cluster.startFar()
  const waitForHint = async (key: number) => {
    await waitUntil(
      `hint ${key} is there`,
      async () => (await countRows(cluster.getConnection('far'), `lab.b WHERE id = ${key}`, 'LOCAL_ONE')) === 1,
    )
    return performance.now()
  }
  const [firstArrival] = await Promise.all([waitForHint(0), cluster.nodetool('near1', 'resumehandoff')])
  const deliverySeconds = Math.round(((await waitForHint(writes - 1)) - firstArrival) / 100) / 10
  return { hints: { writes, bytes, deliverySeconds }, cap: { writes, bytes: capped, furtherWrites, furtherBytes } }
}

export const getSecondOutageSettings = (name: NodeName) => [
  fastFlushSetting,
  `max_hint_window: ${hintWindowSeconds}s`,
  `hinted_handoff_throttle: ${slowHintThrottle / 1024}KiB`,
  // The hint file that is being sent does not count, so other files must be queued behind it.
  'max_hints_file_size: 1MiB',
  `hint_window_persistent_enabled: ${name === 'near1'}`,
]

/**
 * Stops the far node a second time while hints older than the hint window are still pending for it. near2 is the
 * control.
 */
export async function measureSecondOutage(cluster: SlowLinkCluster): Promise<LabResults['secondOutage']> {
  const [firstWrites, writes] = [3000, 500]
  const nearNodes = ['near1', 'near2'] as const
  await cluster.stopFar()
  const start = performance.now()
  const getElapsedSeconds = () => Math.round((performance.now() - start) / 1000)
  for (let key = 0; key < firstWrites; key += 1000)
    await Promise.all(nearNodes.map(name => measureHintBytes(cluster, name, key, 1000)))
  const writesEndSeconds = getElapsedSeconds()
  await cluster.startFar()
  const outageSeconds = getElapsedSeconds()
  await waitUntil(
    'all hints are older than the window',
    () => getElapsedSeconds() > writesEndSeconds + hintWindowSeconds,
  )
  await cluster.stopFar()
  const afterSeconds = getElapsedSeconds()
  return Promise.all(
    nearNodes.map(async name => ({
      isPersistent: name === 'near1',
      firstWrites,
      outageSeconds,
      afterSeconds,
      writes,
      hinted: Math.round((await measureHintBytes(cluster, name, firstWrites, writes)) / bytesPerHint),
    })),
  )
}
