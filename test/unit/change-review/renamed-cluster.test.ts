/** Tests the review and the plan of a new datacenter, where the name of the cluster changes or the plan is refused. */
import { describe, expect, test } from 'vitest'
import { writeCluster } from '../../scenarios/workspace/small-estate.ts'
import { createTempFolder } from '../entry/temp-folder.ts'

/** An undefined text removes the file. */
type Files = Record<string, string | undefined>

const schemaPath = 'prod/schema.cql'
const toMap = (factors: string) => `{'class': 'NetworkTopologyStrategy', ${factors}}`

/** The nodes of one site, which has a folder of its own. */
function writeSite(environment: string, site: string, subnet: string, seeds: string): Files {
  const hosts = Object.entries(writeCluster('', 'shop', subnet, 3)).filter(([path]) => path.includes('/hosts/'))
  return Object.fromEntries(
    hosts.map(([path, text]) => [
      path.replace('/hosts/shop', `${environment}/${site}/${environment}-${site}`),
      text.replace('dc=dc1', `dc=${site}`).replace(/seeds: ".*"/, `seeds: "${seeds}"`),
    ]),
  )
}

const production: Files = {
  ...writeSite('prod', 'oslo', '10.1.0', '10.1.0.1,10.1.0.2'),
  [schemaPath]: `CREATE KEYSPACE carts WITH replication = ${toMap("'oslo': 3")};\n`,
}
const staging = writeSite('staging', 'oslo', '10.9.0', '10.9.0.1,10.9.0.2')
const variableFactor = { 'prod/audit.cql': `CREATE KEYSPACE audit WITH replication = ${toMap("'oslo': ${RF}")};\n` }

const newNodes = writeSite('prod', 'bergen', '10.2.0', '10.1.0.1,10.1.0.2')
const newReplicas = {
  [schemaPath]: `${production[schemaPath]}ALTER KEYSPACE carts WITH replication = ${toMap("'oslo': 3, 'bergen': 3")};\n`,
}

async function run(base: Files, edit: Files, ...argv: string[]): Promise<string> {
  const place = (folder: string, files: Files) =>
    Object.entries(files).flatMap(([path, text]) => (text === undefined ? [] : [[`${folder}/${path}`, text]]))
  const folder = createTempFolder(
    Object.fromEntries([...place('old', base), ...place('new', { ...base, ...edit })]),
    'new',
  )
  return (await folder.foretell(...argv, '--base', '../old')).output
}

describe('an edit that adds a datacenter and replicates to it', () => {
  const edit = { ...newNodes, ...newReplicas }

  test.each([
    ['staging has the same cluster name', staging],
    ['another keyspace has a variable RF', variableFactor],
  ])('is out of order although %s', async (_, others) => {
    expect(await run({ ...production, ...others }, edit, 'diff')).toContain('change/steps-out-of-order')
  })

  test('has its plan although the cluster gets another name', async () => {
    expect(await run({ ...production, ...staging }, edit, 'plan')).toContain('nodetool rebuild')
  })
})

describe('a new datacenter whose steps cannot be written', () => {
  const byInterface = (files: Files): Files =>
    Object.fromEntries(
      Object.entries(files).map(([path, text]) => [
        path,
        text?.replace(/(listen|rpc)_address: .*/g, '$1_interface: eth0'),
      ]),
    )
  const withoutYaml = (files: Files): Files =>
    Object.fromEntries(Object.entries(files).filter(([path]) => !path.endsWith('cassandra.yaml')))
  const sharedYaml = { 'prod/cassandra.yaml': byInterface(production)['prod/oslo/prod-oslo1/cassandra.yaml'] }

  describe.each([
    ['the nodes have no known address', byInterface(production), byInterface(newNodes)],
    ['the nodes share a cassandra.yaml', { ...withoutYaml(production), ...sharedYaml }, withoutYaml(newNodes)],
  ])('because %s', (_, base, nodes) => {
    test('is out of order if it gets its replicas at once', async () => {
      expect(await run(base, { ...nodes, ...newReplicas }, 'diff')).toContain('change/steps-out-of-order')
    })

    test('is in order if its nodes come first', async () => {
      expect(await run(base, nodes, 'diff')).not.toContain('change/steps-out-of-order')
      expect(await run({ ...base, ...nodes }, newReplicas, 'diff')).not.toContain('change/steps-out-of-order')
    })
  })
})

test('a plan that is refused does not invite its next step', async () => {
  expect(await run({ ...production, ...variableFactor }, newNodes, 'diff')).not.toContain('The next step is')
})

test('an edit that removes a datacenter with its replicas is out of order beside a variable RF', async () => {
  const base = { ...production, ...newNodes, ...newReplicas, ...variableFactor }
  const dropped = `${newReplicas[schemaPath]}ALTER KEYSPACE carts WITH replication = ${toMap("'oslo': 3")};\n`
  const removed = Object.fromEntries(Object.keys(newNodes).map(path => [path, undefined]))
  expect(await run(base, { ...removed, [schemaPath]: dropped }, 'diff')).toContain('skips or combines steps')
})
