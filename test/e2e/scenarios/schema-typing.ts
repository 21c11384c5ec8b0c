/** Types a keyspace, a type and a table key by key, and then formats them. */
import assert from 'node:assert/strict'
import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { traceTyping } from '../trace-typing.ts'
import type { Stage } from './stage-types.ts'

export function write(folder: string): void {
  cpSync('samples/course/13-queries', folder, { recursive: true })
  writeFileSync(join(folder, 'zoo.cql'), '')
}

export async function run({ editor, step, picture, status }: Stage): Promise<void> {
  const { page, openFile, runCommand } = editor
  const list = page.locator('.suggest-widget.visible')
  const type = (text: string) => page.keyboard.type(text, { delay: 60 })

  await status('3 nodes')
  const typeAndSettle = await traceTyping(editor, type)

  // VS Code asks nothing for a letter that is typed while it still waits for the answer to a space.
  const accept = async (typed: string, label: string) => {
    await typeAndSettle(typed.slice(0, -1))
    await type(typed.slice(-1))
    await list.locator('.monaco-list-row.focused', { hasText: label }).waitFor()
    await page.keyboard.press('Enter')
    await list.waitFor({ state: 'hidden' })
  }
  const endLine = async (typed: string) => {
    await typeAndSettle(typed)
    await page.keyboard.press('Enter')
  }
  const leaveBrackets = () => page.keyboard.press('Control+End')
  const readLines = () =>
    page
      .locator('.editor-group-container.active .view-lines .view-line')
      .evaluateAll(lines =>
        lines
          .toSorted((a, b) => a.getBoundingClientRect().top - b.getBoundingClientRect().top)
          .map(line => line.textContent!.replaceAll('\u00a0', ' ').trimEnd()),
      )
  const expectLastLines = async (expected: readonly string[]) => {
    await page
      .locator('.view-line', { hasText: expected.at(-1)! })
      .last()
      .waitFor()
    const lines = (await readLines()).map(line => line.trim()).filter(line => line !== '')
    assert.deepEqual(lines.slice(-expected.length), expected)
  }

  await step('a keyspace: Enter after a brace and after a comma starts a line', async () => {
    await openFile('zoo.cql')
    await page.locator('.editor-group-container.active .monaco-editor.focused').waitFor()
    await accept('CREATE KEYSPACE I', 'IF NOT EXISTS')
    await accept(' zoo W', 'WITH')
    await endLine(' replication = {')
    await accept("'class': 'Net", 'NetworkTopologyStrategy')
    await endLine("',")
    await accept("'ea", 'east')
    await type("': 3")
    await leaveBrackets()
    await endLine(';')
    await expectLastLines([
      'CREATE KEYSPACE IF NOT EXISTS zoo WITH replication = {',
      "'class': 'NetworkTopologyStrategy',",
      "'east': 3",
      '};',
    ])
  })

  await step('a type: new names get no list, and a complete word keeps its case', async () => {
    await endLine('create type zoo.cage (')
    await accept('wing te', 'text')
    await endLine(',')
    await endLine('door INT')
    await leaveBrackets()
    await endLine(';')
    await expectLastLines(['create type zoo.cage (', 'wing text,', 'door INT', ');'])
  })

  await step('a table: its columns get that type, and its key gets its columns', async () => {
    await endLine('CREATE TABLE zoo.notes (')
    await endLine('id uuid,')
    await type('home ')
    await list.locator('.monaco-list-row', { hasText: 'cage' }).waitFor()
    await picture('types')
    await accept('frozen<c', 'cage')
    await endLine('>,')
    await accept('PRI', 'PRIMARY KEY')
    await accept('i', 'id')
    await leaveBrackets()
    await accept(' W', 'WITH')
    await accept(' gc', 'gc_grace_seconds')
    await endLine('86400')
    await accept('A', 'AND')
    await endLine(" comment = 'Daily';")
    await expectLastLines([
      'CREATE TABLE zoo.notes (',
      'id uuid,',
      'home frozen<cage>,',
      'PRIMARY KEY (id)',
      ') WITH gc_grace_seconds = 86400',
      "AND comment = 'Daily';",
    ])
  })

  await step('Format Document indents the option, and puts the keywords in uppercase', async () => {
    await runCommand('Format Document')
    await page.locator('.view-line', { hasText: /CREATE\sTYPE/ }).waitFor()
    assert.ok((await readLines()).includes("    AND comment = 'Daily';"))
    await picture('formatted')
  })
}
