/** Tests the outline, inlay hints (computed values and readable numbers) and signature help in cassandra.yaml. */
import { describe, expect, test } from 'vitest'
import { getCompletions } from '../../../../server/src/core/editor/completion.ts'
import { getDocumentSymbols } from '../../../../server/src/core/editor/document-symbols.ts'
import type { DocumentSymbol } from '../../../../server/src/core/editor/editor-types.ts'
import { getHover } from '../../../../server/src/core/editor/hover.ts'
import { getInlayHints } from '../../../../server/src/core/editor/inlay-hints.ts'
import { getSignatureHelp } from '../../../../server/src/core/editor/signature-help.ts'
import { offsetToPosition } from '../../../../server/src/core/source/line-index.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

const preamble = 'cluster_name: prod\npartitioner: org.apache.cassandra.dht.Murmur3Partitioner\n'

/** Without these lines, a short file is an excerpt, and what it omits is unknown. */
const rest = 'commitlog_sync: batch\nendpoint_snitch: SimpleSnitch\n'

/** Lists the inlay hints in the cassandra.yaml of db1, each as `line:column text`. */
function listHints(text: string): readonly string[] {
  const snapshot = buildSnapshot(parseFixture(text))
  const { file } = snapshot.parsed.get('db1/cassandra.yaml')!
  return getInlayHints(snapshot, file.path, { file, start: 0, end: file.text.length }).map(
    hint =>
      `${offsetToPosition(file, hint.span.start).line + 1}:${offsetToPosition(file, hint.span.start).column + 1} ${hint.text}`,
  )
}

describe('inlay hints', () => {
  test('show the computed value of an empty or omitted setting when heap and directories are known', () => {
    const yaml = `${preamble}memtable_heap_space:\nconcurrent_compactors:\n# file_cache_size: 512MiB\n# max_mutation_size: 1MiB\n${rest}`
    expect(listHints(`#- cassandra: 5.0\n#- db1/jvm-server.options\n-Xmx8G\n#- db1/cassandra.yaml\n${yaml}`)).toEqual([
      '3:21 = 2 GiB',
      '4:23 = 2',
      '5:26 default: 512 MiB',
      '6:26 default: 16 MiB',
    ])
  })
  test('show the formula when the machine is unknown', () => {
    expect(
      listHints(
        `#- cassandra: 5.0\n#- db1/cassandra.yaml\n${preamble}memtable_heap_space:\n# file_cache_size: 512MiB\n`,
      ),
    ).toEqual(['3:21 default: a quarter of the heap'])
  })
  test('use the core count from foretell.yaml', () => {
    const yaml = `${preamble}concurrent_compactors:\ndata_file_directories: [/a, /b, /c, /d]\n${rest}`
    expect(
      listHints(`#- foretell.yaml\ncassandra: "5.0"\nnodes:\n  db1:\n    cores: 3\n#- db1/cassandra.yaml\n${yaml}`),
    ).toEqual(['3:23 = 3'])
  })
  test('convert large values of legacy settings to readable units and skip small ones', () => {
    const yaml = `${preamble}max_hint_window_in_ms: 10800000\nread_request_timeout_in_ms: 5000\ncommitlog_total_space_in_mb: 8192\nstream_throughput_outbound_megabits_per_sec: 200 # old\nphi_convict_threshold: 10\ncommitlog_segment_size_in_mb: 32\n`
    expect(listHints(`#- cassandra: 3.11\n#- db1/cassandra.yaml\n${yaml}`)).toEqual([
      '3:32 = 3 hours',
      '5:34 = 8 GiB',
      '6:49 = 25 MB/s',
      '7:26 marks an unresponsive node down after 23.0 s',
    ])
  })
  test('convert large quantities to readable units', () => {
    expect(
      listHints(
        `#- cassandra: 5.0\n#- db1/cassandra.yaml\n${preamble}max_hint_window: 10800000ms\nmax_hints_file_size: 128MiB\n`,
      ),
    ).toEqual(['3:28 = 3 hours'])
  })
})

