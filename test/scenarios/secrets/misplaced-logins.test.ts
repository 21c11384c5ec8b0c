/** Tests that a login which stands where none belongs, in a seed or in foretell.yaml, reaches no output. */
import { expect, test } from 'vitest'
import { parseFixture } from '../../support/fixture.ts'
import { share } from '../../support/test-size.ts'
import { runCommand } from '../../unit/cli/run-command.ts'
import { startLspSession } from '../../unit/lsp/lsp-session.ts'

const password = 'Zq8vKw-7jXp'
const cluster = Object.fromEntries(parseFixture('#- cluster: 1x3').files.map(({ path, text }) => [path, text]))
const settingsPath = 'dc1/db1/cassandra.yaml'

const inSeeds = (seeds: string) => ({
  [settingsPath]: cluster[settingsPath]!.replace(/seeds: .*/, () => `seeds: "${seeds}"`),
})
const inConfig = (text: string) => ({ 'foretell.yaml': `${text}\n` })

const mistakes: readonly Readonly<Record<string, string>>[] = [
  inSeeds(`admin:${password}@10.20.1.11,10.20.1.12`),
  inConfig(`authentication: app/${password}`),
  inSeeds(`10.20.1.12:7000,admin:${password},${password}@${password}@db1.example.org:7000`),
  inSeeds(`cassandra://admin:${password}/${password}@10.20.1.11`),
  inSeeds(`admin:${password};${password}@10.20.1.11`),
  {
    'compose.yaml': `services:\n  db:\n    image: cassandra:5.0\n    environment:\n      CASSANDRA_SEEDS: admin:${password}@db\n`,
  },
  inConfig(`authentication: { username: a, password: ${password} }`),
  inConfig(`authentication: [app, ${password}]`),
  inConfig(`authentication:\n- app\n- ${password}`),
  inConfig(`authentication:\n  app: ${password}`),
  inConfig(`authentication: { password:${password}, pass ${password}`),
  inConfig(`login: { password: a,${password} }`),
  inConfig(`credentials:\n  app: ${password}`),
  inConfig(`clusters: { prod: { authentication: "app ${password}" } }`),
  inConfig(`datacenters: { dc1: { nodes: ["admin:${password}@db4"] } }`),
  inConfig(`nodes:\n  db1: { address: "admin:${password}@10.20.1.11" }`),
]

const commands = [
  'check --verbose',
  'check --format json',
  'check --format sarif',
  'nodes --verbose',
  'nodes --format json --setting seed_provider',
  'init',
  'report',
  'resilience --format json',
  'plan change-seeds',
]

const listLeaks = (output: string) => output.match(/.{0,80}(?:zq8v|7jxp)/gi) ?? []

test.each(share(mistakes))('no command shows the password of mistake %#', async mistake => {
  const files = Object.entries({ ...cluster, ...mistake })
  expect(listLeaks(JSON.stringify(files))).not.toEqual([])

  const leaks: string[] = []
  const run = async (command: string, given: typeof files) => {
    const { output, errorOutput, files: after } = await runCommand(command.split(' '), given)
    const written = [...after].filter(([path]) => !given.some(([other]) => other === path))
    leaks.push(...listLeaks(output + errorOutput + written.join()).map(leak => `${command}: ${leak}`))
  }
  for (const command of commands) await run(command, files)

  const inFolder = (folder: string, own: typeof files): typeof files =>
    own.map(([path, text]) => [`${folder}/${path}`, text])
  const revisions = [...inFolder('old', Object.entries(cluster)), ...inFolder('new', files)]
  for (const command of ['diff --base old new --format json', 'diff --base new old --verbose'])
    await run(command, revisions)
  expect(leaks).toEqual([])
})

test.each(share(mistakes))('the editor does not show the password of mistake %#', async mistake => {
  const [path, text] = Object.entries(mistake)[0]!
  const editor = await startLspSession({ ...cluster, ...mistake })
  await editor.open(path)

  const textDocument = { uri: editor.uri(path) }
  const line = text.split('\n').findIndex(own => own.includes(password))
  const responses: unknown[] = [...editor.published.values()]
  for (const method of ['documentSymbol', 'codeLens'])
    responses.push(await editor.request(`textDocument/${method}`, { textDocument }))
  for (let character = 0; character < 60; character += 6)
    responses.push(await editor.request('textDocument/hover', { textDocument, position: { line, character } }))
  await editor.end()

  expect(listLeaks(JSON.stringify(responses))).toEqual([])
})

test('other lines of foretell.yaml are still quoted', async () => {
  const config = 'authentication: ture\nkeyspaces:\n  auth:\n    replication: plenty\n'
  const { output } = await runCommand(['check'], [['foretell.yaml', config]])
  expect(output).toContain('authentication: ture')
  expect(output).toContain('replication: plenty')
})
