/**
 * Tests the detection of JVM option files that belong to other programs, and placeholders in those that belong to
 * Cassandra.
 */
import { expect, test } from 'vitest'
import { parseFile } from '../../../../server/src/core/syntax/file-kind.ts'
import { buildSnapshot, check } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

test.each([
  ['by its folder', 'docker/elasticsearch/config/jvm.options', '-Xms1g\n-Xmx1g\n'],
  ['by a line for some releases of Java', 'jvm.options', '-Xms1g\n14-:-XX:+UseG1GC\n'],
  ['by its temporary folder', 'jvm.options', '-Djava.io.tmpdir=${ES_TMPDIR}\n'],
])('detects the jvm.options of another program %s', (_, path, text) => {
  expect(parseFile({ path, text }).kind).toBe('unrecognised')
})

test("assigns a file that does not mention Cassandra to a node only if it is in the node's folder", () => {
  const listOptionFiles = (text: string) => {
    const files = `#- cluster: 1x1\n#- dc1/db1/search/jvm.options\n-Xms1g\n${text}#- dc1/db1/jvm.options\n-Xms2g\n`
    return buildSnapshot(parseFixture(files)).nodes[0]!.jvmOptions.map(({ file }) => file.path)
  }
  expect(listOptionFiles('')).toEqual(['dc1/db1/jvm.options'])
  expect(listOptionFiles('-Dcassandra.ring_delay_ms=1\n')).toEqual([
    'dc1/db1/jvm.options',
    'dc1/db1/search/jvm.options',
  ])
})

test('does not report a placeholder as a password', () => {
  check(`
#- cassandra-env.sh.j2
JVM_OPTS="$JVM_OPTS -Djavax.net.ssl.keyStorePassword={{ keystore_password }}"
JVM_OPTS="$JVM_OPTS -Djavax.net.ssl.trustStorePassword={{ truststore_password | default('') }} -Dfoo=1"
#- cassandra-env.sh.erb
JVM_OPTS="$JVM_OPTS -Djavax.net.ssl.keyStorePassword=<%= @ks %>"
`)
})
