/** Tests the heap size, garbage collector and system properties that are derived from all JVM files of a node. */

import { expect, test } from 'vitest'
import { formatBytes } from '../../../../server/src/core/format/text-format.ts'
import { getHeap } from '../../../../server/src/core/model/node/heap.ts'
import { getJvmFacts, parseJvmSize } from '../../../../server/src/core/model/node/jvm-facts.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { exampleCluster } from '../../../support/example-cluster.ts'
import { parseFixture } from '../../../support/fixture.ts'

function summarizeJvm(files: Readonly<Record<string, string>>, version = '4.1') {
  const jvmFiles = Object.entries(files).map(
    ([name, text]) => `#- ${name === 'foretell.yaml' ? name : `dc1/db1/${name}`}\n${text}\n`,
  )
  const snapshot = buildSnapshot(
    parseFixture(`#- cassandra: ${version}\n${exampleCluster('1x1', {}, jvmFiles.join(''))}`),
  )
  const { maxBytes, collectors } = getHeap(snapshot.nodes[0]!)
  const { properties, flags } = getJvmFacts(snapshot.nodes[0]!)
  return {
    heap: maxBytes.kind === 'known' ? formatBytes(maxBytes.value) : maxBytes.kind,
    collector: collectors.map(({ name }) => name).join(' or '),
    properties: [...properties.keys()],
    flags: flags.map(flag => flag.text),
  }
}

test('parses memory sizes as Java does', () => {
  expect(['4G', '512m', '1024', '2g', '4GB', '', '-1', '1.5G'].map(parseJvmSize)).toEqual([
    2 ** 32,
    2 ** 29,
    1024,
    2 ** 31,
    undefined,
    undefined,
    undefined,
    undefined,
  ])
})

test('uses the last -Xmx, or MAX_HEAP_SIZE if there is none', () => {
  expect(summarizeJvm({ 'jvm-server.options': '-Xmx4G\n-Xmx8G' }).heap).toBe('8 GiB')
  expect(summarizeJvm({ 'cassandra-env.sh': 'MAX_HEAP_SIZE="6G"\nHEAP_NEWSIZE="800M"' }).heap).toBe('6 GiB')
  expect(summarizeJvm({ 'jvm-server.options': '-XX:+UseG1GC' }).heap).toBe('absent')
  expect(summarizeJvm({}).heap).toBe('unknown')
  expect(summarizeJvm({ 'jvm-server.options': '-Xmx{{ heap }}' }).heap).toBe('unknown')
})

test('reads only the server option files that the Cassandra version uses', () => {
  expect(
    summarizeJvm({ 'jvm-server.options': '-Xss1m', 'jvm-clients.options': '-Xmx1G', 'jvm.options': '-Xmx2G' }).flags,
  ).toEqual(['-Xss1m'])
  expect(summarizeJvm({ 'jvm-server.options': '-Xss1m', 'jvm.options': '-Xmx2G' }, '3.11').flags).toEqual(['-Xmx2G'])
})

test('needs the Java version in foretell.yaml when the files for different Java versions disagree', () => {
  const perJavaFiles = { 'jvm8-server.options': '-XX:+UseConcMarkSweepGC', 'jvm11-server.options': '-XX:+UseG1GC' }
  expect(summarizeJvm(perJavaFiles).collector).toBe('CMS or G1')
  expect(summarizeJvm({ ...perJavaFiles, 'foretell.yaml': 'java: 11' }).collector).toBe('G1')
  expect(summarizeJvm({ ...perJavaFiles, 'foretell.yaml': 'nodes: { db1: { java: 8 } }' }).collector).toBe('CMS')
})

test('collects system properties from option files and from unconditional lines of cassandra-env.sh', () => {
  expect(
    summarizeJvm({
      'jvm-server.options': '-Dcassandra.a=1\n-Dcassandra.b',
      'cassandra-env.sh':
        'JVM_OPTS="$JVM_OPTS -Dcassandra.c=2"\nif [ "$X" = 1 ]; then JVM_OPTS="$JVM_OPTS -Dcassandra.d"; fi',
    }).properties,
  ).toEqual(['cassandra.a', 'cassandra.b', 'cassandra.c'])
})
