/**
 * Generates fuzzer inputs by mutating the lines, tokens and characters of seed workspaces. The inputs stay close
 * to valid syntax, so that they also reach the code behind the first validation error.
 */

import { memoize } from '../../server/src/core/cache/memoize.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { listSchemaStatements } from '../conformance/cql/query-schema.ts'
import { generateQueries } from '../conformance/cql/random-queries.ts'
import type { SeededRandom } from '../model-check/seeded-random.ts'
import { plantSecrets } from '../scenarios/secrets/planted-secrets.ts'
import { healthyCluster } from '../support/fixture.ts'
import { availableCollections, corpus, readFolder } from '../support/read-corpus.ts'

export type FuzzInput = readonly SourceFile[]

/** Longer files are skipped. Slowness on large files is tested by size, not by random mutation. */
const maxFileLength = 40_000
const maxFiles = 12

const projectConfig = `cassandra: "5.0"
layout: ["{datacenter}/{node}/**"]
exclude: [attic/**]
network: { underlayMtu: 1500, links: [{ between: [dc1, dc2], roundTrip: 80ms, mtu: 1400 }] }
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: QUORUM, clients: [dc1], failover: [dc2], strong: true }
longestOutage: 6h
repair: { interval: 7d, windows: { dc1: "Sat 02:00-06:00" } }
nodes: { db1: { address: 10.20.1.11, memory: 64GiB, tokens: tokens.txt, state: new } }
assertions:
  - shop LOCAL_QUORUM from dc1 survives any 1 rack
  - every datacenter reaches every other without any 1 gateway
suppress: [{ rule: seeds/too-few, entity: dc1, until: 2027-01-31, reason: ordered }]
`
const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': '3'};
CREATE TABLE shop.orders (id uuid, at timestamp, PRIMARY KEY ((id), at)) WITH gc_grace_seconds = 3600
  AND compaction = {'class': 'TimeWindowCompactionStrategy'} AND comment = 'it''s $$ -- no';
