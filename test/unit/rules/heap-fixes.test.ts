/** The sizes that the fix of a heap writes. */
import { expect, test } from 'vitest'
import { tryFirstFix } from './first-fix.ts'

const [g1, cms] = ['-XX:+UseG1GC', '-XX:+UseConcMarkSweepGC']
const fixOptions = (rule: string, flags: string, project = '') =>
  tryFirstFix(
    rule,
    `#- cluster: 1x1\n#- foretell.yaml\ncassandra: "4.1"\n${project}\n#- dc1/db1/jvm-server.options\n${flags.replaceAll(' ', '\n')}`,
  )

test.each([
  ['G1 keeps a large heap', `-Xmx40G ${g1}`, '-Xmx31G'],
  ['CMS does not', `-Xmx40G ${cms}`, '-Xmx16G'],
  ['a number of bytes gets a unit of Java', '-Xmx42949672960', '-Xmx16G'],
  ['a smaller initial size stays', '-Xms8G -Xmx40G', '-Xmx16G'],
  ['an equal initial size stays as it is written', '-Xms16384M -Xmx40G', '-Xmx16G'],
  ['a young generation keeps its share', `-Xmx32G -Xmn12G ${cms}`, '-Xmx16G -Xmn6G'],
  ['its size is rounded down to 64 MiB', `-Xmx48G -Xmn16G ${cms}`, '-Xmx16G -Xmn5440M'],
  ['it need not shrink below a quarter', `-Xmx40G -Xmn5G ${cms}`, '-Xmx16G -Xmn4G'],
  ['one that filled the heap gets a quarter', `-Xmx32G -Xmn32G ${cms}`, '-Xmx16G -Xmn4G'],
  ['NewSize could fill the smaller heap', `-Xmx32G -XX:NewSize=16G ${cms}`, undefined],
  ['so could MaxNewSize', `-Xmx32G -XX:MaxNewSize=16G ${cms}`, undefined],
])('%s', (_, flags, lines) => {
  expect(fixOptions('jvm/compressed-oops-lost', flags)?.lines.join(' ')).toBe(lines)
})

test.each([
  ['9500MiB', '-Xmx4G'],
  ['7900MiB', '-Xmx3840M'],
  ['1GiB', '-Xmx512M'],
  ['1000MiB', undefined],
])('a host with %s gets %s', (memory, line) => {
  expect(fixOptions('jvm/heap-beyond-memory', `-Xmx16G ${g1}`, `memory: ${memory}`)?.lines[0]).toBe(line)
})

test.each([
  ['-XX:+UseZGC', '-Xmx31G'],
  [`${g1} ${cms}`, '-Xmx16G'],
])('a large host with %s gets %s', (flags, line) => {
  expect(fixOptions('jvm/heap-beyond-memory', `-Xmx100G ${flags}`, 'memory: 80GiB')?.lines).toEqual([line])
})

const fixScript = (lines: string) =>
  tryFirstFix('jvm/compressed-oops-lost', `#- cassandra: 4.1\n#- cluster: 1x1\n#- dc1/db1/cassandra-env.sh\n${lines}`)

test('the variables of cassandra-env.sh shrink together', () => {
  expect(fixScript('MAX_HEAP_SIZE="32G"\nHEAP_NEWSIZE="16G"')).toMatchObject({
    title: expect.stringMatching(/^Set the heap size to 16G and the young generation to 8G/),
    safe: false,
    lines: ['MAX_HEAP_SIZE="16G"', 'HEAP_NEWSIZE="8G"'],
  })
})

test('the G1 that 5.0 uses by default is no choice of a large heap', () => {
  const compose =
    '#- compose.yaml\nservices:\n  db:\n    image: cassandra:5.0\n    environment:\n      MAX_HEAP_SIZE: 40G'
  expect(tryFirstFix('jvm/compressed-oops-lost', compose)?.lines).toEqual(['MAX_HEAP_SIZE: 16G'])
})

test('K8ssandra gets a Kubernetes quantity', () => {
  const resource = `#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
spec:
  cassandra:
    serverVersion: 4.1.5
    resources: { limits: { memory: 8Gi } }
    config:
      jvmOptions:
        heapSize: 40Gi
    datacenters: [{ metadata: { name: dc1 }, size: 1 }]`
  expect(tryFirstFix('jvm/heap-beyond-memory', resource)?.lines).toEqual(['heapSize: 4Gi'])
})
