/** `check` and `simulate` agree on whether a tunnel works. */

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'
import type { AnyRule } from '../../../server/src/core/rules/rule.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { createSnapshot } from '../../model-check/query-foretell.ts'
import { healthyCluster, parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'

type Files = readonly SourceFile[]
type Edit = readonly [hosts: RegExp, pattern: RegExp | string, replacement: string]

const run = (command: string, files: Files) =>
  runCommand(
    command.split(' '),
    files.map(({ path, text }) => [path, text]),
  )

const edit = (files: Files, ...edits: readonly Edit[]): Files =>
  files.map(({ path, text }) => ({
    path,
    text: edits.reduce((result, [hosts, from, to]) => (hosts.test(path) ? result.replace(from, to) : result), text),
  }))

const isAboutTunnels = (rule: string): boolean => /^(?:mesh|mtu|reach|wireguard)\//.test(rule)
const listFindings = (files: Files, severity: string): readonly string[] =>
  createSnapshot(files).findings.flatMap(found =>
    found.severity === severity && isAboutTunnels(found.rule) ? found.rule : [],
  )

/** Asks for ALL with a replica on every node, so that every tunnel between nodes is needed. */
async function passesGate(files: Files): Promise<boolean> {
  const map = `{'class': 'SimpleStrategy', 'replication_factor': ${createSnapshot(files).nodes.length}}`
  const schema = { path: 'everywhere.cql', text: `CREATE KEYSPACE everywhere WITH replication = ${map};\n` }
  const { output } = await run('simulate --all-up --fail-on-outage --keyspace everywhere --level ALL', [
    ...files,
    schema,
  ])
  expect(output).toContain('Outage check')
  return output.includes('Outage check passed')
}

/** Puts a node on each host of an example that has none. A lone file gets a healthy peer. */
function addNodes(example: Files): Files {
  if (example.some(({ path }) => path.endsWith('cassandra.yaml'))) return example
  const files = example.some(({ path }) => /^db\d\//.test(path))
    ? example
    : [...example.map(file => ({ ...file, path: `db1/${file.path}` })), parseFixture('#- mesh: 2').files[1]!]
  const hosts = new Set(files.map(({ path }) => path.split('/')[0]!).filter(folder => /^db\d$/.test(folder)))
  return [
    ...files,
    ...[...healthyCluster(1, hosts.size)].map(([path, text]) => ({ path: path.slice('dc1/'.length), text })),
  ]
}

const pair = parseFixture('#- mesh: 2').files
const [first, second, all] = [/db1\/wg0/, /db2\/wg0/, /wg0/]
const noPort = (hosts: RegExp): Edit => [hosts, /ListenPort.*\n/, '']
const noEndpoint = (hosts: RegExp): Edit => [hosts, /Endpoint.*\n/g, '']
const noSubnet: Edit = [all, '/24', '']

describe('two hosts', () => {
  test.each<[string, readonly Edit[], string, string?]>([
    ['are healthy', [], 'OK'],
    ['one has no ListenPort', [noPort(first)], 'OK'],
    ['neither has a ListenPort', [noPort(all)], 'FAIL', 'mesh/wrong-endpoint-port'],
    ['the passive one has no ListenPort', [noPort(first), noEndpoint(first)], 'FAIL', 'mesh/wrong-endpoint-port'],
    ['a port may be forwarded', [[second, ':51820', ':443'], noEndpoint(first)], 'OK'],
    ['have no subnet', [noSubnet], 'OK'],
    ['one allows a wrong host', [noSubnet, [first, '.12/32', '.21/32']], 'FAIL', 'mesh/address-not-allowed'],
    ['one allows a server behind the other', [noSubnet, [first, '10.20.1.12/32', '192.168.7.9/32']], 'WARN'],
  ])('%s', async (_, edits, verdict, error) => {
    const files = edit(pair, ...edits)
    expect(listFindings(files, 'error')[0]).toBe(error)
    expect((await run('simulate', files)).output).toMatch(new RegExp(`^${verdict}`, 'm'))
    expect(await passesGate(addNodes(files))).toBe(verdict === 'OK')
  })

  test.each([
    [1400, ['mtu/left-to-chance']],
    [1492, []],
  ])('without an MTU on a network of %i bytes', async (mtu, warnings) => {
    const config = { path: 'foretell.yaml', text: `network: { underlayMtu: ${mtu} }\n` }
    const files = [
      ...addNodes(edit(pair, [first, /MTU.*\n/, ''], [second, '1420', String(Math.min(1420, mtu - 60))])),
      config,
    ]
    expect(listFindings(files, 'warning').filter(rule => rule !== 'mtu/differs')).toEqual(warnings)
    expect(await passesGate(files)).toBe(warnings.length === 0)
  })
})

/** These errors are about the Endpoint of one end. The tunnel is dead only if the other end does not call either. */
const oneEndedRules = ['mesh/shared-endpoint', 'mesh/unusable-endpoint', 'wireguard/truncated-port']

const examples = (allRules as readonly AnyRule[])
  .filter(({ id }) => isAboutTunnels(id))
  .flatMap(({ id, invalid, moreInvalid = [] }) =>
    [invalid, ...moreInvalid].flatMap((text, index) => (text.includes(`error[${id}]`) ? { id, index, text } : [])),
  )

test.each(examples)('the gate does not pass for example $index of $id', async ({ id, text }) => {
  const files = addNodes(parseFixture(text).files)
  expect(await passesGate(oneEndedRules.includes(id) ? edit(files, noEndpoint(/db2\/wg0/)) : files)).toBe(false)
})

test('the gate passes for no mix of edits that check calls a dead tunnel, and for each that it accepts', async () => {
  const zeroKey = `${'A'.repeat(43)}=`
  const changes: readonly (readonly [RegExp | string, string])[] = [
    [/ListenPort.*\n/, ''],
    ['ListenPort = 51820', 'ListenPort = 51821'],
    [/Endpoint.*\n/, ''],
    [/Endpoint.*\n/g, ''],
    [':51820', ':51822'],
    ['/24', ''],
    ['/32', '0/32'],
    [/AllowedIPs.*\n/, ''],
    [/PrivateKey.*\n/, ''],
    [/PrivateKey.*/, `PrivateKey = ${zeroKey}`],
    [/PrivateKey.*/, /PrivateKey.*/.exec(pair[0]!.text)![0]],
    [/PublicKey.*/, `PublicKey = ${zeroKey}`],
    [/PublicKey.*/, /PublicKey.*/.exec(pair[0]!.text)![0]],
    ['[Peer]', `[Peer]\nPresharedKey = B${zeroKey.slice(1)}`],
  ]
  const edits = fc
    .tuple(fc.constantFrom(first, second, all), fc.constantFrom(...changes))
    .map(([hosts, change]): Edit => [hosts, ...change])
  await fc.assert(
    fc.asyncProperty(
      fc.integer({ min: 2, max: 4 }),
      fc.array(edits, { minLength: 1, maxLength: 3 }),
      async (size, chosen) => {
        const files = addNodes(edit(parseFixture(`#- mesh: ${size}`).files, ...chosen))
        if (await passesGate(files)) expect(listFindings(files, 'error')).toEqual([])
        else expect([...listFindings(files, 'error'), ...listFindings(files, 'warning')]).not.toEqual([])
      },
    ),
    { seed: 1, numRuns: 80 },
  )
})
