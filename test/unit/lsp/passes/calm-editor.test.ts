/** What the editor holds back while a line is typed, and what it leaves out of lists and hovers. */

import { expect, onTestFinished, test } from 'vitest'
import type { CodeAction, CodeLens, CompletionList } from 'vscode-languageserver'
import { linePause } from '../../../../server/src/lsp/passes/typing.ts'
import { writeTokenCluster } from '../../../support/token-cluster.ts'
import { getPosition, startLspSession } from '../lsp-session.ts'

const nodes = [0, 1, 2, 3, 4, 5].map(index => ({
  dc: index < 3 ? 'oslo' : 'riga',
  rack: ['r1', 'r10', 'r2'][index % 3]!,
  tokens: [BigInt(index - 3) * 3n * 10n ** 18n],
}))
const cluster = Object.fromEntries(
  writeTokenCluster(nodes, "'class': 'NetworkTopologyStrategy', 'oslo': 3, 'riga': 3").map(({ path, text }) => [
    path,
    text,
  ]),
)
const [yaml, rackdc] = ['db1/cassandra.yaml', 'db2/cassandra-rackdc.properties']

async function start(files: Record<string, string> = cluster) {
  const pauses = new Map<number, () => void>()
  const schedule = (milliseconds: number, run: () => void) => {
    if (milliseconds >= linePause) pauses.set(milliseconds, run)
    const immediate = milliseconds < linePause ? setImmediate(run) : undefined
    return () => void (immediate ? clearImmediate(immediate) : pauses.delete(milliseconds))
  }
  const capabilities = {
    textDocument: {
      codeLens: { resolveSupport: { properties: ['command'] } },
      hover: { contentFormat: ['markdown' as const] },
    },
  }
  const session = await startLspSession(files, { host: { schedule }, capabilities })
  onTestFinished(session.end)
  const ask = <A>(method: string, path: string, word: string, more = {}) =>
    session.request<A>(`textDocument/${method}`, {
      textDocument: { uri: session.uri(path) },
      position: getPosition(files[path]!, word, word.length),
      ...more,
    })
  return {
    ...session,
    ask,
    pause: () => session.runAndWait(pauses.get(linePause)!),
    find: (path: string, rule: string) => (session.published.get(path) ?? []).filter(({ code }) => code === rule),
    hover: async (path: string, word: string, more = {}) =>
      (await ask<{ contents: { value: string } }>('hover', path, word, more)).contents.value,
    complete: async (path: string, word: string) =>
      (await ask<CompletionList>('completion', path, word)).items.map(({ label }) => label),
  }
}

test.each([
  [yaml, 'concurrent_reads: 32\nhinted_handoff_enabled: true\n'],
  ['schema.cql', 'CREATE TABLE shop.carts (id int PRIMARY KEY);\n'],
])('typing correct text into %s adds no finding', async (path, typed) => {
  const { open, edit, published } = await start()
  await open(path)
  const listRules = () => (published.get(path) ?? []).map(({ code }) => code)
  const before = listRules()
  for (let length = 1; length <= typed.length; length++) {
    await edit(path, cluster[path] + typed.slice(0, length))
    expect(
      listRules().filter(rule => !before.includes(rule)),
      typed.slice(0, length),
    ).toEqual([])
  }
})

test('a typed mistake shows after a pause or a save, a pasted one at once, and a corrected one goes at once', async () => {
  const { open, edit, pause, find, runAndWait, client, uri } = await start()
  const count = () => find(yaml, 'settings/wrong-type').length
  const type = (value: string) => edit(yaml, `${cluster[yaml]}concurrent_reads: ${value}`).then(count)
  const save = () =>
    runAndWait(() => client.sendNotification('textDocument/didSave', { textDocument: { uri: uri(yaml) } }))
  await open(yaml)
  expect([await type('32'), await type('32x'), await pause().then(count), await type('32')]).toEqual([0, 0, 1, 0])
  expect([await type('32x'), await save().then(count), await type('32'), await type('many')]).toEqual([0, 1, 0, 1])
})

test('after a complete value, no item can take the Enter key', async () => {
  expect(
    await (await start({ ...cluster, 'db4/cassandra-rackdc.properties': 'dc=oslo\nrack=r1\n' })).complete(
      'db1/cassandra-rackdc.properties',
      'rack=r1',
    ),
  ).toEqual(['r2'])
})

test('with one host, dc= offers the datacenters of the schema', async () => {
  const path = 'db1/cassandra-rackdc.properties'
  const { complete } = await start({
    [yaml]: cluster[yaml]!,
    [path]: 'dc=\nrack=r1\n',
    'schema.cql': cluster['schema.cql']!,
  })
  expect(await complete(path, 'dc=')).toEqual(['oslo', 'riga'])
})

test('the hover of a typo has the help with its condition, and links to the recipe and the consequences', async () => {
  const { hover, find } = await start({ ...cluster, [rackdc]: 'dc=olso\nrack=r10\n' })
  expect(find(rackdc, 'topology/names-nearly-equal')[0]!.relatedInformation).toMatchObject([
    { message: expect.stringMatching(/^Consequence: .* \(and \d more\)$/) },
  ])
  expect(await hover(rackdc, 'ols')).toMatch(
    /^\*\*Help:\*\* Did you mean oslo\? Make that change only if [^.]* {2}\n\[Details and \d consequences…\]/,
  )
  expect(await hover(rackdc, 'ols', { isWhole: true })).toMatch(/nodetool decommission.*- Consequence/s)
})

