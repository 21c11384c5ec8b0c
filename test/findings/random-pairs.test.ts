/**
 * Two workspaces in folders of one are the union of each alone: every two samples, and random pairs of samples, real
 * trees and rules' examples. `PAIRS=500 SEED=7 npx vitest run test/findings/random-pairs.test.ts` asks for more;
 * `.ci/run` does.
 */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { snapshotOf } from '../check.ts'
import { type Fixture, parseFixture } from '../fixture.ts'
import { corpusFolders, readCorpus, readFolder } from '../read-corpus.ts'
import { findingsBelow, under } from './side-by-side.ts'

const pairs = Number(process.env.PAIRS ?? 10)
const seed = Number(process.env.SEED ?? 20261128)

interface Named {
  readonly name: string
  readonly files: readonly SourceFile[]
}

const root = join(import.meta.dirname, '../..')
const samples = readdirSync(join(root, 'samples')).map((name): Named => {
  const files = readFolder(join(root, 'samples', name)).filter(({ path }) => path !== 'expected.txt')
  return { name: `samples/${name}`, files }
})
const trees = corpusFolders('multi-node').map((name): Named => ({ name, files: readCorpus(`multi-node/${name}`) }))
const examples = allRules.map(({ id, bad }): Named => ({ name: id, files: parseFixture(bad).files }))
/** A schema or a WireGuard file alone is for the cluster beside it, as it should be. */
const clusters = [...samples, ...trees, ...examples].filter(
  ({ files }) => snapshotOf(fixtureOf(files)).clusters.length > 0,
)

function fixtureOf(files: readonly SourceFile[]): Fixture {
  return { files, marks: [], cursor: undefined, release: undefined, today: undefined, isolated: false }
}

/** Hosts with one private key are one host to WireGuard, whatever folder they lie in. */
function sharesKeys(one: Named, other: Named): boolean {
  const keys = (files: readonly SourceFile[]) =>
    new Set(files.flatMap(({ text }) => text.match(/[A-Za-z0-9+/]{43}=/g) ?? []))
  const theirs = keys(other.files)
  return [...keys(one.files)].some(key => theirs.has(key))
}

/**
 * Of another name at other addresses: nodes of one name that share a seed are one cluster, wherever their files lie.
 */
function renamed(files: readonly SourceFile[]): readonly SourceFile[] {
  return files.map(({ path, text }) => ({
    path,
    text: text.replaceAll('cluster_name: prod', 'cluster_name: late').replaceAll(/\b10\.(?=\d+\.\d+\.\d)/g, '11.'),
  }))
}

function expectUnion(one: Named, other: Named): void {
  const folders = { one: under('one', one.files), other: under('other', renamed(other.files)) }
  const together = fixtureOf([...folders.one, ...folders.other])
  for (const folder of ['one', 'other'] as const)
    expect(findingsBelow(folder, together), `${one.name} beside ${other.name}, in ${folder}`).toEqual(
      findingsBelow(folder, fixtureOf(folders[folder])),
    )
}

describe('findings of two workspaces side by side are those of each alone', () => {
  for (const [i, one] of samples.entries())
    for (const other of samples.slice(i)) test(`${one.name} and ${other.name}`, () => expectUnion(one, other))

  test(`${pairs} random pairs, seed ${seed}`, () => {
    const any = fc.constantFrom(...clusters)
    const property = fc.property(any, any, (one, other) => {
      fc.pre(!sharesKeys(one, other))
      expectUnion(one, other)
    })
    fc.assert(property, { numRuns: pairs, seed })
  }, 3_600_000)
})