CONSISTENCY LOCAL_QUORUM;
`

/** Returns the workspaces that mutation starts from. They include the corpus if there is one. */
export function loadSeedInputs(): readonly FuzzInput[] {
  if (!corpus) console.log('FORETELL_CORPUS is not set, so no real files are used as seeds.')
  const limitFiles = (files: readonly SourceFile[]) =>
    files.filter(({ text }) => text.length <= maxFileLength).slice(0, maxFiles)
  const clusterFiles = [...healthyCluster(2, 2)].map(([path, text]) => ({ path, text }))
  const secretFiles = [...plantSecrets().files].map(([path, text]) => ({ path, text }))
  return [
    ...availableCollections.flatMap(collection => [
      ...[...collection.readRepositories(), ...collection.readDefaultFolders()].map(({ files }) => limitFiles(files)),
      ...limitFiles(collection.read('wireguard')).map(file => [{ ...file, path: `${file.path}.conf` }]),
    ]),
    ...['samples', 'test/scenarios/cases', 'test/unit/deployments'].flatMap(readWorkspaces).map(limitFiles),
    [...clusterFiles, { path: 'foretell.yaml', text: projectConfig }, { path: 'schema.cql', text: schema }],
    secretFiles,
    ...Array.from({ length: 30 }, (_, seed) => [
      { path: 'schema.cql', text: `${listSchemaStatements(true).join(';\n')};\n` },
      { path: 'queries.cql', text: `${generateQueries(seed, 30).join(';\n')};\n` },
    ]),
  ].filter(files => files.length > 0)
}

/** Reads each workspace below a folder. */
function readWorkspaces(folder: string): readonly (readonly SourceFile[])[] {
  const byWorkspace = new Map<string, SourceFile[]>()
  for (const { path, text } of readFolder(folder)) {
    if (/\.ts$|expected|solved/.test(path)) continue
    const [, workspace = '', relativePath = path] = /^((?:[^/]+\/)?[^/]+\/(?:files\/)?)(.+)$/.exec(path) ?? []
    const files = byWorkspace.get(workspace)
    if (files) files.push({ path: relativePath, text })
    else byWorkspace.set(workspace, [{ path: relativePath, text }])
  }
  return [...byWorkspace.values()]
}

/** The fuzzing dictionary: tokens that have a meaning in at least one of the formats. */
const dictionary =
  `{{ }} {% %} {% if x %} {% endif %} <%= %> \${A} $( ) @@A@@ <name> : ; , ' " ''' $$ -- // /* */ # ! | > & * << [ ] { } ( ) = == \\ \\u0041
 - --- ... ? ~ null true 0 -1 1e9 9223372036854775808 0x10 10ms 3h 1GiB 0.0.0.0/0 ::/0 fe80::1%eth0 10.0.0.1,,10.0.0.2 [Interface] [Peer] AND WITH replication
 SELECT FROM WHERE IN IF USING BEGIN APPLY BATCH token(
 class SimpleStrategy org.apache.cassandra.locator.SimpleSeedProvider include: extends: &a *a !!str ENC[ sops: hosts: services: kind: foretell: %i ;`.split(
    /\s+/,
  )
/**
 * Secret keys that must never be shown. A complete key is recognizable wherever a mutation puts it, whereas a password
 * without its setting name is an ordinary word.
 */
export const plantedKeys = plantSecrets().secrets.filter(secret => secret.length > 40)
const specialCharacters = [
  ...'\t\r\n \u0000\u0007\u0085\u00a0\u2028\ufeff\ufffd\ud800é𝔸',
  '\r\n',
  '\n\n',
  '  ',
  '\u202e',
]

/**
 * Picks a repeat count. It is usually 1, but occasionally so large that code which redoes its work for each repetition
 * takes seconds.
 */
function pickRepeatCount(random: SeededRandom, length: number): number {
  if (random.isTrue(0.85)) return 1
  const times = random.isTrue(0.8) ? random.between(2, 300) : random.between(3000, 50_000)
  return Math.min(times, Math.ceil(maxRepeatedLength / (length + 1)))
}

/** Limits the length of repeated text. Slowness beyond this size does not indicate a bug in any one place. */
const maxRepeatedLength = 1_000_000

/** Lengthens a line with distinct copies of an item between commas or brackets, or of the whole value. */
function repeatItem(line: string, random: SeededRandom): string {
  const parts = line.split(/([,[\]{}()="])/)
  const itemIndex = 2 * random.between(0, parts.length >> 1)
  const [item, splitOffset] = [parts[itemIndex]!, random.between(0, parts[itemIndex]!.length)]
  const copies = Array.from(
    { length: pickRepeatCount(random, item.length) },
    (_, i) => item.slice(0, splitOffset) + i + item.slice(splitOffset),
  )
  return parts.with(itemIndex, [item, ...copies].join(',')).join('')
}

/** Applies one random mutation to a text. Some mutations take lines from `donorText`. */
function mutateText(text: string, donorText: string, random: SeededRandom): string {
  const lines = text.split('\n')
  const lineIndex = random.between(0, lines.length - 1)
  const offset = random.between(0, text.length)
  const length = random.between(0, Math.min(40, text.length - offset))
  const donorLines = donorText.split('\n')
  const pickDonorLine = () => donorLines[random.between(0, donorLines.length - 1)]!
  const spliceLines = (start: number, deleteCount: number, ...inserted: readonly string[]) =>
    [...lines.slice(0, start), ...inserted, ...lines.slice(start + deleteCount)].join('\n')
  const replaceRange = (replacement: string) => text.slice(0, offset) + replacement + text.slice(offset + length)
  const pickToken = () => random.oneOf(random.isTrue(0.15) ? plantedKeys : dictionary)
  switch (random.between(0, 13)) {
    case 0:
      return spliceLines(lineIndex, random.between(1, 4))
    case 1:
      return spliceLines(lineIndex, 0, lines[random.between(0, lines.length - 1)]!)
    case 2:
      return spliceLines(lineIndex, 0, pickDonorLine(), pickDonorLine())
    case 3:
      return spliceLines(lineIndex, 1, pickDonorLine())
    case 4:
      return spliceLines(lineIndex, 1, `${' '.repeat(random.between(0, 9))}${lines[lineIndex]!.trimStart()}`)
    case 5:
      return text.slice(0, offset)
    case 6:
      return replaceRange('')
    case 7:
      return replaceRange(random.oneOf(specialCharacters))
    case 8:
      return replaceRange(random.oneOf(dictionary).repeat(pickRepeatCount(random, 10)))
    case 9:
      return spliceLines(lineIndex, 1, lines[lineIndex]!.replace(/(?<=[:=] ?)[^ ].*/, pickToken))
    case 10: {
      const wordPattern = /[\w./-]+/y
      wordPattern.lastIndex = offset
      const match = wordPattern.exec(text)
      return match ? text.slice(0, offset) + pickToken() + text.slice(offset + match[0].length) : replaceRange(' ')
    }
    case 11: {
      // The copies differ, so that a cached result for one cannot be reused for the next.
      const [line, splitOffset] = [lines[lineIndex]!, random.between(0, lines[lineIndex]!.length)]
      const copies = Array.from(
        { length: pickRepeatCount(random, line.length) },
        (_, i) => line.slice(0, splitOffset) + i + line.slice(splitOffset),
      )
      return spliceLines(lineIndex, 0, copies.join('\n'))
    }
    case 12:
      return spliceLines(lineIndex, 1, repeatItem(lines[lineIndex]!, random))
    default:
      return spliceLines(
        lineIndex,
        1,
        `${lines[lineIndex]!}${random.isTrue(0.5) ? '\n' : ''}`.repeat(
          1 + pickRepeatCount(random, lines[lineIndex]!.length),
        ),
      )
  }
}

/**
 * Splits a file into top-level blocks without comments. Mutating a comment tests little, and default files are mostly
 * comments.
 */
const splitBlocks = memoize(({ text }: SourceFile) =>
  text.replace(/^[ \t]*(?:#(?!.*foretell).*)?\n/gm, '').split(/^(?=\S)/m),
)

const maxBlocks = 24

/** Removes comments, and reduces a long file to its beginning and one random section. */
function shortenFile(file: SourceFile, random: SeededRandom): SourceFile {
  const blocks = splitBlocks(file)
  const start = random.between(4, Math.max(4, blocks.length - maxBlocks))
  return { path: file.path, text: [...blocks.slice(0, 4), ...blocks.slice(start, start + maxBlocks)].join('') }
}

/**
 * Picks the files to mutate: the whole workspace in 1 of 20 cases, a few files in 3 of 20, and otherwise one or two
 * shortened files.
 */
function pickFiles(input: FuzzInput, random: SeededRandom): SourceFile[] {
  const [start, size] = [random.between(0, input.length - 1), random.between(1, 20)]
  if (size === 1) return [...input]
  if (size <= 4) return input.slice(start, start + size)
  return input.slice(start, start + (size <= 8 ? 2 : 1)).map(file => shortenFile(file, random))
}

/** Applies one to eight random mutations to a part of a workspace. */
export function mutateInput(input: FuzzInput, pool: readonly FuzzInput[], random: SeededRandom): FuzzInput {
  const files = pickFiles(input, random)
  for (let remaining = random.between(1, 8); remaining > 0 && files.length > 0; remaining--) {
    const fileIndex = random.between(0, files.length - 1)
    const file = files[fileIndex]!
    const donorFile = random.oneOf(random.oneOf(pool))
    if (random.isTrue(0.04)) files.splice(fileIndex, 1)
    else if (random.isTrue(0.02) && files.length < maxFiles + 4) files.push(donorFile)
    else {
      const text = mutateText(file.text, random.isTrue(0.5) ? file.text : donorFile.text, random)
      files[fileIndex] = { path: file.path, text: text.slice(0, 4 * maxFileLength) }
    }
  }
  // Paths must be unique.
  const byPath = new Map(files.map(file => [file.path, file]))
  return files.length === 0 ? input : [...byPath.values()]
}
