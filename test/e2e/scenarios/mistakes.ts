/** Six mistakes are typed into a generated cluster that is compared with HEAD. Each is one problem. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { measure } from '../measure.ts'
import type { Stage } from './stage-types.ts'

export function write(folder: string): void {
  execFileSync(process.execPath, ['dist/cli.cjs', 'new', folder, '--datacenters', 'east:3,west:3'])
}

/** The file, the text before the mistake, the text that it replaces, the mistake, and a part of its problem. */
const mistakes = [
  ['schema.cql', "'east': ", '3', '2', 'Since HEAD: This edit of keyspace app will have no effect'],
  ['schema.cql', "3, '", 'west', 'wset', 'Since HEAD'],
  ['hosts/db5/cassandra-rackdc.properties', 'dc=', 'west', 'wesy', 'Since HEAD: Node db5 will not start'],
  ['hosts/db5/cassandra.yaml', 'cluster_name: ', 'main', 'mian', 'Since HEAD: Node db5 will not start'],
  ['hosts/db5/cassandra.yaml', 'num_tokens: ', '16', '256', 'Since HEAD: Node db5 will not start'],
  ['hosts/db5/cassandra.yaml', 'dht.', 'Murmur3', 'Random', 'Since HEAD: Node db5 will ignore all its SSTables'],
] as const

/** Replaces the text after `before` in the open file, key by key. */
async function retype({ editor, folder }: Stage, [path, before, old, typed]: readonly string[]): Promise<void> {
  const text = readFileSync(join(folder, path!), 'utf8')
  const lines = text.slice(0, text.indexOf(before! + old!) + before!.length).split('\n')
  await editor.goTo(`${lines.length}:${lines.at(-1)!.length + 1}`)
  for (const _ of old!) await editor.page.keyboard.press('Delete')
  await editor.page.keyboard.type(typed!)
}

export async function run(stage: Stage): Promise<void> {
  const { editor, step, picture } = stage
  const { page, openFile, runCommand } = editor
  const rows = page.locator('.markers-panel .monaco-list-row')
  const problems = rows.filter({ has: page.locator('.codicon-error, .codicon-warning, .codicon-info') })
  await editor.waitForComparison()
  await runCommand('Problems: Focus on Problems View')
  for (const [index, mistake] of mistakes.entries()) {
    const [path, before, , typed, expected] = mistake
    await step(`${before}${typed} is one problem`, async () => {
      if (path !== mistakes[index - 1]?.[0]) await openFile(path)
      await retype(stage, mistake)
      await page.keyboard.press('Escape')
      // Saving shows at once what other files would get after a pause.
      await page.keyboard.press('Control+S')
      await page.locator('.tab.dirty').waitFor({ state: 'detached' })
      await rows.filter({ hasText: expected }).first().waitFor()
      await problems.nth(1).waitFor({ state: 'detached' })
      assert.equal(await problems.count(), 1)
      if (index === 0) await checkLensesAndHover(stage)
      await picture(typed)
      execFileSync('git', ['checkout', '--quiet', '.'], { cwd: stage.folder })
      await problems.first().waitFor({ state: 'detached' })
    })
  }
  await step('completion selects the partitioner of the other nodes', async () => {
    await retype(stage, [mistakes[5][0], 'partitioner: ', 'org.apache.cassandra.dht.Murmur3Partitioner', ''])
    await runCommand('Trigger Suggest')
    await page.locator('.suggest-widget .monaco-list-row.focused[aria-label*="Murmur3Partitioner"]').waitFor()
    await picture('completion')
    await runCommand('File: Revert File')
  })
}

async function checkLensesAndHover({ editor: { page, runCommand } }: Stage): Promise<void> {
  const lenses = page.locator('.codelens-decoration a')
  await lenses.filter({ hasText: 'tolerates 1 node → 0' }).waitFor()
  assert.deepEqual(await lenses.filter({ hasText: /QUORUM|Simulate/ }).allInnerTexts(), [
    'LOCAL_QUORUM tolerates 1 node → 0',
    'Simulate failure…',
  ])
  await runCommand('Show or Focus Hover')
  const hover = page.locator('.monaco-hover', { hasText: 'A quorum is a majority' }).first()
  const [box, sentence] = [await measure(hover), await measure(hover.getByText('A quorum is a majority'))]
  assert.ok(sentence.y + sentence.height <= box.y + box.height, 'the quorum sentence is out of view')
}
