/** A materialized view and an unknown `system_auth` show in the lens and in the what-if panel. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { healthyCluster } from '../../support/fixture.ts'
import type { Stage } from './stage-types.ts'

const schema = `CREATE KEYSPACE billing WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE billing.invoices (id uuid PRIMARY KEY, customer text);
CREATE MATERIALIZED VIEW billing.by_customer AS SELECT * FROM billing.invoices
WHERE customer IS NOT NULL AND id IS NOT NULL PRIMARY KEY (customer, id);
`
const settings = 'materialized_views_enabled: true\nauthenticator: PasswordAuthenticator\n'

export function write(folder: string): void {
  for (const [path, text] of healthyCluster(1, 6).set('schema.cql', schema)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), path.endsWith('cassandra.yaml') ? text + settings : text)
  }
}

export async function run({ editor, step, picture, status, whatIf, verdict }: Stage): Promise<void> {
  const { page, openFile } = editor
  await step('the lens names the view', async () => {
    await status('6 nodes')
    await openFile('schema.cql')
    await page.locator('.codelens-decoration', { hasText: 'with one node down (view updates)' }).waitFor()
    await picture('lens')
  })
  await step('the panel gives no all-clear without the roles', async () => {
    await editor.showMap()
    await whatIf.getByRole('button', { name: /^node db1/ }).click()
    await verdict('unknown', 'With db1 down, requests to billing may fail')
    await whatIf.locator('.step', { hasText: 'No file shows how system_auth is replicated' }).waitFor()
    await whatIf.getByRole('tab', { name: 'Levels' }).click()
    await whatIf.getByText('works if logins do').first().waitFor()
    await picture('panel')
  })
}
