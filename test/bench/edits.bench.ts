/**
 * The CPU time of the language server from an edit in the monorepo until its last diagnostics, which are those of the
 * comparison with HEAD. With `EARLIER=FILE`, also against the server beside that cli.cjs of an earlier version.
 * `MONOREPO=FOLDER` measures a copy of that folder instead.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { createRepository } from '../e2e/repository.ts'
import { loadBenchTools, median, printRatio, writeBenchFolder } from './measure.ts'
import { monorepoFiles, range } from './monorepo-files.ts'

const { openChecked, rounds } = await loadBenchTools()
const { EARLIER: earlier, MONOREPO: other } = process.env
const read = (root: string, path: string): string => readFileSync(join(root, path), 'utf8')
const listFiles = (root: string): readonly (readonly [string, string])[] =>
  readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter(path => !path.startsWith('.git/') && statSync(join(root, path)).isFile())
    .map(path => [path, read(root, path)])
const files = [...(other ? listFiles(other) : monorepoFiles)].sort(([a], [b]) => (a < b ? -1 : 1))
const folder = writeBenchFolder('edits', files)
createRepository(folder)

/** The edit is in the first file with a match. Each of `typed` replaces the character after the match in turn. */
const edits = [
  { name: 'an RF', before: /NetworkTopologyStrategy', '\w+': (?=3)/, typed: '24123' },
  { name: 'a setting', before: /reads(?:=|: )(?=\d)/, typed: '45789' },
  { name: 'a query', before: /SELECT \w/, typed: 'xayzo' },
]

/** Returns the CPU time of the start with its first comparison, and the median of each kind of edit. */
async function measure(server: string): Promise<{ readonly start: number; readonly edits: readonly number[] }> {
  const editor = await openChecked(folder, [server, '--stdio'])
  const compare = () => editor.request('foretell/compare', { base: 'HEAD', again: true })
  await compare()
  const result = { start: editor.use().cpu, edits: [] as number[] }
  for (const { before, typed } of edits) {
    const [path, text] = files.find(([, content]) => before.test(content))!
    const { index, 0: matched } = before.exec(text)!
    await Promise.all([editor.pass(), editor.open(path, text)])
    await compare()
    const lines = text.slice(0, index + matched.length).split('\n')
    const start = { line: lines.length - 1, character: lines.at(-1)!.length }
    const end = { ...start, character: start.character + 1 }
    const times: number[] = []
    for (const character of typed) {
      const { cpu } = editor.use()
      await Promise.all([editor.pass(), editor.edit(path, { start, end }, character)])
      await compare()
      times.push(editor.use().cpu - cpu)
    }
    result.edits.push(median(times))
  }
  await editor.close()
  return result
}

const results: (readonly Awaited<ReturnType<typeof measure>>[])[] = []
for (const _ of range(rounds))
  results.push([
    await measure(resolve('dist/server.cjs')),
    ...(earlier ? [await measure(resolve(dirname(earlier), 'server.cjs'))] : []),
  ])
for (const [index, { name }] of edits.entries()) {
  const label = `An edit of ${name} in the monorepo, with Git`
  const divide = (getBaseline: (pair: (typeof results)[number]) => number) =>
    results.map(pair => pair[0]!.edits[index]! / getBaseline(pair))
  printRatio(
    `${label} (CPU time)`,
    'the start of the server',
    divide(([own]) => own!.start),
  )
  if (earlier)
    printRatio(
      `${label}, between versions (CPU time)`,
      'the earlier version',
      divide(([, old]) => old!.edits[index]!),
    )
}
