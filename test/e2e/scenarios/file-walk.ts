/**
 * A seeded walk through what people do to their files, in one window that is never reloaded. After each action,
 * Problems must have what `foretell check` prints for the disk with the open tabs on top. `SEED=2` takes another walk.
 */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import fc from 'fast-check'
import { commitAll, git } from '../repository.ts'
import { waitUntil } from '../wait-until.ts'
import type { Stage } from './stage-types.ts'

export const write = (): undefined => undefined

export const settings = {
  'foretell.compareWithHead': false,
  'git.enabled': true,
  'problems.defaultViewMode': 'table',
  'workbench.panel.defaultLocation': 'right',
  'editor.quickSuggestions': { other: 'off' },
  'editor.suggestOnTriggerCharacters': false,
}

interface Walk extends Stage {
  /** The one open tab, with its text and the text that it had when it was last saved. */
  tab: { path: string; text: string; saved: string } | undefined
  /** The folder of all hosts. */
  hosts: string
  count: number
}

interface Finding {
  readonly rule: string
  readonly severity: string
  readonly file: string
  readonly range: { readonly start: { readonly line: number } }
  readonly causedBy?: string
  readonly places?: readonly Pick<Finding, 'file' | 'range'>[]
}

type Action = (walk: Walk, draw: number) => Promise<void> | void

const listHosts = ({ folder, hosts }: Walk): readonly string[] => readdirSync(join(folder, hosts)).sort()

function drawYaml(walk: Walk, draw: number): string {
  const hosts = listHosts(walk)
  return `${walk.hosts}/${hosts[draw % hosts.length]}/cassandra.yaml`
}

/** Each is far from every setting and from the others, so it gets an error of its own. */
const nextMistake = (walk: Walk): string => `${String.fromCharCode(97 + (walk.count++ % 26)).repeat(9)}: 1`

async function open(walk: Walk, draw: number): Promise<void> {
  await close(walk)
  const path = drawYaml(walk, draw)
  await walk.editor.openFile(path)
  const text = readFileSync(join(walk.folder, path), 'utf8')
  walk.tab = { path, text, saved: text }
}

async function type(walk: Walk, draw: number): Promise<void> {
  if (!walk.tab) await open(walk, draw)
  const { page, goTo } = walk.editor
  const line = `${nextMistake(walk)}\n`
  await goTo('1:1')
  await page.keyboard.type(line)
  await page.locator('.tab.dirty').waitFor()
  walk.tab!.text = line + walk.tab!.text
}

async function save({ editor, tab }: Walk): Promise<void> {
  if (!tab || tab.text === tab.saved) return
  await editor.saveAll()
  tab.saved = tab.text
}

async function close(walk: Walk): Promise<void> {
  await save(walk)
  await walk.editor.runCommand('View: Close All Editors')
  await walk.editor.page.locator('.tabs-container .tab').first().waitFor({ state: 'detached' })
  walk.tab = undefined
}

/** Whether VS Code reloads a tab depends on its watcher, so no action rewrites the file of one. */
const actions: Readonly<Record<string, Action>> = {
  'a mistake is typed': type,
  async 'a mistake is typed and saved, and its tab is closed'(walk, draw) {
    await open(walk, draw)
    await type(walk, draw)
    await close(walk)
  },
  async 'a script edits a host'(walk, draw) {
    await close(walk)
    const path = join(walk.folder, drawYaml(walk, draw))
    writeFileSync(path, `${nextMistake(walk)}\n${readFileSync(path, 'utf8')}`)
  },
  async 'a checkout removes the host of a tab'(walk, draw) {
    await close(walk)
    const host = dirname(drawYaml(walk, draw))
    commitAll(walk.folder)
    git(walk.folder, 'checkout', '--quiet', '-b', `without-${walk.count++}`)
    git(walk.folder, 'rm', '--quiet', '-r', host)
    commitAll(walk.folder)
    git(walk.folder, 'checkout', '--quiet', '-')

    await open(walk, draw)
    git(walk.folder, 'checkout', '--quiet', '-')
  },
  async 'Git moves the host of a tab, and the server restarts'(walk, draw) {
    await open(walk, draw)
    commitAll(walk.folder)
    git(walk.folder, 'mv', dirname(walk.tab!.path), `${walk.hosts}/db${20 + walk.count++}`)
    await expectProblemsOfCheck(walk)

    await walk.editor.runCommand('Foretell: Restart Server')
    mkdirSync(join(walk.folder, 'later'), { recursive: true })
    writeFileSync(join(walk.folder, `later/${walk.count++}.cql`), 'CREATE KEYSPACE broken WITH;\n')
  },
  async 'a host is copied'(walk, draw) {
    await save(walk)
    const host = join(walk.folder, dirname(drawYaml(walk, draw)))
    cpSync(host, join(dirname(host), `db${20 + walk.count++}`), { recursive: true })
  },
  async 'the folder of all hosts is renamed'(walk) {
    await save(walk)
    const name = `fleet${walk.count++}`
    renameSync(join(walk.folder, walk.hosts), join(walk.folder, name))
    walk.hosts = name
  },
}

