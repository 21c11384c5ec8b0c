/**
 * Tests completion of keys, values, units, names and blocks in cassandra.yaml, on empty lines, on incomplete lines and
 * in files with syntax errors.
 */
import { describe, expect, test } from 'vitest'
import { acceptsSetting } from '../../../../server/src/core/catalog/settings-catalog.ts'
import { allVersionSeries, type VersionSeries } from '../../../../server/src/core/catalog/versions/version-series.ts'
import { getSettingSnippet, snippets } from '../../../../server/src/core/editor/cassandra-yaml/snippets.ts'
import { getCompletions } from '../../../../server/src/core/editor/completion.ts'
import type { CompletionItem } from '../../../../server/src/core/editor/editor-types.ts'
import { getSpanText } from '../../../../server/src/core/source/span.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { wordFinding } from '../../../support/worded-finding.ts'

const preamble = 'cluster_name: prod\npartitioner: org.apache.cassandra.dht.Murmur3Partitioner\n'

/** Returns the completions at `$0` in the file of a node in a two-datacenter cluster. */
function complete(body: string, series: VersionSeries = '5.0'): readonly CompletionItem[] {
  const fixture = parseFixture(
    `#- cassandra: ${series}\n#- cluster: 2x3\n#- dc1/db1/cassandra.yaml\n${preamble}${body}`,
  )
  const { file, offset } = fixture.cursor!
  const items = getCompletions(buildSnapshot(fixture), file.path, offset)
  for (const { replace } of items) {
    expect(replace.start <= offset && offset <= replace.end, 'holds the cursor').toBe(true)
    expect(getSpanText(replace)).not.toContain('\n')
  }
  return items
}
const labels = (body: string, series?: VersionSeries) => complete(body, series).map(({ label }) => label)
const findItem = (body: string, label: string, series?: VersionSeries) =>
  complete(body, series).find(item => item.label === label)

