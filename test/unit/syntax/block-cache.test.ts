/** Tests that parsing YAML with blocks cached from other files gives the same result as parsing the whole file. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { createYamlBlockCache, parseYamlWithBlockCache } from '../../../server/src/core/syntax/yaml/block-cache.ts'
import { parseCassandraYaml } from '../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import { describeFixturesAndCorpus } from '../../support/corpus-suites.ts'
import { readDefaultYamlFiles } from '../../support/read-corpus.ts'

const serialize = (value: unknown) =>
  JSON.stringify(value, (key, child) => (key === 'file' && child ? (child as { path: string }).path : child))

describeFixturesAndCorpus('whole files', collection => {
  const defaultFiles = readDefaultYamlFiles(collection)

  test('gives the same result with and without the cache', () => {
    const yamlFiles = [...collection.read('multi-node'), ...collection.read('negative'), ...defaultFiles].filter(
      ({ path }) => /cassandra[\w-]*\.ya?ml/.test(path),
    )
    const cache = createYamlBlockCache(100)
    const mismatches = yamlFiles.filter(
      file => serialize(parseCassandraYaml(file, cache)) !== serialize(parseCassandraYaml(file)),
    )
    expect(mismatches.map(({ path }) => path)).toEqual([])
    expect(yamlFiles.length).toBeGreaterThan(20)
  })

  test('can parse the default file of every version by blocks', () => {
    const cache = createYamlBlockCache(100)
    const unparsed = defaultFiles.filter(
      file => file.path === 'cassandra.yaml' && !parseYamlWithBlockCache(file, cache),
    )
    expect(unparsed.map(({ version }) => version)).toEqual([])
  })
})

test('gives the same result for random sequences of lines', () => {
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
    'password: "{{ a | b }}"',
    '  secret: ${SECRET}',
    'bare: $NAME',
    'open: "{{ never"',
    'shut: "closed }}"',
    'sops_value: ENC[data]',
    'remark: 1 {# note #}',
    '{% if x %}',
    'listen_address: {{ ip }}',
    'keystore_password: YOUR_PASSWORD',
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
  const cache = createYamlBlockCache(100)
  const texts = fc.array(fc.constantFrom(...lines), { maxLength: 9 }).map(chosenLines => chosenLines.join('\n'))
  fc.assert(
    fc.property(texts, fc.boolean(), (text, hasFinalNewline) => {
      const file = { path: 'db1/cassandra.yaml', text: hasFinalNewline ? `${text}\n` : text }
      expect(serialize(parseCassandraYaml(file, cache))).toBe(serialize(parseCassandraYaml(file)))
    }),
    { numRuns: 3000 },
  )
})

test('parses a file by blocks although a password is unknown', () => {
  const file = { path: 'cassandra.yaml', text: 'num_tokens: 16\noptions:\n  password: "{{ vault | trim }}"\n' }
  const root = parseYamlWithBlockCache(file, createYamlBlockCache())
  expect(serialize(root)).toBe(serialize(parseCassandraYaml(file).root))
})