test('two wrong seeds on six hosts are one row in each file', async () => {
  const { published } = await start(
    Object.fromEntries(
      Object.entries(cluster).map(([path, text]) => [
        path,
        text.replace('"10.0.0.1"', '"10.0.0.1,10.0.0.4,10.0.0.300,10.0.0.301"'),
      ]),
    ),
  )
  const rows = [...published.values()].map(
    all => all.filter(({ message }) => String(message).includes('10.0.0.30')).length,
  )
  expect(rows.filter(Boolean)).toEqual([1, 1, 1, 1, 1, 1])
})

const commented = `${cluster[yaml]}# phi_convict_threshold: 8\n`

test('a missing setting has its finding, its hover and its fix on its commented line', async () => {
  const { find, hover, ask, uri } = await start({ ...cluster, [yaml]: `${commented}# concurrent_reads: 32\n` })
  const { range } = find(yaml, 'detection/hasty-phi')[0]!
  expect(range.start).toEqual(getPosition(commented, 'phi_'))
  expect(await hover(yaml, 'phi_')).toContain('Set phi')
  expect(await hover(yaml, 'concurrent_')).toContain('Sets the number of reads')
  expect(await hover(yaml, 'cluster_')).not.toContain('Help')
  const [fix] = await ask<CodeAction[]>('codeAction', yaml, 'phi_', { range, context: { diagnostics: [] } })
  expect(fix!.edit!.changes![uri(yaml)]).toMatchObject([
    { range: { start: { ...range.start, character: 0 } }, newText: 'phi_convict_threshold: 12' },
  ])
})

test('no finding invites uncommenting num_tokens', async () => {
  const text = `${cluster[yaml]!.replace(/^(num_tokens|initial_token).*\n/gm, '')}# num_tokens: 16\n`
  const { find } = await start({ ...cluster, [yaml]: text })
  expect(find(yaml, 'tokens/random-tokens')[0]!.range.start.line).toBe(0)
})

test.each(['cluster_name', '# phi_'])('a suppression above %s covers it', async line => {
  const { published } = await start({
    ...cluster,
    [yaml]: commented.replace(line, `# foretell: ignore detection/hasty-phi -- one LAN\n${line}`),
  })
  expect(String(published.get(yaml)!.map(({ code }) => code))).not.toMatch(/hasty-phi|suppress/)
})

test('the seeds start with their datacenters', async () => {
  const { hover } = await start(
    Object.fromEntries(
      Object.entries(cluster).map(([path, text]) => [path, text.replace('"10.0.0.1"', '"10.0.0.1,10.0.0.2,10.0.0.4"')]),
    ),
  )
  expect(await hover(yaml, '- see')).toMatch(/^\*\*3 seeds:\*\* db1 and db2 in oslo; db4 in riga\./)
})

test.each([
  ["ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': 3, 'riga': 3};", 0],
  ["ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': 1};", 2],
  ["CREATE KEYSPACE other WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': {{ rf }} };", 1],
])('a lens with nothing to say is not listed: %s', async (statement, count) => {
  const withLogins = Object.entries(cluster).map(([path, text]) => [
    path,
    path.endsWith('cassandra.yaml') ? `${text}\nauthenticator: PasswordAuthenticator\n` : text,
  ])
  const { ask, request } = await start({ ...Object.fromEntries(withLogins), 'more.cql': statement })
  const lenses = await ask<CodeLens[]>('codeLens', 'more.cql', 'KEYSPACE')
  const resolved = await Promise.all(lenses.map(lens => request<CodeLens>('codeLens/resolve', lens)))
  expect(resolved.map(({ command }) => command!.title !== '')).toEqual(Array(count).fill(true))
})

test('a lens gets its title only when it is resolved, with the bad news first', async () => {
  const { ask, request } = await start({
    ...cluster,
    'foretell.yaml': 'workloads: [{ keyspace: shop, read: QUORUM }]\n',
  })
  const lenses = await ask<CodeLens[]>('codeLens', 'schema.cql', 'shop')
  expect(lenses.map(({ command }) => command)).toEqual([undefined, undefined])
  const resolved = await Promise.all(lenses.map(lens => request<CodeLens>('codeLens/resolve', lens)))
  expect(resolved.map(({ command }) => command!.title)).toEqual([
    'QUORUM fails if a datacenter is lost',
    'Simulate failure…',
  ])
})

test('a setting that every node lacks is one problem, also while another of the files is edited', async () => {
  const { open, edit, find, firstPass } = await start()
  await firstPass
  const paths = Object.keys(cluster).filter(path => path.endsWith('cassandra.yaml'))
  const listMarked = () => paths.filter(path => find(path, 'disk/failures-ignored').length > 0)
  expect(listMarked()).toEqual([yaml])

  const other = paths.at(-1)!
  await open(other)
  await edit(other, `${cluster[other]}# a comment\n`)
  expect(listMarked()).toEqual([yaml])
})
