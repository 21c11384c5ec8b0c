/** Tests lines with many placeholders. A cassandra.yaml of 500 bytes must not be able to hang the parser. */
import { expect, test } from 'vitest'
import { parseFile } from '../../../../server/src/core/syntax/file-kind.ts'

const preamble = 'cluster_name: prod\nnum_tokens: 16\npartitioner: org.apache.cassandra.dht.Murmur3Partitioner\n'

test.each(['{% if a %}', '{{ a }}', '<% a %>', '{{ a }} {% b %}', '%}', '{% a %} '])(
  'parses 4,000 repetitions of %s followed by a letter',
  tag => {
    const parsed = parseFile({ path: 'cassandra.yaml', text: `${preamble}${tag.repeat(4000)}x\n` })
    expect(parsed.kind).toBe('cassandra-yaml')
  },
)

test('a line with only placeholders may set any key', () => {
  const parsed = parseFile({ path: 'cassandra.yaml', text: `${preamble}{{ a }} {{ b }}\n` })
  expect(parsed).toMatchObject({ keysMayBeElsewhere: true })
})
