/**
 * Conformance tests for `foretell simulate` against the responses recorded from real clusters with nodes down. The
 * input is the clusters' configuration as a user would store it (repository/).
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { describe, expect, test } from 'vitest'
import { runCommand } from '../../unit/cli/run-command.ts'

const root = join(import.meta.dirname, 'repository')
const files = new Map(
  readdirSync(root, { withFileTypes: true, recursive: true })
    .filter(entry => entry.isFile())
    .map(entry => join(entry.parentPath, entry.name))
    .map(path => [relative(root, path).replaceAll('\\', '/'), readFileSync(path, 'utf8')] as const),
)

/** Maps an operation of the command line to its name in the recordings. */
const recordedOperationNames = {
  read: 'read',
  write: 'write',
  lwt: 'lwt_update',
  counter: 'counter',
  batch: 'logged_batch',
  scan: 'full_scan',
} as const

interface Golden {
  readonly results: readonly string[]
  /** Scenario → coordinator's datacenter → keyspace → operation → consistency level → index into `results`. */
  readonly outcomes: Readonly<Record<string, Record<string, Record<string, Record<string, Record<string, number>>>>>>
}
interface Outcome {
  readonly keyspace: string
  readonly level: string
  readonly commitLevel?: string
  readonly clientDatacenter: string
  readonly verdict: string
  readonly ring: { readonly basis: string }
  readonly because: string
}

const withPaxos2 = new Map(
  [...files].map(
    ([path, text]) => [path, path.endsWith('cassandra.yaml') ? `${text}\npaxos_variant: v2\n` : text] as const,
  ),
)

describe.each(['3.11.19', '4.1.10', '5.0.9'])('%s', version => {
  const golden: Golden = JSON.parse(readFileSync(join(import.meta.dirname, `outcomes-${version}.json`), 'utf8'))
  const series = /^\d+\.\d+/.exec(version)![0]

  const scenarios = Object.entries(golden.outcomes)
  const variants = version.startsWith('3') ? ['v1'] : ['v1', 'v2']
  test.each(variants.flatMap(paxos => scenarios.map(([scenario, recorded]) => [scenario, paxos, recorded] as const)))(
    'matches the recording of scenario %s with Paxos %s',
    async (scenario, paxos, recorded) => {
      const failureArgs =
        scenario === 'none'
          ? []
          : scenario
              .replace('lost:', '')
              .split('+')
              .flatMap(name => ['--lose', `node:${name}`])
      const mismatches: string[] = []
      let compared = 0
      for (const [operation, recordedName] of Object.entries(recordedOperationNames)) {
        const name = paxos === 'v2' ? `${recordedName}@paxos_v2` : recordedName
        const run = await runCommand(
          ['simulate', '--format', 'json', '--cassandra', series, '--operation', operation, ...failureArgs],
          paxos === 'v2' ? withPaxos2 : files,
        )
        const outcomes: readonly Outcome[] = JSON.parse(run.output).clusters[0].outcomes
        for (const outcome of outcomes) {
          const level = outcome.commitLevel ? `${outcome.level}/${outcome.commitLevel}` : outcome.level
          const result = recorded[outcome.clientDatacenter]?.[outcome.keyspace]?.[name]?.[level]
          if (result === undefined) continue
          const succeeded = golden.results[result]!.split(' ; ').map(group => group.startsWith('ok='))
          const expected = succeeded.every(Boolean) ? 'survives' : succeeded.some(Boolean) ? 'partial' : 'fails'
          compared++
          if (outcome.verdict !== expected || outcome.ring.basis !== 'exact')
            mismatches.push(
              `${outcome.clientDatacenter} ${outcome.keyspace} ${name} ${level}: ${golden.results[result]}, but ${outcome.verdict}: ${outcome.because}`,
            )
        }
      }
      expect(mismatches).toEqual([])
      expect(compared).toBeGreaterThan(paxos === 'v2' ? 40 : 100)
    },
  )
})

test('lists the same replicas as the server, in the same order, for keys and token ranges', async () => {
  const placements: {
    readonly nodes: readonly { readonly name: string }[]
    readonly keys: readonly { readonly table: string; readonly key: unknown; readonly token: string }[]
    readonly keyspaces: Readonly<
      Record<
        string,
        {
          readonly replicas: readonly (readonly number[])[]
          readonly ring: readonly (readonly [string, string, readonly number[]])[]
        }
      >
    >
  } = JSON.parse(readFileSync(join(import.meta.dirname, 'placements.json'), 'utf8'))
  const getNodeNames = (indexes: readonly number[]) => indexes.map(index => placements.nodes[index]!.name)
  const runReplicas = async (...args: string[]) =>
    JSON.parse((await runCommand(['replicas', '--format', 'json', ...args], files)).output).clusters
  for (const { keyspace, ranges } of await runReplicas()) {
    const expected = placements.keyspaces[keyspace]!.ring.map(([after, upTo, replicas]) => ({
      after,
      upTo,
      replicas: getNodeNames(replicas),
    }))
    expect(new Set(ranges.map((range: unknown) => JSON.stringify(range))), keyspace).toEqual(
      new Set(expected.map(range => JSON.stringify(range))),
    )
  }
  const intKeys = placements.keys.flatMap(({ key, token }, i) =>
    Number.isInteger(key) ? [{ key: key as number, token, i }] : [],
  )
  for (const { key, token, i } of intKeys.slice(0, 40)) {
    for (const result of await runReplicas('--key', String(key), '--type', 'int')) {
      expect(result.token).toBe(token)
      expect(result.replicas, `${result.keyspace} ${key}`).toEqual(
        getNodeNames(placements.keyspaces[result.keyspace]!.replicas[i]!),
      )
    }
  }
  expect(intKeys.length).toBeGreaterThan(40)
})
