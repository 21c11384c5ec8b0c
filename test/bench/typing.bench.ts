/**
 * The wait for completion and for a hover while someone types in a large workspace, against yaml-language-server with
 * one file. `REPOSITORY=FOLDER` adds that folder's largest cassandra.yaml, or else its largest CQL file.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { template } from '../conformance/deployments/ansible/playbook-project.ts'
import { writeSharedRoles } from './ansible-folders.ts'
import { type Editor, loadBenchTools, median, writeBenchFolder } from './measure.ts'
import { monorepoFiles, range } from './monorepo-files.ts'

const { openChecked, openPeer, rounds, workspaceOf } = await loadBenchTools()

/** Long enough for the analysis to start, so that the next key interrupts it. */
const millisecondsPerKey = 650

/** `line` is added to the end of the file, and `keys` are typed after it. The hover is just after `hovered`. */
const setting = { line: 'key_', keys: 'cache_keys_to', hovered: /^cluster_/ }
const table = { line: 'CREATE TABLE a (id int PRIMARY KEY) WITH ', keys: 'gc_grace_seco', hovered: /^CREATE TABLE / }

interface Waits {
  readonly completions: readonly number[]
  readonly hovers: readonly number[]
}

async function typeKeys(editor: Editor, path: string, text: string): Promise<Waits> {
  const { line, keys, hovered } = path.endsWith('.cql') ? table : setting
  const lines = text.split('\n')
  const hoveredLine = lines.findIndex(other => hovered.test(other))
  const pointer = { line: hoveredLine, character: hovered.exec(lines[hoveredLine]!)![0].length }
  const insert = (position: { line: number; character: number }, added: string) =>
    editor.edit(path, { start: position, end: position }, added)
  const time = async (method: string, position: object) => {
    const start = performance.now()
    const answer = await editor.request<{ contents?: unknown; items?: unknown[] } | null>(`textDocument/${method}`, {
      textDocument: { uri: editor.uri(path) },
      position,
    })
    if (!answer?.contents && !answer?.items?.length) throw new Error(`The ${method} in ${path} is empty.`)
    return performance.now() - start
  }

  await insert({ line: lines.length - 1, character: lines.at(-1)!.length }, `\n${line}`)
  await setTimeout(millisecondsPerKey)

  const waits = { completions: [] as number[], hovers: [] as number[] }
  for (const [index, key] of [...keys].entries()) {
    const position = { line: lines.length, character: line.length + index }
    await insert(position, key)
    waits.completions.push(await time('completion', { ...position, character: position.character + 1 }))
    waits.hovers.push(await time('hover', pointer))
    await setTimeout(millisecondsPerKey)
  }
  await editor.close()
  return waits
}

async function printRow(label: string, folder: string, path: string): Promise<void> {
  const text = readFileSync(join(folder, path), 'utf8')
  // The peer knows no CQL, so it gets the default file instead.
  const peerText = path.endsWith('.cql')
    ? readFileSync(join(workspaceOf(12, false), 'dc1/db1/cassandra.yaml'), 'utf8')
    : text

  const pairs: (readonly [Waits, Waits])[] = []
  for (const _ of range(rounds)) {
    const editor = await openChecked(folder)
    await editor.open(path, text)
    const own = await typeKeys(editor, path, text)
    const peer = await openPeer(peerText)
    pairs.push([own, await typeKeys(peer.editor, peer.path, peerText)])
  }

  const compare = (pick: (waits: Waits) => number) => {
    const ratio = median(pairs.map(([own, peer]) => pick(own) / pick(peer)))
    return `${median(pairs.map(([own]) => pick(own))).toFixed(0)} ms | ${ratio.toFixed(2)}`
  }
  const cells = [
    compare(({ completions }) => median(completions)),
    compare(({ completions }) => Math.max(...completions)),
    compare(({ hovers }) => median(hovers)),
  ]
  console.log(`| ${label} | ${cells.join(' | ')} |`)
}

function findLargest(folder: string, pattern: RegExp): string | undefined {
  const getSize = (path: string) => statSync(join(folder, path)).size
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(path => pattern.test(path))
  return paths.sort((a, b) => getSize(b) - getSize(a))[0]
}

const monorepo = writeBenchFolder('typing', monorepoFiles)
console.log('| Typing in | Median completion | Ratio | Longest completion | Ratio | Median hover | Ratio |')
await printRow('A template among 30 inventories and 150 playbooks', writeSharedRoles(), template)
await printRow('A template in the monorepo', monorepo, `infra/${template}`)
await printRow('A migration in the monorepo', monorepo, 'services/service0/db/store0_0/V1__step.cql')

const { REPOSITORY: repository } = process.env
if (repository) {
  const yaml = findLargest(repository, /\/cassandra\.yaml(?:\.j2)?$/)
  const label = yaml ? 'A template in a public Ansible repository' : 'A schema in a public repository'
  await printRow(label, repository, yaml ?? findLargest(repository, /\.cql$/)!)
}
