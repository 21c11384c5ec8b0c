/**
 * Tests that two workspaces in sibling folders have the union of the findings that each has alone.
 *
 * Covers every pair of samples, and random pairs of samples, rule examples and repositories from the fixtures and the
 * corpus. `PAIRS=500 SEED=7 npx vitest run test/properties/random-pairs.test.ts` runs more pairs.
 */
import { join } from 'node:path'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { findScriptUse } from '../../server/src/core/model/joins/script-use.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { buildSnapshot } from '../support/check.ts'
import { type Fixture, parseFixture } from '../support/fixture.ts'
import { availableCollections, corpus, type NamedWorkspace, readFolder } from '../support/read-corpus.ts'
import { sampleNames } from '../support/sample-names.ts'
import { listFindingsInFolder, moveIntoFolder } from '../support/side-by-side.ts'
import { share } from '../support/test-size.ts'

const pairCount = Number(process.env.PAIRS ?? 10)
const seed = Number(process.env.SEED ?? 20261128)

const root = join(import.meta.dirname, '../..')
const samples = sampleNames.map((name): NamedWorkspace => {
  const files = readFolder(join(root, 'samples', name)).filter(({ path }) => path !== 'expected.txt')
  return { name: `samples/${name}`, files }
})
const repositories = availableCollections.flatMap(collection => collection.readRepositories())
const examples = allRules.map(({ id, invalid }): NamedWorkspace => ({ name: id, files: parseFixture(invalid).files }))
/**
 * Only workspaces with a cluster qualify. A schema or WireGuard file without one is correctly assigned to the
 * neighboring cluster.
 */
const workspacesWithCluster = share([...samples, ...repositories, ...examples]).filter(({ files }) =>
  buildSnapshot(toFixture(files)).clusters.some(({ nodes }) => nodes.length > 0),
)

function toFixture(files: readonly SourceFile[]): Fixture {
  return { files, marks: [], cursor: undefined, version: undefined, today: undefined, isolated: false }
}

/**
 * Checks for a shared key. WireGuard treats hosts with the same private key as one host, whichever folders they are in.
 */
function sharesKeys(first: NamedWorkspace, second: NamedWorkspace): boolean {
  const collectKeys = (files: readonly SourceFile[]) =>
    new Set(files.flatMap(({ text }) => text.match(/[A-Za-z0-9+/]{43}=/g) ?? []))
  const secondKeys = collectKeys(second.files)
  return [...collectKeys(first.files)].some(key => secondKeys.has(key))
}

/** An operator joins the datacenters that have the same cluster name, whichever folders they are in. */
function sharesOperatorCluster(first: NamedWorkspace, second: NamedWorkspace): boolean {
  const listNames = ({ files }: NamedWorkspace) =>
    buildSnapshot(toFixture(files)).clusters.flatMap(({ name, nodes }) =>
      nodes.some(node => node.deployed?.operator) ? name : [],
    )
  const secondNames = listNames(second)
  return listNames(first).some(name => secondNames.includes(name))
}

/** A lone cassandra.yaml beside containers is no second cluster, whichever folder it is in. */
function isLoneBesideContainers(...pair: readonly NamedWorkspace[]): boolean {
  const nodes = pair.flatMap(({ files }) => buildSnapshot(toFixture(files)).nodes)
  const [lone, second] = nodes.filter(({ deployment }) => !deployment || deployment.kind === 'ansible')
  return lone?.yaml !== undefined && !lone.deployment && !second
}

/** If a deployment runs scripts, the other scripts of its project are only assumed to run, whichever folder they are in. */
function leavesScriptUnrun(first: NamedWorkspace, second: NamedWorkspace): boolean {
  const countUnrun = (files: readonly SourceFile[]) =>
    findScriptUse([...buildSnapshot(toFixture(files)).parsed.values()]).unrun.size
  // A foretell.yaml makes its folder a project of its own.
  if ([first, second].some(({ files }) => files.some(({ path }) => path === 'foretell.yaml'))) return false
  const [one, other] = [moveIntoFolder('one', first.files), moveIntoFolder('other', second.files)]
  return countUnrun([...one, ...other]) > countUnrun(one) + countUnrun(other)
}

/**
 * Changes the cluster name, addresses and host IDs. Nodes with the same cluster name and a shared seed form one
 * cluster, wherever their files are, and so do saved outputs with the same host IDs.
 */
function renameCluster(files: readonly SourceFile[]): readonly SourceFile[] {
  return files.map(({ path, text }) => ({
    path,
    text: text
      .replaceAll('cluster_name: prod', 'cluster_name: late')
      .replaceAll('Name: prod', 'Name: late')
      .replaceAll(/\b10\.(?=\d+\.\d+\.\d)/g, '11.')
      .replaceAll(/(?<=\b[\da-f]{8}-)[\da-f]{4}(?=-[\da-f]{4}-)/g, 'ffff'),
  }))
}

function expectUnion(first: NamedWorkspace, second: NamedWorkspace): void {
  const folders = {
    one: moveIntoFolder('one', first.files),
    other: moveIntoFolder('other', renameCluster(second.files)),
  }
  const together = toFixture([...folders.one, ...folders.other])
  for (const folder of ['one', 'other'] as const)
    expect(listFindingsInFolder(folder, together), `${first.name} beside ${second.name}, in ${folder}`).toEqual(
      listFindingsInFolder(folder, toFixture(folders[folder])),
    )
}

describe('two workspaces side by side have the same findings as each alone', () => {
  // A service without nodes may use the cluster beside it.
  const complete = samples.filter(({ files }) =>
    buildSnapshot(toFixture(files)).clusters.every(({ nodes }) => nodes.length > 0),
  )
  for (const [first, second] of share(complete.flatMap((a, i) => complete.slice(i).map(b => [a, b] as const))))
    test(`${first.name} and ${second.name}`, () => expectUnion(first, second))

  test('a table of keyspaces stays with the files beside it, not with the status of another folder', () => {
    const [keyspaces, status] = ['live/drift-keyspace', 'live/topology-changing'].map(
      id => examples.find(({ name }) => name === id)!,
    )
    expectUnion(keyspaces!, status!)
  })

  test('a single container in another folder does not hide that a node runs as its own cluster', () => {
    const [rings, container] = ['live/separate-rings', 'deploy/variable-without-effect'].map(
      id => examples.find(({ name }) => name === id)!,
    )
    expectUnion(rings!, container!)
  })

  test(`${pairCount} random pairs, seed ${seed}, ${corpus ? 'with' : 'without'} the corpus`, () => {
    const workspaceArbitrary = fc.constantFrom(...workspacesWithCluster)
    const property = fc.property(workspaceArbitrary, workspaceArbitrary, (first, second) => {
      fc.pre(!sharesKeys(first, second) && !sharesOperatorCluster(first, second))
      fc.pre(!isLoneBesideContainers(first, second) && !leavesScriptUnrun(first, second))
      expectUnion(first, second)
    })
    fc.assert(property, { numRuns: pairCount, seed })
  }, 3_600_000)
})

test('the keyspaces that an operator replicates stay with its cluster, beside a namesake', () => {
  const find = (sample: string) => samples.find(({ name }) => name === `samples/${sample}`)!
  expectUnion(find('ansible-mesh'), find('k8ssandra-two-datacenters'))
})
