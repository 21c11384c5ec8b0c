/**
 * Inputs that nobody wrote: workspaces of the corpus whose lines, words and signs were moved about. They stay close to
 * what readers know, so that faults behind the first refusal are reached, too.
 */
import { memo } from '../../server/src/core/cache/memo.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { healthyCluster } from '../fixture.ts'
import type { Chance } from '../model-check/chance.ts'
import { corpusFolders, readCorpus, readFolder } from '../read-corpus.ts'
import { plantedSecrets } from '../secrets/planted-secrets.ts'

export type Input = readonly SourceFile[]

/** Files of more characters are left out: what is slow on them is asked by size, not by chance. */
const longestFile = 40_000
const mostFiles = 12

const declared = `cassandra: "5.0"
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

/** What the mutations begin with. */
export function firstInputs(): readonly Input[] {
  const small = (files: readonly SourceFile[]) =>
    files.filter(({ text }) => text.length <= longestFile).slice(0, mostFiles)
  const made = [...healthyCluster(2, 2)].map(([path, text]) => ({ path, text }))
  const planted = [...plantedSecrets().files].map(([path, text]) => ({ path, text }))
  return [
    ...corpusFolders('multi-node').map(name => small(readCorpus(`multi-node/${name}`))),
    ...corpusFolders('stock').map(name => small(readCorpus(`stock/${name}`))),
    ...small(readCorpus('wireguard')).map(file => [{ ...file, path: `${file.path}.conf` }]),
    ...['samples', 'test/cases', 'test/deployments'].flatMap(workspacesBelow).map(small),
    [...made, { path: 'foretell.yaml', text: declared }, { path: 'schema.cql', text: schema }],
    planted,
  ].filter(files => files.length > 0)
}

/** Each folder that holds a workspace of its own. */
function workspacesBelow(folder: string): readonly (readonly SourceFile[])[] {
  const byWorkspace = new Map<string, SourceFile[]>()
  for (const { path, text } of readFolder(folder)) {
    if (/\.ts$|expected|solved/.test(path)) continue
    const [, workspace = '', inside = path] = /^((?:[^/]+\/)?[^/]+\/(?:files\/)?)(.+)$/.exec(path) ?? []
    const files = byWorkspace.get(workspace)
    if (files) files.push({ path: inside, text })
    else byWorkspace.set(workspace, [{ path: inside, text }])
  }
  return [...byWorkspace.values()]
}

/** Signs and words that mean something in some format. */
const telling =
  `{{ }} {% %} {% if x %} {% endif %} <%= %> \${A} $( ) @@A@@ <name> : ; , ' " ''' $$ -- // /* */ # ! | > & * << [ ] { } ( ) = == \\ \\u0041
 - --- ... ? ~ null true 0 -1 1e9 9223372036854775808 0x10 10ms 3h 1GiB 0.0.0.0/0 ::/0 fe80::1%eth0 10.0.0.1,,10.0.0.2 [Interface] [Peer] AND WITH replication
 class SimpleStrategy org.apache.cassandra.locator.SimpleSeedProvider include: extends: &a *a !!str ENC[ sops: hosts: services: kind: foretell: %i ;`.split(
    /\s+/,
  )
/** Whole keys are known wherever a mutation puts them; a password that lost its name is a word like others. */
export const plantedKeys = plantedSecrets().secrets.filter(secret => secret.length > 40)
const signs = [...'\t\r\n \u0000\u0007\u0085\u00a0\u2028\ufeff\ufffd\ud800é𝔸', '\r\n', '\n\n', '  ', '\u202e']

/** Mostly once; now and then so often that whatever looks at each of them anew takes seconds. */
function timesOf(chance: Chance, length: number): number {
  if (chance.isTrue(0.85)) return 1
  const times = chance.isTrue(0.8) ? chance.between(2, 300) : chance.between(3000, 50_000)
  return Math.min(times, Math.ceil(mostLetters / (length + 1)))
}

/** What is slow above it is no fault of one place. */
const mostLetters = 1_000_000

/** A long line: copies that differ of something between commas or brackets, or of the whole value. */
function withManyItems(line: string, chance: Chance): string {
  const parts = line.split(/([,[\]{}()="])/)
  const at = 2 * chance.between(0, parts.length >> 1)
  const [item, cut] = [parts[at]!, chance.between(0, parts[at]!.length)]
  const copies = Array.from(
    { length: timesOf(chance, item.length) },
    (_, i) => item.slice(0, cut) + i + item.slice(cut),
  )
  return parts.with(at, [item, ...copies].join(',')).join('')
}

/** Another text of about the same kind; `other` is one to take pieces from. */
function mutatedText(text: string, other: string, chance: Chance): string {
  const lines = text.split('\n')
  const at = chance.between(0, lines.length - 1)
  const offset = chance.between(0, text.length)
  const length = chance.between(0, Math.min(40, text.length - offset))
  const others = other.split('\n')
  const line = () => others[chance.between(0, others.length - 1)]!
  const joined = (from: number, gone: number, ...put: readonly string[]) =>
    [...lines.slice(0, from), ...put, ...lines.slice(from + gone)].join('\n')
  const put = (piece: string) => text.slice(0, offset) + piece + text.slice(offset + length)
  const word = () => chance.oneOf(chance.isTrue(0.15) ? plantedKeys : telling)
  switch (chance.between(0, 13)) {
    case 0:
      return joined(at, chance.between(1, 4))
    case 1:
      return joined(at, 0, lines[chance.between(0, lines.length - 1)]!)
    case 2:
      return joined(at, 0, line(), line())
    case 3:
      return joined(at, 1, line())
    case 4:
      return joined(at, 1, `${' '.repeat(chance.between(0, 9))}${lines[at]!.trimStart()}`)
    case 5:
      return text.slice(0, offset)
    case 6:
      return put('')
    case 7:
      return put(chance.oneOf(signs))
    case 8:
      return put(chance.oneOf(telling).repeat(timesOf(chance, 10)))
    case 9:
      return joined(at, 1, lines[at]!.replace(/(?<=[:=] ?)[^ ].*/, word))
    case 10: {
      const rest = /[\w./-]+/y
      rest.lastIndex = offset
      const found = rest.exec(text)
      return found ? text.slice(0, offset) + word() + text.slice(offset + found[0].length) : put(' ')
    }
    case 11: {
      // Copies that differ: no answer for one of them serves the next.
      const [line, cut] = [lines[at]!, chance.between(0, lines[at]!.length)]
      const copies = Array.from(
        { length: timesOf(chance, line.length) },
        (_, i) => line.slice(0, cut) + i + line.slice(cut),
      )
      return joined(at, 0, copies.join('\n'))
    }
    case 12:
      return joined(at, 1, withManyItems(lines[at]!, chance))
    default:
      return joined(
        at,
        1,
        `${lines[at]!}${chance.isTrue(0.5) ? '\n' : ''}`.repeat(1 + timesOf(chance, lines[at]!.length)),
      )
  }
}

/** A change in a comment asks little, and stock files are mostly comments. */
const blocksOf = memo(({ text }: SourceFile) => text.replace(/^[ \t]*(?:#(?!.*foretell).*)?\n/gm, '').split(/^(?=\S)/m))

const mostBlocks = 24

/** Without comments, and of a long file its beginning and some other stretch. */
function shortened(file: SourceFile, chance: Chance): SourceFile {
  const blocks = blocksOf(file)
  const from = chance.between(4, Math.max(4, blocks.length - mostBlocks))
  return { path: file.path, text: [...blocks.slice(0, 4), ...blocks.slice(from, from + mostBlocks)].join('') }
}

/** One in twenty is the whole workspace, three are a few of its files, the others one or two short ones. */
function partOf(input: Input, chance: Chance): SourceFile[] {
  const [from, size] = [chance.between(0, input.length - 1), chance.between(1, 20)]
  if (size === 1) return [...input]
  if (size <= 4) return input.slice(from, from + size)
  return input.slice(from, from + (size <= 8 ? 2 : 1)).map(file => shortened(file, chance))
}

/** One to eight changes of a workspace. */
export function mutated(input: Input, pool: readonly Input[], chance: Chance): Input {
  const files = partOf(input, chance)
  for (let left = chance.between(1, 8); left > 0 && files.length > 0; left--) {
    const at = chance.between(0, files.length - 1)
    const file = files[at]!
    const other = chance.oneOf(chance.oneOf(pool))
    if (chance.isTrue(0.04)) files.splice(at, 1)
    else if (chance.isTrue(0.02) && files.length < mostFiles + 4) files.push(other)
    else {
      const text = mutatedText(file.text, chance.isTrue(0.5) ? file.text : other.text, chance)
      files[at] = { path: file.path, text: text.slice(0, 4 * longestFile) }
    }
  }
  // A path has one text.
  const byPath = new Map(files.map(file => [file.path, file]))
  return files.length === 0 ? input : [...byPath.values()]
}
