/** The repository of a service: code without a schema file, and a keyspace with two clients. */
import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { openInExplorer } from './cluster-view.ts'
import { findWholeHover } from './remedies.ts'
import type { Stage } from './stage-types.ts'

const createWriter =
  (files: Readonly<Record<string, string>>) =>
  (folder: string): void => {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true })
      writeFileSync(join(folder, path), text)
    }
  }

const table = 'CREATE TABLE IF NOT EXISTS loans (member int, book int, due_date date, PRIMARY KEY (member, book))'

export const writeCodeAlone = createWriter({
  'loans.py': `from cassandra.cluster import Cluster
session = Cluster(["db"]).connect("library")
session.execute("${table}")
session.execute("SELECT du FROM loans WHERE member = 1")
`,
  'cassandra.ts': 'export const port=9042\n',
})

export async function codeAlone({ editor, folder, step, picture }: Stage): Promise<void> {
  const { page, openFile, goTo, runCommand } = editor
  const underline = page.locator('.squiggly-warning, .squiggly-error').first()
  await step('opening a file that imports a driver brings its warning', async () => {
    await openFile('loans.py')
    await underline.waitFor()
  })
  await step('a column is completed in the string', async () => {
    await goTo('4:27')
    await runCommand('Trigger Suggest')
    // The editor's own suggestions of words have no type.
    await page.locator('.suggest-widget .monaco-list-row.focused', { hasText: /due_date.*date/ }).waitFor()
    await picture('completion')
    await page.keyboard.press('Enter')
    await underline.waitFor({ state: 'detached' })
    await runCommand('File: Revert File')
  })
  await step('Foretell does not offer to format cassandra.ts', async () => {
    await openFile('cassandra.ts')
    await runCommand('Format Document')
    // This VS Code has no TypeScript server, so any formatter would be ours.
    await page.getByText("There is no formatter for 'typescript' files").waitFor()
    await page.getByRole('button', { name: 'Cancel' }).click()
  })
  await step("it formats a node's file that appears later", async () => {
    writeFileSync(join(folder, 'cassandra-rackdc.properties'), 'dc = porto\nrack=r1\n')
    await editor.waitForComparison()
    await openFile('cassandra-rackdc.properties')
    await runCommand('Format Document')
    await page.locator('.view-line', { hasText: 'dc=porto' }).waitFor()
    await runCommand('File: Revert File')
  })
}

const createClient = (query: string): string => `from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster
from cassandra.query import SimpleStatement
session = Cluster(["db"]).connect("library")
session.execute(SimpleStatement("${query}", consistency_level=ConsistencyLevel.LOCAL_QUORUM))
`

export const writeTwoClients = createWriter({
  'schema.cql': `CREATE KEYSPACE library WITH replication = {
  'class': 'NetworkTopologyStrategy',
  'porto': 3, 'braga': 2
};
USE library;
${table};
`,
  'desk/requirements.txt': 'cassandra-driver\n',
  'desk/lend.py': createClient('INSERT INTO loans (member, book) VALUES (1, 2)'),
  'reminders/requirements.txt': 'cassandra-driver\n',
  'reminders/remind.py': createClient('SELECT due_date FROM loans WHERE member = 1'),
})

export async function twoClients({ editor, step, picture, whatIf, verdict }: Stage): Promise<void> {
  const { page, goTo, runCommand } = editor
  await step('RF 2 is one warning, whose hover fits', async () => {
    await openInExplorer(page, 'schema.cql')
    await page.locator('.squiggly-warning').first().waitFor()
    await page.locator('[id="status.problems"][aria-label*="Warnings: 1"]').waitFor()
    await goTo('3:24')
    await runCommand('Show or Focus Hover')
    await findWholeHover(page, 'failure/lost-with-one-node')
    await picture('warning')
    await page.keyboard.press('Escape')
  })
  await step('each client has a row, and one remedy serves both', async () => {
    await page.locator('.codelens-decoration a', { hasText: 'node' }).first().click()
    const failing = whatIf.locator('.step:has(> .sign.fail) .title > b')
    await failing.nth(1).waitFor()
    assert.deepEqual((await failing.allTextContents()).sort(), ['desk:', 'reminders:'])
    assert.equal(await whatIf.locator('.step.remedy').count(), 1)
    await picture('rows')
    await whatIf.getByRole('button', { name: 'Try it' }).click()
    await verdict('ok')
  })
}
