/** `foretell check --not-deployed`: whether a cluster that has never run will come up. */

import { describe, expect, test } from 'vitest'
import { analyse, type CheckReport } from '../../../server/src/library/analyse.ts'
import { mcpTools } from '../../../server/src/mcp/tools.ts'
import { runCommand } from '../../unit/cli/run-command.ts'
import {
  type Files,
  type Flaw,
  healthy,
  listFindings,
  mend,
  replication,
  seeds,
  spoil,
} from '../mending/first-draft.ts'

const run = (files: Files, ...options: string[]) =>
  runCommand(['check', '--not-deployed', ...options], Object.entries(files), { columns: 100 })
const report = async (files: Files, ...options: string[]): Promise<CheckReport> =>
  JSON.parse((await run(files, '--format', 'json', ...options)).output)
const listErrors = async (files: Files) => (await report(files)).findings.filter(({ severity }) => severity === 'error')
const toFiles = (files: Files) => Object.entries(files).map(([path, text]) => ({ path, text }))

const addSetting = (lines: string, part = 'cassandra.yaml'): Flaw => [part, /$/, lines]
const passwords = addSetting('authenticator: PasswordAuthenticator\nauthorizer: CassandraAuthorizer\n')
const roles: Flaw = ['schema', /$/, `ALTER KEYSPACE system_auth WITH replication = ${replication};\n`]
const typo: Flaw = ['graz3/cassandra-rackdc', 'graz', 'Graz']

/** One datacenter without tunnels. Node `nI` is in the rack that the letter at that place names. */
function createRacks(racks: string, seedNumbers: readonly number[], lines = ''): Files {
  const yaml = healthy['porto1/cassandra.yaml']!.replace(seeds, 'SEEDS')
  const list = seedNumbers.map(number => `10.44.1.${number}`).join()
  return Object.fromEntries([
    ['foretell.yaml', healthy['foretell.yaml']],
    ...[...racks].flatMap((rack, index) => [
      [
        `n${index + 1}/cassandra.yaml`,
        yaml.replaceAll('10.44.1.1', `10.44.1.${index + 1}`).replace('SEEDS', list) + lines,
      ],
      [`n${index + 1}/cassandra-rackdc.properties`, `dc=porto\nrack=${rack}\n`],
    ]),
  ])
}