describe('key completion', () => {
  test('offers the keys of the version that are not set yet on an empty line', () => {
    const keys = labels('max_hint_window: 3h\n$0\n')
    expect(keys).toContain('phi_convict_threshold')
    expect(keys).not.toContain('cluster_name')
    expect(keys).not.toContain('max_hint_window')
    expect(keys, 'nor under its old name').not.toContain('max_hint_window_in_ms')
    expect(labels('$0\n', '3.11')).toContain('max_hint_window_in_ms')
    expect(labels('$0\n', '3.11')).not.toContain('max_hint_window')
  })
  test('shows the type, default and description, and ranks deprecated keys last', () => {
    const phi = findItem('$0\n', 'phi_convict_threshold')!
    expect(phi.detail).toBe('number · default: 8')
    expect(phi.documentation).toContain('failure detector')
    expect(phi.insertText).toBe('phi_convict_threshold: ')
    expect(findItem('$0\n', 'max_hint_window')!.detail).toBe('duration (ms, s, m, h, d) · default: 3h')
    const items = complete('$0\n')
    const maxCurrentRank = Math.max(...items.filter(({ deprecated }) => !deprecated).map(({ rank }) => rank ?? 0))
    const minDeprecatedRank = Math.min(...items.filter(({ deprecated }) => deprecated).map(({ rank }) => rank ?? 0))
    expect(minDeprecatedRank).toBeGreaterThan(maxCurrentRank)
  })
  test('replaces a partial key, with or without a colon after it', () => {
    const partial = findItem('phi_con$0\n', 'phi_convict_threshold')!
    expect(getSpanText(partial.replace)).toBe('phi_con')
    const inside = findItem('phi_con$0x: 8\n', 'phi_convict_threshold')!
    expect(getSpanText(inside.replace)).toBe('phi_conx')
    expect(inside.insertText).toBe('phi_convict_threshold')
  })
  test('offers nested keys, including in lists and in files with syntax errors', () => {
    expect(labels('client_encryption_options:\n  enabled: true\n  $0\n')).toContain('keystore')
    expect(labels('client_encryption_options:\n  enabled: true\n  $0\n')).not.toContain('enabled')
    expect(labels('client_encryption_options:\n  enabled: true\n  $0\n')).not.toContain('internode_encryption')
    expect(labels('server_encryption_options:\n  $0\n  keystore: x\n')).toContain('internode_encryption')
    expect(labels('server_encryption_options:\n  inter$0\n  keystore: x\n')).not.toContain('keystore')
    expect(labels('seed_provider:\n  - class_name: x\n    $0\n')).toEqual(['parameters'])
    expect(
      labels('seed_provider:\n- class_name: org.apache.cassandra.locator.SimpleSeedProvider\n  parameters:\n  - $0\n'),
    ).toContain('seeds')
    expect(labels('a: [1, 2\nb: "open\nserver_encryption_options:\n  $0\n')).toContain('internode_encryption')
    expect(labels('memtable:\n  configurations:\n    mine:\n      $0\n')).toEqual(
      expect.arrayContaining(['class_name', 'inherits', 'parameters']),
    )
    expect(labels('startup_checks:\n  $0\n')).toContain('check_data_resurrection')
    expect(labels('startup_checks:\n  check_data_resurrection:\n    $0\n')).toContain('heartbeat_file')
  })
  test('offers dotted keys in versions that accept them', () => {
    expect(labels('server_encryption_options.inter$0\n')).toContain('server_encryption_options.internode_encryption')
    expect(labels('server_encryption_options.inter$0\n', '3.11')).not.toContain(
      'server_encryption_options.internode_encryption',
    )
  })
  test('uses the enclosing YAML block rather than the previous line', () => {
    const body = 'server_encryption_options:\n  inter$0\n  keystore: x\nmax_hint_window: 3h\n'
    expect(labels(body), 'the half-written line hides no key below it').not.toContain('keystore')
    expect(labels('num_tokens: 16\nph$0\nmax_hint_window: 3h\n')).not.toContain('max_hint_window')
    expect(labels('seed_provider:\n  - class_name: x\n  $0\n'), 'no key stands where a dash has to').toEqual([])
    expect(labels('memtable: # words\n  # more\n\n  $0\n')).toEqual(['configurations'])
  })
  test('works in an empty file and on the first line', () => {
    const completeFile = (text: string) => {
      const fixture = parseFixture(`#- cassandra: 5.0\n#- db1/cassandra.yaml\n${text}`)
      return getCompletions(buildSnapshot(fixture), fixture.cursor!.file.path, fixture.cursor!.offset)
    }
    expect(completeFile('$0\n').map(({ label }) => label)).toContain('cluster_name')
    const [first] = completeFile('$0\nnum_tokens: 16\n')
    expect(first!.replace).toMatchObject({ start: 0, end: 0 })
    expect(completeFile('clus$0\nnum_tokens: 16\nlisten_address: a\n').map(({ label }) => label)).not.toContain(
      'num_tokens',
    )
  })
  test('offers nothing in a comment or at an invalid indentation', () => {
    expect(labels('# phi$0\n')).toEqual([])
    expect(labels('num_tokens: 16 # phi$0\n')).toEqual([])
    expect(labels('num_tokens: 16\n    ph$0\n')).toEqual([])
  })
})

describe('value completion', () => {
  test.each([
    ['words of an enum', 'internode_compression: $0\n', ['all', 'none', 'dc']],
    ['nested words', 'server_encryption_options:\n  internode_encryption: $0\n', ['all', 'none', 'dc', 'rack']],
    ['truth', 'auto_snapshot: $0\n', ['true', 'false']],
    ['units behind a number', 'max_hint_window: 3$0\n', ['3h', '3ms', '3s', '3m', '3d']],
    ['sizes', 'commitlog_segment_size: 32$0\n', ['32MiB', '32GiB']],
    ['rates, the shipped unit first', 'stream_throughput_outbound: 48$0\n', ['48MiB/s', '48B/s', '48KiB/s']],
    ['the default before a number', 'max_hint_window: $0\n', ['3h']],
    ['datacenters', 'hinted_handoff_disabled_datacenters:\n  - $0\n', ['dc1', 'dc2']],
    ['the own addresses', 'listen_address: 10.20.1.11\nrpc_address: $0\n', expect.arrayContaining(['10.20.1.11'])],
    ['levels in a list', 'read_consistency_levels_disallowed: [ANY, $0]\n', expect.arrayContaining(['QUORUM', 'ALL'])],
    ['levels as items', 'read_consistency_levels_disallowed:\n  - QU$0\n', expect.arrayContaining(['QUORUM', 'ALL'])],
    ['snitches', 'endpoint_snitch: Goss$0\n', expect.arrayContaining(['GossipingPropertyFileSnitch', 'AzureSnitch'])],
    ['compressors', 'commitlog_compression:\n  - class_name: $0\n', expect.arrayContaining(['LZ4Compressor'])],
    [
      'authenticators',
      'authenticator:\n  class_name: $0\n',
      expect.arrayContaining(['PasswordAuthenticator', 'MutualTlsAuthenticator']),
    ],
    [
      'memtables',
      'memtable:\n  configurations:\n    a:\n      class_name: $0\n',
      expect.arrayContaining(['TrieMemtable', 'SkipListMemtable']),
    ],
    [
      'words in a block in braces',
      'server_encryption_options: {keystore: x, internode_encryption: a$0}\n',
      ['all', 'none', 'dc', 'rack'],
    ],
    [
      'in a line that is broken',
      'server_encryption_options:\n  internode_encryption: "a$0\nnum_tokens: 16\n',
      ['all', 'none', 'dc', 'rack'],
    ],
    ['no secrets', 'client_encryption_options:\n  keystore_password: $0\n', []],
    ['nothing directly behind the colon', 'auto_snapshot:$0\n', []],
  ])('%s', (_, body, expected) => {
    expect(labels(body)).toEqual(expected)
  })
  test('completes one seed at a time and shows its node', () => {
    const body =
      'seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "10.20.1.11,10.$0"\n'
    const seed = findItem(body, '10.20.2.11')!
    expect(seed.detail).toContain('db4')
    expect(getSpanText(seed.replace)).toBe('10.')
  })
  test('replaces the number when it completes a quantity', () => {
    expect(getSpanText(findItem('max_hint_window: 3$0\n', '3h')!.replace)).toBe('3')
  })
})

