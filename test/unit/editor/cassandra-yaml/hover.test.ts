/**
 * Tests hovers in cassandra.yaml. Every key of every default file is documented; hovers show the values, differences
 * and estimates of the current cluster; secrets never appear.
 */
import { describe, expect, test } from 'vitest'
import { getHover } from '../../../../server/src/core/editor/hover.ts'
import { getSpanText } from '../../../../server/src/core/source/span.ts'
import type { YamlEntry, YamlNode } from '../../../../server/src/core/syntax/yaml/yaml-tree.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { describeFixturesAndCorpus } from '../../../support/corpus-suites.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { readDefaultYamlFiles } from '../../../support/read-corpus.ts'

function* walkEntries(node: YamlNode | undefined): Iterable<YamlEntry> {
  if (node?.kind === 'mapping')
    for (const entry of node.entries) {
      yield entry
      yield* walkEntries(entry.value)
    }
  if (node?.kind === 'sequence') for (const item of node.items) yield* walkEntries(item)
}

describeFixturesAndCorpus('default files', collection => {
  test.each(readDefaultYamlFiles(collection))('documents every key in $path of $version', ({ series, text }) => {
    const snapshot = buildSnapshot(parseFixture(`#- cassandra: ${series}\n#- cassandra.yaml\n${text}`))
    const yaml = snapshot.parsed.get('cassandra.yaml')
    const entries = yaml?.kind === 'cassandra-yaml' ? [...walkEntries(yaml.root)] : []
    expect(entries.length).toBeGreaterThan(60)
    const undocumented = entries.filter(({ key }) => {
      const markdown = getHover(snapshot, 'cassandra.yaml', key.span.start + 1)?.markdown
      // A name and a type alone do not count as documentation.
      return markdown === undefined || !/\n\n[A-Z`][^\n]+\./.test(markdown)
    })
    expect(undocumented.map(({ key }) => key.text)).toEqual([])
  })
})

function hovered(text: string): string | undefined {
  const fixture = parseFixture(text)
  const { file, offset } = fixture.cursor!
  return getHover(buildSnapshot(fixture), file.path, offset)?.markdown
}

const preamble = 'cluster_name: prod\npartitioner: org.apache.cassandra.dht.Murmur3Partitioner\n'

describe('hover on a setting', () => {
  test('shows the type, value, default, versions and other names', () => {
    const markdown = hovered(`#- cassandra: 4.1\n#- cassandra.yaml\n${preamble}max_hint_w$0indow: 6h\n`)!
    expect(markdown).toContain('**max_hint_window** · duration (ms, s, m, h, d)')
    expect(markdown).toContain('Current value: **6 hours**')
    expect(markdown).toContain('Default in 4.1: `3h`')
    expect(markdown).toContain('Available in 4.1 and later')
    expect(markdown).toContain('Called `max_hint_window_in_ms` in 3.11 and 4.0')
    expect(markdown).not.toContain('Source: ')
  })
  test('shows the class of a class-valued setting, and both forms of a save period', () => {
    expect(
      hovered(
        `#- cassandra: 5.0\n#- cassandra.yaml\n${preamble}authentica$0tor:\n  class_name: PasswordAuthenticator\n`,
      ),
    ).toContain('Current value: **PasswordAuthenticator**')
    const period = hovered(`#- cassandra: 5.0\n#- cassandra.yaml\n${preamble}key_cache_save_pe$0riod: 0\n`)
    expect(period).toContain('duration (s, m, h, d), or a number of seconds')
    expect(period).toContain('Current value: **0**')
  })
  test('resolves legacy names in nested blocks', () => {
    const markdown = hovered(
      `#- cassandra: 4.1\n#- cassandra.yaml\n${preamble}server_encryption_options:\n  enable_legacy_ssl_stor$0age_port: false\n`,
    )
    expect(markdown).toContain('Renamed to `legacy_ssl_storage_port_enabled` in 4.1')
    expect(markdown).toContain('ssl_storage_port in addition to storage_port')
  })
  test('explains a computed default, or says that there is none', () => {
    const markdown = hovered(`#- cassandra: 5.0\n#- cassandra.yaml\n${preamble}memtable_flush_wri$0ters:\n`)
    expect(markdown).toContain('Default in 5.0: 2 with a single data directory, otherwise 1 per directory')
    expect(hovered(`#- cassandra: 5.0\n#- cassandra.yaml\n${preamble}initial_to$0ken: 1\n`)).toContain(
      'Default in 5.0: none',
    )
  })
  test('says that a setting is deprecated', () => {
    expect(hovered(`#- cassandra: 5.0\n#- cassandra.yaml\n${preamble}otc_coalescing_stra$0tegy: DISABLED\n`)).toContain(
      'Deprecated since 4.0',
    )
  })
  test('shows the same content on the value as on the key', () => {
    expect(hovered(`#- cassandra: 4.1\n#- cassandra.yaml\n${preamble}max_hint_window: 6$0h\n`)).toContain(
      '**max_hint_window**',
    )
  })
  test('shows the unit of a legacy name and its replacement', () => {
    const markdown = hovered(`#- cassandra: 4.1\n#- cassandra.yaml\n${preamble}max_hint_wind$0ow_in_ms: 10800000\n`)!
    expect(markdown).toContain('integer, in milliseconds')
    expect(markdown).toContain('Renamed to `max_hint_window`')
    expect(markdown).toContain('Current value: **3 hours**')
  })
  test('shows which versions have a rejected key, and its name in this version', () => {
    const markdown = hovered(`#- cassandra: 3.11\n#- cassandra.yaml\n${preamble}max_hint_wi$0ndow: 3h\n`)!
    expect(markdown).toContain('Cassandra 3.11 rejects this setting')
    expect(markdown).toContain('it is called `max_hint_window_in_ms`')
    expect(markdown).toContain('Available in 4.1 and later')
  })
  test('does not call a key rejected if a candidate version has it or the file is for another product', () => {
    const hoverWith = (rest: string) => hovered(`#- cassandra.yaml\n${preamble}start_r$0pc: false\n${rest}`)
    const newerSettings = 'max_hint_window: 3h\nread_request_timeout: 5s\n'
    expect(hoverWith('max_hint_window: 3h\n')).not.toContain('rejects')
    expect(hoverWith(newerSettings)).toContain('Cassandra 5.0 rejects this setting')
    const scylla =
      'alternator_port: 8000\ndeveloper_mode: true\napi_port: 10000\nmurmur3_partitioner_ignore_msb_bits: 12\n'
    expect(hoverWith(newerSettings + scylla)).toContain('Available in 3.11 only')
    expect(hoverWith(newerSettings + scylla)).not.toContain('rejects')
  })
  test('shows nothing for a key that no version has', () => {
    expect(hovered(`#- cassandra.yaml\n${preamble}gossip_inter$0val: 1s\n`)).toBeUndefined()
  })
  test('documents nested options, dotted keys and parameters', () => {
    expect(
      hovered(
        `#- cassandra: 5.0\n#- cassandra.yaml\n${preamble}server_encryption_options:\n  internode_enc$0ryption: dc\n`,
      ),
    ).toContain('between datacenters')
    expect(
      hovered(
        `#- cassandra: 5.0\n#- cassandra.yaml\n${preamble}server_encryption_options.internode_enc$0ryption: dc\n`,
      ),
    ).toContain('Current value: **dc**')
    expect(
      hovered(
        `#- cassandra.yaml\n${preamble}seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - see$0ds: 10.0.0.1\n`,
      ),
    ).toContain('comma-separated')
    expect(
      hovered(
        `#- cassandra: 5.0\n#- cassandra.yaml\n${preamble}memtable:\n  configurations:\n    mine:\n      class_n$0ame: TrieMemtable\n`,
      ),
    ).toContain('Selects the class by its name')
  })
  test('never shows a secret', () => {
    for (const line of [
      'keystore_pass$0word: hunter2hunter2',
      'keystore_password: hunter2hun$0ter2',
      'truststore_pas$0sword: hunter2hunter2',
    ])
      expect(
        hovered(`#- cassandra: 5.0\n#- cassandra.yaml\n${preamble}client_encryption_options:\n  ${line}\n`),
      ).not.toContain('hunter')
  })
  test('shows the detection time for a phi threshold', () => {
    const markdown = hovered(
      '#- cluster: 1x3\n#- dc1/db1/cassandra.yaml\ncluster_name: prod\npartitioner: Murmur3Partitioner\nphi_convict_thres$0hold: 12\n',
    )!
    expect(markdown).toContain('**27.6 s**')
    expect(markdown).toContain('8 gives 18.4 s')
    expect(markdown).toContain('Must be between 5 and 16')
  })
  test('shows the values on the other nodes', () => {
    const nodeYaml =
      'cluster_name: prod\nlisten_address: 10.20.1.11\nnum_tokens: 16\nseed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "10.20.1.11,10.20.1.12"\n'
    const otherNodeYaml = nodeYaml.replace('listen_address: 10.20.1.11', 'listen_address: 10.20.1.13').replace('{', '')
    expect(
      hovered(`#- cassandra: 5.0\n#- cluster: 1x3\n#- dc1/db1/cassandra.yaml\n${nodeYaml}phi_convict_thre$0shold: 8\n`),
    ).toContain('The value is the same on the 2 other nodes in cluster prod')
    expect(
      hovered(
        `#- cassandra: 5.0\n#- cluster: 1x3\n#- dc1/db1/cassandra.yaml\n${nodeYaml}phi_convict_thre$0shold: 12\n`,
      ),
    ).toContain('Value on the 2 other nodes in cluster prod: **8**')
    expect(
      hovered(
        `#- cassandra: 5.0\n#- cluster: 1x3\n#- dc1/db3/cassandra.yaml\n${otherNodeYaml}phi_convict_threshold: 9\n#- dc1/db1/cassandra.yaml\n${nodeYaml}phi_convict_thre$0shold: 12\n`,
      ),
    ).toMatch(/Values on the 2 other nodes in cluster prod: \*\*(?:8|9)\*\* \(db\d\), \*\*(?:8|9)\*\* \(db\d\)/)
  })
  test('shows neighbor counts and expected datacenter outages for num_tokens', () => {
    const files = Array.from({ length: 96 }, (_, i) => {
      const address = `10.20.1.${i + 1}`
      const text = `cluster_name: prod\nnum_to${i === 0 ? '$0' : ''}kens: 256\nlisten_address: ${address}\nendpoint_snitch: GossipingPropertyFileSnitch\npartitioner: Murmur3Partitioner\nseed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "10.20.1.1,10.20.1.2"\n`
      return `#- db${i + 1}/cassandra.yaml\n${text}#- db${i + 1}/cassandra-rackdc.properties\ndc=dc1\nrack=r${(i % 3) + 1}\n`
    })
    const markdown = hovered(`#- cassandra: 5.0\n${files.join('')}`)!
    expect(markdown).toContain('| 1 | 3.9 |')
    expect(markdown).toContain('| 16 | 40.6 |')
    // The published figure is 11.952217 outages, for 256 tokens and 50 failures per node per century.
    expect(markdown).toContain('| **256** | 64 | 12 |')
  })
  test('relates a value to the links and outages in foretell.yaml', () => {
    const projectConfig =
      '#- foretell.yaml\ncassandra: "5.0"\nnetwork:\n  links: [{ between: [dc1, dc2], roundTrip: 80ms, rate: 1Gbit/s }]\nlongestOutage: 6h\n'
    const nodeYaml =
      'cluster_name: prod\nlisten_address: 10.20.1.11\nnum_tokens: 16\nendpoint_snitch: GossipingPropertyFileSnitch\nseed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "10.20.1.11,10.20.2.11"\n'
    const hoverOn = (line: string) =>
      hovered(`#- cluster: 2x3\n${projectConfig}#- dc1/db1/cassandra.yaml\n${nodeYaml}${line}\n`)
    expect(hoverOn('write_request_tim$0eout: 2s')).toContain(
      'A round trip to datacenter dc2 takes 80 ms, so this timeout allows about 25 round trips.',
    )
    expect(hoverOn('max_hint_win$0dow: 3h')).toContain(
      'foretell.yaml expects outages of up to 6 hours. Such an outage will need a repair.',
    )
    expect(hoverOn('max_hint_win$0dow: 8h')).toContain('Hints cover such an outage')
    expect(hoverOn('hinted_handoff_thrott$0le: 1024KiB')).toContain(
      'at **about 210 kB/s**. The limit is divided among the 5 other nodes, including any that are down.',
    )
    expect(hoverOn('batchlog_replay_thrott$0le: 1024KiB')).toContain('whole KiB, this is about 170 kB/s per node')
    expect(hoverOn('batchlog_replay_thrott$0le: 5KiB')).toContain('which Cassandra treats as no limit')
    expect(hoverOn('cas_contention_time$0out: 1s')).toContain('must fit into write_request_timeout')
    expect(hoverOn('paxos_variant: v2\ncas_contention_time$0out: 1s')).toContain('at SERIAL need two round trips')
    expect(hoverOn('inter_dc_stream_throughput_out$0bound: 24MiB/s')).toContain(
      '20 % of the link between datacenters dc1 and dc2 (1000 Mbit/s in foretell.yaml)',
    )
  })
  test('shows the value computed at startup when the heap size is known', () => {
    const text = `#- cassandra: 4.0\n#- db1/jvm-server.options\n-Xmx8G\n-Xms8G\n#- db1/cassandra.yaml\n${preamble}memtable_heap_spa$0ce_in_mb:\n`
    expect(hovered(text)).toContain('Current value: **2 GiB** (default)')
  })
})

test('no hover shows a secret or spans more than one line', () => {
  const text = `${preamble}server_encryption_options:\n  keystore_password: hunter2hunter2\n  truststore_password: "hunter2hunter2"\nauthenticator: PasswordAuthenticator\nseed_provider:\n  - class_name: X\n    parameters:\n      - password: hunter2hunter2\n        seeds: a\n`
  const snapshot = buildSnapshot(parseFixture(`#- cassandra: 5.0\n#- cassandra.yaml\n${text}`))
  for (let offset = 0; offset <= text.length; offset++) {
    const hover = getHover(snapshot, 'cassandra.yaml', offset)
    expect(hover?.markdown ?? '').not.toContain('hunter')
    if (hover) expect(getSpanText(hover.span)).not.toContain('\n')
  }
})
