/**
 * Tests that every parser returns diagnostics instead of throwing, because editors parse files while they are half
 * written.
 */
import { expect, test } from 'vitest'
import { parseFile } from '../../../server/src/core/syntax/file-kind.ts'

const malformedTexts = [
  ...['', '\0', '\uFEFF', '\uD800', '{', '[', '"', "'"],
  ...['&a *a', '- - - -', '%YAML 9', '--- ---', '<<: *x', ': :', '\t\ta: 1'],
  ...['[Interface', '[Peer]\nAllowedIPs=,,,', '$$', "CREATE TABLE 'x", '/*', '${', '{{', '{% if', '\\u12', 'a=\\'],
  ...['['.repeat(20_000), 'a: '.repeat(20_000), '\n- '.repeat(20_000), '"$('.repeat(20_000)],
]

test.each([
  'cassandra.yaml',
  'cassandra-rackdc.properties',
  'cassandra-topology.properties',
  'wg0.conf',
  'schema.cql',
  'jvm-server.options',
  'cassandra-env.sh',
  'foretell.yaml',
  'docker-compose.yml',
])('the parser of %s does not throw on malformed text', path => {
  for (const text of malformedTexts)
    expect(parseFile({ path, text }).problems, JSON.stringify(text.slice(0, 20))).toBeInstanceOf(Array)
})