describe('block snippets', () => {
  /** Expands a snippet with the default value of every tab stop. */
  const expandSnippet = (snippet: string) =>
    snippet
      .replace(/\$\{\d+\|([^,|]*)[^|]*\|\}/g, '$1')
      .replace(/\$\{\d+:([^}]*)\}/g, '$1')
      .replace(/\$\d/g, '')

  test('include the seeds of the workspace', () => {
    const body = '$0\n'
    const fixture = parseFixture(`#- cassandra: 5.0\n#- cluster: 2x3\n#- dc1/db9/cassandra.yaml\n${preamble}${body}`)
    const items = getCompletions(buildSnapshot(fixture), fixture.cursor!.file.path, fixture.cursor!.offset)
    const block = items.find(({ label }) => label === 'seed_provider')!
    expect(block.snippet).toBe(true)
    expect(block.insertText).toContain('- seeds: "${1:10.20.1.11,10.20.1.12,10.20.2.11,10.20.2.12}"')
  })

  const cases = allVersionSeries.flatMap(series =>
    Object.keys(snippets)
      .filter(key => key !== 'parameters' && key !== 'seeds' && acceptsSetting(series, key))
      .map(key => [series, key] as const),
  )
  test.each(cases)('are valid with their defaults in Cassandra %s: %s', (series, key) => {
    const block = expandSnippet(getSettingSnippet(key, series, '10.0.0.1')!)
    const requiredSettings = [
      'cluster_name: prod',
      'commitlog_sync: periodic',
      `commitlog_sync_period${series < '4.1' ? '_in_ms: 10000' : ': 10s'}`,
      'endpoint_snitch: SimpleSnitch',
      'partitioner: org.apache.cassandra.dht.Murmur3Partitioner',
      'num_tokens: 16',
      'listen_address: 10.0.0.1',
    ]
    const seeds =
      'seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: 10.0.0.1\n'
    const text = `${requiredSettings.join('\n')}\n${key === 'seed_provider' ? '' : seeds}${block}\n`
    const findings = buildSnapshot(parseFixture(`#- cassandra: ${series}\n#- cassandra.yaml\n${text}`)).findings
    expect(
      findings
        .filter(({ rule }) => /^(?:syntax|settings)\//.test(rule))
        .map(wordFinding)
        .map(({ rule, message }) => `${rule}: ${message}`),
    ).toEqual([])
  })
})

test('does not throw on a file that is truncated at any point', () => {
  const text = `${preamble}seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "a,b"\nserver_encryption_options: {internode_encryption: all, keystore: x}\nmax_hint_window: 3h # so\n`
  for (let length = preamble.length; length <= text.length; length += 3) {
    const snapshot = buildSnapshot(parseFixture(`#- cassandra: 5.0\n#- cassandra.yaml\n${text.slice(0, length)}`))
    for (const offset of [length, length - 5])
      expect(Array.isArray(getCompletions(snapshot, 'cassandra.yaml', offset))).toBe(true)
  }
})