export async function run(stage: Stage): Promise<void> {
  const walk: Walk = { ...stage, tab: undefined, hosts: 'hosts', count: 0 }
  await stage.step('New Cluster writes six hosts', async () => {
    await createCluster(stage)
    await close(walk)
    // Problems draws only the rows that fit.
    await stage.editor.page.setViewportSize({ width: 1440, height: 1500 })
    await stage.editor.runCommand('Problems: Focus on Problems View')
    await expectProblemsOfCheck(walk)
  })

  const names = Object.keys(actions)
  const steps = fc.record({
    order: fc.shuffledSubarray(names, { minLength: names.length }),
    draws: fc.array(fc.nat(), { minLength: names.length, maxLength: names.length }),
  })
  const [{ order, draws }] = fc.sample(steps, { seed: Number(process.env.SEED ?? 1), numRuns: 1 }) as [
    { order: string[]; draws: number[] },
  ]
  for (const [index, name] of order.entries())
    await stage.step(name, async () => {
      await actions[name]!(walk, draws[index]!)
      await expectProblemsOfCheck(walk)
    })
  await stage.picture('problems')
  await close(walk)
}

async function createCluster({ editor, whatIf, status }: Stage): Promise<void> {
  const { page, quickInput, runCommand, typeInPalette } = editor
  const answer = async (prompt: string, text?: string) => {
    await quickInput.getByText(prompt).waitFor()
    if (text) await typeInPalette(text)
    await page.keyboard.press('Enter')
  }

  await runCommand('Foretell: New Cluster…')
  await answer('its number of nodes', 'oslo:3,porto:3')
  await whatIf.getByRole('button', { name: 'Write the files…' }).click()
  for (const choice of ['WireGuard mesh', '5.0'])
    await quickInput.locator('.monaco-list-row', { hasText: choice }).first().click()
  await answer('subnet of each datacenter')
  await answer('endpoint of each WireGuard host', [1, 2, 3, 4, 5, 6].map(n => `db${n}=172.20.0.${n}`).join(', '))
  await answer('name of the cluster', 'ledger')
  await status('6 nodes in 2 datacenters')
  await page.locator('.tab', { hasText: 'README.md' }).waitFor()
}

/** A consequence may be folded under its cause, and a finding may be shown at any of its places. */
async function expectProblemsOfCheck(walk: Walk): Promise<void> {
  const { findings, summary } = checkWhatIsSeen(walk)
  const major = findings.filter(({ severity }) => severity === 'error' || severity === 'warning')
  const listRows = ({ rule, places = [], ...own }: Finding) =>
    [own, ...places].map(({ file, range }) => `${rule} ${file}:${range.start.line}`)

  let differences: readonly string[] = []
  await waitUntil('the findings of check', async () => {
    const shown = await readProblems(walk)
    const lacking = major.filter(finding => !finding.causedBy && !listRows(finding).some(row => shown.includes(row)))
    differences = [
      ...shown.filter(row => !major.flatMap(listRows).includes(row)).map(row => `shows ${row}`),
      ...lacking.map(finding => `lacks ${listRows(finding)[0]}`),
    ]
    return differences.length === 0
  }).catch(() => assert.deepEqual(differences, []))
  await walk.status(`${summary.nodes} nodes`)
}

function checkWhatIsSeen({ folder, tab }: Walk): { findings: readonly Finding[]; summary: { nodes: number } } {
  const copy = join(`${folder}-seen`, basename(folder))
  rmSync(copy, { recursive: true, force: true })
  cpSync(folder, copy, { recursive: true })
  if (tab && tab.text !== tab.saved) {
    mkdirSync(dirname(join(copy, tab.path)), { recursive: true })
    writeFileSync(join(copy, tab.path), tab.text)
  }

  const cli = join(process.cwd(), 'dist/cli.cjs')
  return JSON.parse(spawnSync(process.execPath, [cli, 'check', '--format', 'json'], { cwd: copy }).stdout.toString())
}

/** Returns the errors and warnings in Problems. */
async function readProblems({ editor: { page } }: Walk): Promise<readonly string[]> {
  const rows = page.locator('.markers-table-container .monaco-list-row:has(.codicon-error, .codicon-warning)')
  return rows.evaluateAll(elements =>
    elements.map(row => {
      const read = (selector: string) => row.querySelector(selector)?.textContent ?? ''
      return `${read('.code').replace('foretell', '')} ${read('.file-label')}:${/\d+/.exec(read('.file-position'))?.[0]}`
    }),
  )
}