function formatOutline(symbols: readonly DocumentSymbol[], depth = 0): readonly string[] {
  return symbols.flatMap(({ name, detail, children }) => [
    `${'  '.repeat(depth)}${name}${detail === undefined ? '' : ` ${detail}`}`,
    ...formatOutline(children, depth + 1),
  ])
}

test('the outline lists keys and blocks with their values, except secrets', () => {
  const text = `${preamble}data_file_directories:\n  - /a\n  - /b\nclient_encryption_options:\n  enabled: true\n  keystore_password: hunter2hunter2\nseed_provider:\n  - class_name: SimpleSeedProvider\n    parameters:\n      - seeds: 10.0.0.1\n`
  const snapshot = buildSnapshot(parseFixture(`#- cassandra: 5.0\n#- db1/cassandra.yaml\n${text}`))
  expect(formatOutline(getDocumentSymbols(snapshot, 'db1/cassandra.yaml'))).toEqual([
    'cluster_name prod',
    'partitioner org.apache.cassandra.dht.Murmur3Partitioner',
    'data_file_directories /a, /b',
    'client_encryption_options',
    '  enabled true',
    '  keystore_password',
    'seed_provider',
    '  class_name SimpleSeedProvider',
    '  parameters',
    '    seeds 10.0.0.1',
  ])
})

function describeSignature(body: string): string | undefined {
  const fixture = parseFixture(`#- cassandra: 5.0\n#- db1/cassandra.yaml\n${preamble}${body}`)
  const help = getSignatureHelp(buildSnapshot(fixture), fixture.cursor!.file.path, fixture.cursor!.offset)
  const active = help?.parameters[help.activeParameter]
  return (
    help &&
    active &&
    `${help.label.slice(0, 20)} | ${help.label.slice(active.start, active.end)} | ${active.documentation}`
  )
}

test('signature help lists the options of a block and documents the one at the cursor', () => {
  expect(describeSignature('client_encryption_options:\n  optional: $0\n')).toMatch(
    /^client_encryption_op \| optional \| true or false · Controls whether the port for TLS also accepts unencrypted connections/,
  )
  expect(describeSignature('client_encryption_options:\n  optio$0\n')).toContain('| optional |')
  expect(
    describeSignature(
      'seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: $0\n',
    ),
  ).toMatch(/^parameters: seeds.* \| seeds \| Lists the addresses of the seed nodes/)
  expect(describeSignature('num_tokens: $0\n')).toBeUndefined()
  expect(describeSignature('$0\n')).toBeUndefined()
})

test('no outline, inlay hint, hover, completion or signature help shows a secret', () => {
  const text = `${preamble}client_encryption_options:
  keystore_password: hunter2hunter2
  truststore_pasword: hunter2hunter2
  ssl_context_factory:
    class_name: org.apache.cassandra.security.PEMBasedSslContextFactory
    parameters:
      private_key: |
        hunter2hunter2
      private_key_password: hunter2hunter2
transparent_data_encryption_options:
  key_provider:
    - class_name: org.apache.cassandra.security.JKSKeyProvider
      parameters:
        - keystore_password: hunter2hunter2
          key_password: hunter2hunter2
`
  const snapshot = buildSnapshot(
    parseFixture(`#- cassandra: 5.0\n#- db1/cassandra.yaml\n${text}#- db2/cassandra.yaml\n${text}`),
  )
  const path = 'db1/cassandra.yaml'
  const { file } = snapshot.parsed.get(path)!
  const serialize = (result: unknown) =>
    JSON.stringify(result, (key, value: unknown) => (/span|^at$|replace/i.test(key) ? undefined : value)) ?? ''
  expect(serialize(getDocumentSymbols(snapshot, path))).not.toContain('hunter')
  expect(serialize(getInlayHints(snapshot, path, { file, start: 0, end: file.text.length }))).not.toContain('hunter')
  for (let offset = 0; offset <= file.text.length; offset += 3)
    for (const provider of [getHover, getCompletions, getSignatureHelp])
      expect(serialize(provider(snapshot, path, offset)), file.text.slice(offset, offset + 20)).not.toContain('hunter')
})
