/** What every cassandra.yaml must say. */
import { isSince } from '../../catalog/release.ts'
import { namesOf } from '../../catalog/settings-catalogue.ts'
import { list } from '../../format/words.ts'
import type { Node } from '../../model/node/node.ts'
import { type Reported, startRefusalsOf } from '../../model/node/settings-verdict.ts'
import { fileThing, settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { StartRefusal } from '../../validation/cassandra-yaml/start/start-refusal.ts'
import { appendLines } from '../line-edits.ts'
import { linesOfNeighbours } from '../neighbour-values.ts'
import { type Fix, type Neighbourhood, type Report, rule } from '../rule.ts'
import { misspeltSettings } from './meant-key-words.ts'

function setsNothing({ root, keysMayBeElsewhere, problems }: ParsedCassandraYaml): boolean {
  return !root && !keysMayBeElsewhere && problems.length === 0
}

/** A file of nothing but comments, or of nothing at all. */
function nothingSet(file: SourceFile): Report {
  const first = /\S[^\n]{0,200}/.exec(file.text.slice(0, 10_000))
  const start = first?.index ?? 0
  return {
    at: { file, start, end: start + (first?.[0].trimEnd().length ?? 0) },
    message:
      'This file sets nothing: Cassandra does not start without `partitioner`, `commitlog_sync`, a snitch and seeds. Fill it, or take it away.',
    about: [fileThing(file)],
  }
}

export default rule({
  id: 'settings/missing-key',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'setting that every start needs and the file does not have',
  why: 'These settings have no default: without a partitioner, a commit log mode, a snitch and a seed Cassandra does not start.',
  remedy: 'Add the lines that the message names, as the other nodes of the cluster have them.',
  sources: [
    'Cassandra: DatabaseDescriptor, SimpleSeedProvider',
    'asked of the jars of 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  yieldsTo: [{ rule: 'seeds/wrong-separator', sharing: 'setting' }],
  bad: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
#^^^^^^^^^^^ 💡 error[settings/missing-key]: partitioner
endpoint_snitch: SimpleSnitch
commitlog_sync: periodic
commitlog_sync_period: 10s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  good: '#- cluster: 1x1',
  *check(node) {
    if (node.yaml?.template) return
    if (node.yaml && setsNothing(node.yaml)) yield nothingSet(node.yaml.file)
    const missing = startRefusalsOf(node).filter(({ kind }) => kind === 'missing')
    const misspelt = misspeltSettings(node)
    const lines = missing.filter(({ check, settings }) => Object.hasOwn(shipped, check) && !misspelt.has(settings[0]!))
    if (lines.length > 0) yield missingLines(node, lines)
    for (const refusal of missing) {
      if (Object.hasOwn(shipped, refusal.check)) continue
      const name = refusal.settings[0]!
      const what =
        refusal.check === 'no-seed'
          ? `No seed of \`${refusal.found}\` can be an address: Cassandra does not start without a seed.`
          : `Cassandra does not start without \`${name}\`.`
      yield { at: refusal.at, message: `${what}${refusal.suffix}`, about: [settingOf(node, name)] }
    }
  },
})

/** All that is missing at the top of one file, in one finding. */
function missingLines(node: Node, missing: readonly Reported<StartRefusal>[]): Report {
  const names = missing.map(({ check, settings }) => (check === 'locator' ? 'endpoint_snitch' : settings[0]!))
  const { at, suffix } = missing[0]!
  return {
    at,
    message: `Cassandra does not start without ${list(
      names.map(name => `\`${name}\``),
      5,
    )}: add what is missing.${suffix}`,
    about: names.map(name => settingOf(node, name)),
    fixes: around => [insertion(node, names, around)],
  }
}

/** Lines for what is missing: those of the other nodes, else the shipped ones. */
function insertion(node: Node, names: readonly string[], { nodesAround }: Neighbourhood): Fix {
  const neighbours = nodesAround(node)
  const own = knownValue(node.addresses.effectiveBroadcast)
  const isSet = (name: string) => node.yaml?.root?.entries.some(({ key }) => key.text === name) === true
  const lines = names.flatMap(name => {
    const theirs = linesOfNeighbours(neighbours, name)
    const line = theirs ?? shipped[name]!(own)
    if (name !== 'commitlog_sync' || !/periodic/.test(line)) return line
    const period = isSince(node.release.line, '4.1')
      ? 'commitlog_sync_period: 10s'
      : 'commitlog_sync_period_in_ms: 10000'
    return namesOf('commitlog_sync_period').some(isSet) ? line : [line, period]
  })
  return {
    title: names.length === 1 ? `Add ${lines[0]!.split('\n')[0]}` : `Add ${list(names, 5)}`,
    safe: false,
    edits: [appendLines(node.yaml!.root!.span, ...lines)],
  }
}

/** Lines of the shipped file; a first node is its own seed. */
const shipped: { readonly [name: string]: (ownAddress: string | undefined) => string } = {
  commitlog_sync: () => 'commitlog_sync: periodic',
  partitioner: () => 'partitioner: org.apache.cassandra.dht.Murmur3Partitioner',
  endpoint_snitch: () => 'endpoint_snitch: GossipingPropertyFileSnitch',
  locator: () => 'endpoint_snitch: GossipingPropertyFileSnitch',
  seed_provider: (ownAddress = '127.0.0.1') =>
    [
      'seed_provider:',
      '  - class_name: org.apache.cassandra.locator.SimpleSeedProvider',
      '    parameters:',
      `      - seeds: "${ownAddress}"`,
    ].join('\n'),
}
