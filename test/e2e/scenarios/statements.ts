/** A transaction in Python code has a finding and a hover, and the what-if panel leads back to its line. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { healthyCluster } from '../../support/fixture.ts'
import { findWholeHover } from './remedies.ts'
import type { Stage } from './stage-types.ts'

const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
CREATE TABLE shop.coupons (code text PRIMARY KEY, owner text);
`

const session = `import os
from cassandra.cluster import Cluster
from cassandra.policies import DCAwareRoundRobinPolicy

cluster = Cluster([os.environ["DB_HOST"]], load_balancing_policy=DCAwareRoundRobinPolicy("dc1"))
session = cluster.connect("shop")
`

const coupons = `from db import session

def find(code):
    return session.execute("SELECT owner FROM coupons WHERE code = %s", [code])

def claim(code):
    session.execute("INSERT INTO coupons (code) VALUES (%s) IF NOT EXISTS", [code])
`

export function writeStatements(folder: string): void {
  const files = healthyCluster(2, 3).set('schema.cql', schema).set('app/db.py', session).set('app/coupons.py', coupons)
  for (const [path, text] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

export async function statements({ editor, step, picture, status, whatIf, verdict }: Stage): Promise<void> {
  const { page, openFile, goTo, runCommand } = editor
  await step('a transaction is marked, and its hover has the quorum math', async () => {
    await status('6 nodes')
    await openFile('coupons.py')
    await page.locator('.squiggly-warning').first().waitFor()
    await goTo('7:65')
    await runCommand('Show or Focus Hover')
    await findWholeHover(page, 'SERIAL needs a majority of the 6 replicas')
    await picture('hover')
    await page.keyboard.press('Escape')
  })
  await step('the panel lists the line that fails, and opens it', async () => {
    await openFile('db.py')
    await editor.showMap()
    await whatIf.getByRole('button', { name: /^link dc1 – dc2/ }).click()
    await verdict('fail', 'lightweight transactions on shop fail')
    await whatIf.locator('.step.remedy', { hasText: 'LOCAL_SERIAL' }).getByRole('button', { name: 'Details' }).click()
    const line = whatIf.locator('.statements li')
    await line.getByText('transaction on coupons at SERIAL').waitFor()
    await picture('panel')
    await line.getByRole('button').click()
    await page.locator('.tab.active', { hasText: 'coupons.py' }).waitFor()
    await page.locator('.statusbar', { hasText: 'Ln 7, Col 1' }).waitFor()
  })
}
