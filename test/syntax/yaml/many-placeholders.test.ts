/** Lines of many placeholders: a cassandra.yaml of 500 bytes must not stop anybody for good. */
import { expect, test } from 'vitest'
import { parseFile } from '../../../server/src/core/syntax/file-kind.ts'

const preamble = 'cluster_name: prod\nnum_tokens: 16\npartitioner: org.apache.cassandra.dht.Murmur3Partitioner\n'

test.each(['{% if a %}', '{{ a }}', '<% a %>', '{{ a }} {% b %}', '%}', '{% a %} '])(
  'four thousand of %s before a letter are answered',
  tag => {
    const parsed = parseFile({ path: 'cassandra.yaml', text: `${preamble}${tag.repeat(4000)}x\n` })
    expect(parsed.kind).toBe('cassandra-yaml')
  },
)

test('placeholders alone on a line may bring keys', () => {
  const parsed = parseFile({ path: 'cassandra.yaml', text: `${preamble}{{ a }} {{ b }}\n` })
  expect(parsed).toMatchObject({ keysMayBeElsewhere: true })
})
