/**
 * What ARCHITECTURE.md says is not there is not there: one test for each line of that list, under the same words.
 */
import { expect, test } from 'vitest'
import { parseFile } from '../server/src/core/syntax/file-kind.ts'
import { snapshotOf } from './check.ts'
import { type Fixture, healthyCluster, parseFixture } from './fixture.ts'
import { productFiles, readSource } from './source-files.ts'

/** Lines of the product's files in some rooms, without comments, that a pattern fits. */
function linesWith(pattern: RegExp, rooms: RegExp): readonly string[] {
  return productFiles
    .filter(path => rooms.test(path))
    .flatMap(path => {
      const code = readSource(path).replace(/\/\*[\s\S]*?\*\//g, comment => comment.replace(/[^\n]/g, ''))
      return code.split('\n').flatMap(line => (pattern.test(line) ? [`${path}: ${line.trim()}`] : []))
    })
}

const core = /^server\/src\/core\//
const outsideOf = (rooms: string) => new RegExp(`^server/src/core/(?!(?:${rooms})/)`)

/** By the words of the page: what breaks them, none when they hold. */
const absences: Readonly<Record<string, () => readonly string[]>> = {
  'No protocol type, no input and no output in core': () =>
    linesWith(/^(?:import|export|\}).* from '(?!\.|zod\/mini'|@noble\/|diff'|re2js')/, core),

  'No process and no socket': () => [
    // But for git, which is asked for the revision that an operator names.
    ...linesWith(
      /'node:(?:child_process|cluster|dgram|dns|http2?|https|net|tls)'/,
      /^server\/(?!src\/entry\/git-revision\.ts$)/,
    ),
    // Nor code that is made of a text: but the command line's first lines start what lies behind them in their own file.
    ...linesWith(/'node:vm'|\beval\(|\bnew Function\(/, /^server\/(?!src\/entry\/start-quickly\.ts$)/),
  ],

  'No parser that throws': () =>
    fileNames.flatMap(path =>
      nastyTexts.flatMap(text => {
        try {
          return parseFile({ path, text }).problems ? [] : [`${path}: no answer`]
        } catch (error) {
          return [`${path} ${JSON.stringify(text.slice(0, 20))}: ${error}`]
        }
      }),
    ),

  'No secret in the model': () => {
    const secrets = ['foretellExampleKeyOfDb1///////////////////A=', 'hunter2-of-the-keystore']
    const snapshot = snapshotOf(parseFixture(withSecrets))
    return stringsIn([snapshot.nodes, snapshot.meshes, snapshot.clusters]).filter(text =>
      secrets.some(secret => text.includes(secret)),
    )
  },

  'No severity outside rules': () => linesWith(/\b(?:severity|effect): '/, outsideOf('rules')),

  'No sentence for people in text, syntax and analysis': () =>
    linesWith(phrase, /^server\/src\/core\/(?:source|strings|ip|syntax|analysis)\//).filter(
      line => !isWordsFile.test(line) && !givesReason.test(line),
    ),

  'No guess': () => {
    const files = [...healthyCluster(2, 3)].map(([path, text]) => ({ path, text }))
    const [first, ...others] = files
    const before = new Set(snapshotOf(asFixture(files)).findings.map(({ rule }) => rule))
    const lines = first!.text.split('\n')
    return lines.flatMap((line, at) => {
      if (!/^[a-z_]+: \S/.test(line)) return []
      const text = lines.with(at, line.replace(/: .*/, ': {{ some.value }}')).join('\n')
      const { findings } = snapshotOf(asFixture([{ path: first!.path, text }, ...others]))
      return findings
        .filter(({ rule, severity }) => !before.has(rule) && (severity === 'error' || severity === 'warning'))
        .map(({ rule, message }) => `${line}: ${rule} ${message}`)
    })
  },

  'No state but the workspace': () => [
    ...linesWith(/^(?:export )?(?:let|var) /, core),
    // What is remembered is remembered by the object that was asked about, or by one of the few releases.
    ...linesWith(/^(?:export )?const \w+ = new (?:Map|Set)<(?!ReleaseLine\b)[^(]*\(\)/, core),
  ],
}

/** Four words of plain text on end, in a string. */
const phrase = /(['`])(?:(?!\1).)*?\b[a-z]+ (?:[a-z]+|\$\{[^}]*\}),? [a-z]+ [a-z]+\b(?:(?!\1).)*\1/
/** Tables of words: prose of settings, the schema of foretell.yaml, texts that Cassandra itself prints. */
const isWordsFile = /(?:-prose|-words|-table|-schema|-grammar|error-messages|recognition)\.ts:/
/** Why a fact is unknown or a request refused, said where it is known; lists of words; comments. */
const givesReason = /unknown\(|refused\(|\bwhy|\.split\(|^\S+ \/\//

const fileNames = [
  ...['cassandra.yaml', 'cassandra-rackdc.properties', 'cassandra-topology.properties', 'wg0.conf', 'schema.cql'],
  ...['jvm-server.options', 'cassandra-env.sh', 'foretell.yaml', 'docker-compose.yml'],
]
const nastyTexts = [
  ...[
    '',
    '\0',
    '\uFEFF',
    '\uD800',
    '{',
    '[',
    '"',
    "'",
    '&a *a',
    '- - - -',
    '%YAML 9',
    '--- ---',
    '<<: *x',
    ': :',
    '\t\ta: 1',
  ],
  ...['[Interface', '[Peer]\nAllowedIPs=,,,', '$$', "CREATE TABLE 'x", '/*', '${', '{{', '{% if', '\\u12', 'a=\\'],
  ...['['.repeat(20_000), 'a: '.repeat(20_000), '\n- '.repeat(20_000)],
]
const withSecrets = `
#- db1/cassandra.yaml
cluster_name: prod
listen_address: 10.20.1.11
server_encryption_options:
  internode_encryption: all
  keystore_password: hunter2-of-the-keystore
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
`

function asFixture(files: Fixture['files']): Fixture {
  return { files, marks: [], cursor: undefined, release: undefined, today: undefined, isolated: false }
}

/** Every string that can be reached, but for files and what parsers made of them. */
function stringsIn(start: unknown): readonly string[] {
  const found: string[] = []
  const seen = new Set<unknown>()
  const waiting = [start]
  while (waiting.length > 0) {
    const next = waiting.pop()
    if (typeof next === 'string') found.push(next)
    if (typeof next !== 'object' || next === null || seen.has(next)) continue
    seen.add(next)
    if (next instanceof Map) waiting.push(...next.keys(), ...next.values())
    else if (next instanceof Set) waiting.push(...next)
    else if (!('path' in next && 'text' in next) && !('file' in next && 'problems' in next))
      waiting.push(...Object.values(next))
  }
  return found
}

test('the page says what is tested here, and nothing else', () => {
  const page = readSource('ARCHITECTURE.md')
  const section = page.slice(page.indexOf('## What is not there'), page.indexOf('## Recomputation'))
  expect([...section.matchAll(/^\* \*\*(.*?)\*\*/gm)].map(([, words]) => words)).toEqual(Object.keys(absences))
})

test.each(Object.entries(absences))('%s', (_, broken) => expect(broken()).toEqual([]))
