/** The worker of the playground takes what `foretell check -` takes, and never reads configuration as a log. */

import { expect, test, vi } from 'vitest'
import { readChosenFiles } from '../../../server/src/library/chosen-files.ts'
import type { PlaygroundRequest, PlaygroundResponse } from '../../../server/src/library/playground.ts'
import { exampleHostConfig } from '../../support/example-mesh.ts'
import { createRunningNodes, formatStatus } from '../../support/saved-outputs.ts'
import { runCommand } from '../cli/run-command.ts'

const responses: PlaygroundResponse[] = []
const worker = {
  onmessage: (_: { data: PlaygroundRequest }): void => undefined,
  postMessage: (response: PlaygroundResponse) => responses.push(response),
}

/** Other test files share this process, and must not take it for a browser. */
async function check(text: string, path = '<pasted>') {
  vi.stubGlobal('self', worker)
  try {
    await import('../../../server/src/library/playground.ts')
    worker.onmessage({ data: { kind: 'files', files: [{ path, text }], sample: '', lose: [] } })
    return responses.splice(0).find(response => 'check' in response)!
  } finally {
    vi.unstubAllGlobals()
  }
}

const comment =
  '# If the cache is too small, the log has "prepared statements discarded in the last minute because cache limit reached".\n'
const yaml = `${comment}cluster_name: shop\nnum_tokens: 16\nconcurent_reads: 64\n`

const formats = {
  'cassandra.yaml': yaml,
  'wg0.conf': exampleHostConfig(1, 2, { interface: { ListenPrt: '51820' } }),
  CQL: "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 2};\nCREATE TABLE shop.a (id int);\n",
  Compose: 'services:\n  db:\n    image: cassandra:5.0\n    environment: { MAX_HEAP_SIZE: 2GB }\n',
  'a manifest': `apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
spec:
  cassandra:
    serverVersion: 4.1.5
    config: { cassandraYaml: { concurent_reads: 64 } }
    datacenters: [{ metadata: { name: east }, size: 3 }]
`,
  'nodetool status': formatStatus(createRunningNodes(['UN', 'DN', 'UN'])),
}

test.each(Object.entries(formats))('pasted, %s gets the findings of the command line', async (_, text) => {
  const { output } = await runCommand(['check', '-', '--format', 'json'], [], { standardInput: text })
  const { check: report, explanation, problem } = await check(text)
  const list = ({ findings }: typeof report) =>
    findings.map(({ rule, severity, range }) => `${severity} ${rule} ${range.start.line}`)

  expect(list(report)).not.toEqual([])
  expect(list(report).sort()).toEqual(list(JSON.parse(output)).sort())
  expect(report.findings.map(({ file }) => file)).toEqual(report.findings.map(() => '<pasted>'))
  expect([explanation, problem]).toEqual([undefined, undefined])
})

test('a folder is read as the command line reads it', async () => {
  const texts = {
    '.gitignore': 'rendered/\nwg0.conf\n*.key\nold.cql\naccepted.json\n',
    'foretell.yaml': 'baseline: accepted.json\n',
    'accepted.json': '{}',
    'db1/cassandra.yaml': yaml,
    'db1/wg0.conf': '[Interface]\n',
    'db1/wg0.key': 'secret\n',
    'logo.png': '',
    'old.cql': '',
    'rendered/db9/cassandra.yaml': yaml,
    'node_modules/tool/cassandra.yaml': yaml,
  }
  const chosen = Object.entries(texts).map(([path, text]) => ({ path: `repo/${path}`, content: new Blob([text]) }))
  const { files, ignored } = await readChosenFiles(chosen)

  const paths = files.map(({ path }) => path.slice('repo/'.length)).filter(path => path !== '.gitignore')
  expect(paths.sort()).toEqual(['accepted.json', 'db1/cassandra.yaml', 'db1/wg0.conf', 'foretell.yaml'])
  expect(ignored).toEqual(['repo/old.cql', 'repo/rendered'])
})

test('a single file whose name tells nothing is recognized too, and its errors come first', async () => {
  const { findings } = (await check(`auto_snapshot: false\n${yaml}`, 'copy of node.txt')).check
  expect(findings[0]).toMatchObject({ severity: 'error', file: 'copy of node.txt' })
  expect(findings.at(-1)!.severity).not.toBe('error')
})

test.each([
  ['one setting', `${comment}prepared_statements_cache_size: 100MiB\n`],
  ['JVM options', '-Xmx8G\n-XX:OnOutOfMemoryError=kill -9 %p\n-XX:+HeapDumpOnOutOfMemoryError\n'],
  ['logback.xml', '<configuration>\n<root level="ERROR">\n<logger name="org.apache.cassandra" level="WARN"/>\n'],
  ['cassandra-env.sh', 'JVM_OPTS="$JVM_OPTS -ea"\necho "java.lang.OutOfMemoryError: Java heap space"\n'],
])('%s is not diagnosed as a log, and gets no all-clear', async (_, text) => {
  expect(await check(text)).toMatchObject({
    explanation: undefined,
    problem: expect.stringContaining('Foretell recognizes'),
  })
  expect((await runCommand(['check', '-'], [], { standardInput: text })).errorOutput).toContain('was not recognized')
})

test.each([
  'Cannot achieve consistency level QUORUM',
  '# tail system.log\nCannot achieve consistency level QUORUM',
  '#\n# There is insufficient memory for the Java Runtime Environment to continue.\n',
])('the error %j is explained', async text => {
  expect(await check(text)).toMatchObject({ explanation: expect.stringContaining('cause'), problem: undefined })
})
