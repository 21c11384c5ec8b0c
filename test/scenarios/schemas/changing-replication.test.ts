/** The advice on a change of replication, and its review, with few node files or none. */
import { describe, expect, test } from 'vitest'
import { parseFixture } from '../../support/fixture.ts'
import { printOnFixture as print } from '../../support/run-fixture.ts'
import { containers } from '../clients/client-fixtures.ts'

const map = (factors: string, strategy = 'NetworkTopologyStrategy') =>
  `KEYSPACE shop WITH replication = {'class': '${strategy}', ${factors}};\n`
const schema = (factors: string, strategy?: string) => `#- db/001_shop.cql\nCREATE ${map(factors, strategy)}`
const oneHost = parseFixture('#- cluster: 2x3')
  .files.filter(({ path }) => path.startsWith('dc1/db1/'))
  .map(({ path, text }) => `#- ${path}\n${text}`)
  .join('')

test.each([
  [schema("'dc1': 3, 'dc2': 2"), "'dc1': 3, 'dc2': 3"],
  [oneHost + schema("'dc1': 3, 'dc2': 2"), "'dc1': 3, 'dc2': 3"],
  [schema("'oslo': 1"), "'oslo': 3"],
  [schema("'replication_factor': 2"), "'oslo': 3"],
  [schema("'replication_factor': 2", 'SimpleStrategy'), "'SimpleStrategy', 'replication_factor': 3"],
  [`${containers(1).replace(/ {2}db[23]:.*\n/g, '')}#- prod/shop.cql\nCREATE ${map("'oslo': 2")}`, "'oslo': 3"],
])('the help has its conditions, and a plan that has the operator count the nodes: %#', async (text, factors) => {
  const output = await print('check --verbose', text)
  expect(output).toMatch(
    /Make sure that [\w ]+ at least 3 nodes\. New replicas .* Read at LOCAL_QUORUM until the new replicas have their data/,
  )
  const plan = await print(
    /`foretell (plan change-factor [^`]+)`/.exec(output)![1]!.replace('DATACENTER', 'oslo'),
    text,
  )
  expect(plan).toContain(`${factors}};`)
  expect(plan).toContain('must have at least 3 nodes. Check with `nodetool status`')
  expect(plan).not.toMatch(/It has \d|Not met|Risk|dc\d-\d/)
})

test('one host does not limit the RF of a new strategy', async () => {
  const plan = await print(
    'plan change-strategy --keyspace shop',
    oneHost + schema("'replication_factor': 3", 'SimpleStrategy'),
  )
  expect(plan).toContain("'dc1': 3};")
  expect(plan).toContain('The cluster has no datacenter but dc1')
})

test('a stronger read level comes before the RF', async () => {
  const text = `${schema("'oslo': 2")}#- foretell.yaml\nworkloads: [{ keyspace: shop, read: LOCAL_ONE, write: LOCAL_QUORUM }]\n`
  expect(await print('check', text)).toContain(
    'Use LOCAL_QUORUM for reads from shop, then raise the replication factor of shop to 3.',
  )
})

describe('the help for seeds', () => {
  const withSeeds = (seeds: string) => `#- cluster: 1x4\n#- dc1/db4/cassandra.yaml (patch)
seed_provider: [{ class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{ seeds: "${seeds}" }] }]\n`

  test.each([
    ['10.20.1.11,10.20.1.12,10.20.1.14', 'help: Take db4 out of its own seed list.'],
    ['10.20.1.11', 'help: Use the seed list of node db1'],
  ])('says which list to use instead of %s', async (seeds, help) => {
    expect(await print('check --verbose', withSeeds(seeds))).toContain(help)
  })

  test('has its condition beside the edit', async () => {
    const text = withSeeds('10.20.1.11,10.20.1.21').replace('db4/', '*/')
    expect(await print('check --verbose', text)).toMatch(
      /10\.20\.1\.12\. Make that change only if db2 [^.]+\. If the seed does exist/,
    )
  })
})

describe('diff on one host', () => {
  const alter = (from: string, to: string) =>
    print('diff --base base new', `${oneHost + schema(from)}#- edit\n#- db/002_sites.cql\nALTER ${map(to)}`)

  test.each(["'dc1': 3", "'dc1': 3, 'bergne': 3"])('reports that %s drops a site without files', async to => {
    expect(await alter("'dc1': 3, 'bergen': 3", to)).toContain('will have no replicas in datacenter bergen')
  })

  test('accepts a corrected name', async () => {
    const output = await alter("'DC1': 3, 'bergen': 3", "'dc1': 3, 'bergen': 3")
    expect(output).toContain('Fixed')
    expect(output).not.toContain('datacenter-dropped')
  })
})

describe.each(['tests', 'docs', 'examples'])('an ALTER in %s', folder => {
  const simulate = (from: number, to: number, other: string) =>
    print('simulate --lose db1', `${other}${schema(`'dc1': ${from}`)}#- ${folder}/rf.cql\nALTER ${map(`'dc1': ${to}`)}`)
  const nodes = '#- cluster: 1x3\n'

  test.each([nodes, ''])('adds no replica: %#', async other => {
    expect(await simulate(2, 3, other)).toMatch(/^FAIL/)
  })

  test('removes no replica', async () => {
    expect(await simulate(3, 2, nodes)).toMatch(/^OK/)
  })

  test('counts if a script runs it', async () => {
    expect(await simulate(2, 3, `${nodes}#- deploy.sh\ncqlsh -f db/001_shop.cql\ncqlsh -f ${folder}/rf.cql\n`)).toMatch(
      /^OK/,
    )
  })
})
