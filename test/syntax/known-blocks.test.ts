/** A file that is read by blocks known from others is the same as one that is read as a whole. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseCassandraYaml } from '../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import { createBlockCache, readByBlocks } from '../../server/src/core/syntax/yaml/known-blocks.ts'
import { readCorpus } from '../read-corpus.ts'

const yamls = readCorpus('.').filter(({ path }) => /cassandra[\w-]*\.ya?ml/.test(path))
const plain = (value: unknown) =>
  JSON.stringify(value, (key, inner) => (key === 'file' && inner ? (inner as { path: string }).path : inner))

test('real files are the same read by blocks', () => {
  const known = createBlockCache(100)
  const different = yamls.filter(file => plain(parseCassandraYaml(file, known)) !== plain(parseCassandraYaml(file)))
  expect(different.map(({ path }) => path)).toEqual([])
  expect(yamls.length).toBeGreaterThan(20)
})

test('the files of releases are read by blocks', () => {
  const stock = readCorpus('stock').filter(({ path }) => path.endsWith('cassandra.yaml'))
  const known = createBlockCache(100)
  expect(stock.filter(file => !readByBlocks(file, known)).map(({ path }) => path)).toEqual([])
})

test('so are lines in any order', () => {
  const lines = [
    'a: 1',
    'bb: x y  # why',
    'c:',
    '  d: [1, 2]',
    '  - e',
    '- f',
    '# comment',
    '  # all * & more!',
    'm: "a # &b" # *',
    '  # further in',
    '',
    '   ',
    'g: "open',
    'closed"',
    'h: |',
    '  text',
    '  more',
    'i: {j: 1}',
    'k: &anchor 1',
    'l: *anchor',
    '---',
    '...',
    '%YAML 1.1',
    '{{ m }}: 1',
    'n: {{ o }}',
    '? p',
    ': q',
    'a: 2',
    'CLUSTER: CLUSTER_NAME',
    'cluster_name: CLUSTER_NAME',
    '<<: {r: 1}',
    '\tt: 1',
    's: 1\r',
    'u: v\u2028w: x',
    "it's: 1",
    'y z',
    '<<<<<<< HEAD',
    '=======',
    '>>>>>>> other',
    '{% if x %}',
    '{% endif %}',
  ]
  const known = createBlockCache(100)
  const texts = fc.array(fc.constantFrom(...lines), { maxLength: 9 }).map(some => some.join('\n'))
  fc.assert(
    fc.property(texts, fc.boolean(), (written, ends) => {
      const file = { path: 'db1/cassandra.yaml', text: ends ? `${written}\n` : written }
      expect(plain(parseCassandraYaml(file, known))).toBe(plain(parseCassandraYaml(file)))
    }),
    { numRuns: 3000 },
  )
})
