/** A driver in Python code and a crontab get findings, a hover and a fix, although the extension owns neither type. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { healthyCluster } from '../../support/fixture.ts'
import { findWholeHover } from './remedies.ts'
import type { Stage } from './stage-types.ts'

const program = `from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster, ExecutionProfile, EXEC_PROFILE_DEFAULT
from cassandra.policies import DCAwareRoundRobinPolicy

profile = ExecutionProfile(
    load_balancing_policy=DCAwareRoundRobinPolicy(local_dc="DC1"),
    consistency_level=ConsistencyLevel.LOCAL_QUORUM,
)
cluster = Cluster(["10.20.1.11", "10.20.1.12"], execution_profiles={EXEC_PROFILE_DEFAULT: profile})
session = cluster.connect("shop")
`

export function writeApplications(folder: string): void {
  const files = healthyCluster(1, 3)
    .set('schema.cql', "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n")
    .set('orders/store.py', program)
    .set('ops/crontab', '0 2 * * 0 nodetool repair -pr -dc dc1\n')
  for (const [path, text] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

export async function applications({ editor, step, picture, status }: Stage): Promise<void> {
  const { page, openFile, goTo, openQuickFix, runCommand } = editor
  await step('a wrong datacenter in code has a fix, and the level has the quorum hover', async () => {
    await status('3 nodes')
    await openFile('store.py')
    await page.locator('.squiggly-error').first().waitFor()
    await goTo('6:62')
    await openQuickFix('dc1')
    await picture('fix')
    await page.locator('.action-widget .monaco-list-row.focused', { hasText: 'dc1' }).waitFor()
    await page.keyboard.press('Enter')
    await page.locator('.squiggly-error').waitFor({ state: 'detached' })
    await goTo('7:44')
    await runCommand('Show or Focus Hover')
    await findWholeHover(page, 'replicas')
    await picture('hover')
  })
  await step('a repair that nodetool rejects is marked in its crontab', async () => {
    await openFile('crontab')
    await page.locator('.squiggly-error').first().waitFor()
    await goTo('1:22')
    await runCommand('Show or Focus Hover')
    await page.locator('.monaco-hover', { hasText: 'repair/command-rejected' }).first().waitFor()
    await picture('crontab')
  })
}
