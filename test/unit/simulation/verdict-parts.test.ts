/** A verdict says each thing once, and nothing that could change it stands below a table. */
import { describe, expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { askWhatIf } from '../../../server/src/core/reports/what-if/ask-what-if.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { readFolder } from '../../support/read-corpus.ts'
import { runCommand } from '../cli/run-command.ts'
import { createCluster, createKeyspace, type Files, runResilience, runText, simulate } from './simulation-fixtures.ts'

const readSample = (name: string): Files =>
  Object.fromEntries(readFolder(`samples/${name}`).map(({ path, text }) => [path, text]))
const countIn = (text: string, words: string): number => text.split(words).length - 1

const twoSites = {
  ...createCluster({ east: 'abc', west: 'abc' }),
  'schema.cql': createKeyspace('shop', { east: 3, west: 3 }),
}
const passwords = {
  ...createCluster({ east: 'abc' }, 'authenticator: PasswordAuthenticator'),
  'schema.cql': createKeyspace('shop', { east: 3 }),
}
const withWorkloads = (files: Files, ...workloads: readonly string[]): Files => ({
  ...files,
  'foretell.yaml': `workloads:\n${workloads.map(fields => `  - { ${fields} }\n`).join('')}`,
})

describe('every deciding assumption stands above the first table', () => {
  const findTop = (text: string, format: string): string => {
    const end = text.search(format === 'markdown' ? /^\| /m : /^ {2}(?:Consistency level|Clients in) /m)
    expect(end).toBeGreaterThan(0)
    return text.slice(0, end).replaceAll('\\', '').replace(/\s+/g, ' ')
  }

  test.each([
    ['one host', 'simulate --lose dc:dublin', readSample('one-host'), ['level', 'nodes', 'network']],
    ['one host', 'resilience', readSample('one-host'), ['level', 'nodes', 'network']],
    ['a schema', 'simulate --lose db1', { 'schema.cql': twoSites['schema.cql'] }, ['level', 'nodes']],
    ['no schema', 'simulate --lose east1', createCluster({ east: 'abc' }), ['level', 'replication']],
    ['unknown roles', 'simulate --lose east1', passwords, ['level']],
    ['an unknown user', 'simulate --lose dc:frankfurt', readSample('two-datacenters'), ['ordinary-role']],
  ])('%s, in %s', async (_, command, files, kinds) => {
    const [name, ...options] = command.split(' ')
    const { decidingAssumptions } = await (name === 'simulate' ? simulate : runResilience)(files, options.join(' '))
    expect(decidingAssumptions.map(({ kind }) => kind)).toEqual(kinds)

    for (const format of ['pretty', 'markdown']) {
      const top = findTop(await runText(files, `${command} --format ${format}`), format)
      for (const { text } of decidingAssumptions) expect(top.slice(top.indexOf('assumed that'))).toContain(text)
    }
  })

  test('a rack is assumed only in a datacenter of which no rack is known', async () => {
    const listRacks = async (east: string) => {
      const files = { ...createCluster({ east, west: 'abc' }), 'schema.cql': twoSites['schema.cql'] }
      for (const [path, text] of Object.entries(files))
        Object.assign(files, { [path]: text.replace('rack=x', 'rack={{ rack }}') })
      const { decidingAssumptions } = await simulate(files, '--lose east1')
      return decidingAssumptions.flatMap(({ kind, text }) => (kind === 'racks' ? text : []))
    }
    expect(await listRacks('xxx')).toEqual(['there is one rack in east'])
    expect(await listRacks('abx')).toEqual([])
  })
})

describe('the headline', () => {
  test('names what the options chose, and the next line what they leave out', async () => {
    expect(await simulate(twoSites, '--lose west1 --level LOCAL_ONE --client-dc east')).toMatchObject({
      headline: 'With node west1 down, LOCAL_ONE on keyspace shop works for clients in east.',
      conditions: [{ kind: 'scope', text: 'Other consistency levels and datacenters were not checked.' }],
      decidingAssumptions: [],
    })
  })

  test('claims no operation, level or datacenter that was not simulated', async () => {
    const reads = withWorkloads(twoSites, 'keyspace: shop, read: QUORUM, clients: [east]')
    expect((await simulate(reads, '--lose west1')).headline).toContain(
      'QUORUM reads of keyspace shop work for clients in east.',
    )

    const mixed = withWorkloads(
      { ...twoSites, 'logs.cql': createKeyspace('logs', { east: 1 }) },
      'keyspace: shop, read: QUORUM, write: QUORUM',
      'keyspace: logs, read: ONE, write: ONE, clients: [east]',
    )
    expect((await simulate(mixed, '--lose west1')).headline).toMatch(
      /down, requests to keyspaces \w+ and \w+ succeed\.$/,
    )
  })

  test('is followed by what the clients must do', async () => {
    expect(await simulate(twoSites, '--lose dc:east')).toMatchObject({
      headline: 'With datacenter east down, LOCAL_QUORUM on keyspace shop works for clients in west.',
      conditions: [{ kind: 'switch', text: 'Clients in east must connect to west.' }],
    })
  })

  test('the superuser is named once, also below a gate', async () => {
    for (const options of ['', ' --fail-on-outage --all-up'])
      expect(
        countIn(await runText(readSample('two-datacenters'), `simulate --lose dc:frankfurt${options}`), 'superuser'),
      ).toBe(1)
  })
})

describe('if only logins are in doubt', () => {
  test('the verdict says first that the replicas are enough, and stays unknown', async () => {
    const text = await runText(passwords, 'simulate --lose east1')
    expect(text).toMatch(
      /^UNKNOWN +With node east1 down, keyspace shop has enough replicas for LOCAL_QUORUM, but logins may fail\./,
    )
    expect(countIn(text, 'UNKNOWN')).toBe(1)
    expect(countIn(text, 'keeps passwords in keyspace system_auth')).toBe(1)

    const gate = await runCommand(
      'simulate --lose east1 --fail-on-outage --all-up'.split(' '),
      Object.entries(passwords),
    )
    expect(gate.status).toBe(1)
  })

  test('each row of the scorecard says so, without a tick in the panel', async () => {
    const snapshot = buildSnapshot(
      parseFixture(
        Object.entries(passwords)
          .map(([path, text]) => `#- ${path}\n${text}`)
          .join(''),
      ),
    )
    const { rows, notes } = runToCompletion(askWhatIf(snapshot, { cluster: 'prod', lose: [] })).answer!.scorecard!
    expect(rows.map(({ status, says }) => `${status} ${says}`)).toEqual([
      'UNKNOWN If a node or a rack is lost, keyspace shop has enough replicas for LOCAL_QUORUM, but logins may fail.',
      'UNKNOWN If a node or a rack is lost, keyspace shop has enough replicas for LOCAL_QUORUM, but logins may fail.',
    ])
    expect(notes.filter(note => note.includes('system_auth'))).toHaveLength(1)
  })

  test('replicas that are too few or undecided are never called enough', async () => {
    expect(await runText(passwords, 'simulate --lose east1,east2')).not.toContain('enough replicas')

    // Only the tokens decide whether two of nine nodes share a range.
    const large = { ...passwords, ...createCluster({ east: 'aaaaaaaaa' }, 'authenticator: PasswordAuthenticator') }
    for (const path of Object.keys(large))
      Object.assign(large, { [path]: (large as Files)[path]!.replace('num_tokens: 16', 'num_tokens: 1') })
    const { result, headline } = await simulate(large, '--lose east1,east2')
    expect(result).toBe('unknown')
    expect(headline).toContain('depending on the tokens')
  })
})

describe('a remedy', () => {
  const weak = { ...twoSites, 'schema.cql': createKeyspace('shop', { east: 2, west: 3 }) }

  test.each(['simulate --lose east1', 'resilience'])(
    'in %s has its conditions, and its command on a line of its own',
    async command => {
      const text = await runText(weak, command)
      expect(text.replace(/\s+/g, ' ')).toContain(
        ', raise the replication factor of shop to 3 in east. New replicas are empty, so after the change, run `nodetool repair -full shop` on every node, one at a time. Read at LOCAL_QUORUM until the new replicas have their data. This command prints the steps:',
      )
      expect(text).toContain(':\n  foretell plan change-factor --keyspace shop --dc east --to 3\n\n')
      expect(await runText(weak, `${command} --verbose`)).toContain('50 % more data')
    },
  )

  test('keeps a weakened guarantee beside its action', async () => {
    const text = await runText(
      withWorkloads(twoSites, 'keyspace: shop, read: QUORUM, write: QUORUM, clients: [east]'),
      'resilience',
    )
    expect(text.replace(/\s+/g, ' ')).toContain(
      'use LOCAL_QUORUM for shop. Reads in another datacenter may then miss the latest write. Consistency is then weaker',
    )
  })
})

test.each([
  [twoSites, '', 'LOCAL_QUORUM (assumed) '],
  [twoSites, ' --level ONE', '* You chose this level with `--level`.\n'],
  [withWorkloads(twoSites, 'keyspace: shop, read: QUORUM'), '', '* Your clients use this level (foretell.yaml:2).\n'],
])('a table says where its level comes from (%#)', async (files, options, legend) => {
  for (const command of ['simulate --lose east1', 'resilience'])
    expect(await runText(files, command + options)).toContain(`\n  ${legend}`)
})

test.each([
  ['read: QUORUM, write: QUORUM', false, false],
  ['read: LOCAL_QUORUM, write: LOCAL_QUORUM', true, false],
  ['write: LOCAL_QUORUM, serial: LOCAL_SERIAL', true, true],
])('a cut link warns only of the conflicts that %s can cause', async (levels, hasWrites, hasTransactions) => {
  const text = (
    await runText(withWorkloads(twoSites, `keyspace: shop, ${levels}`), 'simulate --lose link:east/west')
  ).replace(/\s+/g, ' ')
  expect([text.includes('Both sides keep accepting'), text.includes('can apply on both sides')]).toEqual([
    hasWrites,
    hasTransactions,
  ])
})