describe('the order of the first start', () => {
  /** What Cassandra does with allocate_tokens_for_local_replication_factor: 3, for nodes that are counted from 1. */
  const comesUp = (order: readonly number[], racks: string, seedNumbers: readonly number[]): boolean =>
    seedNumbers.includes(order[0]!) &&
    order.every((node, index) => {
      const ring = new Set(order.slice(0, index).map(other => racks[other - 1]))
      return ring.size !== 2 || !ring.has(racks[node - 1])
    })
  const permute = (items: readonly number[]): number[][] =>
    items.length === 0
      ? [[]]
      : items.flatMap(item => permute(items.filter(other => other !== item)).map(rest => [item, ...rest]))

  const layouts = ['aaa', 'aab', 'aba', 'abb', 'abab', 'abbb', 'aabbc', 'abaabc']
  test.each(layouts.flatMap(racks => [[1], [1, 2], [1, 2, 3]].map(seedNumbers => [racks, seedNumbers] as const)))(
    'works for racks %s and seeds %j, or an error says that none does',
    async (racks, seedNumbers) => {
      const { firstStart, findings } = await report(createRacks(racks, seedNumbers))
      const exists = permute([...racks].map((_, index) => index + 1)).some(order => comesUp(order, racks, seedNumbers))
      const order = firstStart?.order.map(name => Number(name.slice(1)))

      expect(order !== undefined && comesUp(order, racks, seedNumbers)).toBe(exists)
      expect(findings.filter(({ severity }) => severity === 'error').map(({ rule }) => rule)).toEqual(
        exists ? [] : ['tokens/allocation-refused'],
      )
    },
  )

  test('has the seeds of all datacenters first, and comes before the schema', async () => {
    const { output, status } = await run(healthy)
    expect(output).toMatch(/in this order: graz1, graz2, porto1, porto2, graz3, porto3\..*-f schema\.cql`\.\n$/s)
    expect(status).toBe(0)
  })
})

describe('what stops a first start', () => {
  test.each([
    ['two racks of two nodes', createRacks('abab', [1, 2]), 'all in one, or set allocate_tokens'],
    ['tokens for a keyspace', createRacks('abc', [1], 'allocate_tokens_for_keyspace: routes\n'), 'from the seed n1'],
    [
      'seed lists in which no node has itself',
      spoil([['n1/', 'seeds: "10.44.1.1"', 'seeds: "10.44.1.2"']], createRacks('abc', [1])),
      'including its own',
    ],
    ['the default system_auth', spoil([passwords]), "'graz': 3, 'porto': 3"],
    [
      'the default system_auth of 4.0',
      spoil([passwords, ['foretell', '5.0', '4.0'], ['cassandra.yaml', 'period: 10000ms', 'period_in_ms: 10000']]),
      'ALTER',
    ],
    [
      'system_auth with SimpleStrategy',
      spoil([
        passwords,
        roles,
        ['schema', /(system_auth.*= ).*/, "$1{'class': 'SimpleStrategy', 'replication_factor': 3};"],
      ]),
      'NetworkTopologyStrategy',
    ],
  ])('%s is an error only with the option', async (_name, files, help) => {
    expect(await listErrors(files)).toMatchObject([{ help: expect.stringContaining(help) }])
    expect((await listFindings(files)).filter(({ severity }) => severity === 'error')).toEqual([])
    expect((await report(files, '--select', 'mtu')).firstStart).toBeUndefined()
  })

  test('the default system_auth is no error in one datacenter, or if roles are read from any', async () => {
    expect(await listErrors(spoil([passwords], createRacks('abc', [1, 2])))).toEqual([])
    expect(await listErrors(spoil([passwords, addSetting('auth_read_consistency_level: ONE\n')]))).toEqual([])
  })

  test('without the option, an info says that logins can fail with all nodes up', async () => {
    expect(await listFindings(spoil([passwords]), 'replication/system')).toMatchObject([
      { severity: 'info', headline: expect.stringContaining('with all nodes up') },
    ])
  })

  test('the help for system_auth keeps its repair, and so does the list after the fix', async () => {
    const repair =
      /before any other statement, and\s+then\s+run\s+`nodetool repair -full system_auth`\s+on\s+every\s+node/
    expect((await listErrors(spoil([passwords])))[0]!.help).toMatch(repair)

    const { files, status } = await mend(spoil([passwords]))
    expect(status).toBe(0)
    expect((await report(files)).firstStart!.steps).toContainEqual(expect.stringMatching(repair))
  })

  test('a preview of the fixes names the errors that would remain', async () => {
    const { errorOutput } = await run(createRacks('abab', [1, 2]), '--fix', '--diff')
    expect(errorOutput).toContain('will fail to join')
  })
})

describe('a help', () => {
  test.each([
    [typo, /^(?:Replace|Change|Set)[^.]*graz[^.]*$/],
    [['schema', "'graz': 3", "'graz': 2"], /^Raise [^.]* to 3[^.]*$/],
    [
      ['schema', replication, "{'class': 'SimpleStrategy', 'replication_factor': 3}"],
      /^[^.]*NetworkTopologyStrategy[^.]*$/,
    ],
  ] as const)('gives only the edit for %j', async (flaw, help) => {
    const files = spoil([flaw])
    const first = ({ severity, causedBy }: { severity: string; causedBy?: string }) =>
      ['error', 'warning'].includes(severity) && !causedBy
    expect((await report(files)).findings.find(first)!.help).toMatch(help)
    expect((await listFindings(files)).find(first)!.help).toMatch(/repair|data directory/)
  })

  test('is followed by the reason why it is short', async () => {
    expect((await run(spoil([typo]))).output).toContain(
      'so the helps leave out the steps that protect data.\nAdd `--fix`',
    )
  })
})

describe('the list of what the files cannot show', () => {
  const list = async (files: Files) => (await report(files)).firstStart!.checklist.join('\n')

  test('has only the lines that apply', async () => {
    expect(await list(healthy)).toContain('UDP port 51820 is open on every host.')
    expect(await list(healthy)).not.toMatch(/forwarding|TLS|password|truststore/)
    expect(await list(createRacks('abc', [1, 2]))).not.toMatch(/UDP|tunnel/)
  })

  test('names the statements and the settings of clients that no file has', async () => {
    const { steps, checklist } = (await report(spoil([passwords, roles]))).firstStart!
    expect(steps.at(-2)).toMatch(/CREATE ROLE.*GRANT/)
    expect(checklist).toContain('Every client sets its local datacenter to graz or porto.')
    expect(await list(spoil([['wg0.conf', /Address.*\n/, '']]))).toContain('has no Address')
  })

  test('names ports, stores, and the clients whose TLS and credentials were not checked', async () => {
    const tls = `client_encryption_options:\n  enabled: true\n  keystore: /srv/node.p12\n  keystore_password: s3cond-Choice\n`
    const { firstStart } = await report({
      ...spoil([passwords, roles, addSetting(tls), ['wg0.conf', /51820/g, '4500']]),
      'tickets/app.py':
        'from cassandra.cluster import Cluster\nsession = Cluster(["10.44.1.1", "10.44.1.2"]).connect("routes")\n',
    })
    const text = [...firstStart!.checklist, ...firstStart!.steps].join('\n')
    expect(text).toContain('UDP port 4500')
    expect(text).toContain('/srv/node.p12 exists on every node.')
    expect(text).toMatch(/Client \S+ uses TLS.*\nCheck that client \S+ logs in/s)
    expect(text).not.toContain('s3cond')
  })
})

describe('the statement', () => {
  const inFolder = (folder: string, files: Files) =>
    Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]))
  const second = spoil(
    [
      ['cassandra.yaml', 'Trams', 'Buses'],
      ['', /10\.44\./g, '10.45.'],
    ],
    createRacks('abab', [1, 2]),
  )
  const both = { ...inFolder('trams', createRacks('abab', [1, 2])), ...inFolder('buses', second) }
  const hasRun = spoil([['graz3/jvm', /$/, '-Dcassandra.replace_address_first_boot=10.44.2.9\n']])

  test('needs --cluster beside another cluster, which is still taken for deployed', async () => {
    expect(await run(both)).toMatchObject({ status: 2, errorOutput: expect.stringContaining('--cluster') })

    const { findings } = analyse(toFiles(both), { notDeployed: true, cluster: 'Trams' }).check
    const refusals = findings.filter(({ rule }) => rule === 'tokens/allocation-refused')
    expect(refusals.map(({ file, severity }) => `${file.split('/')[0]} ${severity}`)).toEqual([
      'buses warning',
      'trams error',
    ])
  })

  test('leaves the steps that protect data in a script that the other cluster shares', async () => {
    const schema = "CREATE KEYSPACE routes WITH replication = {'class': 'NetworkTopologyStrategy', 'porto': 1};\n"
    const shared = Object.entries({ ...both, 'schema.cql': schema }).filter(([path]) => !path.endsWith('foretell.yaml'))
    const { findings } = await report(Object.fromEntries(shared), '--cluster', 'Trams', '--select', 'replication')
    expect(findings).toMatchObject([{ file: 'schema.cql', help: expect.stringContaining('repair') }])
  })

  test('is refused beside a sign that the cluster has run', async () => {
    expect(await run(hasRun)).toMatchObject({
      status: 2,
      errorOutput: expect.stringContaining('graz3/jvm-server.options:4'),
    })
    expect(() => analyse(toFiles(hasRun), { notDeployed: true })).toThrow('has run')
  })

  test.each([
    ['simulate', '--lose', 'porto1', '--not-deployed'],
    ['diff', '--not-deployed'],
    ['check', '--update-baseline', '--not-deployed'],
  ])('is rejected by %s %s', async (...argv) => {
    const { status, errorOutput } = await runCommand(argv, Object.entries(healthy))
    expect({ status, errorOutput }).toEqual({ status: 2, errorOutput: expect.stringContaining('--not-deployed') })
  })

  test('is an option of the library, but not of its gate, and of MCP', async () => {
    const analysis = analyse(toFiles(healthy), { notDeployed: true })
    expect(analysis.check.firstStart).toEqual((await report(healthy)).firstStart)
    const request = { lose: ['porto1'], failOnOutage: true }
    expect(analysis.simulate(request).gate).toEqual(analyse(toFiles(healthy)).simulate(request).gate)
    expect(mcpTools[0]!.toArgv({ notDeployed: true })).toContain('--not-deployed')
  })
})

test('advice on the design waits for a node in the wrong place here too', async () => {
  const simple: Flaw = ['schema', replication, "{'class': 'SimpleStrategy', 'replication_factor': 3}"]
  const { findings } = await report(spoil([typo, simple]))
  const getHelp = (rule: string) => findings.find(finding => finding.rule === rule)!.help
  expect(getHelp('topology/names-nearly-equal')).toBe('Replace Graz with graz')
  expect(getHelp('replication/simple-strategy')).toMatch(/^First fix the problem in /)
})
